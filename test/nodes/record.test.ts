import { Run } from './record';
import { cellOf, recordBlocks } from '../../projenrc/record-tables';
import { SLOW_LINKS } from '../disasters/faults';
import { UPDATE } from '../disasters/operations';
import { ENGINES } from '../engines';
import { ETCD } from '../engines/etcd/target';
import { engineDigest } from '../engines/shared/digest';

const run = (more: Partial<Run>): Run => ({
  date: '',
  commit: '',
  table: 'disasters',
  server: '',
  event: '',
  load: 1,
  cores: 2,
  ...more,
});

test.each<[string, Partial<Run>[]]>([
  ['not run', []],
  ['2 of 2, 4 s, by hand', [{ pause: 9 }, { pause: 4.2, isByHand: true }]],
  ['**1 of 2**, 4 s', [{ error: 'lost', pause: 140 }, { pause: 4 }]],
  ['**0 of 1**', [{ error: 'not within 900 seconds' }]],
])('a cell counts failed runs: %s', (cell, runs) => expect(cellOf(runs.map(run))).toBe(cell));

const RELEASES = ['1.4.0', '1.3.0'].map((version) => ({ version, manifests: [`of ${version}`] }));
const blocksOf = (runs: Run[]) => recordBlocks(runs, RELEASES);

const { server } = ETCD;
const disaster = run({ server, event: 'all lose power', manifests: 'of 1.4.0', answered: 10, lost: 0 });
const edit: Run = { ...disaster, table: 'edits', cells: ['replicas removed'] };

test.each(ENGINES)('the digest of $title is the same each time', ({ title }) => {
  expect(engineDigest(`${title} 1`)).toBe(engineDigest(`${title} 2`));
});

test.each(['earlier', undefined])('no page shows a run whose manifests are %s', (manifests) => {
  expect(
    blocksOf([
      { ...disaster, manifests },
      { ...edit, manifests },
    ]),
  ).toEqual(blocksOf([]));
});

test('a failed run stays after a run that passed', () => {
  const { summary, failures } = blocksOf([{ ...disaster, lost: 3, error: 'writes are lost' }, disaster]);
  expect(summary).toContain('| **1 of 2** | 20 | 3 |');
  expect(failures).toContain('writes are lost');
});

test('the summary counts the tests whose runs it counts', () => {
  const update: Run = { ...disaster, table: 'restarts', event: UPDATE.name };
  expect(blocksOf([disaster, disaster, update]).summary).toContain('| 1.4.0 | 2 | 3 of 3 |');
});

test('the summary shows the latest loss of a test that forces one', () => {
  const anomaly: Run = { ...disaster, table: 'anomalies', lost: 125 };
  expect(blocksOf([disaster, { ...anomaly, lost: 7 }, anomaly]).summary).toContain('| 1 of 1 | 10 | 0 | **125** |');
});

test('the downtime is that of the latest run', () => {
  const power: Run = { ...disaster, table: 'engine', pause: 56 };
  const update = { ...power, event: UPDATE.name };
  const leader = { ...power, event: SLOW_LINKS.name, pause: 7 };
  const { downtime } = blocksOf([power, { ...power, pause: 28 }, leader, update, { ...update, error: 'lost' }]);
  expect(downtime).toContain(`| ${server} | 1.4.0 | failed | 7 s | 28 s |`);
});

test('a table keeps the results of an earlier release until its suite has run again', () => {
  const earlier = [
    { ...disaster, error: 'of a disaster' },
    { ...edit, error: 'of an edit' },
    { ...disaster, table: 'anomalies' as const, lost: 7 },
  ];
  const { summary, merges, failures } = blocksOf([
    ...earlier.map((each) => ({ ...each, manifests: 'of 1.3.0' })),
    disaster,
  ]);
  expect(summary).toMatch(/forced tests of 1\.3\.0.*1\.4\.0.*\| 1 of 1 \| 10 \| 0 \| \*\*7\*\* \|/s);
  expect(merges).toMatch(/release 1\.3\.0.*0 of 1/s);
  expect(failures).toContain('of an edit');
  expect(failures).not.toContain('of a disaster');
});

test('the restarts of one server in a release keep the earlier results of the others', () => {
  const earlier: Run = { ...disaster, table: 'restarts', manifests: 'of 1.3.0' };
  const other = { ...earlier, server: 'Kafka 4.3.1' };
  const { restarts } = blocksOf([earlier, other, { ...earlier, manifests: 'of 1.4.0', answered: 20 }]);
  expect(restarts).toContain(`| ${server} | 1.4.0 | 1 of 1 | 20 | 0 |\n| Kafka 4.3.1 | 1.3.0 | 1 of 1 | 10 | 0 |`);
});

test('the summary names its release, and the engines without a run', () => {
  expect(blocksOf([disaster]).summary).toMatch(/\| 1\.4\.0 \|.*Not run: .*Elasticsearch, Kafka, .* ZooKeeper/s);
});

test('an edit counts only on the page of edits', () => {
  const { summary, merges, edits } = blocksOf([edit]);
  expect(summary).not.toContain(server);
  expect(merges).toContain(`| ${server} | 1 of 1 |`);
  expect(edits).toContain('| `replicas` | etcd | `stuck` | - | **live** |');
});

test('an answer with a failed run is not bold', () => {
  expect(blocksOf([{ ...edit, error: 'stuck' }, edit]).edits).toContain('| - | live (a run failed) |');
});

test('a server that was only restarted has no row in the summary', () => {
  const restart: Run = { ...disaster, table: 'restarts', server: 'etcd 3.6.0' };
  expect(blocksOf([disaster, restart]).summary).not.toContain('3.6.0');
});
