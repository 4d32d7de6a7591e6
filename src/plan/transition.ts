/**
 * Proves that the guarantees which both versions of a set have also hold during the change. To the model, the change is
 * one more edit of the user (cluster/user.ts). There are two scenarios: the change at any moment of the old set's last
 * rollout, and the change of a settled set with its revert at any moment. If the API server refuses the change, the
 * only scenario is that the set is deleted without its pods and created again.
 */
import type { Edit, EditKind, Problem } from '../cluster/problem';
import {
  CASCADE_ORPHAN,
  EDIT_CREATE_SET,
  EDIT_DELETE_SET,
  EDIT_ON_DELETE,
  EDIT_PARTITION,
  EDIT_REPLICAS,
  EDIT_TEMPLATE,
  EDIT_TOGETHER,
  EDIT_WHEN_DELETED,
  EDIT_WHEN_SCALED,
} from '../cluster/problem';
import type { RunQuery } from '../prove/question';
import { promisedOf } from '../prove/question/guarantees';
import type { Scenario } from '../prove/question/scenarios';
import type { Cell } from '../prove/report';
import { type Decision, renderCell } from '../prove/verdict/decision';
import type { Explorations } from '../prove/verdict/explorations';
import { exploreScenario, scenarioCells } from '../prove/verdict/scenario-cells';
import { SetExplorer } from '../prove/verdict/set-explorer';
import { subjectWith } from '../subject';
import type { Subject } from '../subject';

/** Search budget for each scenario, about one second. */
const MOST_STATES = 250_000;

/** Larger sets are explored with this many ordinals. */
const MOST_ORDINALS = 3;

const edit = (kind: EditKind, argument: number): Edit => ({ kind, argument });

type Spec = Pick<Problem, 'replicas' | 'partition' | 'onDelete' | 'whenScaledDelete' | 'whenDeletedDelete'>;

/** The edits of one `kubectl apply`: the fields that differ, and the template with this number. */
function applied(from: Spec, to: Spec, template: number): Edit[] {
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
function reducedReplicas(old: number, wanted: number): readonly [old: number, new: number] {
  if (Math.max(old, wanted) <= MOST_ORDINALS) return [old, wanted];
  const less = MOST_ORDINALS - 1;
  if (old === wanted) return [MOST_ORDINALS, MOST_ORDINALS];
  return old < wanted ? [Math.min(old, less), MOST_ORDINALS] : [MOST_ORDINALS, Math.min(wanted, less)];
}

const CONVERGES = 'rollout/converges';

/** A rollout of template 1. The initial pods have template 0. */
const ROLLED_OUT = edit(EDIT_TEMPLATE, 1);

const startFrom = (old: Spec, slots: number): Partial<Problem> => ({ ...old, slots, settled: true, templates: 3 });

/** Scenarios of a change that the API server accepts. */
function applyAndRevert(old: Spec, wanted: Spec, rolls: boolean): Scenario[] {
  const start = startFrom(old, Math.max(old.replicas, wanted.replicas));
  return [
    {
      name: 'change',
      title: 'the change is applied at any moment of the last rollout',
      converges: CONVERGES,
      change: () => ({ ...start, edits: [ROLLED_OUT, ...applied(old, wanted, rolls ? 2 : 1)] }),
    },
    {
      name: 'change-and-back',
      title: 'the change is applied, and taken back at any moment',
      converges: CONVERGES,
      change: () => ({ ...start, edits: [...applied(old, wanted, rolls ? 1 : 0), ...applied(wanted, old, 0)] }),
    },
  ];
}

/** The scenario of a refused change: the set is deleted without its pods, and the new one is created. */
function recreation(old: Spec, wanted: Spec, rolls: boolean): Scenario[] {
  const [, ...edits] = applied(old, wanted, rolls ? 1 : 0);
  const made = [edit(EDIT_TOGETHER, edits.length + 1), ...edits, edit(EDIT_CREATE_SET, 0)];
  return [
    {
      name: 'recipe',
      title: 'the set is deleted without its pods, and the new one created at any moment',
      converges: CONVERGES,
      change: () => ({
        ...startFrom(old, Math.max(old.replicas, wanted.replicas)),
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

export interface Sides {
  readonly old: Subject;
  readonly new: Subject;
  /** Whether the templates differ. */
  readonly rolls: boolean;
  /** The API server refuses the update, so the set has to be deleted and created again. */
  readonly isRefused: boolean;
}

/** @param explorations shared by the whole plan, because similar sets have the same scenarios */
export function transitionVerdicts({ old, new: wanted, rolls, isRefused }: Sides, explorations: Explorations): Cell[] {
  const [before, after] = reducedReplicas(old.replicas, wanted.replicas);
  const [oldSpec, newSpec] = [specOf(old, before), specOf(wanted, after)];
  const set = subjectWith(wanted, Math.max(before, after));
  const kept = promisedOf(old).map(({ id }) => id);
  const query: RunQuery = {
    scenarios: [],
    guarantees: promisedOf(set).flatMap(({ id }) => (kept.includes(id) ? [id] : [])),
    faults: 1,
    maxStates: MOST_STATES,
    reduces: true,
  };
  const explorer = new SetExplorer(query, set, explorations);
  const decide = (scenario: Scenario): Decision[] =>
    scenarioCells(scenario, exploreScenario(set, scenario, explorer), set, explorer);
  const decided = (isRefused ? recreation : applyAndRevert)(oldSpec, newSpec, rolls).flatMap(decide);
  const isRefuted = ({ cell: { verdict } }: Decision): boolean => verdict === 'REFUTED';
  const ordinary = decided.some(isRefuted) ? [oldSpec, newSpec].map(ordinaryRollout) : [];
  const anyway = ordinary
    .flatMap(decide)
    .filter(isRefuted)
    .map(({ cell: { guarantee } }) => guarantee);
  const isOurs = (each: Decision): boolean => !isRefuted(each) || !anyway.includes(each.cell.guarantee);
  return decided.filter(isOurs).map((each) => renderCell(set, each, query));
}
