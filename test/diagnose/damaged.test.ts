/** Goal: input that people have shortened or mangled gets an answer or a message, and never ends in a crash. */
import { diagnosisOf, diagnosisOfText } from './live';
import { RECORDED, recordingOf } from './recordings';
import type { Diagnosis } from '../../src/diagnose';
import { UsageError } from '../../src/input/usage-error';
import { diagnosisText } from '../../src/report/diagnose/text';
import { casesIn } from '../answer';

const ROUNDS = Number(process.env.ROUNDS ?? 3);
const OTHERS = [undefined, undefined, undefined, null, 'x', -1, [], {}, [null]];

/** The same numbers in every run (a linear congruential generator). */
function numbersFrom(seed: number): (below: number) => number {
  let state = seed;
  return (below) => Math.floor((below * (state = (state * 48271) % 2147483647)) / 2147483647);
}

function answerOf(diagnosed: () => Diagnosis): string {
  try {
    return diagnosisText(diagnosed());
  } catch (error) {
    if (error instanceof UsageError) return error.message;
    throw error;
  }
}

test.each(casesIn(RECORDED).map((name, index) => [name, index] as const))('%s', (name, index) => {
  const { objects, described, tables } = recordingOf(name);
  const next = numbersFrom(7919 * (index + 1));
  const withoutLines = (text: string): string =>
    text
      .split('\n')
      .filter(() => next(8) > 0)
      .join('\n');
  for (let round = 0; round < ROUNDS; round++) {
    const damage = (key: string, value: unknown): unknown =>
      ['', 'kind', 'apiVersion'].includes(key) || /^\d/.test(key) || next(30) > 0 ? value : OTHERS[next(OTHERS.length)];
    const damaged = JSON.parse(JSON.stringify(objects, damage));
    const answers = [
      () => diagnosisOf(damaged),
      ...[described, tables].map((text) => () => diagnosisOfText(withoutLines(text))),
    ];
    expect(answers.map(answerOf).join('')).not.toMatch(/NaN|\[object /);
  }
});
