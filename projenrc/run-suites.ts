/**
 * `npm run suite -- [--install] NAME [ARGUMENTS OF JEST]` runs a suite of suites.ts. The name `commit` stands for all
 * suites of each commit, and `engine NAME` runs the search and the steps of one engine. `--install` allows apt-get.
 */
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join, resolve } from 'path';
import { chooseRuns } from './choose-suites';
import { ROOT, testMatch } from './files';
import { provide } from './install';
import { countKnownFaults, fileResults, type JestResults, requireRun, resultsOfWhole, toMinutes } from './jest-results';
import { DATA_VARIABLE } from './needs';
import { Failure, run, runMain } from './shell';
import { cleanCommit, hasServers, recordResult } from './suite-results';
import type { Suite } from './suites';

const OFFLINE = ['unshare', '--net', 'sh', '-c', 'ip link set lo up && exec "$@"', 'sh'];
const PROGRESS = ['--reporters=default', '--reporters=<rootDir>/test/progress-reporter.js'];

/** @param report the file for jest's results */
function runJest(suite: Suite, args: readonly string[], env: Readonly<Record<string, string>>, report: string): void {
  const choosesTests = args.some((arg) => /^(-t|--testNamePattern)/.test(arg));
  const [program, ...command] = [...(suite.isOffline ? OFFLINE : []), 'jest'];
  run(
    program,
    [
      ...command,
      ...testMatch(suite.files!),
      ...(suite.needs.includes('nodes') ? PROGRESS : []),
      '--ci',
      '--forceExit',
      `--testTimeout=${(suite.testMinutes ?? 30) * 60_000}`,
      '--json',
      `--outputFile=${report}`,
      ...(suite.isParallel ? [] : ['--runInBand']),
      ...(suite.only === undefined || choosesTests ? [] : [`--testNamePattern=${suite.only}`]),
      ...args,
    ],
    env,
  );
  requireRun(readReport(report), choosesTests);
}

/** There is no report if jest has not started, or was killed. */
const readReport = (report: string): JestResults =>
  existsSync(report) ? JSON.parse(readFileSync(report, 'utf8')) : { testResults: [] };

/** The folder of the outside data: the one that is named, or else `shared` beside the clone if it has them. */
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

/** With one of these, a suite runs other cases than its own, or on another cluster. */
const VARIATIONS = ['DISASTER_MINUTES', 'KUBECONFIG', 'LIFE_MINUTES', 'REWRITE'];

/** Why a run is no result of its suite, if it is none. The commits are those of `cleanCommit` at its start and its end. */
export function whyNoResult(
  args: readonly string[],
  env: NodeJS.ProcessEnv,
  before?: string,
  after?: string,
): string | undefined {
  const option = args.find((arg) => arg.startsWith('-') && !arg.startsWith('--shard='));
  if (option !== undefined) return `it had the option ${option}`;
  const variation = VARIATIONS.find((name) => env[name]);
  if (variation !== undefined) return `${variation} is set`;
  if (before === undefined) return 'the tree has uncommitted changes';
  if (after !== before) return 'the tree changed during the run';
  return undefined;
}

/** Runs a suite. Returns the message of its failure, if it fails. */
function failureOf(suite: Suite, args: readonly string[], report: string): string | undefined {
  const env = { ...suite.env, ...(suite.isCompiled && { IS_COMPILED: 'true' }), PATH: provide(suite.needs, false) };
  try {
    for (const command of suite.commands ?? []) run('sh', ['-c', command], env);
    if (suite.files !== undefined) runJest(suite, args, env, report);
    return undefined;
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    return error.message;
  }
}

interface Outcome {
  readonly result: 'passed' | 'failed';
  /** Its line of the summary. */
  readonly line: string;
  readonly knownFaults?: number;
}

/** Loads the constructs only when it is called, because that takes seconds. */
function presentManifests(): string[] {
  // Some of these programs get warnings on purpose.
  process.removeAllListeners('warning');
  return module.require('../test/engines/shared/digest').engineDigests();
}

/** With arguments, only some files have run, and each gets a result of its own. */
function runAndRecord(suite: Suite, args: readonly string[], commit: string | undefined): Outcome {
  console.log(`\n=== ${suite.name}`);
  const folder = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-suite-'));
  const report = join(folder, 'results.json');
  const start = Date.now();
  const failure = failureOf(suite, args, report);
  const minutes = toMinutes(Date.now() - start);
  const result = failure === undefined ? 'passed' : 'failed';
  const knownFaults = countKnownFaults(readReport(report).testResults);
  const whole = { date: new Date().toISOString(), result, minutes, knownFaults } as const;
  const files = fileResults(readReport(report));
  const runs = args.length === 0 ? resultsOfWhole(whole, files) : files;
  rmSync(folder, { recursive: true, force: true });
  const reason = whyNoResult(args, process.env, commit, cleanCommit(ROOT));
  if (reason === undefined) {
    const manifests = hasServers(suite) ? presentManifests() : undefined;
    for (const facts of runs) recordResult(ROOT, { suite: suite.name, commit: commit!, ...facts, manifests });
  }
  const note = reason === undefined ? '' : `; not recorded, because ${reason}`;
  const title = `${suite.name} (${minutes} min${note})`;
  return { result, knownFaults, line: failure === undefined ? `passed  ${title}` : `FAILED  ${title}: ${failure}` };
}

export function summaryOf(outcomes: readonly Outcome[], withoutData: readonly string[]): string {
  const counts = ['passed', 'failed'].map(
    (word) => `${outcomes.filter(({ result }) => result === word).length} ${word}`,
  );
  if (withoutData.length > 0) counts.push(`${withoutData.length} not run`);
  const knownFaults = outcomes.reduce((sum, outcome) => sum + (outcome.knownFaults ?? 0), 0);
  const faults = knownFaults > 0 ? `; tests that failed on purpose, for a known fault: ${knownFaults}` : '';
  return [
    ...outcomes.map(({ line }) => line),
    ...withoutData.map(
      (name) => `NOT RUN ${name}: no outside data were used. To run it, set ${DATA_VARIABLE} to their folder.`,
    ),
    `suites: ${counts.join(', ')}${faults}`,
  ].join('\n');
}

function main(given: readonly string[]): void {
  const mayUseApt = given[0] === '--install';
  const words = given.slice(mayUseApt ? 1 : 0);
  const chosen = chooseRuns(words);
  const data = dataFolder(ROOT, process.env[DATA_VARIABLE]);
  if (data !== undefined) process.env[DATA_VARIABLE] = data;
  const withoutData = chosen.filter(({ suite }) => suite.hasOutsideData && data === undefined);
  const runs = chosen.filter((each) => !withoutData.includes(each));
  const suites = runs.map(({ suite }) => suite);
  const commit = cleanCommit(ROOT);
  // Install everything first, so that a missing tool shows at once. Each suite sees only its own tools.
  provide(
    suites.flatMap(({ needs }) => needs),
    mayUseApt,
  );
  if (suites.some(({ isCompiled }) => isCompiled)) run('npm', ['run', '-s', 'compile']);
  const outcomes: Outcome[] = [];
  for (const { suite, args } of runs) {
    outcomes.push(runAndRecord(suite, args, commit));
    if (words[0] === 'engine' && outcomes.at(-1)!.result === 'failed') break;
  }
  const notRun = withoutData.map(({ suite }) => suite.name);
  console.log(`\n${summaryOf(outcomes, notRun)}`);
  if (outcomes.length === 0 || outcomes.some(({ result }) => result === 'failed')) process.exitCode = 1;
}

if (require.main === module) runMain(main);
