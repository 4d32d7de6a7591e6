import { execFileSync } from 'child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { globsToMatcher } from 'jest-util';
import { temporaryFolder } from './cli/fake';
import { chooseRuns } from '../projenrc/choose-suites';
import { read, repositoryFiles, ROOT } from '../projenrc/files';
import { provide } from '../projenrc/install';
import { fileResults, requireRun, resultsOfWhole } from '../projenrc/jest-results';
import { outcomeOf } from '../projenrc/release-results';
import { dataFolder, summaryOf, whyNoResult } from '../projenrc/run-suites';
import { suiteFiles } from '../projenrc/suite-files';
import { appendLine, cleanCommit, collectResults, committedResults, recordResult } from '../projenrc/suite-results';
import { type Suite, SUITES } from '../projenrc/suites';
import { withSuitesTable } from '../projenrc/suites-table';

/** Goal: no check is left out of CI, and none passes without running. */
const FILES = repositoryFiles();
const matching = (globs: readonly string[]): string[] =>
  FILES.filter(globsToMatcher(globs.map((glob) => `test/${glob}`)));
const filesOf = (suites: readonly Suite[]): string[] => suites.flatMap(suiteFiles).map((path) => `test/${path}`);
const folder = temporaryFolder();

describe('the table of suites', () => {
  test('has every file of tests that `npm test` leaves out', () => {
    const listed = filesOf(SUITES.filter(({ only }) => only === undefined));
    expect(matching(['**/*.@(extended|suite|thorough).ts']).filter((path) => !listed.includes(path))).toEqual([]);
  });

  test('names only slow files that exist', () => {
    const slow: string[] = JSON.parse(read('projenrc/slow-tests.json'));
    expect(slow.filter((path) => !FILES.includes(`test/${path}`))).toEqual([]);
  });

  test('has no glob that matches nothing', () => {
    expect(SUITES.flatMap(({ files = [] }) => files).filter((glob) => matching([glob]).length === 0)).toEqual([]);
  });

  test('marks the suites that read outside data', () => {
    const readers = matching(['**/*.ts']).filter((path) => /^import .*\/outside-data';$/m.test(read(path)));
    const marked = filesOf(SUITES.filter(({ hasOutsideData }) => hasOutsideData));
    expect(readers.length).toBeGreaterThan(0);
    expect(readers.filter((path) => !marked.includes(path))).toEqual([]);
  });

  test('plans at most 40 minutes for each commit', () => {
    expect(
      SUITES.filter(({ when }) => when === 'commit').reduce((sum, { minutes }) => sum + minutes, 0),
    ).toBeLessThanOrEqual(40);
  });
});

test('the suite of one engine has its search, if there is one, and its steps', () => {
  const filesFor = (engine: string) => chooseRuns(['engine', engine]).flatMap(({ args }) => args);
  expect(filesFor('valkey')).toEqual(['durability/valkey.suite.ts', 'engines/valkey/engine.suite.ts']);
  expect(filesFor('nats')).toEqual(['engines/nats/engine.suite.ts']);
  expect(() => filesFor('postgres')).toThrow(/postgres has no suite.* postgresql,/);
});

const file = (name: string, ...statuses: string[]) => ({
  name,
  status: statuses.includes('failed') ? 'failed' : 'passed',
  startTime: 0,
  endTime: 90_000,
  assertionResults: statuses.map((status) => ({ status })),
});

describe('a suite fails', () => {
  test('if a program is missing, and names its package', () => {
    expect(() => provide(['spin', 'z3'], false, folder())).toThrow(
      'missing: spin, z3. On Debian 12: apt-get install spin z3',
    );
    mkdirSync(join(folder(), 'bin'));
    writeFileSync(join(folder(), 'bin/spin'), '');
    expect(provide(['spin'], false, join(folder(), 'bin'))).toBe(join(folder(), 'bin'));
  });

  test('if no test ran', () => {
    expect(() => requireRun({ testResults: [file('a', 'pending')] }, true)).toThrow('No test ran.');
  });

  test('if no test of one file ran, unless the caller chose tests', () => {
    const results = { testResults: [file('a', 'passed', 'pending'), file('b', 'pending')] };
    expect(() => requireRun(results, false)).toThrow('No test ran in b.');
    expect(() => requireRun(results, true)).not.toThrow();
  });
});

describe('outside data', () => {
  test('are in the folder that is named, which has to exist', () => {
    expect(() => dataFolder(folder(), 'data')).toThrow(
      `CDK8S_STATEFUL_TEST_DATA names ${join(folder(), 'data')}, which does not exist`,
    );
    mkdirSync(join(folder(), 'data'));
    expect(dataFolder(folder(), 'data')).toBe(join(folder(), 'data'));
  });

  test('are otherwise beside the clone, but not in any folder of that name', () => {
    const clone = join(folder(), 'clone');
    expect(dataFolder(clone, undefined)).toBeUndefined();
    mkdirSync(join(folder(), 'shared'));
    expect(dataFolder(clone, '')).toBeUndefined();
    mkdirSync(join(folder(), 'shared/truth/rollouts'), { recursive: true });
    expect(dataFolder(clone, undefined)).toBe(join(folder(), 'shared'));
  });

  test('that are missing are named in the summary, and their suite has not passed', () => {
    expect(summaryOf([{ result: 'passed', line: 'passed  lint (1 min)' }], ['data']).split('\n')).toEqual([
      'passed  lint (1 min)',
      'NOT RUN data: no outside data were used. To run it, set CDK8S_STATEFUL_TEST_DATA to their folder.',
      'suites: 1 passed, 0 failed, 1 not run',
    ]);
  });
});

describe('results of suites', () => {
  const SETTINGS = ['-c', 'user.name=Test', '-c', 'user.email=test@example.com', '-c', 'commit.gpgSign=false'];
  const git = (...args: string[]): string =>
    execFileSync('git', [...SETTINGS, ...args], { cwd: folder(), encoding: 'utf8', stdio: 'pipe' });
  let commit: string;

  function cellOf(name: string): string {
    collectResults(
      folder(),
      SUITES.filter((suite) => suite.name === name),
    );
    const rows = withSuitesTable('| suite | when |\n', committedResults(folder())).split('\n');
    return rows.find((row) => row.startsWith(`| \`${name}\``))!.split(' | ')[3];
  }

  beforeEach(() => {
    mkdirSync(join(folder(), 'test/engines'), { recursive: true });
    writeFileSync(join(folder(), 'test/engines/record.jsonl'), '');
    writeFileSync(join(folder(), '.gitignore'), '.cache');
    git('init');
    git('add', '.');
    git('commit', '--message=First');
    commit = git('rev-parse', 'HEAD').slice(0, 8);
  });

  test('come only from whole files of one commit', () => {
    expect(whyNoResult([], {}, commit, commit)).toBeUndefined();
    expect(whyNoResult(['valkey', '--shard=1/2'], {}, commit, commit)).toBeUndefined();
    expect(whyNoResult(['valkey', '-t', 'rolling'], {}, commit, commit)).toBe('it had the option -t');
    expect(whyNoResult([], { DISASTER_MINUTES: '1' }, commit, commit)).toBe('DISASTER_MINUTES is set');
    expect(whyNoResult([], {}, commit, undefined)).toBe('the tree changed during the run');
    expect(cleanCommit(folder())).toBe(commit);
    writeFileSync(join(folder(), 'test/new.suite.ts'), '');
    expect(whyNoResult([], {}, cleanCommit(folder()), cleanCommit(folder()))).toBe('the tree has uncommitted changes');
  });

  test('leave the checkout unchanged, and the table shows the latest of this branch', () => {
    recordResult(folder(), { suite: 'spin', commit, date: '2026-01-01T10:00', result: 'passed', minutes: 2 });
    recordResult(folder(), { suite: 'spin', commit, date: '2026-01-02T10:00', result: 'failed', minutes: 1.5 });
    recordResult(folder(), { suite: 'smt', commit, date: '2026-01-03T10:00', result: 'passed', minutes: 3 });
    const elsewhere = git('commit-tree', '-m', 'Other', 'HEAD^{tree}').trim();
    recordResult(folder(), { suite: 'tla', commit: elsewhere, date: '2026-01-04T10:00', result: 'passed', minutes: 9 });
    expect(git('status', '--porcelain')).toBe('');
    expect(['spin', 'smt', 'tla'].map(cellOf)).toEqual([
      `**failed**, 2026-01-02, ${commit}, 1.5 min`,
      `passed, 2026-01-03, ${commit}, 3 min`,
      'none',
    ]);
  });

  test('of events are added to the record together and once, unless the tree had changes', () => {
    for (const each of [commit, `${commit}-dirty`]) appendLine(join(folder(), '.cache/record.jsonl'), { commit: each });
    collectResults(folder(), []);
    collectResults(folder(), []);
    expect(readFileSync(join(folder(), 'test/engines/record.jsonl'), 'utf8')).toBe(`{"commit":"${commit}"}\n`);
  });

  test('count a known fault as failed on purpose', () => {
    const assertionResults = ['starts', 'known fault: loses writes'].map((title) => ({ title, status: 'passed' }));
    const testResults = [{ ...file(join(ROOT, 'test/export/smt.suite.ts')), assertionResults }];
    const [result] = fileResults({ testResults });
    recordResult(folder(), { suite: 'smt', commit, ...result });
    expect(cellOf('smt')).toContain('**1 failed on purpose**');
    expect(summaryOf([{ ...result, line: '' }], [])).toContain('failed on purpose, for a known fault: 1');
  });

  test('of single files add up, until a whole run replaces them', () => {
    const [promela, benchmark] = ['export/promela.suite.ts', 'prove/benchmark.suite.ts'];
    const record = (day: number, result: 'passed' | 'failed', path?: string) =>
      recordResult(folder(), { suite: 'spin', file: path, commit, date: `2026-01-0${day}T10:00`, result, minutes: 1 });
    record(1, 'failed', promela);
    record(1, 'passed', 'export/deleted.suite.ts');
    expect(cellOf('spin')).toBe(`0 of 2 files passed since 2026-01-01, **${promela} failed**`);
    record(2, 'passed', benchmark);
    record(3, 'passed', promela);
    expect(cellOf('spin')).toBe('2 of 2 files passed since 2026-01-02');
    record(4, 'failed');
    expect(cellOf('spin')).toBe(`**failed**, 2026-01-04, ${commit}, 1 min`);
    record(5, 'passed', promela);
    expect(cellOf('spin')).toBe(`**failed**, 2026-01-04, ${commit}, 1 min; 1 of 2 files passed since 2026-01-05`);
  });

  test('of a whole run do not count for a file that was added later', () => {
    const files = ['drill/mysql.suite.ts', 'drill/valkey.suite.ts'];
    mkdirSync(join(folder(), 'test/drill'));
    writeFileSync(join(folder(), 'test', files[0]), '');
    git('add', '.');
    git('commit', '--message=Second');
    recordResult(folder(), { suite: 'drill', commit: cleanCommit(folder())!, date: '1', result: 'passed', minutes: 1 });
    collectResults(folder(), SUITES);
    const evidence = { release: { version: '9.0.0', manifests: [] }, results: committedResults(folder()) };
    expect(files.map((path) => outcomeOf(evidence, 'drill', path, []))).toEqual(['passed', 'not run']);
  });

  test('count a file as passed only if a test ran in it, and none failed', () => {
    const path = join(ROOT, 'test/a.suite.ts');
    const testResults = [file(path, 'passed', 'pending'), file(path, 'passed', 'failed'), file(path, 'pending')];
    const common = { file: 'a.suite.ts', date: '1970-01-01T00:01:30.000Z', minutes: 1.5 };
    expect(fileResults({ testResults })).toEqual(
      ['passed', 'failed', 'failed'].map((result) => ({ ...common, result })),
    );
  });

  test('a whole run keeps the result of each file only if some passed and others failed', () => {
    const facts = { date: '2026-01-02', minutes: 1 };
    const resultOf = (result: 'passed' | 'failed', path?: string) => ({ file: path, result, ...facts });
    const [passed, failed] = [resultOf('passed', 'a.suite.ts'), resultOf('failed', 'b.suite.ts')];
    expect(resultsOfWhole(resultOf('failed'), [passed, failed])).toEqual([passed, failed]);
    expect(resultsOfWhole(resultOf('failed'), [])).toEqual([resultOf('failed')]);
    expect(resultsOfWhole(resultOf('passed'), [passed])).toEqual([resultOf('passed')]);
  });
});

describe('npm scripts', () => {
  const scripts = Object.keys(JSON.parse(read('package.json')).scripts);

  test('exist if a page names them, and so do suites', () => {
    const pages = FILES.filter((path) => path.endsWith('.md') && path !== 'CHANGELOG.md');
    const commands = pages.flatMap((page) =>
      [...read(page).matchAll(/npm run (?:-s )?([a-z][\w:-]*)(?: -- (?:--install )?([a-z]+))?/g)].map(
        ([, script, first]) => ({ page, script, first }),
      ),
    );
    // `synth` is a script of users' projects.
    expect(commands.filter(({ script }) => ![...scripts, 'synth'].includes(script))).toEqual([]);
    expect(
      commands.filter(
        ({ script, first }) => script === 'suite' && first !== undefined && !SUITES.some(({ name }) => name === first),
      ),
    ).toEqual([]);
  });
});
