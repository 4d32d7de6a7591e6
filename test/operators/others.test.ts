import { answerOf, resource } from './resources';

type Case = [title: string, old: string, written: string, headlines: string[], exitCode: number, words: string];

const check = (...[, old, written, headlines, exitCode, words]: Case): void =>
  expect(answerOf(old, written)).toMatchObject({ headlines, exitCode, text: expect.stringContaining(words) });

describe('Strimzi', () => {
  const DISK = { type: 'persistent-claim', size: '100Gi' };
  const pool = (spec: object = {}, name = 'a', labels: object = {}): string =>
    resource(
      'kafka.strimzi.io/v1',
      'KafkaNodePool',
      { name, labels: { 'strimzi.io/cluster': 'events', ...labels } },
      { replicas: 2, roles: ['broker'], storage: DISK, ...spec },
    );
  const disk = (fields: object, name?: string): string => pool({ storage: { ...DISK, ...fields } }, name);
  const jbod = (...volumes: object[]): string =>
    pool({ storage: { type: 'jbod', volumes: volumes.map((each, id) => ({ id, ...DISK, ...each })) } });
  const kafka = (spec: object): string =>
    resource('kafka.strimzi.io/v1beta2', 'Kafka', { name: 'events' }, { kafka: spec });
  const topic = (spec: object = {}, annotations: object = {}): string =>
    resource('kafka.strimzi.io/v1', 'KafkaTopic', { name: 'orders', annotations }, { partitions: 6, ...spec });
  const DELETING = { deleteClaim: true };

  test.each<Case>([
    ['a larger size', pool(), disk({ size: '200Gi' }), ['CHANGES'], 0, '100Gi -> 200Gi'],
    [
      'the same with another class',
      pool(),
      disk({ size: '200Gi', class: 'fast' }),
      ['REJECTED'],
      1,
      'ignores all changes',
    ],
    ['a smaller jbod volume', jbod({}, {}), jbod({}, { size: '1Gi' }), ['REJECTED'], 1, 'volumes.1.size 100Gi -> 1Gi'],
    ['jbod for a single volume', pool(), jbod({}), ['REJECTED'], 1, 'persistent-claim -> jbod'],
    ['one more jbod volume', jbod({}), jbod({}, { class: 'fast' }), ['ROLLS'], 0, 'volumes.1 added'],
    ['one less', jbod({}, {}), jbod({}), ['BREAKS'], 1, 'data-1-events-a-0, data-1-events-a-1) stay'],
    ['one less with deleteClaim', jbod({}, DELETING), jbod({}), ['DATA LOSS'], 1, 'data-1-events-a-1) are deleted'],
    ['deleteClaim', pool(), disk(DELETING), ['CHANGES'], 0, 'from now on, PVCs are deleted'],
    ['fewer brokers', pool(), pool({ replicas: 1 }), ['SCALES'], 0, 'once they have no partitions'],
    [
      'more controllers',
      pool({ roles: ['controller'] }),
      pool({ roles: ['controller'], replicas: 3 }),
      ['BREAKS'],
      1,
      'static',
    ],
    [
      'a label, which its pods get',
      pool(),
      pool({}, 'a', { 'helm.sh/chart': 'kafka-2' }),
      ['ROLLS'],
      0,
      'one at a time',
    ],
    ['another cluster', pool(), pool({}, 'a', { 'strimzi.io/cluster': 'other' }), ['BREAKS'], 1, 'empty PVCs'],
    ['a removed pool', pool(), '', ['REMOVED'], 0, 'data-events-a-1) stay'],
    ['a removed pool with deleteClaim', disk(DELETING), '', ['DATA LOSS'], 1, 'first merge deleteClaim: false'],
    [
      'an emptied pool with deleteClaim',
      pool({ replicas: 0, storage: { ...DISK, ...DELETING } }),
      '',
      ['REMOVED'],
      0,
      '',
    ],
    ['a renamed pool', pool(), pool({}, 'b'), ['RENAMED'], 1, 'KafkaNodePool b starts empty'],
    [
      'a removed Kafka without pools',
      kafka({ replicas: 1, storage: { ...DISK, ...DELETING } }),
      '',
      ['DATA LOSS'],
      1,
      'data-events-kafka-0',
    ],
    ['a newer Kafka', kafka({ version: '4.1.0' }), kafka({ version: '4.2.0' }), ['ROLLS'], 0, '4.1.0 -> 4.2.0'],
    ['an older Kafka', kafka({ version: '4.2.0' }), kafka({ version: '4.1.0' }), ['ROLLS'], 0, 'metadata version'],
    ['fewer partitions', topic(), topic({ partitions: 3 }), ['REJECTED'], 1, 'refuses fewer partitions'],
    ['more partitions', topic(), topic({ partitions: 12 }), ['CHANGES'], 0, 'partitions 6 -> 12'],
    ['another topicName', topic(), topic({ topicName: 'sales' }), ['REJECTED'], 1, 'rename'],
    ['the topicName written out', topic(), topic({ topicName: 'orders' }), [], 0, ''],
    ['a removed topic', topic(), '', ['DATA LOSS'], 1, 'topic orders is deleted'],
    ['a removed topic that is not managed', topic({}, { 'strimzi.io/managed': 'false' }), '', ['REMOVED'], 0, ''],
  ])('%s', check);
});

describe('ECK', () => {
  const search = (spec: object = {}, set: object = {}, annotations: object = {}): string =>
    resource(
      'elasticsearch.k8s.elastic.co/v1',
      'Elasticsearch',
      { name: 'logs', annotations },
      { version: '8.17.4', nodeSets: [{ name: 'hot', count: 3, ...set }], ...spec },
    );

  test('nodes that all stop at once do not also restart one at a time', () => {
    const upgraded = search({ version: '8.18.0' }, { count: 2, config: { 'node.store.allow_mmap': false } });
    expect(answerOf(search({}, { count: 2 }), upgraded).text).toMatch(/^(?!.*one at a time).*all nodes at once/);
  });

  const disk = (storage: string, spec: object = {}, name = 'hot'): string =>
    search(
      {},
      {
        name,
        volumeClaimTemplates: [
          { metadata: { name: 'elasticsearch-data' }, spec: { resources: { requests: { storage } }, ...spec } },
        ],
      },
    );

  test.each<Case>([
    ['a downgrade', search(), search({ version: '8.17.3' }), ['REJECTED'], 1, 'refuses a downgrade'],
    ['an upgrade', search(), search({ version: '8.18.0' }), ['ROLLS'], 0, 'one at a time'],
    [
      'one with two masters',
      search({}, { count: 2 }),
      search({ version: '8.18.0' }, { count: 2 }),
      ['ROLLS'],
      0,
      'all nodes at once',
    ],
    ['9 from 8.17', search(), search({ version: '9.0.0' }), ['REJECTED'], 1, 'before 8.18'],
    ['9 from 8.18', search({ version: '8.18.0' }), search({ version: '9.0.0' }), ['ROLLS'], 0, ''],
    ['a larger claim', disk('1Gi'), disk('2Gi'), ['CHANGES'], 0, 'grows each PVC'],
    ['a smaller claim', disk('2Gi'), disk('1Gi'), ['REJECTED'], 1, 'a smaller size'],
    [
      'the same under a new name',
      disk('2Gi'),
      disk('1Gi', {}, 'warm'),
      ['SCALES'],
      0,
      'elasticsearch-data-logs-es-hot-2 go',
    ],
    [
      'another class',
      disk('1Gi'),
      disk('1Gi', { storageClassName: 'fast' }),
      ['REJECTED'],
      1,
      'any change of volumeClaimTemplates',
    ],
    ['a template for the default one', search(), disk('5Gi'), ['REJECTED'], 1, 'any change of volumeClaimTemplates'],
    ['fewer nodes', search(), search({}, { count: 2 }), ['SCALES'], 0, 'elasticsearch-data-logs-es-hot-2 goes'],
    ['a removed cluster', search(), '', ['DATA LOSS'], 1, 'elasticsearch-data-logs-es-hot-0'],
    [
      'one that keeps its PVCs',
      search({ volumeClaimDeletePolicy: 'DeleteOnScaledownOnly' }),
      '',
      ['REMOVED'],
      0,
      'stay',
    ],
  ])('%s', check);

  test('the effects of a forced downgrade are not known', () => {
    const forced = { 'eck.k8s.elastic.co/disable-downgrade-validation': 'true' };
    expect(answerOf(search({}, {}, forced), search({ version: '8.16.0' }, {}, forced))).toMatchObject({
      exitCode: 0,
      unchecked: ['logs'],
    });
  });
});

describe.each(['Prometheus', 'Alertmanager'])('%s', (kind) => {
  const CLAIM = `${kind}-main-db-${kind}-main`.toLowerCase();
  const server = (spec: object = {}, name = 'main'): string =>
    resource('monitoring.coreos.com/v1', kind, { name }, spec);
  const disk = (storage: string, name?: string) => ({
    storage: { volumeClaimTemplate: { metadata: name && { name }, spec: { resources: { requests: { storage } } } } },
  });
  const policy = (when: string) => ({ persistentVolumeClaimRetentionPolicy: { [when]: 'Delete' } });
  const SMALL = disk('1Gi');

  test('pods that all stop at once do not also restart one at a time', () => {
    const { text } = answerOf(server(disk('2Gi')), server({ ...SMALL, resources: { limits: { memory: '1Gi' } } }));
    expect(text).toMatch(/^(?!.*one at a time).*all pods at once/);
  });

  test.each<Case>([
    ['a larger claim', server(SMALL), server(disk('2Gi')), ['ROLLS'], 0, 'they keep 1Gi'],
    [
      'the same with whenDeleted',
      server({ ...SMALL, ...policy('whenDeleted') }),
      server({ ...disk('2Gi'), ...policy('whenDeleted') }),
      ['DATA LOSS'],
      1,
      `${CLAIM}-0 is deleted`,
    ],
    ['the same while paused', server(SMALL), server({ ...disk('2Gi'), paused: true }), ['WAITS'], 0, 'paused'],
    ['another template name', server(SMALL), server(disk('1Gi', 'data')), ['BREAKS'], 1, `${CLAIM}-0 stays`],
    ['the default name written out', server(SMALL), server(disk('1Gi', `${kind.toLowerCase()}-main-db`)), [], 0, ''],
    ['no storage', server(SMALL), server(), ['BREAKS'], 1, 'start empty, without PVCs'],
    [
      'an emptyDir beside the template',
      server(SMALL),
      server({ storage: { ...SMALL.storage, emptyDir: {} } }),
      ['BREAKS'],
      1,
      'without PVCs',
    ],
    ['first storage', server(), server(SMALL), ['ROLLS'], 0, 'start with empty PVCs'],
    [
      'a version without PVCs',
      server({ version: 'v1' }),
      server({ version: 'v2' }),
      ['ROLLS'],
      0,
      'without their data',
    ],
    ['fewer replicas', server({ ...SMALL, replicas: 2 }), server(SMALL), ['SCALES'], 0, `${CLAIM}-1 stays`],
    [
      'the same with whenScaled',
      server({ ...SMALL, replicas: 2 }),
      server({ ...SMALL, ...policy('whenScaled') }),
      ['DATA LOSS', 'CHANGES'],
      1,
      `${CLAIM}-1 is deleted`,
    ],
    ['removed', server(SMALL), '', ['REMOVED'], 0, `${CLAIM}-0 stays`],
    ['renamed', server(SMALL), server(SMALL, 'other'), ['RENAMED'], 1, 'starts empty'],
    ['renamed without PVCs', server(), server({}, 'other'), ['REMOVED'], 0, ''],
  ])('%s', check);
});

describe('Rook', () => {
  const ceph = (spec: object = {}): string =>
    resource(
      'ceph.rook.io/v1',
      'CephCluster',
      { name: 'ceph' },
      { dataDirHostPath: '/var/lib/rook', cephVersion: { image: 'quay.io/ceph/ceph:v19.2.3' }, ...spec },
    );
  const release = (tag: string): string => ceph({ cephVersion: { image: `quay.io/ceph/ceph:${tag}` } });
  const keys = (cephx: object): string => ceph({ security: { cephx } });
  const generation = (keyGeneration: number): string =>
    keys({ daemon: { keyRotationPolicy: 'KeyGeneration', keyGeneration } });
  const modules = (...names: string[]): string =>
    ceph({ mgr: { modules: names.map((name) => ({ name, enabled: true })) } });
  const DOOMED = ceph({ cleanupPolicy: { confirmation: 'yes-really-destroy-data' } });

  test.each<Case>([
    ['another directory', ceph(), ceph({ dataDirHostPath: '/data' }), ['REJECTED'], 1, 'keep the old path'],
    ['a newer Ceph', ceph(), release('v20.2.0'), ['ROLLS'], 0, 'only while Ceph is healthy'],
    ['an older Ceph', ceph(), release('v18.2.7'), ['BREAKS'], 1, 'older major release'],
    ['new keys', generation(2), generation(3), ['ROLLS'], 0, 'most daemons'],
    ['older keys', generation(2), generation(1), ['REJECTED'], 1, 'a lower keyGeneration'],
    ['the keys of CSI', ceph(), keys({ csi: { keyType: 'aes' } }), ['CHANGES'], 0, 'new mounts'],
    ['resources', ceph(), ceph({ resources: { osd: { limits: { memory: '8Gi' } } } }), ['ROLLS'], 0, 'resources.osd'],
    ['one more module', modules('rook'), modules('rook', 'insights'), ['CHANGES'], 0, 'on or off'],
    ['one less', modules('rook', 'insights'), modules('rook'), ['WAITS'], 0, 'enabled: false'],
    ['other disks', ceph(), ceph({ storage: { deviceFilter: 'sdb' } }), ['WARNING'], 0, 'not known'],
    ['the confirmation', ceph(), DOOMED, ['BREAKS'], 1, 'wipes its disks'],
    ['a removal', ceph(), '', ['REMOVED'], 0, 'holds the deletion back'],
    ['a removal with the confirmation', DOOMED, '', ['DATA LOSS'], 1, 'each disk'],
  ])('%s', check);
});

describe('Grafana Operator', () => {
  const grafana = (spec: object = {}): string =>
    resource('grafana.integreatly.org/v1beta1', 'Grafana', { name: 'main' }, spec);
  const mounting = (claimName: string) => ({
    deployment: {
      spec: { template: { spec: { volumes: [{ name: 'grafana-data', persistentVolumeClaim: { claimName } }] } } },
    },
  });
  const stored = (storage = '5Gi', storageClassName = 'fast', more: object = {}): string =>
    grafana({
      persistentVolumeClaim: { spec: { storageClassName, resources: { requests: { storage } } } },
      ...mounting('main-pvc'),
      ...more,
    });

  test.each<Case>([
    ['a version', grafana(), grafana({ version: '13.1.1' }), ['ROLLS'], 0, 'is an emptyDir'],
    [
      'a setting',
      stored(),
      stored('5Gi', 'fast', { config: { log: { mode: 'console' } } }),
      ['ROLLS'],
      0,
      'restarts its pods Exit',
    ],
    [
      'another database',
      grafana(),
      grafana({ config: { database: { type: 'postgres' } } }),
      ['CHANGES'],
      0,
      'not known',
    ],
    [
      'a version while it is suspended',
      grafana({ suspend: true }),
      grafana({ suspend: true, version: '13.1.1' }),
      ['WAITS'],
      0,
      'suspend',
    ],
    ['a larger claim', stored(), stored('8Gi'), ['CHANGES'], 0, 'the PVC grows'],
    ['the same size in other words', stored('1Gi'), stored('1024Mi'), [], 0, ''],
    ['a smaller claim', stored(), stored('1Gi'), ['REJECTED'], 1, 'rejects the update of the PVC'],
    ['another class', stored(), stored('5Gi', 'slow'), ['REJECTED'], 1, 'keep the old value'],
    ['another PVC', stored(), stored('5Gi', 'fast', mounting('other')), ['BREAKS'], 1, 'no longer mounts main-pvc'],
    ['a removal', stored(), '', ['DATA LOSS'], 1, 'its PVC main-pvc is deleted'],
  ])('%s', check);
});

describe('operators without data', () => {
  const model = (predictor: object): string =>
    resource('serving.kserve.io/v1beta1', 'InferenceService', { name: 'm' }, { predictor });
  const served = (image: string): string => model({ containers: [{ name: 'kserve-container', image }] });
  const runners = (spec: object): string =>
    resource('actions.github.com/v1alpha1', 'AutoscalingRunnerSet', { name: 'r' }, spec);

  test.each<Case>([
    ['the image of a predictor', served('model:1'), served('model:2'), ['ROLLS'], 0, 'image model:1 -> 2'],
    ['its replicas', model({ minReplicas: 1 }), model({ minReplicas: 2 }), ['SCALES'], 0, 'autoscaler'],
    [
      'the pods of runners',
      runners({}),
      runners({ template: { spec: { hostNetwork: true } } }),
      ['ROLLS'],
      0,
      'running jobs',
    ],
    ['their number', runners({ maxRunners: 3 }), runners({ maxRunners: 5 }), ['SCALES'], 0, '3 -> 5'],
  ])('%s', check);
});

describe('settings in ConfigMaps', () => {
  const configMap = (name: string, data: object): string =>
    JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data });
  const written = (text: string): string => configMap('cluster-monitoring-config', { 'config.yaml': text });
  const monitoring = (prometheusK8s: object = {}): string => written(JSON.stringify({ prometheusK8s }));
  const stored = (storage: string, name?: string): string =>
    monitoring({ volumeClaimTemplate: { metadata: { name }, spec: { resources: { requests: { storage } } } } });
  const policy = (text: string): string => configMap('argocd-rbac-cm', { 'policy.csv': text });

  test.each<Case>([
    ['a first claim template', monitoring(), stored('40Gi'), ['ROLLS'], 0, 'empty PVCs'],
    ['a larger one', stored('40Gi'), stored('80Gi'), ['ROLLS'], 0, 'Existing PVCs keep their size'],
    ['the same size in other words', stored('1Gi'), stored('1024Mi'), [], 0, ''],
    ['a renamed one', stored('40Gi'), stored('40Gi', 'data'), ['BREAKS'], 1, 'start empty'],
    ['a removed one', stored('40Gi'), monitoring(), ['BREAKS'], 1, 'start empty'],
    ['other nodes', monitoring(), monitoring({ nodeSelector: { role: 'infra' } }), ['ROLLS'], 0, 'without their data'],
    ['the retention', monitoring(), monitoring({ retention: '7d' }), ['CHANGES'], 0, 'beyond the new limit'],
    [
      'a comment',
      written('enableUserWorkload: true'),
      written('# On.\nenableUserWorkload: true'),
      [],
      0,
      '1 object checked',
    ],
    ['a setting without a row', monitoring(), monitoring({ queryLogFile: 'log' }), ['CHANGES'], 0, 'not known'],
    ['a document that cannot be read', stored('40Gi'), written('a: ['), [], 0, 'Not checked'],
    [
      'the rules of Argo CD',
      policy('g, a, role:admin'),
      policy('g, b, role:admin'),
      ['CHANGES'],
      0,
      'without a restart',
    ],
  ])('%s', check);
});
