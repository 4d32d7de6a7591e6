/** RabbitMQ, ZooKeeper and etcd on their claims. The suites in bench/ run the steps. */
import { adopted, fieldsOf, find, manifestOf, rendering, serverOf } from '../adopted';

describe.each([
  { name: 'rabbitmq', image: 'rabbitmq:4.2.5-management', open: [] },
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
    expect(result.adoption).toMatchObject({ exitCode: 0, judgement: { failures: [] } });
    expect(result.adoption.way.filter(({ writes }) => writes === 'stop')).toEqual([]);
  });

  test('with OnDelete, no steps stop all servers', () => {
    const objects = rendering(name);
    Object.assign(find(objects, 'StatefulSet').spec, { replicas: 3, updateStrategy: { type: 'OnDelete' } });
    expect(adopted(objects).adoption).toMatchObject({ way: [], ownMeans: expect.stringMatching(/update strategy|single node/) });
  });
});

test('zoo.cfg has the members under their old ids', () => {
  const objects = rendering('zookeeper');
  serverOf(objects).env.find(({ name }: any) => name === 'ZOO_SERVERS').value = 'a:2888:3888::7 b:2888:3888::8';
  const lines = find(manifestOf(adopted(objects)), 'ConfigMap').data['zoo.cfg'].split('\n');
  expect(lines).toEqual(expect.arrayContaining(['dataDir=/bitnami/zookeeper/data', 'tickTime=3000', 'server.7=a:2888:3888;2181', 'server.8=b:2888:3888;2181']));
});

test('etcd is not restarted if a hook of the chart would remove its members', () => {
  const objects = rendering('etcd');
  serverOf(objects).lifecycle = { preStop: { exec: { command: ['/opt/bitnami/scripts/etcd/prestop.sh'] } } };
  expect(adopted(objects).adoption).toMatchObject({ way: [], ownMeans: expect.stringContaining('removes each member') });
});

test('the pod that tries the image of etcd needs no shell, and a hook of Helm is not kept', () => {
  const objects = rendering('etcd');
  const { labels } = find(objects, 'StatefulSet').metadata;
  const spec = { template: { spec: { restartPolicy: 'Never', containers: [{ name: 'remove', image: 'bitnami/etcd' }] } } };
  const { files } = adopted([...objects, { apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'hook', labels, annotations: { 'helm.sh/hook': 'pre-upgrade' } }, spec }]);
  expect(files['trial.yaml']).toContain('- /usr/local/bin/etcd');
  expect(files['kept.yaml']).not.toContain('kind: Job');
});

test('no variable refers to one that the new server lacks', () => {
  const objects = rendering('rabbitmq');
  expect(JSON.stringify(serverOf(manifestOf(adopted(objects))).env)).not.toContain('$(RABBITMQ_NODE_NAME)');
  serverOf(objects).env.push({ name: 'RABBITMQ_QUORUM_DIR', value: '/quorum/$(RABBITMQ_NODE_NAME)' });
  expect(() => adopted(objects)).toThrow('refers to $(RABBITMQ_NODE_NAME)');
});
