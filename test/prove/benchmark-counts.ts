import { bootstrap } from '../../benchmarks/problems';
import type { Problem } from '../../src/cluster/problem';

/** The sizes of the graphs that the benchmark explores. */
export const COUNTS: readonly (readonly [
  replicas: number,
  faults: number,
  caches: string,
  states: number,
  transitions: number,
])[] = [
  [1, 0, 'stale', 15, 20],
  [2, 1, 'stale', 414, 1126],
  [3, 0, 'stale', 43, 60],
  [3, 2, 'stale', 11153, 46395],
  [3, 3, 'stale', 43848, 233752],
  [4, 2, 'stale', 35675, 151652],
  [5, 1, 'stale', 3342, 9550],
  [3, 2, 'fresh', 411, 1413],
  [5, 3, 'fresh', 10079, 50055],
];

export const problemOf = (replicas: number, faults: number, caches: string): Problem => ({
  ...bootstrap(replicas, faults),
  staleCaches: caches === 'stale',
});
