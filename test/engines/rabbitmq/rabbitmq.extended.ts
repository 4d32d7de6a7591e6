/** Goal: a stopped server does not wait for a peer without power until its grace period ends. */
import { execFileSync } from 'node:child_process';
import { sourceOf } from '../../../projenrc/scripts';

/** The lines that choose the flags of Erlang. */
const [LINES] = /^log_size=.*?(?=^# The HTTP API)/ms.exec(sourceOf('rabbitmq/start.sh'))!;

test.each([true, false])('Erlang gets a time limit for its exit if it knows the flag: %s', (knowsFlag) => {
  const code = `erl() { ${knowsFlag}; }\n${LINES}\necho "$RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS"`;
  const env = { PATH: process.env.PATH, RABBITMQ_CONFIG_FILE: '/dev/null' };
  expect(/\+zhft \d+/.test(execFileSync('sh', ['-ec', code], { env, encoding: 'utf8' }))).toBe(knowsFlag);
});
