/** Goal: a follower changes no pod of its source, a takeover none at all, and what cannot work is refused. */
import { ALONE, byBucket, FOLLOWED, objectsOf, SWAPPED } from './programs';

const find = (objects: any[], kind: string, namespace: string, name = 'orders'): any =>
  objects.find((each) => each.kind === kind && each.metadata.namespace === namespace && each.metadata.name === name);
const podsOf = (program: string, namespace: string) => find(objectsOf(program), 'StatefulSet', namespace).spec.template;

test('a program without a follower has none of its scripts', () => {
  const files = (program: string) =>
    Object.keys(find(objectsOf(program), 'ConfigMap', 'shop', 'orders-configuration').data);
  expect(files(ALONE).filter((name) => name.includes('follow'))).toEqual([]);
  expect(files(FOLLOWED)).toContain('follow.py');
});

test.each([
  ['a first follower', ALONE, FOLLOWED, ['shop']],
  ['a swap', FOLLOWED, SWAPPED, ['shop', 'other']],
  [
    'a takeover through buckets',
    byBucket(),
    byBucket('takeover: Takeover.PLANNED', 'follows: Source.backups(westBucket)'),
    ['shop', 'other'],
  ],
])('%s changes no pod of a server', (_, before, after, namespaces) => {
  for (const namespace of namespaces) expect(podsOf(after, namespace)).toEqual(podsOf(before, namespace));
});

test('each admits the servers of the other, and only the primary has a backup CronJob', () => {
  const objects = objectsOf(FOLLOWED);
  for (const [own, peer] of [
    ['shop', 'other'],
    ['other', 'shop'],
  ]) {
    const from = {
      namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': peer } },
      podSelector: find(objects, 'StatefulSet', peer).spec.selector,
    };
    expect(find(objects, 'NetworkPolicy', own).spec.ingress).toContainEqual({
      from: [from],
      ports: [{ port: 5432, protocol: 'TCP' }],
    });
  }
  expect(objects.filter(({ kind }) => kind === 'CronJob').map(({ metadata }) => metadata.namespace)).toEqual(['shop']);
});

test('the Service for the standbys exists once a client names it', () => {
  const service = (program: string) => find(objectsOf(program), 'Service', 'shop', 'orders-standbys');
  expect(service(ALONE)).toBeUndefined();
  expect(service(ALONE.replace('(api)', "(api, { service: 'standbys' })")).spec.selector['cdk8s-stateful/role']).toBe(
    'replica',
  );
});

const following = (props: string, ofSource = ''): string =>
  `const a = declare(chart, { ${ofSource} }); const b = declare(other, { follows: Source.database(a), ${props} });`;
const OWN = "credentials: Credentials.fromSecretName('passwords')";
const OF_BUCKET = 'follows: Source.backups(bucket)';
const MANY = "engine: Engine.postgresql({ version: '17', parameters: { max_connections: '500' } })";
const MARIADB = "engine: Engine.mariadb({ version: '11.8' })";

test.each([
  [
    'only PostgreSQL with failover can follow',
    following(MARIADB),
    `declare(other, { ${MARIADB}, initialData: InitialData.fromBackups(bucket) })`,
  ],
  ['is no PostgreSQL with failover', following('', MARIADB), following('')],
  ['Give both the same engine', following("engine: Engine.postgresql({ version: '18' })"), following('')],
  ['Give both the same engine', following("engine: Engine.postgresql({ version: '17-alpine' })"), following('')],
  ['Give both the same engine', following("engine: Engine.postgresql({ version: '17-bookworm' })"), following('')],
  ["Write max_connections: '500'", following('', MANY), following(MANY, MANY)],
  [
    'Write backups',
    `declare(other, { ${OF_BUCKET}, takeover: Takeover.PLANNED })`,
    `declare(other, { ${OF_BUCKET}, takeover: Takeover.PLANNED, ...west })`,
  ],
  ['the same passwords, or neither', following(OWN), following(OWN, OWN)],
  ['Leave initialData out', following('initialData: InitialData.fromBackups(bucket)'), following('')],
  [
    'Move follows to the former source',
    following('takeover: Takeover.PLANNED'),
    'declare(other, { takeover: Takeover.AFTER_LOSS })',
  ],
  ['Pass the construct of the source', 'declare(other, { follows: Source.database(api) })', following('')],
  ['Write Source.database(orders)', 'declare(other, { follows: declare(chart) })', following('')],
  [
    'Declare it for both',
    `${following('')} b.database('shop').addReader('bi'); app.synthYaml();`,
    `${following('')} for (const each of [a, b]) each.database('shop').addReader('bi'); app.synthYaml();`,
  ],
  [
    'Add the migration to its source',
    `${following('')} b.database('shop').migrate(api, { command: ['up'] });`,
    `${following('')} a.database('shop').migrate(api, { command: ['up'] });`,
  ],
  [
    'could not log in to each other',
    `declare(other, { ${OF_BUCKET}, tls: false })`,
    `declare(other, { ${OF_BUCKET}, tls: false, ${OWN} })`,
  ],
  [
    'no client could log in',
    `declare(other, { ${OF_BUCKET} }).database('shop').connect(api)`,
    `declare(other, { ${OF_BUCKET} }).database('shop').addReader('bi', { ${OWN} }).connect(api)`,
  ],
  [
    'Remove the follower',
    following('', "engine: Engine.postgresql({ version: '17-trixie', upgradeFrom: { version: '16' } })"),
    following(''),
  ],
  [
    'it would lead nowhere',
    "declare(chart, { replicas: 1 }).clientHost('standbys')",
    "declare(chart).clientHost('standbys')",
  ],
])('refuses with "%s", and takes the remedy', (words, wrong, right) => {
  expect(() => objectsOf(wrong)).toThrow(words);
  expect(objectsOf(right).length).toBeGreaterThan(0);
});
