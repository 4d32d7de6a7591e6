import { bootstrap } from './problems';
import type { Ours } from './programs';
import { grouped, median } from './table';
import type { Problem } from '../src/cluster/problem';

const ROUNDS = 3;

/**
 * The bytes per state: the peak memory of the process, minus that of a process with almost nothing to explore. So it includes the table, learned step
 * functions, outgrown arrays and the memory of the JavaScript engine.
 */
export function bytesOfState(ours: Ours, problem: Problem): number {
  const residentOf = (explored: Problem) =>
    median(Array.from({ length: ROUNDS }, () => ours({ problem: explored }).found.resident));
  const { states } = ours({ problem }).found;
  const resident = residentOf(problem);
  const empty = residentOf(bootstrap(1, 0));
  const perState = (resident - empty) / states;
  console.log(
    `${perState.toFixed(1)} bytes a state (a peak of ${megabytes(resident)} MB, of which ${megabytes(empty)} MB without any state; ${grouped(states)} states)`,
  );
  return perState;
}

export const megabytes = (bytes: number): string => (bytes / 1e6).toFixed(0);
