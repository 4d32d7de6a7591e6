/** Goal: where sets of one name share a report, each of its statements holds for all of them. */
import { cell, report, set } from './fixture';
import type { Diagnostic } from '../../src/manifest/diagnostic';
import { LOSSES, type LossTable } from '../../src/prove/loss-table';
import type { SetReport } from '../../src/prove/report';
import { junit } from '../../src/report/ci/junit';
import { proveMarkdown } from '../../src/report/prove/markdown';
import { sameSets } from '../../src/report/prove/same-sets';
import { text } from '../../src/report/prove/text';

type Facts = Partial<SetReport>;

const cells = [cell('availability/drainable', 'drain')];
const overlays = (small: Facts, large: Facts = {}): SetReport[] => [
  set({ cells, unit: 'small', ...small }),
  set({ cells, unit: 'large', ...large }),
];

function losing(writes: string, acts: string): Facts {
  const row = { writes, acts, recovery: 'a restore', basis: { writes: 'reasoning', acts: 'reasoning' } };
  return { losses: Object.fromEntries(LOSSES.map((loss) => [loss, row])) as LossTable };
}

const finding = (severity: Diagnostic['severity'], advice = 'add one'): Facts => ({
  diagnostics: [{ rule: 'hygiene/data-path', severity, message: 'db has no volume', advice }],
});

const NO_FAILOVER: Facts = { internal: { notPromised: {}, needsFirstServer: true } };

test.each<[string, Facts, Facts]>([
  ['failover', NO_FAILOVER, {}],
  ['losses', losing('all lost', 'you'), losing('latest lost', 'you')],
  ['who acts after a loss', losing('all lost', 'you'), losing('all lost', 'nobody')],
  ['suggestions', finding('warning'), {}],
  ['advice', finding('error'), finding('error', 'add two')],
  ['remarks', { remarks: ['a remark'] }, {}],
])('sets that differ in %s are reported apart', (_, small, large) => {
  const sets = overlays(small, large);
  expect(sameSets(sets, 'avoidable').map(({ units }) => units)).toEqual([['small'], ['large']]);
  expect(proveMarkdown(report({ sets }))).toMatch(/\| prod\/db in small \|.*\n.*\| prod\/db in large \|/);
  expect(junit(report({ sets })).match(/<testsuite /g)).toHaveLength(1);
});

test('sets that differ only in replicas share a report, which names both', () => {
  const both = report({ sets: overlays({}, { replicas: 5 }) });
  for (const shown of [text(both), proveMarkdown(both)]) {
    expect(shown).toContain('with a difference in large: 5 replicas');
  }
});

test.each<[string, Facts]>([
  ['db in small has no failover', NO_FAILOVER],
  ['the data of db in small are', { internal: { notPromised: {}, data: 'not known' } }],
  ['db in small: a remark', { remarks: ['a remark'] }],
  ['db in small: db has no volume', finding('warning')],
  ['PASSED: db in large', finding('error')],
])('the short report of a repository says "%s"', (expected, small) => {
  const shown = text(report({ sets: overlays(small) }), { isRepository: true });
  expect(shown.replace(/\s+/g, ' ')).toContain(expected);
});
