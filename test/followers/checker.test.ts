/** Goal: `plan` leads through each move, and stops a second primary. `prove` credits a follower with no write. */
import { ALONE, byBucket, FOLLOWED, MOVED, objectsOf, SWAPPED, yamlOf } from './programs';
import { prove } from '../../src/prove';
import { planText } from '../../src/report/plan/text';
import { text } from '../../src/report/prove/text';
import { planOf } from '../plan/manifests';
import { read } from '../prove/manifests';

const flat = (words: string): string => words.replace(/\s+/g, ' ');
const manifestsOf = (program: string): string => yamlOf(objectsOf(program));

const FOLLOWS = ', follows: Source.database(a)';
const [PLANNED, AFTER_LOSS] = ['PLANNED', 'AFTER_LOSS'].map((name) => `takeover: Takeover.${name}`);
const HANDS_OVER = 'follows: Source.backups(westBucket)';
const ofWest = (more = ''): string => `declare(other, { ...west, follows: Source.backups(bucket), ${more} })`;
const MARIADB = "{ engine: Engine.mariadb({ version: '11.8' }), replicas: 1, ...east";
const mariadb = (scope: string, more = ''): string => `declare(${scope}, ${MARIADB}, ${more} })`;

test.each<[string, string, string, number, RegExp]>([
  ['another namespace', ALONE, MOVED, 1, /to move 1\. keep the old database, and add the new one with follows/],
  ['its first step', ALONE, FOLLOWED, 0, /follows shop\/orders: it is a read-only copy/],
  ['its second step', FOLLOWED, SWAPPED, 0, /^(?!.*(?:WARNING|credentials)).*promoted when it has all of them/],
  ['its third step', SWAPPED, MOVED, 0, /the database is removed/],
  ['the way back', SWAPPED, FOLLOWED, 0, /promoted when it has all of them/],
  ['another namespace for MariaDB', mariadb('chart'), mariadb('other'), 1, /add the new one with initialData/],
  [
    'its new database',
    mariadb('chart'),
    `${mariadb('chart')}; ${mariadb('other', "initialData: InitialData.fromBackups(bucket, { namespace: 'shop' }), ...west")}`,
    0,
    /CREATED/,
  ],
  [
    'another class',
    ALONE,
    ALONE.replace('east', "{ ...east, storageClassName: 'fast' }"),
    1,
    /annotate data-orders-2 .*annotate data-orders-0/,
  ],
  [
    'another class for one server',
    mariadb('chart'),
    mariadb('chart', "storageClassName: 'fast'"),
    1,
    /a database with another name.*to move/,
  ],
  [
    'a promotion beside the source',
    FOLLOWED,
    FOLLOWED.replace(FOLLOWS, ''),
    1,
    /is not promoted.*let shop\/orders follow/,
  ],
  ['the same after a claimed loss', FOLLOWED, FOLLOWED.replace(FOLLOWS, `, ${AFTER_LOSS}`), 1, /two primaries/],
  ['a promotion without a word', FOLLOWED, MOVED, 1, /nothing shows that shop\/orders hands over/],
  [
    'a takeover after a loss',
    FOLLOWED,
    SWAPPED.replace('west', `{ ...west, ${AFTER_LOSS} }`),
    0,
    /discards its own writes.*has not received are lost/,
  ],
  ['a swap with an empty database', ALONE, SWAPPED, 1, /does not take over from it/],
  [
    'a writer that moves too early',
    FOLLOWED,
    `${FOLLOWED.replace('declare(other', 'const b = declare(other').replace('; a.', '; b.')}`,
    0,
    /WARNING.*takes no writes, and can lag/,
  ],
  [
    'a planned takeover through buckets',
    byBucket(),
    byBucket(PLANNED, HANDS_OVER),
    0,
    /^(?!.*WARNING).*which takes over/,
  ],
  ['the same while the source writes', byBucket(), byBucket(PLANNED), 1, /can still take writes/],
  [
    'the same without the files of the source',
    ofWest(),
    ofWest(PLANNED),
    0,
    /then in the program of the source, write follows/,
  ],
  ['a takeover from a lost cluster', ofWest(), ofWest(AFTER_LOSS), 0, /WARNING.*not in the bucket/],
  ['the removal of follows', ofWest(), 'declare(other, west)', 1, /keep follows, add takeover/],
  [
    'a source that gives up for nobody',
    'declare(chart, east)',
    `declare(chart, { ...east, ${HANDS_OVER} })`,
    1,
    /stops taking writes at once/,
  ],
  [
    'a swap without backups',
    FOLLOWED.replace('...west, ', ''),
    SWAPPED.replace('other, west', 'other'),
    1,
    /no later write can be restored/,
  ],
  [
    'a swap to one server',
    FOLLOWED.replace('...west', '...west, replicas: 1'),
    SWAPPED.replace('other, west', 'other, { ...west, replicas: 1 }'),
    1,
    /has 3, and this database 1/,
  ],
  [
    'a swap that leaves the client',
    FOLLOWED,
    SWAPPED.replace('declare(chart', 'const a = declare(chart').replace('; b.', '; a.'),
    0,
    /Deployment api can only read/,
  ],
  [
    'two followers that take over',
    `${ofWest()}; ${ofWest().replace('other', 'chart')}`,
    `${ofWest(AFTER_LOSS)}; ${ofWest(AFTER_LOSS).replace('other', 'chart')}`,
    1,
    /takes over from .* too/,
  ],
  [
    'a takeover that ends before the handover',
    byBucket(PLANNED),
    `declare(chart, { ...east, ${HANDS_OVER} }); declare(other, west)`,
    1,
    /no follower that takes over/,
  ],
  [
    'a source that returns',
    `declare(other, { ${AFTER_LOSS} })`,
    `declare(other, { ${AFTER_LOSS} }); declare(chart)`,
    1,
    /has taken over after a loss/,
  ],
  [
    'an upgrade of the source',
    byBucket(),
    byBucket('', "engine: Engine.postgresql({ version: '18-trixie', upgradeFrom: { version: '17' } })"),
    0,
    /which is upgraded/,
  ],
  ['a new database with a takeover', '', ofWest(AFTER_LOSS), 1, /nothing to take over with/],
])('plan of %s', (_, before, after, exitCode, words) => {
  const result = planOf(manifestsOf(before), manifestsOf(after));
  expect(flat(planText(result))).toMatch(words);
  expect(result.exitCode).toBe(exitCode);
});

const SPREAD =
  'topologySpreadConstraints: [{ topology: Topology.ZONE, whenUnsatisfiable: WhenUnsatisfiable.DO_NOT_SCHEDULE, minDomains: 3 }]';
const surviving = (props: string): string =>
  `declare(chart, { ${SPREAD}, ${props} }).require(Guarantee.survives(Outage.ZONE))`;

test.each<[string, string, string, number, string]>([
  ['four servers', surviving('replicas: 4'), '1.34', 1, 'write zones: Zones.fromNode()'],
  [
    'four servers that know their zones',
    surviving('replicas: 4, zones: Zones.fromNode()'),
    '1.34',
    0,
    'a standby in another zone',
  ],
  ['five servers whose pods have the label', surviving('replicas: 5'), '1.35', 0, 'a standby in another zone'],
  ['a follower', surviving('follows: Source.backups(bucket)'), '1.34', 3, 'a follower takes no writes'],
  [
    'the recovery point of a follower',
    `${ofWest()}.require(Guarantee.losesAtMost(Duration.hours(1), Outage.CLUSTER))`,
    '1.34',
    3,
    'a follower takes no writes',
  ],
])('prove of %s', (_, program, kubernetes, exitCode, words) => {
  const report = prove(read(manifestsOf(program)), { kubernetes, scenarios: [] });
  expect(flat(text(report))).toContain(words);
  expect([report.exitCode, report.diagnostics]).toEqual([exitCode, []]);
});
