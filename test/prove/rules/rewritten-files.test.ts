import { one, saidBy, withFile } from './server';

const said = saidBy('hygiene/rewritten-files');
const SENTINEL = withFile('/conf', 'sentinel.conf', 'port 26379');

it.each([
  ['redis:7.4', 'command: [redis-sentinel, /conf/sentinel.conf]', 'error'],
  ['valkey/valkey:8', 'command: [valkey-server], args: [/conf/sentinel.conf, --sentinel]', 'error'],
  ['redis:7.4', 'args: [/conf/sentinel.conf, --sentinel]', 'error'],
  ['redis:7.4', 'args: [redis-server, --sentinel, /conf/sentinel.conf]', 'error'],
  ['redis:7.4', 'command: [sh, -c, "exec redis-sentinel /conf/sentinel.conf"]', 'warning'],
])('reports %s with %s', (image, container, severity) => {
  expect(said(image, { ...SENTINEL, container })).toEqual(one(severity, 'rewrites /conf/sentinel.conf'));
});

it.each([
  'command: [redis-server, /conf/sentinel.conf]',
  'command: [sh, -c, "cp /conf/sentinel.conf /data/ && redis-sentinel /data/sentinel.conf"]',
])('accepts %s', (container) => expect(said('redis:7.4', { ...SENTINEL, container })).toEqual([]));

it('reports a single file from a Secret, and the list of members of a cluster', () => {
  const secret = {
    mounts: '{name: s, mountPath: /etc/s.conf, subPath: s.conf}',
    pod: 'volumes: [{name: s, secret: {secretName: s}}]',
  };
  expect(said('redis:7.4', { ...secret, container: 'command: [redis-sentinel, /etc/s.conf]' })).toHaveLength(1);
  expect(said('redis:7.4', { ...SENTINEL, container: 'args: [--cluster-config-file, /conf/nodes.conf]' })).toHaveLength(
    1,
  );
});

it('reports a folder in which the entry point writes', () => {
  expect(said('couchdb:3.4', withFile('/opt/couchdb/etc/local.d', 'a.ini', ''))).toEqual(
    one('warning', 'writes docker.ini'),
  );
  expect(said('couchdb:3.4', withFile('/opt/couchdb/etc/default.d', 'a.ini', ''))).toEqual([]);
  expect(said('zookeeper:3.9', withFile('/conf', 'zoo.cfg', 'dataDir=/data'))).toEqual([]);
  const single = {
    ...withFile('/x', 'cassandra.yaml', 'a: b'),
    mounts: '{name: files, mountPath: /etc/cassandra/cassandra.yaml, subPath: cassandra.yaml}',
  };
  expect(said('cassandra:5.0', single)).toHaveLength(1);
});
