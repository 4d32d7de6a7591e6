import { execSync } from 'child_process';
import { cpSync, mkdirSync, readFileSync, readdirSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'fs';
import { join } from 'path';
import { runCli, temporaryFolder } from './fake';
import type { Plan, SetPlan } from '../../src/plan';
import { DEFINITION } from '../plan/edits';
import { SET, changed } from '../plan/manifests';

const git = (command: string): string =>
  execSync(`git ${command}`, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] });
const before = process.cwd();
const folder = temporaryFolder();

beforeEach(() => {
  process.chdir(folder());
  git('init -q -b main');
  git('config user.name Test');
  git('config user.email test@example.com');
  mkdirSync('apps');
  writeFileSync('apps/db.yaml', SET);
  git('add .');
  git('commit -q -m one');
});

afterEach(() => process.chdir(before));

const setsOf = (...args: readonly string[]): string[] => {
  const { out, error } = runCli(['plan', ...args, '--output', 'json']);
  expect(error).toBe('');
  return JSON.parse(out).sets.map((each: { name: string; outcome: string }) => `${each.name} ${each.outcome}`);
};

test('a branch is compared with its merge base, committed or not, and git changes nothing', () => {
  git('switch -q -c change');
  writeFileSync('apps/db.yaml', changed(SET, 'server:1.0', 'server:1.1'));
  const index = readFileSync('.git/index');
  expect(setsOf('main')).toEqual(['db configured']);
  expect(readFileSync('.git/index')).toEqual(index);
  expect(readdirSync('.').sort()).toEqual(['.git', 'apps']);
  git('commit -q -a -m two');
  git('switch -q main');
  writeFileSync('apps/db.yaml', changed(SET, 'replicas: 3', 'replicas: 4'));
  git('commit -q -a -m three');
  git('switch -q change');
  expect(setsOf('main', 'apps')).toEqual(['db configured']);
  expect(JSON.parse(runCli(['plan', 'main', '--output', 'json']).out).sets[0].replicas).toEqual({ old: 3, new: 3 });
});

test('a set that is new, and a link of the old tree that leads out of it', () => {
  symlinkSync('/etc/hostname', 'apps/link.yaml');
  git('add .');
  git('commit -q -m two');
  rmSync('apps/link.yaml');
  writeFileSync('apps/other.yaml', changed(SET, 'metadata: { name: db }', 'metadata: { name: other }'));
  expect(setsOf('main')).toEqual(['db configured', 'other created']);
});

test('a folder or file that exists on one side only is an empty side on the other', () => {
  writeFileSync('apps/other.yaml', changed(SET, 'metadata: { name: db }', 'metadata: { name: other }'));
  git('add .');
  git('commit -q -m two');
  rmSync('apps/other.yaml');
  expect(setsOf('HEAD', 'apps/other.yaml')).toEqual(['other left']);
  rmSync('apps', { recursive: true });
  expect(setsOf('HEAD', 'apps')).toEqual(['db left', 'other left']);
  expect(setsOf('HEAD')).toEqual(['db left', 'other left']);
  expect(runCli(['plan', 'HEAD', 'app']).error).toBe('error: app cannot be read: there is no such file or directory\n');
  git('commit -q -a -m three');
  expect(runCli(['plan', 'HEAD'])).toMatchObject({ exitCode: 0, error: '' });
  writeFileSync('db.yaml', SET);
  expect(setsOf('HEAD')).toEqual(['db created']);
});

test('an absolute path is compared with the same path of the commit', () => {
  writeFileSync('apps/db.yaml', changed(SET, 'server:1.0', 'server:1.1'));
  expect(runCli(['plan', 'HEAD', join(folder(), 'apps')]).out).toMatch(/^ROLLS {5}db /);
});

test('folders that define the same set are each compared with themselves, also after a rename', () => {
  ['test', 'prod'].forEach((name) => {
    mkdirSync(`apps/${name}`);
    renameSync('apps/db.yaml', `apps/${name}/db.yaml`);
    writeFileSync('apps/db.yaml', SET);
  });
  rmSync('apps/db.yaml');
  git('add .');
  git('commit -q -m two');
  writeFileSync('apps/test/db.yaml', changed(SET, 'replicas: 3', 'replicas: 4'));
  renameSync('apps/prod', 'apps/production');
  const { sets } = JSON.parse(runCli(['plan', 'HEAD', '--output', 'json']).out) as { sets: SetPlan[] };
  expect(sets.map(({ unit, outcome, replicas }) => `${unit} ${outcome} ${replicas.old}`)).toEqual([
    'apps/production configured 3',
    'apps/test configured 3',
  ]);
  expect(runCli(['plan', 'HEAD']).out).toMatch(/^SCALES {4}db \(apps\/test\) {2}replicas 3 -> 4/);
});

/** A Deployment with the claim that it mounts, which have the same name. */
const app = (claim: string): string => `apiVersion: apps/v1
kind: Deployment
metadata: { name: blog }
spec:
  strategy: { type: Recreate }
  selector: { matchLabels: { app: blog } }
  template:
    metadata: { labels: { app: blog } }
    spec:
      containers: [{ name: blog, image: "ghost:5.1", volumeMounts: [{ name: content, mountPath: /content }] }]
      volumes: [{ name: content, persistentVolumeClaim: { claimName: ${claim} } }]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: ${claim} }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 5Gi } } }
`;

test('a unit without a StatefulSet is read if it changes, and a moved one loses no data', () => {
  for (const name of ['blog', 'shop']) {
    mkdirSync(name);
    writeFileSync(`${name}/app.yaml`, app('content'));
  }
  git('add .');
  git('commit -q -m two');
  const objects = (): string[] => {
    const { out } = runCli(['plan', 'HEAD', '--output', 'json']);
    return (JSON.parse(out) as Plan).objects.flatMap(({ unit, name, consequences = [] }) =>
      consequences.map(({ rule }) => `${unit} ${name} ${rule}`),
    );
  };
  renameSync('blog', 'weblog');
  expect(objects()).toEqual([]);
  renameSync('weblog', 'blog');
  writeFileSync('blog/app.yaml', app('files'));
  expect(objects()).toEqual(['blog blog data-loss', 'blog blog rollout']);
});

test('a custom resource is checked against a definition in a unit that does not change', () => {
  const shop = (size: number): string =>
    `apiVersion: example.com/v1\nkind: Shop\nmetadata: {name: corner}\nspec: {size: ${size}}\n`;
  mkdirSync('crds');
  writeFileSync('crds/kustomization.yaml', 'resources: [shop.yaml]\n');
  writeFileSync('crds/shop.yaml', DEFINITION);
  writeFileSync('apps/shop.yaml', shop(1));
  git('add .');
  git('commit -q -m two');
  writeFileSync('apps/shop.yaml', shop(0));
  expect(runCli(['plan', 'main', '--no-render']).out).toContain(
    'spec.size in body should be greater than or equal to 1',
  );
});

test('--unit applies to each side that has the folder, and is refused if neither has', () => {
  const unitsOf = (...args: readonly string[]): string[] => {
    const { out, error } = runCli(['plan', ...args, '--output', 'json']);
    expect(error).toBe('');
    return (JSON.parse(out) as { sets: SetPlan[] }).sets.map(
      ({ unit = 'all', name, outcome }) => `${unit}: ${name} ${outcome}`,
    );
  };
  mkdirSync('apps/canary');
  writeFileSync('apps/canary/next.yaml', changed(SET, 'metadata: { name: db }', 'metadata: { name: next }'));
  expect(unitsOf('HEAD', '--unit', 'apps/canary')).toEqual(['apps/canary: next created']);
  git('add .');
  git('commit -q -m two');
  writeFileSync(
    'apps/canary/next.yaml',
    changed(readFileSync('apps/canary/next.yaml', 'utf8'), 'server:1.0', 'server:1.1'),
  );
  expect(unitsOf('HEAD', 'apps', '--unit', 'apps/canary')).toEqual(['canary: next configured']);
  cpSync('apps', 'old', { recursive: true });
  rmSync('apps/canary', { recursive: true });
  expect(unitsOf('HEAD', 'apps', '--unit', 'apps/canary')).toEqual(['canary: next left']);
  expect(unitsOf('old', 'apps', '--unit', 'old/canary')).toEqual(['canary: next left']);
  expect(runCli(['plan', 'HEAD', '--unit', 'apps/cannary']).error).toContain('there is no directory apps/cannary');
  expect(runCli(['plan', 'old', 'apps', '--unit', '.']).error).toContain('choose a directory in old or apps');
});

test('a unit that cannot be rendered is named, and counts neither as created nor as removed', () => {
  writeFileSync('apps/kustomization.yaml', 'resources: [db.yaml]');
  const { exitCode, out } = runCli(['plan', 'HEAD', '--no-render']);
  expect(out).toMatch(/apps is not compared, because it cannot be rendered: --no-render\s+forbids it/);
  expect(out).not.toMatch(/ db /);
  expect(exitCode).toBe(3);
  git('add .');
  git('commit -q -m two');
  rmSync('apps/kustomization.yaml');
  expect(runCli(['plan', 'HEAD', '--no-render']).out).not.toMatch(/ db /);
});

test.each([
  [['nonsense'], 'nonsense is neither a file or directory nor a commit of this repository'],
  [['--', '--output=x'], 'is neither a file or directory nor a commit'],
  [['apps'], 'apps is a file or directory: name what it is compared with'],
  [['main', '--accept', 'quorum'], 'write the rule and why it is accepted'],
  [['main', '--output', 'pdf'], 'unknown output pdf; known are text, json, html, markdown, github'],
])('%j is refused in a line', (args, message) => {
  const { exitCode, error } = runCli(['plan', ...args]);
  expect(error).toContain(message);
  expect(exitCode).toBe(2);
});

test('unreadable old manifests make the plan inconclusive', () => {
  writeFileSync('live.yaml', 'error: You must be logged in to the server (Unauthorized)\n');
  const { out, exitCode } = runCli(['plan', 'live.yaml', 'apps']);
  expect(out).toMatch(/the old manifests cannot be read, so a running StatefulSet can be\s+missing/);
  expect(exitCode).toBe(3);
});

test('for an unknown branch the error names the existing ones', () => {
  git('update-ref refs/remotes/origin/release main');
  git('branch -m trunk');
  expect(runCli(['plan', 'release']).error).toBe(
    'error: release is neither a file or directory nor a commit of this repository; branches are origin/release, trunk\n',
  );
});

test('outside of a repository there are no commits, and a path may be wrong', () => {
  rmSync('.git', { recursive: true });
  expect(runCli(['plan', 'mian', 'apps']).error).toMatch(
    /^error: mian is neither a file nor a directory, and this directory is not in a git repository/,
  );
});
