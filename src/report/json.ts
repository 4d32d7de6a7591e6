import { safeJson } from './format/safe';
import { sharing } from './prove/shared-cells';
import type { Report } from '../prove/report';

/**
 * The key of data for texts that are no part of the published format. The JSON of a shard keeps them, because `merge`
 * writes texts from it. Reports of 1.0.0 do not have them.
 */
const INTERNAL = 'internal';

/**
 * The report for machines: every published field of the record, keys in alphabetical order, so that two runs can be
 * compared byte by byte.
 */
export function json(report: Report): string {
  return [...jsonParts(report)].join('');
}

/** The same, set by set: of a thousand sets, one string would be longer than a string can be. */
export function* jsonParts({ sets, ...others }: Report): Generator<string> {
  const empty = '\n  "sets": []';
  const toJson = others.shard === undefined ? stableJson : wholeJson;
  const around = toJson({ ...others, sets: [] });
  if (sets.length === 0) return yield around;
  // No string holds a line break in JSON, so this stands where it must.
  const at = around.indexOf(empty);
  yield `${around.slice(0, at)}${empty.slice(0, -1)}`;
  const shortened = others.formatVersion === '1.0' ? undefined : sharing(others);
  for (const [i, set] of sets.entries()) {
    // In a large report each set is one line: indentation would be half of the bytes.
    const written = shortened === undefined ? toJson(set) : toJson({ ...set, cells: shortened(set, i) }, 0);
    yield `${i === 0 ? '' : ','}\n    ${written.trimEnd().replaceAll('\n', '\n    ')}`;
  }
  yield `\n  ]${around.slice(at + empty.length)}`;
}

/** A run for machines, with the version of its format. */
export const versionedJson = (record: object): string => stableJson({ formatVersion: '1.0', ...record });

export const stableJson = (value: unknown, indentation = 2): string =>
  toText(value, (key, part) => (key === INTERNAL ? undefined : sorted(part)), indentation);

const wholeJson = (value: unknown, indentation = 2): string => toText(value, (_key, part) => sorted(part), indentation);

const toText = (value: unknown, replacer: (key: string, part: unknown) => unknown, indentation: number): string =>
  safeJson(`${JSON.stringify(value, replacer, indentation)}\n`);

function sorted(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}
