/**
 * Finds the steps that repair a set. Each round takes the pod that the set waits for, makes the one edit that its cause
 * justifies, and follows every order of events after it. So no step touches a pod that is not in the way.
 */
import { awaitedPod, fieldReader, isInDoubt, isLeftBehind } from './awaited-pod';
import type { Edit } from './edits';
import {
  allAtOnce,
  deletionOf,
  pauseRollout,
  resumeRollout,
  undoRollout,
  wakeController,
  withPartition,
  withRemedy,
} from './edits';
import type { Future, Situation } from './future';
import { futureOf, proofOf } from './future';
import type { Step } from '../../advice/step';
import * as f from '../../cluster/fields';
import { READY_SELF } from '../../cluster/problem';
import { objectName } from '../../manifest/metadata';
import { restartsText, waitFor, revertWarnings } from '../causes/advice';
import type { LiveSet } from '../live/set';
import type { Findings } from '../report';

/** Whether a state is as the user wants it. */
export type Goal = (row: Int32Array) => boolean;

export type Repair = Required<Pick<Findings, 'why' | 'steps' | 'proof'>>;

/** An edit, and how the set continues after it. */
interface Round {
  readonly edit: Edit;
  readonly future: Future;
  /** The set at rest again. */
  readonly after: Situation;
}

function roundOf(before: Situation, edit: Edit, rounds: readonly Round[]): Round {
  const edited = edit.apply(before);
  // If one future had too many orders, the next ones have too.
  const future = futureOf(edited, rounds.at(-1)?.future.isExhaustive === false);
  return { edit, future, after: { ...edited, rows: future.ends } };
}

const keyOf = ({ rows, causes, model }: Situation): string =>
  JSON.stringify([rows.map((row) => row.join()), causes.map(({ blocked }) => blocked), model.problem.parallel]);

/** The steps that bring a set at rest to the goal, or as far as its causes are known. */
export function repairFrom(set: LiveSet, start: Situation, future: Future, isGoal: Goal): Repair {
  const rounds: Round[] = [];
  const seen = new Set<string>();
  let situation = start;
  let isPaused = false;
  const warnings: string[] = [];
  const take = (round: Round): void => {
    rounds.push(round);
    situation = round.after;
  };
  for (let row = openRow(start, isGoal); row !== undefined; row = openRow(situation, isGoal)) {
    seen.add(keyOf(situation));
    const edit = nextEdit(set, situation, row);
    // The pods that have just got the fix may be all that the next pod waits for.
    if (edit?.undoes && rounds.some((earlier) => earlier.edit.bringsFix)) break;
    const round = edit && roundOf(situation, edit, rounds);
    if (round === undefined || seen.has(keyOf(round.after))) break;
    const isRisky = edit!.changes === 'template' && losesMajority(situation, row, round.future);
    // An operator would end the pause.
    const mustPause = isRisky && set.workload.operator === undefined;
    if (isRisky && !mustPause) {
      warnings.push('a new template stops a ready pod while this one is down, so the majority is lost for a while');
    }
    take(mustPause ? roundOf(situation, pauseRollout(set), rounds) : round);
    isPaused ||= mustPause;
  }
  const open = openRow(situation, isGoal);
  const look = open && awaitedPod(situation, open)?.cause?.look;
  if (isPaused) take(roundOf(situation, resumeRollout(set), rounds));
  // Several edits can begin with the same look.
  const steps = [...new Set([...stepsOf(set, start, rounds), ...(look === undefined ? [] : [look])])];
  const proof = proofOf(future, ...rounds.map((round) => round.future));
  const isProved =
    open === undefined && proof.everyOrder && rounds.every(({ edit }) => edit.isExact) && works(set, situation);
  return {
    why: [
      ...warnings,
      ...lostData(situation, rounds),
      ...(rounds.some(({ edit }) => edit.changes) ? revertWarnings(set.workload) : []),
    ],
    steps,
    proof: { ...proof, ...(isProved && { repairs: true }) },
  };
}

const openRow = ({ rows }: Situation, isGoal: Goal): Int32Array | undefined => rows.find((row) => !isGoal(row));

/** The model lets every pod start that has no cause. That is known only of a template with a ready pod. */
function works({ pods }: LiveSet, situation: Situation): boolean {
  const template = situation.model.revisions[fieldReader(situation, situation.rows[0])(f.TEMPLATE)];
  return pods.some(({ isReady, revision }) => isReady && revision === template);
}

function lostData({ model }: Situation, rounds: readonly Round[]): string[] {
  const pods = [...new Set(rounds.flatMap(({ future }) => future.lostClaims))].map((slot) => model.pods[slot]);
  if (pods.length === 0) return [];
  return [`when the StatefulSet goes on, it deletes the PVCs of ${pods.join(', ')}, as whenScaled asks`];
}

/** Undefined if the input does not show what to do about the awaited pod. */
function nextEdit(set: LiveSet, situation: Situation, row: Int32Array): Edit | undefined {
  const value = fieldReader(situation, row);
  const awaited = awaitedPod(situation, row);
  if (awaited === undefined) return undefined;
  const { slot, cause } = awaited;
  const isSurplus = slot >= value(f.REPLICAS) && value(f.deleting(slot)) === 0 && value(f.ready(slot)) === 0;
  if (isSurplus) return deletionOf(set, situation, row, slot);
  if (isLeftBehind(value, awaited)) {
    const edit: Edit = { ...replacement(set, situation, row, slot), bringsFix: true };
    return isInDoubt(value, awaited) ? { ...edit, steps: [cause!.look!, ...edit.steps], isExact: undefined } : edit;
  }
  if (cause !== undefined) {
    const undo = cause.prefersUndo && undoRollout(set, situation, row, cause);
    return undo ?? (cause.remedy && withRemedy(cause, cause.remedy));
  }
  if (value(f.ready(slot)) === 1) {
    if (value(f.ON_DELETE) === 1) return deletionOf(set, situation, row, slot);
    return withPartition(
      set,
      0,
      restartsText({
        ...set.workload,
        pods: set.workload.pods.filter((pod) => situation.model.pods.indexOf(objectName(pod)) < value(f.PARTITION)),
      }),
    );
  }
  if (value(f.phase(slot)) !== f.RUNNING) return value(f.QUEUED) === 0 ? wakeController(set) : undefined;
  const { parallel, readiness } = situation.model.problem;
  return parallel || readiness === READY_SELF ? undefined : allAtOnce(set);
}

/** Deletes a pod that has a broken template, unless the controller would create it from that template again. */
function replacement(set: LiveSet, situation: Situation, row: Int32Array, slot: number): Edit {
  const value = fieldReader(situation, row);
  // stateful_set_utils.go:newVersionedStatefulSetPod. After a deletion, currentReplicas counts the other pods only.
  const others = situation.model.pods.filter(
    (_, i) => i !== slot && value(f.phase(i)) !== f.ABSENT && value(f.revision(i)) === value(f.CURRENT_REVISION),
  );
  const below = value(f.NO_ROLLING_UPDATE_BLOCK) === 1 ? others.length : value(f.PARTITION);
  if (value(f.ON_DELETE) === 1 || slot >= below || value(f.CURRENT_REVISION) === value(f.TEMPLATE)) {
    return deletionOf(set, situation, row, slot);
  }
  const cost = `or ${situation.model.pods[slot]} would come back with the old template`;
  return withPartition(set, Math.min(slot, value(f.PARTITION)), cost);
}

function readyIn(situation: Situation, row: Int32Array): number {
  const value = fieldReader(situation, row);
  return situation.model.pods.filter((_, i) => value(f.ready(i)) === 1).length;
}

/** Whether fewer than a majority are ready at some time, or none of a pair, although enough are ready now. */
function losesMajority(situation: Situation, row: Int32Array, { leastReady }: Future): boolean {
  const value = fieldReader(situation, row);
  const replicas = value(f.REPLICAS);
  const needed = replicas > 2 ? Math.floor(replicas / 2) + 1 : replicas - 1;
  return value(f.ON_DELETE) === 0 && readyIn(situation, row) >= needed && leastReady < needed;
}

/** After a deletion, the next step waits for the new pod, unless that needs the next step to become ready. */
function stepsOf(set: LiveSet, start: Situation, rounds: readonly Round[]): Step[] {
  return rounds.flatMap(({ edit, future, after }, index) => {
    const ready = Math.min(...after.rows.map((row) => readyIn(after, row)));
    const before = rounds[index - 1]?.after ?? start;
    const isBack = ready > Math.min(future.leastReady, readyIn(before, before.rows[0]));
    return edit.deletes && isBack && index + 1 < rounds.length
      ? [...edit.steps, waitFor(set.workload, ready)]
      : edit.steps;
  });
}

/** Restarts ready pods one after the other. No steps if the set would not be whole again after one of them. */
export function restartsOf(
  set: LiveSet,
  start: Situation,
  future: Future,
  pods: readonly string[],
  isGoal: Goal,
): Repair {
  const rounds: Round[] = [];
  for (const name of pods) {
    const before = rounds.at(-1)?.after ?? start;
    rounds.push(roundOf(before, deletionOf(set, before, before.rows[0], before.model.pods.indexOf(name)), rounds));
  }
  const isWhole = rounds.every(({ after }) => after.rows.every(isGoal));
  return {
    why: [],
    steps: isWhole ? stepsOf(set, start, rounds) : [],
    proof: proofOf(future, ...rounds.map((round) => round.future)),
  };
}
