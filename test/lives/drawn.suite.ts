/** Goal: in a life that is drawn at random, `plan`, `prove` and `diagnose` keep their word. See README.md. */
import { Life, report } from './life';
import { editsFor } from './program';
import { drawSteps, shorten, Step } from './steps';
import { Subject, SubjectName, SUBJECTS } from './subjects';
import { endedAfter } from '../engines/shared/drill';

const SEED = Number(process.env.LIFE_SEED ?? 1);
const MINUTES = Number(process.env.LIFE_MINUTES ?? 90);

/** Lives that have failed, shortened. */
const KEPT: { readonly subject: SubjectName; readonly steps: readonly Step[] }[] = [
  // Two new servers with a certificate cannot join one without it.
  {
    subject: 'MySQL',
    steps: [
      { kind: 'edit', edits: ['replicas'] },
      { kind: 'edit', edits: ['replicas', 'certificate'] },
    ],
  },
];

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

test.each(Object.entries(SUBJECTS))(`a life with %s and Valkey, from the seed ${SEED}`, async (_, subject) => {
  const deadline = Date.now() + MINUTES * 60_000;
  const failure = await failureOf(subject, drawSteps(SEED, editsFor(subject)), deadline);
  if (!failure) return;
  const fails = async (steps: readonly Step[]) =>
    Date.now() < deadline && (await failureOf(subject, steps, Infinity)) !== undefined;
  const shortest = await shorten(failure.taken, fails);
  throw new Error(`Add this life to KEPT: ${JSON.stringify(shortest)}`, { cause: failure.error });
});

for (const { subject, steps } of KEPT) {
  test(`${subject}: ${JSON.stringify(steps)}`, async () => {
    expect(await failureOf(SUBJECTS[subject], steps, Infinity)).toBeUndefined();
  });
}
