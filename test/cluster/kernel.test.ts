import { randomFrom } from './problems';
import { kernel, leaveMemory, numbers, reserveBytes } from '../../src/cluster/kernel';
import {
  ENDS,
  HEAP,
  LABELS,
  MOST_STATES,
  SLEEPERS,
  SLEEPING,
  SUCCESSORS,
  TARGETS,
} from '../../src/cluster/kernel-code';
import { CACHE, FAULT_CRASHED, KUBELET_READY, USER, fairActors, label } from '../../src/cluster/label';
import { reserveStates } from '../../src/prove/search/state-table';

beforeEach(leaveMemory);

const write = (at: number, values: readonly number[]) => numbers().set(values, at >> 2);
const read = (at: number, count: number) => [...numbers().subarray(at >> 2, (at >> 2) + count)];

/** Rows of this width. Some differ from an earlier row in one word only, and some are equal to one. */
function rowsOf(words: number, count: number, random: (below: number) => number): number[][] {
  const rows: number[][] = [];
  while (rows.length < count) {
    const like = rows.length > 0 && random(2) === 0 ? rows[random(rows.length)] : Array(words).fill(0);
    const row = [...like];
    if (random(3) > 0) row[random(words)] = random(2 ** 31);
    rows.push(row);
  }
  return rows;
}

describe('the table of states', () => {
  test.each([1, 2, 3, 4, 7])('numbers rows of %i words in the order in which they are found, each once', (words) => {
    const bits = 11;
    const [small, large] = [HEAP + 4 * 2 ** bits, HEAP + 8 * 2 ** bits];
    const run = kernel();
    reserveBytes(large + 4 * words * 2 ** bits);
    run.fillTable(words, HEAP, bits, small, 0);
    const known = new Map<string, number>();
    const random = randomFrom(words);
    let states = 0;
    for (let round = 0; round < 20; round++) {
      const rows = rowsOf(words, 250, random);
      write(SUCCESSORS, rows.flat());
      const at = round < 9 ? small : large;
      states = run.insert(words, false, 0, rows.length, HEAP, at === small ? bits : bits + 1, at, states);
      expect(read(TARGETS, rows.length)).toEqual(
        rows.map((row) => known.get(row.join()) ?? (known.set(row.join(), known.size), known.size - 1)),
      );
      expect(states).toBe(known.size);
      // After half of the rounds the table grows, and the rows move behind it.
      if (round === 8) {
        run.move(large, small, 4 * words * states);
        run.fillTable(words, HEAP, bits + 1, large, states);
      }
    }
    expect(states).toBeGreaterThan(2000);
    expect(read(large, words * states).join()).toBe([...known.keys()].join());
  });
});

test('only as many unexpanded states as there is room for have sleeping steps', () => {
  const run = kernel();
  const rows = HEAP + 4 * 2 ** 4;
  run.fillTable(1, HEAP, 4, rows, 0);
  write(SUCCESSORS, [7, 8, 7, 9]);
  write(LABELS, [1, 2, 4, 8]);
  run.insert(1, true, 0, 4, HEAP, 4, rows, 0);
  expect(read(SLEEPING, 4)).toEqual([1, 2, 8, 0]);
  // The next two states would have the entries of states 0 and 1, of which only the first is expanded.
  reserveBytes(rows + 4 * (SLEEPERS + 2));
  write(SUCCESSORS, [10, 11]);
  write(LABELS, [16, 32]);
  expect(run.insert(1, true, 1, 2, HEAP, 4, rows, SLEEPERS)).toBe(SLEEPERS + 2);
  expect(read(SLEEPING, 4)).toEqual([16, 2, 8, 0]);
});

test('the table refuses more states than its entries can number', () => {
  expect(reserveStates({ words: 1, states: MOST_STATES, bits: 27 }, 1)).toBe(false);
  expect(MOST_STATES + 1).toBeLessThan(2 ** 26);
});

test('keepEdges keeps the fair steps that change the state', () => {
  kernel();
  write(LABELS, [
    label(KUBELET_READY, 0, 0),
    label(CACHE, 1, 0),
    label(FAULT_CRASHED, 0, 0),
    label(USER, 0, 0),
    label(KUBELET_READY, 2, 0),
  ]);
  write(TARGETS, [7, 5, 9, 6, 4]);
  // State 5 has two steps, state 6 has none, and state 7 has three.
  write(ENDS, [2, 2, 5]);
  expect(kernel().keepEdges(fairActors(), 5, 3, 100)).toBe(2);
  expect(read(TARGETS, 2)).toEqual([7, 4]);
  expect(read(ENDS, 3)).toEqual([101, 101, 102]);
});
