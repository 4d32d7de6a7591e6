/** Items by key, in the order given, so that finding the items of one key does not take longer with more items. */
export function groupedBy<T, K = string>(items: readonly T[], keyOf: (item: T) => K): ReadonlyMap<K, readonly T[]> {
  return groupedByAll(items, (item) => [keyOf(item)]);
}

/** The same for items with several keys. */
export function groupedByAll<T, K = string>(
  items: readonly T[],
  keysOf: (item: T) => readonly K[],
): ReadonlyMap<K, readonly T[]> {
  const groups = new Map<K, T[]>();
  for (const item of items) {
    for (const key of keysOf(item)) {
      const group = groups.get(key);
      if (group === undefined) groups.set(key, [item]);
      else group.push(item);
    }
  }
  return groups;
}

/** The first of each item, in the order given. */
export const unique = <T>(items: readonly T[]): T[] => [...new Set(items)];
