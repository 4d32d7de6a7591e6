/** Goal: each tick of a pass stands for its own proof, and goes with it. mutants.thorough.ts breaks the reconciler. */
import { outcomeOf } from '../../src/report/prove/set-text';
import { admittedBy, APART, profile, read, subjectIn, web } from './manifests';
import { prove, type ProveOptions } from '../../src/prove';
import { GUARANTEES } from '../../src/prove/question/guarantees';
import { SCENARIOS } from '../../src/prove/question/scenarios';
import type { Cell, Status, Summary } from '../../src/prove/report';
import { summaryOf } from '../../src/prove/summary';
import { caveatsOf } from '../../src/prove/caveats';
import { judge } from '../../src/prove/verdict/judge';

const PARALLEL = 'podManagementPolicy: Parallel';
const PUBLISHED = 'clusterIP: None, publishNotReadyAddresses: true';
const ready = (model: string) => ({ annotations: `cdk8s-stateful/readiness: ${model}`, service: PUBLISHED });
const budget = (amount: string): string =>
  `---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: web}\nspec: {${amount}, selector: {matchLabels: {app: nginx}}}\n`;
const ONE = budget('maxUnavailable: 1');
const VOTERS = web(PARALLEL, ready('majority')) + ONE;
const standbys = (replicas: number): string => web(PARALLEL, { ...ready('peers-of-last-run'), replicas }) + ONE;
const JOB =
  '---\napiVersion: batch/v1\nkind: Job\nmetadata: {name: dump}\nspec: {template: {metadata: {labels: {app: nginx}}, spec: {restartPolicy: Never, containers: [{name: a, image: "a:1"}]}}}\n';

const summaryFor = (text: string, options: ProveOptions = {}): Summary => prove(read(text), options).sets[0].summary!;
const textsOf = ({ statements }: Summary, wanted: Status): string[] =>
  statements.filter(({ status }) => status === wanted).map(({ text }) => text);

const TICKS: [guarantee: string, scenario: string, tick: string, manifest: string][] = [
  ['order/create', 'bootstrap', 'starts web-0, web-1, web-2, one at a time', web()],
  ['order/update', 'canary', 'updates web-2, web-1, web-0, one at a time', web()],
  ['order/terminate', 'scale-down', 'scales down from the highest ordinal', web()],
  ['identity/stable', 'static', 'each pod keeps its name', web()],
  ['identity/at-most-one', 'node-lost', 'no pod runs twice', web()],
  ['network/governing-service', 'static', 'each pod has a DNS name', web()],
  ['storage/sticky', 'stale-caches', 'each pod gets its own PVC back', web()],
  ['storage/single-writer', 'drain-each-node', 'one node per volume', web()],
  ['storage/kept', 'delete', 'scale-down and deletion keep PVCs', web()],
  ['placement/schedulable', 'placement', 'pods fit', web()],
  ['storage/binds', 'placement', 'PVCs bind', web()],
  ['network/peers', 'restart-all', 'peers resolve', VOTERS],
  ['boot/completes', 'bootstrap', 'starts from nothing', web()],
  ['boot/restarts', 'restart-all', 'restarts after a full stop', web()],
  ['rollout/converges', 'rollback', 'updates finish', web()],
  ['rollout/converges', 'scale-down', 'scale-downs finish', web()],
  ['rollout/converges', 'scale-up', 'scale-ups finish', web()],
  ['rollout/recovers', 'bad-roll-then-fix', 'a corrected image replaces a broken one', VOTERS],
  [
    'availability/quorum',
    'roll-image',
    'updates leave a majority ready',
    web('', { annotations: 'cdk8s-stateful/quorum: majority' }),
  ],
  ['availability/quorum', 'drain-each-node', 'drains leave a majority ready', VOTERS],
  ['availability/standby', 'drain-each-node', 'drains leave a standby ready', standbys(3)],
  ['availability/drainable', 'drain-each-node', 'every node can be drained', web()],
];

test('each explored guarantee has a tick, but storage/released, which no StatefulSet keeps', () => {
  const missing = GUARANTEES.filter(({ id }) => !TICKS.some(([guarantee]) => guarantee === id));
  expect(missing.map(({ id }) => id)).toEqual(['storage/released']);
});

test.each(TICKS)(
  'without the proof of %s in %s, only "%s" and what rests on it go',
  (guarantee, scenario, tick, manifest) => {
    const [set] = prove(read(manifest), {}).sets;
    const scenarios = SCENARIOS.map(({ name }) => name);
    const query = { scenarios, guarantees: [], faults: 1, maxStates: 1, reduces: true };
    const subject = subjectIn(manifest);
    const lostWith = (cells: readonly Cell[]): string[] => {
      const caveats = caveatsOf(subject, admittedBy(manifest), { ...set.internal, cells });
      const left = textsOf(
        summaryOf(subject, { ...set, cells }, query, (clause, own) => judge(clause, own, caveats)),
        'proved',
      );
      return textsOf(set.summary!, 'proved').filter((text) => !left.includes(text));
    };
    const isMeant = (cell: Cell): boolean => cell.guarantee === guarantee && cell.scenario === scenario;
    for (const verdict of ['REFUTED', 'VACUOUS', 'BOUNDED', 'NOT MODELLED']) {
      // A pod without a node does not start either.
      const starts =
        scenario === 'placement' && verdict === 'REFUTED' ? ['starts from nothing', 'restarts after a full stop'] : [];
      const cells = set.cells.map((cell) => (isMeant(cell) ? ({ ...cell, verdict } as Cell) : cell));
      const scaleUps = scenario === 'placement' ? ['scale-ups finish'] : [];
      expect(lostWith(cells)).toEqual([tick, ...starts, ...scaleUps]);
    }
    expect(lostWith(set.cells.filter((cell) => cell.guarantee !== guarantee))).toContain(tick);
  },
);

test.each<[tick: string, why: string, manifest: string, options?: ProveOptions]>([
  ['each pod keeps its name', 'hostNetwork', web('', { pod: 'hostNetwork: true' }), {}],
  ['no pod runs twice', 'no grace period', web('', { pod: 'terminationGracePeriodSeconds: 0' }), {}],
  [
    'each pod has a DNS name',
    'one pod without a headless Service',
    web('', { replicas: 1, service: 'type: ClusterIP' }),
    {},
  ],
  ['peers resolve', 'no need for peers', web(), {}],
  ['peers resolve', 'one pod', web(PARALLEL, { ...ready('majority'), replicas: 1 }), {}],
  ['peers resolve', 'a Service without a selector', VOTERS.replace(', selector: {app: nginx}', ''), {}],
  ['peers resolve', 'a Service in another file', VOTERS.slice(VOTERS.indexOf('---')), {}],
  ['peers resolve', 'unpublished names', VOTERS.replace(PUBLISHED, 'clusterIP: None'), {}],
  ['starts from nothing', 'a majority in order', web('', ready('majority')), {}],
  ['restarts after a full stop', 'peers in order', web('', ready('peers-of-last-run')), {}],
  ['pods fit', 'too few nodes', web('', { pod: APART }), profile('nodes: [{name: a}]')],
  ['every node can be drained', 'a budget of none', web() + budget('maxUnavailable: 0'), {}],
  ['every node can be drained', 'a budget that counts a Job', web() + ONE + JOB, {}],
  [
    'every node can be drained',
    'an accepted refutation',
    web('', { annotations: 'cdk8s-stateful/accept: "availability/drainable: by hand"' }) + budget('maxUnavailable: 0'),
    {},
  ],
  ['drains leave a majority ready', 'a budget of two', VOTERS.replace('maxUnavailable: 1', 'maxUnavailable: 2'), {}],
  [
    'scale-down and deletion keep PVCs',
    'whenDeleted',
    web('persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}'),
    {},
  ],
  ['scale-down and deletion keep PVCs', 'no deletion explored', web(), { scenarios: ['bootstrap'] }],
  ['drains leave a standby ready', 'no budget', standbys(3).replace(ONE, ''), {}],
  ['scale-ups finish', 'one pod', web('', { replicas: 1 }), {}],
  ['scale-ups finish', 'voters', VOTERS, {}],
  ['scale-ups finish', 'whenScaled', web('persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}'), {}],
  ['updates finish', 'OnDelete', web('updateStrategy: {type: OnDelete}'), {}],
])('"%s" is not said with %s', (tick, _, manifest, options) => {
  expect(TICKS.map(([, , text]) => text)).toContain(tick);
  expect(textsOf(summaryFor(manifest, options), 'proved')).not.toContain(tick);
});

test.each([
  ['ordinals: {start: 5}', 3, 'updates web-7, web-6, web-5, one at a time'],
  ['', 9, 'updates web-8, web-7, ... web-0, one at a time'],
  ['', 1, 'updates from the highest ordinal down, one at a time'],
  [
    'updateStrategy: {rollingUpdate: {partition: 1}}',
    3,
    'updates web-2, web-1, one at a time, and none below the partition',
  ],
  ['updateStrategy: {type: OnDelete}', 3, 'updates a pod only when it is deleted (OnDelete)'],
])('the order of updates with "%s" and %d replicas', (spec, replicas, tick) => {
  const options = { guarantees: ['order/update'], scenarios: ['roll-image', 'on-delete'] };
  expect(textsOf(summaryFor(web(spec, { replicas }), options), 'proved')).toEqual([tick]);
});

test.each([
  ['order/create', 'podManagementPolicy is Parallel', web(PARALLEL)],
  ['storage/sticky', 'no volumeClaimTemplates', web('', { claims: false })],
  ['storage/single-writer', 'many nodes', web().replace('ReadWriteOnce', 'ReadWriteMany')],
  ['storage/kept', 'whenScaled is Delete', web('persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}')],
  ['availability/quorum', 'no majority to spare', web(PARALLEL, { ...ready('majority'), replicas: 2 })],
  ['availability/standby', 'the primary alone', standbys(2)],
  ['availability/drainable', 'another workload', web() + ONE + JOB],
])('%s is named as switched off: %s', (guarantee, why, manifest) => {
  expect(summaryFor(manifest, { guarantees: [guarantee] }).statements).toEqual([
    expect.objectContaining({ status: 'off', guarantee, text: expect.stringContaining(why) }),
  ]);
});

test('an update can take the majority until Kubernetes 1.37, and a scale-down also then', () => {
  const scaleDown = expect.stringMatching(/^a scale-down can take the majority/);
  expect(textsOf(summaryFor(VOTERS), 'limit')).toEqual([
    expect.stringMatching(/^an update .* the majority: update only while all are ready \(Kubernetes 1.37 waits\)$/),
    scaleDown,
  ]);
  const later = summaryFor(VOTERS, { kubernetes: '1.37' });
  expect(textsOf(later, 'limit')).toEqual([scaleDown]);
  expect(textsOf(later, 'proved')).toContain('updates leave a majority ready');
});

test('where an update takes two ready pods, waiting is not the advice', () => {
  const manifest = web(`${PARALLEL}\n  updateStrategy: {rollingUpdate: {maxUnavailable: 2}}`, ready('majority'));
  const options = { kubernetes: '1.37', scenarios: ['roll-image'], guarantees: ['availability/quorum'] };
  expect(textsOf(summaryFor(manifest, options), 'limit')).toEqual([expect.stringMatching(/update one at a time$/)]);
});

test('a wait for all peers of the last run is not stated as a fact', () => {
  const { statements } = summaryFor(standbys(3));
  const open = statements.filter(({ guarantee, status }) => guarantee.startsWith('rollout/') && status !== 'proved');
  expect(open.map(({ guarantee, status }) => [guarantee, status])).toEqual([
    ['rollout/recovers', 'unknown'],
    ['rollout/converges', 'unknown'],
  ]);
});

// An update and a fault take one pod each.
test.each([
  [3, 1, '1.34', 'limit'],
  [3, 0, '1.34', 'proved'],
  [3, 1, '1.37', 'proved'],
  [4, 1, '1.34', 'proved'],
  [4, 2, '1.34', 'limit'],
])('the last standby of %d servers in an update with %d faults on %s: %s', (replicas, faults, kubernetes, status) => {
  const options = { faults, kubernetes, guarantees: ['availability/standby'], scenarios: ['roll-image'] };
  expect(summaryFor(standbys(replicas), options).statements).toMatchObject([{ topic: 'rollout', status }]);
});

test('the last standby does not fail --fail-on limit unless its guarantee is named', () => {
  const { exitCode, sets } = prove(read(standbys(3)), { guarantees: ['availability/standby'], failOn: 'limit' });
  expect(textsOf(sets[0].summary!, 'limit')).toHaveLength(2);
  expect(exitCode).toBe(1);
  const { failing } = outcomeOf(prove(read(standbys(3))).sets[0], 'limit');
  expect(failing.flat().map(({ diagnostic }) => diagnostic.rule)).not.toContain('availability/standby');
});

test.each([
  ['one pod', web('', { replicas: 1 })],
  ['OnDelete', web('updateStrategy: {type: OnDelete}')],
])('the order assumes fresh caches, also with %s', (_, manifest) => {
  const { statements } = summaryFor(manifest, { guarantees: ['order/create'] });
  expect(statements).toMatchObject([{ status: 'proved', exceptions: ['stale controller caches'] }]);
});
