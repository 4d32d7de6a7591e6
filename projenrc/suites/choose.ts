/** Turns the names after `npm run suite` into steps. */
import { engineNames, shortStep } from './engine-steps';
import { SUITES } from './gate';
import { filesOf, type Part, type Step, stepsOf } from './part';
import { POOL } from './pool';
import { Failure } from '../shell';

export const PARTS: readonly Part[] = [...SUITES.flatMap(({ parts }) => parts), ...POOL];

const USAGE = `Name what to run. test/README.md has the details.
  gate [--since COMMIT]   the suites of a release, without the steps that have passed
  pool [MINUTES]          the files that have waited longest
  changed [COMMIT]        lists the files of the engines that have changed
  SUITE [PATH]            ${SUITES.map(({ name }) => name).join(', ')}
  PART [PATH]             ${PARTS.map(({ name }) => name).join(', ')}
  ENGINE                  the short test of an engine, such as valkey
  PATH                    the files whose path contains it, such as drill/valkey`;

/** The steps of a part, narrowed to the files whose path contains one of these texts. */
function stepsWithPaths(part: Part, paths: readonly string[]): Step[] {
  if (paths.length === 0) return stepsOf(part);
  const matches = (file: string): boolean => paths.some((path) => `test/${file}`.includes(path));
  return stepsOf(part).flatMap((step) => {
    const files = filesOf(step).filter(matches);
    if (files.length === 0) return [];
    return files.length === filesOf(step).length ? step : { part, files };
  });
}

/** Some parts run the files of another part again, with fewer tests or more cases. A path alone means the plain run. */
const isPlain = ({ name, only }: Part): boolean => only === undefined && name !== 'three-faults';

export function chooseSteps(words: readonly string[]): Step[] {
  if (words.length === 0) throw new Failure(USAGE);
  const [name, ...paths] = words;
  if (engineNames().includes(name) && paths.length === 0) return [shortStep(name)];
  const named = SUITES.find((suite) => suite.name === name)?.parts ?? PARTS.filter((part) => part.name === name);
  const steps =
    named.length > 0
      ? named.flatMap((part) => stepsWithPaths(part, paths))
      : PARTS.filter(isPlain).flatMap((part) => stepsWithPaths(part, words));
  if (steps.length === 0) throw new Failure(`Nothing ran, because nothing matches "${words.join(' ')}". ${USAGE}`);
  return steps;
}
