import type { Alerts } from '../report/ci/alerts';
import { inert } from '../report/format/safe';

/** The expectation below its first failure: test dashboards show only the first line of a message. */
export function headline({ alerts, undecided }: Alerts, expectation: string): string {
  const failures = alerts
    .filter(({ level }) => level === 'error')
    .map(({ set, message }) => `${set === undefined ? '' : `${set}: `}${message}`);
  const [first, ...more] = [...failures, ...undecided];
  if (first === undefined) return expectation;
  return inert(`${first}${more.length === 0 ? '' : `, and ${more.length} more`}\n\n${expectation}`);
}

/**
 * Makes the messages of errors harmless: they quote the manifest, and CI runners execute commands that they find in the
 * log of a test.
 */
export function withInertErrors<T>(run: () => T): T {
  try {
    return run();
  } catch (error) {
    if (error instanceof Error) {
      const { message, stack = '' } = error;
      error.message = inert(message);
      error.stack = inert(stack);
    }
    throw error;
  }
}
