/** How many findings of one kind are shown in full. The rest are only named or counted. */
export const SHOWN_IN_FULL = 12;

/** Returns a test for the first items of each kind. */
export function firstFew<T>(items: readonly T[], kindOf: (item: T) => string): (item: T) => boolean {
  const counts = new Map<string, number>();
  const first = new Set(
    items.filter((item) => {
      const count = (counts.get(kindOf(item)) ?? 0) + 1;
      counts.set(kindOf(item), count);
      return count <= SHOWN_IN_FULL;
    }),
  );
  return (item) => first.has(item);
}
