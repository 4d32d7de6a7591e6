/** The way past a pod that holds up an update, and that the update does not repair. It is no step: it stops ready pods. */
import { kubectl } from '../../advice/kubectl';
import { plural } from '../../base/format';
import type { JsonObject } from '../../manifest/json';
import { objectName } from '../../manifest/metadata';
import { podSpec, setSpec } from '../../manifest/workloads';
import { causeOf, contextOf } from '../causes';
import { namesText } from '../causes/advice';
import { hasReadyTwin } from '../causes/probes';
import { ordinalIn } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import { isReady, revisionOfPod } from '../live/pod';
import { setStatus } from '../live/status';
import type { Workload } from '../live/workload';
import type { Findings } from '../report';
import { dataProblem } from './undo';

export function withUrgentUpdate(live: LiveObjects, workload: Workload, found: Findings): Findings {
  const { kind, object: set, pods, template, operator } = workload;
  const { updateRevision } = setStatus(set);
  const { updateStrategy, podManagementPolicy, ordinals, replicas = 1 } = setSpec(set);
  const isRolling = kind === 'StatefulSet' && updateStrategy?.type === 'RollingUpdate' && operator === undefined;
  if (found.state !== 'STUCK' || !isRolling || !updateRevision || template === undefined) return found;
  const down = pods.filter((pod) => !isReady(pod));
  if (down.length === 0 || down.some((pod) => hasToDoWithUpdate(live, workload, pod, updateRevision))) return found;

  const slotOf = (pod: JsonObject): number => (ordinalIn(objectName(pod)) ?? 0) - (ordinals?.start ?? 0);
  const outdated = pods
    .filter((pod) => isReady(pod) && revisionOfPod(pod) !== updateRevision && slotOf(pod) < replicas)
    .filter((pod) => slotOf(pod) >= (updateStrategy.rollingUpdate?.partition ?? 0))
    .sort((a, b) => slotOf(b) - slotOf(a));
  if (outdated.length === 0 || dataProblem(podSpec(outdated[0]), template) !== undefined) return found;
  const isCreatedAgain = (pod: JsonObject): boolean =>
    podManagementPolicy === 'Parallel' || down.every((each) => slotOf(each) > slotOf(pod));
  const [free, kept] = [true, false].map((wanted) =>
    outdated.filter((pod) => isCreatedAgain(pod) === wanted).map(objectName),
  );
  const stuck = namesText(down.map(objectName));
  const left = pods.length - down.length - 1;
  const past =
    `if the update is urgent and sound, and ${stuck} cannot be repaired, delete ${namesText(free)} yourself, each when the pod before it is ready again. ` +
    `Meanwhile only ${left} of ${plural(replicas, 'pod')} ${left === 1 ? 'is' : 'are'} ready, and that may stop the service. Begin with: ${kubectl(workload, ['delete', 'pod', free[0] ?? ''])}`;
  const never =
    `do not delete ${namesText(kept)} to hurry the update: under OrderedReady, no pod above ${stuck} is created again. ` +
    'If it is urgent, first delete the StatefulSet with --cascade=orphan, and apply it with podManagementPolicy: Parallel';
  return {
    ...found,
    why: [...(found.why ?? []), ...(free.length > 0 ? [past] : []), ...(kept.length > 0 ? [never] : [])],
  };
}

/** The causes that no template has, and no template removes. */
const OUTSIDE = ['lost-node', 'silent-node', 'unreachable-volume', 'lost-volume', 'released-volume', 'claim-finalizer'];

/** Whether the update is known to repair the pod, or is the likely reason why the pod is down. */
function hasToDoWithUpdate(live: LiveObjects, workload: Workload, pod: JsonObject, updateRevision: string): boolean {
  const context = { ...contextOf(live, workload, objectName(pod), pod), pod };
  const cause = causeOf(context);
  if (revisionOfPod(pod) !== updateRevision)
    return cause?.look === undefined && cause?.persistsIn?.(workload.template!) === false;
  if (OUTSIDE.includes(cause?.id ?? '') || hasReadyTwin(context)) return false;
  // The controller updates from the top. A lower pod was deleted by hand, in the hope that the update repairs it.
  const isOutOfTurn = workload.pods.some(
    (each) => revisionOfPod(each) !== updateRevision && ordinalIn(objectName(each))! > ordinalIn(context.name)!,
  );
  return !isOutOfTurn || cause?.look === undefined;
}
