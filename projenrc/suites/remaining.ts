/** What is left of the gate, so that it continues where it was interrupted. */
import { GATE } from './gate';
import { nameOf, type Step, stepsOf } from './part';
import { isAncestor, isInHistory, latestRun, runsOfThisVersion } from './runs';
import { TOOL_VERSION } from '../../src/base/version';
import type { Release } from '../results/release';
import { Failure } from '../shell';

/**
 * The steps that have not passed at the commit `since` or later.
 *
 * @param release its suites may have passed in another clone
 */
export function remainingSteps(root: string, since: string, release: Release): Step[] {
  if (!isAncestor(root, since, 'HEAD'))
    throw new Failure(
      `Nothing ran, because ${since} is no commit of this branch. Name the commit at which the gate began.`,
    );
  const runs = runsOfThisVersion(root, since);
  const passed = release.version === TOOL_VERSION ? release.suites.filter(({ result }) => result === 'passed') : [];
  return GATE.flatMap(({ name, parts }) => {
    const hasPassed = passed.some(({ suite, commit }) => suite === name && isInHistory(root, commit, since));
    return parts.flatMap(stepsOf).filter((step) => {
      const run = latestRun(runs, nameOf(step));
      return run === undefined ? !hasPassed : run.result === 'failed';
    });
  });
}
