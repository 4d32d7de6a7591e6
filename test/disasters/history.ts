import { execFileSync } from 'node:child_process';
import { clientProgram } from './client-program';

/** One call of a worker. See client/record.go. */
export interface Call {
  readonly worker: number;
  readonly kind: 'add' | 'read' | 'swap';
  readonly value: number;
  /** Microseconds since the history began. */
  readonly end: number;
  readonly outcome: 'answered' | 'refused' | 'unknown';
  readonly error?: string;
}

/** Results of Porcupine for the swaps alone, and with the reads. `Unknown` means that it ran out of time. */
export interface Verdict { readonly swaps: Result; readonly all: Result }
type Result = 'Ok' | 'Illegal' | 'Unknown';

/** Workers with lower numbers connect to the Service. Each of the others keeps to one server. */
export const WORKERS_OF_SERVICE = 2;

export const isAnsweredWrite = ({ kind, outcome }: Call): boolean => kind !== 'read' && outcome === 'answered';

export const writesThroughService = (calls: readonly Call[]): Call[] => calls.filter(call => call.worker < WORKERS_OF_SERVICE && isAnsweredWrite(call));

/** The longest time in seconds in which the Service answered no write. */
export function longestPause(calls: readonly Call[]): number {
  const ends = writesThroughService(calls).map(({ end }) => end);
  return ends.reduce((longest, end, index) => Math.max(longest, end - (ends[index - 1] ?? end)), 0) / 1e6;
}

export function checkRegisters(calls: readonly Call[]): Verdict {
  return JSON.parse(execFileSync(clientProgram(), ['check'], { input: JSON.stringify(calls), encoding: 'utf8' }));
}

/** Compares the elements that a server has with all adds so far, as the set test of Jepsen does. */
export function checkSet(calls: readonly Call[], elements: readonly number[]): { readonly lost: number[]; readonly foreign: number[] } {
  const adds = calls.filter(({ kind }) => kind === 'add');
  const [found, attempted] = [new Set(elements), new Set(adds.map(({ value }) => value))];
  return {
    lost: adds.filter(({ outcome, value }) => outcome === 'answered' && !found.has(value)).map(({ value }) => value),
    foreign: elements.filter(element => !attempted.has(element)),
  };
}
