/** Brings the runs of this clone into the repository. */
import { committedMeasurements, MEASUREMENTS, measurementsAfter, measurementsText } from './measurements';
import { committedRelease, releaseAfter, RESULTS } from './release';
import { TOOL_VERSION } from '../../src/base/version';
import { type Files, read, ROOT } from '../files';
import { Failure } from '../shell';
import { TURNS, turnsOf, turnsText } from '../suites/pool';
import { runsOfThisVersion } from '../suites/runs';

export function resultFiles(): Files {
  const runs = runsOfThisVersion(ROOT);
  if (runs.length === 0)
    throw new Failure(`Nothing was written, because this clone has no run of ${TOOL_VERSION}: npm run suite -- gate`);
  return {
    [RESULTS]: `${JSON.stringify(releaseAfter(committedRelease(ROOT), TOOL_VERSION, runs), undefined, 2)}\n`,
    [MEASUREMENTS]: measurementsText(measurementsAfter(committedMeasurements(), runs)),
    [TURNS]: turnsText(turnsOf(read(TURNS), runs)),
  };
}
