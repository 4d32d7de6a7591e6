import { withFewestOrdinals } from './fewest-ordinals';
import { type Aim, type Goal, runFor, startAt } from './goal';
import { inOrder } from './in-order';
import { modelOf } from '../../../cluster/model';
import type { Problem } from '../../../cluster/problem';
import type { Recall } from '../../question/explorer';
import { shapeOf, shapeText } from '../../question/shape';
import { type Numbers, numbersOf, runOf } from '../../search/outcome';
import type { Run } from '../../search/run';

export type { Goal } from './goal';

/** Cached by run, which sets of the same shape share. */
const known = new WeakMap<Run, Run>();

const notCached: Recall = (_, make) => make();

/**
 * A run to the same goal in its most readable form: no unnecessary step, the fewest faults, then the fewest steps, then
 * the fewest and lowest ordinals, in the order of cause and effect. Every step is taken by the real step functions, so
 * it is a run of the model.
 */
export function minimised(problem: Problem, run: Run, goal: Goal, recall = notCached): Run {
  const done = known.get(run);
  if (done !== undefined) return done;
  const text = recall(keyOf(problem, run, goal), () => JSON.stringify(numbersOf(shortestOf(problem, run, goal))));
  const best = runOf(JSON.parse(text) as Numbers);
  known.set(run, best);
  return best;
}

/** Everything that the minimised run depends on. The labels of a run determine its rows. */
function keyOf(problem: Problem, { first, steps }: Run, goal: Goal): string {
  const [end, watched] = 'monitor' in goal ? [goal.monitor.guarantee, [goal.monitor.guarantee]] : [goal.cause, []];
  const shape = shapeText(shapeOf(problem, watched, 0));
  return `minimised ${end} ${first.join()} ${steps.map(({ label }) => label).join()} ${shape}`;
}

function shortestOf(problem: Problem, run: Run, goal: Goal): Run {
  const aim = { ...modelOf(problem), goal };
  const fewest = withFewestOrdinals(aim, leaveOut(aim, run));
  const ordered = inOrder(aim, fewest, 'monitor' in goal ? 1 : 0);
  // In the new order, an earlier step may reach the goal.
  return (
    runFor(
      aim,
      startAt(ordered.first),
      ordered.steps.map(({ label }) => label),
    ) ?? ordered
  );
}

/** Longer runs are not shortened by pairs: there would be too many. */
const MOST_STEPS_FOR_PAIRS = 30;

/** Sets of steps to leave out: half of them, a quarter ..., one, then any two. */
function* omissions(length: number): Generator<readonly number[]> {
  for (let size = length >>> 1; size > 0; size >>>= 1) {
    for (let start = 0; start + size <= length; start++) yield Array.from({ length: size }, (_, k) => start + k);
  }
  if (length > MOST_STEPS_FOR_PAIRS) return;
  for (let one = 0; one < length; one++) for (let other = one + 2; other < length; other++) yield [one, other];
}

function shortened(aim: Aim, { first, steps }: Run): Run | undefined {
  for (const left of omissions(steps.length)) {
    // The steps before are unchanged.
    const begun = { first, steps: steps.slice(0, left[0]) };
    const found = runFor(
      aim,
      begun,
      steps.slice(left[0]).flatMap(({ label }, at) => (left.includes(left[0] + at) ? [] : [label])),
    );
    if (found !== undefined) return found;
  }
  return undefined;
}

/** A run from which no step can be left out. */
export function leaveOut(aim: Aim, run: Run): Run {
  let best = run;
  for (let shorter = shortened(aim, best); shorter !== undefined; shorter = shortened(aim, best)) best = shorter;
  return best;
}
