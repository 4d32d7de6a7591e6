/**
 * Compares plans with recorded changes of data outside StatefulSets. Each line of `truth.jsonl` also says what a right
 * answer is, so this compares what users see: the exit code, and the names in the text.
 */
import { refusalsIn } from './kubectl-errors';
import type { Compare } from './plan-comparison';
import type { Plan } from '../src/plan';
import { planText } from '../src/report/plan/text';

export interface WorkloadTruth {
  readonly id: string;
  readonly version: string;
  readonly error: string | null;
  /** The names of all refused objects, if `error` was cut. */
  readonly refused?: readonly string[];
  readonly expect: {
    readonly exit?: number;
    /** The text has to have one name of each list. */
    readonly names?: readonly (readonly string[])[];
    readonly why: string;
  };
}

export function compareWorkloads({ error, refused, expect }: WorkloadTruth, ours: Plan, compare: Compare): void {
  compare('refused', distinct(refused ?? refusalsIn(error ?? '').map(({ name }) => name)), refusedHere(ours));
  if (expect.exit === undefined) return;
  compare(`exit code (${expect.why})`, expect.exit, ours.exitCode);
  const text = planText(ours);
  const missing = (expect.names ?? []).filter((names) => !names.some((name) => text.includes(name)));
  compare('names in the text', missing, []);
}

const distinct = (names: readonly string[]): string[] => [...new Set(names)].sort();

/** The recorder applied with `--validate=ignore`, so objects with unknown fields do not count. */
const refusedHere = ({ sets, objects }: Plan): string[] =>
  distinct(
    [...sets, ...objects].flatMap(({ name, outcome, errors }) =>
      outcome === 'refused' && errors.some(({ reason }) => reason !== 'BadRequest') ? [name] : [],
    ),
  );
