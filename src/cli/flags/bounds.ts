import { wholeNumber } from './whole-number';
import { kernel } from '../../cluster/kernel';
import { NoAddressSpace } from '../../cluster/webassembly';
import type { Stop } from '../../prove/question/explorer';
import type { Machine } from '../process/machine';
import type { Bounds } from '../threads/helpers';

/** The flags as commander parses them. */
export interface BoundFlags {
  readonly timeout?: string;
  readonly maxMemory?: string;
}

/** The share of the available memory that a run may take. */
const SHARE = 0.75;
const MEBIBYTE = 2 ** 20;

export function boundsIn(flags: BoundFlags, machine: Machine): Bounds {
  return {
    deadline:
      flags.timeout === undefined ? Infinity : machine.now() + 1000 * wholeNumber('--timeout', flags.timeout, 1),
    memory:
      flags.maxMemory === undefined
        ? SHARE * machine.memory
        : MEBIBYTE * wholeNumber('--max-memory', flags.maxMemory, 1),
  };
}

/** Bytes that an ordinary scenario takes, with the analysis of its graph. */
const ORDINARY_SCENARIO = 64 * MEBIBYTE;
/** Suggested bounds are rounded up to this, since the memory of a process varies from run to run. */
const STEP = 100 * MEBIBYTE;

/**
 * Warns if the process exceeds half of the memory bound before it has a state, since explorations stop there. The
 * warning is not part of the report, which does not depend on the machine.
 */
export function memoryWarning(flags: BoundFlags, machine: Machine): string | undefined {
  const { memory } = boundsIn(flags, machine);
  const used = machine.memoryUsed();
  if (used <= memory / 2) return noAddressSpace();
  const mebibytes = (bytes: number): number => Math.round(bytes / MEBIBYTE);
  const bound =
    flags.maxMemory === undefined
      ? `three quarters of the available memory (${mebibytes(memory)} MiB) leave`
      : `--max-memory ${flags.maxMemory} leaves`;
  return (
    `${bound} no memory for states: the process itself takes ${mebibytes(used)} MiB,` +
    ' and explorations stop at half of the limit. Answers that are not cached are BOUNDED. ' +
    `Write --max-memory ${mebibytes(STEP * Math.ceil((2 * (used + ORDINARY_SCENARIO)) / STEP))} or more`
  );
}

function noAddressSpace(): string | undefined {
  try {
    kernel();
    return undefined;
  } catch (error) {
    if (error instanceof NoAddressSpace) return `${error.message}. Answers that are not cached are BOUNDED`;
    throw error;
  }
}

/** Milliseconds between two looks at the memory, each of which is a system call. */
const MEMORY_EVERY = 20;

/**
 * Explorations call this often, to learn whether to stop. They stop at half of the memory, because the analysis of a
 * complete graph takes about as much again.
 */
export function stopAt(
  { deadline, memory }: Bounds,
  { now, memoryUsed, interrupted }: Pick<Machine, 'now' | 'memoryUsed' | 'interrupted'>,
): Stop {
  let looked = -Infinity;
  let full = false;
  return () => {
    if (interrupted()) return 'interrupted';
    const time = now();
    if (time >= deadline) return 'out of time';
    if (time - looked >= MEMORY_EVERY) {
      looked = time;
      full = memoryUsed() > memory / 2;
    }
    return full ? 'out of memory' : undefined;
  };
}
