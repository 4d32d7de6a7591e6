import { plural, thousands } from '../../src/base/format';

test.each([
  [0, '0'],
  [999, '999'],
  [1000, '1,000'],
  [51273, '51,273'],
  [1234567, '1,234,567'],
])('%d is formatted as %s', (count, text) => {
  expect(thousands(count)).toBe(text);
});

test('plural adds an s unless the count is 1', () => {
  expect([0, 1, 2].map((count) => plural(count, 'node'))).toEqual(['0 nodes', '1 node', '2 nodes']);
});
