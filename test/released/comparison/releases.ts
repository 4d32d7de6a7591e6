/** Compares what the present code and the last release synthesize for a program. */
import { findObjections } from './objections';
import { findRegressions } from './regressions';
import { Program, Release, synthesize, Variation } from './synthesis';
import * as library from '../../../src';
import { LAST_RELEASE, releasedLibrary, releasedSurface, VERSIONS } from '../../disasters/released-library';

export const releaseOf = (version: (typeof VERSIONS)[number]): Release => ({
  version,
  library: releasedLibrary(version),
  surface: releasedSurface(version),
});

const LAST = releaseOf(LAST_RELEASE);
const PRESENT: Release = { version: 'present', library };

/** One line for each thing that a program of the last release loses. */
export function compareWithLastRelease(program: Program, variation: Variation): string[] {
  const [before, after] = [LAST, PRESENT].map((each) => synthesize(program, each, variation, library.Defaults.V1_7));
  // A program that the last release cannot run either has nothing to lose, but the present code has to run it.
  if (before instanceof Error) return variation === 'as written' && after instanceof Error ? [after.message] : [];
  const regressions = findRegressions(before, after);
  if (variation === 'as written' && !program.isPartial && !(after instanceof Error)) {
    regressions.push(...findObjections(before, after));
  }
  return regressions;
}
