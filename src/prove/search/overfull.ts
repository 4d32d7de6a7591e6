import { causeIn } from './causes';
import { isConvergedRow } from './converged';
import { type Outcome, UNEXPLORED } from './outcome';
import { type Step, startsOf, stepsFrom } from './walk';
import { actorOf, isFair } from '../../cluster/label';
import { modelOf } from '../../cluster/model';
import type { Problem } from '../../cluster/problem';

/**
 * Gives each pod the first node that takes it, until one finds none. Where counting decides how many pods fit, every
 * run stops after as many, so this one is a shortest counterexample.
 *
 * @param problem has only the steps of placing
 * @returns undefined if all pods find a node
 */
export function placeUntilStuck(problem: Problem): Outcome | undefined {
  const model = modelOf(problem);
  const [first] = startsOf(model);
  const next = (row: Int32Array): Step | undefined => stepsFrom(model, row).find(({ label }) => isFair(actorOf(label)));
  const steps: Step[] = [];
  for (let step = next(first); step !== undefined; step = next(step.row)) steps.push(step);
  const last = steps.at(-1)?.row ?? first;
  if (isConvergedRow(model, last, 0)) return undefined;
  const { length } = steps;
  return {
    ...UNEXPLORED,
    exploration: { states: length + 1, transitions: length, depth: length, frontier: 0, reduced: true },
    stuck: new Map([[causeIn(model, last, 0), { first, steps }]]),
  };
}
