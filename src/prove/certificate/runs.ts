import type { Numbers } from './numbers';
import { takerOf } from '../../cluster/label';
import { modelOf } from '../../cluster/model';
import type { Problem } from '../../cluster/problem';
import { EXPLORABLE } from '../question/guarantees';
import type { Run } from '../search/run';
import { type FairGraph, type FairStep, returningStates, fairGraphFrom } from '../search/stuck';
import type { Answer } from '../verdict/decision';

/** A shortest path from a state to a wanted one, through returning states. */
function pathTo(
  { steps }: FairGraph,
  inside: ReadonlySet<number>,
  from: number,
  isWanted: (state: number) => boolean,
): FairStep[] {
  const reachedBy = new Map<number, FairStep | undefined>([[from, undefined]]);
  for (const [state] of reachedBy) {
    if (isWanted(state)) {
      const taken: FairStep[] = [];
      for (let step = reachedBy.get(state); step !== undefined; step = reachedBy.get(step.from)) taken.unshift(step);
      return taken;
    }
    for (const step of steps[state]) if (inside.has(step.to) && !reachedBy.has(step.to)) reachedBy.set(step.to, step);
  }
  return [];
}

/**
 * The loop in which a stuck run stays forever without violating fairness. It begins at its last state, and every fair
 * actor takes a step or is disabled somewhere. Empty where no fair step is left.
 */
export function loopOf(problem: Problem, { first, steps: run }: Run): Run['steps'] {
  const graph = fairGraphFrom(modelOf(problem), run.at(-1)?.row ?? first)!;
  const inside = returningStates(graph);
  const loop: FairStep[] = [];
  const go = (steps: readonly FairStep[]): void => {
    loop.push(...steps);
  };
  const at = (): number => loop.at(-1)?.to ?? 0;
  for (const actor of new Set([...inside].flatMap((state) => graph.steps[state].map(({ label }) => takerOf(label))))) {
    const acts = (state: number): FairStep | undefined =>
      graph.steps[state].find((step) => takerOf(step.label) === actor && inside.has(step.to));
    const waits = [...inside].find((state) => !graph.steps[state].some((step) => takerOf(step.label) === actor));
    if (waits !== undefined) {
      go(pathTo(graph, inside, at(), (state) => state === waits));
    } else {
      go(pathTo(graph, inside, at(), (state) => acts(state) !== undefined));
      go([acts(at())!]);
    }
  }
  go(pathTo(graph, inside, at(), (state) => state === 0));
  return loop.map(({ to, label }) => ({ label, row: graph.rows[to] }));
}

/** Guarantees without a monitor are about how runs end. */
const isEnd = (id: string): boolean =>
  EXPLORABLE.some((guarantee) => guarantee.id === id && guarantee.monitor === undefined);

/**
 * Writes the run that refutes an answer: its first state, and for each step the label and the next state, as
 * differences to the previous one; for a stuck run also the loop in which it stays.
 */
export function writeRun(
  { problem, guarantee, run }: Answer,
  { write }: Numbers,
): { readonly steps: number; readonly loop: number } {
  const { first, steps } = run!;
  const loop = isEnd(guarantee) ? loopOf(problem, run!) : [];
  let before: Int32Array = new Int32Array(first.length);
  const writeRow = (row: Int32Array): void => {
    row.forEach((word, k) => write(word - before[k]));
    before = row;
  };
  writeRow(first);
  for (const { label, row } of [...steps, ...loop]) {
    write(label);
    writeRow(row);
  }
  return { steps: steps.length, loop: loop.length };
}
