import { bytesOf, crc32, fixed, readerOf, textOf, varint } from './bytes';
import { RequestError } from '../../base/request';
import { actorOf, choiceOf, label, objectOf } from '../../cluster/label';
import type { Problem } from '../../cluster/problem';
import { EXPLORABLE } from '../question/guarantees';
import { SCENARIOS } from '../question/scenarios';
import { EVERY_COUNT } from '../report';

/** The content of a token: the problem, its initial state, and the label of each step. */
export interface PinnedRun {
  /** A scenario's name, or EVERY_COUNT. */
  readonly scenario: string;
  /** The guarantee's id. */
  readonly guarantee: string;
  /** The most faults in the problem, or -1 for any number. */
  readonly faults: number;
  /** The number of replicas, where it is smaller than the set's; otherwise 0. */
  readonly replicas: number;
  /** The index of the initial state. */
  readonly start: number;
  /** Whether the set goes on once it is touched or resynced. */
  readonly asleep: boolean;
  /** The digest of the problem. */
  readonly digest: number;
  readonly labels: readonly number[];
}

/**
 * The first character of every token, the version of its format. Change it with the order of the parts or the numbers
 * of actors (cluster/label.ts) or edits (cluster/problem.ts), so that an old token is refused and not misread.
 */
const VERSION = '1';
/** A hundred times the length of a readable run. */
export const LONGEST_TOKEN = 10_000;

const crcOf = (text: string): number => crc32(new TextEncoder().encode(text));

/**
 * A name as a number of 16 bits, because names are longer than the rest of a token. All names differ
 * (test/prove/token.test.ts).
 */
export const numberOf = (name: string): number => crcOf(name) & 0xffff;
export const TOKEN_SCENARIOS: readonly string[] = [...SCENARIOS.map(({ name }) => name), EVERY_COUNT];

/**
 * The default of a field. Defaults are left out of the digest, so that a field added later does not change the digests
 * of problems that do not use it.
 */
const isDefault = (value: unknown): boolean =>
  value === 0 || value === false || (Array.isArray(value) && value.length === 0);

function withoutDefaults(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutDefaults);
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).map(([name, each]): [string, unknown] => [name, withoutDefaults(each)]);
  return fields.filter(([, each]) => !isDefault(each)).sort(([a], [b]) => (a < b ? -1 : 1));
}

/**
 * Distinguishes problems, except for one chance in four billion. Reductions are left out: a run belongs to the
 * unreduced problem.
 */
export const digestOf = (problem: Problem): number =>
  crcOf(JSON.stringify(withoutDefaults({ ...problem, reductions: 0 })));

const ACTOR = 0x1f;
const HAS_OBJECT = 1 << 5;
const HAS_CHOICE = 1 << 6;

/** The actor, with object and choice where they are not 0. An actor has five bits: `isFair` allows 32. */
function bytesOfLabel(step: number): number[] {
  const [actor, object, choice] = [actorOf(step), objectOf(step), choiceOf(step)];
  return [
    actor | (object > 0 ? HAS_OBJECT : 0) | (choice > 0 ? HAS_CHOICE : 0),
    ...(object > 0 ? [object] : []),
    ...(choice > 0 ? varint(choice) : []),
  ];
}

/** The length of the checksum in characters. */
const CHECK = 6;
const checked = (text: string): string => text + textOf(fixed(crcOf(text), 4));

/** The token: one word without characters that need quoting. */
export function tokenOf(run: PinnedRun): string {
  return checked(
    VERSION +
      textOf([
        ...fixed(numberOf(run.scenario), 2),
        ...fixed(numberOf(run.guarantee), 2),
        ...varint(run.faults + 1),
        ...varint(run.replicas),
        ...varint(run.start),
        Number(run.asleep),
        ...fixed(run.digest, 4),
        ...run.labels.flatMap(bytesOfLabel),
      ]),
  );
}

const COPY_IT = 'copy it whole from the report';

/** Reads a token. Throws a RequestError where it is malformed or unknown to this version. */
export function readToken(token: string): PinnedRun {
  if (token.length > LONGEST_TOKEN) {
    throw new RequestError(
      `a token has at most ${LONGEST_TOKEN} characters, and this one has ${token.length}: ${COPY_IT}`,
    );
  }
  if (token[0] !== VERSION) {
    throw new RequestError(
      `a token of this version begins with ${VERSION}, and this one does not: ${COPY_IT}, or let prove make a new one`,
    );
  }
  const text = token.slice(0, -CHECK);
  const bytes = bytesOf(text.slice(1));
  if (checked(text) !== token || bytes === undefined) {
    throw new RequestError(`the token is mistyped or cut off: ${COPY_IT}`);
  }
  const run = pinnedIn(bytes);
  if (run === undefined) {
    throw new RequestError('this version does not know the content of the token: let prove make a new one');
  }
  return run;
}

const byNumber = (names: readonly string[]): ReadonlyMap<number, string> =>
  new Map(names.map((name) => [numberOf(name), name]));
const SCENARIO_OF = byNumber(TOKEN_SCENARIOS);
const GUARANTEE_OF = byNumber(EXPLORABLE.map(({ id }) => id));

/** Decodes the bytes; undefined where they are not a run. */
function pinnedIn(bytes: readonly number[]): PinnedRun | undefined {
  const reader = readerOf(bytes);
  const [scenario, guarantee] = [SCENARIO_OF.get(reader.fixed(2)), GUARANTEE_OF.get(reader.fixed(2))];
  const [faults, replicas, start, asleep, digest] = [
    reader.varint(),
    reader.varint(),
    reader.varint(),
    reader.varint(),
    reader.fixed(4),
  ];
  const labels: number[] = [];
  while (!reader.isAtEnd()) {
    const head = reader.fixed(1);
    labels.push(label(head & ACTOR, head & HAS_OBJECT ? reader.fixed(1) : 0, head & HAS_CHOICE ? reader.varint() : 0));
  }
  if (
    [faults, replicas, start, asleep, digest].some(Number.isNaN) ||
    scenario === undefined ||
    guarantee === undefined
  ) {
    return undefined;
  }
  const run: PinnedRun = {
    scenario,
    guarantee,
    faults: faults - 1,
    replicas,
    start,
    asleep: asleep === 1,
    digest,
    labels,
  };
  // A token has one spelling.
  return tokenOf(run).slice(1, -CHECK) === textOf(bytes) ? run : undefined;
}
