import { execFileSync } from 'node:child_process';
import { clientProgram } from './client-program';
import { Measurement } from '../nodes/record';

/** One call of a worker. See client/record.go. */
export interface Call {
  readonly worker: number;
  readonly kind: 'add' | 'read' | 'swap';
  readonly value: number;
  /** What a read or a swap has read, or the term in which an add was answered. */
  readonly found: number;
  /** Microseconds since 1970. */
  readonly begin: number;
  readonly end: number;
  readonly outcome: 'answered' | 'refused' | 'unknown';
  readonly error?: string;
}

/** Results of Porcupine for the swaps alone, and with the reads. `Unknown` means that it ran out of time. */
export interface Verdict {
  readonly swaps: Result;
  readonly all: Result;
}
type Result = 'Ok' | 'Illegal' | 'Unknown';

/** A history, and what is wrong with it. */
export interface Judgement {
  readonly calls: readonly Call[];
  readonly registers: Verdict;
  /** Answered elements that a server lacks. */
  readonly lost: readonly number[];
  /** Elements that no client of this database has added. */
  readonly foreign: readonly number[];
}

/** Workers with lower numbers connect to the Service. Each of the others keeps to one server. */
export const WORKERS_OF_SERVICE = 2;

export const isAnsweredWrite = ({ kind, outcome }: Call): boolean => kind !== 'read' && outcome === 'answered';

export const writesThroughService = (calls: readonly Call[]): Call[] =>
  calls.filter((call) => call.worker < WORKERS_OF_SERVICE && isAnsweredWrite(call));

/** Whether each kind of write that the Service has ever answered is also answered from the call at `start` on. */
export function answersEachKind(calls: readonly Call[], start: number): boolean {
  const later = writesThroughService(calls.slice(start));
  const kinds = new Set(later.map(({ kind }) => kind));
  return writesThroughService(calls).every(({ kind }) => kinds.has(kind));
}

/** The longest time in seconds in which the Service answered no write. */
export function longestPause(calls: readonly Call[]): number {
  const ends = writesThroughService(calls).map(({ end }) => end);
  return ends.reduce((longest, end, index) => Math.max(longest, end - (ends[index - 1] ?? end)), 0) / 1e6;
}

export const measurementOf = ({ calls, registers, lost }: Judgement): Measurement => ({
  pause: Math.round(longestPause(calls) * 10) / 10,
  calls: calls.length,
  answered: calls.filter(isAnsweredWrite).length,
  lost: lost.length,
  swaps: registers.swaps,
  reads: registers.all,
});

export function checkRegisters(calls: readonly Call[]): Verdict {
  return JSON.parse(execFileSync(clientProgram(), ['check'], { input: JSON.stringify(calls), encoding: 'utf8' }));
}

const answeredAdds = (calls: readonly Call[]): Call[] =>
  calls.filter((call) => call.kind === 'add' && isAnsweredWrite(call));

/** The adds that a primary answered, although they began after a later primary had answered one. */
export function ofReplacedPrimaries(calls: readonly Call[]): Call[] {
  const firstAnswers = new Map<number, number>();
  for (const { found, end } of answeredAdds(calls))
    firstAnswers.set(found, Math.min(end, firstAnswers.get(found) ?? end));
  return answeredAdds(calls).filter(({ found, begin }) =>
    [...firstAnswers].some(([later, end]) => later > found && end < begin),
  );
}

/** Compares the elements that a server has with all adds so far, as the set test of Jepsen does. A refused one is foreign. */
export function checkSet(
  calls: readonly Call[],
  elements: readonly number[],
): { readonly lost: number[]; readonly foreign: number[] } {
  const adds = calls.filter(({ kind }) => kind === 'add');
  const [found, attempted] = [
    new Set(elements),
    new Set(adds.filter(({ outcome }) => outcome !== 'refused').map(({ value }) => value)),
  ];
  return {
    lost: adds.filter(({ outcome, value }) => outcome === 'answered' && !found.has(value)).map(({ value }) => value),
    foreign: elements.filter((element) => !attempted.has(element)),
  };
}
