/** Runs the commands and the files of one step. */
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { countKnownFaults, type JestResults, requireRun } from './jest-results';
import { filesOf, type Step } from './part';
import { jsonLines } from './runs';
import type { Observation } from '../../test/nodes/record';
import { testMatch } from '../files';
import { provide } from '../install';
import { Failure, run } from '../shell';

const OFFLINE = ['unshare', '--net', 'sh', '-c', 'ip link set lo up && exec "$@"', 'sh'];
const JEST = ['jest', '--reporters=default', '--ci'];
const PRECOMPILED_JEST = [process.execPath, 'projenrc/test.js'];
const PROGRESS = ['--reporters=<rootDir>/test/progress-reporter.js'];

export interface Outcome {
  /** The message, if the step failed. */
  readonly failure?: string;
  readonly minutes: number;
  /** The number of tests that failed on purpose. */
  readonly knownFaults: number;
  readonly observations: readonly Observation[];
}

/** There is no report if jest has not started, or was killed. */
const readReport = (report: string): JestResults =>
  existsSync(report) ? JSON.parse(readFileSync(report, 'utf8')) : { testResults: [] };

/** @param report the file for jest's results */
function runJest(step: Step, options: readonly string[], env: Readonly<Record<string, string>>, report: string): void {
  const { part } = step;
  const choosesTests = options.some((option) => /^(-t|--testNamePattern)/.test(option));
  const [program, ...command] = [...(part.isOffline ? OFFLINE : []), ...(part.isPrecompiled ? PRECOMPILED_JEST : JEST)];
  run(
    program,
    [
      ...command,
      ...testMatch(step.files ?? part.files!),
      ...(part.needs.includes('nodes') ? PROGRESS : []),
      '--forceExit',
      `--testTimeout=${(part.testMinutes ?? 30) * 60_000}`,
      '--json',
      `--outputFile=${report}`,
      ...(part.isParallel ? [] : ['--runInBand']),
      ...(part.only === undefined || choosesTests ? [] : [`--testNamePattern=${part.only}`]),
      ...options,
    ],
    env,
  );
  requireRun(readReport(report), choosesTests);
}

/** @param options for jest */
export function runStep(step: Step, options: readonly string[]): Outcome {
  const { part } = step;
  const folder = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-suite-'));
  const [report, observations] = [join(folder, 'results.json'), join(folder, 'observations.jsonl')];
  const env = {
    ...part.env,
    ...(process.env.NODES_TIMEOUT && { NODES_TIMEOUT: process.env.NODES_TIMEOUT }),
    ...(part.isCompiled && { IS_COMPILED: 'true' }),
    OBSERVATIONS: observations,
    PATH: provide(part.needs, false),
  };
  const start = Date.now();
  let failure: string | undefined;
  try {
    for (const command of part.commands ?? []) run('sh', ['-c', command], env);
    if (filesOf(step).length > 0) runJest(step, options, env, report);
    else if (part.commands === undefined) throw new Failure('No test ran.');
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    failure = error.message;
  }
  const outcome = {
    failure,
    minutes: Number(((Date.now() - start) / 60_000).toFixed(1)),
    knownFaults: countKnownFaults(readReport(report)),
    observations: jsonLines<Observation>(observations),
  };
  rmSync(folder, { recursive: true, force: true });
  return outcome;
}
