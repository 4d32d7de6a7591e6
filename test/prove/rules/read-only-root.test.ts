import { one, saidBy } from './server';

const said = saidBy('hygiene/read-only-root');
const READ_ONLY = 'securityContext: {readOnlyRootFilesystem: true}';
const having = (image: string, folders: readonly string[], more = '') =>
  said(image, {
    container: `${READ_ONLY}, ${more}`,
    mounts: [
      '{name: data, mountPath: /data}',
      ...folders.map((folder) => `{name: scratch, mountPath: ${folder}}`),
    ].join(', '),
    pod: 'volumes: [{name: scratch, emptyDir: {}}]',
  });

it.each([
  ['postgres:17', ['/tmp'], 'to /var/run/postgresql'],
  ['mysql:8.4', [], 'to /var/run/mysqld and temporary files to /tmp'],
  ['mariadb:11.4', ['/run/mysqld'], 'cannot write temporary files to /tmp'],
  ['mongo:8.0', [], 'its socket to /tmp'],
  ['elasticsearch:8.15.0', ['/tmp', '/usr/share/elasticsearch/logs'], 'its keystore'],
])('reports %s with %j', (image, folders, words) => expect(having(image, folders)).toEqual(one('warning', words)));

it.each([
  ['postgres:17', ['/run'], ''],
  ['postgres:17', [], 'args: [-c, unix_socket_directories=/data]'],
  ['postgres:17', [], 'command: [sh, -c, /start.sh]'],
  ['mariadb:11.4', ['/var/run/mysqld', '/tmp'], ''],
  ['mongo:8.0', [], 'args: [--nounixsocket]'],
  ['redis:7.4', [], ''],
  ['registry.example/app:1', [], ''],
])('accepts %s with %j %s', (image, folders, more) => expect(having(image, folders, more)).toEqual([]));

it('accepts a root that can be written', () => expect(said('postgres:17')).toEqual([]));

it('reports a data folder without any volume', () => {
  expect(said('rabbitmq:4.1', { container: READ_ONLY, mounts: '' })).toEqual(
    one('warning', 'its data to /var/lib/rabbitmq'),
  );
});
