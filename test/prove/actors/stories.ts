import { BINDS_AT_ONCE, BINDS_NEVER, BINDS_WITH_POD, BY_NODE, BY_ZONE } from '../../../src/cluster/placement';
import type { Placement } from '../../../src/cluster/placement';
import {
  CASCADE_BACKGROUND,
  CASCADE_FOREGROUND,
  CASCADE_ORPHAN,
  EDIT_CREATE_SET,
  EDIT_DELETE_ALL_PODS,
  EDIT_DELETE_ANY_CLAIM,
  EDIT_DELETE_LOST_NODE,
  EDIT_DELETE_SET,
  EDIT_DRAIN_ANY_NODE,
  EDIT_FORCE_DELETE_ANY_POD,
  EDIT_LOSE_ANY_NODE,
  EDIT_REPLICAS,
  EDIT_REUSE_VOLUMES,
  EDIT_TAINT_LOST_NODE,
  EDIT_TEMPLATE,
  EDIT_WHEN_SCALED,
  MAX_UNAVAILABLE,
  MAX_UNAVAILABLE_PERCENT,
  MIN_AVAILABLE,
  MIN_AVAILABLE_PERCENT,
  NAMES_NEVER,
  NAMES_WHEN_READY,
  READY_MAJORITY,
  READY_ORDINAL_0,
  READY_PEERS,
  READY_PREDECESSOR,
  SEVERAL_BUDGETS,
} from '../../../src/cluster/problem';
import type { Edit, Problem } from '../../../src/cluster/problem';
import { monitorsFor } from '../../../src/prove/question/guarantees';
import { check } from '../../../src/prove/search';
import { edit, ORDINARY } from '../../cluster/problems';

/** A small problem about one actor. Its title names the upstream behaviour. */
export interface Story {
  readonly title: string;
  readonly problem: Problem;
}

/** Equal nodes in one zone, with volumes that any one of them can attach. */
const nodes = (count: number, change: Partial<Placement> = {}): Placement => ({
  zones: Array.from({ length: count }, () => 0),
  eligible: (1 << count) - 1,
  room: Array.from({ length: count }, () => 64),
  apart: 0,
  spread: [],
  binding: BINDS_WITH_POD,
  places: [(1 << count) - 1],
  staticVolumes: false,
  reclaimDeletes: true,
  singleNode: true,
  toleratesUnreachable: false,
  ...change,
});

const spread = (domain: number, maxSkew: number, counted: number, minDomains = 0) => ({
  domain,
  maxSkew,
  counted,
  minDomains,
});

const story = (title: string, change: Partial<Problem>): Story => {
  const replicas = change.replicas ?? 2;
  return { title, problem: { ...ORDINARY, slots: replicas, replicas, peers: replicas, ...change } };
};

const placing = (title: string, replicas: number, placement: Placement): Story =>
  story(title, { replicas, nodes: true, placement, onlyPlacing: true, settled: false, faults: 1 });

const lost = (title: string, placement: Placement, edits: Edit[] = [], change: Partial<Problem> = {}): Story =>
  story(title, { nodes: true, placement, nodeFaults: true, edits: [edit(EDIT_LOSE_ANY_NODE), ...edits], ...change });

const drained = (title: string, change: Partial<Problem>, drains = 1): Story => {
  const edits = Array.from({ length: drains }, () => edit(EDIT_DRAIN_ANY_NODE));
  return story(title, { nodes: true, placement: nodes(3, { apart: 1 << BY_NODE }), edits, ...change });
};

const ZONES = { zones: [0, 1, 0], places: [0b101, 0b010] };

export const STORIES: readonly Story[] = [
  placing('free nodes take every pod', 2, nodes(2)),
  placing('required anti-affinity by node needs a node for each pod', 3, nodes(2, { apart: 1 << BY_NODE })),
  placing('required anti-affinity by node is met with one node per pod', 3, nodes(3, { apart: 1 << BY_NODE })),
  placing('required anti-affinity by zone needs a zone for each pod', 3, nodes(3, { ...ZONES, apart: 1 << BY_ZONE })),
  placing('a node takes no more pods than it has room for', 3, nodes(2, { room: [1, 1] })),
  placing('a node that is not eligible takes no pods', 2, nodes(2, { eligible: 0b01, room: [1, 1] })),
  placing('a zonal volume ties its pod to its zone', 3, nodes(3, { ...ZONES, room: [1, 1, 1] })),
  placing(
    'a spread constraint by zone distributes pods over two zones',
    3,
    nodes(3, { ...ZONES, spread: [spread(BY_ZONE, 1, 0b111)] }),
  ),
  placing(
    'a spread constraint counts domains that are not eligible',
    3,
    nodes(3, { eligible: 0b011, spread: [spread(BY_NODE, 1, 0b111)] }),
  ),
  placing(
    'with fewer domains than minDomains, each takes at most one pod',
    3,
    nodes(2, { spread: [spread(BY_NODE, 1, 0b11, 3)] }),
  ),
  placing('a static volume binds to one claim', 3, nodes(2, { staticVolumes: true, places: [0b01, 0b10] })),
  placing(
    'static volumes with Immediate binding can tie two pods to one node (kubernetes#122257)',
    2,
    nodes(2, { staticVolumes: true, places: [0b01, 0b01, 0b10], binding: BINDS_AT_ONCE, apart: 1 << BY_NODE }),
  ),
  placing(
    'static volumes with WaitForFirstConsumer do not tie two pods to one node',
    2,
    nodes(2, { staticVolumes: true, places: [0b01, 0b01, 0b10], apart: 1 << BY_NODE }),
  ),
  placing('a claim without a storage class gets no volume', 1, nodes(1, { binding: BINDS_NEVER, places: [] })),
  lost('a lost node keeps its pods Terminating (kubernetes#54368)', nodes(2)),
  lost(
    'pods with an unlimited toleration stay on a lost node and are not deleted',
    nodes(2, { toleratesUnreachable: true }),
  ),
  lost('a second node is lost', nodes(3), [], { faults: 1 }),
  lost('force deletion leaves a process, and its volume is detached after six minutes (kubernetes#53059)', nodes(2), [
    edit(EDIT_FORCE_DELETE_ANY_POD),
  ]),
  lost('a volume that all nodes can attach does not delay a new pod', nodes(2, { singleNode: false }), [
    edit(EDIT_FORCE_DELETE_ANY_POD),
  ]),
  lost('the garbage collector deletes the pods of a deleted node', nodes(2), [edit(EDIT_DELETE_LOST_NODE)]),
  lost('the out-of-service taint removes terminating pods', nodes(2), [edit(EDIT_TAINT_LOST_NODE)]),
  lost(
    'the out-of-service taint also evicts pods that tolerate unreachable nodes',
    nodes(2, { toleratesUnreachable: true }),
    [edit(EDIT_TAINT_LOST_NODE)],
  ),
  lost('without a grace period an eviction is a force deletion (kubernetes#120671)', nodes(2), [], {
    noGracePeriod: true,
  }),
  lost('a majority engine does not count unreachable members', nodes(3, { apart: 1 << BY_NODE }), [], {
    readiness: READY_MAJORITY,
    parallel: true,
  }),
  lost('members that remember their peers, when a lost node returns', nodes(3, { apart: 1 << BY_NODE }), [], {
    readiness: READY_PEERS,
  }),
  drained('without a budget, a drain evicts every pod', {}),
  drained(
    'without a budget, two drains one after another',
    { replicas: 3, placement: nodes(4, { apart: 1 << BY_NODE }), readiness: READY_MAJORITY, parallel: true },
    2,
  ),
  drained(
    'a budget delays the second drain',
    {
      replicas: 3,
      placement: nodes(4, { apart: 1 << BY_NODE }),
      readiness: READY_MAJORITY,
      parallel: true,
      budget: MAX_UNAVAILABLE,
      budgetAmount: 1,
    },
    2,
  ),
  drained('a budget with maxUnavailable 0 blocks a drain', { budget: MAX_UNAVAILABLE, budgetAmount: 0 }),
  drained('a budget with minAvailable equal to replicas blocks a drain', { budget: MIN_AVAILABLE, budgetAmount: 2 }),
  drained('a budget with minAvailable 1 allows one eviction of two pods', {
    budget: MIN_AVAILABLE,
    budgetAmount: 1,
    faults: 1,
  }),
  drained('a pod that is not running can always be evicted', {
    settled: false,
    budget: MAX_UNAVAILABLE,
    budgetAmount: 0,
  }),
  drained('budget percentages are rounded up: 51 % of 2 is 2', { budget: MIN_AVAILABLE_PERCENT, budgetAmount: 51 }),
  drained('budget percentages are rounded up: 1 % of 2 is 1', { budget: MAX_UNAVAILABLE_PERCENT, budgetAmount: 1 }),
  drained('unhealthyPodEvictionPolicy AlwaysAllow evicts unhealthy pods', {
    budget: MIN_AVAILABLE,
    budgetAmount: 2,
    evictsUnhealthy: true,
    templates: 2,
    brokenTemplates: 0b10,
    faults: 1,
    edits: [edit(EDIT_TEMPLATE, 1), edit(EDIT_DRAIN_ANY_NODE)],
  }),
  drained('unhealthy pods of a healthy set can be evicted', {
    budget: MIN_AVAILABLE,
    budgetAmount: 1,
    faults: 1,
    parallel: true,
  }),
  drained('two budgets for a pod block its eviction', { budget: SEVERAL_BUDGETS }),
  drained('evicted pods that fit on no other node return after the drain', {
    placement: nodes(2, { apart: 1 << BY_NODE }),
  }),
  drained('without a grace period, a process outlives its pod', { noGracePeriod: true, placement: nodes(2) }),
  story('a majority engine whose members resolve each other by name needs published names', {
    replicas: 3,
    settled: false,
    parallel: true,
    readiness: READY_MAJORITY,
    names: NAMES_WHEN_READY,
  }),
  story('a majority engine with published names', {
    replicas: 3,
    settled: false,
    parallel: true,
    readiness: READY_MAJORITY,
  }),
  story('a standby needs the name of a ready primary', {
    settled: false,
    readiness: READY_ORDINAL_0,
    names: NAMES_WHEN_READY,
  }),
  story('a standby whose primary has no DNS name', { settled: false, readiness: READY_ORDINAL_0, names: NAMES_NEVER }),
  story('members that need the DNS name of their predecessor', {
    replicas: 3,
    settled: false,
    readiness: READY_PREDECESSOR,
    names: NAMES_WHEN_READY,
  }),
  story('OrderedReady members that wait for the peers of their last run', {
    readiness: READY_PEERS,
    edits: [edit(EDIT_DELETE_ALL_PODS)],
  }),
  story('Parallel members that wait for the peers of their last run', {
    readiness: READY_PEERS,
    parallel: true,
    edits: [edit(EDIT_DELETE_ALL_PODS)],
    faults: 1,
  }),
  story('a crashed member without a volume remembers its peers', { readiness: READY_PEERS, claims: 0, faults: 1 }),
  story('a deleted member without a volume forgets its peers', {
    readiness: READY_PEERS,
    claims: 0,
    edits: [edit(EDIT_DELETE_ALL_PODS)],
  }),
  story('a set deleted in the background', {
    settled: false,
    edits: [edit(EDIT_DELETE_SET, CASCADE_BACKGROUND)],
    whenDeletedDelete: true,
  }),
  story('a set deleted in the foreground', {
    settled: false,
    edits: [edit(EDIT_DELETE_SET, CASCADE_FOREGROUND)],
    whenDeletedDelete: true,
  }),
  story('a set that is created again finds the pod names taken', {
    edits: [edit(EDIT_DELETE_SET, CASCADE_BACKGROUND), edit(EDIT_CREATE_SET)],
    whenDeletedDelete: true,
  }),
  story('a set deleted in the foreground and created again', {
    edits: [edit(EDIT_DELETE_SET, CASCADE_FOREGROUND), edit(EDIT_CREATE_SET)],
    whenDeletedDelete: true,
  }),
  story('a set that is created again adopts orphans', {
    edits: [edit(EDIT_DELETE_SET, CASCADE_ORPHAN), edit(EDIT_CREATE_SET)],
    whenDeletedDelete: true,
    faults: 1,
  }),
  story('claims are deleted by hand', { workQueue: true, edits: [edit(EDIT_DELETE_ANY_CLAIM)], faults: 1 }),
  story('claims of static volumes are deleted by hand', {
    nodes: true,
    placement: nodes(2, { staticVolumes: true, places: [0b01, 0b10, 0b11] }),
    edits: [edit(EDIT_DELETE_ANY_CLAIM)],
    faults: 1,
  }),
  story(
    'claims created again can bind to volumes of other claims, once these are made available with their data (kubernetes#128459)',
    {
      parallel: true,
      nodes: true,
      placement: nodes(2, { staticVolumes: true, places: [0b11, 0b11], binding: BINDS_AT_ONCE }),
      edits: [
        edit(EDIT_DELETE_ANY_CLAIM),
        edit(EDIT_DELETE_ANY_CLAIM),
        edit(EDIT_DELETE_ALL_PODS),
        edit(EDIT_REUSE_VOLUMES),
      ],
    },
  ),
  story('whenScaled changes while a pod terminates', {
    whenScaledDelete: true,
    workQueue: true,
    edits: [edit(EDIT_REPLICAS, 1), edit(EDIT_WHEN_SCALED, 0)],
  }),
  story('an autoscaler under whenScaled: Delete', { whenScaledDelete: true, autoscalesFrom: 1, autoscalesTo: 2 }),
  story('up to 1.33 the collector deletes a claim whose owner reference was removed after its check', {
    replicas: 1,
    slots: 1,
    whenScaledDelete: true,
    staleCaches: true,
    collectorChecksVersion: false,
    parallel: true,
    edits: [edit(EDIT_REPLICAS, 0), edit(EDIT_REPLICAS, 1)],
  }),
  story('from 1.34 the collector keeps a claim whose owner reference was removed after its check', {
    replicas: 1,
    slots: 1,
    whenScaledDelete: true,
    staleCaches: true,
    edits: [edit(EDIT_REPLICAS, 0), edit(EDIT_REPLICAS, 1)],
    parallel: true,
  }),
  story('the API server refuses writes', { replicas: 3, parallel: true, settled: false, faults: 1 }),
];

const GUARANTEES = [
  'identity/at-most-one',
  'storage/single-writer',
  'storage/kept',
  'storage/sticky',
  'availability/quorum',
  'order/create',
];
const MOST_STATES = 200_000;

/** The outcome of a story: the size of its graph, whether a run ends well, the violated guarantees, and the causes of stuck runs. */
export function outcomeOf({ problem }: Story): string {
  const {
    exploration: { states, transitions, frontier },
    violations,
    stuck,
    completes,
  } = check(problem, monitorsFor(GUARANTEES), { maxStates: MOST_STATES });
  if (frontier > 0) throw new Error('more states than a story should have');
  const steps = [...stuck.entries()]
    .sort(([a], [b]) => a - b)
    .map(([cause, run]) => `cause ${cause} after ${run.steps.length}`);
  const broken = GUARANTEES.flatMap((id) =>
    violations.has(id) ? [`${id} after ${violations.get(id)!.steps.length}`] : [],
  );
  return [
    `${states} states`,
    `${transitions} steps`,
    completes ? 'can end well' : 'never ends well',
    ...broken,
    ...steps,
  ].join(', ');
}
