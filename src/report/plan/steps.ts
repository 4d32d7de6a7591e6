/** The details of a plan for outputs with code blocks. Each step has its own, so that no pasted block skips a step. */
import { labelText } from './labels';
import { detailsOf } from './text';
import type { Step } from '../../advice/step';
import { type Consequence, stepsOf } from '../../plan/report';

export interface LabelledSteps {
  readonly label: string;
  readonly steps: readonly Step[];
}

/** The steps after a merge continue the list of those before it. */
export function labelledSteps(consequences: readonly Consequence[]): LabelledSteps[] {
  const lists: { label: string; steps: Step[] }[] = [];
  for (const detail of detailsOf(consequences)) {
    const steps = stepsOf(detail);
    const previous = lists.at(-1);
    const continues = detail.label === 'then' && detail.commands !== undefined;
    if (continues && previous !== undefined) previous.steps.push(...steps);
    else lists.push({ label: labelText(detail.label), steps: [...steps] });
  }
  return lists;
}
