/** The results of the latest release that has any. The labels of the engines and the status page follow from them. */
import { readFileSync } from 'fs';
import { join } from 'path';
import { SUITES } from '../suites/gate';
import { nameOf, type Step, stepsOf } from '../suites/part';
import { POOL } from '../suites/pool';
import { latestRun, type Result, type Run } from '../suites/runs';

export const RESULTS = 'test/results.json';

/** The writes of clients to one server, during the events of a suite. */
export interface Writes {
  readonly server: string;
  readonly events: number;
  readonly acknowledged: number;
  readonly lost: number;
}

export interface SuiteResult {
  /** A suite, or a step of the pool. */
  readonly suite: string;
  /** If its steps ran at several commits, the commit of the earliest run. */
  readonly commit: string;
  readonly result: Result;
  readonly minutes: number;
  /** The steps that passed after they had failed at the same commit. */
  readonly flaky?: readonly string[];
  readonly writes?: readonly Writes[];
}

export interface Release {
  readonly version: string;
  readonly suites: readonly SuiteResult[];
  /** The steps of the pool that have run with this version. The pool never runs as a whole, so it has no result. */
  readonly pool: readonly SuiteResult[];
}

export const committedRelease = (root: string): Release => JSON.parse(readFileSync(join(root, RESULTS), 'utf8'));

export const resultOf = ({ suites }: Release, name: string): Result | 'not run' =>
  suites.find(({ suite }) => suite === name)?.result ?? 'not run';

export const sumOf = <Item>(items: readonly Item[], valueOf: (item: Item) => number | undefined): number =>
  items.reduce((total, item) => total + (valueOf(item) ?? 0), 0);

function writesIn(runs: readonly Run[]): Writes[] {
  // The tests of anomalies are meant to lose writes, and a restore loses the writes after its recovery point.
  const judged = runs
    .flatMap(({ observations }) => observations)
    .filter(
      ({ table, lost, recoveryPoint }) => table !== 'anomalies' && recoveryPoint === undefined && lost !== undefined,
    );
  return [...Map.groupBy(judged, ({ server }) => server)].map(([server, own]) => ({
    server,
    events: own.length,
    acknowledged: sumOf(own, ({ answered }) => answered),
    lost: sumOf(own, ({ lost }) => lost),
  }));
}

function summarize(suite: string, latest: readonly Run[], all: readonly Run[]): SuiteResult {
  const hasFailedBefore = ({ step, commit }: Run): boolean =>
    all.some((run) => run.step === step && run.commit === commit && run.result === 'failed');
  const flaky = latest.filter((run) => run.result === 'passed' && hasFailedBefore(run));
  // A second try does not hide the writes that the first try lost.
  const firstTries = all.filter(
    (run) => run.result === 'failed' && flaky.some(({ step, commit }) => step === run.step && commit === run.commit),
  );
  const writes = writesIn([...firstTries, ...latest]);
  return {
    suite,
    commit: all.find((run) => latest.includes(run))!.commit,
    result: latest.every(({ result }) => result === 'passed') ? 'passed' : 'failed',
    minutes: Number(sumOf(latest, ({ minutes }) => minutes).toFixed(1)),
    ...(flaky.length > 0 && { flaky: flaky.map(({ step }) => step) }),
    ...(writes.length > 0 && { writes }),
  };
}

/** A suite has passed only if each of its steps has. Undefined while some steps have not run, and none has failed. */
function resultOfSteps(name: string, steps: readonly Step[], runs: readonly Run[]): SuiteResult | undefined {
  const done = steps.flatMap((step) => latestRun(runs, nameOf(step)) ?? []);
  const isDecided = done.length === steps.length || done.some(({ result }) => result === 'failed');
  return isDecided ? summarize(name, done, runs) : undefined;
}

/**
 * The results of a version. What these runs do not decide keeps its committed result of the same version.
 *
 * @param runs the runs of that version, the oldest first
 */
export function releaseAfter(committed: Release, version: string, runs: readonly Run[]): Release {
  const kept = committed.version === version ? [...committed.suites, ...committed.pool] : [];
  const latest = (name: string, steps: readonly Step[]): SuiteResult | [] =>
    resultOfSteps(name, steps, runs) ?? kept.find(({ suite }) => suite === name) ?? [];
  return {
    version,
    suites: SUITES.flatMap(({ name, parts }) => latest(name, parts.flatMap(stepsOf))),
    pool: POOL.flatMap(stepsOf).flatMap((step) => latest(nameOf(step), [step])),
  };
}
