import { isWhole, parseQuantity, quantityOf, quantityText, roundedToMilli } from '../../src/manifest/quantity';

const ONE = 1_000_000_000n;

/** The cases of apimachinery's quantity_test.go (TestQuantityParseEmit, TestQuantityString), and those at the limits of a suffix. */
test.each([
  ['0', '0'],
  ['0Ki', '0'],
  ['-0', '0'],
  ['1Ki', '1Ki'],
  ['1024Mi', '1Gi'],
  ['1000M', '1G'],
  ['1Ei', '1Ei'],
  ['1024Ei', '1024Ei'],
  ['.001Ki', '1024m'],
  ['.000001Ki', '1024u'],
  ['.000000001Ki', '1024n'],
  ['.000000000001Ki', '2n'],
  ['1023', '1023'],
  ['0.5Ki', '512'],
  ['-1Ki', '-1Ki'],
  ['-1024Ki', '-1Mi'],
  ['1025Ki', '1025Ki'],
  ['1.5', '1500m'],
  ['+1.5k', '1500'],
  ['5.', '5'],
  ['100m', '100m'],
  ['1000000E', '1000000E'],
  ['1P', '1P'],
  ['1n', '1n'],
  ['0.1n', '1n'],
  // As the API server answers (conformance/verdicts): without a digit it is 0, and spaces around it do not count.
  ['Gi', '0'],
  ['-m', '0'],
  ['.', '0'],
  ['e3', '0'],
  [' 1Gi ', '1Gi'],
  ['1e3', '1e3'],
  ['1E6', '1e6'],
  ['100e3', '100e3'],
  ['1e0', '1'],
  ['1e-3', '1e-3'],
])('%s is written as %s', (text, canonical) => {
  expect(quantityText(quantityOf(text))).toBe(canonical);
});

test.each(['', ' ', '1 Gi', '1.2.3', '1,5'])('%j is not a quantity', (text) => {
  expect(parseQuantity(text)).toBe(
    "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'",
  );
});

test.each(['1K', '1ki', '1mi', '1GiB', '1e', '1e12345', '1MM'])('%s has an unknown suffix', (text) => {
  expect(parseQuantity(text)).toMatch(
    /^(unable to parse quantity's suffix|quantities must match the regular expression .*)$/,
  );
});

test('a value that is not a quantity counts as 0', () => {
  expect([{}, null, 'x'].map((value) => quantityOf(value).nanos)).toEqual([0n, 0n, 0n]);
  expect(quantityOf(2)).toEqual({ nanos: 2n * ONE, format: 'DecimalSI' });
});

test('resources are kept to a thousandth, rounded up', () => {
  const rounded = (text: string) => quantityText(roundedToMilli(quantityOf(text)));
  expect(['1n', '1m', '1001u', '0', '-1500u', '2'].map(rounded)).toEqual(['1m', '1m', '2m', '0', '-1m', '2']);
  expect(['1', '1500m', '1Ki'].map((text) => isWhole(quantityOf(text)))).toEqual([true, false, true]);
});
