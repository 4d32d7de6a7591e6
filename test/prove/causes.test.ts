import { type Values, runningOn, stateWith } from './state';
import * as f from '../../src/cluster/fields';
import { ANYWHERE, BINDS_NEVER } from '../../src/cluster/placement';
import {
  EDIT_DELETE_ANY_CLAIM,
  EDIT_DELETE_SET,
  EDIT_DRAIN_ANY_NODE,
  NAMES_NEVER,
  READY_MAJORITY,
} from '../../src/cluster/problem';
import type { Problem } from '../../src/cluster/problem';
import * as causes from '../../src/prove/search/causes';
import { ORDINARY } from '../cluster/problems';

/** Goal: the reported cause of a stuck set is the one to fix, not a consequence of it. */

const { CLAIM_GONE, LEFT_BEHIND, LOST_NODE, UNBOUND, UNDRAINED, UNRESOLVED, UNSCHEDULABLE, WAITS } = causes;

const ON_NODES: Problem = {
  ...ORDINARY,
  settled: false,
  claims: 2,
  nodes: true,
  nodeFaults: true,
  placement: { ...ANYWHERE, zones: [0, 0, 0], eligible: 0b111, room: [1, 1, 1], places: [0b111] },
  edits: [EDIT_DELETE_ANY_CLAIM, EDIT_DELETE_SET, EDIT_DRAIN_ANY_NODE].map((kind) => ({ kind, argument: 0 })),
};
const placed = (placement: Partial<Problem['placement']>): Problem => ({
  ...ON_NODES,
  placement: { ...ON_NODES.placement, ...placement },
});
const NO_VOLUME = placed({ binding: BINDS_NEVER });

const PENDING: Values = [
  [f.phase(2), f.PENDING],
  [f.node(2), 0],
  [f.ready(2), 0],
];
const UNBOUND_CLAIM: Values = [...PENDING, [f.claim(5), f.CLAIM_PENDING]];
const LOST: Values = [
  [f.node(1), 2],
  [f.nodeState(1), f.NODE_UNREACHABLE],
];

test.each<[string, number, Problem, Values]>([
  ['a running pod is not ready', WAITS, ON_NODES, [[f.ready(1), 0]]],
  ['a pod has no node', UNSCHEDULABLE, ON_NODES, PENDING],
  ['a pod has no node, and nodes are not modelled', WAITS, { ...ORDINARY, claims: 2 }, [[f.phase(2), f.PENDING]]],
  ['a pending pod has a PVC without a volume', UNBOUND, NO_VOLUME, UNBOUND_CLAIM],
  ['the only volume is bound to another PVC', UNBOUND, placed({ staticVolumes: true }), UNBOUND_CLAIM],
  ['a WaitForFirstConsumer claim is pending, and its pod has no node', UNSCHEDULABLE, ON_NODES, UNBOUND_CLAIM],
  [
    'a WaitForFirstConsumer claim is pending, and no node is eligible for its pod',
    UNSCHEDULABLE,
    placed({ eligible: 0 }),
    UNBOUND_CLAIM,
  ],
  [
    'a PVC has no volume, and no node is eligible for its pod',
    UNBOUND,
    placed({ binding: BINDS_NEVER, eligible: 0 }),
    UNBOUND_CLAIM,
  ],
  ['a PVC without a volume is being deleted', UNSCHEDULABLE, NO_VOLUME, [...UNBOUND_CLAIM, [f.claimDeleting(5), 1]]],
  ['a PVC without a volume belongs to a running pod', WAITS, NO_VOLUME, [[f.claim(5), f.CLAIM_PENDING]]],
  [
    'the PVC of a pending pod is gone',
    CLAIM_GONE,
    NO_VOLUME,
    [...PENDING, [f.claim(4), f.CLAIM_PENDING], [f.claim(5), f.CLAIM_ABSENT]],
  ],
  ['the PVC of a running pod is gone', WAITS, ON_NODES, [[f.claim(5), f.CLAIM_ABSENT]]],
  ['a node is being drained', UNDRAINED, NO_VOLUME, [...UNBOUND_CLAIM, [f.DRAINING, 1]]],
  ['a node with a pod is lost', LOST_NODE, NO_VOLUME, [...UNBOUND_CLAIM, ...LOST, [f.DRAINING, 1]]],
  [
    'a node with a pod does not answer, and is not marked unreachable yet',
    LOST_NODE,
    ON_NODES,
    [...PENDING, ...LOST, [f.nodeState(1), f.NODE_SILENT]],
  ],
  ['a node without a pod is lost', UNSCHEDULABLE, ON_NODES, [...PENDING, ...LOST, [f.node(1), 1]]],
  ['a node is lost after its pod is gone', UNSCHEDULABLE, ON_NODES, [...PENDING, ...LOST, [f.phase(1), f.ABSENT]]],
  [
    'a node with a pod has the out-of-service taint',
    UNSCHEDULABLE,
    ON_NODES,
    [...PENDING, ...LOST, [f.nodeState(1), f.NODE_OUT_OF_SERVICE]],
  ],
  ['the StatefulSet is deleted', LEFT_BEHIND, ON_NODES, [...PENDING, ...LOST, [f.SET_GONE, 1]]],
])('the reported cause when %s', (_, cause, problem, values) => {
  const { model, row } = stateWith(problem, problem.nodes ? [...runningOn(2), ...values] : values);
  expect(causes.causeIn(model, row, 0)).toBe(cause);
});

test.each<[string, number, Partial<Problem>, Values]>([
  ['cannot resolve its peers', UNRESOLVED, {}, [[f.ready(1), 0]]],
  [
    'lacks peers as well as their names',
    WAITS,
    {},
    [
      [f.ready(1), 0],
      [f.phase(0), f.ABSENT],
      [f.phase(2), f.ABSENT],
    ],
  ],
  [
    'is missing',
    WAITS,
    {},
    [
      [f.phase(1), f.ABSENT],
      [f.ready(1), 0],
    ],
  ],
  ['needs no peers', WAITS, { readiness: ORDINARY.readiness }, [[f.ready(1), 0]]],
  ['is ready', WAITS, {}, []],
])('the reported cause when a pod %s', (_, cause, change, values) => {
  const { model, row } = stateWith({ ...ORDINARY, readiness: READY_MAJORITY, names: NAMES_NEVER, ...change }, values);
  expect(causes.causeIn(model, row, 0)).toBe(cause);
});
