import { KNOWN_FAULT } from '../projenrc/suites/jest-results';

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

export const KNOWN_ISSUES_PAGE = 'docs/reference/known-issues.md';

/** A bug of a server that stalls a step now and then, and has no workaround that the step can type. */
export interface KnownIssue {
  /** The anchor of its section in `KNOWN_ISSUES_PAGE`. */
  readonly anchor: string;
  /** Matches the description of the wait that times out. No other error has an excuse, so lost writes fail. */
  readonly wait: RegExp;
}

export const KNOWN_ISSUES = {
  opensearchJoinsNamesake: {
    anchor: 'opensearch-tries-to-join-another-cluster',
    wait: /^(shop is rolled out|the database recovers, or the steps of its page apply)$/,
  },
  rabbitmqStopsAcknowledging: {
    anchor: 'rabbitmq-stops-acknowledging-writes',
    wait: /^\d+ more writes are answered/,
  },
} satisfies Record<string, KnownIssue>;

/** Runs a test, and excuses only the symptom of this issue. It prints that failure with the link to the issue. */
export async function excuseKnownIssue(issue: KnownIssue | undefined, run: () => Promise<void>): Promise<void> {
  try {
    await run();
  } catch (error) {
    const wait = /^Error: not within \d+ seconds: (.*)/.exec(String(error))?.[1];
    if (issue === undefined || wait === undefined || !issue.wait.test(wait)) throw error;
    process.stdout.write(`Expected failure, see ${KNOWN_ISSUES_PAGE}#${issue.anchor}\n${String(error)}\n`);
  }
}
