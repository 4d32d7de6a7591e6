/** A rollout or a scale-down that waits for the order guard. The model of `diagnose` has no admission policies. */
import { kubectl } from '../../advice/kubectl';
import { ORDER_GUARD_LABEL } from '../../manifest/guards/names';
import { bindsOrderGuard } from '../../manifest/guards/recognize';
import type { JsonObject } from '../../manifest/json';
import { labelsOf, objectName } from '../../manifest/metadata';
import { setSpec } from '../../manifest/workloads';
import { isByDefault } from '../../subject/guards';
import { causeOf, contextOf } from '../causes';
import { podDeletion } from '../causes/advice';
import { quoted } from '../causes/cause';
import { RECENT } from '../live/clock';
import { eventsAbout, type LiveEvent } from '../live/events';
import { listsPolicies } from '../live/listing';
import { isTerminating, ordinalIn } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import { hasEnded, isReady, revisionOfPod } from '../live/pod';
import { readinessChangedAt, setStatus } from '../live/status';
import type { Workload } from '../live/workload';
import type { Findings } from '../report';

/** Each guarded rollout has such events: the controller tries a deletion before it has written the status. */
export const isOfOrderGuard = ({ reason, message }: LiveEvent): boolean =>
  reason === 'FailedDelete' && /order guard: \S+ waits/.test(message);

/** The pod that the controller tries to delete, and the objects around it. */
interface Held {
  readonly live: LiveObjects;
  readonly workload: Workload;
  readonly set: JsonObject;
  readonly name: string;
  readonly refusal?: LiveEvent;
}

const slotOf = (set: JsonObject, pod: JsonObject): number =>
  (ordinalIn(objectName(pod)) ?? 0) - (setSpec(set).ordinals?.start ?? 0);
const isCondemned = (set: JsonObject, pod: JsonObject): boolean => slotOf(set, pod) >= (setSpec(set).replicas ?? 1);
const serves = (pod: JsonObject): boolean => isReady(pod) && !isTerminating(pod);

function isOutdated(set: JsonObject, pod: JsonObject): boolean {
  const { type, rollingUpdate } = setSpec(set).updateStrategy ?? {};
  const wanted = setStatus(set).updateRevision ?? revisionOfPod(pod);
  return type !== 'OnDelete' && slotOf(set, pod) >= (rollingUpdate?.partition ?? 0) && revisionOfPod(pod) !== wanted;
}

export function withOrderGuard(live: LiveObjects, workload: Workload, found: Findings): Findings {
  const { object: set, kind, pods } = workload;
  if (kind !== 'StatefulSet' || set === undefined || pods.length < (setStatus(set).replicas ?? 0)) return found;
  const refusal = eventsAbout(live, workload, set).find(isOfOrderGuard);
  const hasLabel = labelsOf(set)[ORDER_GUARD_LABEL] === 'true';
  if (!isAboutStaleCopy(refusal) && !(hasLabel && (refusal !== undefined || mayBeEnforced(live, workload))))
    return found;
  const fromTop = [...pods].sort((a, b) => slotOf(set, b) - slotOf(set, a));
  // The controller itself waits for an unready pod above the next outdated one.
  const next = fromTop.find((pod) => isCondemned(set, pod) || isOutdated(set, pod) || !serves(pod));
  if (next === undefined || !serves(next)) return found;

  const held: Held = { live, workload, set, name: objectName(next), refusal };
  const down = setSpec(set).replicas === 0 ? undefined : fromTop.find((pod) => !serves(pod));
  const findings = down ? behindPod(held, down, found) : amongReadyPods(held, slotOf(set, next));
  if (findings === undefined) return found;
  const evidence = [...(refusal ? [quoted(refusal)] : []), ...(findings.evidence ?? [])];
  return { ...findings, evidence, proof: { states: 0, everyOrder: false } };
}

/** Each database has the label, also in a cluster without the policies. */
function mayBeEnforced(live: LiveObjects, { name, namespace }: Workload): boolean {
  const set = live.ofKind('StatefulSet', namespace).find((each) => each.name === name);
  if (set === undefined) return false;
  return bindsOrderGuard(live.manifests.others, set) || (!listsPolicies(live) && !isByDefault(set, 'order'));
}

export const isAboutStaleCopy = (refusal: LiveEvent | undefined): boolean =>
  /kubernetes#130887/.test(refusal?.message ?? '');

function behindPod({ live, workload, set, name }: Held, pod: JsonObject, found: Findings): Findings {
  const down = objectName(pod);
  const cause = causeOf(contextOf(live, workload, down, pod));
  const known = {
    what: `waits for ${down}, ${cause?.which ?? 'which is not ready'}`,
    why: [`the order guard keeps ${name} until all pods are ready`, ...(cause?.why === undefined ? [] : [cause.why])],
    evidence: cause?.evidence,
    described: [down],
  };
  const isMoving = !hasEnded(pod) && (cause === undefined || cause.movesUntil !== undefined);
  if (isMoving && !cause?.isUndecided) return { ...known, state: found.state === 'MOVES' ? 'MOVES' : 'UNDECIDED' };
  const state = isMoving ? 'UNDECIDED' : 'STUCK';
  if (isCondemned(set, pod)) return { ...known, state, steps: [podDeletion(workload, name, REMOVED_ANYWAY)] };

  const look = cause?.look === undefined ? [] : [cause.look];
  const remedy = cause?.remedy?.steps ?? [];
  // No template moves a volume.
  if (!isOutdated(set, pod) || isTerminating(pod) || cause?.id === 'unreachable-volume')
    return { ...known, state, steps: [...look, ...remedy] };
  const deletion = podDeletion(workload, down, `${down} is not ready anyway, and comes back with the update`);
  if (cause?.persistsIn?.(workload.template!) === false) return { ...known, state, steps: [...look, deletion] };
  // Once it has a node, the pod starts with its old template, and the update goes on by itself.
  if (cause?.stage === 'scheduling' && cause.remedy?.changes === 'cause')
    return { ...known, state, steps: [...look, ...remedy] };
  const ifRepaired = { ...deletion, first: `make sure that the update repairs ${down}` };
  return { ...known, state, steps: [...look, ...remedy, ifRepaired] };
}

const REMOVED_ANYWAY = 'the scale-down removes this pod anyway, and the guard lets your deletion pass';

/** Undefined while the guard is about to allow the deletion. */
function amongReadyPods({ live, workload, set, name, refusal }: Held, slot: number): Findings | undefined {
  const { replicas = 1, minReadySeconds = 0 } = setSpec(set);
  const { pods } = workload;
  const what = `waits for the order guard, which keeps ${name}`;
  const hasAllWanted = pods.filter((pod) => !isCondemned(set, pod) && slotOf(set, pod) >= 0).length === replicas;
  if (replicas > 0 && hasAllWanted && slot >= replicas && slot + 1 !== pods.length) {
    const why = [
      `the guard counts the pods below ${name}, and that count is wrong: a pod has gone out of turn, or the first ordinal has changed`,
    ];
    const surplus = pods.filter((pod) => isCondemned(set, pod)).sort((a, b) => slotOf(set, b) - slotOf(set, a));
    // Once a pod is gone, the count can let the controller delete the next pod.
    const steps = surplus.map((pod) => ({
      commands: [kubectl(workload, ['delete', 'pod', objectName(pod), '--ignore-not-found'])],
      cost: REMOVED_ANYWAY,
    }));
    return { state: 'STUCK', what, why, steps };
  }
  if (refusal === undefined || !hasAllWanted) return undefined;
  const steps = [podDeletion(workload, name, `the controller wants to delete ${name}, and all other pods are ready`)];
  if (isAboutStaleCopy(refusal)) {
    const why = [
      'the API server has an outdated copy of the StatefulSet. It stops watching StatefulSets when the last binding for' +
        ' them is deleted (kubernetes#130887). Until it restarts, delete each outdated pod yourself',
    ];
    return { state: 'STUCK', what, why, steps };
  }
  if (live.now - Math.max(refusal.last, ...pods.map(readinessChangedAt)) < RECENT + minReadySeconds) return undefined;
  const why = [
    'all pods are ready, and after many refusals the controller can take 17 minutes to try again',
    ...(minReadySeconds > 0
      ? ['that happens with minReadySeconds. Without that field, an update goes on at once']
      : []),
  ];
  return { state: 'UNDECIDED', what, why, steps };
}
