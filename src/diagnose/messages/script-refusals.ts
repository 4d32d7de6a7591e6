/** Refusals of our own scripts, in a pod's status, events or annotations. The model lacks them: it can be ready. */
import { STALLED_VOLUME } from '../../refusals/servers';
import { REFUSAL_ANNOTATION } from '../../manifest/annotations';
import { unique } from '../../manifest/grouped';
import { annotationOf, objectName } from '../../manifest/metadata';
import { readRefusal } from '../../refusals/read';
import type { Refusal } from '../../refusals/refusal';
import { causeOf, contextOf } from '../causes';
import { logStep, refusalSteps } from '../causes/advice';
import type { ExistingPod } from '../causes/cause';
import { PATIENCE } from '../live/clock';
import { isTerminating } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import { hasOutlasted, lastFailedAttempt } from '../live/own-pods';
import { hasEnded, isReady, type LiveContainer, liveContainers, podPhase, serverContainer } from '../live/pod';
import { readinessChangedAt } from '../live/status';
import { durationText } from '../live/time';
import type { Workload } from '../live/workload';
import type { Findings } from '../report';
import { SYMPTOMS } from '../workloads/in-front';
import { isFirstStart } from '../live/first-start';

export interface RefusingPod {
  readonly context: ExistingPod;
  readonly container: LiveContainer;
  readonly refusal: Refusal;
  readonly hasExited?: true;
  /** Present if a probe has reported it: the seconds since then. */
  readonly age?: number;
}

/** A pod that stays ready fails its probe every minute or two. */
const REPORT_PERIOD = 150;

/** Puts a refusal in the place of its symptoms. The fault of another pod comes first: the script may wait for that. */
export function withRefusals(live: LiveObjects, workload: Workload, found: Findings): Findings {
  const isFinishedJob = workload.kind === 'Job' && found.state === 'SETTLED' && workload.pods.every(hasEnded);
  if (isFinishedJob || workload.observedTemplate !== undefined) return found;
  const failed = lastFailedAttempt(live, workload);
  const pods = workload.pods.filter((pod) => pod === failed || !hasEnded(pod) || workload.kind === 'Pod');
  const contexts = pods.map((pod) => ({ ...contextOf(live, workload, objectName(pod), pod), pod }));
  const all = contexts.flatMap(findRefusals);
  const refusing = all.filter(({ refusal }) => !refusal.endsByItself && !refusal.keepsServing);
  if (all.length === 0) return found;
  if (refusing.length === 0) return withNotes(found, all);

  const starting = whilePeersStart(refusing, contexts, found);
  if (starting !== undefined) return starting;

  const [{ context, container, refusal, hasExited, age }] = refusing;
  const distinct = [...Map.groupBy(refusing, (pod) => `${pod.context.name} ${pod.refusal.id}`).values()].map(
    ([one]) => one,
  );
  const notes = distinct.map((pod) => `${pod.context.name} refuses (${pod.refusal.id}): ${pod.refusal.problem}`);
  const described = refusing.map((pod) => pod.context.name);
  const steps = refusal.steps.length > 0 ? refusalSteps(refusal, workload.namespace) : [logStep(context, container)];
  const proof = found.proof && { states: found.proof.states, everyOrder: found.proof.everyOrder };
  const others = contexts.filter((each) => refusing.every((one) => one.context !== each));
  const noted = {
    ...found,
    why: [...(found.why ?? []), ...notes],
    described: [...(found.described ?? []), ...described],
    ...(proof && { proof }),
  };
  const fault = others.find(hasOwnFault);
  if (fault !== undefined && isReady(context.pod)) {
    return { ...noted, steps: [...(found.steps ?? []), ...steps] };
  }
  const isPeerStarting = others.some(({ pod }) => podPhase(pod) === 'Pending');
  // A server that waits for its peers stays ready.
  const mayWait = !hasExited && fault === undefined && found.state !== 'STUCK' && isPeerStarting;
  if (mayWait) return isReady(context.pod) ? noted : { ...noted, state: 'UNDECIDED', steps };

  const why = [refusal.problem, ...notes.slice(1)];
  if (fault !== undefined) {
    const { which, remedy } = causeOf(fault)!;
    why.push(`it also waits for ${fault.name}, ${which}`);
    described.push(fault.name);
    steps.unshift(...(remedy?.steps ?? []));
  }
  const mayBeOver = age !== undefined && container.isReady;
  if (mayBeOver) why.push(`the pod counts as ready, and last said so ${durationText(age)} ago`);
  return {
    state: mayBeOver && age > REPORT_PERIOD ? 'UNDECIDED' : 'STUCK',
    what: `waits for ${context.name}, which refuses to go on (${refusal.id})`,
    why,
    steps,
    described,
    ...(proof && { proof }),
  };
}

/** The findings for servers that only wait for peers on their way up. The steps of these refusals can lose writes. */
function whilePeersStart(
  refusing: readonly RefusingPod[],
  pods: readonly ExistingPod[],
  found: Findings,
): Findings | undefined {
  if (!refusing.every(({ refusal, hasExited }) => refusal.awaitsPeers && !hasExited)) return undefined;
  if (pods.some(hasOwnFault)) return undefined;
  const [{ context, container, refusal }] = refusing;
  const { live, workload } = context;
  const waiting = {
    what: 'waits for the servers to find each other',
    steps: [logStep(context, container)],
    described: pods.map(({ name }) => name),
    ...(found.proof && { proof: { states: found.proof.states, everyOrder: found.proof.everyOrder } }),
  };
  const said = `${context.name} has waited for the other servers (${refusal.id})`;
  if (isFirstStart(live, workload)) {
    const isUndated = live.atMost - live.now >= PATIENCE;
    return { ...waiting, state: isUndated ? 'UNDECIDED' : 'MOVES', why: [`${said}, which is usual in a first start`] };
  }
  const saidAt = live.now - Math.min(...refusing.map(({ age = 0 }) => age));
  const isComingUp = ({ pod }: ExistingPod): boolean => {
    const since = serverContainer(pod)?.runsSince ?? NaN;
    return (podPhase(pod) === 'Pending' && found.state !== 'STUCK') || (since > saidAt && live.now - since < PATIENCE);
  };
  const peer = pods.find(isComingUp);
  if (peer === undefined || isReady(context.pod)) return undefined;
  return {
    ...waiting,
    state: 'UNDECIDED',
    why: [`${said}, and ${peer.name} is only just starting: ask again in a minute`],
  };
}

/** For refusals that stop no server. A rejected change is the finding only if there is no other. */
function withNotes(found: Findings, all: readonly RefusingPod[]): Findings {
  const why = [...(found.why ?? []), ...unique(all.map(({ refusal }) => refusal.problem))];
  const rejecting = all.find(({ refusal }) => refusal.keepsServing);
  if (rejecting === undefined) return { ...found, why };
  if (found.state !== 'SETTLED') {
    // The other steps may replace a pod, which would then meet the same fault without a former state to keep.
    const own = refusalSteps(rejecting.refusal, rejecting.context.workload.namespace);
    const proof = found.proof && { states: found.proof.states, everyOrder: found.proof.everyOrder };
    return { ...found, why, steps: [...own, ...(found.steps ?? [])], ...(proof && { proof }) };
  }
  const { context, refusal, age } = rejecting;
  if (age !== undefined) why.push(`${context.name} last said so ${durationText(age)} ago`);
  return {
    state: (age ?? 0) > REPORT_PERIOD ? 'UNDECIDED' : 'STUCK',
    what: `has all pods ready, but ${context.name} ${refusal.summary ?? 'leaves a change out'} (${refusal.id})`,
    why,
    steps: refusalSteps(refusal, context.workload.namespace),
    described: all.map((pod) => pod.context.name),
  };
}

function hasOwnFault(context: ExistingPod): boolean {
  const cause = causeOf(context);
  return cause !== undefined && cause.movesUntil === undefined && !SYMPTOMS.includes(cause.id);
}

export function findRefusals(context: ExistingPod): RefusingPod[] {
  if (isTerminating(context.pod)) return [];
  const annotated = refusalInAnnotation(context);
  if (annotated !== undefined) return [annotated];
  // An event that names no container is more likely about one that is not ready.
  const containers = liveContainers(context.pod).sort((a, b) => Number(a.isReady) - Number(b.isReady));
  return containers.flatMap(
    (container) => refusalOfProbe(context, container) ?? refusalAtExit(context, container) ?? [],
  );
}

/** Only a script that runs removes the annotation, so it does not count after its container has ended. */
function refusalInAnnotation(context: ExistingPod): RefusingPod | undefined {
  const refusal = readRefusal(annotationOf(context.pod, REFUSAL_ANNOTATION) ?? '');
  const container = serverContainer(context.pod);
  if (refusal === undefined || container?.runsSince === undefined) return undefined;
  return { context, container, refusal };
}

function refusalAtExit(context: ExistingPod, container: LiveContainer): RefusingPod | undefined {
  const { ended, runsSince } = container;
  if (ended === undefined || ended.reason === 'OOMKilled') return undefined;
  // A server also ends with 0 when it is stopped while it refuses.
  if (ended.exitCode === 0 && (container.isInit || context.workload.kind !== 'StatefulSet')) return undefined;
  // The container of a Job has no probe, and so is ready whenever it runs.
  if (container.isReady && context.workload.kind !== 'Job') return undefined;
  if (runsSince !== undefined && hasOutlasted(context.live, runsSince, ended)) return undefined;
  // Further down, it is a line of the log that the kubelet has copied, and the script has gone on since.
  const message = ended.message ?? '';
  const refusal = message.startsWith('Refused') ? readRefusal(message) : undefined;
  // The container of a stalled volume ends only when that answers.
  if (refusal?.id === STALLED_VOLUME && runsSince !== undefined) return undefined;
  return refusal && { context, container, refusal, hasExited: true };
}

function refusalOfProbe(context: ExistingPod, container: LiveContainer): RefusingPod | undefined {
  const { events, live, workload, pod } = context;
  const failures = events.filter(
    (each) => each.reason === 'Unhealthy' && ['', container.name].includes(each.container),
  );
  const event = failures.find(({ message }) => readRefusal(message) !== undefined);
  if (event === undefined || container.runsSince === undefined || event.last < container.runsSince) return undefined;
  const [probe] = event.message.split(' ');
  // In a description, a later failure may belong to another container.
  const isAmbiguous =
    event.container === '' && liveContainers(pod).filter((each) => !each.isInit && !each.isReady).length > 1;
  const holdsUntil = event.last + (isAmbiguous ? PATIENCE : 0);
  if (failures.some(({ message, last }) => last > holdsUntil && message.startsWith(probe))) return undefined;
  // The kubelet soon sends only one event of a pod in five minutes.
  const age = live.now - event.last;
  if (container.isReady && age > PATIENCE + REPORT_PERIOD) return undefined;
  const witnesses = workload.pods.every(isReady) ? workload.pods : [pod].filter(isReady);
  if (witnesses.some((witness) => readinessChangedAt(witness) >= event.last)) return undefined;
  return { context, container, refusal: readRefusal(event.message)!, age };
}
