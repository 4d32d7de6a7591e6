/** Goal: the status page says nothing that the results of the release do not show. */
import { labelOf } from '../../projenrc/results/engine-maturity';
import type { Release, SuiteResult } from '../../projenrc/results/release';
import { poolSentences, suitesTable, writesTable } from '../../projenrc/results/result-tables';
import type { Turn } from '../../projenrc/suites/pool';

const passed = (suite: string, more: Partial<SuiteResult> = {}): SuiteResult => ({
  suite,
  commit: 'abcd1234',
  result: 'passed',
  minutes: 1,
  ...more,
});
const releaseOf = (...suites: SuiteResult[]): Release => ({ version: '9.0.0', suites, pool: [] });
const [FAULTS, LIMITS, RESTORES, ALPHA] = ['faults', 'limits', 'restores', 'alpha'].map((suite) => passed(suite));

test.each<[string, string, SuiteResult[]]>([
  ['mysql', 'beta', [FAULTS, LIMITS, RESTORES]],
  ['mysql', 'alpha', [FAULTS, LIMITS]],
  ['mysql', 'alpha', [FAULTS, passed('limits', { result: 'failed' }), RESTORES]],
  ['mysql', 'experimental', [LIMITS, RESTORES, ALPHA]],
  ['kafka', 'alpha', [FAULTS, LIMITS, RESTORES, ALPHA]],
  ['kafka', 'experimental', [FAULTS, LIMITS, RESTORES]],
  ['clickhouse', 'experimental', [FAULTS, LIMITS, RESTORES, ALPHA]],
])('%s is %s', (engine, label, suites) => expect(labelOf(releaseOf(...suites), engine)).toBe(label));

test('each suite has a row, also a suite that failed or has not run', () => {
  const table = suitesTable(
    releaseOf(FAULTS, passed('model', { result: 'failed' }), passed('tools', { flaky: ['input'] })),
  );
  expect(table).toContain('| `faults` | passed | abcd1234 | 1 |');
  expect(table).toContain('| `model` | **failed** |');
  expect(table).toContain('| `tools` | passed, in part on a second try |');
  expect(table).toContain('| `kind-examples` | **not run** |');
});

test('the pool has no result, but the number of its files that have run, and the oldest date', () => {
  const turns = ['0000-00-00', '2027-01-02', '2026-12-29'].map((date) => ({ date })) as Turn[];
  const withFile = (more = {}): Release => ({ ...releaseOf(), pool: [passed('lives a.suite.ts', more)] });
  expect(suitesTable(withFile())).toBe(suitesTable(releaseOf()));
  expect(poolSentences(withFile(), turns)).toBe(
    'Of the 3 files of the pool, 1 have run with 9.0.0. 2 have run with any release. The oldest of their latest runs is from 2026-12-29.',
  );
  expect(poolSentences(withFile({ result: 'failed' }), turns)).toContain('have failed**: `lives a.suite.ts`');
});

test('the writes of all suites add up, and an engine without any is named', () => {
  const writes = [{ server: 'etcd 3.7.1', events: 2, acknowledged: 20, lost: 1 }];
  const table = writesTable(releaseOf(passed('alpha', { writes }), passed('pool', { writes })));
  expect(table).toMatch(/\| etcd 3\.7\.1 \| 4 \| 40 \| 2 \|.*Not run: .*Elasticsearch, Kafka, /s);
});
