/** Goal: no label of the status page is better than the recorded results. */
import { maturityCells } from '../../projenrc/engine-maturity';
import { suiteFiles } from '../../projenrc/suite-files';
import type { SuiteResult } from '../../projenrc/suite-results';
import { SUITES } from '../../projenrc/suites';
import { areasTable } from '../../projenrc/tested-areas';
import { ENGINES } from '../engines';

const release = { version: '9.0.0', manifests: ENGINES.map(({ name }) => `of ${name}`) };
const passed = (suite: string, more: Partial<SuiteResult> = {}): SuiteResult => ({
  suite,
  commit: '',
  date: '1',
  result: 'passed',
  minutes: 1,
  manifests: release.manifests,
  ...more,
});
const ALL = ['engine', 'busy', 'drill'].map((suite) =>
  passed(suite, { files: suiteFiles(SUITES.find(({ name }) => name === suite)!) }),
);
const later = (suite: string, file: string, more: Partial<SuiteResult>) => [
  ...ALL,
  passed(suite, { file, date: '2', ...more }),
];

test.each<[string, string, SuiteResult[]]>([
  ['mysql', 'beta,passed,passed,passed', ALL],
  ['mysql', 'experimental,not run,not run,not run', []],
  ['mysql', 'experimental,not run,passed,passed', ALL.slice(1)],
  ['mysql', 'alpha,passed,failed,passed', later('busy', 'engines/mysql/busy.suite.ts', { result: 'failed' })],
  ['mysql', 'beta,passed,passed,passed', later('busy', 'engines/valkey/busy.suite.ts', { result: 'failed' })],
  ['mysql', 'alpha,passed,passed,earlier', later('drill', 'drill/mysql.suite.ts', { manifests: ['of valkey'] })],
  ['mysql', 'beta,passed,passed,passed', later('drill', 'drill/mysql.suite.ts', { manifests: ['of mysql'] })],
  ['kafka', 'alpha,passed,,', ALL],
  ['clickhouse', 'experimental,,,', ALL],
])('%s is %s', (engine, cells, results) => expect(maturityCells(engine, { release, results }).join()).toBe(cells));

test('a row counts the results of its files', () => {
  const results = [
    passed('runbooks', { file: 'runbooks/backups.suite.ts' }),
    passed('runbooks', { file: 'runbooks/replay.suite.ts', manifests: undefined }),
    passed('runbooks', { file: 'runbooks/servers.suite.ts', result: 'failed' }),
  ];
  const table = areasTable({ release, results });
  expect(table).toMatch(/runbooks.*\| 1 passed, \*\*1 not run\*\*, \*\*1 failed\*\*, 1 earlier \|/);
  expect(table).toMatch(/official images.*\| \*\*not run\*\* \|/);
});
