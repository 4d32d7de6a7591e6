/** Goal: a reworded message fails this test, and not a long test hours later. */
import { FRAGMENTS, pattern } from './messages';
import { sourceTexts } from './source-text';

test('src still has each fragment of test/messages.ts, in the file that is named there', () => {
  const sources = [...sourceTexts()];
  const outdated = FRAGMENTS.filter(
    ({ words, file }) => !sources.some(([path, text]) => path.endsWith(`/${file}`) && text.includes(words)),
  );
  expect(outdated).toEqual([]);
});

test('a pattern matches its values literally, and across lines', () => {
  const expression = pattern`^\d: .*${'a.b (c)'}$`;
  expect('0: first\na.b (c)').toMatch(expression);
  expect('0: first\naxb (c)').not.toMatch(expression);
});
