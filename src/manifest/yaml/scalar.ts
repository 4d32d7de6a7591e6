/**
 * The types and values of scalars, by the rules of go-yaml v2 (resolve.go), which sigs.k8s.io/yaml 1.4 uses. They are
 * neither YAML 1.1 nor 1.2: `yes` is true and `017` is 15, but `1:30` and dates are strings.
 */
import { sequenceLength } from '../text';

export type ScalarValue =
  | { readonly kind: 'null' }
  | { readonly kind: 'boolean'; readonly value: boolean }
  /** In decimal, with all digits. `unsigned` are those above the largest signed 64-bit integer: they cannot be keys. */
  | { readonly kind: 'integer'; readonly digits: string; readonly unsigned: boolean }
  | { readonly kind: 'float'; readonly value: number }
  | { readonly kind: 'string'; readonly value: string };

export type Resolution = ScalarValue | { readonly kind: 'mismatch'; readonly message: string };

const YAML = 'tag:yaml.org,2002:';
export const BINARY_TAG = `${YAML}binary`;
export const MERGE_TAG = `${YAML}merge`;
const RESOLVED_TAGS = new Set(['', ...['str', 'bool', 'int', 'float', 'null', 'timestamp'].map((name) => YAML + name)]);

/** go-yaml checks the first character before its table, so that `<<` outside a key is text. */
const MAY_BE_MORE_THAN_TEXT = /^(?:$|[-+0-9.~yYnNtTfFoO])/;
const STARTS_LIKE_A_NUMBER = /^[-+0-9]/;

export const WORDS = new Map<string, ScalarValue>([
  ...['y', 'Y', 'yes', 'Yes', 'YES', 'true', 'True', 'TRUE', 'on', 'On', 'ON'].map(
    (word) => [word, { kind: 'boolean', value: true }] as const,
  ),
  ...['n', 'N', 'no', 'No', 'NO', 'false', 'False', 'FALSE', 'off', 'Off', 'OFF'].map(
    (word) => [word, { kind: 'boolean', value: false }] as const,
  ),
  ...['', '~', 'null', 'Null', 'NULL'].map((word) => [word, { kind: 'null' }] as const),
  ...['.nan', '.NaN', '.NAN'].map((word) => [word, { kind: 'float', value: NaN }] as const),
  ...['.inf', '.Inf', '.INF', '+.inf', '+.Inf', '+.INF'].map(
    (word) => [word, { kind: 'float', value: Infinity }] as const,
  ),
  ...['-.inf', '-.Inf', '-.INF'].map((word) => [word, { kind: 'float', value: -Infinity }] as const),
]);

/** The value of a scalar with this full tag, '' where it has none. */
export function resolveScalar(tag: string, text: string): Resolution {
  if (!RESOLVED_TAGS.has(tag) || tag === `${YAML}str`) return { kind: 'string', value: text };
  const found = resolvePlain(text);
  const wanted = tag.slice(YAML.length);
  if (tag === '' || wanted === tagName(found)) return found;
  if (wanted === 'timestamp' && found.kind === 'string' && isTimestamp(text)) return found;
  if (wanted === 'float' && found.kind === 'integer' && !found.unsigned) {
    return { kind: 'float', value: Number(found.digits) };
  }
  return { kind: 'mismatch', message: `cannot decode !!${tagName(found)} as a !!${wanted}` };
}

function resolvePlain(text: string): ScalarValue {
  if (!MAY_BE_MORE_THAN_TEXT.test(text)) return { kind: 'string', value: text };
  const word = WORDS.get(text);
  if (word !== undefined) return word;
  if (text.startsWith('.')) return leadingPoint(text) ?? { kind: 'string', value: text };
  if (STARTS_LIKE_A_NUMBER.test(text)) return number(text.replaceAll('_', '')) ?? { kind: 'string', value: text };
  return { kind: 'string', value: text };
}

/** Go's strconv.ParseFloat of a text that starts with a point: underscores only between digits. */
function leadingPoint(text: string): ScalarValue | undefined {
  if (!/^\.[0-9]+(?:_[0-9]+)*(?:[eE][-+]?[0-9]+(?:_[0-9]+)*)?$/.test(text)) return undefined;
  return finite(text.replaceAll('_', ''));
}

function number(text: string): ScalarValue | undefined {
  const integer = parseInteger(text);
  if (integer !== undefined) return integer;
  if (/^[-+]?(?:\.[0-9]+|[0-9]+(?:\.[0-9]*)?)(?:[eE][-+]?[0-9]+)?$/.test(text)) return finite(text);
  // go-yaml's own second try for binary numbers takes a sign after the prefix.
  const signedBinary = /^0b([-+])([01]+)$/.exec(text);
  return signedBinary === null ? undefined : sixtyFourBits(signedBinary[1], '0b', signedBinary[2]);
}

/** A number too large for a double is text to Go: strconv.ParseFloat answers ErrRange. */
function finite(text: string): ScalarValue | undefined {
  const value = Number(text);
  return Number.isFinite(value) ? { kind: 'float', value } : undefined;
}

/** strconv.ParseInt, then ParseUint, with base 0: 0b, 0o, 0x, and a leading 0 for octal. */
function parseInteger(text: string): ScalarValue | undefined {
  const match = /^([-+]?)(?:0[bB]([01]+)|0[oO]?([0-7]+)|0[xX]([0-9a-fA-F]+)|(0|[1-9][0-9]*))$/.exec(text);
  if (match === null) return undefined;
  const [, sign, binary, octal, hexadecimal, decimal] = match;
  if (binary !== undefined) return sixtyFourBits(sign, '0b', binary);
  if (octal !== undefined) return sixtyFourBits(sign, '0o', octal);
  if (hexadecimal !== undefined) return sixtyFourBits(sign, '0x', hexadecimal);
  return sixtyFourBits(sign, '', decimal);
}

const LARGEST_SIGNED = 2n ** 63n - 1n;
const LARGEST_UNSIGNED = 2n ** 64n - 1n;
/** The most digits of a 64-bit number. For longer texts, BigInt would take quadratic time. */
const LONGEST_INTEGER = 64;

/** Undefined where it does not fit: signed numbers have 63 bits, numbers without a sign 64. */
function sixtyFourBits(sign: string, prefix: '' | '0b' | '0o' | '0x', digits: string): ScalarValue | undefined {
  const significant = digits.replace(/^0+(?=.)/, '');
  if (significant.length > LONGEST_INTEGER) return undefined;
  const size = BigInt(prefix + significant);
  if (size > (sign === '' ? LARGEST_UNSIGNED : sign === '+' ? LARGEST_SIGNED : LARGEST_SIGNED + 1n)) return undefined;
  return {
    kind: 'integer',
    digits: (sign === '-' ? -size : size).toString(),
    unsigned: size > LARGEST_SIGNED && sign === '',
  };
}

function tagName(value: ScalarValue): string {
  switch (value.kind) {
    case 'boolean':
      return 'bool';
    case 'integer':
      return 'int';
    case 'string':
      return 'str';
    default:
      return value.kind;
  }
}

const DATE = /^([0-9]{4})-([0-9]{1,2})-([0-9]{1,2})(?:([Tt])|( +)|$)/;
const TIME = /^([0-9]{1,2}):([0-9]{1,2}):([0-9]{1,2})(?:[.,][0-9]+)?/;
const ZONE = /^(?:Z|[-+]([0-9]{2}):([0-9]{2}))$/;
const DAYS = [31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];

/**
 * Whether go-yaml v2 accepts a text as `!!timestamp` (resolve.go:parseTimestamp): a date; a date, spaces and a time; or
 * a date, `T`, a time and a zone. The value stays a string.
 */
export function isTimestamp(text: string): boolean {
  const date = DATE.exec(text);
  if (date === null || !isDay(Number(date[1]), Number(date[2]), Number(date[3]))) return false;
  const rest = text.slice(date[0].length);
  if (date[4] === undefined && date[5] === undefined) return true;
  const time = TIME.exec(rest);
  if (time === null || Number(time[1]) > 23 || Number(time[2]) > 59 || Number(time[3]) > 59) return false;
  const zone = rest.slice(time[0].length);
  return date[4] === undefined ? zone === '' : isZone(zone);
}

function isDay(year: number, month: number, day: number): boolean {
  if (month < 1 || month > 12 || day < 1 || day > DAYS[month - 1]) return false;
  const isLeapYear = year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0);
  return month !== 2 || day < 29 || isLeapYear;
}

/** Go takes offsets up to 24:60. */
function isZone(text: string): boolean {
  const zone = ZONE.exec(text);
  return zone !== null && Number(zone[1] ?? 0) <= 24 && Number(zone[2] ?? 0) <= 60;
}

const BASE64 = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/;

/** The text of a `!!binary` value. Undefined if it is not base64, in which Go ignores nothing but line breaks. */
export function binaryText(encoded: string): string | undefined {
  const compact = encoded.replace(/[\r\n]/g, '');
  if (!BASE64.test(compact)) return undefined;
  return losslessText(Uint8Array.from(atob(compact), (character) => character.charCodeAt(0)));
}

/** Bytes that are not UTF-8 become unpaired surrogates, one each, so that they differ from the character U+FFFD. */
function losslessText(bytes: Uint8Array): string {
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
  let text = '';
  let start = 0;
  for (let index = 0; index < bytes.length;) {
    const length = sequenceLength(bytes, index);
    if (length === 0) {
      text += `${decoder.decode(bytes.subarray(start, index))}\udcff`;
      start = index + 1;
    }
    index += length === 0 ? 1 : length;
  }
  return text + decoder.decode(bytes.subarray(start));
}
