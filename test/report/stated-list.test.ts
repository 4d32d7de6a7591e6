/** Goal: a team that states guarantees reads those, and each mark has one meaning. */
import { Chart, Size, Testing, Yaml } from 'cdk8s';
import { Engine, Guarantee, StatefulDatabase } from '../../src';
import { guarantees } from '../../src/library';
import { prove } from '../../src/prove';
import { proveView } from '../../src/report/html/prove-view';
import { proveMarkdown } from '../../src/report/prove/markdown';
import { MARKS } from '../../src/report/prove/marks';
import { text } from '../../src/report/prove/text';
import { read, web } from '../prove/manifests';

const reportOn = (manifests: string) => prove(read(manifests), {});
const flat = (printed: string): string => printed.replace(/\s+/g, ' ');

/** The mark and the word with which each line of the list begins. */
const leadsIn = (printed: string): string[] => printed.match(/(?<=^ {2})[^\w\s-] \w+/gm) ?? [];

const stating = (lines: string, manifests = web()): string =>
  manifests.replace('annotations: {}', `annotations: { cdk8s-stateful/guarantees: "${lines}" }`);

function databaseWithoutBackups(...stated: Guarantee[]): string {
  const chart = new Chart(Testing.app(), 'shop');
  const engine = Engine.postgresql({ version: '17' });
  const props = { engine, replicas: 3, storage: Size.gibibytes(1) };
  const database = new StatefulDatabase(chart, 'db', props);
  if (stated.length > 0) database.require(...stated);
  return Yaml.stringify(...chart.toJson());
}

test('the report has the stated guarantees, the limits, and one line for the other proofs', () => {
  const report = reportOn(stating('keeps volumes; updates in order'));
  expect(leadsIn(text(report))).toEqual(['✓ stated', '✓ stated', '! limit', '✓ others']);
  const others = report.sets[0].summary!.statements.filter((each) => each.status === 'proved').length - 2;
  expect(flat(text(report))).toContain(`✓ others ${others} more guarantees, about order, identity, storage, starts`);
  expect(flat(text(report))).toContain('assuming that readiness needs no other pod');
  expect(text(report, { verbose: true })).toContain('✓ identity  no pod runs twice');
  expect(proveMarkdown(report).match(/^- . \*\*\w+/gm)).toEqual(
    ['✓ **stated', '✓ **stated', '! **limit', '✓ **others'].map((lead) => `- ${lead}`),
  );
});

test('what can still be lost follows the stated guarantees', () => {
  const [, stated, loss] = text(reportOn(databaseWithoutBackups(Guarantee.keepsVolumes()))).split('\n');
  expect([stated, loss]).toEqual([
    '  ✓ stated    keeps volumes (except with a request to delete a PVC or its namespace)',
    '  Losing a zone or the cluster can cost all data: add backups to a bucket.',
  ]);
});

test('an exception that follows from the manifests stands beside its guarantee', () => {
  const volume =
    '{ name: wal, ephemeral: { volumeClaimTemplate: { spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } } } }';
  const printed = flat(text(reportOn(stating('keeps volumes', web('', { pod: `volumes: [${volume}]` })))));
  expect(printed).toMatch(/✓ stated keeps volumes \(except with [^)]*wal/);
});

test('a StatefulSet that breaks one stated guarantee shows the one that it keeps', () => {
  const printed = text(reportOn(stating('keeps volumes; at least 3 ready')));
  expect(leadsIn(printed)).toEqual(['✗ web', '✓ stated']);
});

test('the page begins with each StatefulSet and its stated guarantees', () => {
  const manifests = `${databaseWithoutBackups()}---${stating('keeps volumes; at least 3 ready')}`;
  const { overview, sections } = proveView(reportOn(manifests));
  expect(overview).toMatchObject([
    { title: 'web', status: 'FAILED', stated: [{ mark: '✗' }, { mark: '✓' }], losses: [] },
    { title: 'db', status: 'PASSED', stated: [], losses: [expect.stringContaining('all data')] },
  ]);
  expect(overview!.map(({ section }) => sections.find(({ id }) => id === section)?.title)).toEqual(['web', 'db']);
});

test('in a repository, a StatefulSet without stated guarantees keeps its list', () => {
  const other = web('', { name: 'other' }).replace(/(?<=(?:app|[nN]ame): )nginx/g, 'other');
  const printed = text(reportOn(`${stating('keeps volumes')}---${other}`), { isRepository: true });
  const [short, long] = printed.split('\n\n');
  expect(short).toMatch(/^PASSED: web\n {2}✓ stated {4}keeps volumes/);
  expect(short).not.toContain('no pod runs twice');
  expect(long).toMatch(/^PASSED: other\n[^]*✓ identity {2}no pod runs twice/);
});

test('no format says that nothing has to change while all data can be lost', () => {
  const report = reportOn(databaseWithoutBackups());
  expect(text(report)).toMatch(/^db: PASSED, but all data can be lost[^]*Exit 0: nothing fails, but db can lose all/);
  for (const printed of [text(report), proveMarkdown(report), JSON.stringify(proveView(report))]) {
    expect(printed).not.toMatch(/nothing (has )?to change/i);
  }
});

test('a condition has a mark of its own, also in a snapshot', () => {
  const gated = web('', { pod: 'readinessGates: [{ conditionType: example.com/ready }]' });
  expect(new Set(Object.values(MARKS)).size).toBe(Object.keys(MARKS).length);
  expect(flat(text(reportOn(gated)))).toMatch(/\* start [^✓]*That holds only if .*conditions that are marked with \*/);
  expect(text(reportOn(gated))).not.toMatch(/^ {2}\? /m);
  expect(guarantees(gated)).toMatch(/^ {2}\* start +starts from nothing, only if/m);
});
