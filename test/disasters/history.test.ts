import { answersEachKind, Call, checkSet, longestPause, ofReplacedPrimaries, WORKERS_OF_SERVICE } from './history';

const add = (value: number, begin: number, end: number, term = 1, outcome: Call['outcome'] = 'answered'): Call => ({
  worker: 0,
  kind: 'add',
  value,
  found: term,
  begin: begin * 1e6,
  end: end * 1e6,
  outcome,
});
const NONE = { lost: [], foreign: [], ofTwoPrimaries: [] };

test.each<[string, Call[], number[], object]>([
  ['a failover', [add(1, 0, 1), add(2, 30, 31, 2)], [1, 2], {}],
  ['a write without an answer, kept or not', [add(1, 0, 3, 1, 'unknown'), add(2, 3, 6, 1, 'unknown')], [1], {}],
  ['a late answer of the former primary', [add(1, 0, 40), add(2, 30, 31, 2)], [1, 2], {}],
  ['an answered write that is gone', [add(1, 0, 1), add(2, 30, 31, 2)], [2], { lost: [1] }],
  ['a refused write that is there', [add(1, 0, 1, 1, 'refused')], [1], { foreign: [1] }],
  ['an element that nobody added', [], [7], { foreign: [7] }],
  ['a former primary that goes on', [add(1, 30, 31, 2), add(2, 32, 33)], [1, 2], { ofTwoPrimaries: [2] }],
])('%s', (_, calls, elements, anomalies) => {
  expect({
    ...checkSet(calls, elements),
    ofTwoPrimaries: ofReplacedPrimaries(calls).map(({ value }) => value),
  }).toEqual({ ...NONE, ...anomalies });
});

test('answered swaps do not hide that adds still fail', () => {
  const swap: Call = { ...add(3, 4, 5), kind: 'swap' };
  const calls = [add(1, 0, 1), add(2, 2, 3, 1, 'unknown'), swap];
  expect(answersEachKind(calls, 1)).toBe(false);
  expect(answersEachKind([...calls, add(4, 6, 7)], 1)).toBe(true);
});

test('the longest pause is between two answers of the Service', () => {
  const calls = [
    add(1, 0, 1),
    add(2, 1, 4, 1, 'unknown'),
    { ...add(3, 5, 6), worker: WORKERS_OF_SERVICE },
    add(4, 20, 21),
  ];
  expect(longestPause(calls)).toBe(20);
});
