import { env, one, other, saidBy, server, withFile } from './server';
import { changed, diagnosticsOf, findings } from './sound';

const rule = 'hygiene/data-path';
const mounted = (image: string, mountPath: string, ...more: [string, string][]) =>
  findings(
    changed(
      ['registry.example:5000/db:17.2', image],
      ['{name: data, mountPath: /data}', `{name: data, mountPath: ${mountPath}}`],
      ...more,
    ),
  ).filter((finding) => finding.startsWith(rule));

describe(rule, () => {
  it.each([
    ['postgres:17.2', '/data', '/var/lib/postgresql/data'],
    ['postgres:17.2', '/var/lib/postgresql', '/var/lib/postgresql/data'],
    ['docker.io/library/postgres:18.1', '/var/lib/postgresql/data', '/var/lib/postgresql/18/docker'],
    ['mysql:8.4', '/var/lib', '/var/lib/mysql'],
    ['mongo:8.0', '/data', '/data/db'],
    ['docker.elastic.co/elasticsearch/elasticsearch:8.15.0', '/data', '/usr/share/elasticsearch/data'],
    ['public.ecr.aws/docker/library/mysql:8.4', '/data', '/var/lib/mysql'],
    ['postgres', '/var/lib/postgresql/data', '/var/lib/postgresql/18/docker'],
    ['timescale/timescaledb:2.17.2-pg16', '/var/lib/postgresql', '/var/lib/postgresql/data'],
    ['bitnami/postgresql:17.2', '/var/lib/postgresql', '/bitnami/postgresql/data'],
    ['influxdb:2.7', '/var/lib/influxdb', '/var/lib/influxdb2'],
    ['quay.io/prometheus/prometheus:v2.54.1', '/data', '/prometheus'],
  ])('reports %s with its claim at %s', (image, mountPath, path) => {
    expect(mounted(image, mountPath)).toEqual([
      expect.stringContaining(`writes to ${path}, and its PVC is mounted at ${mountPath}`),
    ]);
  });

  it.each([
    ['cassandra:5.0', '/var/lib/cassandra'],
    ['mongodb/mongodb-community-server:8.0-ubi9', '/data/db'],
    ['percona/percona-server-mongodb:8.0', '/data/db'],
    ['bitnami/cassandra:5.0', '/bitnami/cassandra/data'],
    ['clickhouse/clickhouse-server:25.3', '/var/lib/clickhouse'],
    ['bitnami/clickhouse:25.3', '/bitnami/clickhouse/data'],
    ['opensearchproject/opensearch:2.19.1', '/usr/share/opensearch/data'],
    ['bitnami/zookeeper:3.9', '/bitnami/zookeeper/data'],
    ['couchdb:3.4', '/opt/couchdb/data'],
    ['neo4j:5.23.0', '/data'],
    ['solr:9.8', '/var/solr'],
    ['grafana/grafana:11.2.0', '/var/lib/grafana'],
    ['prom/alertmanager:v0.27.0', '/alertmanager'],
    ['jenkins/jenkins:2.504.1', '/var/jenkins_home'],
    ['sonatype/nexus3:3.80.0', '/nexus-data'],
    ['sonarqube:10.7-community', '/opt/sonarqube/data'],
  ])('knows that %s writes to %s', (image, path) => {
    expect(mounted(image, '/srv')).toEqual([
      expect.stringContaining(`writes to ${path}, and its PVC is mounted at /srv`),
    ]);
    expect(mounted(image, path)).toEqual([]);
  });

  it.each([
    ['postgres:17.2', '/var/lib/postgresql/data'],
    ['postgres:17.2', '/var/lib/postgresql/data/'],
    ['postgres:18.1', '/var/lib/postgresql'],
    ['docker.elastic.co/elasticsearch/elasticsearch:8.15.0', '/usr/share/elasticsearch'],
    ['rabbitmq:3.13', '/var/lib/rabbitmq/mnesia'],
    ['cassandra:5.0', '/var/lib/cassandra/data'],
    // These images are not the official one and have other folders.
    ['bitnami/postgresql:17.2', '/bitnami/postgresql'],
    ['registry.example/our/postgres:17', '/data'],
  ])('accepts %s with its claim at %s', (image, mountPath) => {
    expect(mounted(image, mountPath)).toEqual([]);
  });

  it('leaves a server that mounts no claim to hygiene/data-volume', () => {
    expect(
      mounted('postgres:17.2', '/data', ['{name: data, mountPath: /data}', '{name: config, mountPath: /data}']),
    ).toEqual([]);
  });

  it('follows a variable that moves the data folder, and accepts an option that does', () => {
    const moved = (value: string): [string, string] => [
      '        env:\n',
      `        env:\n        - {name: PGDATA, value: ${value}}\n`,
    ];
    expect(mounted('postgres:17.2', '/data', moved('/data/db'))).toEqual([]);
    expect(mounted('postgres:17.2', '/data', moved('/other'))).toHaveLength(1);
    expect(
      mounted('postgres:17.2', '/data', ['        env:\n', '        args: [postgres, -D, /data]\n        env:\n']),
    ).toEqual([]);
  });

  it('follows a variable from a ConfigMap, and accepts one that is not among the files', () => {
    const from: [string, string] = ['        env:\n', '        envFrom: [{configMapRef: {name: db}}]\n        env:\n'];
    const given = (path: string) =>
      `---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: db, namespace: shop}\ndata: {PGDATA: ${path}}\n`;
    const text = changed(['registry.example:5000/db:17.2', 'postgres:17.2'], from);
    const ownFindings = (more: string) => findings(text + more).filter((finding) => finding.startsWith(rule));
    expect(ownFindings('')).toEqual([]);
    expect(ownFindings(given('/data/db'))).toEqual([]);
    expect(ownFindings(given('/other'))).toHaveLength(1);
  });

  it('reports a transaction log that no claim stores', () => {
    expect(mounted('zookeeper:3.9.3', '/data')).toEqual([
      expect.stringContaining('some of the data of StatefulSet db are lost with each pod'),
    ]);
    expect(mounted('zookeeper:3.9.3', '/data}\n        - {name: data, mountPath: /datalog, subPath: log')).toEqual([]);
    expect(
      mounted('zookeeper:3.9.3', '/data', [
        '        env:\n',
        '        env:\n        - {name: ZOO_DATA_LOG_DIR, value: /data/log}\n',
      ]),
    ).toEqual([]);
  });

  it('reports a mount path with which the version does not start', () => {
    expect(mounted('postgres:18.1', '/var/lib/postgresql/data')).toHaveLength(1);
    expect(
      mounted('postgres:18.1', '/var/lib/postgresql/data', [
        '        env:\n',
        '        env:\n        - {name: PGDATA, value: /var/lib/postgresql/data/db}\n',
      ]),
    ).toEqual([]);
  });
});

describe(`${rule}: what moves a folder`, () => {
  const said = saidBy(rule);
  const at = (mountPath: string, container = '') => ({ mounts: `{name: data, mountPath: ${mountPath}}`, container });
  const SCRIPT = 'command: [bash, -c, /scripts/start.sh]';
  const ETCD = 'quay.io/coreos/etcd';

  it.each([
    [`${ETCD}:v3.6.4`, '/var/lib/etcd', ''],
    [`${ETCD}:v3.4.30`, '/var/lib/etcd', 'command: [etcd]'],
    [`${ETCD}:v3.5.6`, '/data', 'workingDir: /data'],
    [`${ETCD}:v3.6.4`, '/var/lib/etcd', 'command: [etcd, --data-dir, member]'],
    ['mongo:8.0', '/data/configdb', 'args: [--configsvr]'],
    ['apache/kafka:4.1.0', '/tmp/kraft-combined-logs', env({ KAFKA_HEAP_OPTS: '-Xmx1g' })],
    ['apache/kafka:4.1.0', '/tmp/kafka-logs', env({ KAFKA_NODE_ID: '1' })],
    ['postgres:19', '/var/lib/postgresql/19/docker', ''],
    ['bitnamilegacy/rabbitmq:4.1.3', '/var/mq', env({ NODE: 'a', RABBITMQ_MNESIA_DIR: '/var/mq/$(NODE)' })],
    ['cockroachdb/cockroach:v24.3.1', '/data', 'args: [start, "--store=path=/data,size=1GB"]'],
  ])('accepts %s with its claim at %s and %s, and no other place', (image, path, container) => {
    expect(said(image, at(path, container))).toEqual([]);
    expect(said(image, at('/srv', container))).toEqual(one('error', 'are lost'));
  });

  it('knows that old images of etcd work in the root folder', () => {
    expect(said(`${ETCD}:v3.5.6`, at('/var/lib/etcd'))).toEqual(one('error', 'writes to /default.etcd'));
  });

  it('follows the key of a mounted configuration', () => {
    const reading = (dir: string) => ({
      ...withFile('/conf', 'redis.conf', `dir ${dir}`, '/srv'),
      container: 'args: [/conf/redis.conf]',
    });
    expect(said('redis:7.4', reading('/srv'))).toEqual([]);
    expect(said('redis:7.4', reading('/elsewhere'))).toEqual(one('error', 'writes to /elsewhere'));
    expect(
      said('bitnamilegacy/valkey:8.1', { ...withFile('/conf', 'a.conf', 'dir /data'), container: SCRIPT }),
    ).toEqual([]);
  });

  it('only asks where a script decides, and not even that if the script names the claim', () => {
    expect(said('bitnamilegacy/redis:7.4', at('/data', SCRIPT))).toEqual(
      one('question', 'a script or configuration decides'),
    );
    expect(
      said('mysql:8.4', { ...withFile('/scripts', 'start.sh', 'exec mysqld --datadir=/data/db'), container: SCRIPT }),
    ).toEqual([]);
  });

  it('knows that CRI-O makes no volume for a VOLUME of the image', () => {
    const node = (runtime: string) =>
      other('Node', 'a', `status: {nodeInfo: {containerRuntimeVersion: "${runtime}://1.33"}}`);
    const on = (object: string) => said('postgres:17.2', { ...at('/var/lib/postgresql'), objects: [object] });
    expect(on(node('containerd'))).toHaveLength(1);
    expect(on(node('cri-o'))).toEqual([]);
    expect(on(other('route.openshift.io/v1 Route', 'web'))).toEqual([]);
  });
});

test.each([
  ['redis:7.2.4', 'args: [--dir, /srv/data]'],
  ['neo4j:5.20.0', env({ NEO4J_server_directories_data: '/srv/data' })],
])('the advice for %s names the folder that a setting has chosen, and it helps', (image, container) => {
  const said = (mounts?: string) =>
    diagnosticsOf(server(image, { container, mounts })).filter((each) => each.rule === rule);
  expect(said()[0].advice).toContain('{name: data, mountPath: /srv/data}');
  expect(said('{name: data, mountPath: /srv/data}')).toEqual([]);
});

test('a read-only claim in the right place is reported, unless a script may only read it', () => {
  const mounts = '{name: data, mountPath: /data, readOnly: true}';
  expect(saidBy(rule)('neo4j:5.20.0', { mounts })).toEqual(one('error', 'the PVC at /data is read-only'));
  expect(saidBy(rule)('neo4j:5.20.0', { mounts, container: 'command: [sh, -c, "tar c /data"]' })).toEqual([]);
});
