import { COUNTS, problemOf } from './benchmark-counts';
import { timed } from '../../benchmarks/processor-time';
import { explore } from '../../src/prove/search/explore';

/** Goal: the benchmark always explores the same graphs. benchmark.suite.ts checks the C program that it is compared with. */
test.each(COUNTS)(
  '%i replicas, %i faults, %s caches: the number of states and transitions is unchanged',
  (replicas, faults, caches, states, transitions) => {
    const search = explore(problemOf(replicas, faults, caches), [], { maxStates: 1_000_000, keepEdges: false });
    expect(search).toMatchObject({ states, transitions, frontier: 0 });
  },
);

test('a program that fails throws an error instead of being timed', () => {
  expect(() => timed('.', process.execPath, '-e', 'process.exit(3)')).toThrow('ended with 3');
});
