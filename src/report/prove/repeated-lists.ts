import { listKeyOf } from './guarantee-list';
import type { SameSet } from './same-sets';
import { keepsStated } from './stated-list';
import { titlesOf } from './titles';
import type { SetReport } from '../../prove/report';

/** For each set that passes with the list of an earlier one: the sentence that replaces its list. A short list stays. */
export function repeatedLists(answers: readonly SameSet[]): ReadonlyMap<SetReport, string> {
  const all = answers.map(({ set }) => set);
  const passed = answers
    .filter(({ set, outcome }) => outcome.status === 'PASSED' && !keepsStated(set))
    .map(({ set }) => set);
  const sentences = new Map<SetReport, string>();
  for (const [key, [first, ...others]] of Map.groupBy(passed, listKeyOf)) {
    if (key === '' || others.length === 0) continue;
    const [title] = titlesOf([first], all);
    for (const set of others) sentences.set(set, `The same guarantees and limits as ${title}.`);
  }
  return sentences;
}
