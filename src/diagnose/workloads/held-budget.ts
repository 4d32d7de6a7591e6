/** A PodDisruptionBudget whose status the order guard holds back, so that an update goes before a drain. */
import { kubectl } from '../../advice/kubectl';
import { typed } from '../../manifest/api/typed';
import { ORDER_GUARD_LABEL } from '../../manifest/guards/names';
import { bindsBudgets } from '../../manifest/guards/recognize';
import { labelsOf, objectName } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import { setSpec } from '../../manifest/workloads';
import { podDeletion } from '../causes/advice';
import { RECENT } from '../live/clock';
import { listsPolicies } from '../live/listing';
import { isTerminating } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import { isReady } from '../live/pod';
import { readinessChangedAt } from '../live/status';
import type { Workload } from '../live/workload';
import { type Findings, TROUBLED } from '../report';

/** No object records the refusal. It shows in a status that counts fewer pods than are ready. */
export function isHeldBack(live: LiveObjects, workload: Workload, budget: WrittenObject): boolean {
  const { kind, name, namespace, object = {}, pods } = workload;
  if (kind !== 'StatefulSet' || labelsOf(object)[ORDER_GUARD_LABEL] !== 'true') return false;
  const set = live.ofKind(kind, namespace).find((each) => each.name === name);
  if (set === undefined || (listsPolicies(live) && !bindsBudgets(live.manifests.others, set))) return false;
  const { currentHealthy = 0 } = typed(budget.raw, 'PodDisruptionBudget').status ?? {};
  const areAllReady = pods.every((pod) => isReady(pod) && !isTerminating(pod));
  return areAllReady && pods.length >= (setSpec(object).replicas ?? 1) && currentHealthy < pods.length;
}

interface WaitingDrain {
  /** Such as `keeps node-1 from being drained`. */
  readonly keeps: string;
  readonly budget: string;
  /** A pod on that node. */
  readonly pod: string;
}

/** The update takes its turn within a second of the last pod's readiness. A longer wait has no end of its own. */
export function behindUpdate(
  live: LiveObjects,
  workload: Workload,
  found: Findings,
  { keeps, budget, pod }: WaitingDrain,
): Findings {
  const isFine = !TROUBLED.includes(found.state);
  if (isFine && live.now - Math.max(...workload.pods.map(readinessChangedAt)) < RECENT) return found;
  const why = `the order guard ${listsPolicies(live) ? 'holds' : 'may hold'} the PodDisruptionBudget ${budget} until an update has had its turn`;
  const deletion = podDeletion(workload, pod, 'all pods are ready, so the budget itself would allow this');
  if (isFine) return { state: 'STUCK', what: keeps, why: [why, 'no update is going on'], steps: [deletion] };
  // The deletion of any pod ends the wait, and a second deletion would stop a second pod.
  const { steps = [] } = found;
  const deletes = workload.pods.map((each) => kubectl(workload, ['delete', 'pod', objectName(each)]));
  const endsWait = steps.some(({ commands = [] }) =>
    commands.some((command) => deletes.includes(command.replace(' --ignore-not-found', ''))),
  );
  return {
    ...found,
    why: [...(found.why ?? []), `it also ${keeps}: ${why}`],
    steps: endsWait ? steps : [...steps, deletion],
  };
}
