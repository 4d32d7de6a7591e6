import { compare, type Comparison, isIdentical, type Pair, pairByKey } from '../../src/manifest/compare';
import { isObject, type Json } from '../../src/manifest/json';

const BY_NAME: Comparison<Pair> = {
  isSame: isIdentical,
  children: (pair) => pairByKey(pair, (item) => (isObject(item) ? String(item.name) : undefined)),
};

const differences = (before: Json, after: Json, comparison = BY_NAME): Pair[] =>
  compare<Pair>({ path: [], before, after }, comparison);

test('finds the innermost differences, with items by their keys', () => {
  const before = { env: [{ name: 'A' }, { name: 'B', value: '1' }] };
  const after = { env: [{ name: 'B', value: '2' }], image: 'db' };
  expect(differences(before, after)).toEqual([
    { path: ['env', 'A'], before: { name: 'A' } },
    { path: ['env', 'B', 'value'], before: '1', after: '2' },
    { path: ['image'], after: 'db' },
  ]);
});

test('a list with a repeated key differs as a whole', () => {
  const before = [{ name: 'A' }, { name: 'A' }];
  expect(differences(before, [])).toEqual([{ path: [], before, after: [] }]);
});

test('another order is a difference only on request', () => {
  const before = [{ name: 'A' }, { name: 'B' }];
  const after = [...before].reverse();
  expect(differences(before, after)).toEqual([]);
  expect(differences(before, after, { ...BY_NAME, differsItself: () => true })).toHaveLength(1);
});
