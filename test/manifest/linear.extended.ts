/** Goal: on long texts, which RE2 gets, a linear pattern answers as JavaScript does. */
import { collectPatterns } from '../../projenrc/backtracking/collect';
import { linear } from '../../src/manifest/linear';
import { scatteredRandom } from '../cluster/problems';

test('each linear pattern of the product finds the same matches and groups as JavaScript', async () => {
  const patterns = (await collectPatterns()).filter(({ isLinear }) => isLinear);
  const next = scatteredRandom(1);
  let matched = 0;
  for (const { source, flags, where } of patterns) {
    const literals = source
      .replace(/\\[bdswSDW]|\(\?:/g, '|')
      .replace(/\\(.)/g, '$1')
      .split(/[()[\]|*+?^$]/);
    const pieces = [...literals, ...literals, ...'a1 \t\n\r/.:-="{}\u00a0'];
    const native = new RegExp(source, flags);
    for (let round = 0; round < 30; round += 1) {
      const words = Array.from({ length: 1 + next(8) }, () => pieces[next(pieces.length)]);
      words.splice(next(words.length + 1), 0, 'a /1'[next(4)].repeat(257));
      const text = words.join('');
      const answers = [native, linear(native)].map((pattern) =>
        JSON.stringify([where, text.match(pattern), text.search(pattern), text.replace(pattern, '<$1>')]),
      );
      expect(answers[1]).toBe(answers[0]);
      if (text.search(native) >= 0) matched += 1;
    }
  }
  expect(patterns.length).toBeGreaterThan(100);
  expect(matched).toBeGreaterThan(300);
}, 120_000);

test('named groups, indexes and split work on a long text', () => {
  const text = `${' '.repeat(300)}a=1 b=2`;
  const matches = [...text.matchAll(linear(/(?<name>\w+)=(\d)(x)?/g))];
  expect(matches.map(({ index, groups, 2: value, 3: absent }) => [index, groups!.name, value, absent])).toEqual([
    [300, 'a', '1', undefined],
    [304, 'b', '2', undefined],
  ]);
  expect(text.split(linear(/ +/))).toEqual(['', 'a=1', 'b=2']);
});
