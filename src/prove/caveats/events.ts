/** The scenarios of each operation, and the events that a tick leaves out. */
import { NODE_GIVEN_UP } from '../question/guarantees/guarantee';
import { FAILURE_IN_SCALE_DOWN } from '../question/guarantees/guarded';
import { type Cell, EVERY_COUNT } from '../report';

export const UPDATES: readonly string[] = ['roll-image', 'bad-roll-then-fix', 'rollback', 'roll-young', 'canary'];
export const SCALE_DOWNS: readonly string[] = [
  'scale-down',
  'rescale-during-termination',
  'retention-changes',
  'autoscale',
];
export const SCALE_UPS: readonly string[] = ['scale-up', 'rescale-during-termination', 'autoscale'];
export const DRAINS: readonly string[] = ['drain-each-node'];

export const STALE_CACHES = 'stale controller caches';
export const LATE_STATUS = 'a failure that the status does not show yet';
export const LATER_FAILURE = 'a pod that fails after another pod was stopped';
export const NO_STANDBY = 'a primary lost with no synchronous standby';
export const NO_ROOM = 'no room for more than two new pods';
export const PREEMPTION = 'a preemption by pods of higher priority';
export const SAME_MOMENT = 'an eviction in the very moment of a deletion';
const FORCED = 'a pod replaced by force';
const UNREACHABLE = 'an unreachable node';
const DELETED_CLAIM = 'a deleted PVC';
const TWO_UNHEALTHY = 'two unhealthy pods in a scale-down';

/** The exceptions that no manifest avoids. A short report has one sentence for all of them. */
export const UNAVOIDABLE: readonly string[] = [
  STALE_CACHES,
  LATE_STATUS,
  LATER_FAILURE,
  NO_STANDBY,
  NO_ROOM,
  PREEMPTION,
  SAME_MOMENT,
  FORCED,
  UNREACHABLE,
  DELETED_CLAIM,
  TWO_UNHEALTHY,
  FAILURE_IN_SCALE_DOWN,
];

export const PLACED_EARLIER = 'pods that were placed before their rules';
export const LEFT_UNEVEN = 'a spread that an earlier scale-down has left uneven';

/** The exceptions that concern the past of a cluster, and not its manifests. `plan` reports a change that causes one. */
export const EARLIER_PLACEMENTS: readonly string[] = [PLACED_EARLIER, LEFT_UNEVEN];

/** For a counterexample that takes more than an ordinary fault: its event. */
export function exceptionOf({ verdict, guarantee, scenario, everySet, diagnostic }: Cell): string | undefined {
  if (verdict !== 'REFUTED' || !everySet) return undefined;
  if (NODE_GIVEN_UP.includes(scenario)) return FORCED;
  if (diagnostic.runbook?.event === FAILURE_IN_SCALE_DOWN) return FAILURE_IN_SCALE_DOWN;
  switch (scenario) {
    case 'stale-caches':
      return STALE_CACHES;
    case 'node-lost':
      return UNREACHABLE;
    case 'claim-deleted':
      return DELETED_CLAIM;
    case EVERY_COUNT:
      return guarantee === 'rollout/converges' ? TWO_UNHEALTHY : undefined;
    default:
      return undefined;
  }
}

/** Whether one of the cells is a proof, and all others are proofs or exceptions. */
export const areProved = (cells: readonly Cell[]): boolean =>
  cells.some(({ verdict }) => verdict === 'PROVED') &&
  cells.every((cell) => cell.verdict === 'PROVED' || exceptionOf(cell) !== undefined);

/** The scenarios of a start give each pod a node. Only the scenario `placement` shows whether there is one. */
export const strandsPod = ({ scenario, verdict }: Cell): boolean => scenario === 'placement' && verdict === 'REFUTED';
