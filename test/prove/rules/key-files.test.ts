import { one, saidBy } from './server';

const said = saidBy('hygiene/key-files');
const TLS = 'args: [-c, ssl=on, -c, ssl_key_file=/keys/key]';
const KEY_FILE = 'command: [mongod, --keyFile=/keys/key]';
const GROUP = 'securityContext: {fsGroup: 999}';
const having = (image: string, container: string, source: string, pod = '') =>
  said(image, {
    container,
    mounts: '{name: keys, mountPath: /keys}',
    pod: `volumes: [{name: keys, ${source}}], ${pod}`,
  });
const secret = (more = ''): string => `secret: {secretName: keys, ${more}}`;

it.each([
  ['postgres:17', TLS, secret(), '', 'error', '0644'],
  ['postgres:17', TLS, 'projected: {sources: [{secret: {name: keys}}]}', GROUP, 'error', '0644'],
  ['mongo:8.0', KEY_FILE, secret('defaultMode: 288'), '', 'error', '0440'],
  ['percona/percona-server-mongodb:8.0', KEY_FILE, secret('defaultMode: 288'), '', 'error', '0440'],
  ['mongo:8.0', KEY_FILE, secret('defaultMode: 256'), GROUP, 'warning', '0440, because fsGroup'],
  ['mongo:8.0', 'command: [sh, -c, "mongod --keyFile /keys/key"]', secret(), '', 'warning', '0644'],
])('reports %s with %s and %s %s', (image, container, source, pod, severity, mode) => {
  expect(having(image, container, source, pod)).toEqual(one(severity, `/keys/key has the mode ${mode}`));
});

it.each([
  ['postgres:17', TLS, secret('defaultMode: 416'), GROUP],
  ['postgres:17', TLS, secret('items: [{key: a, path: key, mode: 384}]'), GROUP],
  ['postgres:17', 'args: [-c, ssl_key_file=/keys/key]', secret(), ''],
  ['mongo:8.0', KEY_FILE, secret('defaultMode: 256'), ''],
  ['mongo:8.0', KEY_FILE, 'emptyDir: {}', ''],
  [
    'percona/percona-server-mongodb:8.0',
    'command: [mongod, --keyFile=/keys/key, --relaxPermChecks]',
    secret('defaultMode: 288'),
    GROUP,
  ],
])('accepts %s with %s and %s', (image, container, source, pod) =>
  expect(having(image, container, source, pod)).toEqual([]),
);

it('reports the cookie of RabbitMQ', () => {
  const mounts = '{name: keys, mountPath: /var/lib/rabbitmq/.erlang.cookie, subPath: cookie}';
  expect(said('rabbitmq:4.1', { mounts, pod: `volumes: [{name: keys, ${secret()}}]` })).toEqual(
    one('error', 'Erlang cookie'),
  );
});
