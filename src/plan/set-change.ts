/** One StatefulSet before and after a change, with the controller's actions. All consequences are derived from it. */
import type { Applied } from './apply';
import { templateChanges } from './claim-templates';
import type { Difference } from './differences';
import { differencesOf } from './differences';
import { type NoNode, noNodeFor } from './no-node';
import type { OtherUnits } from './other-units';
import type { BadRun, Change, Run } from './run';
import { badRun, fitsModel, hasOrdinal, isRollout, ordinalsOf, run } from './run';
import { withDefaults } from './state';
import type { Pruned } from './storage/pruning';
import type { Sync } from './tools';
import type { Sides } from './transition';
import { transitionVerdicts } from './transition';
import { revisionData } from '../admission/revision-name';
import type { Cluster } from '../environment';
import type { Kubernetes } from '../environment/kubernetes';
import { nearby } from '../manifest/nearby';
import type { JsonObject, Manifests, StatefulSet, WrittenObject } from '../manifest/objects';
import { perObject } from '../manifest/per-object';
import { object } from '../manifest/values';
import type { Cell } from '../prove/report';
import { roomIn } from '../prove/rules/quota';
import { refusedPods } from '../prove/rules/refused-pods';
import type { Explorations } from '../prove/verdict/explorations';
import type { Subject } from '../subject';
import { subjectOf } from '../subject';

/** The cluster around the set, before and after the change. */
export interface Surroundings {
  readonly kubernetes: Kubernetes;
  readonly cluster: Cluster;
  readonly before: Manifests;
  readonly after: Manifests;
  readonly results: readonly Applied[];
  readonly pruned: Pruned;
  readonly sync: Sync;
  readonly otherUnits: OtherUnits;
}

interface AnyChange {
  readonly name: string;
  readonly namespace: string;
  /** As in the new manifests, or as in the old ones if only they have the set. */
  readonly written: WrittenObject;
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
interface Kept extends AnyChange, MaybeRun {
  readonly old: Subject;
  readonly new: Subject;
  /** The old object with the API server's defaults. */
  readonly before: JsonObject;
  /** The requested object with defaults. It equals `before` unless the new manifests change the set. */
  readonly asked: JsonObject;
  readonly verdicts: readonly Cell[];
}

export interface CreatedSet extends AnyChange, MaybeRun {
  readonly kind: 'created';
  readonly new: Subject;
}

export interface UpdatedSet extends Kept {
  readonly kind: 'updated';
  /** The rollout if the new pods never become ready. Absent if no pod is replaced. */
  readonly bad?: BadRun;
  /** The change comes after the steps that replace a refused one. */
  readonly isRemade?: true;
  /** The set has adopted pods that lack one of its claims, so the user replaces them, and not the controller. */
  readonly isByHand?: true;
}

/** The API server sees no change. Objects around the set may have changed, such as its ConfigMap or autoscaler. */
export interface UnchangedSet extends Kept {
  readonly kind: 'unchanged';
}

/** The API server refuses the update, so the set stays as it was. */
export interface RefusedSet extends Kept {
  readonly kind: 'refused';
  /** The rest of the change, once the user has made a new set. Absent if the server would refuse that as well. */
  readonly afterSteps?: UpdatedSet;
}

/** The new manifests lack the set. `kubectl apply` leaves it running; tools that prune delete it. */
interface RemovedSet extends Kept {
  readonly kind: 'removed';
}

/** There is no set before or after: the API server refuses the new one, or cannot have accepted the old one. */
export interface AbsentSet extends AnyChange {
  readonly kind: 'absent';
}

export type SetChange = CreatedSet | UpdatedSet | UnchangedSet | RefusedSet | RemovedSet | AbsentSet;

export function setChangeOf(applied: Applied, surroundings: Surroundings, explorations: Explorations): SetChange {
  const written = (applied.new ?? applied.old)!;
  const known = {
    name: written.name,
    namespace: written.namespace,
    written,
    applied,
    surroundings,
    differences: differencesOf(applied.before, applied.asked ?? applied.after),
  };
  if (applied.after === undefined) return { ...known, kind: 'absent' };
  const wanted = subjectIn(surroundings, 'after', written, applied.after);
  if (applied.old === undefined || applied.before === undefined) {
    const creation = changeOf(undefined, wanted, surroundings);
    const made = { ...known, new: wanted, ...runOf(creation) };
    return { ...made, kind: 'created', ...placed(made, creation, explorations) };
  }
  const old = subjectIn(surroundings, 'before', applied.old, applied.before);
  const asked = applied.asked ?? applied.after;
  const requested = asked === applied.after ? wanted : subjectIn(surroundings, 'after', written, asked);
  const sides = sidesOf(applied, old, requested);
  const change = changeOf(old, wanted, surroundings);
  const verdicts = sides === undefined ? [] : transitionVerdicts(sides, explorations);
  const kept = { ...known, old, new: wanted, before: applied.before, asked, verdicts, ...runOf(change) };
  switch (applied.outcome) {
    case 'unchanged':
      return { ...kept, kind: 'unchanged' };
    case 'refused':
      return applied.changesImmutable ? replaced(kept, requested, explorations) : { ...kept, kind: 'refused' };
    case 'left':
      return { ...kept, kind: 'removed' };
    default:
      return updated(kept, change, explorations);
  }
}

type Running = MaybeRun & { readonly old?: Subject; readonly new: Subject };

/** The run again, if some of its pods find no node. */
function placed(set: Running, change: Change, explorations: Explorations): MaybeRun {
  const noNode = set.run && noNodeFor(set, set.run, explorations);
  if (noNode === undefined) return {};
  return { noNode, run: run({ ...change, unplaced: noNode.unplaced }) };
}

function updated(kept: Kept, change: Change, explorations: Explorations): UpdatedSet {
  const stopped = placed(kept, change, explorations);
  // The verdicts are about pods that all find a node.
  if (stopped.noNode !== undefined) return { ...kept, ...stopped, kind: 'updated', verdicts: [] };
  return { ...kept, kind: 'updated', ...(kept.run && isRollout(kept.new, kept.run) && { bad: badRun(change) }) };
}

function replaced(kept: Kept, requested: Subject, explorations: Explorations): RefusedSet {
  const afterSteps: UpdatedSet = { ...remade(kept, requested, explorations), isRemade: true };
  return { ...kept, kind: 'refused', afterSteps, ...(afterSteps.noNode && { verdicts: [] }) };
}

/** The set after the old one was deleted without its pods, and the requested one adopted them. */
function remade({ run: _, ...kept }: Kept, requested: Subject, explorations: Explorations): UpdatedSet {
  const change = changeOf(kept.old, requested, kept.surroundings);
  const applied: Applied = { ...kept.applied, outcome: 'configured', after: kept.asked, errors: [] };
  const later = { ...kept, applied, new: requested, verdicts: [], ...runOf(change) };
  if (later.run === undefined || templateChanges(kept.old, requested).added.length === 0) {
    return updated(later, change, explorations);
  }
  // The model has no pods that lack a claim. The user replaces them from the lowest ordinal up (recipes/set.ts).
  const adopted = ordinalsOf(requested).filter((ordinal) => hasOrdinal(kept.old, ordinal));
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
  const [deleted, claimsCreated] = [whole.deleted, whole.claimsCreated].map(reached);
  return { ...whole, deleted, created, claimsCreated, isSettled: false, isCurrent: false, notReady: created.slice(-1) };
}

export const subjectIn = (
  { kubernetes, cluster, ...manifests }: Surroundings,
  side: 'before' | 'after',
  written: WrittenObject,
  kept: JsonObject,
): Subject => {
  const set = { ...withDefaults<StatefulSet>(written, kept), raw: kept };
  return subjectOf(set, kubernetes, manifests[side], cluster);
};

const runOf = (change: Change): MaybeRun => (fitsModel(change) ? { run: run(change) } : {});

/**
 * The two versions between which guarantees are proved. Undefined if the change affects no pods or claims, or if it
 * moves the first ordinal, which the model cannot express.
 */
function sidesOf({ outcome, changesImmutable }: Applied, old: Subject, wanted: Subject): Sides | undefined {
  const isRefused = changesImmutable === true;
  if ((outcome !== 'configured' && !isRefused) || old.start !== wanted.start) return undefined;
  if (isRefused && !isRecipeModelled(old, wanted)) return undefined;
  const rolls = templateData(old) !== templateData(wanted);
  const isChanged = rolls || isRefused || RELEVANT.some((field) => old.problem[field] !== wanted.problem[field]);
  return isChanged ? { old, new: wanted, rolls, isRefused } : undefined;
}

/** The model follows the steps of a refused change only if they end with the merge, and pods keep their claims. */
function isRecipeModelled(old: Subject, wanted: Subject): boolean {
  const { added, removed, smaller } = templateChanges(old, wanted);
  const [from, to] = [old, wanted].map(({ manifest }) => manifest.object.spec.serviceName);
  return added.length + removed.length + smaller.length === 0 && from === to;
}

/** Fields of the problem that affect pods or claims. */
const RELEVANT = ['replicas', 'partition', 'onDelete', 'whenScaledDelete', 'whenDeletedDelete'] as const;

function changeOf(old: Subject | undefined, wanted: Subject, { before, after }: Surroundings): Change {
  const room = roomIn(wanted, after);
  const [templateBefore, template] = [old, wanted].map((set) => set && templateData(set));
  return {
    ...(old && { old: { ...old.problem, start: old.start, replicas: old.replicas } }),
    new: wanted,
    claimed: claimedOrdinals(wanted, nearby(before, wanted.namespace)),
    problem: wanted.problem,
    rolls: templateBefore !== undefined && templateBefore !== template,
    isRefused: refusedPods(wanted) !== undefined,
    ...(room === undefined ? {} : { room }),
  };
}

/** The template as the controller compares it, byte by byte. */
const templateData = perObject(({ manifest, kubernetes }: Subject): string =>
  revisionData(kubernetes.version, object(object(manifest.raw, 'spec'), 'template')),
);

/** Ordinals with claims among the old objects, as in output of `kubectl get statefulset,pvc -o yaml`. */
function claimedOrdinals({ name, claims: [template] }: Subject, { claims }: Manifests): number[] {
  if (template === undefined) return [];
  const start = `${template.name}-${name}-`;
  const ordinals = claims.flatMap((claim) => (claim.name.startsWith(start) ? [claim.name.slice(start.length)] : []));
  return ordinals.filter((ordinal) => /^(?:0|[1-9]\d{0,8})$/.test(ordinal)).map(Number);
}
