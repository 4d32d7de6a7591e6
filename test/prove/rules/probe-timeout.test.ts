import { one, saidBy, withFile } from './server';

const said = saidBy('hygiene/probe-timeout');
const probing = (command: string, more = '', parts = {}) =>
  said('a:1', { container: `livenessProbe: {exec: {command: ${command}}, ${more}}`, ...parts });

it.each([
  ['[rabbitmq-diagnostics, -q, ping]', 'rabbitmq-diagnostics'],
  ['[mongosh, --eval, "db.adminCommand(\'ping\')"]', 'mongosh'],
  ['[sh, -c, "nodetool status | grep UN"]', 'nodetool'],
  ['[/opt/kafka/bin/kafka-topics.sh, --list]', 'kafka-topics'],
])('reports %s', (command, name) => {
  expect(probing(command)).toEqual(one('warning', `has one second for ${name}`));
  expect(probing(command, 'timeoutSeconds: 1')).toHaveLength(1);
  expect(probing(command, 'timeoutSeconds: 5')).toEqual([]);
});

it.each(['[pg_isready]', '[redis-cli, ping]', '[pgrep, java]', '[sh, -c, "ps ax | grep java"]'])(
  'accepts %s',
  (command) => expect(probing(command)).toEqual([]),
);

it('reads a mounted script', () => {
  expect(probing('[sh, /scripts/ping.sh]', '', withFile('/scripts', 'ping.sh', 'exec mongosh --quiet'))).toHaveLength(
    1,
  );
  expect(probing('[sh, /scripts/ping.sh]', '', withFile('/scripts', 'ping.sh', '# not mongosh\ntrue'))).toEqual([]);
});
