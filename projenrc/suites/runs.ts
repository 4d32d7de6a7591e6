/** The runs of steps in this clone. Git ignores their file, so a run leaves the checkout as it was. */
import { spawnSync } from 'child_process';
import { appendFileSync, existsSync, mkdirSync, readFileSync } from 'fs';
import { dirname, join } from 'path';
import { TOOL_VERSION } from '../../src/base/version';
import type { Observation } from '../../test/nodes/record';

export const RUNS = '.cache/runs.jsonl';

export type Result = 'passed' | 'failed';

export interface Run {
  /** From `nameOf`. */
  readonly step: string;
  readonly version: string;
  readonly commit: string;
  /** The end of the run, in ISO 8601. */
  readonly date: string;
  readonly result: Result;
  readonly minutes: number;
  /** What its events did to databases. */
  readonly observations: readonly Observation[];
}

/** Undefined if git fails. */
export function git(root: string, ...args: string[]): string | undefined {
  const { status, stdout } = spawnSync('git', args, { cwd: root, encoding: 'utf8' });
  return status === 0 ? stdout.trim() : undefined;
}

/** The commit of a checkout, unless it has changes. */
export function cleanCommit(root: string): string | undefined {
  const changes = git(root, 'status', '--porcelain', '--untracked-files=normal');
  return changes === '' ? git(root, 'rev-parse', 'HEAD')?.slice(0, 8) : undefined;
}

/** Whether `later` is `earlier`, or descends from it. */
export const isAncestor = (root: string, earlier: string, later: string): boolean =>
  git(root, 'merge-base', '--is-ancestor', earlier, later) !== undefined;

/** A process that is killed while it appends leaves a broken line, which is no record. */
export function jsonLines<Line>(file: string): Line[] {
  if (!existsSync(file)) return [];
  return readFileSync(file, 'utf8')
    .split('\n')
    .flatMap((line) => {
      try {
        return [JSON.parse(line) as Line];
      } catch {
        return [];
      }
    });
}

/** The oldest first. */
export const allRuns = (root: string): Run[] => jsonLines(join(root, RUNS));

export function addRun(root: string, run: Run): void {
  const file = join(root, RUNS);
  mkdirSync(dirname(file), { recursive: true });
  appendFileSync(file, `\n${JSON.stringify(run)}`);
}

/** The runs of the present version on this branch. With `since`, only the runs at that commit and later commits. */
export function runsOfThisVersion(root: string, since?: string): Run[] {
  const runs = allRuns(root).filter(({ version }) => version === TOOL_VERSION);
  const commits = [...new Set(runs.map(({ commit }) => commit))].filter((commit) => isInHistory(root, commit, since));
  return runs.filter(({ commit }) => commits.includes(commit));
}

export const isInHistory = (root: string, commit: string, since?: string): boolean =>
  isAncestor(root, commit, 'HEAD') && (since === undefined || isAncestor(root, since, commit));

export const latestRun = (runs: readonly Run[], step: string): Run | undefined =>
  runs.filter((run) => run.step === step).at(-1);

/** With one of these, a step runs other cases than its own, or on another cluster. */
const VARIATIONS = ['BEFORE', 'DISASTER_MINUTES', 'KUBECONFIG', 'LIFE_MINUTES', 'REWRITE'];

/** Why a run is no result of its step, if it is none. The commits are those of `cleanCommit` at its start and its end. */
export function whyNoResult(
  options: readonly string[],
  env: NodeJS.ProcessEnv,
  before?: string,
  after?: string,
): string | undefined {
  if (options.length > 0) return `it had the option ${options[0]}`;
  const variation = VARIATIONS.find((name) => env[name]);
  if (variation !== undefined) return `${variation} is set`;
  if (before === undefined) return 'the tree has uncommitted changes';
  if (after !== before) return 'the tree changed during the run';
  return undefined;
}
