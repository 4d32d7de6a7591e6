/** Goal: the check of the logins reports a failure that lasts, and no other. Its clock and its client are faked. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { script } from '../../src/constructs/scripts/script';
import { temporaryFolder } from '../cli/fake';

const folder = temporaryFolder();

interface Story {
  /** The seconds between which the server refuses logins, or writes. */
  readonly login?: readonly [number, number];
  readonly writes?: readonly [number, number];
  readonly access?: string;
  readonly restore?: boolean;
}

/** Returns each change of the refusal and of the request to the servers, in seven minutes. */
function eventsOf({ login = [0, 0], writes = [0, 0], access = 'owner', restore }: Story): string[] {
  const during = ([from, to]: readonly number[]) => `[ "$(cat clock)" -ge ${from} ] && [ "$(cat clock)" -lt ${to} ]`;
  const files = {
    'accounts/declared': `login\tshop\tshop\tlogin.shop\ngrant\tshop\tshop\t${access}\n${restore ? 'restore\tyes\n' : ''}`,
    'logins/login.shop': 'secret',
    'clock': '0',
    'bin/mysql': `#!/bin/sh
      if ${during(login)}; then echo 'Access denied' >&2; exit 1; fi
      case $* in *read_only*) if ${during(writes)}; then echo 1; else echo 0; fi ;; esac`,
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(join(folder(), name, '..'), { recursive: true });
    writeFileSync(join(folder(), name), text, { mode: 0o755 });
  }
  const fakes = `date() { echo $((1000 + $(< clock))); }
    sleep() {
      now=$(($(< clock) + $1)); echo $now > clock
      echo "$(grep -so '^Refused ([a-z-]*)' logins/refusal || echo fine) $(cat logins/refused-at 2> /dev/null)"
      if [ $now -ge 420 ]; then kill $$; fi
    }\n`;
  const code = script('mysql/check.sh', { client: 'mysql' }).replace(/(?<!\w)\/(logins|accounts)\//g, '$1/');
  const env = { PATH: `${folder()}/bin:${process.env.PATH}`, HOST: 'db', CERTIFICATES: '' };
  const { stdout } = spawnSync('bash', ['-c', fakes + code], {
    cwd: folder(),
    env,
    encoding: 'utf8',
    timeout: 120_000,
  });
  const states = stdout.split('\n').flatMap((line) => {
    const [, id, askedAt] = /^(?:Refused \()?(fine|[a-z]+-refused)\)? (\d*)$/.exec(line) ?? [];
    return id === undefined ? [] : `${id}${askedAt && `, asked at ${Number(askedAt) - 1000}`}`;
  });
  return states.filter((state, at) => state !== states[at - 1]);
}

test.each<[string, Story, string[]]>([
  ['a failover', { login: [55, 85] }, ['fine']],
  [
    'a login that is refused for a while',
    { login: [50, 150] },
    ['fine', 'login-refused, asked at 90', 'fine, asked at 90'],
  ],
  [
    'a login that stays refused',
    { login: [50, 999] },
    ['fine', 'login-refused, asked at 90', 'login-refused, asked at 390'],
  ],
  ['a slow first start', { login: [0, 200] }, ['fine']],
  ['a login that never works', { login: [0, 999] }, ['fine', 'login-refused, asked at 300']],
  ['a long restore', { login: [0, 999], restore: true }, ['fine']],
  ['a server that takes no writes', { writes: [50, 150] }, ['fine', 'writes-refused', 'fine']],
  ['the same for a reader', { writes: [50, 150], access: 'read-only' }, ['fine']],
])('%s', (_, story, expected) => expect(eventsOf(story)).toEqual(expected), 130_000);
