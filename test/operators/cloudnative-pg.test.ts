import { IMAGE, answerOf, cluster } from './resources';

const image = (tag: string) => ({ imageName: `${IMAGE}:${tag}` });
const parameters = (values: object) => ({ postgresql: { parameters: values } });
const tablespace = (size: string) => ({ tablespaces: [{ name: 'cold', storage: { size } }] });
const catalog = (major: number) => ({
  imageName: undefined,
  imageCatalogRef: { kind: 'ImageCatalog', name: 'ours', major },
});
const template = (storage: string) => ({ storage: { pvcTemplate: { resources: { requests: { storage } } } } });
const SWITCHOVER = { primaryUpdateMethod: 'switchover' };

test.each<[string, object, object, string]>([
  ['a smaller volume', {}, { storage: { size: '10Gi' } }, 'storage.size 20Gi -> 10Gi'],
  ['a smaller unit', {}, { storage: { size: '20G' } }, 'refuses a smaller size'],
  ['a smaller size in the volumeClaimTemplate', {}, template('10Gi'), 'refuses a smaller size'],
  ['a smaller WAL volume', { walStorage: { size: '2Gi' } }, { walStorage: { size: '1Gi' } }, 'spec.walStorage.size'],
  ['a smaller tablespace', tablespace('2Gi'), tablespace('1Gi'), 'tablespaces.cold.storage.size 2Gi -> 1Gi'],
  ['no WAL volume', { walStorage: { size: '2Gi' } }, {}, 'walStorage removed'],
  ['no tablespace', tablespace('2Gi'), {}, 'refuses to remove a tablespace'],
  ['an older major version', {}, image('16.10-standard-bookworm'), 'from PostgreSQL 17 to 16'],
  ['an older one from a catalog', {}, catalog(16), 'from PostgreSQL 17 to 16'],
  ['an upgrade to 15', image('14.9'), image('15.4'), 'a version below 16'],
  [
    'image and parameters with switchover',
    SWITCHOVER,
    { ...SWITCHOVER, ...image('17.7'), ...parameters({ work_mem: '8MB' }) },
    'two merges',
  ],
  ['another user', {}, { postgresUID: 1000 }, 'postgresUID 26 -> 1000'],
  ['wal_level minimal', {}, parameters({ wal_level: 'minimal' }), 'logical -> minimal'],
  ['another slot prefix', {}, { replicationSlots: { highAvailability: { slotPrefix: 'x' } } }, 'another prefix'],
  [
    'too few instances for maxSyncReplicas',
    { maxSyncReplicas: 2 },
    { maxSyncReplicas: 2, instances: 2 },
    'maxSyncReplicas',
  ],
  [
    'too few for synchronous',
    {},
    { postgresql: { synchronous: { method: 'any', number: 3 } } },
    'synchronous replicas',
  ],
  ['one supervised instance', {}, { instances: 1, primaryUpdateStrategy: 'supervised' }, 'single instance'],
  ['another service account', { serviceAccountName: 'a' }, { serviceAccountName: 'b' }, 'another service account'],
])('%s is refused', (_, old, written, words) => {
  expect(answerOf(cluster(old), cluster(written))).toMatchObject({
    headlines: ['REJECTED'],
    exitCode: 1,
    text: expect.stringContaining(words),
  });
});

test.each<[string, object, object, string, string]>([
  ['a larger volume', {}, { storage: { size: '40Gi' } }, 'CHANGES', 'grows each PVC'],
  [
    'one that is not resized',
    { storage: { size: '1Gi', resizeInUseVolumes: false } },
    { storage: { size: '2Gi', resizeInUseVolumes: false } },
    'WAITS',
    'keep their size',
  ],
  ['another class', {}, { storage: { size: '20Gi', storageClass: 'fast' } }, 'WAITS', 'only new instances'],
  ['a WAL volume', {}, { walStorage: { size: '1Gi' } }, 'ROLLS', 'walStorage added'],
  ['a minor version', {}, image('17.7-standard-bookworm'), 'ROLLS', 'without a switchover'],
  ['the same with switchover', SWITCHOVER, { ...SWITCHOVER, ...image('17.7') }, 'ROLLS', 'after a switchover'],
  ['the same with one instance', { instances: 1 }, { instances: 1, ...image('17.7') }, 'ROLLS', 'the database is down'],
  ['a major version', {}, image('18.1-standard-bookworm'), 'WARNING', 'offline while pg_upgrade'],
  ['one of an unknown distribution', catalog(16), catalog(17), 'WARNING', 'same operating system'],
  [
    'a parameter that needs a restart',
    {},
    parameters({ shared_buffers: '1GB' }),
    'ROLLS',
    'shared_buffers none -> 1GB',
  ],
  ['another parameter', {}, parameters({ 'pg_stat_statements.track': 'all' }), 'CHANGES', 'reload'],
  ['fewer instances', {}, { instances: 2 }, 'SCALES', 'its PVC (such as db-3) goes'],
  ['a recovery of a running cluster', {}, { bootstrap: { recovery: { source: 'old' } } }, 'WAITS', 'not restored'],
])('%s passes', (_, old, written, headline, words) => {
  expect(answerOf(cluster(old), cluster(written))).toEqual({
    headlines: [headline],
    exitCode: 0,
    text: expect.stringContaining(words),
    unchecked: [],
  });
});

test.each<[string, object, object, string]>([
  ['another distribution', image('16.10-standard-bullseye'), {}, 'bullseye -> bookworm'],
  [
    'a limit of slots',
    { ...image('16.4'), ...parameters({ max_slot_wal_keep_size: '1GB' }) },
    { ...image('17.2'), ...parameters({ max_slot_wal_keep_size: '1GB' }) },
    '17.6 or later',
  ],
])('a major upgrade with %s breaks', (_, old, written, words) => {
  expect(answerOf(cluster(old), cluster(written))).toMatchObject({
    headlines: ['BREAKS'],
    exitCode: 1,
    text: expect.stringContaining(words),
  });
});

test.each<[string, object]>([
  ['an equal size', { storage: { size: '20480Mi' } }],
  ['the size in the volumeClaimTemplate', template('20Gi')],
  [
    'defaults that are written out',
    { postgresUID: 26, primaryUpdateMethod: 'restart', ...parameters({ wal_level: 'logical' }) },
  ],
])('%s is no change', (_, written) => {
  expect(answerOf(cluster(), cluster(written))).toMatchObject({ headlines: [], exitCode: 0, unchecked: [] });
});

test('without validation a smaller size is accepted, and has no effect', () => {
  const written = cluster({ storage: { size: '10Gi' } }, { annotations: { 'cnpg.io/validation': 'disabled' } });
  expect(answerOf(cluster(), written)).toMatchObject({ exitCode: 0, text: expect.stringContaining('keep their size') });
});

test('hibernation stops all instances', () => {
  expect(answerOf(cluster(), cluster({}, { annotations: { 'cnpg.io/hibernation': 'on' } })).text).toContain(
    'all instances stop',
  );
});
