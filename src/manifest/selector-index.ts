import type { LabelSelector, StringMap } from './api/types';
import { groupedByAll } from './grouped';
import { selects } from './selector';

type Labels = StringMap | undefined;

/** One key for each label. The index only narrows down the candidates, which are compared in full. */
const pairsOf = (labels: Labels): string[] => Object.entries(labels ?? {}).map((pair) => JSON.stringify(pair));

/** The key of selectors that require no label with a certain value. These are always candidates. */
const ANY = '';

/**
 * Finds the items whose selectors match some labels, in the order given. A selector is indexed by its rarest label,
 * because many selectors may share the name of a product.
 */
export function selectorIndex<T>(
  items: readonly T[],
  selectorOf: (item: T) => LabelSelector | undefined,
): (labels: Labels) => T[] {
  const wanted = items.flatMap((item, position) => {
    const selector = selectorOf(item);
    return selector === undefined ? [] : [{ item, position, selector, pairs: pairsOf(selector.matchLabels) }];
  });
  const byPair = groupedByAll(wanted, ({ pairs }) => pairs);
  const count = (pair: string) => byPair.get(pair)?.length ?? 0;
  const byRarest = Map.groupBy(wanted, ({ pairs }) =>
    pairs.length === 0 ? ANY : pairs.reduce((rarest, pair) => (count(pair) < count(rarest) ? pair : rarest)),
  );
  return (labels) =>
    [ANY, ...pairsOf(labels)]
      .flatMap((pair) => byRarest.get(pair) ?? [])
      .filter(({ selector }) => selects(selector, labels))
      .sort((a, b) => a.position - b.position)
      .map(({ item }) => item);
}

/** Finds the items that a selector matches, in the order given: among those with its rarest label. */
export function labelIndex<T>(
  items: readonly T[],
  labelsOf: (item: T) => Labels,
): (selector: LabelSelector | undefined) => readonly T[] {
  const byPair = groupedByAll(items, (item) => pairsOf(labelsOf(item)));
  return (selector) => {
    const groups = pairsOf(selector?.matchLabels).map((pair) => byPair.get(pair) ?? []);
    const fewest = groups.reduce((least, group) => (group.length < least.length ? group : least), items);
    return fewest.filter((item) => selects(selector, labelsOf(item)));
  };
}
