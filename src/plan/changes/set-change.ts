/** One StatefulSet before and after a change, with the controller's actions. All consequences are derived from it. */
import type { JsonObject } from '../../manifest/json';
import { type Applied, latestOf } from '../apply/applied';
import type { Surroundings } from './surroundings';
import { templateChanges } from './claim-templates';
import { type Difference, differencesOf } from './differences';
import { defaultsChange } from './earlier-defaults';
import { type NoNode, noNodeFor } from '../controller/no-node';
import {
  badRun,
  type BadRun,
  type ControllerInput,
  fitsModel,
  hasOrdinal,
  isRollout,
  ordinalsOf,
  run,
  type Run,
} from '../controller/run';
import { withDefaults } from '../apply/state';
import { NO_TRANSITION, proveTransition, type Sides, type Transition } from '../controller/transition';
import { revisionData } from '../../admission/revision-name';
import { nearby } from '../../manifest/nearby';
import type { Manifests, StatefulSet, WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { roomIn } from '../../prove/rules/quota';
import { refusedPods, wereRefusedBefore } from '../../prove/rules/refused-pods';
import type { Explorations } from '../../prove/verdict/explorations';
import { type Subject, subjectOf } from '../../subject';

interface AnyChange {
  readonly name: string;
  readonly namespace: string;
  /** As in the new manifests, or as in the old ones if only they have the set. */
  readonly manifest: WrittenObject;
  readonly applied: Applied;
  readonly surroundings: Surroundings;
  /** Between the old set and the requested one, even if that is refused. */
  readonly differences: readonly Difference[];
}

/** Absent if the set has more ordinals than the model holds. */
interface MaybeRun {
  readonly run?: Run;
  /** Absent if every new pod finds a node. */
  readonly noNode?: NoNode;
}

/** A set that runs before and after the change. */
interface ExistingSet extends AnyChange, MaybeRun, Transition {
  readonly before: Subject;
  readonly after: Subject;
}

export interface CreatedSet extends AnyChange, MaybeRun {
  readonly kind: 'created';
  readonly after: Subject;
}

export interface UpdatedSet extends ExistingSet {
  readonly kind: 'updated';
  /** The rollout if the new pods never become ready. Absent if no pod is replaced. */
  readonly bad?: BadRun;
  /** The change comes after the steps that replace a refused one. */
  readonly isRemade?: true;
  /** The set has adopted pods that lack one of its claims, so the user replaces them, and not the controller. */
  readonly isByHand?: true;
}

/** The API server sees no change. Objects around the set may have changed, such as its ConfigMap or autoscaler. */
export interface UnchangedSet extends ExistingSet {
  readonly kind: 'unchanged';
}

/** The API server refuses the update, so the set stays as it was. */
export interface RefusedSet extends ExistingSet {
  readonly kind: 'refused';
  /** The rest of the change, once the user has made a new set. Absent if the server would refuse that as well. */
  readonly afterSteps?: UpdatedSet;
}

/** The new manifests lack the set. `kubectl apply` leaves it running; tools that prune delete it. */
interface RemovedSet extends ExistingSet {
  readonly kind: 'removed';
}

/** There is no set before or after: the API server refuses the new one, or cannot have accepted the old one. */
export interface AbsentSet extends AnyChange {
  readonly kind: 'absent';
}

export type SetChange = CreatedSet | UpdatedSet | UnchangedSet | RefusedSet | RemovedSet | AbsentSet;

export function setChangeOf(applied: Applied, surroundings: Surroundings, explorations: Explorations): SetChange {
  const { storedBefore, storedAfter } = applied;
  const manifest = latestOf(applied);
  const differences = differencesOf(storedBefore, applied.requested ?? storedAfter);
  const common = { name: manifest.name, namespace: manifest.namespace, manifest, applied, surroundings, differences };
  if (storedAfter === undefined) return { ...common, kind: 'absent' };

  const after = subjectIn(surroundings, 'after', manifest, storedAfter);
  if (applied.before === undefined || storedBefore === undefined) {
    const creation = controllerInput(undefined, after, surroundings);
    const created: CreatedSet = { ...common, kind: 'created', after, ...runOf(creation) };
    return { ...created, ...rerunIfUnplaced(created, creation, explorations) };
  }

  const before = subjectIn(surroundings, 'before', applied.before, storedBefore);
  const { requested: request = storedAfter } = applied;
  const requested = request === storedAfter ? after : subjectIn(surroundings, 'after', manifest, request);
  const sides = sidesOf(applied, before, requested);
  const transition = sides === undefined ? NO_TRANSITION : proveTransition(sides, explorations);
  const change = controllerInput(before, after, surroundings);
  const existing: ExistingSet = { ...common, before, after, ...transition, ...runOf(change) };
  switch (applied.outcome) {
    case 'unchanged':
      return { ...existing, kind: 'unchanged' };
    case 'refused':
      if (applied.changesImmutable) return planReplacement(existing, requested, explorations);
      return { ...existing, kind: 'refused' };
    case 'left':
      return { ...existing, kind: 'removed' };
    default:
      return planUpdate(existing, change, explorations);
  }
}

/** The run again, if some of its pods find no node. */
function rerunIfUnplaced(
  set: MaybeRun & { readonly before?: Subject; readonly after: Subject },
  change: ControllerInput,
  explorations: Explorations,
): MaybeRun {
  const noNode = set.run && noNodeFor(set, set.run, explorations);
  if (noNode === undefined) return {};
  return { noNode, run: run({ ...change, unplaced: noNode.unplaced }) };
}

function planUpdate(existing: ExistingSet, change: ControllerInput, explorations: Explorations): UpdatedSet {
  const stopped = rerunIfUnplaced(existing, change, explorations);
  // The verdicts are about pods that all find a node.
  if (stopped.noNode !== undefined) return { ...existing, ...stopped, kind: 'updated', ...NO_TRANSITION };
  return {
    ...existing,
    kind: 'updated',
    ...(existing.run && isRollout(existing.after, existing.run) && { bad: badRun(change) }),
  };
}

function planReplacement(existing: ExistingSet, requested: Subject, explorations: Explorations): RefusedSet {
  const afterSteps: UpdatedSet = { ...planNewSet(existing, requested, explorations), isRemade: true };
  return { ...existing, kind: 'refused', afterSteps, ...(afterSteps.noNode && NO_TRANSITION) };
}

/** The set after the old one was deleted without its pods, and the requested one adopted them. */
function planNewSet({ run: _, ...existing }: ExistingSet, requested: Subject, explorations: Explorations): UpdatedSet {
  const change = controllerInput(existing.before, requested, existing.surroundings);
  const applied: Applied = {
    ...existing.applied,
    outcome: 'configured',
    storedAfter: requested.manifest.raw,
    errors: [],
  };
  const later = { ...existing, applied, after: requested, verdicts: [], ...runOf(change) };
  if (later.run === undefined || templateChanges(existing.before, requested).added.length === 0) {
    return planUpdate(later, change, explorations);
  }
  // The model has no pods that lack a claim. The user replaces them from the lowest ordinal up (recipes/set.ts).
  const adopted = ordinalsOf(requested).filter((ordinal) => hasOrdinal(existing.before, ordinal));
  const first = (ordinals: readonly number[]): number[] => [...new Set([...adopted, ...ordinals])];
  const byHand = {
    ...later,
    run: { ...later.run, deleted: first(later.run.deleted), created: first(later.run.created) },
  };
  const noNode = noNodeFor(byHand, byHand.run, explorations);
  return { ...byHand, ...(noNode && { noNode, run: endingAt(noNode, byHand.run) }), kind: 'updated', isByHand: true };
}

/** The user's commands wait for each pod, so they stop at the first one that finds no node. */
function endingAt({ unplaced }: NoNode, whole: Run): Run {
  const created = whole.created.slice(0, whole.created.findIndex((ordinal) => unplaced.includes(ordinal)) + 1);
  const reached = (ordinals: readonly number[]): number[] => ordinals.filter((ordinal) => created.includes(ordinal));
  const deleted = reached(whole.deleted);
  const claimsCreated = reached(whole.claimsCreated);
  return { ...whole, deleted, created, claimsCreated, isSettled: false, isCurrent: false, notReady: created.slice(-1) };
}

function subjectIn(
  surroundings: Surroundings,
  version: 'before' | 'after',
  manifest: WrittenObject,
  stored: JsonObject,
): Subject {
  const set = { ...withDefaults<StatefulSet>(manifest, stored), raw: stored };
  return subjectOf(set, surroundings.kubernetes, surroundings[version], surroundings.cluster);
}

const runOf = (change: ControllerInput): MaybeRun => (fitsModel(change) ? { run: run(change) } : {});

/**
 * The two versions between which guarantees are proved. Undefined if the change affects no pods or claims, or if it
 * moves the first ordinal, which the model cannot express.
 */
function sidesOf(applied: Applied, before: Subject, after: Subject): Sides | undefined {
  const { outcome, changesImmutable, methodRefusal } = applied;
  const isRefused = changesImmutable === true && methodRefusal === undefined;
  if ((outcome !== 'configured' && !isRefused) || before.start !== after.start) return undefined;
  if (isRefused && !isRecipeModelled(before, after)) return undefined;
  const rolls = templateData(before) !== templateData(after);
  const isChanged = rolls || isRefused || RELEVANT.some((field) => before.problem[field] !== after.problem[field]);
  return isChanged ? { before, after, rolls, isRefused } : undefined;
}

/** The model follows the steps of a refused change only if they end with the merge, and pods keep running with their claims. */
function isRecipeModelled(before: Subject, after: Subject): boolean {
  const { added, removed, smaller } = templateChanges(before, after);
  const keepsService = before.manifest.object.spec.serviceName === after.manifest.object.spec.serviceName;
  return added.length + removed.length + smaller.length === 0 && keepsService && !defaultsChange(before, after);
}

/** Fields of the problem that affect pods or claims. */
const RELEVANT = ['replicas', 'partition', 'onDelete', 'whenScaledDelete', 'whenDeletedDelete'] as const;

function controllerInput(before: Subject | undefined, after: Subject, surroundings: Surroundings): ControllerInput {
  const refused = refusedPods(after);
  return {
    before: before && { ...before.problem, start: before.start, replicas: before.replicas },
    after,
    claimed: claimedOrdinals(after, nearby(surroundings.before, after.namespace)),
    problem: after.problem,
    rolls: before !== undefined && templateData(before) !== templateData(after),
    // The old pods are taken to run, so something outside of the files corrects what was wrong in them too.
    isRefused: refused !== undefined && !wereRefusedBefore(before, refused),
    room: roomIn(after, surroundings.after),
  };
}

/** The template as the controller compares it, byte by byte. */
const templateData = perObject(({ manifest, kubernetes }: Subject): string =>
  revisionData(kubernetes.version, manifest.object.spec.template),
);

/** Ordinals with claims among the old objects, as in output of `kubectl get statefulset,pvc -o yaml`. */
function claimedOrdinals({ name, claims: [template] }: Subject, { claims }: Manifests): number[] {
  if (template === undefined) return [];
  const start = `${template.name}-${name}-`;
  const ordinals = claims.flatMap((claim) => (claim.name.startsWith(start) ? [claim.name.slice(start.length)] : []));
  return ordinals.filter((ordinal) => /^(?:0|[1-9]\d{0,8})$/.test(ordinal)).map(Number);
}

/** Whether pods of the old and the new template run side by side. Added pods start before an old one is replaced. */
export const mixesRevisions = ({ before, after }: UpdatedSet | UnchangedSet): boolean =>
  before.replicas > 0 && after.replicas > 1;
