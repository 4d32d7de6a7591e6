/** Finds the one pod that a set waits for, and describes it: the first line of a diagnosis. */
import { appliesTo } from './blocked-steps';
import type { Situation } from './future';
import type { Obstacle } from './obstacles';
import * as f from '../../cluster/fields';
import { fieldOf } from '../../cluster/row';
import type { LiveSet } from '../live/set';

export const fieldReader =
  ({ model }: Pick<Situation, 'model'>, row: Int32Array) =>
  (field: number): number =>
    fieldOf(model.layout, row, 0, field);
type Fields = ReturnType<typeof fieldReader>;

const isHealthy = (value: Fields, i: number): boolean =>
  value(f.phase(i)) === f.RUNNING &&
  value(f.available(i)) === 1 &&
  value(f.deleting(i)) === 0 &&
  value(f.podOwner(i)) !== f.OF_AN_EARLIER_SET;

export interface Awaited {
  /** The index of the pod in `Model.pods`. */
  readonly slot: number;
  readonly cause?: Obstacle;
}

/** The pod's own cause, or else the cause of another pod with the same template. */
function causeAt({ model, causes }: Situation, row: Int32Array, slot: number): Obstacle | undefined {
  const exists = fieldOf(model.layout, row, 0, f.phase(slot)) !== f.ABSENT;
  const applying = causes.filter(
    ({ blocked, movesUntil }) =>
      movesUntil === undefined && appliesTo(blocked, model, row, slot) && (exists || blocked.revisions === undefined),
  );
  return applying.find((cause) => cause.slot === slot) ?? applying[0];
}

/**
 * The lowest wanted pod that is not healthy; else the highest pod that has to be deleted; else the highest one with an
 * old template. Among the first two, a pod with a cause comes first: the others may only wait for it.
 */
export function awaitedPod(situation: Situation, row: Int32Array): Awaited | undefined {
  const value = fieldReader(situation, row);
  const slots = situation.model.pods.map((_, slot) => slot);
  const replicas = value(f.REPLICAS);
  const open = [
    ...slots.filter((i) => i < replicas && !isHealthy(value, i)),
    ...slots.filter((i) => i >= replicas && value(f.phase(i)) !== f.ABSENT).reverse(),
  ].map((slot) => ({ slot, cause: isHealthy(value, slot) ? undefined : causeAt(situation, row, slot) }));
  const lost = situation.causes.find(({ stage }) => stage === 'binding');
  const outdated = slots.filter((i) => i < replicas && value(f.revision(i)) !== value(f.TEMPLATE)).at(-1);
  return (
    open.find(({ cause }) => cause !== undefined && cause.id !== 'probe') ??
    open.find(({ cause }) => cause !== undefined) ??
    open[0] ??
    (lost && { slot: lost.slot, cause: lost }) ??
    (outdated === undefined ? undefined : { slot: outdated })
  );
}

/** Whether the pod has a cause that the present template does not have. */
export const isLeftBehind = (value: Fields, { cause }: Awaited): boolean =>
  cause?.blocked.revisions !== undefined && !cause.blocked.revisions.includes(value(f.TEMPLATE));

/**
 * A pod that fails with the template from before the rollout may fail for a reason that the new one does not remove.
 */
export const isInDoubt = (value: Fields, { slot, cause }: Awaited): boolean =>
  cause?.look !== undefined &&
  cause.remedy?.changes !== 'template' &&
  value(f.revision(slot)) === value(f.CURRENT_REVISION);

interface Description {
  /** Follows the name of the set, such as `waits for db-2`. */
  readonly what: string;
  readonly why: readonly string[];
  readonly cause?: Obstacle;
}

/** @param row the state in which the set is stuck */
export function describeStuck(set: LiveSet, situation: Situation, row: Int32Array): Description {
  const value = fieldReader(situation, row);
  const awaited = awaitedPod(situation, row);
  if (awaited === undefined) return { what: 'cannot continue', why: [] };
  const { slot, cause } = awaited;
  if (cause === undefined) return describeWithoutCause(set, value, slot, situation.model.pods[slot]);
  const pod = situation.model.pods[cause.slot];
  if (!isLeftBehind(value, awaited)) {
    return { what: `waits for ${pod}, ${cause.which}`, why: cause.why === undefined ? [] : [cause.why], cause };
  }
  if (isInDoubt(value, awaited)) {
    const why =
      'the template has changed since, and the StatefulSet does not replace this pod;' +
      ' the log shows whether the change helps';
    return { what: `waits for ${pod}, ${cause.which}`, why: [why], cause };
  }
  const kept =
    value(f.ON_DELETE) === 1 || slot < value(f.PARTITION)
      ? 'the update strategy does not replace it'
      : `${set.subject.parallel ? 'the controller does not replace it' : 'an ordered StatefulSet never replaces it'},` +
        ' even after the fix (kubernetes#67250)';
  return {
    what:
      `waits for ${pod}, which still ${cause.stage === 'start' ? 'runs' : 'has'} the broken ` +
      `${cause.id === 'image' ? 'image' : 'template'}`,
    why: [kept],
    cause,
  };
}

function describeWithoutCause(
  { subject: { readiness, claims }, live, pods }: LiveSet,
  value: Fields,
  slot: number,
  pod: string,
): Description {
  if (value(f.phase(slot)) === f.ABSENT && value(f.QUEUED) === 0) {
    const why: string[] = [];
    if (live.ofKind('Event').length === 0)
      why.push('if the API server rejects it, only the events of the StatefulSet say why');
    if (claims.length > 0) {
      why.push('if its old PVC blocked it, the controller waits up to 24 hours: no deletion of a PVC wakes it');
    }
    if (pods.length === 0 || claims.length === 0) {
      why.push(
        'if the StatefulSet has no event either, its controller has not acted:' +
          ' see whether kube-controller-manager runs',
      );
    }
    return { what: `waits for ${pod}, which is not created`, why };
  }
  if (value(f.phase(slot)) === f.RUNNING && value(f.deleting(slot)) === 0 && value(f.ready(slot)) === 0) {
    return {
      what: `waits for ${pod}, which needs members that do not exist yet`,
      why: [
        'an ordered StatefulSet makes the next pod when this one is ready,' +
          ` and its readiness needs others: ${readiness.text}`,
      ],
    };
  }
  return { what: `waits for ${pod}`, why: [] };
}

/** By the phase of the pod (cluster/fields.ts). */
const PHASES: readonly string[] = ['be created', 'be scheduled', 'start', 'become ready', 'be replaced'];

/** Describes the next step of a set that is not stuck. */
export function describeNext(situation: Situation): Description {
  const [row] = situation.rows;
  const value = fieldReader(situation, row);
  const slow = situation.causes.find(({ movesUntil }) => movesUntil !== undefined);
  if (slow !== undefined) {
    const why = slow.why === undefined ? [] : [slow.why];
    return { what: `waits for ${situation.model.pods[slow.slot]}, ${slow.which}`, why, cause: slow };
  }
  const slot = awaitedPod(situation, row)?.slot;
  if (slot === undefined) return { what: 'is about to continue', why: [] };
  const pod = situation.model.pods[slot];
  if (isHealthy(value, slot) && slot < value(f.REPLICAS)) {
    return { what: `replaces ${pod} next, which has the old template`, why: [] };
  }
  const isGoing = value(f.deleting(slot)) === 1 || slot >= value(f.REPLICAS);
  const isReplaced = situation.causes.some((cause) => cause.slot === slot && isLeftBehind(value, { slot, cause }));
  if (isGoing) return { what: `waits for ${pod} to stop`, why: [] };
  const next = isReplaced ? 'be replaced' : PHASES[value(f.phase(slot))];
  return { what: `waits for ${pod} to ${next}`, why: [] };
}

/** Pods with an old template. The spec of a settled set can ask for that, with a partition or OnDelete. */
export function outdatedPods(situation: Situation, row: Int32Array): string[] {
  const value = fieldReader(situation, row);
  return situation.model.pods.filter((_, i) => i < value(f.REPLICAS) && value(f.revision(i)) !== value(f.TEMPLATE));
}
