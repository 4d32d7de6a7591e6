/** Finds the old version of each new object. */
import { groupedBy } from '../../manifest/grouped';
import type { WrittenObject } from '../../manifest/objects';

/**
 * Files of other programs, such as kind's configuration, have no name, so several can have the same identity. Of these,
 * equal ones are paired first, and the others in their order.
 */
export function partnersOf(
  olds: readonly WrittenObject[],
  news: readonly WrittenObject[],
  identityOf: (written: WrittenObject) => string,
): ReadonlyMap<WrittenObject, WrittenObject> {
  const partners = new Map<WrittenObject, WrittenObject>();
  const contentsOf = (written: WrittenObject): string =>
    `${identityOf(written)}${written.name === '' ? JSON.stringify(written.raw) : ''}`;
  for (const keyOf of [contentsOf, identityOf]) {
    const taken = new Set(partners.values());
    const free = groupedBy(
      olds.filter((each) => !taken.has(each)),
      keyOf,
    );
    for (const [key, alike] of groupedBy(
      news.filter((each) => !partners.has(each)),
      keyOf,
    )) {
      free
        .get(key)
        ?.slice(0, alike.length)
        .forEach((old, index) => partners.set(alike[index], old));
    }
  }
  return partners;
}
