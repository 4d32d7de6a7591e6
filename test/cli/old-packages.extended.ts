/** Goal: an update of a package gets a verdict. The packages are files, so npm needs no network. */
import { execSync } from 'child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { runCli, temporaryFolder } from './fake';
import { changed, SET } from '../plan/manifests';

const before = process.cwd();
const folder = temporaryFolder();
const type = (command: string): string => execSync(command, { encoding: 'utf8', stdio: 'pipe' });
const commit = (): string => type('git add . && git -c user.name=Test -c user.email=test@example.com commit -qm app');
const plan = (...args: string[]) => JSON.parse(runCli(['plan', ...args, '--output', 'json']).out);
const MAIN = `const fs = require('fs');
fs.mkdirSync('dist', { recursive: true });
fs.writeFileSync('dist/app.k8s.yaml', require('cdk8s-stateful'));`;

/** Locks a release of a stand-in for the library. */
function lock(version: string, manifest: string): void {
  mkdirSync('package', { recursive: true });
  writeFileSync('package/package.json', JSON.stringify({ name: 'cdk8s-stateful', version }));
  writeFileSync('package/index.js', `module.exports = ${JSON.stringify(manifest)};`);
  type(`tar -czf ${version}.tgz package`);
  const resolved = `file:${version}.tgz`;
  const own = { devDependencies: { 'cdk8s-stateful': resolved } };
  const packages = { '': own, 'node_modules/cdk8s-stateful': { version, resolved, dev: true } };
  writeFileSync('package.json', JSON.stringify(own));
  writeFileSync('package-lock.json', JSON.stringify({ lockfileVersion: 3, packages }));
}

beforeEach(() => {
  process.chdir(folder());
  writeFileSync('.gitignore', 'dist\nnode_modules\npackage/\n');
  writeFileSync('.npmrc', 'offline=true\nupdate-notifier=false\n');
  writeFileSync('cdk8s.yaml', 'app: node main.js\n');
  writeFileSync('main.js', MAIN);
  lock('1.0.0', SET);
  type('git init -q && mkdir node_modules && cp -r package node_modules/cdk8s-stateful');
});
afterEach(() => process.chdir(before));

test('the commands of the advice lead to a verdict, and the installed packages stay', () => {
  commit();
  lock('1.1.0', changed(SET, '10Gi', '20Gi'));
  const offline = plan('HEAD');
  expect(offline.exitCode).toBe(3);
  const args = offline.diagnostics[0].advice.split('npx cdk8s-stateful plan ')[1].split(' ');

  const outdated = plan(...args);
  expect(outdated.exitCode).toBe(3);
  expect(outdated.diagnostics[0].message).toContain(
    'the installed cdk8s-stateful is not the version in package-lock.json',
  );
  type(outdated.diagnostics[0].advice.split(': ')[1]);

  expect(plan(...args)).toMatchObject({ exitCode: 1, diagnostics: [], sets: [{ outcome: 'refused' }] });
  expect(readFileSync('node_modules/cdk8s-stateful/package.json', 'utf8')).toContain('1.1.0');
});

test('old packages that cannot be installed leave no verdict', () => {
  rmSync('1.0.0.tgz');
  commit();
  lock('1.1.0', SET);
  type('cp package/* node_modules/cdk8s-stateful');
  expect(plan('HEAD', '--fetch')).toMatchObject({
    exitCode: 3,
    diagnostics: [{ message: expect.stringMatching(/npm ci .* fails at/) }],
  });
});
