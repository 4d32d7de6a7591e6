/**
 * Diagnoses a workload from its pods and its status alone: a Deployment, DaemonSet, Job or single pod, or a set that
 * the model cannot follow.
 */
import { beingDeleted, stateBy, unobserved } from './at-rest';
import { describeOthers } from './other-pods';
import { moving } from './progress';
import { scaledToZero } from './scaled-to-zero';
import { undoStep } from './undo';
import { kubectl } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { plural } from '../../base/format';
import { typed } from '../../manifest/api/typed';
import type { JsonObject } from '../../manifest/json';
import { objectName } from '../../manifest/metadata';
import { declaredReplicas, podSpec, setSpec } from '../../manifest/workloads';
import { causeOf, contextOf } from '../causes';
import { inWords, podDeletion, restartsText, revertWarnings } from '../causes/advice';
import type { Cause } from '../causes/cause';
import { quoted } from '../causes/cause';
import { notReplaced } from '../causes/ended';
import { eventsAbout, eventsOfNamespace } from '../live/events';
import { revisionsOf } from '../live/history';
import { createdAt, ordinalIn, uidOf } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import { lastFailedAttempt } from '../live/own-pods';
import { hasEnded, isReady, podPhase, revisionOfPod } from '../live/pod';
import { commonStatus, conditionOf, setStatus } from '../live/status';
import type { Workload } from '../live/workload';
import { ROLLING_KINDS, targetOf, workloadOfEvent } from '../live/workload';
import type { Evidence, Findings } from '../report';

interface Trouble {
  /** Such as `db-2`, or `a new pod`. */
  readonly name: string;
  readonly pod?: JsonObject;
  readonly cause?: Cause;
}

export function workloadDiagnosis(live: LiveObjects, workload: Workload): Findings {
  if (workload.kind === 'PersistentVolumeClaim') return claimAlone(live, workload);
  const ofJob = jobState(live, workload);
  if (ofJob !== undefined && ofJob.state !== 'STUCK') return ofJob;
  const troubles = [...refusal(live, workload), ...unreadyPods(live, workload)];
  const [worst] = troubles.sort((a, b) => rankOf(a) - rankOf(b));
  if (worst?.cause !== undefined && worst.cause.movesUntil === undefined) {
    const found = stuck(live, workload, worst, worst.cause, troubles);
    return ofJob === undefined ? found : { ...found, evidence: [...(found.evidence ?? []), ...(ofJob.evidence ?? [])] };
  }
  const overall = ofJob ?? beingDeleted(live, workload) ?? unobserved(live, workload);
  if (overall !== undefined) return overall;
  if (worst === undefined) return scaledToZero(live, workload) ?? paused(workload) ?? byStatus(live, workload);
  const { name, cause } = worst;
  const what = cause === undefined ? `waits for ${name} to become ready` : waitsFor(workload, name, cause);
  return moving(live, workload, { what, why: cause?.why === undefined ? [] : [cause.why], described: [name] }, cause);
}

/** A failing probe is often the effect of another pod's cause. */
function rankOf({ cause }: Trouble): number {
  if (cause === undefined || cause.movesUntil !== undefined) return cause === undefined ? 4 : 3;
  return cause.isUndecided ? 2 : Number(cause.id === 'probe');
}

const waitsFor = ({ kind }: Workload, name: string, { which }: Cause): string =>
  kind === 'Pod' ? `is a pod ${which}` : `waits for ${name}, ${which}`;

const newestFirst = (a: JsonObject, b: JsonObject): number => createdAt(b) - createdAt(a) || 0;

/** Pods that have ended count only if nothing has come after them. In a set, the next pod would have the same name. */
function relevantPods(live: LiveObjects, workload: Workload): readonly JsonObject[] {
  const { pods, kind } = workload;
  if (kind === 'StatefulSet') return pods;
  const failed = lastFailedAttempt(live, workload);
  const active = pods.filter((pod) => !hasEnded(pod) || pod === failed);
  if (active.length > 0 || pods.some((pod) => podPhase(pod) === 'Succeeded')) return active;
  return [...pods].sort(newestFirst).slice(0, 1);
}

function unreadyPods(live: LiveObjects, workload: Workload): Trouble[] {
  const { kind, template, observedTemplate } = workload;
  return relevantPods(live, workload)
    .filter((pod) => !isReady(pod))
    .sort((a, b) =>
      kind === 'StatefulSet' ? (ordinalIn(objectName(a)) ?? 0) - (ordinalIn(objectName(b)) ?? 0) : newestFirst(a, b),
    )
    .map((pod) => {
      const context = contextOf(live, workload, objectName(pod), pod);
      const cause = causeOf(context) ?? notReplaced({ ...context, pod });
      // Unlike a set, these controllers replace a pod that is not ready.
      const isReplaced =
        kind !== 'StatefulSet' && observedTemplate !== undefined && cause?.persistsIn?.(template!) === false;
      return { name: objectName(pod), pod, ...(cause && !isReplaced && { cause }) };
    });
}

interface Counts {
  readonly wanted: number;
  readonly existing: number;
  readonly ready: number;
  readonly updated: number;
}

function countsOf({ kind, object }: Workload): Counts | undefined {
  if (object === undefined || kind === 'Job') return undefined;
  if (kind === 'DaemonSet') {
    const { status = {} } = typed(object, 'DaemonSet');
    return {
      wanted: status.desiredNumberScheduled ?? 0,
      existing: status.currentNumberScheduled ?? 0,
      ready: status.numberReady ?? 0,
      updated: status.updatedNumberScheduled ?? 0,
    };
  }
  const { replicas = 0, readyReplicas = 0, updatedReplicas = 0 } = setStatus(object);
  return { wanted: declaredReplicas(object) ?? 1, existing: replicas, ready: readyReplicas, updated: updatedReplicas };
}

const isComplete = (counts?: Counts): boolean =>
  counts !== undefined && counts.ready >= counts.wanted && counts.updated >= counts.wanted;

function refusal(live: LiveObjects, workload: Workload): Trouble[] {
  const evidence = isComplete(countsOf(workload)) ? undefined : failedCreation(live, workload);
  if (evidence === undefined) return [];
  const name = /Pod (\S+) in StatefulSet/.exec(evidence.message)?.[1];
  if (workload.pods.some((pod) => objectName(pod) === name)) return [];
  const cause = causeOf(contextOf(live, workload, name ?? workload.name, undefined), evidence);
  return cause === undefined ? [] : [{ name: name ?? 'a new pod', cause }];
}

function failedCreation(live: LiveObjects, workload: Workload): Evidence | undefined {
  const { kind, name, namespace, object } = workload;
  const condition = conditionOf(object ?? {}, 'ReplicaFailure');
  if (condition?.status === 'True' && condition.message !== undefined) {
    return { object: `${kind} ${name}`, reason: condition.reason ?? '', message: condition.message ?? '' };
  }
  const events =
    kind === 'Deployment'
      ? eventsOfNamespace(live, namespace).filter(
          ({ about }) => about.kind === 'ReplicaSet' && workloadOfEvent(about).name === name,
        )
      : eventsAbout(live, workload, object);
  const failure = events.find(({ reason }) => reason === 'FailedCreate');
  const isOver = events.some(({ reason, last }) => reason === 'SuccessfulCreate' && last > (failure?.last ?? 0));
  return failure === undefined || isOver ? undefined : quoted(failure);
}

function stuck(
  live: LiveObjects,
  workload: Workload,
  trouble: Trouble,
  cause: Cause,
  all: readonly Trouble[],
): Findings {
  const { name, pod } = trouble;
  const isSet = workload.kind === 'StatefulSet';
  const isFixed =
    isSet && pod !== undefined && isOutdated(workload, pod) && cause.persistsIn?.(workload.template!) === false;
  const undo = isFixed || pod === undefined ? undefined : undoOf(live, workload, pod, cause);
  const changesTemplate = isFixed || undo !== undefined || cause.remedy?.changes === 'template';
  const cost = `${name} is not ready anyway, and an ordered StatefulSet does not replace such a pod`;
  const others = all.flatMap((each) =>
    each !== trouble && each.cause ? { name: each.name, which: each.cause.which } : [],
  );
  const { state, why: doubts = [] } = stateBy(live, workload, cause);
  const why: string[] = [];
  if (isFixed) why.push('the template has changed since, but this pod keeps the old one');
  else if (cause.why !== undefined) why.push(cause.why);
  why.push(...doubts, ...describeOthers(others, cause.which));
  if (changesTemplate && !isFixed) why.push(...revertWarnings(workload));

  const steps: Step[] = [];
  if (cause.look) steps.push(cause.look);
  if (undo) steps.push(undo);
  else if (!isFixed && cause.remedy) steps.push(...cause.remedy.steps);
  if (isSet && changesTemplate && pod !== undefined) steps.push(podDeletion(workload, name, cost));
  const described = [name, ...others.map((other) => other.name)];
  return { state, what: waitsFor(workload, name, cause), why, evidence: cause.evidence, steps, described };
}

function isOutdated({ object = {}, template, observedTemplate }: Workload, pod: JsonObject): boolean {
  const wanted = setStatus(object).updateRevision ?? '';
  return template !== undefined && (observedTemplate !== undefined || (wanted !== '' && wanted !== revisionOfPod(pod)));
}

/** Goes back if only older pods are ready. */
function undoOf(live: LiveObjects, workload: Workload, pod: JsonObject, cause: Cause): Step | undefined {
  const ready = workload.pods.filter(isReady);
  const [older] = ready;
  const revisions = revisionsOf(live, workload);
  const isNewest =
    revisions.length === 0
      ? ready.every((object) => newestFirst(pod, object) <= 0)
      : revisions[0].name === revisionOfPod(pod);
  if (!cause.prefersUndo || older === undefined || !isNewest || !ROLLING_KINDS.includes(workload.kind)) {
    return undefined;
  }
  if (ready.some((object) => revisionOfPod(object) === revisionOfPod(pod)) || cause.persistsIn?.(podSpec(older))) {
    return undefined;
  }
  const revision = revisionOfPod(older);
  return undoStep(workload, {
    cause,
    pod: objectName(pod),
    from: podSpec(pod),
    revision,
    to: podSpec(older),
    revisions,
  });
}

/** A CronJob keeps its last failed Job for the record. */
function isSuperseded(live: LiveObjects, { name, namespace }: Workload): boolean {
  const [, schedule, minute] = /^(.*)-(\d{8,})$/.exec(name) ?? [];
  const isLater = (job: string): boolean =>
    job.startsWith(`${schedule}-`) && parseInt(job.slice(schedule.length + 1)) > Number(minute);
  const jobs = [...live.ofKind('Job', namespace), ...live.ofKind('Pod', namespace)];
  return schedule !== undefined && jobs.some((job) => isLater(job.name));
}

function jobState(live: LiveObjects, workload: Workload): Findings | undefined {
  const { kind, name, pods, object = {} } = workload;
  if (kind !== 'Job') return undefined;
  if (pods.every(hasEnded) && isSuperseded(live, workload)) {
    return { state: 'SETTLED', what: 'has ended, and a later run exists' };
  }
  if (conditionOf(object, 'Complete')?.status === 'True') return { state: 'SETTLED', what: 'is complete' };
  if (typed(object, 'Job').spec?.suspend === true) return { state: 'HELD', what: 'is suspended' };
  const failed = conditionOf(object, 'Failed');
  if (failed?.status !== 'True') return undefined;
  const evidence = [{ object: `Job ${name}`, reason: failed.reason ?? '', message: failed.message ?? '' }];
  return { state: 'STUCK', what: 'has failed, and does not try again', evidence };
}

function paused(workload: Workload): Findings | undefined {
  if (typed(workload.object, 'Deployment').spec?.paused !== true) return undefined;
  const resume = {
    commands: [kubectl(workload, ['rollout', 'resume', targetOf(workload)])],
    cost: restartsText(workload),
  };
  const steps = [workload.operator === undefined ? resume : { words: inWords(workload, 'end the pause') }];
  return { state: 'HELD', what: 'is paused: changes of its template do not reach its pods', steps };
}

/** The pod of a set whose ordinal lies between the ordinals of two other pods. */
function skippedPod({ kind, name, pods }: Workload): string | undefined {
  if (kind !== 'StatefulSet') return undefined;
  const ordinals = pods.flatMap((pod) => ordinalIn(objectName(pod)) ?? []).sort((a, b) => a - b);
  const before = ordinals.find((ordinal, index) => ordinals[index + 1] > ordinal + 1);
  return before === undefined ? undefined : `${name}-${before + 1}`;
}

/** No pod of the input is in trouble. */
function byStatus(live: LiveObjects, workload: Workload): Findings {
  const counts = countsOf(workload);
  const active = workload.pods.filter((pod) => !hasEnded(pod)).length;
  if (counts === undefined) {
    if (workload.pods.length === 0) return { state: 'UNDECIDED', what: 'has no pod in the input' };
    if (active === 0 && ROLLING_KINDS.includes(workload.kind)) {
      return { state: 'UNDECIDED', what: 'has only pods in the input that have ended' };
    }
    const absent = skippedPod(workload);
    if (absent !== undefined) return { state: 'UNDECIDED', what: `lacks ${absent}, or the input does` };
    return { state: 'SETTLED', what: active === 0 ? 'has ended' : `has all pods of the input ready: ${active}` };
  }
  const { wanted, existing, ready, updated } = counts;
  if (isComplete(counts)) return { state: 'SETTLED', what: `has all of its pods ready: ${wanted}` };
  const what = ready < wanted ? `has ${ready} of ${wanted} pods ready` : `has ${updated} of ${wanted} pods updated`;
  if (workload.isSketch && active >= wanted) {
    const areOlder = workload.pods.every((pod) => createdAt(pod) < createdAt(workload.object!));
    const why = areOlder
      ? [
          `these pods are older than the ${workload.kind}, which counts only pods that it selects: compare their labels with its selector`,
        ]
      : ['the outputs are of different times, or its selector does not match the labels of these pods'];
    return { state: 'UNDECIDED', what: `${what}, although the input lists ${plural(active, 'ready pod')}`, why };
  }
  if (active < existing || workload.isSketch) {
    // The description of a set does not say how many of its pods are ready.
    const isDescribed = workload.kind === 'StatefulSet' && !workload.isSketch && uidOf(workload.object!) === '';
    const known = isDescribed ? `has ${existing} of ${wanted} pods` : what;
    return {
      state: 'UNDECIDED',
      what: `${known}, and ${active === 0 ? 'the pods' : 'the others'} are not in the input`,
    };
  }
  const strategy = setSpec(workload.object).updateStrategy ?? {};
  const isHeld = strategy.type === 'OnDelete' || (strategy.rollingUpdate?.partition ?? 0) > 0;
  if (ready >= wanted && isHeld) return { state: 'HELD', what: `is held by its update strategy: it ${what}` };
  return moving(live, workload, { what });
}

/** For input with claims and without pods. */
function claimAlone(live: LiveObjects, workload: Workload): Findings {
  const cause = causeOf(contextOf(live, workload, 'its pod', undefined, [workload.name]));
  if (cause === undefined) {
    const phase = commonStatus(workload.object).phase ?? '';
    return phase === 'Bound'
      ? { state: 'SETTLED', what: 'is bound' }
      : { state: 'UNDECIDED', what: `is ${phase}, and its pod is not in the input` };
  }
  return {
    state: 'STUCK',
    what: `holds up the pod ${cause.which}`,
    why: cause.why === undefined ? [] : [cause.why],
    evidence: cause.evidence,
    steps: cause.remedy?.steps ?? [],
  };
}
