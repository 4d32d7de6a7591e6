/**
 * Predicts the actions of the StatefulSet controller after a change: the pods that it deletes and creates, in their
 * order, and the claims. It starts with all pods of the old set ready, and runs the same reconciler as the explorer, on
 * the ordinary schedule, with kubelets that make every pod ready that finds a node.
 *
 * In the model, a state of the cluster is a packed `row`, whose fields are named by `f`. Each pod has a `slot`, and
 * each step a `label`, which names its actor and its object. Template 0 is the old one, and template 1 the new.
 */
import { removeClaim, removePod } from '../../cluster/apiserver';
import * as f from '../../cluster/fields';
import { actorOf, CONTROLLER, isFair, KUBELET_START, objectOf, SCHEDULER, USER } from '../../cluster/label';
import { type Model, modelOf } from '../../cluster/model';
import { ANYWHERE } from '../../cluster/placement';
import {
  type Edit,
  EDIT_REPLICAS,
  EDIT_TEMPLATE,
  EDIT_WHEN_DELETED,
  EDIT_WHEN_SCALED,
  type Problem,
  READY_SELF,
} from '../../cluster/problem';
import { fieldOf, put, successorLabels, successorRows } from '../../cluster/row';
import { nextOnSchedule } from '../../prove/replay/ordinary-schedule';
import { isConvergedRow } from '../../prove/search/converged';
import { isSameRow, rowAfter, startsOf } from '../../prove/search/walk';

/** The ordinals that a set asks for. */
export interface Ordinals {
  readonly start: number;
  readonly replicas: number;
}

export interface ControllerInput {
  /** Absent for a new set. */
  readonly before?: Ordinals & Pick<Problem, 'whenScaledDelete' | 'whenDeletedDelete'>;
  readonly after: Ordinals;
  /** Ordinals with claims from earlier pods. */
  readonly claimed: readonly number[];
  /** The parameters of the model for the new set. */
  readonly problem: Problem;
  /** Whether the new template is another revision. */
  readonly rolls: boolean;
  /** Whether the API server refuses the pods of the new template. */
  readonly isRefused: boolean;
  /** The number of pods that a quota allows. */
  readonly room?: number;
  /** Ordinals whose new pods find no node. */
  readonly unplaced?: readonly number[];
}

export interface Run {
  /** Ordinals, in order. */
  readonly deleted: readonly number[];
  readonly created: readonly number[];
  readonly claimsCreated: readonly number[];
  readonly claimsDeleted: readonly number[];
  /** Claims of ordinals that the set does not want any more. */
  readonly claimsLeft: readonly number[];
  readonly isSettled: boolean;
  readonly notReady: readonly number[];
  /** Whether the status ends at the new revision. */
  readonly isCurrent: boolean;
}

/** The rollout if the pods of the new template never become ready. */
export interface BadRun {
  /** The pods at which the rollout stops. */
  readonly notReady: readonly number[];
  /** Pods that stay broken after the change is reverted, until somebody deletes them. */
  readonly afterRevert: readonly number[];
}

/** Sets of templates, with a bit for each. */
const NO_TEMPLATE = 0b00;
const NEW_TEMPLATE = 0b10;

/** More steps than any run needs: each pod takes about ten. */
const MAX_STEPS = 100 * f.MAX_SLOTS;

export const ordinalsOf = ({ start, replicas }: Ordinals): number[] =>
  Array.from({ length: replicas }, (_, index) => start + index);

export const hasOrdinal = ({ start, replicas }: Ordinals, ordinal: number): boolean =>
  ordinal >= start && ordinal < start + replicas;

/** Whether a wanted pod is replaced. */
export const isRollout = (wanted: Ordinals, { deleted }: Run): boolean =>
  deleted.some((ordinal) => hasOrdinal(wanted, ordinal));

/** Whether the model has room for all ordinals of both sets. */
export const fitsModel = (change: Pick<ControllerInput, 'before' | 'after'>): boolean =>
  Math.max(change.before?.replicas ?? 0, change.after.replicas) <= f.MAX_SLOTS &&
  modelOrdinals(change).length <= f.MAX_SLOTS;

/** Ordinals in the order of the model: the wanted ones, then the condemned (statefulset/stateful_set_control.go). */
function modelOrdinals({ before, after }: Pick<ControllerInput, 'before' | 'after'>): number[] {
  const ordinals = ordinalsOf(after);
  return [
    ...ordinals,
    ...(before === undefined ? [] : ordinalsOf(before).filter((ordinal) => !ordinals.includes(ordinal))),
  ];
}

/** The model in one state, with the ordinal behind each index. */
interface Simulation extends Model {
  readonly slots: readonly number[];
  row: Int32Array;
}

export function run(change: ControllerInput): Run {
  const model = startOf(change, editsOf(change), NO_TEMPLATE);
  const start = model.row;
  const { deleted, created } = settle(model, change);
  const { row, slots } = model;
  const hadClaim = (i: number): boolean => hasClaim(model, start, i);
  const keepsClaim = (i: number): boolean => hasClaim(model, row, i);
  return {
    deleted,
    created,
    claimsCreated: slots.filter((_, i) => !hadClaim(i) && keepsClaim(i)),
    claimsDeleted: slots.filter((_, i) => hadClaim(i) && !keepsClaim(i)),
    claimsLeft: [
      ...slots.filter((_, i) => i >= change.after.replicas && keepsClaim(i)),
      ...change.claimed.filter((ordinal) => !slots.includes(ordinal)),
    ],
    isSettled: isConvergedRow(model, row, 0),
    notReady: notReady(model, change),
    isCurrent: valueOf(model, row, f.CURRENT_REVISION) === valueOf(model, row, f.TEMPLATE),
  };
}

export function badRun(change: ControllerInput): BadRun {
  const revert: Edit = { kind: EDIT_TEMPLATE, argument: 0 };
  const model = startOf(change, [...editsOf(change), revert], NEW_TEMPLATE);
  settle(model, { isRefused: false });
  const running = change.before === undefined ? [] : ordinalsOf(change.before);
  // A deleted pod is down also if the controller does not create it again.
  const created = broken(model, change);
  const stopped = notReady(model, change).filter((ordinal) => created.includes(ordinal) || running.includes(ordinal));
  edit(model);
  settle(model, { isRefused: false });
  return { notReady: stopped, afterRevert: broken(model, change) };
}

/** Existing pods that are not ready. Pods that wait for them do not exist yet, so they are not broken. */
const broken = (model: Simulation, change: ControllerInput): number[] =>
  notReady(model, change).filter((ordinal) => !isGone(model, model.row, model.slots.indexOf(ordinal)));

const isGone = (model: Simulation, row: Int32Array, i: number): boolean => valueOf(model, row, f.phase(i)) === f.ABSENT;

const valueOf = ({ layout }: Model, row: Int32Array, field: number): number => fieldOf(layout, row, 0, field);

const hasClaim = (model: Simulation, row: Int32Array, i: number): boolean =>
  model.problem.claims > 0 && valueOf(model, row, f.claim(i * model.problem.claims)) !== f.CLAIM_ABSENT;

const notReady = (model: Simulation, { after: { replicas } }: ControllerInput): number[] =>
  model.slots.slice(0, replicas).filter((_, i) => valueOf(model, model.row, f.ready(i)) === 0);

/** The edits by which the user makes the change, all at once. */
const editsOf = ({ after, problem, rolls }: ControllerInput): Edit[] => [
  { kind: EDIT_WHEN_DELETED, argument: Number(problem.whenDeletedDelete) },
  { kind: EDIT_WHEN_SCALED, argument: Number(problem.whenScaledDelete) },
  { kind: EDIT_REPLICAS, argument: after.replicas },
  ...(rolls ? [{ kind: EDIT_TEMPLATE, argument: 1 }] : []),
];

/** The state right after the change: the pods and claims of the old set, and the spec of the new one. */
function startOf(change: ControllerInput, edits: readonly Edit[], brokenTemplates: number): Simulation {
  const slots = modelOrdinals(change);
  const { before, problem: newProblem } = change;
  const problem: Problem = {
    ...newProblem,
    slots: slots.length,
    partition: Math.min(newProblem.partition, slots.length),
    replicas: slots.length,
    whenScaledDelete: before?.whenScaledDelete ?? newProblem.whenScaledDelete,
    whenDeletedDelete: before?.whenDeletedDelete ?? newProblem.whenDeletedDelete,
    templates: 2,
    brokenTemplates,
    edits,
    faults: 0,
    readiness: READY_SELF,
    settled: true,
    staleCaches: false,
    staleClaims: false,
    workQueue: true,
    nodes: false,
    placement: ANYWHERE,
  };
  const posed = modelOf(problem);
  const [row] = startsOf(posed);
  const model = { ...posed, slots, row };
  vacate(model, change);
  for (let made = editsOf(change).length; made > 0; made--) edit(model);
  return model;
}

/** Removes the pods and claims that the old set does not have. */
function vacate(model: Simulation, { before, claimed }: ControllerInput): void {
  const existing = before === undefined ? [] : ordinalsOf(before);
  const { claims } = model.problem;
  model.row = rowAfter(model, model.row, () => {
    model.slots.forEach((ordinal, i) => {
      if (existing.includes(ordinal)) return;
      removePod(i);
      for (let k = i * claims; k < (i + 1) * claims && !claimed.includes(ordinal); k++) removeClaim(k);
    });
    put(f.CURRENT_REPLICAS, existing.length);
  });
}

/** Makes the next edit of the script, before anything else happens. */
function edit(model: Simulation): void {
  const isEdit = (label: number): boolean => actorOf(label) === USER;
  model.row = nextRow(model, isEdit)?.row ?? model.row;
}

/** Takes steps until none is left. If the API server refuses the pods, the run ends after the first one. */
function settle(
  model: Simulation,
  { isRefused, room = Infinity, unplaced = [] }: Pick<ControllerInput, 'isRefused' | 'room' | 'unplaced'>,
): Pick<Run, 'deleted' | 'created'> {
  const deleted: number[] = [];
  const created: number[] = [];
  const isPending = (label: number): boolean =>
    [SCHEDULER, KUBELET_START].includes(actorOf(label)) && unplaced.includes(model.slots[objectOf(label)]);
  for (let steps = 0, hasFailed = false; steps < MAX_STEPS; steps++) {
    // A sync that changes nothing has failed. It is retried once something else has changed.
    const next = nextRow(
      model,
      (label) => isFair(actorOf(label)) && !isPending(label) && !(hasFailed && actorOf(label) === CONTROLLER),
    );
    if (next === undefined) break;
    const { row, slots } = model;
    const isGoing = (at: Int32Array, i: number): boolean =>
      isGone(model, at, i) || valueOf(model, at, f.deleting(i)) === 1;
    deleted.push(...slots.filter((_, i) => !isGoing(row, i) && isGoing(next.row, i)).reverse());
    const made = slots.filter((_, i) => isGone(model, row, i) && !isGone(model, next.row, i));
    if (made.length > 0 && slots.filter((_, i) => !isGone(model, next.row, i)).length > room) break;
    hasFailed = next.actor === CONTROLLER && isSameRow(next.row, row);
    model.row = next.row;
    if (isRefused && made.length > 0) break;
    created.push(...made);
  }
  return { deleted, created };
}

/** The next step on the ordinary schedule, among the possible ones. */
function nextRow(
  model: Simulation,
  mayHappen: (label: number) => boolean,
): { readonly row: Int32Array; readonly actor: number } | undefined {
  const { row, layout } = model;
  const next = nextOnSchedule(model, row, mayHappen);
  if (next < 0) return undefined;
  return {
    row: successorRows().slice(next * layout.words, (next + 1) * layout.words),
    actor: actorOf(successorLabels()[next]),
  };
}
