/** Masks the strings of a record, such as a report or the status of an object. */

/** Their values are ids, verdicts and places, which code reads and the input must not change. */
const IDS = new Set(['rule', 'id', 'guarantee', 'scenario', 'headline', 'verdict', 'label', 'file', 'path', 'state']);

/** Returns a part without a secret as it is, so that a large report is not in memory twice. */
export function maskRecord<T>(record: T, mask: (text: string) => string): T {
  if (typeof record === 'string') return mask(record) as T;
  if (typeof record !== 'object' || record === null) return record;
  const parts: [string, unknown][] = Object.entries(record);
  const masked = parts.map(([key, part]) => (IDS.has(key) && typeof part === 'string' ? part : maskRecord(part, mask)));
  if (masked.every((part, index) => part === parts[index][1])) return record;
  return (Array.isArray(record) ? masked : Object.fromEntries(parts.map(([key], index) => [key, masked[index]]))) as T;
}
