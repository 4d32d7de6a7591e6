/** Goal: the gate continues where it stopped, and the results claim no more than the runs show. */
import { execFileSync } from 'child_process';
import { appendFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { measurementsAfter, measurementsText } from '../../projenrc/results/measurements';
import { type Release, releaseAfter } from '../../projenrc/results/release';
import { poolSentences } from '../../projenrc/results/result-tables';
import { GATE } from '../../projenrc/suites/gate';
import { nameOf, stepsOf } from '../../projenrc/suites/part';
import { remainingSteps } from '../../projenrc/suites/remaining';
import { addRun, cleanCommit, type Run, RUNS, whyNoResult } from '../../projenrc/suites/runs';
import { TOOL_VERSION } from '../../src/base/version';
import { temporaryFolder } from '../cli/fake';
import type { Observation } from '../nodes/record';

const stepsIn = (suite: string): string[] =>
  GATE.find(({ name }) => name === suite)!
    .parts.flatMap(stepsOf)
    .map(nameOf);
const ALL = GATE.flatMap(({ name }) => stepsIn(name));
const NONE: Release = { version: '1.0.0', suites: [], pool: [] };

const run = (step: string, more: Partial<Run> = {}): Run => ({
  step,
  version: TOOL_VERSION,
  commit: 'first',
  date: '',
  result: 'passed',
  minutes: 1.5,
  observations: [],
  ...more,
});

describe('the gate', () => {
  const folder = temporaryFolder();
  const SETTINGS = ['-c', 'user.name=Test', '-c', 'user.email=test@example.com', '-c', 'commit.gpgSign=false'];
  const git = (...args: string[]): string =>
    execFileSync('git', [...SETTINGS, ...args], { cwd: folder(), encoding: 'utf8', stdio: 'pipe' }).trim();
  const remaining = (since = 'HEAD', release = NONE): string[] => remainingSteps(folder(), since, release).map(nameOf);
  let commit: string;

  beforeEach(() => {
    writeFileSync(join(folder(), '.gitignore'), '.cache');
    git('init');
    git('add', '.');
    git('commit', '--message=First');
    commit = git('rev-parse', 'HEAD').slice(0, 8);
  });

  test('continues with the steps that have not passed, also after a half-written line', () => {
    addRun(folder(), run(ALL[0], { commit }));
    addRun(folder(), run(ALL[1], { commit }));
    appendFileSync(join(folder(), RUNS), '\n{"step":"');
    addRun(folder(), run(ALL[1], { commit, result: 'failed' }));
    expect(remaining()).toEqual(ALL.slice(1));
    expect(cleanCommit(folder())).toBe(commit);
  });

  test('accepts the pass of an earlier commit only on request, and none of another branch or version', () => {
    addRun(folder(), run(ALL[0], { commit }));
    addRun(folder(), run(ALL[1], { commit: git('commit-tree', '-m', 'Other', '-p', 'HEAD', 'HEAD^{tree}') }));
    addRun(folder(), run(ALL[2], { commit, version: '1.0.0' }));
    git('commit', '--allow-empty', '--message=Mend');
    expect(remaining()).toEqual(ALL);
    expect(remaining(commit)).toEqual(ALL.slice(1));
    expect(() => remaining('unknown')).toThrow('unknown is no commit of this branch');
  });

  test('accepts the committed pass of a suite, unless a step has failed here', () => {
    const [failed, ...others] = stepsIn('faults');
    const suites = [{ suite: 'faults', commit, result: 'passed' as const, minutes: 1 }];
    addRun(folder(), run(failed, { commit, result: 'failed' }));
    expect(remaining(commit, { version: TOOL_VERSION, suites, pool: [] })).toEqual(
      ALL.filter((step) => !others.includes(step)),
    );
    expect(remaining(commit, { version: '1.0.0', suites, pool: [] })).toEqual(ALL);
  });

  test('records only whole steps of one commit', () => {
    expect(whyNoResult([], {}, commit, commit)).toBeUndefined();
    expect(whyNoResult(['-t', 'rolling'], {}, commit, commit)).toBe('it had the option -t');
    expect(whyNoResult([], { DISASTER_MINUTES: '1' }, commit, commit)).toBe('DISASTER_MINUTES is set');
    expect(whyNoResult([], {}, commit, undefined)).toBe('the tree changed during the run');
    writeFileSync(join(folder(), 'new.ts'), '');
    expect(whyNoResult([], {}, cleanCommit(folder()), cleanCommit(folder()))).toBe('the tree has uncommitted changes');
  });
});

const POWER: Observation = { table: 'engine', server: 'etcd 3.7.1', event: 'all lose power', answered: 10, lost: 0 };

describe('the results of a release', () => {
  const [first, ...others] = stepsIn('faults');
  const passes = others.map((step) => run(step, { commit: 'second' }));
  const suitesAfter = (runs: Run[], committed = NONE) => releaseAfter(committed, TOOL_VERSION, runs).suites;

  test('have a pass only when each step of a suite has passed, with the earliest commit and the sums', () => {
    expect(suitesAfter(passes)).toEqual([]);
    const observations: Observation[] = [POWER, POWER, { ...POWER, table: 'anomalies', lost: 7 }];
    const writes = [{ server: 'etcd 3.7.1', events: 2, acknowledged: 20, lost: 0 }];
    expect(suitesAfter([run(first, { observations }), ...passes])).toEqual([
      { suite: 'faults', commit: 'first', result: 'passed', minutes: 7.5, writes },
    ]);
  });

  test('count the writes that the loss of a zone cost, but not the writes that no backup could have', () => {
    const zone: Observation = { ...POWER, table: 'outages', lost: 1 };
    const cluster: Observation = { ...zone, answered: undefined, lost: 217, recoveryPoint: 54 };
    expect(suitesAfter([run(first, { observations: [zone, cluster] }), ...passes])).toMatchObject([
      { writes: [{ events: 1, acknowledged: 10, lost: 1 }] },
    ]);
  });

  test('have a failure as soon as a step has failed', () => {
    expect(suitesAfter([run(first, { result: 'failed' })])).toMatchObject([{ suite: 'faults', result: 'failed' }]);
  });

  test('name a step that passed on a second try, with the writes that it lost, but not a step that was mended', () => {
    const failure = run(first, { result: 'failed', observations: [{ ...POWER, lost: 3 }] });
    expect(suitesAfter([failure, run(first), ...passes])).toMatchObject([{ flaky: [first], writes: [{ lost: 3 }] }]);
    expect(suitesAfter([failure, run(first, { commit: 'second' }), ...passes])).toEqual([
      { suite: 'faults', commit: 'second', result: 'passed', minutes: 7.5 },
    ]);
  });

  test('keep the suites of another clone, and none of an earlier version', () => {
    const suites = [{ suite: 'model', commit: 'first', result: 'passed' as const, minutes: 1 }];
    expect(suitesAfter(passes, { version: TOOL_VERSION, suites, pool: [] })).toEqual(suites);
    expect(suitesAfter(passes, { version: '1.0.0', suites, pool: [] })).toEqual([]);
  });

  test('have each file of the pool that has run, here or in another clone', () => {
    const [mongodb, mysql] = ['mongodb', 'mysql'].map((engine) => `lives lives/${engine}.suite.ts`);
    const elsewhere = releaseAfter(NONE, TOOL_VERSION, [run(mysql)]);
    const release = releaseAfter(elsewhere, TOOL_VERSION, [run(mongodb, { result: 'failed' })]);
    expect(release).toMatchObject({
      suites: [],
      pool: [
        { suite: mongodb, result: 'failed' },
        { suite: mysql, result: 'passed' },
      ],
    });
    expect(poolSentences(release, [])).toContain(
      `2 have run with ${TOOL_VERSION}, and **these have failed**: \`${mongodb}\`.`,
    );
    expect(releaseAfter({ ...release, version: '1.0.0' }, TOOL_VERSION, []).pool).toEqual([]);
  });
});

describe('the measurements', () => {
  const after = (...observations: Observation[]) =>
    JSON.parse(
      measurementsText(measurementsAfter({ started: [], events: [], edits: {} }, [run('', { observations })])),
    );

  test('keep the latest run of a quoted event, even if it failed, and no other event', () => {
    const { events, started } = after(
      { ...POWER, pause: 9 },
      { ...POWER, hasFailed: true },
      { ...POWER, event: 'other' },
    );
    const { answered: _, ...quoted } = POWER;
    expect([events, started]).toEqual([[{ ...quoted, version: TOOL_VERSION, hasFailed: true }], ['etcd 3.7.1']]);
  });

  test('do not count a server as started, or an edit as tried, by a run that failed', () => {
    const edit: Observation = { ...POWER, table: 'edits', event: 'edit', cells: ['labels added', 'labels removed'] };
    expect(after({ ...edit, hasFailed: true }).started).toEqual([]);
    expect(after(edit, { ...edit, cells: ['labels added'], hasFailed: true }).edits).toEqual({
      'etcd 3.7.1': ['labels removed'],
    });
  });
});
