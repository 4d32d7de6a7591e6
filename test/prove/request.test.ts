import { MistakesError, RequestError, faultsIn, knownNames } from '../../src/base/request';

test('each mistake has a line with its position, if known, and the advice', () => {
  const mistake = {
    rule: 'settings',
    severity: 'error',
    message: 'unknown field node',
    advice: 'write nodes',
  } as const;
  const error = new MistakesError([{ ...mistake, where: { file: 'cluster.yaml', line: 3, column: 5 } }, mistake]);
  expect(error).toBeInstanceOf(RequestError);
  expect(error.lines).toEqual(['cluster.yaml:3:5: unknown field node: write nodes', 'unknown field node: write nodes']);
  expect(error.message).toBe(error.lines.join('\n'));
});

test('names are accepted if all of them are known', () => {
  expect(knownNames('colour', ['red', 'green'], ['green'])).toEqual(['green']);
  expect(() => knownNames('colour', ['red', 'green'], ['green', 'blue'])).toThrow(
    new RequestError('unknown colour blue; known are red, green'),
  );
});

test('the default is one fault, and the limit is a hundred', () => {
  expect([undefined, 0, 100].map(faultsIn)).toEqual([1, 0, 100]);
  for (const faults of [-1, 1.5, 101])
    expect(() => faultsIn(faults)).toThrow(`faults is a whole number from 0 to 100, not ${faults}`);
});
