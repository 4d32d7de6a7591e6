import { KNOWN_FAULT } from '../projenrc/jest-results';

/**
 * Defines a test of the right behaviour, which fails on purpose until the product is mended. Unlike `test.failing`, it
 * accepts only this symptom, so that a broken setup does not pass for the fault. The runners count these tests apart.
 */
export function testKnownFault(title: string, symptom: RegExp, run: () => unknown): void {
  test(`${KNOWN_FAULT}${title}`, async () => {
    try {
      await run();
    } catch (error) {
      if (symptom.test(String(error))) return;
      throw error;
    }
    throw new Error('The known fault did not occur. If it is mended, make this an ordinary test.');
  });
}

/**
 * Runs a test that a bug of a server fails now and then, so that the bug does not block a release. Only this symptom is
 * excused, and it is printed.
 */
export async function excuseKnownIssue(symptom: RegExp | undefined, run: () => Promise<void>): Promise<void> {
  try {
    await run();
  } catch (error) {
    if (!symptom?.test(String(error))) throw error;
    process.stdout.write(
      `Failed with a symptom of docs/reference/known-issues.md, which is excused: ${String(error)}\n`,
    );
  }
}
