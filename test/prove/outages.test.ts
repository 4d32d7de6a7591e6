/** Goal: the guarantees about lost nodes and zones, and about node upgrades, catch their mutants, at any size. */
import { read } from './manifests';
import { answerIn, apart, HOSTNAME, sample, type Sample, spread, ZONE } from './outage-manifests';
import { PARALLEL, statedIn, verified } from './stating';
import { readStated, statedText } from '../../src/manifest/stated';
import { prove } from '../../src/prove';
import { placementView } from '../../src/report/html/placement-view';
import { proveView } from '../../src/report/html/prove-view';
import type { RunView } from '../../src/report/html/view';
import { temporaryFolder } from '../cli/fake';

const folder = temporaryFolder();
const [NODE_LINE, ZONE_LINE] = ['node', 'zone'].map((place) => `at least 2 ready after the loss of a ${place}`);
const SURVIVES = 'survives the loss of a zone';
const UPGRADES = 'node upgrades finish';
const VOTING = { readiness: 'majority', spec: PARALLEL };

const storageClass = (provisioner: string) => ({
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: { name: 'disk', annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
  provisioner,
  volumeBindingMode: 'WaitForFirstConsumer',
});
const localVolumes = (...nodes: number[]) => [
  storageClass('kubernetes.io/no-provisioner'),
  ...nodes.map((node, at) => ({
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: `disk-${at}` },
    spec: {
      capacity: { storage: '1Gi' },
      accessModes: ['ReadWriteOnce'],
      storageClassName: 'disk',
      local: { path: `/disk/${at}` },
      nodeAffinity: {
        required: {
          nodeSelectorTerms: [{ matchExpressions: [{ key: HOSTNAME, operator: 'In', values: [`n${node}`] }] }],
        },
      },
    },
  })),
];
const stranger = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web', namespace: 'shop' },
  spec: {
    selector: { matchLabels: { tier: 'web' } },
    template: { metadata: { labels: { tier: 'web' } }, spec: { containers: [{ name: 'web', image: 'web:1' }] } },
  },
};
const autoscaler = (minReplicas: number, maxReplicas: number) => ({
  apiVersion: 'autoscaling/v2',
  kind: 'HorizontalPodAutoscaler',
  metadata: { name: 'db', namespace: 'shop' },
  spec: { scaleTargetRef: { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db' }, minReplicas, maxReplicas },
});
const ANY_POD = { labelSelector: { matchExpressions: [{ key: 'none', operator: 'DoesNotExist' }] } };
const NO_CLAIMS = { volumeClaimTemplates: [] };
const IN_MEMORY = { volumes: [{ name: 'data', emptyDir: {} }] };

test.each<[why: string, line: string, options: Sample, answer: RegExp]>([
  ['anti-affinity needs no nodes', NODE_LINE, { pod: apart(HOSTNAME) }, /^holds: in any cluster/],
  ['no rule', NODE_LINE, {}, /^breaks: .*db-0, db-1 and db-2 on node-0.*podAntiAffinity.*With that, it is proved/],
  ['a spread over nodes', NODE_LINE, { pod: spread(HOSTNAME) }, /^holds: assuming that there are 3 nodes for the pods/],
  ['a spread over two nodes', NODE_LINE, { pod: spread(HOSTNAME), zones: 'ab' }, /^breaks: .*1 of 3 pods are left/],
  ['a volume on each node', NODE_LINE, { zones: 'abc', others: localVolumes(0, 1, 2) }, /^holds/],
  ['two volumes on a node', NODE_LINE, { zones: 'abc', others: localVolumes(0, 0, 2) }, /^breaks: .*on n0/],
  ['too few pods', NODE_LINE, { replicas: 2, pod: apart(HOSTNAME) }, /^breaks: .*write replicas: 3/],
  [
    'a spread over zones',
    ZONE_LINE,
    { pod: spread(ZONE) },
    /^holds: assuming that each of 3 zones has a node for the pods/,
  ],
  ['minDomains', ZONE_LINE, { pod: spread(ZONE, { minDomains: 3 }) }, /^holds: in any cluster/],
  ['two described zones', ZONE_LINE, { pod: spread(ZONE), zones: 'aabb' }, /^breaks: .*db-0 and db-2 in a; db-1 in b/],
  ['a skew of 2', ZONE_LINE, { pod: spread(ZONE, { maxSkew: 2 }) }, /^breaks: .*maxSkew: 1.*With that, it is proved/],
  ['a preference', ZONE_LINE, { pod: spread(ZONE, { whenUnsatisfiable: 'ScheduleAnyway' }) }, /^breaks/],
  ['only nodes apart', ZONE_LINE, { pod: apart(HOSTNAME) }, /^breaks: .*spread these pods by topology/],
  ['nodes without zones', ZONE_LINE, { pod: apart(HOSTNAME), zones: '---' }, /^undecided: .*has no label/],
  [
    'a spread that counts others',
    ZONE_LINE,
    { pod: spread(ZONE, ANY_POD), others: [stranger] },
    /^undecided: .*Deployment web/,
  ],
  [
    'a spread of one revision',
    ZONE_LINE,
    { pod: spread(ZONE, { matchLabelKeys: ['controller-revision-hash'] }) },
    /^undecided/,
  ],
  [
    'a spread that skips cordoned nodes',
    ZONE_LINE,
    { pod: { ...IN_MEMORY, ...spread(ZONE, { nodeTaintsPolicy: 'Honor' }) }, spec: NO_CLAIMS },
    /^undecided: .*cordoned/,
  ],
  [
    'an older label',
    ZONE_LINE,
    { pod: apart('failure-domain.beta.kubernetes.io/zone') },
    /^holds: .*have the label failure/,
  ],
  [
    'one selected zone',
    ZONE_LINE,
    { pod: { ...spread(ZONE), nodeSelector: { [ZONE]: 'a' } } },
    /^breaks: .*the pods 1 zone/,
  ],
  [
    'an autoscaler down to one pod',
    'survives the loss of a node',
    { pod: apart(HOSTNAME), others: [autoscaler(1, 5)] },
    /^breaks: .*write minReplicas: 2 in its autoscaler/,
  ],
  ['another scheduler', NODE_LINE, { pod: { ...apart(HOSTNAME), schedulerName: 'own' } }, /^undecided/],
  [
    'an autoscaler under Parallel',
    ZONE_LINE,
    { pod: spread(ZONE), spec: PARALLEL, others: [autoscaler(3, 5)] },
    /^breaks: a scale-down from 5 to 3/,
  ],
  ['an autoscaler under OrderedReady', ZONE_LINE, { pod: spread(ZONE), others: [autoscaler(3, 5)] }, /^holds/],
  ['100 pods', 'at least 66 ready after the loss of a zone', { replicas: 100, pod: spread(ZONE) }, /^holds/],
  [
    '100 pods',
    'at least 67 ready after the loss of a zone',
    { replicas: 100, pod: spread(ZONE) },
    /^breaks: .*34 pods in/,
  ],
  ['three members', SURVIVES, { ...VOTING, pod: spread(ZONE) }, /^holds: .*a majority of the members has each write/],
  ['four members', SURVIVES, { ...VOTING, replicas: 4, pod: spread(ZONE) }, /^breaks: .*no majority of 4.*replicas: 5/],
  [
    'a probe that needs a majority',
    'at least 1 ready after the loss of a zone',
    { ...VOTING, pod: spread(ZONE), zones: 'aabb' },
    /^breaks: .*no majority of 3/,
  ],
  ['pods that need no others', SURVIVES, { pod: spread(ZONE), zones: 'aabb' }, /^holds: .*each member has each write/],
  ['a fixed primary', SURVIVES, { readiness: 'ordinal-0', pod: spread(ZONE) }, /^breaks: .*depend on db-0/],
  ['zonal volumes', UPGRADES, { pod: apart(HOSTNAME), zones: 'abc' }, /^holds/],
  ['local volumes', UPGRADES, { zones: 'abc', others: localVolumes(0, 1, 2) }, /^breaks: only n0 reaches/],
  [
    'a class of local volumes',
    UPGRADES,
    { others: [storageClass('rancher.io/local-path')] },
    /^breaks: the volumes of the storage class disk do not outlive their node/,
  ],
  ['no eviction', UPGRADES, { budget: { minAvailable: 3 } }, /^breaks: .*maxUnavailable: 1. With that, it is proved/],
  ['a named node', UPGRADES, { pod: { nodeSelector: { [HOSTNAME]: 'n0' } }, zones: 'ab' }, /^breaks: .*by its name/],
  ['a crowded spread', UPGRADES, { replicas: 12, pod: spread(HOSTNAME), zones: 'abc' }, /^undecided/],
])('%s: %s', (_, line, options, answer) => expect(answerIn(sample(line, options))).toMatch(answer));

describe('the lines', () => {
  test.each([
    ['Survives loss of one zone.', SURVIVES],
    ['- at least 2 pods ready after the loss of any node', NODE_LINE],
    ['loses at most 5m after loss of cluster', 'loses at most 5 minutes after the loss of the cluster'],
    ['loses at most 7200s of writes with the loss of a zone', 'loses at most 2 hours after the loss of a zone'],
    ['loses at most 0 minutes after the loss of a volume', 'loses nothing after the loss of a volume'],
    ['nodeUpgradesFinish()', UPGRADES],
  ])('"%s" is understood', (line, text) => expect(readStated(line).stated.map(statedText)).toEqual([text]));

  test.each([
    'survives the loss of the cluster',
    'survives the loss of a region',
    'survives the loss of two zones',
    'at least 0 ready after the loss of a node',
    'at least 2 ready after the loss of a node during update',
    'loses at most 1.5 hours after the loss of a zone',
    'loses at most 1,5 hours after the loss of a zone',
    'loses at most 5 after the loss of a zone',
    'loses at most 5 minutes',
    'loses at most 1 month after the loss of a zone',
    'survives the loss of X',
  ])('"%s" is no guarantee', (line) => expect(readStated(line)).toEqual({ stated: [], unknown: [line] }));
});

describe('verify', () => {
  const lines = [ZONE_LINE, SURVIVES, UPGRADES];

  test('repeats each proof', () => {
    const { exitCode, out } = verified(folder(), sample(lines.join('\n'), { pod: spread(ZONE) }));
    for (const line of lines) expect(out).toMatch(new RegExp(`verified PROVED \\S+ ${line}: from the figures`));
    expect(exitCode).toBe(0);
  });

  test('does not pass a refuted line', () => {
    const { exitCode, out } = verified(folder(), sample(ZONE_LINE));
    expect(out).toContain(`${ZONE_LINE}: it has no proof`);
    expect(exitCode).toBe(3);
  });
});

describe('plan', () => {
  const spreadWith = (options: Sample) => sample(ZONE_LINE, { pod: spread(ZONE), ...options });
  const headlines = (before: string, after: string) =>
    statedIn(before, after).map(
      ({ headline, details }) => `${headline} ${details.flatMap(({ lines }) => lines).join('; ')}`,
    );

  test.each<[string, string, string, RegExp[]]>([
    ['the spread goes', spreadWith({}), sample(ZONE_LINE), [/^BREAKS db does not keep/]],
    ['the spread comes', sample(''), spreadWith({}), [/^WARNING .*only for new pods and volumes/]],
    ['a zone becomes a node', spreadWith({}), sample(NODE_LINE, { pod: spread(ZONE) }), [/^WARNING .*is removed/]],
    [
      'a scale-down under Parallel',
      spreadWith({ replicas: 5, spec: PARALLEL }),
      spreadWith({ spec: PARALLEL }),
      [/^BREAKS on the way.*can keep 2 of them/],
    ],
    ['a scale-down under OrderedReady', spreadWith({ replicas: 5 }), spreadWith({}), []],
  ])('%s', (_, before, after, expected) =>
    expect(headlines(before, after)).toEqual(expected.map((each) => expect.stringMatching(each))),
  );
});

test.each([1, 2, 3, 4, 5])('the three assumed zones bring no limit to %d pods with a spread', (replicas) => {
  const limitsWith = (pod: object) =>
    prove(read(sample('', { replicas, pod: { ...apart(HOSTNAME), ...pod } })))
      .sets[0].summary!.statements.filter(({ status }) => status !== 'proved')
      .map(({ text }) => text);
  for (const maxSkew of [1, 2]) expect(limitsWith(spread(ZONE, { maxSkew }))).toEqual(limitsWith({}));
});

describe('the picture of a refuted line', () => {
  const wordsOf = ({ lanes, moments }: RunView): string[] =>
    lanes.map(({ name }, at) => `${name}: ${moments.map(({ states }) => states[at].word).join(', ')}`);
  const lanesOf = (line: string, options: Sample): string[] =>
    wordsOf(proveView(prove(read(sample(line, options)), { scenarios: ['placement'] })).sections[0].cards[0].runs[0]);

  test('has a lane for each zone, the lost zone first', () => {
    const options = { readiness: 'majority', zones: 'aab', pod: apart(HOSTNAME) };
    expect(lanesOf('survives the loss of a zone', options)).toEqual(['a: db-0 db-1, lost', 'b: db-2, db-2']);
  });

  test('fills the other zones evenly, so that a skew of 2 lets a third pod into the lost zone', () => {
    const options = { ...VOTING, replicas: 5, zones: 'abc', pod: spread(ZONE, { maxSkew: 2 }) };
    expect(lanesOf(SURVIVES, options)[0]).toBe('a: db-0 db-1 db-4, lost');
  });

  test('counts the pods of a large StatefulSet', () => {
    const pods = Array.from({ length: 40 }, (_, at) => ({
      name: `db-${at}`,
      node: `n${at}`,
      place: 'abcdefgh'[at % 8],
    }));
    const lanes = wordsOf(placementView({ lost: 'c', pods }));
    expect([lanes.length, lanes[0], lanes[5]]).toEqual([6, 'c: 5 pods, lost', 'elsewhere: 15 pods, 15 pods']);
  });
});
