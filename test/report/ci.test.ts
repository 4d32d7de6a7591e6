import { HOSTILE, refuted, report, set, sound } from './fixture';
import { type Alerts, alertsOf, alertsOfPlan } from '../../src/report/ci/alerts';
import { annotations } from '../../src/report/ci/github';
import { codeQuality } from '../../src/report/ci/gitlab';
import { junit, planJunit } from '../../src/report/ci/junit';
import { sarif } from '../../src/report/ci/sarif';
import { MOST_CHARACTERS } from '../../src/report/format/markdown';
import { planMarkdown } from '../../src/report/plan/markdown';
import { proveMarkdown } from '../../src/report/prove/markdown';
import { SET, changed, planOf } from '../plan/manifests';

const titleOf = (rule: string) => `the title of ${rule}`;
const digest = (text: string) => text;
const runOf = (alerts: Alerts) => JSON.parse(sarif(alerts, titleOf, digest)).runs[0];

const finding = (message: string, severity: 'error' | 'warning' = 'error', line = 1) => ({
  rule: 'hygiene/resources',
  severity,
  message,
  where: { file: './a b/db.yaml', line, column: 3 },
});
const withFindings = (...diagnostics: ReturnType<typeof finding>[]) => report({ sets: [set({ diagnostics })] });

test('if nothing has to change, no format has a finding', () => {
  expect(runOf(alertsOf(sound)).results).toEqual([]);
  expect(codeQuality(alertsOf(sound), digest)).toBe('[]\n');
  expect(annotations(alertsOf(sound))).toBe('');
  expect(junit(sound)).toMatch(/ failures="0" errors="0" skipped="0">/);
  expect(runOf(alertsOfPlan(planOf(SET, changed(SET, 'server:1.0', 'server:1.1')))).results).toEqual([]);
});

test('a counterexample is listed step by step, and only once for all scenarios that show it', () => {
  const { results, tool } = runOf(alertsOf(refuted));
  const [first] = results.filter(({ level }: { level: string }) => level === 'error');
  const { locations } = first.codeFlows[0].threadFlows[0];
  expect(locations.length).toBeGreaterThan(1);
  expect(locations[0].location.message.text).toMatch(/^[a-z-]+: ./);
  expect(tool.driver.rules[first.ruleIndex]).toMatchObject({
    id: first.ruleId,
    shortDescription: { text: titleOf(first.ruleId) },
  });
  expect(junit(refuted).match(/<failure /g)).toHaveLength(
    new Set(
      results
        .filter(({ level }: { level: string }) => level === 'error')
        .map(({ ruleId }: { ruleId: string }) => ruleId),
    ).size,
  );
});

test('a finding keeps its fingerprint when its line moves, and two of one text have different ones', () => {
  const fingerprints = (...diagnostics: ReturnType<typeof finding>[]): string[] =>
    runOf(alertsOf(withFindings(...diagnostics))).results.map(
      (each: any) => each.partialFingerprints.primaryLocationLineHash,
    );
  const [one, other] = fingerprints(finding('no memory of 3 pods'), finding('no memory of 5 pods'));
  expect(one).not.toBe(other);
  expect(fingerprints(finding('no memory of 4 pods', 'error', 70))).toEqual([one]);
});

test('files are named as each program finds them', () => {
  const alerts = alertsOf(withFindings(finding('x')));
  expect(runOf(alerts).results[0].locations[0].physicalLocation).toEqual({
    artifactLocation: { uri: 'a%20b/db.yaml' },
    region: { startLine: 1, startColumn: 3, endLine: 1, endColumn: 4 },
  });
  expect(JSON.parse(codeQuality(alerts, digest))[0]).toMatchObject({
    location: { path: 'a b/db.yaml', lines: { begin: 1 } },
    severity: 'major',
  });
  expect(annotations(alerts)).toBe('::error file=./a b/db.yaml,line=1,col=3,title=prod/db%3A hygiene/resources::x\n');
});

test('text of a manifest is escaped', () => {
  const hostile = withFindings(finding(`${HOSTILE} 100% a]]></failure> {0} [x](http://evil) "`));
  const alerts = alertsOf(hostile);
  expect(annotations(alerts).trimEnd().split('\n')).toHaveLength(1);
  expect(annotations(alerts)).toContain('100%25 a');
  expect(runOf(alerts).results[0].message.text).toContain('{{0}} \\[x](http://evil)');
  expect(junit(hostile)).toContain('a]]&gt;&lt;/failure&gt;');
  for (const text of [annotations(alerts), junit(hostile), proveMarkdown(hostile)])
    expect(text).not.toMatch(/[\u001b\u202e\u200b\u009b]/);
  expect(proveMarkdown(hostile)).not.toMatch(/\]\(|<\/failure>/);
});

test('GitHub shows ten annotations of a level, so the tenth counts the others', () => {
  const lines = annotations(alertsOf(withFindings(...Array.from({ length: 25 }, (_, i) => finding(`m${i}`)))))
    .trimEnd()
    .split('\n');
  expect(lines).toHaveLength(10);
  expect(lines[9]).toBe('::error::16 more are in the log of this step');
});

test('accepted findings are suppressed, with the reason', () => {
  const refused = planOf(SET, changed(SET, '10Gi', '20Gi'), {
    accept: [{ id: 'db/rejected', reason: 'made again tonight' }],
  });
  expect(runOf(alertsOfPlan(refused)).results[0].suppressions).toEqual([
    { kind: 'inSource', justification: 'made again tonight' },
  ]);
  expect(annotations(alertsOfPlan(refused))).toBe('');
  expect(planJunit(refused)).toContain('<skipped message="REJECTED: volumeClaimTemplate data: 10Gi -&gt; 20Gi">');
});

test('a comment fits into GitHub, and is cut between its sections', () => {
  const names = Array.from({ length: 1000 }, (_, i) => `db${i}`);
  const plan = planOf(SET, changed(SET, '10Gi', '20Gi'));
  for (const text of [
    proveMarkdown(
      report({
        sets: names.map((name) => set({ name, diagnostics: [finding(`${name} has no memory`)] })),
        exitCode: 1,
      }),
    ),
    planMarkdown({ ...plan, sets: names.map((name) => ({ ...plan.sets[0], name })) }),
  ]) {
    expect(text.length).toBeLessThanOrEqual(MOST_CHARACTERS);
    expect(text.length).toBeGreaterThan(MOST_CHARACTERS / 2);
    expect(text.match(/<details/g)).toHaveLength(text.match(/<\/details>/g)!.length);
    expect(text).toMatch(/The details of \d+ more are in the log of this job\.\n\n.*Exit 1/s);
  }
});
