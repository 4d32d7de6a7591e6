/** Goal: a change answers for what it brings, and there is a way past a failure that ends with the merge. */
import { runCli } from './fake';
import { git, inScratchRepository, write } from './scratch-repository';
import { change, kustomization, merge, plan, resource, yaml } from '../input/merge/repository';
import { changed, CLAIM, DEPLOYMENT } from '../plan/manifests';

inScratchRepository();

const commit = (message: string) => git('commit', '-qam', message, '--allow-empty');
const comment = (...args: string[]) => runCli(['plan', ...args, '--output', 'markdown']);
const APP = { 'app.yaml': DEPLOYMENT, 'claim.yaml': CLAIM };
const bumped = (text: string, version = '2.4.1') => changed(text, '2.4.0', version);

describe('an acceptance in a commit message', () => {
  beforeEach(() => {
    merge(APP, { 'claim.yaml': changed(CLAIM, '5Gi', '4Gi') });
    git('branch', 'target');
    commit('Shrink the PVC');
  });

  test('is printed by the comment, and ends with the merge', () => {
    const failed = comment('target');
    expect(failed.exitCode).toBe(1);
    const [line] = /^Stateful-Accept: notes\/rejected=REASON$/m.exec(failed.out)!;
    commit(`Accept it\n\n${line.replace('REASON', 'it is <b>recreated')}`);
    commit('A later commit');
    const accepted = comment('target');
    expect(accepted).toMatchObject({ exitCode: 0, out: expect.stringContaining('recreated') });
    expect(accepted.out).not.toContain('<b>');
    change({ 'claim.yaml': changed(CLAIM, '5Gi', '3Gi') });
    expect(plan().exitCode).toBe(1);
  });

  test('counts for nothing if the target branch forbids it, also on an older branch with other settings', () => {
    git('checkout', '-q', 'target');
    write({ 'cdk8s-stateful.yaml': 'acceptInCommits: false' });
    git('add', '.');
    commit('Let only the owners accept');
    git('checkout', '-q', '-');
    expect(comment('target')).toMatchObject({ exitCode: 1, out: expect.not.stringContaining('Stateful-Accept') });
    commit('Accept\n\nStateful-Accept: rejected=ok');
    write({ 'cdk8s-stateful.yaml': 'acceptInCommits: true' });
    expect(comment('target')).toMatchObject({ exitCode: 1, out: expect.stringContaining('acceptInCommits') });
    write({ 'cdk8s-stateful.yaml': 'accept: [{rule: plan/rejected, set: notes, reason: it is recreated}]' });
    expect(comment('target').exitCode).toBe(0);
  });

  test('needs a reason, and the id of the consequence', () => {
    commit('Accept\n\nStateful-Accept: notes/rejected\nStateful-Accept: other/rejected=why not');
    expect(comment('target')).toMatchObject({ exitCode: 1, out: expect.stringContaining('has no reason') });
    change(APP);
    expect(comment('target')).toMatchObject({ exitCode: 0, out: expect.not.stringContaining('Check before') });
  });
});

test('a warning fails with --fail-on warning, and can be accepted', () => {
  merge({ ...APP, 'cdk8s-stateful.yaml': 'failOn: warning' }, { 'app.yaml': bumped(DEPLOYMENT, '3.0.0') });
  expect(plan()).toMatchObject({ exitCode: 0, rows: ['WARNING notes'] });
  expect(plan(['--fail-on', 'warning']).exitCode).toBe(1);
  expect(plan(['--fail-on', 'warning', '--accept', 'notes/engine-version=tried']).exitCode).toBe(0);
  expect(runCli(['plan', 'HEAD', '--fail-on', 'warnings']).exitCode).toBe(2);
});

const withShare = (path: string) =>
  changed(DEPLOYMENT, 'persistentVolumeClaim: { claimName: notes }', `nfs: { server: nas, path: "${path}" }`);

test('a refusal that the old version has too only warns, and a further one fails', () => {
  merge({ 'app.yaml': withShare('relative') }, { 'app.yaml': bumped(withShare('relative')) });
  expect(plan()).toMatchObject({ exitCode: 0, rows: ['WARNING notes'] });
  expect(plan(['--accept', 'notes/rejected=a webhook corrects it']).exitCode).toBe(0);
  change({ 'app.yaml': changed(withShare('relative'), 'name: main', 'name: Main') });
  expect(plan().exitCode).toBe(1);
});

test.each([
  ['v1', 'Secret', { stringData: { SHARE: 'ENC[AES256_GCM,data:x]' }, sops: {} }],
  ['external-secrets.io/v1', 'ExternalSecret', { spec: { data: [{ secretKey: 'SHARE' }] } }],
])('a variable that cannot be read from a %s %s is not its default', (apiVersion, kind, fields) => {
  const app = changed(withShare('${SHARE:=unset}'), 'securityContext: {}', 'nodeSelector: { host: "a.${SHARE}" }');
  const postBuild = { substituteFrom: [{ kind: 'Secret', name: 'values' }] };
  const cluster = yaml(
    kustomization('apps', './apps', { postBuild }),
    resource(apiVersion, kind, 'values', fields, { namespace: 'flux-system' }),
  );
  merge({ 'cluster/apps.yaml': cluster, 'apps/app.yaml': app }, { 'apps/app.yaml': bumped(app) });
  expect(plan()).toMatchObject({ exitCode: 0, rows: ['ROLLS notes'] });
});

describe('a resource of an unknown operator', () => {
  const SPEC = { image: 'db:11.4', storage: { size: '5Gi' }, backup: { keep: 7 }, threads: 2, password: 'old' };
  const database = (spec: object) => ({ 'db.yaml': yaml(resource('example.com/v1', 'Ledger', 'db', { spec })) });

  test.each([
    [{ storage: undefined }, 'WARNING', 'storage.size 5Gi -> none'],
    [{ backup: undefined }, 'WARNING', 'backup.keep 7 -> none'],
    [{ image: 'db:12.0' }, 'WARNING', 'db:11.4 -> 12.0'],
    [{ image: 'db:11.5' }, 'CHANGES', 'db:11.4 -> 11.5'],
    [{ threads: 4 }, 'CHANGES', 'threads 2 -> 4'],
    [{ password: 'hunter', source: 'db://me:hunter@host' }, 'CHANGES', 'password, source added'],
  ])('shows %j', (fields, headline, words) => {
    merge(database(SPEC), database({ ...SPEC, ...fields }));
    const { rows, text } = plan();
    expect(rows).toEqual([`${headline} db`]);
    expect(text).toContain(words);
    expect(text).not.toContain('hunter');
  });

  test('warns if it is removed', () => {
    merge({ ...APP, ...database(SPEC) }, { 'db.yaml': undefined });
    expect(plan().rows).toEqual(['WARNING db']);
  });
});

test('a mistake in a file that the change does not touch does not fail it', () => {
  merge(
    { ...APP, 'other.yaml': 'apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: other}\nspec: [' },
    { 'app.yaml': bumped(DEPLOYMENT) },
  );
  expect(plan()).toMatchObject({ exitCode: 0, rows: ['ROLLS notes'] });
});
