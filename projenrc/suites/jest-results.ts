/** Reads what jest's `--json` says of each file. */
import { Failure } from '../shell';

interface JestFile {
  /** The absolute path. */
  readonly name: string;
  readonly assertionResults: readonly { readonly status: string; readonly title?: string }[];
}

export interface JestResults {
  readonly testResults: readonly JestFile[];
}

/** Begins the title of a test that fails on purpose, which jest counts as passed: see test/known-fault.ts. */
export const KNOWN_FAULT = 'known fault: ';

export function countKnownFaults({ testResults }: JestResults): number {
  const tests = testResults.flatMap(({ assertionResults }) => assertionResults);
  return tests.filter(({ status, title }) => status === 'passed' && title?.startsWith(KNOWN_FAULT)).length;
}

const hasPassedTest = ({ assertionResults }: JestFile): boolean =>
  assertionResults.some(({ status }) => status === 'passed');

/** Jest passes if it skips every test. Throws then, and, unless the caller chose tests, if it skipped a whole file. */
export function requireRun({ testResults }: JestResults, isChosen: boolean): void {
  const idle = testResults.filter((file) => !hasPassedTest(file));
  if (idle.length === testResults.length) throw new Failure('No test ran.');
  if (idle.length > 0 && !isChosen) throw new Failure(`No test ran in ${idle.map(({ name }) => name).join(', ')}.`);
}
