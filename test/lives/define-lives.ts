/** Goal: in a life that is drawn at random, `plan`, `prove` and `diagnose` keep their word. See README.md. */
import { Life, report } from './life';
import { editsFor } from './program';
import { drawSteps, shorten, Step } from './steps';
import { Subject, SubjectName, SUBJECTS } from './subjects';
import { endedAfter } from '../engines/shared/drill';

/** By default the date, such as 20260102, so that each night tries other lives. */
const SEED = Number(process.env.LIFE_SEED ?? new Date().toISOString().slice(0, 10).replaceAll('-', ''));
const MINUTES = Number(process.env.LIFE_MINUTES ?? 90);

/** Takes steps until the deadline. Returns the error and the steps up to it, if there is one. */
async function failureOf(subject: Subject, steps: readonly Step[], deadline: number) {
  const taken: Step[] = [];
  try {
    await endedAfter(new Life(subject), async (life) => {
      await life.begin();
      for (const step of steps) {
        if (Date.now() > deadline) break;
        taken.push(step);
        report(subject, `${taken.length}. ${JSON.stringify(step)}`);
        await life.take(step);
      }
    });
  } catch (error) {
    report(subject, String(error));
    return { error, taken };
  }
  report(subject, `Passed ${taken.length} of ${steps.length} steps.`);
  expect(taken).not.toEqual([]);
  return undefined;
}

/** @param kept lives that have failed, shortened */
export function defineLives(name: SubjectName, kept: readonly (readonly Step[])[] = []): void {
  const subject: Subject = SUBJECTS[name];

  test(`a life with ${name} and Valkey, from the seed ${SEED}`, async () => {
    const deadline = Date.now() + MINUTES * 60_000;
    report(subject, `LIFE_SEED=${SEED}`);
    const failure = await failureOf(subject, drawSteps(SEED, editsFor(subject)), deadline);
    if (!failure) return;
    const fails = async (steps: readonly Step[]) =>
      Date.now() < deadline && (await failureOf(subject, steps, Infinity)) !== undefined;
    const shortest = await shorten(failure.taken, fails);
    throw new Error(`Keep this life in the file of ${name}: ${JSON.stringify(shortest)}`, { cause: failure.error });
  });

  for (const steps of kept) {
    test(`a kept life with ${name}: ${JSON.stringify(steps)}`, async () => {
      expect(await failureOf(subject, steps, Infinity)).toBeUndefined();
    });
  }
}
