/** Goal: the settings state guarantees and accept consequences by a pattern, in each command. */
import { mkdirSync, writeFileSync } from 'fs';
import { dirname, join } from 'path';
import { dump } from 'js-yaml';
import { runCli, temporaryFolder } from './fake';
import { CORE } from '../../src/cli/core';
import { isNamed } from '../../src/manifest/named';
import { snippet } from '../docs/manual';
import { apart, HOSTNAME, sample } from '../prove/outage-manifests';

const here = process.cwd();
const folder = temporaryFolder();
beforeEach(() => {
  write('.git/HEAD', '');
  write('cdk8s-stateful.yaml', snippet('reference/guarantees/stated', 'settings'));
  process.chdir(folder());
});
afterEach(() => process.chdir(here));

function write(path: string, text: string): void {
  mkdirSync(dirname(join(folder(), path)), { recursive: true });
  writeFileSync(join(folder(), path), text);
}

const inNamespace = (namespace: string, pod = {}, lines = ''): string =>
  sample(lines, { pod }).replace(/\bshop\b/g, namespace);

function run(...args: string[]) {
  const { exitCode, out, error } = runCli(args, CORE);
  return { exitCode, text: (out + error).replace(/\s+/g, ' ') };
}

const BROKEN = 'db does not keep its guarantee "survives the loss of a node"';

test('prove checks the lines beside those of the annotation, and verify agrees', () => {
  write('db.yaml', inNamespace('prod-eu', apart(HOSTNAME), 'updates in order'));
  const { exitCode, text } = run('prove', 'db.yaml', '--scenario', 'roll-image', '--certificate', 'proof');
  expect(exitCode).toBe(0);
  expect(text).toMatch(/✓ stated survives the loss of a node.*updates in order/);
  expect(run('verify', 'proof', 'db.yaml').text).toContain('The certificate is about these manifests.');
  write('db.yaml', inNamespace('prod-eu'));
  expect(run('prove', '.')).toMatchObject({ exitCode: 1, text: expect.stringContaining(BROKEN) });
});

test('a pattern matches the namespace that an Application gives', () => {
  write('db/db.yaml', sample('').replaceAll(',"namespace":"shop"', ''));
  const source = { repoURL: 'https://git.example/shop.git', path: 'db' };
  const spec = { source, destination: { server: 'https://kubernetes.default.svc', namespace: 'prod-us' } };
  write(
    'argo/db.yaml',
    dump({ apiVersion: 'argoproj.io/v1alpha1', kind: 'Application', metadata: { name: 'db' }, spec }),
  );
  const { exitCode, text } = run('prove', '.');
  expect([exitCode, text.includes(BROKEN), text.includes('no StatefulSet matches')]).toEqual([1, true, false]);
});

test('a run of one folder says that a pattern may be meant for a StatefulSet without a namespace', () => {
  const UNKNOWN = 'StatefulSet db has no namespace, so the guarantees for prod-*/* are not checked';
  write('db/db.yaml', sample('').replaceAll(',"namespace":"shop"', ''));
  expect(run('prove', 'db').text).toContain(UNKNOWN);
  write('db/db.yaml', inNamespace('prod-eu'));
  expect(run('prove', 'db').text).toContain(BROKEN);
  for (const namespace of ['prod-eu', 'default']) {
    write('db/db.yaml', inNamespace(namespace));
    expect(run('prove', 'db').text).not.toContain(UNKNOWN);
  }
});

test('settings in a named folder are reported as not read', () => {
  write('other/db.yaml', inNamespace('prod-eu', apart(HOSTNAME)));
  write('other/cdk8s-stateful.yaml', snippet('reference/guarantees/stated', 'settings'));
  expect(run('prove', 'other').text).toContain('other/cdk8s-stateful.yaml states guarantees, and is not read');
});

test('plan says that changed settings need a run of prove', () => {
  for (const side of ['old', 'new']) write(`${side}/db.yaml`, inNamespace('prod-eu'));
  write('new/cdk8s-stateful.yaml', snippet('reference/guarantees/stated', 'settings'));
  expect(run('plan', 'old', 'new').text).toContain('run prove on the whole repository');
});

test.each([
  ['', true],
  ['guarantees:\n- {set: prod-*/*, require: [at least 1 ready]}\n', true],
  ['guarantees:\n- {set: prod-eu/*, require: [at least 2 ready]}\n', true],
  ['guarantees:\n- {set: prod-*/*, require: [at least 3 ready]}\n', false],
  ['guarantees:\n- {require: [at least 2 ready]}\n', false],
])('plan warns if the settings %j state less than before: %s', (settings, warns) => {
  for (const side of ['old', 'new']) write(`${side}/db.yaml`, inNamespace('other'));
  write('old/cdk8s-stateful.yaml', 'guarantees:\n- {set: prod-*/*, require: [at least 2 ready]}\n');
  write('cdk8s-stateful.yaml', settings);
  expect(run('plan', 'old', 'new').text.includes('no longer states "at least 2 ready" for prod-*/*')).toBe(warns);
});

test.each([
  ['ignore: [legacy, "**/db.yaml"]\n', ['**/db.yaml']],
  ['ignore: [legacy]\nfailOn: error\n', []],
  ['', []],
])('plan warns of what the settings %j newly ignore', (settings, patterns) => {
  write('old/db.yaml', inNamespace('prod-eu', apart(HOSTNAME)));
  write('new/db.yaml', inNamespace('prod-eu'));
  for (const side of ['old', 'new']) write(`${side}/other.yaml`, inNamespace('other'));
  write('old/cdk8s-stateful.yaml', 'ignore: [legacy]\n');
  for (const path of ['cdk8s-stateful.yaml', 'new/cdk8s-stateful.yaml']) write(path, settings);
  const { text } = run('plan', 'old', 'new');
  expect([...text.matchAll(/now ignores (\S+?):? /g)].map(([, pattern]) => pattern)).toEqual(patterns);
});

test('explain has the page of these guarantees', () =>
  expect(run('explain', 'stated/survives').text).toContain('# What you may lose'));

test('a pattern that matches nothing is reported', () => {
  write('db.yaml', inNamespace('production'));
  expect(run('prove', '.')).toMatchObject({
    exitCode: 0,
    text: expect.stringContaining('no StatefulSet matches prod-*/*'),
  });
  expect(run('prove', '.', '--fail-on', 'warning').exitCode).toBe(1);
});

test('plan fails a change that breaks such a line, and shows no change without one', () => {
  write('old/db.yaml', inNamespace('prod-eu', apart(HOSTNAME)));
  write('new/db.yaml', inNamespace('prod-eu'));
  expect(run('plan', 'old', 'new')).toMatchObject({ exitCode: 1, text: expect.stringContaining(BROKEN) });
  expect(run('plan', 'old', 'old')).toMatchObject({ exitCode: 0, text: expect.not.stringContaining('stated') });
});

test('a line that is no guarantee is a mistake of the file', () => {
  write('db.yaml', inNamespace('prod-eu'));
  write('cdk8s-stateful.yaml', 'guarantees:\n- require: [survives the loss of a region]\n');
  expect(run('prove', '.')).toMatchObject({ exitCode: 2, text: expect.stringContaining('cdk8s-stateful.yaml:2') });
});

test('an acceptance with a pattern lets a preview close, and no other database', () => {
  write(
    'cdk8s-stateful.yaml',
    'accept:\n- {rule: plan/removed, set: pr-*/db, reason: a preview has no data to keep}\n',
  );
  const spec = { persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } };
  const closed = (namespace: string): number => {
    write('old/db.yaml', sample('', { spec }).replace(/\bshop\b/g, namespace));
    for (const side of ['old', 'new']) write(`${side}/other.yaml`, inNamespace('other'));
    return run('plan', 'old', 'new').exitCode;
  };
  expect(['pr-17', 'prod'].map(closed)).toEqual([0, 1]);
});

test.each([
  ['db', true],
  ['prod-eu/db', true],
  ['prod-*/*', true],
  ['*-eu/d*b', true],
  ['*', true],
  ['prod-*', false],
  ['prod/db', false],
  ['db*b', false],
  ['d.', false],
])('whether prod-eu/db is named by %s: %s', (pattern, isMeant) =>
  expect(isNamed({ namespace: 'prod-eu', name: 'db' }, pattern)).toBe(isMeant),
);
