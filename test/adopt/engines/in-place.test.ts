/** The charts whose servers are replaced one at a time, on their claims. The suites in bench/ run the steps. */
import { adopted, fieldsOf, find, manifestOf, podIn, serverOf } from '../adopted';
import { rendering } from '../releases';

describe.each([
  { name: 'rabbitmq', image: 'rabbitmq:4.2.5-management', open: [] },
  { name: 'rabbitmq-cluster', image: 'rabbitmq:4.2.5-management', open: [] },
  { name: 'kafka-default', image: 'apache/kafka:4.0.0', open: ['a controller without data'] },
  { name: 'kafka-31-tls', image: 'apache/kafka:4.0.0', open: [] },
  { name: 'elasticsearch', image: 'docker.elastic.co/elasticsearch/elasticsearch:9.1.2', open: [] },
  { name: 'elasticsearch-tls', image: 'docker.elastic.co/elasticsearch/elasticsearch:9.1.0', open: [] },
  { name: 'zookeeper', image: 'zookeeper:3.9.3', open: ['containers[zookeeper].command'] },
  { name: 'etcd', image: 'gcr.io/etcd-development/etcd:v3.6.0', open: ['containers[etcd].env[ETCD_ON_K8S]'] },
])('$name', ({ name, image, open }) => {
  test('the servers are replaced while they run, and mount their claims where they did', () => {
    const old = rendering(name);
    const result = adopted(old);
    const server = serverOf(manifestOf(result));
    expect(server).toMatchObject({ image, securityContext: { runAsUser: 1001 } });
    expect(server.volumeMounts).toContainEqual(serverOf(old).volumeMounts.find((mount: any) => mount.name === 'data'));
    expect(fieldsOf(result, 'open')).toEqual(open);
    expect(result.files[result.adoption.manifest]).not.toMatch(/image: \S*bitnami|\/opt\/bitnami\/scripts/);
    expect(result.adoption).toMatchObject({ exitCode: 0, judgement: { failures: [] } });
    expect(result.adoption.way.filter(({ writes }) => writes === 'stop')).toEqual([]);
  });

  test('with OnDelete, no steps stop all servers', () => {
    const objects = rendering(name);
    Object.assign(find(objects, 'StatefulSet').spec, { replicas: 3, updateStrategy: { type: 'OnDelete' } });
    expect(adopted(objects).adoption).toMatchObject({ way: [], ownMeans: expect.stringContaining('update strategy') });
  });
});

test('zoo.cfg has the members under their old ids', () => {
  const objects = rendering('zookeeper');
  serverOf(objects).env.find(({ name }: any) => name === 'ZOO_SERVERS').value = 'a:2888:3888::7 b:2888:3888::8';
  const lines = find(manifestOf(adopted(objects)), 'ConfigMap').data['zoo.cfg'].split('\n');
  expect(lines).toEqual(
    expect.arrayContaining([
      'dataDir=/bitnami/zookeeper/data',
      'tickTime=3000',
      'server.7=a:2888:3888;2181',
      'server.8=b:2888:3888;2181',
    ]),
  );
});

test('etcd is not restarted if a hook of the chart would remove its members', () => {
  const objects = rendering('etcd');
  serverOf(objects).lifecycle = { preStop: { exec: { command: ['/opt/bitnami/scripts/etcd/prestop.sh'] } } };
  expect(adopted(objects).adoption).toMatchObject({
    way: [],
    ownMeans: expect.stringContaining('removes each member'),
  });
});

test('the pod that tries the image of etcd needs no shell, and a hook of Helm is not kept', () => {
  const objects = rendering('etcd');
  const { labels } = find(objects, 'StatefulSet').metadata;
  const spec = {
    template: { spec: { restartPolicy: 'Never', containers: [{ name: 'remove', image: 'bitnami/etcd' }] } },
  };
  const { files } = adopted([
    ...objects,
    {
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: { name: 'hook', labels, annotations: { 'helm.sh/hook': 'pre-upgrade' } },
      spec,
    },
  ]);
  expect(files['trial.yaml']).toContain('- /usr/local/bin/etcd');
  expect(files['kept.yaml']).not.toContain('kind: Job');
});

test('no variable refers to one that the new server lacks', () => {
  const objects = rendering('rabbitmq');
  expect(JSON.stringify(serverOf(manifestOf(adopted(objects))).env)).not.toContain('$(RABBITMQ_NODE_NAME)');
  serverOf(objects).env.push({ name: 'RABBITMQ_QUORUM_DIR', value: '/quorum/$(RABBITMQ_NODE_NAME)' });
  expect(() => adopted(objects)).toThrow('refers to $(RABBITMQ_NODE_NAME)');
});

test.each<[string, (objects: any[]) => unknown]>([
  ['the official image begins with 3.7', (objects) => (serverOf(objects).image = 'bitnami/kafka:3.6.1-debian-11-r0')],
  [
    'it uses ZooKeeper',
    (objects) => (find(objects, 'ConfigMap').data['server.properties'] += '\nzookeeper.connect=zookeeper'),
  ],
  [
    'with curl',
    (objects) =>
      podIn(objects).initContainers[0].env.push({ name: 'EXTERNAL_ACCESS_HOST_USE_PUBLIC_IP', value: 'true' }),
  ],
  [
    'a command, flags or a JAAS file',
    (objects) => (serverOf(objects).args = ['/run.sh', '--override', 'log.dirs=/other']),
  ],
])('Kafka gets no steps if %s', (reason, change) => {
  const objects = rendering('kafka-default');
  change(objects);
  expect(adopted(objects).adoption).toMatchObject({ way: [], ownMeans: expect.stringContaining(reason) });
});

test('elasticsearch.yml has each own setting once, and cannot found a second cluster', () => {
  const objects = rendering('elasticsearch');
  find(objects, 'ConfigMap').data['my_elasticsearch.yml'] = 'cluster:\n  name: mine\n';
  const lines = find(manifestOf(adopted(objects)), 'ConfigMap').data['elasticsearch.yml'].split('\n');
  expect(lines.filter((line: string) => line.startsWith('cluster'))).toEqual(['cluster.name: mine']);
  find(objects, 'ConfigMap').data['my_elasticsearch.yml'] = 'a: &a [1]\nb: *a\n';
  expect(() => adopted(objects)).toThrow('is not a mapping in YAML without aliases');
});
