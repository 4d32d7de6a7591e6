import { cell, DB_SOURCE, HOSTILE, refuted, report, set, sound } from './fixture';
import type { ProgramFailure } from '../../src/input/render/run-program';
import { notRendered } from '../../src/input/units/left-out';
import type { Diagnostic } from '../../src/manifest/diagnostic';
import { WIDTH } from '../../src/report/format/layout';
import { text } from '../../src/report/prove/text';

const source = (file: string) => (file === 'dist/db.k8s.yaml' ? DB_SOURCE : undefined);

const limit = (changed: Partial<Diagnostic>): Diagnostic => ({
  rule: 'rollout/recovers',
  severity: 'limit',
  message: 'a broken image stays',
  advice: 'delete the pod',
  ...changed,
});
const refutedBy = (diagnostic: Diagnostic) =>
  cell(diagnostic.rule, 'roll-image', { verdict: 'REFUTED', severity: diagnostic.severity, diagnostic });
const runbook = {
  event: 'a broken image, then the fix',
  effect: 'db-2 stays broken',
  action: 'kubectl delete pod db-2',
};

test('a set that passes says so first, in a few lines', () => {
  expect(text(sound, { source })).toMatchSnapshot();
  expect(text(sound, { source }).split('\n').length).toBeLessThan(15);
});

test('a set that fails says what to write, and shows an example', () => {
  expect(text(refuted, { source })).toMatchSnapshot();
});

test('the report needs no terms of model checking', () => {
  const words = /\b(states?|window|frontier|vacuous|refuted|bounded|scenario)\b/i;
  expect(text(sound)).not.toMatch(words);
  expect(text(refuted)).not.toMatch(words);
});

describe('a limit of Kubernetes', () => {
  test('fails the run if a change of the manifest avoids it', () => {
    const shown = report({ sets: [set({ cells: [refutedBy(limit({ avoidable: true }))] })], exitCode: 1 });
    expect(text(shown)).toContain('FAILED, 1 thing to change');
    expect(text(shown, { failOn: 'error' })).toContain('PASSED, 1 suggestion');
  });

  test('is part of the runbook if no manifest avoids it, once for all sets', () => {
    const cells = [refutedBy(limit({ runbook }))];
    const both = report({ sets: [set({ cells }), set({ name: 'other', cells })] });
    expect(text(both)).not.toContain('kubectl delete pod');
    expect(text(both)).toContain('--runbook');
    const shown = text(both, { runbook: true });
    expect(shown.match(/kubectl delete pod db-2/g)).toHaveLength(1);
    expect(shown).toContain('PASSED, nothing to change');
  });
});

test('findings about one field count as one thing to change', () => {
  const where = { file: 'a.yaml', line: 7, column: 1 };
  const cells = [
    refutedBy(limit({ avoidable: true, where })),
    refutedBy(
      limit({ avoidable: true, where, rule: 'storage/kept', message: 'data are lost', advice: 'write Retain' }),
    ),
  ];
  const shown = text(report({ sets: [set({ cells })], exitCode: 1 }));
  expect(shown).toContain('FAILED, 1 thing to change');
  expect(shown).toContain('also: data are lost');
});

test('failing sets come first, and equal findings of several sets are printed once', () => {
  const sets = [set({ name: 'a' }), ...refuted.sets, set({ name: 'b' })];
  const lines = text({ ...refuted, sets }).split('\n');
  const at = (words: string) => lines.findIndex((line) => line.includes(words));
  expect(at('FAILED')).toBe(0);
  expect(at('prod/b: PASSED')).toBe(at('prod/a: PASSED') + 1);
});

test('the first findings of each kind are printed in full, the others are named or counted', () => {
  const diagnostics = Array.from({ length: 2000 }, (_, at): Diagnostic => ({
    rule: 'manifest/not-an-object',
    severity: 'error',
    message: 'not a Kubernetes object',
    where: { file: 'a.yaml', line: at + 1, column: 1 },
  }));
  const sets = Array.from({ length: 20 }, (_, at) =>
    set({
      ...refuted.sets[0],
      name: `shop-${at}`,
      diagnostics: [{ rule: 'hygiene/probes', severity: 'warning', message: `shop-${at} has no probe` }],
    }),
  );
  const shown = text({ ...refuted, diagnostics, sets });
  expect(shown.match(/not a Kubernetes object/g)).toHaveLength(12);
  expect(shown).toContain('and 1,988 more of manifest/not-an-object');
  expect(shown.match(/: FAILED/g)).toHaveLength(20);
  expect(shown.match(/^ +fix /gm)).toHaveLength(1);
  expect(shown.match(/^ {2}✗ boot\/completes, as for prod\/shop-0 above \(/gm)).toHaveLength(11);
  expect(shown).toMatch(/the same as above: boot\/completes/);
});

test('a finding that an earlier set has too takes one line, and another if its advice differs', () => {
  const finding = (name: string, service: string): Diagnostic => ({
    rule: 'network/governing-service',
    severity: 'error',
    message: `StatefulSet ${name} has no serviceName`,
    advice: `write serviceName: ${service}`,
    where: { file: `${name}.yaml`, line: 5, column: 1 },
  });
  const warned = (name: string): Diagnostic => ({
    rule: 'hygiene/probes',
    severity: 'warning',
    message: `${name} has no probe`,
    advice: 'write one',
  });
  const sets = [
    ['db', 'db'],
    ['cache', 'cache'],
    ['web', 'all'],
  ].map(([name, service]) => set({ name, diagnostics: [finding(name, service), warned(name)] }));
  const shown = text(report({ sets, exitCode: 1 }));
  expect(shown).toContain('  ✗ StatefulSet db has no serviceName\n    fix      write serviceName: db\n');
  expect(shown).toContain(
    '\n  ✗ network/governing-service, as for prod/db above (cache.yaml:5:1)\n  - cache has no probe, as for prod/db\n',
  );
  expect(shown).toContain(
    '\n  ✗ network/governing-service, as for prod/db above (web.yaml:5:1)\n    fix      write serviceName: all\n',
  );
});

test('a bounded answer is undecided, and the option that raises the bound is named', () => {
  const open = (exploration: object) =>
    text(
      report({
        sets: [
          set({
            cells: [
              cell('storage/kept', 'scale-down', {
                verdict: 'BOUNDED',
                exploration: { states: 9, transitions: 1, depth: 1, frontier: 1, ...exploration },
              }),
            ],
          }),
        ],
        exitCode: 3,
      }),
    );
  expect(open({})).toMatch(/UNDECIDED[^]*scale-down[^]*--max-states/);
  expect(open({ stopped: 'out of time' })).toContain('--timeout');
  expect(open({ stopped: 'out of memory' })).toContain('--max-memory');
});

test('the message of a failing test leaves out sets that pass', () => {
  const both = { ...refuted, sets: [...refuted.sets, set({ name: 'fine' })] };
  expect(text(both)).toContain('prod/fine: PASSED');
  expect(text(both, { onlyFailures: true })).not.toContain('fine');
});

test('only lines to be copied exceed the width, and a name cannot start a line', () => {
  expect(
    Math.max(
      ...text(refuted, { source })
        .split('\n')
        .map((line) => line.length),
    ),
  ).toBeLessThanOrEqual(WIDTH);
  const hostile = text(report({ sets: [set({ name: HOSTILE })] }));
  expect(hostile).not.toMatch(/\u{1b}|^::|^ *::/mu);
});

test('no page is named for unreadable input, nor that of a lesser finding instead', () => {
  const removed: Diagnostic = {
    rule: 'manifest/removed-api',
    severity: 'error',
    message: 'apps/v1beta1 is gone',
    advice: 'write apps/v1',
  };
  const cells = [refutedBy(limit({ runbook }))];
  expect(text(report({ sets: [set({ cells })], diagnostics: [removed], exitCode: 1 }))).toContain(
    '\nMore: --verbose lists every guarantee.',
  );
  expect(text(report({ sets: [set({ cells })], exitCode: 1 }))).toContain(
    '\nMore: npx cdk8s-stateful explain rollout/recovers',
  );
});

test('a failure is printed in full even if it was a suggestion for an earlier set', () => {
  const found = (name: string, severity: 'error' | 'warning'): Diagnostic => ({
    rule: 'network/governing-service',
    severity,
    message: `the Service of ${name} is not headless`,
    advice: 'write clusterIP: None',
  });
  const broken: Diagnostic = { rule: 'hygiene/image-tag', severity: 'error', message: 'no such image' };
  const sets = [
    set({ name: 'db', diagnostics: [broken, found('db', 'warning')] }),
    set({ name: 'cache', diagnostics: [found('cache', 'error')] }),
  ];
  expect(text(report({ sets, exitCode: 1 }))).toContain(
    '  ✗ the Service of cache is not headless\n    fix      write clusterIP: None\n',
  );
});

test('sets of the same name in several folders explain a shared finding once', () => {
  const found = (severity: 'error' | 'warning'): Diagnostic => ({
    rule: `hygiene/${severity}`,
    severity,
    message: `one ${severity}`,
    advice: 'mend it',
  });
  const sets = ['a.yaml', 'b.yaml'].map((file, at) =>
    set({
      name: 'db',
      where: { file, line: 1, column: 1 },
      diagnostics: [found('error'), found('warning'), { ...found('warning'), message: `only ${at}` }],
    }),
  );
  expect(text(report({ sets, exitCode: 1 }))).toMatch(
    /^prod\/db: FAILED.* a.yaml[^]*only 0.*\n\nprod\/db: FAILED.* b.yaml.*\n  ✗ hygiene\/error, as above\n.*\n  - only 1/,
  );
});

test('a suggestion to change what a failure asks to change is left out', () => {
  const found = (severity: 'error' | 'warning', line: number): Diagnostic => ({
    rule: 'hygiene/disruption-budget',
    severity,
    message: `the budget lets no pod go (${severity})`,
    advice: 'write maxUnavailable: 1',
    where: { file: 'db.yaml', line, column: 1 },
  });
  const shown = (line: number) =>
    text(report({ sets: [set({ diagnostics: [found('error', 5), found('warning', line)] })], exitCode: 1 }));
  expect(shown(6)).toContain('the budget lets no pod go (warning)');
  expect(shown(5)).not.toContain('(warning)');
});

test('units that are not proved for the same reason share a line', () => {
  const chart = (folder: string, reason: string, cause?: ProgramFailure['cause']) =>
    notRendered(
      { kind: 'chart', name: folder, folder, values: [] },
      { reason, cause },
      { file: `${folder}/Chart.yaml`, line: 1, column: 1 },
    );
  const diagnostics = [
    ...['a', 'b', 'c', 'd', 'e', 'f'].map((name) => chart(name, 'there is no helm on this machine', 'not installed')),
    chart('g', 'it has no name'),
    ...['h', 'i'].map((name) => chart(name, 'it took more than 30 s', 'timeout')),
  ];
  const shown = text(report({ diagnostics, exitCode: 3 })).replace(/\n {4}/g, ' ');
  expect(shown).toContain(
    '  - a is not proved, because it cannot be rendered: there is no helm on this machine; the same for b, c, d and 2 others: install helm (a/Chart.yaml:1)\n',
  );
  expect(shown).toContain('  - g is not proved, because it cannot be rendered: it has no name: ');
  expect(shown).toContain(
    'it took more than 30 s; the same for i: try again when the machine is less busy (h/Chart.yaml:1)\n',
  );
});

test('findings without cells are those of hygiene in reports of earlier versions, too', () => {
  const diagnostics: Diagnostic[] = [{ rule: 'hygiene/probes', severity: 'warning', message: 'no probe' }];
  expect(text(report({ sets: [set({ cells: [], diagnostics })] }))).toContain('prod/db: PASSED, 1 suggestion');
});
