/** `npm run suite -- [--install] NAME [OPTIONS OF JEST]` runs tests: see test/README.md. `--install` allows apt-get. */
import { existsSync } from 'fs';
import { join, resolve } from 'path';
import { chooseSteps } from './choose';
import { changedPaths, enginesTouchedBy, stepsOfEngines } from './engine-steps';
import { GATE } from './gate';
import { nameOf, type Step, stepsOf } from './part';
import { TURNS, turnsOf } from './pool';
import { remainingSteps } from './remaining';
import { type Outcome, runStep } from './run-step';
import { addRun, allRuns, cleanCommit, whyNoResult } from './runs';
import { TOOL_VERSION } from '../../src/base/version';
import { read, ROOT } from '../files';
import { provide } from '../install';
import { DATA_VARIABLE } from '../needs';
import { committedRelease } from '../results/release';
import { Failure, run, runMain } from '../shell';

const POOL_MINUTES = 60;

interface Request {
  readonly steps: readonly Step[];
  /** For jest. */
  readonly options?: readonly string[];
  /** No step begins after this time. */
  readonly minutes?: number;
}

/** The folder of the outside data: the folder that is named, or else `shared` beside the clone if it has them. */
export function dataFolder(root: string, named: string | undefined): string | undefined {
  if (named) {
    const folder = resolve(root, named);
    if (existsSync(folder)) return folder;
    throw new Failure(
      `Nothing ran, because ${DATA_VARIABLE} names ${folder}, which does not exist. Correct the variable, or unset it.`,
    );
  }
  const beside = resolve(root, '../shared');
  return existsSync(join(beside, 'truth/rollouts')) ? beside : undefined;
}

function gateRequest(args: readonly string[], commit: string | undefined): Request {
  if (args.length > 0 && (args[0] !== '--since' || args.length !== 2))
    throw new Failure('Nothing ran. Write gate, or gate --since COMMIT.');
  const reason = whyNoResult([], process.env, commit, commit);
  if (reason !== undefined)
    throw new Failure(`Nothing ran, because ${reason}, so no result could be recorded. Change that, or name a suite.`);
  const steps = remainingSteps(ROOT, args[1] ?? 'HEAD', committedRelease(ROOT));
  const { length } = GATE.flatMap(({ parts }) => parts).flatMap(stepsOf);
  console.log(`${length - steps.length} of the gate's ${length} steps have passed already.`);
  return { steps };
}

function poolRequest(args: readonly string[]): Request {
  const minutes = Number(args[0] ?? POOL_MINUTES);
  if (args.length > 1 || !(minutes > 0)) throw new Failure('Nothing ran. Write pool, or pool and a number of minutes.');
  return { steps: turnsOf(read(TURNS), allRuns(ROOT)).map(({ step }) => step), minutes };
}

function requestOf(words: readonly string[], commit: string | undefined): Request {
  if (words[0] === 'gate') return gateRequest(words.slice(1), commit);
  if (words[0] === 'pool') return poolRequest(words.slice(1));
  const firstOption = words.findIndex((word) => word.startsWith('-'));
  const options = firstOption === -1 ? [] : words.slice(firstOption);
  const steps = chooseSteps(words.slice(0, words.length - options.length));
  const commands = steps.find(({ part }) => part.files === undefined);
  if (options.length > 0 && commands) throw new Failure(`Nothing ran, because ${nameOf(commands)} takes no options.`);
  return { steps, options };
}

function listChanged(base = 'HEAD'): void {
  const engines = enginesTouchedBy(changedPaths(base));
  if (engines.length === 0) return console.log(`No engine's folder and no script of the pods differs from ${base}.`);
  const commands = (names: readonly string[]): string => names.map((name) => `  npm run suite -- ${name}\n`).join('');
  const [gate, pool] = (['gate', 'pool'] as const).map((where) => stepsOfEngines(engines, where).map(nameOf));
  console.log(
    `Changed since ${base}: ${engines.join(', ')}.\nIn the gate:\n${commands(gate)}In the pool:\n${commands(pool)}`,
  );
}

interface Reported extends Pick<Outcome, 'failure' | 'knownFaults'> {
  /** Its line of the summary. */
  readonly line: string;
}

function runAndRecord(step: Step, options: readonly string[], commit: string | undefined): Reported {
  console.log(`\n=== ${nameOf(step)}`);
  const { failure, minutes, knownFaults, observations } = runStep(step, options);
  const reason = whyNoResult(options, process.env, commit, cleanCommit(ROOT));
  if (reason === undefined) {
    const result = failure === undefined ? 'passed' : 'failed';
    const date = new Date().toISOString();
    addRun(ROOT, { step: nameOf(step), version: TOOL_VERSION, commit: commit!, date, result, minutes, observations });
  }
  const title = `${nameOf(step)} (${minutes} min${reason === undefined ? '' : `; not recorded, because ${reason}`})`;
  return { failure, knownFaults, line: failure === undefined ? `passed  ${title}` : `FAILED  ${title}: ${failure}` };
}

export function summaryOf(reports: readonly Reported[], withoutData: readonly string[]): string {
  const failed = reports.filter(({ failure }) => failure !== undefined).length;
  const counts = [`${reports.length - failed} passed`, `${failed} failed`];
  if (withoutData.length > 0) counts.push(`${withoutData.length} not run`);
  const knownFaults = reports.reduce((sum, report) => sum + report.knownFaults, 0);
  const faults = knownFaults > 0 ? `; tests that failed on purpose, for a known fault: ${knownFaults}` : '';
  return [
    ...reports.map(({ line }) => line),
    ...withoutData.map(
      (name) => `NOT RUN ${name}: no outside data were used. To run it, set ${DATA_VARIABLE} to their folder.`,
    ),
    `steps: ${counts.join(', ')}${faults}`,
  ].join('\n');
}

function main(given: readonly string[]): void {
  const mayUseApt = given[0] === '--install';
  const words = given.slice(mayUseApt ? 1 : 0);
  if (words[0] === 'changed') return listChanged(words[1]);
  const commit = cleanCommit(ROOT);
  const { steps: chosen, options = [], minutes = Infinity } = requestOf(words, commit);
  if (chosen.length === 0) return;
  const data = dataFolder(ROOT, process.env[DATA_VARIABLE]);
  if (data !== undefined) process.env[DATA_VARIABLE] = data;
  const withoutData = chosen.filter(({ part }) => part.hasOutsideData && data === undefined);
  const steps = chosen.filter((step) => !withoutData.includes(step));
  // Install everything first, so that a missing tool shows at once. Each step sees only its own tools.
  provide(
    steps.flatMap(({ part }) => part.needs),
    mayUseApt,
  );
  const end = Date.now() + minutes * 60_000;
  const reports: Reported[] = [];
  let isCompiled = false;
  for (const step of steps) {
    if (reports.length > 0 && Date.now() > end) break;
    if (step.part.isCompiled && !isCompiled) run('npm', ['run', '-s', 'compile']);
    isCompiled ||= step.part.isCompiled === true;
    reports.push(runAndRecord(step, options, commit));
  }
  console.log(`\n${summaryOf(reports, withoutData.map(nameOf))}`);
  if (reports.length === 0 || reports.some(({ failure }) => failure !== undefined)) process.exitCode = 1;
}

if (require.main === module) runMain(main);
