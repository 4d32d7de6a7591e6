import type { Problem } from '../../cluster/problem';
import type { Capacity } from '../../environment/placement/capacity';
import { type Subject, subjectWith } from '../../subject';
import { type Refutation, counterexampleOf, diagnosticOf, explanationOf } from '../counterexample';
import type { RunQuery } from '../question';
import { subjectOfCutoff } from '../question/cutoffs';
import { SCENARIOS } from '../question/scenarios';
import { exactWindow } from '../question/window';
import type { Accepted, Cell, RefutedByRun, RefutedCell, Verdict } from '../report';
import type { Run } from '../search/run';

/** A decision that holds for all sets of a kind. */
export interface SharedCell {
  readonly cell: Exclude<Cell, RefutedCell>;
  /** The explored problem. Absent for a proof about one ordinal of every set, and if nothing was explored. */
  readonly problem?: Problem;
  /** The nodes, if they were counted and the problem has only a few of them. */
  readonly capacity?: Capacity;
}

/** A refutation without the names of a set: message, location and counterexample differ from set to set. */
export interface UnrenderedRefutation {
  readonly cell: Omit<RefutedByRun, 'severity' | 'counterexample' | 'diagnostic' | 'everySet' | keyof Accepted>;
  readonly refutation: Refutation;
  /** The guarantee is still proved for every replica count as long as the set is not scaled. */
  readonly holdsUnscaled?: true;
}

/** The decision about one guarantee in one scenario. */
export type Decision = SharedCell | UnrenderedRefutation;

/** An explored question with its answer and the evidence, for certificates. */
export interface Answer extends Pick<SharedCell, 'capacity'> {
  readonly guarantee: string;
  readonly scenario: string;
  readonly verdict: Verdict;
  readonly problem: Problem;
  /** The run that refutes the guarantee. */
  readonly run?: Run;
}

/** The answer behind a decision; none without an explored problem. */
export function answersIn(decision: Decision): Answer[] {
  const { guarantee, scenario, verdict } = decision.cell;
  if ('refutation' in decision) {
    return [{ guarantee, scenario, verdict, problem: decision.refutation.problem, run: decision.refutation.run }];
  }
  const { problem, capacity } = decision;
  return problem === undefined ? [] : [{ guarantee, scenario, verdict, problem, capacity }];
}

/** Renders a decision for one set of its kind: the finding names the set and a location in its manifest. */
export function renderCell(subject: Subject, decision: Decision, { scenarios }: Pick<RunQuery, 'scenarios'>): Cell {
  if (!('refutation' in decision)) return decision.cell;
  const { refutation, cell } = decision;
  const { guarantee, scenario, faults, fewerReplicas } = refutation;
  const explored = fewerReplicas === undefined ? subject : subjectWith(subject, fewerReplicas);
  const explanation = explanationOf(explored, refutation);
  return {
    ...cell,
    severity: explanation.severity,
    // A scenario requested by name also reports limits that every set has.
    ...(explanation.everySet && scenarios.length === SCENARIOS.length ? { everySet: true } : {}),
    counterexample: counterexampleOf(explored, refutation, () =>
      scenario === undefined ? exactWindow(subject, guarantee)!.subject : subjectOfCutoff(explored, scenario, faults),
    ),
    diagnostic: diagnosticOf(subject, guarantee.id, explanation),
  };
}
