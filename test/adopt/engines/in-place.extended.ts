/** Runs the probes and checks that `adopt` writes for a takeover in place, in bash. */
import { spawnSync } from 'node:child_process';
import { adopted, manifestOf, serverOf } from '../adopted';
import { rendering } from '../releases';

test.each([
  ['shop-rabbitmq-0', false, true],
  ['shop-rabbitmq-0', true, false],
  ['shop-rabbitmq-2', false, false],
])('%s has not booted, and the last pod of RabbitMQ resolves: %s. Ready: %s', (HOSTNAME, resolves, isReady) => {
  const objects = rendering('rabbitmq-cluster');
  // Nothing listens at this port.
  serverOf(objects).ports.find(({ name }: any) => name === 'amqp').containerPort = 1;
  const script = serverOf(manifestOf(adopted(objects))).readinessProbe.exec.command[2];
  const getent = `getent() { [ "$2" = shop-rabbitmq-2.shop-rabbitmq-headless ] && ${resolves}; }`;
  expect(spawnSync('bash', ['-c', `HOSTNAME=${HOSTNAME}; ${getent}; ${script}`]).status === 0).toBe(isReady);
});

test.each([
  ['id 0\norders-0 10\nnew-0 1', 'id 0\norders-0 9', ''],
  ['id 0\norders-0 9', 'id 0\norders-0 10', 'missing or behind: orders-0 10'],
  ['other 0', 'id 0', 'missing or behind: id 0'],
  ['', 'id 0', 'missing or behind: id 0'],
  ['id 0', '', 'is missing or empty'],
])('the proof compares %j with the record %j', (now, recorded, complaint) => {
  const program = adopted(rendering('kafka-default')).files['at-least.awk'];
  const { status, stdout } = spawnSync('bash', ['-c', 'awk -v recorded=<(printf %s "$1") "$0"', program, recorded], {
    input: now,
    encoding: 'utf8',
  });
  expect({ status, stdout }).toEqual({ status: complaint === '' ? 0 : 1, stdout: expect.stringContaining(complaint) });
});
