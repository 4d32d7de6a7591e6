import type { Json } from '../../src/manifest/json';

/** A whole number from 0 up to a bound. */
export type Next = (below: number) => number;

export function shuffled<T>(items: readonly T[], next: Next): T[] {
  const left = [...items];
  return items.map(() => left.splice(next(left.length), 1)[0]);
}

const COMMENTS = ['', '', '', '', ' # a: b', ' #', ' # "'];

/** Without quotes only if the text cannot be read as another value. */
function scalar(value: Exclude<Json, object>, next: Next): string {
  if (typeof value !== 'string') return String(value);
  if (/^[a-z][a-z\d/.-]*[a-z]$/.test(value) && !/^(?:y|n|yes|no|on|off|true|false|null)$/.test(value) && next(2) === 0)
    return value;
  return /^[ -~]*$/.test(value) && next(2) === 0 ? `'${value.replaceAll("'", "''")}'` : JSON.stringify(value);
}

function flow(value: Json, next: Next): string {
  if (typeof value !== 'object' || value === null) return scalar(value, next);
  const space = ' '.repeat(next(2));
  if (Array.isArray(value)) return `[${space}${value.map((item) => flow(item, next)).join(', ')}${space}]`;
  return `{${space}${shuffled(Object.entries(value), next)
    .map(([key, item]) => `${JSON.stringify(key)}: ${flow(item!, next)}`)
    .join(', ')}${space}}`;
}

/** Lines of a collection, each with its indentation. */
function block(value: object, indentation: number, next: Next): string[] {
  const margin = ' '.repeat(indentation);
  const line = (head: string, item: Json): string[] => {
    const isShort = typeof item !== 'object' || item === null || Object.keys(item).length === 0 || next(4) === 0;
    if (isShort) return [`${margin}${head} ${flow(item, next)}${COMMENTS[next(COMMENTS.length)]}`];
    const deeper = indentation + (Array.isArray(item) && head.endsWith(':') ? 2 * next(2) : 1 + next(4));
    return [`${margin}${head}${COMMENTS[next(COMMENTS.length)]}`, ...block(item, deeper, next)];
  };
  const lines = Array.isArray(value)
    ? value.flatMap((item: Json) => line('-', item))
    : shuffled(Object.entries(value), next).flatMap(([key, item]) => line(`${scalar(key, next)}:`, item as Json));
  return next(6) === 0 ? [`${' '.repeat(next(9))}# note`, ...lines, ''] : lines;
}

/** Writes objects with random orders of keys, quotes, indentations, comments and line ends. */
export function written(objects: readonly object[], next: Next): string {
  const separators = ['---\n', '--- # next\n', '\n---\n\n'];
  const text = objects
    .map((object) => `${next(5) === 0 ? flow(object as Json, next) : block(object, 0, next).join('\n')}\n`)
    .reduce((all, each) => `${all}${separators[next(separators.length)]}${each}`);
  const whole = next(4) === 0 ? `---\n${text}` : text;
  return `${next(5) === 0 ? '\ufeff' : ''}${next(5) === 0 ? whole.replaceAll('\n', '\r\n') : whole}`;
}
