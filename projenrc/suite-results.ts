/**
 * The results of suites. A run appends them to a file that git ignores, so that it leaves the checkout as it was.
 * `npm run generate -- results` copies the latest of each suite into the repository.
 */
import { spawnSync } from 'child_process';
import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'fs';
import { dirname, join } from 'path';
import { suiteFiles } from './suite-files';
import type { Suite } from './suites';

const COMMITTED = 'test/suite-results.jsonl';
const LOCAL = '.cache/suite-results.jsonl';
/** The same for single events on real nodes: see test/nodes/record.ts. */
export const RECORD = 'test/engines/record.jsonl';
export const LOCAL_RECORD = '.cache/record.jsonl';

export interface SuiteResult {
  readonly suite: string;
  /** A path below `test`, if only some files of the suite ran. */
  readonly file?: string;
  /** For a whole run of a suite with servers, the files that it had at that commit. */
  readonly files?: readonly string[];
  readonly commit: string;
  /** The end of the run, in ISO 8601. */
  readonly date: string;
  readonly result: 'passed' | 'failed';
  readonly minutes: number;
  /** The number of tests that failed on purpose. */
  readonly knownFaults?: number;
  /** For a suite with servers, the digest of each engine's manifests at that commit: see test/engines/shared/digest.ts. */
  readonly manifests?: readonly string[];
}

/** Undefined if git fails. */
function git(root: string, ...args: string[]): string | undefined {
  const { status, stdout } = spawnSync('git', args, { cwd: root, encoding: 'utf8' });
  return status === 0 ? stdout.trim() : undefined;
}

/** The commit of a checkout, unless it has changes. */
export function cleanCommit(root: string): string | undefined {
  const changes = git(root, 'status', '--porcelain', '--untracked-files=normal');
  if (changes !== '') return undefined;
  return git(root, 'rev-parse', '--short=8', 'HEAD');
}

const lineOf = (result: object): string => `${JSON.stringify(result)}\n`;

function resultsIn(file: string): SuiteResult[] {
  if (!existsSync(file)) return [];
  const lines = readFileSync(file, 'utf8').split('\n');
  return lines.filter((line) => line !== '').map((line) => JSON.parse(line));
}

export const committedResults = (root: string): SuiteResult[] => resultsIn(join(root, COMMITTED));

export const recordResult = (root: string, result: SuiteResult): void => appendLine(join(root, LOCAL), result);

export function appendLine(file: string, result: object): void {
  mkdirSync(dirname(file), { recursive: true });
  appendFileSync(file, lineOf(result));
}

export const hasServers = ({ needs }: Suite): boolean => needs.includes('nodes') || needs.includes('kind');

/** The status page reads the results of suites with servers file by file, and a file that was added later has not run. */
function withFiles(root: string, suite: Suite, whole: SuiteResult): SuiteResult {
  if (whole.files !== undefined || !hasServers(suite)) return whole;
  const paths = git(root, 'ls-tree', '-r', '--name-only', `${whole.commit}:test`)?.split('\n') ?? [];
  return { ...whole, files: suiteFiles(suite).filter((path) => paths.includes(path)) };
}

/** The last whole run, and the last run of each file that has run since. `results` has the newest first. */
function latestOf(root: string, suite: Suite, results: readonly SuiteResult[]): SuiteResult[] {
  const own = results.filter((result) => result.suite === suite.name);
  const whole = own.find(({ file }) => file === undefined);
  const later = own.filter(({ date }) => whole === undefined || date > whole.date);
  const parts = suiteFiles(suite).flatMap((path) => later.find(({ file }) => file === path) ?? []);
  return whole === undefined ? parts : [withFiles(root, suite, whole), ...parts];
}

/** Copies the latest results of these suites, and all new events, into the repository. Commits of other branches do not count. */
export function collectResults(root: string, suites: readonly Suite[]): void {
  const isInHistory = ({ commit }: SuiteResult): boolean =>
    git(root, 'merge-base', '--is-ancestor', commit, 'HEAD') !== undefined;
  const results = [...committedResults(root), ...resultsIn(join(root, LOCAL)).filter(isInHistory)];
  results.sort((a, b) => b.date.localeCompare(a.date));
  const latest = suites.flatMap((suite) => latestOf(root, suite, results));
  writeFileSync(join(root, COMMITTED), latest.map(lineOf).join(''));

  const known = new Set(resultsIn(join(root, RECORD)).map(lineOf));
  const events = resultsIn(join(root, LOCAL_RECORD)).filter((event) => !known.has(lineOf(event)));
  appendFileSync(join(root, RECORD), events.filter(isInHistory).map(lineOf).join(''));
}
