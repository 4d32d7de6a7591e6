/** Finds the old version of each new object. */
import { identityOf } from './applied';
import type { WrittenObject } from '../../manifest/objects';

/**
 * Files of other programs, such as kind's configuration, have no name, so several can have the same identity. Of these,
 * equal ones are paired first, and the others in their order.
 */
export function partnersOf(
  oldObjects: readonly WrittenObject[],
  newObjects: readonly WrittenObject[],
): ReadonlyMap<WrittenObject, WrittenObject> {
  const partners = new Map<WrittenObject, WrittenObject>();
  for (const keyOf of [identityWithContent, identityOf]) {
    const taken = new Set(partners.values());
    const free = oldObjects.filter((object) => !taken.has(object));
    const unpaired = newObjects.filter((object) => !partners.has(object));
    const freeByKey = Map.groupBy(free, keyOf);
    for (const [key, alike] of Map.groupBy(unpaired, keyOf)) {
      const candidates = freeByKey.get(key) ?? [];
      candidates.slice(0, alike.length).forEach((before, index) => partners.set(alike[index], before));
    }
  }
  return partners;
}

const identityWithContent = (object: WrittenObject): string =>
  identityOf(object) + (object.name === '' ? JSON.stringify(object.raw) : '');
