/**
 * Proves that the guarantees which both versions of a set have also hold during the change. To the model, the change is
 * one more edit of the user (cluster/user.ts). There are two scenarios: the change at any moment of the old set's last
 * rollout, and the change of a settled set with its revert at any moment. If the API server refuses the change, the
 * only scenario is that the set is deleted without its pods and created again.
 */
import {
  CASCADE_ORPHAN,
  type Edit,
  EDIT_CREATE_SET,
  EDIT_DELETE_SET,
  EDIT_ON_DELETE,
  EDIT_PARTITION,
  EDIT_REPLICAS,
  EDIT_TEMPLATE,
  EDIT_TOGETHER,
  EDIT_WHEN_DELETED,
  EDIT_WHEN_SCALED,
  type EditKind,
  type Problem,
} from '../../cluster/problem';
import type { Stated } from '../../manifest/stated';
import type { RunQuery } from '../../prove/question';
import { promisedOf } from '../../prove/question/guarantees';
import type { Scenario } from '../../prove/question/scenarios';
import type { Cell } from '../../prove/report';
import { type Decision, renderCell } from '../../prove/verdict/decision';
import type { Explorations } from '../../prove/verdict/explorations';
import { exploreScenario } from '../../prove/verdict/explored';
import { scenarioCells } from '../../prove/verdict/scenario-cells';
import { SetExplorer } from '../../prove/verdict/set-explorer';
import { type Subject, subjectWith } from '../../subject';

/** Search budget for each scenario, about one second. */
const MAX_STATES = 250_000;

/** Larger sets are explored with this many ordinals. */
const MAX_ORDINALS = 3;

const edit = (kind: EditKind, argument: number): Edit => ({ kind, argument });

type Spec = Pick<Problem, 'replicas' | 'partition' | 'onDelete' | 'whenScaledDelete' | 'whenDeletedDelete'>;

/** The edits of one `kubectl apply`: the fields that differ, and the template with this number. */
function applyEdits(from: Spec, to: Spec, template: number): Edit[] {
  const fields: readonly (readonly [kind: EditKind, of: (spec: Spec) => number])[] = [
    [EDIT_PARTITION, ({ partition }) => partition],
    [EDIT_ON_DELETE, ({ onDelete }) => Number(onDelete)],
    [EDIT_WHEN_SCALED, ({ whenScaledDelete }) => Number(whenScaledDelete)],
    [EDIT_WHEN_DELETED, ({ whenDeletedDelete }) => Number(whenDeletedDelete)],
    [EDIT_REPLICAS, ({ replicas }) => replicas],
  ];
  const edits = [
    ...fields.filter(([, of]) => of(from) !== of(to)).map(([kind, of]) => edit(kind, of(to))),
    edit(EDIT_TEMPLATE, template),
  ];
  return [edit(EDIT_TOGETHER, edits.length), ...edits];
}

function specOf({ problem }: Subject, replicas: number): Spec {
  const { partition, onDelete, whenScaledDelete, whenDeletedDelete } = problem;
  return { replicas, partition: Math.min(partition, replicas), onDelete, whenScaledDelete, whenDeletedDelete };
}

/** Reduces large numbers of replicas, and keeps whether the set grows, shrinks or stays as it is. */
function reducedReplicas(before: number, after: number): readonly [old: number, new: number] {
  if (Math.max(before, after) <= MAX_ORDINALS) return [before, after];
  const less = MAX_ORDINALS - 1;
  if (before === after) return [MAX_ORDINALS, MAX_ORDINALS];
  return before < after ? [Math.min(before, less), MAX_ORDINALS] : [MAX_ORDINALS, Math.min(after, less)];
}

const CONVERGES = 'rollout/converges';

/** A rollout of template 1. The initial pods have template 0. */
const ROLLED_OUT = edit(EDIT_TEMPLATE, 1);

const startFrom = (before: Spec, slots: number): Partial<Problem> => ({
  ...before,
  slots,
  settled: true,
  templates: 3,
});

/** Scenarios of a change that the API server accepts. */
function applyAndRevert(before: Spec, after: Spec, rolls: boolean): Scenario[] {
  const start = startFrom(before, Math.max(before.replicas, after.replicas));
  return [
    {
      name: 'change',
      title: 'the change is applied at any moment of the last rollout',
      converges: CONVERGES,
      change: () => ({ ...start, edits: [ROLLED_OUT, ...applyEdits(before, after, rolls ? 2 : 1)] }),
    },
    {
      name: 'change-and-back',
      title: 'the change is applied, and taken back at any moment',
      converges: CONVERGES,
      change: () => ({
        ...start,
        edits: [...applyEdits(before, after, rolls ? 1 : 0), ...applyEdits(after, before, 0)],
      }),
    },
  ];
}

/** The scenario of a refused change: the set is deleted without its pods, and the new one is created. */
function recreation(before: Spec, after: Spec, rolls: boolean): Scenario[] {
  const [, ...edits] = applyEdits(before, after, rolls ? 1 : 0);
  const made = [edit(EDIT_TOGETHER, edits.length + 1), ...edits, edit(EDIT_CREATE_SET, 0)];
  return [
    {
      name: 'recipe',
      title: 'the StatefulSet is deleted without its pods, and the new one created at any moment',
      converges: CONVERGES,
      change: () => ({
        ...startFrom(before, Math.max(before.replicas, after.replicas)),
        edits: [edit(EDIT_DELETE_SET, CASCADE_ORPHAN), ...made],
      }),
    },
  ];
}

/** An ordinary rollout of one version. A guarantee that breaks here too is not broken by this change. */
const ordinaryRollout = (spec: Spec): Scenario => ({
  name: 'alone',
  title: 'a new template is rolled out',
  converges: CONVERGES,
  change: () => ({ ...startFrom(spec, spec.replicas), edits: [ROLLED_OUT] }),
});

const ordinaryScaleDown = (spec: Spec, replicas: number): Scenario => ({
  name: 'alone',
  title: 'replicas are removed',
  change: () => ({ ...startFrom(spec, spec.replicas), templates: 1, edits: [edit(EDIT_REPLICAS, replicas)] }),
});

export interface Sides {
  readonly before: Subject;
  readonly after: Subject;
  /** Whether the templates differ. */
  readonly rolls: boolean;
  /** The API server refuses the update, so the set has to be deleted and created again. */
  readonly isRefused: boolean;
}

export interface Transition {
  /** The proofs, and the refutations that the change itself causes. */
  readonly verdicts: readonly Cell[];
  /** The refutations of any rollout of the new set, if the change is one. */
  readonly ofAnyRollout: readonly Cell[];
  /** The same for a scale-down. */
  readonly ofAnyScaleDown: readonly Cell[];
}

export const NO_TRANSITION: Transition = { verdicts: [], ofAnyRollout: [], ofAnyScaleDown: [] };

/** @param explorations shared by the whole plan, because similar sets have the same scenarios */
export function proveTransition({ before, after, rolls, isRefused }: Sides, explorations: Explorations): Transition {
  const [oldCount, newCount] = reducedReplicas(before.replicas, after.replicas);
  const oldSpec = specOf(before, oldCount);
  const newSpec = specOf(after, newCount);
  const set = subjectWith(after, Math.max(oldCount, newCount));
  const kept = promisedOf(before).map(({ id }) => id);
  const query: RunQuery = {
    scenarios: [],
    guarantees: promisedOf(set).flatMap(({ id }) => (kept.includes(id) ? [id] : [])),
    faults: 1,
    maxStates: MAX_STATES,
    reduces: true,
  };
  const explorer = new SetExplorer(query, set, explorations);
  const decide = (scenario: Scenario): Decision[] =>
    scenarioCells(scenario, exploreScenario(set, scenario, explorer), set, explorer);
  const decided = (isRefused ? recreation : applyAndRevert)(oldSpec, newSpec, rolls).flatMap(decide);
  const isRefuted = ({ cell: { verdict } }: Decision): boolean => verdict === 'REFUTED';
  const ordinary = decided.some(isRefuted) ? [oldSpec, newSpec].map(ordinaryRollout) : [];
  const brokenAnyway = ordinary
    .flatMap(decide)
    .filter(isRefuted)
    .map(({ cell: { guarantee } }) => guarantee);
  const isCausedByChange = (decision: Decision): boolean =>
    !isRefuted(decision) || !brokenAnyway.includes(decision.cell.guarantee);
  const render = (decision: Decision): Cell => renderCell(set, decision, query);
  const standingIn = (scenario: Scenario): Cell[] => {
    if (brokenAnyway.length === 0) return [];
    return decide(scenario)
      .filter((decision) => !isCausedByChange(decision))
      .map(render);
  };
  // A majority is counted among all ordinals of the exploration.
  const whole = specOf(after, set.replicas);
  return {
    verdicts: decided.filter(isCausedByChange).map(render),
    ofAnyRollout: rolls ? standingIn(ordinaryRollout(whole)) : [],
    ofAnyScaleDown: newCount < oldCount && newCount > 0 ? standingIn(ordinaryScaleDown(whole, newCount)) : [],
  };
}

/** The last step of a run in which the change of a settled set breaks a stated guarantee. Undefined if there is none. */
export function endingOfChange(
  { id, pods }: Stated,
  { before, after, rolls }: Omit<Sides, 'isRefused'>,
  explorations: Explorations,
): string | undefined {
  const [from, to] = [before, after].map((side) => specOf(side, side.replicas));
  const set = subjectWith(after, Math.max(from.replicas, to.replicas));
  const scenario: Scenario = {
    name: 'change',
    title: 'the change is applied',
    tests: [id],
    isExact: true,
    change: () => ({ ...startFrom(from, set.replicas), statedPods: pods, edits: applyEdits(from, to, Number(rolls)) }),
  };
  const query = { scenarios: [], guarantees: [id], faults: 1, maxStates: MAX_STATES, reduces: true };
  const explorer = new SetExplorer(query, set, explorations);
  const refuted = scenarioCells(scenario, exploreScenario(set, scenario, explorer), set, explorer).find(
    ({ cell }) => cell.verdict === 'REFUTED',
  );
  return refuted && renderCell(set, refuted, query).counterexample!.ending;
}
