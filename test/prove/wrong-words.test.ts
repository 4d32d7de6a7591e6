/** Goal: a line that is almost a guarantee gets advice about the word that is wrong, and that advice makes it one. */
import { read } from './manifests';
import { sample } from './outage-manifests';
import { prove } from '../../src/prove';
import { findings } from '../../src/report/prove/findings';

const adviceFor = (line: string): string | undefined =>
  findings(prove(read(sample(line))).sets[0]).find(({ diagnostic }) => diagnostic.rule === 'stated/unknown')?.diagnostic
    .advice;

test.each([
  ['loses at most 1h30m after the loss of the cluster', '1h30m'],
  ['loses at most 1.5 hours after the loss of the cluster', '1.5 hours'],
  ['survives the loss of an availability zone', 'an availability zone'],
  ['survives the loss of the cluster', 'the cluster'],
])('%s', (line, wrong) => {
  const [, named, right] = /^instead of "(.*?)".*?"(.*?)"/.exec(adviceFor(line)!)!;
  expect(named).toBe(wrong);
  expect(adviceFor(line.replace(wrong, right))).toBeUndefined();
});

test('any other line gets the list of guarantees', () => {
  expect(adviceFor('never fails')).toContain('write one of these on each line');
});
