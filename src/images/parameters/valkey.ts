/** https://valkey.io/topics/valkey.conf/, and memtoull in src/util.c */
import { type Assignment, checkRange, type Dialect, notOneOf, type Objection, parseLines } from './dialect';
import type { Parameter } from './table';
import type { Settings } from '../settings';

const BYTES = new Map(Object.entries({ '': 1, b: 1, k: 1e3, kb: 2 ** 10, m: 1e6, mb: 2 ** 20, g: 1e9, gb: 2 ** 30 }));

/** The name of a directive may be in quotes too. */
const directivesIn = (text = ''): Assignment[] =>
  parseLines(
    text
      .split('\n')
      .map((line) => line.trim().replace(/^(["'])([\w-]+)\1/, '$2'))
      .join('\n'),
  );

/** The server joins its arguments, and begins a line at each that has two dashes. */
function read(args: readonly string[], files: Settings['files']): Assignment[] {
  const [start, ...lines] = ` ${args.join(' ')}`.split(' --');
  const options = directivesIn(lines.join('\n'));
  const file = start.split(' ').flatMap((word) => directivesIn(files.get(word)));
  const included = directivesIn(files.get(new Map(options).get('include') ?? ''));
  return [...file, ...options, ...included].map(([name, value]) => [name.toLowerCase(), value]);
}

function checkValue(value: string, parameter: Parameter): Objection | undefined {
  const word = value.toLowerCase();
  const { type, values } = parameter;
  // Some take several flags.
  if (type === 'enum') return word.split(/\s+/).every((each) => values.includes(each)) ? undefined : notOneOf(values);
  if (type === 'integer') {
    if (/^-?\d+$/.test(word)) return checkRange(Number(word), parameter);
    return { problem: 'which is no whole number', advice: 'write digits without a unit' };
  }
  if (type !== 'memory') return undefined;
  const [, digits, unit] = /^(\d*)([a-z]*)$/.exec(word) ?? [];
  const bytes = BYTES.get(unit);
  if (bytes !== undefined) return checkRange(Number(digits) * bytes, parameter);
  return { problem: 'which is no size', advice: 'write a whole number with kb, mb or gb' };
}

export const VALKEY: Dialect = {
  read,
  // A name with a dot belongs to a module.
  mayKnow: (name) => name.includes('.'),
  checkValue,
  contradictions: [
    {
      name: 'cluster-enabled',
      other: 'replicaof',
      otherDefault: { 0: 'no one' },
      holds: (isEnabled, primary) => isEnabled.toLowerCase() === 'yes' && primary.toLowerCase() !== 'no one',
      problem: 'and replicaof names a primary',
      advice: 'remove one of the two',
    },
  ],
};
