import { mkdirSync, readFileSync, writeFileSync } from 'fs';
import { dirname, join } from 'path';
import Ajv from 'ajv/dist/2020';
import { load } from 'js-yaml';
import { fakeCore, runCli, STATEFUL_SET, temporaryFolder } from './fake';
import { CORE } from '../../src/cli/core';
import { settingsIn } from '../../src/cli/settings/fields';
import { MistakesError } from '../../src/prove';
import type { Cell, RefutedByReading } from '../../src/prove/report';
import { judgedCell } from '../../src/prove/verdict/accept';
import { snippet } from '../docs/manual';
import { SET, changed } from '../plan/manifests';

const ROOT = join(__dirname, '../..');
const here = process.cwd();
const folder = temporaryFolder();
beforeEach(() => {
  write('.git/HEAD', '');
  write('deploy/web.yaml', STATEFUL_SET);
  process.chdir(folder());
});
afterEach(() => process.chdir(here));

function write(path: string, text: string | Uint8Array): void {
  mkdirSync(dirname(join(folder(), path)), { recursive: true });
  writeFileSync(join(folder(), path), text);
}

const settings = (text: string | Uint8Array): void => write('cdk8s-stateful.yaml', text);

/** The options that reach `prove`. */
function asked(...args: readonly string[]) {
  const core = fakeCore();
  const { error } = runCli(['prove', ...args], core);
  return { error, ...core.options, units: core.input?.units?.map(({ unit }) => unit) };
}

const mistakes = (text: string): readonly string[] => {
  try {
    settingsIn({ path: 's.yaml', bytes: Buffer.from(text) });
    return [];
  } catch (error) {
    expect(error).toBeInstanceOf(MistakesError);
    return (error as MistakesError).lines;
  }
};

describe('the file', () => {
  test('is found from the working directory upwards, to the root of the repository', () => {
    settings('kubernetes: "1.36"\n');
    process.chdir('deploy');
    expect(asked('.')).toMatchObject({ error: '', kubernetes: '1.36' });
    write('deploy/.git/HEAD', '');
    expect(asked('.')).not.toHaveProperty('kubernetes');
  });

  test('is overridden by typed options, field by field', () => {
    settings('kubernetes: "1.36"\nfeatureGates: {MaxUnavailableStatefulSet: true}\nfailOn: warning\n');
    expect(asked('.', '--kubernetes', '1.35')).toMatchObject({
      kubernetes: '1.35',
      featureGates: { MaxUnavailableStatefulSet: true },
      failOn: 'warning',
    });
  });

  test('names files as seen from itself', () => {
    settings(
      'cluster: clusters/prod.yaml\nunits:\n- path: deploy/prod\n- {path: charts/db, values: [charts/db/prod.yaml]}\n',
    );
    write('clusters/prod.yaml', 'nodes: [{name: a}]\n');
    write('deploy/prod/web.yaml', STATEFUL_SET);
    write('charts/db/Chart.yaml', 'name: db\n');
    write('charts/db/prod.yaml', 'replicas: 5\n');
    process.chdir('deploy');
    const { cluster, units, error } = asked('..', '--no-render');
    expect({ error, units, cluster: cluster?.path }).toEqual({
      error: '',
      units: ['../deploy', '../deploy/prod'],
      cluster: '../clusters/prod.yaml',
    });
    expect(asked('web.yaml')).toMatchObject({ error: '', units: undefined });
  });

  test.each([
    ['a byte order mark and Windows line ends', '\ufeffkubernetes: "1.36"\r\nfailOn: error\r\n'],
    ['UTF-16', Buffer.from('\ufeffkubernetes: "1.36"\nfailOn: error\n', 'utf16le')],
    ['empty documents around it', '---\n# nothing\n---\nkubernetes: "1.36"\nfailOn: error\n---\n'],
    ['JSON', '{"kubernetes": "1.36", "failOn": "error"}'],
  ])('can be saved with %s', (_, text) => {
    settings(text);
    expect(asked('.')).toMatchObject({ error: '', kubernetes: '1.36', failOn: 'error' });
  });

  test('may be empty', () => {
    settings('# nothing yet\n');
    expect(asked('.')).toMatchObject({ error: '' });
    expect(asked('.')).not.toHaveProperty('failOn');
  });

  test('is neither a manifest nor an output', () => {
    settings('failOn: error\n');
    const core = fakeCore();
    expect(runCli(['prove', '.'], core).error).toBe('');
    expect(core.input).toMatchObject({ files: 1, passedOver: 0 });
    expect(runCli(['prove', '.', '--output', 'json=cdk8s-stateful.yaml']).error).toContain('is read by this run');
  });

  test.each([
    ['kubernetes: 1.35\n', 's.yaml:1:1: the version of Kubernetes is a number, and not text: put it in quotes'],
    [
      'kubernetes: "2.0"\n',
      /^s\.yaml:1:1: unknown version of Kubernetes 2\.0; known are .*: write the version of your cluster, such as "1\.35"$/,
    ],
    ['featureGates: {MaxUnavailable: true}\n', /^s\.yaml:1:1: unrecognized feature gate: MaxUnavailable; known are /],
    ['fail-on: error\n', 's.yaml:1:1: unknown field fail-on of the settings: write failOn, or leave it out'],
    [
      'failOn: never\n',
      's.yaml:1:1: failOn "never" is not known: write one of avoidable, error, limit, question, warning',
    ],
    [
      'severities: {hygiene/image-tags: error}\n',
      /^s\.yaml:1:14: the name hygiene\/image-tags .*: there is no such rule; the nearest are hygiene\/image-tag, /,
    ],
    ['accept:\n- rule: storage/kept\n', 's.yaml:2:3: an acceptance has no reason: write reason'],
    [
      'accept:\n- {rule: storage/keep, reason: x}\n',
      /^s\.yaml:2:4: the rule "storage\/keep" is not valid: there is no such rule; the nearest are storage\/kept, /,
    ],
    [
      'accept:\n- {rule: storage/kept, reason: x, until: 2027-02-30}\n',
      /^s\.yaml:2:35: the day of until "2027-02-30" is not valid: it is not a day such as 2027-01-31/,
    ],
    [
      'accept:\n- {rule: storage/kept, reason: x}\n- {rule: storage/kept, reason: z}\n',
      's.yaml:3:3: storage/kept is accepted twice for the same StatefulSet: keep one of them',
    ],
    ['accept:\n- rule: storage/kept\n\treason: x\n', /^s\.yaml:3:1: .*tab/i],
    ['units: [deploy]\n', 's.yaml:1:9: a unit is text, and not a mapping: write {path: ...}'],
  ])('%j is refused at its place, with what to write', (text, expected) => {
    expect(mistakes(text)).toEqual([typeof expected === 'string' ? expected : expect.stringMatching(expected)]);
  });

  test('is refused if it names a missing file, or has the wrong name itself', () => {
    settings('cluster: prod.yaml\nunits:\n- {path: apps, values: [apps/prod.yaml]}\n');
    expect(runCli(['prove', '.'])).toMatchObject({
      exitCode: 2,
      error: [
        'error: cdk8s-stateful.yaml:1:1: there is no file prod.yaml: write its path as seen from the settings file',
        'error: cdk8s-stateful.yaml:3:4: there is no directory apps: write its path as seen from the settings file',
        'error: cdk8s-stateful.yaml:3:25: there is no file apps/prod.yaml: write its path as seen from the settings file\n',
      ].join('\n'),
    });
    settings('units: [{path: deploy, values: [deploy/web.yaml]}]\n');
    expect(runCli(['prove', '.']).error).toBe(
      'error: cdk8s-stateful.yaml:1:33: only a chart takes values, and deploy has no Chart.yaml: leave them out, or name the chart\n',
    );
    write('deploy/cdk8s-stateful.yml', '');
    process.chdir('deploy');
    expect(runCli(['prove', '.']).error).toBe(
      'error: cdk8s-stateful.yml is not read under this name: rename it to cdk8s-stateful.yaml\n',
    );
  });
});

describe('the schema for editors', () => {
  const schema = JSON.parse(readFileSync(join(ROOT, 'docs/reference/settings.schema.json'), 'utf8'));
  const validate = new Ajv({ formats: { date: true } }).compile(schema);

  test.each([
    '{}',
    'kubernetes: "1.35.4"',
    'kubernetes: 1.35',
    'kubernetes: ""',
    'failOn: error',
    'failOn: Error',
    'fail: error',
    'featureGates: {MaxUnavailableStatefulSet: true}',
    'featureGates: {MaxUnavailableStatefulSet: "true"}',
    'featureGates: {X: true}',
    'cluster: a.yaml',
    'cluster: ""',
    'units: []',
    'units: [a]',
    'units: [{path: a}]',
    'units: [{path: a, values: [b, c]}]',
    'units: [{values: [b]}]',
    'units: [{path: "a=b"}]',
    'units: [{path: a, values: [" "]}]',
    'units: [{path: a, value: b}]',
    'severities: {hygiene/image-tag: error}',
    'severities: {hygiene/image-tag: off}',
    'severities: {plan/quorum: error}',
    'accept: [{rule: plan/quorum, reason: x}]',
    'accept: [{rule: quorum, reason: x}]',
    'accept: [{rule: storage/kept}]',
    'accept: [{rule: storage/kept, reason: " "}]',
    'accept: [{rule: storage/kept, reason: x, set: prod/db, until: "2027-01-31"}]',
    'accept: [{rule: storage/kept, reason: x, set: a/b/c}]',
    'accept: [{rule: storage/kept, reason: x, until: tomorrow}]',
    '[]',
    'x',
  ])('agrees with the reader on %s', (text) => {
    expect(validate(load(text))).toBe(mistakes(text).length === 0);
  });

  test('accepts the example of the docs, which the reader takes too', () => {
    const example = snippet('reference/command-line', 'cdk8s-stateful.yaml');
    expect(mistakes(example)).toEqual([]);
    validate(load(example));
    expect(validate.errors).toBeNull();
  });
});

/** Rules that this set breaks and that need no exploration: it names a missing Service, and requests no resources. */
const READ = [
  'rollout/admitted',
  'network/governing-service',
  'hygiene/resources',
  'hygiene/image-tag',
  'order/create',
].flatMap((id) => ['--guarantee', id]);
const ACCEPTED = [
  'failOn: warning',
  'accept:',
  '- {rule: network/governing-service, set: default/web, reason: it is elsewhere}',
  '- {rule: hygiene/resources, set: web, reason: the nodes are large, until: 2027-01-31}',
  '',
].join('\n');
const unusedIn = (json: string): string[] =>
  JSON.parse(json).diagnostics.map(({ rule, message }: { rule: string; message: string }) => `${rule}: ${message}`);

describe('an accepted finding', () => {
  const prove = (path: string, ...args: string[]) =>
    runCli(['prove', path, '--faults', '0', '--scenario', 'bootstrap', ...READ, ...args], CORE);
  const whole = (path: string, ...args: string[]) => runCli(['prove', path, ...READ.slice(0, -2), ...args], CORE);

  test('fails nothing until its last day is over, and every output marks it as accepted', () => {
    settings(ACCEPTED);
    const files = ['sarif', 'json', 'markdown', 'junit'].flatMap((format) => ['--output', `${format}=out.${format}`]);
    const { exitCode, out } = whole('.', ...files);
    expect(exitCode).toBe(0);
    expect(out).toMatch(
      /accepted: no container of StatefulSet web requests cpu or memory,\s+because the nodes are large/,
    );
    expect(readFileSync('out.markdown', 'utf8')).toMatch(/\*\*accepted:\*\* .*because the nodes are large/);
    expect(readFileSync('out.junit', 'utf8')).toContain('<skipped message="accepted: the nodes are large"/>');
    const {
      runs: [{ results }],
    } = JSON.parse(readFileSync('out.sarif', 'utf8'));
    expect(results.map(({ suppressions }: { suppressions: object[] }) => suppressions)).toEqual(
      ['the nodes are large', 'it is elsewhere'].map((justification) => [
        {
          kind: 'external',
          justification,
          location: { physicalLocation: expect.objectContaining({ artifactLocation: { uri: 'cdk8s-stateful.yaml' } }) },
        },
      ]),
    );
    const {
      sets: [{ cells, accepted, diagnostics }],
    } = JSON.parse(readFileSync('out.json', 'utf8'));
    expect(cells).toContainEqual(
      expect.objectContaining({
        guarantee: 'network/governing-service',
        accepted: 'it is elsewhere',
        acceptedAt: { file: 'cdk8s-stateful.yaml', line: 3, column: 3 },
      }),
    );
    expect([diagnostics, accepted]).toEqual([
      [],
      [expect.objectContaining({ rule: 'hygiene/resources', accepted: 'the nodes are large' })],
    ]);

    const later = runCli(['prove', '.', ...READ.slice(0, -2)], CORE, { today: () => '2027-02-01' });
    expect(later.exitCode).toBe(1);
    expect(later.out).toMatch(/hygiene\/resources of web was accepted until 2027-01-31, and is not any\s+more/);
  });

  test('that matches nothing causes a warning, but only in a run that looked for it', () => {
    const UNUSED = [
      '{rule: hygiene/image-tag, reason: x}',
      '{rule: hygiene/image-tag, set: db, reason: x}',
      '{rule: order/update, reason: x}',
      '{rule: plan/quorum, reason: x}',
    ];
    settings(`${ACCEPTED}${UNUSED.map((each) => `- ${each}\n`).join('')}`);
    expect(unusedIn(whole('.', '--output', 'json').out)).toEqual([
      'settings/accept: there is nothing to accept for hygiene/image-tag',
      'settings/accept: there is nothing to accept for hygiene/image-tag of db',
    ]);
    expect(unusedIn(whole('deploy', '--output', 'json').out)).toEqual([
      'settings/accept: there is nothing to accept for hygiene/image-tag',
    ]);
    expect(unusedIn(prove('deploy', '--output', 'json').out)).toEqual([]);
  });

  test('of one shard causes no warning in the other shards', () => {
    write('deploy/other.yaml', STATEFUL_SET.replace('name: web', 'name: other'));
    settings(`${ACCEPTED}- {rule: hygiene/image-tag, reason: x}\n`);
    const reports = [1, 2].map((shard) => {
      whole('.', '--shard', `${shard}/2`, '--output', `json=../${shard}.json`);
      return `../${shard}.json`;
    });
    expect(reports.map((report) => unusedIn(readFileSync(report, 'utf8')))).toEqual([[], []]);
    const merged = runCli(['merge', ...reports, '--output', 'json']);
    expect(merged.error).toBe('');
    expect(unusedIn(merged.out)).toEqual(['settings/accept: there is nothing to accept for hygiene/image-tag']);
  });
});

describe('a severity', () => {
  test('decides what fails', () => {
    const exitCode = () => runCli(['prove', '.', ...READ.slice(0, -2)], CORE).exitCode;
    settings('failOn: avoidable\n');
    expect(exitCode()).toBe(0);
    settings('failOn: avoidable\nseverities: {hygiene/resources: error}\n');
    expect(exitCode()).toBe(1);
    settings('failOn: question\n');
    expect(exitCode()).toBe(1);
    settings('failOn: question\nseverities: {network/governing-service: warning}\n');
    expect(exitCode()).toBe(0);
  });

  test('applies to an explored guarantee too, but not to limits that no manifest avoids', () => {
    const finding = { rule: 'storage/kept', severity: 'limit', avoidable: true, message: 'x' } as const;
    const cell: RefutedByReading = {
      guarantee: 'storage/kept',
      scenario: 'scale-up',
      verdict: 'REFUTED',
      claim: 'x',
      severity: 'limit',
      witnesses: [],
      diagnostic: finding,
    };
    const { avoidable, ...rest } = finding;
    expect(judgedCell(cell, { 'storage/kept': 'warning' })).toEqual({
      ...cell,
      severity: 'warning',
      diagnostic: { ...rest, severity: 'warning' },
    });
    for (const other of [
      { ...cell, everySet: true },
      { ...cell, verdict: 'PROVED' },
    ] as unknown as Cell[])
      expect(judgedCell(other, { 'storage/kept': 'warning' })).toBe(other);
  });
});

test('plan uses the acceptances too, and warns of those that match nothing', () => {
  write('old.yaml', SET);
  write('new.yaml', changed(SET, '10Gi', '20Gi'));
  const plan = () => runCli(['plan', 'old.yaml', 'new.yaml']);
  settings('accept: [{rule: plan/rejected, set: db, reason: done by hand}, {rule: plan/quorum, set: db, reason: x}]\n');
  expect(plan()).toMatchObject({ exitCode: 0, error: '' });
  expect(plan().out).toMatch(/accepted +rejected: done by hand/);
  expect(plan().out).toContain('there is nothing to accept for plan/quorum of db');
});
