import type { Run, Step } from './certificate';
import { ENDS, isImpossible, isReached } from './ends';
import { PROPERTIES } from './properties';
import { startsOf, stepsFrom, valuesAt } from './steps';
import { actorOf, isFair, takerOf } from '../cluster/label';
import { type Model, modelOf } from '../cluster/model';
import type { Problem } from '../cluster/problem';

const isSame = (a: Int32Array, b: Int32Array): boolean => a.every((word, k) => word === b[k]);

/** The objection if a run is not one of the model: its initial state and each step are checked. */
function flawOf(model: Model, { first, steps, loop }: Run): string | undefined {
  if (startsOf(model)?.some((start) => isSame(start, first)) !== true) {
    return 'its first state is not an initial state of the problem';
  }
  let at = first;
  for (const [number, { label, row }] of [...steps, ...loop].entries()) {
    if (!stepsFrom(model, at).some((step) => step.label === label && isSame(step.row, row))) {
      return `the model cannot take its step ${number}`;
    }
    at = row;
  }
  return undefined;
}

/** The fair actors that are enabled in a state. */
const enabledIn = (model: Model, row: Int32Array): Set<number> =>
  new Set(
    stepsFrom(model, row)
      .filter(({ label }) => isFair(actorOf(label)))
      .map(({ label }) => takerOf(label)),
  );

/**
 * Whether a run can repeat this loop forever without violating fairness: every actor that is always enabled takes a
 * step. An empty loop is a state where none is enabled.
 */
function isFairLoop(model: Model, last: Int32Array, loop: readonly Step[]): boolean {
  if (!isSame(last, loop.at(-1)?.row ?? last)) return false;
  const acted = new Set(loop.map(({ label }) => takerOf(label)));
  const [here, ...further] = [last, ...loop.map(({ row }) => row)].map((row) => enabledIn(model, row));
  return [...here].every((actor) => acted.has(actor) || further.some((enabled) => !enabled.has(actor)));
}

/** The objection if a run does not refute a guarantee. */
export function objectionTo(problem: Problem, run: Run, guarantee: string): string | undefined {
  const model = modelOf(problem);
  const flaw = flawOf(model, run);
  if (flaw !== undefined) return flaw;
  const [last, before] = [run.first, ...run.steps.map(({ row }) => row)].reverse();
  const property = PROPERTIES.get(guarantee);
  if (property === undefined) return endObjection(model, last, run.loop, guarantee);
  const step = run.steps.at(-1);
  if (step === undefined || run.loop.length > 0) return 'it has no last step';
  const judgement = property({
    problem,
    before: valuesAt(model.layout, before, 0),
    after: valuesAt(model.layout, last, 0),
    actor: actorOf(step.label),
  });
  return judgement === 'broken' ? undefined : 'its last step breaks nothing';
}

function endObjection(model: Model, last: Int32Array, loop: readonly Step[], guarantee: string): string | undefined {
  const { problem, layout } = model;
  const values = valuesAt(layout, last, 0);
  if (isReached(problem, values) || isImpossible(problem, values)) return 'its last state is a good end';
  if (!ENDS.get(guarantee)!(problem, values)) return `its last state does not show that ${guarantee} is broken`;
  return isFairLoop(model, last, loop) ? undefined : 'the run can leave its last state';
}
