/**
 * Goal: the answers that were typed on a real control plane stay as they are, and each form in which people have the
 * same situation gets the answer that it allows. `REWRITE=1 npm run suite -- cluster` records the input anew.
 */
import { readFileSync } from 'fs';
import { join } from 'path';
import { diagnosisOf, diagnosisOfText, expectValid } from './live';
import { RECORDED, recordingOf } from './recordings';
import { TESTDATA } from './situations';
import { diagnosisText } from '../../src/report/diagnose/text';
import { casesIn, expectAnswer } from '../answer';
import { CONTAINERS } from '../cluster-bench/diagnose/containers';
import { CONTROLLERS } from '../cluster-bench/diagnose/controllers';
import { STORAGE } from '../cluster-bench/diagnose/storage';

const firstLine = (text: string): string => text.split('\n')[0];

test.each(casesIn(RECORDED))('%s', (name) => {
  const { objects, described, tables } = recordingOf(name);
  const ofKinds = (...kinds: readonly string[]) => diagnosisOf(objects.filter(({ kind }) => kinds.includes(kind)));
  const whole = diagnosisOf(objects);
  const parts = {
    'sets and pods': ofKinds('StatefulSet', 'Deployment', 'DaemonSet', 'Job', 'Pod'),
    'pods': ofKinds('Pod'),
    'events': ofKinds('Event'),
    'described': diagnosisOfText(described),
    'tables': diagnosisOfText(tables),
  };
  [whole, ...Object.values(parts)].forEach(expectValid);
  const lines = Object.entries(parts).map(([form, diagnosis]) => `${form}: ${firstLine(diagnosisText(diagnosis))}\n`);
  expectAnswer(join(RECORDED, name), `${diagnosisText(whole)}\n${lines.join('')}`);
});

const SITUATIONS = Object.entries({ ...STORAGE, ...CONTAINERS, ...CONTROLLERS });

// Causes have no id, so the long test matches their words. This test notices a rewording first.
test.each(SITUATIONS)('%s has the words that the test on the control plane looks for', (name, situation) => {
  const { says, person = [] } = situation;
  const diagnosis = diagnosisOf(recordingOf(name).objects);
  expect(diagnosisText(diagnosis)).toMatch(says);
  const steps = [...diagnosis.sets, ...diagnosis.workloads].flatMap((each) => each.steps);
  const isUnknown = (missing: string) => !person.some(([words]) => words.test(missing));
  expect(steps.filter(({ missing }) => missing !== undefined && isUnknown(missing))).toEqual([]);
});

/** The verb, the kind of object and the options of each command in the answers of a folder. */
function commandsIn(folder: string): Set<string> {
  const text = casesIn(folder)
    .map((name) => readFileSync(join(folder, name, 'answer.txt'), 'utf8'))
    .join('');
  return new Set(
    [...text.matchAll(/^ {2}(?:run| {3}) {2}(?:\d+\. )?kubectl (\S+) (\w*)(.*)/gm)].map(([, verb, kind, rest]) =>
      [verb, /cordon|logs/.test(verb) ? '' : kind, ...new Set(rest.match(/--[a-z-]+/g))].join(' '),
    ),
  );
}

test('the other situations have only commands that were typed in these', () => {
  const typed = commandsIn(RECORDED);
  // The suite types `describe pod` in a test of its own.
  expect([...commandsIn(TESTDATA)].filter((command) => !typed.has(command))).toEqual(['describe pod']);
  expect(typed.size).toBeGreaterThan(25);
});
