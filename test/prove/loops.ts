import { actorOf, isFair, takerOf } from '../../src/cluster/label';
import { modelOf } from '../../src/cluster/model';
import type { Problem } from '../../src/cluster/problem';
import { numbers } from '../../src/prove/certificate/numbers';
import { progressOf } from '../../src/prove/certificate/progress';
import { loopOf, writeRun } from '../../src/prove/certificate/runs';
import { hasCycle } from '../../src/prove/search/components';
import { explore } from '../../src/prove/search/explore';
import { isSameRow, startsOf, stepsFrom } from '../../src/prove/search/walk';
import { progressFlaw } from '../../src/verify/progress';
import { valuesAt } from '../../src/verify/steps';

/** The loop of a stuck run: whether its steps are possible, whether it returns to its start, and the actors that could act all the time but never do. */
export interface Loop {
  readonly steps: number;
  /** The steps of the loop in a certificate: for a run that ends stuck, and for one whose last step violates a guarantee. */
  readonly written: readonly number[];
  readonly isRun: boolean;
  readonly returnsToStart: boolean;
  readonly waiting: readonly number[];
}

/** The loops from the first state of a problem, and from the state after its first step. */
export function loopsOf(problem: Problem): Loop[] {
  const model = modelOf(problem);
  const [first] = startsOf(model);
  return [first, stepsFrom(model, first)[0].row].map((row) => loopFrom(problem, row));
}

function loopFrom(problem: Problem, first: Int32Array): Loop {
  const model = modelOf(problem);
  const loop = loopOf(problem, { first, steps: [] });
  const states = [first, ...loop.map(({ row }) => row)];
  const enabled = states.map(
    (row) =>
      new Set(
        stepsFrom(model, row)
          .map(({ label }) => label)
          .filter((label) => isFair(actorOf(label)))
          .map(takerOf),
      ),
  );
  return {
    steps: loop.length,
    written: ['boot/completes', 'order/create'].map(
      (guarantee) =>
        writeRun(
          { guarantee, scenario: 'bootstrap', verdict: 'REFUTED', problem, run: { first, steps: [] } },
          numbers(),
        ).loop,
    ),
    isRun: loop.every(({ label, row }, at) =>
      stepsFrom(model, states[at]).some((step) => step.label === label && isSameRow(step.row, row)),
    ),
    returnsToStart: isSameRow(states.at(-1)!, first),
    waiting: [...enabled[0]].filter(
      (taker) => enabled.every((takers) => takers.has(taker)) && !loop.some(({ label }) => takerOf(label) === taker),
    ),
  };
}

/** The checker's objections to the evidence that all runs of a problem end well; undefined without evidence. */
export function flawsIn(
  problem: Problem,
): { readonly hasCycle: boolean; readonly flaws: readonly string[] } | undefined {
  const search = explore(problem, [], { maxStates: 10_000, keepEdges: true });
  const progress = progressOf(search);
  if (progress === undefined) return undefined;
  const { layout, rows, states } = search;
  const rowAt = (state: number): Int32Array => rows.slice(state * layout.words, (state + 1) * layout.words);
  const all = Array.from({ length: states }, (_, state) => state);
  const known = new Map(all.map((state) => [rowAt(state).join(), state]));
  const ranked = { ranks: progress.ranks, helpers: progress.helpers.map((helper) => helper + 1) };
  const flaws = all.flatMap((state) => {
    const taken = stepsFrom(search, rowAt(state)).map(({ label, row }) => ({ label, to: known.get(row.join())! }));
    return progressFlaw(problem, ranked, state, valuesAt(layout, rows, state * layout.words), taken) ?? [];
  });
  return { hasCycle: hasCycle(search), flaws };
}
