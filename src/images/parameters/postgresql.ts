/** https://www.postgresql.org/docs/current/config-setting.html, and parse_int in src/backend/utils/misc/guc.c */
import {
  type Assignment,
  checkRange,
  type Contradiction,
  type Dialect,
  notOneOf,
  type Objection,
  parseLines,
  parseOption,
  withUnderscores,
} from './dialect';
import type { Parameter } from './table';
import type { Settings } from '../settings';
import { linear } from '../../manifest/linear';

const BYTES = new Map(Object.entries({ B: 1, kB: 2 ** 10, MB: 2 ** 20, GB: 2 ** 30, TB: 2 ** 40 }));
const MICROSECONDS = new Map(Object.entries({ us: 1, ms: 1e3, s: 1e6, min: 60e6, h: 3600e6, d: 86400e6 }));
const QUANTITY = linear(/^([+-]?(?:0x[\da-f]+|(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?))\s*([a-z]*)$/i);

/** A value may be any beginning of these that is not ambiguous. */
const BOOLEANS = ['on', 'off', 'true', 'false', 'yes', 'no', '1', '0'];

export const isFalse = (value = ''): boolean => /^(off?|f|fa|fal|fals|false|no?|0)$/i.test(value);

/** These depend on the options with which a server was compiled. */
const OPTIONAL_VALUES = ['lz4', 'zstd', 'io_uring'];

function read(args: readonly string[], files: Settings['files']): Assignment[] {
  const options = args.flatMap((word, index) => {
    if (args[index - 1] === '-c' || /^--.+=/.test(word)) return word;
    return /^-c\w.*=/.test(word) ? word.slice(2) : [];
  });
  const assignments = options.map(parseOption).map(withUnderscores);
  const file = files.get(new Map(assignments).get('config_file') ?? '');
  return [...parseLines(file).map(withUnderscores), ...assignments];
}

function checkValue(value: string, parameter: Parameter): Objection | undefined {
  const word = value.toLowerCase();
  switch (parameter.type) {
    case 'fixed':
      return { problem: 'and cannot be set', advice: 'remove it' };
    case 'bool':
      return BOOLEANS.filter((each) => each.startsWith(word)).length === 1 ? undefined : notOneOf(['on', 'off']);
    case 'enum':
      return [...parameter.values, ...OPTIONAL_VALUES].includes(word) ? undefined : notOneOf(parameter.values);
    case 'integer':
    case 'real':
      return checkNumber(value, parameter);
    default:
      return undefined;
  }
}

function checkNumber(value: string, parameter: Parameter): Objection | undefined {
  const number = parseNumber(value, parameter.unit);
  if (!Number.isNaN(number)) return checkRange(parameter.type === 'integer' ? Math.round(number) : number, parameter);
  if (parameter.unit === undefined) return { problem: 'which is no number', advice: 'write a number without a unit' };
  const units = [...unitsLike(parameter.unit).keys()];
  const problem = 'which has no valid unit';
  const [, digits, prefix] = /^(\d+)([kmgt])i?b?$/i.exec(value) ?? [];
  const meant = units.find((unit) => unit.toLowerCase() === `${prefix}b`.toLowerCase());
  if (meant !== undefined) return { problem, advice: `write ${digits}${meant} in the place of ${value}` };
  return { problem, advice: `write a number with one of ${units.join(', ')}` };
}

const unitsLike = (unit: string): ReadonlyMap<string, number> => (unit.endsWith('B') ? BYTES : MICROSECONDS);

/** The value in the unit of its parameter, or NaN. */
export function parseNumber(value: string, baseUnit = ''): number {
  const [, digits, unit] = QUANTITY.exec(value.trim()) ?? [];
  const number = /^0[0-7]+$/.test(digits) ? parseInt(digits, 8) : Number(digits);
  if (!unit) return number;
  const units = unitsLike(baseUnit);
  // The unit of a parameter can be a number of pages: 8kB.
  const base = (parseInt(baseUnit) || 1) * (units.get(baseUnit.replace(/^\d+/, '')) ?? NaN);
  return (number * (units.get(unit) ?? NaN)) / base;
}

/** ReadControlFile in xlog.c. `initdb --wal-segsize` can choose smaller segments, which is rare. */
const belowTwoSegments = (name: string): Contradiction => ({
  name,
  other: 'wal_segment_size',
  otherDefault: { 0: '16' },
  holds: (value, segment) => parseNumber(value, 'MB') < 2 * Number(segment),
  problem: 'which is less than two WAL segments',
  advice: 'write at least 32MB',
});

/** PostmasterMain in postmaster.c */
const CONTRADICTIONS: readonly Contradiction[] = [
  {
    name: 'wal_level',
    other: 'max_wal_senders',
    otherDefault: { 0: '10' },
    holds: (level, senders) => level.toLowerCase() === 'minimal' && Number(senders) > 0,
    problem: 'and max_wal_senders is not 0',
    advice: 'write replica. Without standbys and base backups, you can set max_wal_senders to 0 instead',
  },
  {
    name: 'wal_level',
    other: 'archive_mode',
    otherDefault: { 0: 'off' },
    holds: (level, mode) => level.toLowerCase() === 'minimal' && /^(on|always|true|yes|1)$/i.test(mode),
    problem: 'and archive_mode is on',
    advice: 'write replica',
  },
  {
    name: 'max_connections',
    other: 'superuser_reserved_connections',
    otherDefault: { 0: '3' },
    holds: (all, reserved) => Number(all) <= Number(reserved),
    problem: 'and all of them are reserved for superusers',
    advice: 'write more than superuser_reserved_connections',
  },
  belowTwoSegments('max_wal_size'),
  belowTwoSegments('min_wal_size'),
];

export const POSTGRESQL: Dialect = {
  read,
  // A name with a dot belongs to an extension.
  mayKnow: (name) => name.includes('.') || /^include(_dir|_if_exists)?$/.test(name),
  checkValue,
  contradictions: CONTRADICTIONS,
};
