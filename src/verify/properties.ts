import { type Values, upTo } from './steps';
import * as f from '../cluster/fields';
import { CONTROLLER, EVICTION, FAULT_INTERRUPTED, FAULT_REFUSED, RESYNC, USER } from '../cluster/label';
import type { Problem } from '../cluster/problem';

/** One step: the state before and after it, and its actor. */
export interface Observed {
  readonly problem: Problem;
  readonly before: Values;
  readonly after: Values;
  readonly actor: number;
}

/** The judgement of a property on a step: not concerned, tested and held, or violated. */
export type Judgement = 'silent' | 'held' | 'broken';
export type Property = (step: Observed) => Judgement;

/*
 * The properties, written independently of the prover, so that a mistake there is not repeated here. They compare the
 * states before and after a step, and depend on its actor only where the definition does.
 */

const exists = (values: Values, i: number): boolean => values(f.phase(i)) !== f.ABSENT;
const isStaying = (values: Values, i: number): boolean => exists(values, i) && values(f.deleting(i)) === 0;
/** Running, ready, available and not terminating. */
const isInService = (values: Values, i: number): boolean =>
  values(f.phase(i)) === f.RUNNING && values(f.ready(i)) === 1 && values(f.available(i)) === 1 && isStaying(values, i);

const isCreated = ({ before, after }: Observed, i: number): boolean => !exists(before, i) && exists(after, i);
/** Begins to terminate, or is removed at once. */
const leaves = ({ before, after }: Observed, i: number): boolean => isStaying(before, i) && !isStaying(after, i);
const starts = ({ before, after }: Observed, i: number): boolean =>
  before(f.phase(i)) !== f.RUNNING && after(f.phase(i)) === f.RUNNING;

const byController = ({ actor }: Observed): boolean =>
  actor === CONTROLLER || actor === RESYNC || actor === FAULT_INTERRUPTED || actor === FAULT_REFUSED;

const all = (judged: readonly boolean[]): Judgement =>
  judged.length === 0 ? 'silent' : judged.every(Boolean) ? 'held' : 'broken';

const ordinals = ({ problem: { slots } }: Observed): number[] => upTo(slots);
/** The claims of one ordinal, as indices of claim fields. */
const claimsAt = ({ problem: { claims } }: Observed, i: number): number[] =>
  upTo(claims).map((template) => i * claims + template);

/** A pod is created only when every predecessor is running, ready and available. */
const create: Property = (step) =>
  all(
    ordinals(step)
      .filter((i) => i > 0 && isCreated(step, i))
      .map((i) => upTo(i).every((below) => isInService(step.before, below))),
  );

/** Of the pods above the wanted number, the controller deletes only the highest. */
const terminate: Property = (step) => {
  if (!byController(step)) return 'silent';
  const condemned = ordinals(step).filter((i) => i >= step.before(f.REPLICAS) && exists(step.before, i));
  // Under Parallel, the order guard orders only the ready pods of a StatefulSet that keeps some replicas.
  const isOnlyGuarded = step.problem.parallel && step.problem.orderGuard;
  const hasTurn = (i: number): boolean =>
    !isOnlyGuarded || (step.before(f.ready(i)) === 1 && step.before(f.REPLICAS) > 0);
  return all(condemned.filter((i) => leaves(step, i) && hasTurn(i)).map((i) => i === Math.max(...condemned)));
};

/**
 * The controller replaces a pod only if it is outdated, not below the partition, and all pods above it are updated and
 * available; under OrderedReady one pod at a time.
 */
function isReplacedInTurn({ problem, before }: Observed, i: number): boolean {
  const wanted = before(f.TEMPLATE);
  const isUpdated = (j: number): boolean =>
    before(f.revision(j)) === wanted && before(f.available(j)) === 1 && before(f.deleting(j)) === 0;
  if (before(f.ON_DELETE) === 1 || i < before(f.PARTITION) || before(f.revision(i)) === wanted) return false;
  // Since 1.37, a Parallel set with a budget replaces unready pods in any order.
  const hasNoTurn =
    problem.parallel && problem.replacesUnavailableFirst && problem.maxUnavailable > 0 && before(f.ready(i)) === 0;
  return (
    hasNoTurn ||
    (upTo(before(f.REPLICAS))
      .slice(i + 1)
      .every(isUpdated) &&
      (problem.parallel || upTo(i).every((j) => before(f.deleting(j)) === 0)))
  );
}

const update: Property = (step) => {
  if (!byController(step)) return 'silent';
  const { before, after } = step;
  const wanted = upTo(before(f.REPLICAS));
  const replaced = wanted
    .filter((i) => leaves(step, i) && before(f.phase(i)) !== f.FAILED)
    .map((i) => isReplacedInTurn(step, i));
  // A pod below a partition returns at the status's current revision.
  const heldBack = wanted.filter(
    (i) =>
      isCreated(step, i) &&
      i < before(f.PARTITION) &&
      before(f.ON_DELETE) === 0 &&
      before(f.NO_ROLLING_UPDATE_BLOCK) === 0,
  );
  if (heldBack.some((i) => after(f.revision(i)) !== before(f.CURRENT_REVISION))) return 'broken';
  const left =
    before(f.ON_DELETE) === 1
      ? wanted.filter((i) => exists(before, i) && before(f.revision(i)) !== before(f.TEMPLATE))
      : [];
  return all([...replaced, ...left.map(() => true)]);
};

/** A process starts only if no earlier one of its ordinal still runs. */
const atMostOne: Property = (step) =>
  all(
    ordinals(step)
      .filter((i) => starts(step, i))
      .map((i) => step.after(f.leftover(i)) === 0),
  );

/** A process starts only if no earlier one of its ordinal runs on another node, where the volume is still mounted. */
const singleWriter: Property = (step) =>
  all(
    ordinals(step)
      .filter((i) => starts(step, i) && step.after(f.node(i)) > 0)
      .map((i) => (step.after(f.leftover(i)) & ~(1 << (step.after(f.node(i)) - 1))) === 0),
  );

/**
 * A process starts on its own bound claims, without data of another ordinal, and no claim is removed while its pod has
 * a node.
 */
const sticky: Property = (step) => {
  const { before, after } = step;
  const isOwn = (i: number, k: number): boolean => {
    const writer = before(f.holds(after(f.volume(k)) - 1));
    return after(f.claim(k)) === f.CLAIM_BOUND && (writer === 0 || writer === i + 1);
  };
  const lost = ordinals(step).some(
    (i) =>
      before(f.phase(i)) > f.PENDING &&
      claimsAt(step, i).some((k) => before(f.claim(k)) !== f.CLAIM_ABSENT && after(f.claim(k)) === f.CLAIM_ABSENT),
  );
  if (lost) return 'broken';
  return all(
    ordinals(step)
      .filter((i) => starts(step, i))
      .map((i) => claimsAt(step, i).every((k) => isOwn(i, k))),
  );
};

/**
 * A claim with data is deleted only by a user, with the set, or by the policy Delete for an unwanted ordinal; an
 * autoscaler does not make an ordinal unwanted.
 */
const kept: Property = (step) => {
  const { problem, before, after, actor } = step;
  if (actor === USER) return 'silent';
  const isGivenUp = (k: number): boolean =>
    before(f.claimDeleting(k)) === 0 && (after(f.claimDeleting(k)) === 1 || after(f.claim(k)) === f.CLAIM_ABSENT);
  const isUnwanted = (i: number): boolean =>
    before(f.WHEN_SCALED) === 1 && problem.autoscalesTo === 0 && (before(f.SET_GONE) === 1 || i >= before(f.REPLICAS));
  const ofTheSet = (k: number): boolean => [f.OWNER_SET, f.OWNER_EARLIER_SET].includes(before(f.claimOwner(k)));
  const withData = ordinals(step).flatMap((i) =>
    claimsAt(step, i)
      .filter((k) => before(f.claimData(k)) === 1)
      .map((k) => ({ i, k })),
  );
  if (withData.some(({ i, k }) => isGivenUp(k) && !ofTheSet(k) && !isUnwanted(i))) return 'broken';
  return withData.some(({ i, k }) => !isGivenUp(k) && exists(before, i) && !exists(after, i)) ? 'held' : 'silent';
};

/**
 * Voluntary disruption, by the controller or a drain, leaves a majority of the members ready. If scaling is free, as in
 * a window, this applies only while all ordinals are wanted.
 */
const quorum: Property = (step) => {
  if (!byController(step) && step.actor !== EVICTION) return 'silent';
  const { problem, before, after } = step;
  const count = problem.voters || problem.slots;
  const voters = ordinals(step).filter((i) => i < count);
  const isAsked = !problem.freeEdits || before(f.REPLICAS) === problem.slots;
  if (!isAsked || !voters.some((i) => before(f.ready(i)) === 1 && after(f.ready(i)) === 0)) return 'silent';
  return 2 * voters.filter((i) => after(f.ready(i)) === 1).length > Math.min(problem.peers, count) ? 'held' : 'broken';
};

/** Of three or more ordinals, voluntary disruption leaves two ready, as long as two are wanted. */
const standby: Property = (step) => {
  if (!byController(step) && step.actor !== EVICTION) return 'silent';
  const { problem, before, after } = step;
  if (problem.slots < 3 || before(f.REPLICAS) < 2) return 'silent';
  const [was, is] = [before, after].map((state) => ordinals(step).filter((i) => state(f.ready(i)) === 1));
  if (was.every((i) => is.includes(i))) return 'silent';
  return is.length > 1 ? 'held' : 'broken';
};

/** After the controller or a drain has stopped a ready pod, the stated number of pods is ready. */
const leastReady: Property = (step) => {
  if (!byController(step) && step.actor !== EVICTION) return 'silent';
  const [was, is] = [step.before, step.after].map((state) => ordinals(step).filter((i) => state(f.ready(i)) === 1));
  return was.every((i) => is.includes(i)) ? 'silent' : all([is.length >= step.problem.statedPods!]);
};

/** No claim with data is deleted, whatever the retention policy says. */
const allKept: Property = (step) => {
  const { before, after } = step;
  const stays = (values: Values, k: number): boolean =>
    values(f.claim(k)) !== f.CLAIM_ABSENT && values(f.claimDeleting(k)) === 0;
  const withData = (i: number): number[] =>
    claimsAt(step, i).filter((k) => before(f.claimData(k)) === 1 && stays(before, k));
  if (
    !ordinals(step)
      .flatMap(withData)
      .every((k) => stays(after, k))
  )
    return 'broken';
  return ordinals(step).some((i) => exists(before, i) && !exists(after, i) && withData(i).length > 0)
    ? 'held'
    : 'silent';
};

/** No more than the stated number of pods has left the first template. */
const mostUpdated: Property = (step) => {
  if (!ordinals(step).some((i) => isCreated(step, i))) return 'silent';
  const updated = ordinals(step).filter((i) => exists(step.after, i) && step.after(f.revision(i)) > 0);
  return all([updated.length <= step.problem.statedPods!]);
};

/** The properties by guarantee. No other guarantee of steps is verified. */
export const PROPERTIES: ReadonlyMap<string, Property> = new Map([
  ['order/create', create],
  ['order/terminate', terminate],
  ['order/update', update],
  ['identity/at-most-one', atMostOne],
  ['storage/single-writer', singleWriter],
  ['storage/sticky', sticky],
  ['storage/kept', kept],
  ['availability/quorum', quorum],
  ['availability/standby', standby],
  ['stated/starts-in-order', create],
  ['stated/updates-in-order', update],
  ['stated/scales-down-in-order', terminate],
  ['stated/at-least-ready', leastReady],
  ['stated/keeps-volumes', allKept],
  ['stated/updates-at-most', mostUpdated],
]);
