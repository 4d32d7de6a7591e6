import { readFileSync } from 'fs';
import { fileURLToPath } from 'url';
import { REFUTED, Refuted } from '../../examples/refuted';
import { tour } from '../../examples/tour';
import { PLAIN } from '../../src/report/format/palette';

function runTour(): { unexpected: string[]; text: string } {
  const lines: string[] = [];
  const unexpected = tour((line) => lines.push(line), PLAIN);
  return { unexpected, text: lines.join('\n') };
}

test('npm start reports that all results are as expected', () => {
  const { unexpected, text } = runTour();
  expect(unexpected).toEqual([]);
  // Other tests pin the numbers of states.
  const [, page] = /(file:\S+)/.exec(text)!;
  expect(readFileSync(fileURLToPath(page), 'utf8')).toContain('deletes the data of cache-2');
  expect(text.replace(/[\d,]+(?= states)/g, 'N').replace(page, 'PAGE')).toMatchSnapshot();
});

test('npm start names an example with an unexpected result', () => {
  const list = REFUTED as Refuted[];
  const kept = list.splice(0, 1);
  list.unshift({ ...kept[0], errors: [] });
  const { unexpected, text } = runTour();
  list.splice(0, 1, ...kept);
  expect(unexpected).toEqual([kept[0].name]);
  expect(text).toContain(`UNEXPECTED  ${kept[0].name}`);
  expect(text).toContain(`Unexpected results: ${kept[0].name}.`);
});
