/** Helpers for the cards of a page: their rows, their links, and how many runs fit. */
import { pack } from './pack';
import type { CardRow, RunView } from './view';

/** A row, or none if there is nothing to say. */
export const row = (label: string, lines: string | readonly string[] | undefined): CardRow[] =>
  lines === undefined || lines.length === 0 ? [] : [{ label, lines: typeof lines === 'string' ? [lines] : lines }];

export const code = (label: string, lines: readonly string[]): CardRow[] =>
  lines.length === 0 ? [] : [{ label, lines, isCode: true }];

/** Makes the id of a card from some words. */
export type MakeId = (...words: string[]) => string;

/** Ids are unique, and stay the same when other cards come or go, so that links to a card keep working. */
export function cardIds(): MakeId {
  const counts = new Map<string, number>();
  return (...words) => {
    const id = words
      .join('-')
      .toLowerCase()
      .replace(/[^a-z0-9]+/g, '-')
      .replace(/^-|-$/g, '');
    const count = (counts.get(id) ?? 0) + 1;
    counts.set(id, count);
    return count === 1 ? id : `${id}-${count}`;
  };
}

/** The most characters for all runs of a page, which people send by mail and open on phones. */
const MOST_CHARACTERS = 220_000;

/** Returns the run if it still fits on the page, and otherwise nothing. */
export type IfItFits = (makeRun: () => RunView) => readonly RunView[];

export function runsThatFit(): IfItFits {
  let left = MOST_CHARACTERS;
  return (makeRun) => {
    if (left <= 0) return [];
    const run = makeRun();
    left -= JSON.stringify(pack(run)).length;
    return left < 0 ? [] : [run];
  };
}
