/** Compares what the present code and the last release synthesize for a program. */
import { findObjections } from './objections';
import { findRegressions } from './regressions';
import { Program, synthesize, Variation } from './synthesis';
import * as present from '../../../src';
import { LAST_RELEASE, releasedLibrary } from '../../disasters/released-library';

export const LAST = releasedLibrary(LAST_RELEASE);

/** One line for each thing that a program of the last release loses. */
export function compareWithLastRelease(program: Program, variation: Variation): string[] {
  const [before, after] = [LAST, present].map((each) => synthesize(program, each, variation));
  // A program that the last release cannot run either has nothing to lose, but the present code has to run it.
  if (before instanceof Error) return variation === 'as written' && after instanceof Error ? [after.message] : [];
  const regressions = findRegressions(before, after);
  if (variation === 'as written' && !program.isPartial && !(after instanceof Error)) {
    // For these, the changelog has a step: `tls: false`, or a stop. updates/closing.suite.ts takes both.
    const closed = after
      .filter(({ metadata }) => metadata.annotations?.['cdk8s-stateful/issuance']?.includes('full-stop'))
      .map(({ metadata }) => `plan: ${metadata.name}/certificates: `);
    regressions.push(
      ...findObjections(before, after).filter((line) => !closed.some((start) => line.startsWith(start))),
    );
  }
  return regressions;
}
