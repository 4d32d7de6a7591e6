/** `Map.groupBy` for items with several keys. */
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
