import { env, one, other, saidBy } from './server';

const said = saidBy('hygiene/required-variables');

it.each([
  ['postgres:16', {}, 'POSTGRES_PASSWORD'],
  ['postgres:16', { POSTGRES_PASSWORD: '', POSTGRES_HOST_AUTH_METHOD: 'md5' }, 'POSTGRES_PASSWORD'],
  ['mysql:8.4', { MYSQL_PASSWORD: 'x' }, 'MYSQL_ROOT_PASSWORD'],
  ['mariadb:11.4', {}, 'MARIADB_ROOT_PASSWORD'],
  ['bitnamilegacy/redis:7.4', { ALLOW_EMPTY_PASSWORD: 'no' }, 'REDIS_PASSWORD'],
  ['opensearchproject/opensearch:2.12.0', {}, 'OPENSEARCH_INITIAL_ADMIN_PASSWORD'],
  ['mcr.microsoft.com/mssql/server:2022-latest', { SA_PASSWORD: 'x' }, 'ACCEPT_EULA'],
])('reports %s with %j', (image, values, name) =>
  expect(said(image, { container: env(values) })).toEqual(one('warning', `without ${name}`)),
);

it.each([
  ['postgres:16', env({ POSTGRES_PASSWORD_FILE: '/run/password' })],
  ['postgres:16', env({ POSTGRES_HOST_AUTH_METHOD: 'trust' })],
  ['postgres:16', 'env: [{name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: elsewhere, key: password}}}]'],
  ['postgres:16', 'envFrom: [{secretRef: {name: elsewhere}}]'],
  ['postgres:16', 'command: [sh, -c, /start.sh]'],
  ['postgres:16', 'command: [postgres]'],
  ['mariadb:11.4', env({ MYSQL_RANDOM_ROOT_PASSWORD: '1' })],
  ['bitnamilegacy/mysql:8.4', env({ MYSQL_REPLICATION_MODE: 'slave' })],
  ['opensearchproject/opensearch:2.11.1', ''],
  ['opensearchproject/opensearch:2.19.1', env({ DISABLE_SECURITY_PLUGIN: 'true' })],
])('accepts %s with %s', (image, container) => expect(said(image, { container })).toEqual([]));

it('looks into a Secret among the files', () => {
  const from = (key: string) =>
    said('postgres:16', {
      container: 'envFrom: [{secretRef: {name: db}}]',
      objects: [other('Secret', 'db', `stringData: {${key}: x}`)],
    });
  expect(from('POSTGRES_PASSWORD')).toEqual([]);
  expect(from('password')).toHaveLength(1);
});

it('accepts a volume that an init container may fill', () => {
  expect(
    said('postgres:16', {
      pod: 'initContainers: [{name: clone, image: "a:1", volumeMounts: [{name: data, mountPath: /data}]}]',
    }),
  ).toEqual([]);
});
