import { execSync } from 'child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { type Server, createServer } from 'http';
import type { AddressInfo } from 'net';
import { join } from 'path';
import { load } from 'js-yaml';
import { type ActionResult, runAction } from './runners';
import { scratchRepository } from './scratch';
import { CREATIONS_FILE } from '../../src/manifest/creations';
import { snippet } from '../docs/manual';
import { SET, changed } from '../plan/manifests';

const { folder, repository, program, git, mergeAfterOthers, remove } = scratchRepository();

/** The comments on one pull request, served by a fake GitHub API. */
const comments: { id: number; body: string }[] = [];
let refuses = false;
let server: Server;

beforeAll(async () => {
  server = createServer((request, response) => {
    let text = '';
    request
      .on('data', (part) => {
        text += part;
      })
      .on('end', () => {
        const { method, url = '' } = request;
        const body = text === '' ? undefined : JSON.parse(text);
        if (refuses && method !== 'GET') return response.writeHead(403).end('{}');
        if (method === 'POST') comments.push({ id: comments.length + 1, ...body });
        if (method === 'PATCH') comments.find(({ id }) => url.endsWith(`/comments/${id}`))!.body = body.body;
        const page = Number(/[?&]page=(\d+)/.exec(url)?.[1] ?? 1);
        return response.end(JSON.stringify(method === 'GET' ? comments.slice((page - 1) * 100, page * 100) : {}));
      });
  });
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
});

afterAll(() => {
  server.close();
  remove();
});

function runStep(
  inputs: Record<string, string> = {},
  request: object = { base: { sha: git('rev-parse', 'main') } },
): Promise<ActionResult> {
  const variables = { GITHUB_API_URL: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
  return runAction({ folder, repository }, { command: `node ${program}`, ...inputs }, request, variables);
}

test('a pull request gets one comment, which later runs update', async () => {
  for (let i = 0; i < 100; i++) comments.push({ id: i + 1, body: `remark ${i}` });
  git('switch', '-qc', 'update');
  await runStep();
  expect(comments).toHaveLength(100);
  writeFileSync(join(repository, 'apps/db.yaml'), changed(SET, '10Gi', '20Gi'));
  git('commit', '-qam', 'Grow the volumes');
  const { jobs } = load(snippet('how-to/review-a-change', '.github/workflows/stateful.yml')) as any;
  const refused = await runStep(jobs.check.steps.at(-1).with);
  expect(refused.status).toBe(1);
  expect(refused.log).toMatch(/^::error file=apps\/db\.yaml,line=\d+,col=\d+,title=db%3A plan\/rejected::/m);
  expect(refused.summary).toMatch(/\*\*REJECTED\*\*[^]*Stateful-Accept: db\/rejected=REASON/);
  expect(comments).toHaveLength(101);
  expect(comments[100].body).toContain('**REJECTED**');
  expect(comments[100].body).toContain('(https://github.com/shop/infrastructure/actions/runs/42)');
  const {
    runs: [run],
  } = JSON.parse(readFileSync(/^sarif=(.*)$/m.exec(refused.output)![1], 'utf8'));
  expect(run.tool.driver.name).toBe('cdk8s-stateful');

  writeFileSync(join(repository, 'apps/db.yaml'), changed(SET, 'server:1.0', 'server:1.1'));
  git('commit', '-qam', 'Update the server instead');
  expect((await runStep()).summary).toContain('What these StatefulSets guarantee');
  expect(comments).toHaveLength(101);
  expect(comments[100].body).toContain('**1 workload restarts.** db: image');
});

test('with report-only, findings and a read-only token do not fail the job', async () => {
  refuses = true;
  writeFileSync(join(repository, 'apps/db.yaml'), changed(SET, '10Gi', '20Gi'));
  const { status, log } = await runStep({ 'report-only': 'true' });
  expect(log).toContain('::notice::The plan is in the summary of this job, not in a comment: ');
  expect(status).toBe(0);
});

test('an acceptance among the options goes to plan alone', async () => {
  expect((await runStep({ options: '--accept db/rejected=tonight' })).status).toBe(0);
});

test('with changes-only, an older finding does not fail a pull request', async () => {
  writeFileSync(
    join(repository, 'apps/db.yaml'),
    changed(SET, 'containers:', 'terminationGracePeriodSeconds: 0\n      containers:'),
  );
  git('commit', '-qam', 'Stop the servers at once');
  const request = { base: { sha: git('rev-parse', 'HEAD') } };
  expect((await runStep({}, request)).status).toBe(1);
  expect((await runStep({ 'changes-only': 'true' }, request)).status).toBe(0);
});

test('code of the pull request does not get the token', async () => {
  const { log } = await runStep({ command: 'node -p process.env.STATEFUL_TOKEN' });
  expect(log).toMatch(/^undefined\nundefined\n/);
});

test.each<[Record<string, string>, boolean]>([
  [{}, true],
  [{ fetch: 'false' }, false],
  [{ fetch: 'false', options: '--fetch' }, true],
])('with %j, whether plan fetches for a pull request is %s, and prove does not', async (inputs, fetches) => {
  const { log } = await runStep({ command: 'echo', ...inputs });
  expect(
    log
      .split('\n')
      .slice(0, 2)
      .map((line) => [line.split(' ')[0], line.includes('--fetch')]),
  ).toEqual([
    ['plan', fetches],
    ['prove', false],
  ]);
});

// https://github.com/lablup/backend.ai/pull/11862
test('a pull request does not fail for the changes of others, although base.sha is older than the merge', async () => {
  const { stale, head } = mergeAfterOthers();
  expect((await runStep({}, { base: { sha: stale, ref: 'main' }, head: { sha: head } })).status).toBe(0);
  expect((await runStep({}, { base: { sha: stale, ref: 'main' }, head: { sha: 'another' } })).status).toBe(1);
});

// docs.github.com, "SARIF support for code scanning": runAutomationDetails.
test('two uses in one workflow keep their own comment, SARIF file and analysis', async () => {
  refuses = false;
  comments.length = 0;
  writeFileSync(join(repository, 'apps/db.yaml'), changed(SET, '10Gi', '30Gi'));
  const outputs = [];
  for (const path of ['.', 'apps', '.', 'apps']) outputs.push((await runStep({ path })).output);
  const [all, apps] = outputs.map((output) => /^sarif=(.*)$/m.exec(output)![1]);
  const idIn = (file: string): string => JSON.parse(readFileSync(file, 'utf8')).runs[0].automationDetails.id;
  expect(comments).toHaveLength(2);
  expect(idIn(apps)).not.toBe(idIn(all));
});

test.each([
  [3, 'false', 3],
  [70, 'false', 70],
  [3, 'true', 0],
  [2, 'false', 2],
])('exit code %d with report-only: %s ends the step with %d', async (code, reportOnly, expected) => {
  const { status, log } = await runStep({ command: `node -e process.exit(${code})`, 'report-only': reportOnly });
  expect([status, log.includes('::notice::prove ')]).toEqual([expected, code !== 2]);
});

// https://github.com/actions/toolkit/pull/734
test('both commands together write at most ten annotations of a level', async () => {
  const writeSets = (text: string): void => {
    for (let i = 0; i < 7; i++) writeFileSync(join(repository, `many/${i}.yaml`), text.replaceAll('db', `db${i}`));
  };
  mkdirSync(join(repository, 'many'));
  writeSets(SET);
  git('switch', '-qf', 'main');
  git('add', 'many');
  git('commit', '-qm', 'Run more databases');
  writeSets(changed(SET, '10Gi', '-1Gi'));
  const errors = (await runStep({ path: 'many' })).log.match(/^::error.*/gm)!;
  expect([errors.length, errors.at(-1)]).toEqual([10, '::error::More are in the log of this step']);
  rmSync(join(repository, 'many'), { recursive: true });
});

const writeJson = (name: string, content: object): void =>
  writeFileSync(join(repository, name), JSON.stringify(content));

test.each([
  ['no app', false],
  ['an app', true],
])('if the target branch has %s, whether npm scripts of a pull request run is %s', async (_, hasApp) => {
  git('switch', '-qf', '--detach', 'main');
  writeJson('cdk8s-stateful.yaml', { fetch: true });
  if (hasApp) writeJson('cdk8s.yaml', { app: 'true' });
  git('add', '.');
  git('commit', '-qm', 'Fetch charts');
  const base = { sha: git('rev-parse', 'HEAD') };
  writeJson('cdk8s.yaml', { app: 'true' });
  writeJson('package.json', { scripts: { preinstall: 'echo npm has run' } });
  writeJson('package-lock.json', { lockfileVersion: 3, packages: { '': {} } });
  git('add', '.');
  git('commit', '-qm', 'Add packages');
  const { log } = await runStep({ command: 'echo', fetch: 'false' }, { base });
  expect(log.includes('has run')).toBe(hasApp);
});

// readme.suite.ts does this with the real library.
test.each([
  ['a script', 'package.json', { scripts: { synth: 'synthesize' }, dependencies: { cdk8s: 'file:library' } }],
  ['a cdk8s.yaml', 'cdk8s.yaml', { app: 'synthesize' }],
])('an app with %s is installed, compared and proved', async (_, file, declaration) => {
  git('switch', '-qf', '--orphan', file);
  git('clean', '-qfdx');
  mkdirSync(join(repository, 'library'));
  writeJson('library/package.json', { name: 'cdk8s', version: '2.0.0', bin: { synthesize: 'main.sh' } });
  const main = '#!/bin/sh\nmkdir -p dist && cp set.txt dist/db.k8s.yaml\n';
  writeFileSync(join(repository, 'library/main.sh'), main, { mode: 0o755 });
  writeJson('package.json', { dependencies: { cdk8s: 'file:library' } });
  writeJson(file, declaration);
  execSync('npm install --package-lock-only --offline --silent', { cwd: repository });
  writeFileSync(join(repository, '.gitignore'), 'node_modules\ndist\n');
  writeFileSync(join(repository, 'set.txt'), SET);
  git('add', '.');
  git('commit', '-qm', 'Run a database');
  writeFileSync(join(repository, 'set.txt'), changed(SET, '10Gi', '20Gi'));
  const { status, log } = await runStep({}, { base: { sha: git('rev-parse', 'HEAD') } });
  expect(log).toMatch(/^REJECTED +db[^]*^1 StatefulSet in/m);
  expect(status).toBe(1);
});

test('the annotations of `plan` and `prove` name the line that the app has recorded', async () => {
  git('switch', '-qf', '--orphan', 'lines');
  git('clean', '-qfdx');
  writeJson('cdk8s.yaml', { app: 'node main.js' });
  writeFileSync(join(repository, '.gitignore'), 'dist\n');
  writeFileSync(join(repository, 'set.txt'), SET);
  const main = `const fs = require('fs');
fs.cpSync('set.txt', 'dist/db.k8s.yaml');
const { stack } = new Error();
const objects = [{ kind: 'StatefulSet', name: 'db' }];
fs.appendFileSync(process.env.${CREATIONS_FILE}, JSON.stringify({ path: 'db', stack, outdir: process.cwd(), objects }) + '\\n');`;
  writeFileSync(join(repository, 'main.js'), main);
  git('add', '.');
  git('commit', '-qm', 'Run a database');
  writeFileSync(join(repository, 'set.txt'), changed(SET, '10Gi', '20Gi'));
  const { log } = await runStep({}, { base: { sha: git('rev-parse', 'HEAD') } });
  expect(log).toMatch(/^::error file=main\.js,line=3,.*plan\/rejected/m);
  expect(log).toMatch(/^::warning file=main\.js,line=3,.*hygiene\//m);
});

test.each([
  ['throws', "throw new Error('a mistake');"],
  ['imports a missing file', "require('./typo');"],
  ['reads a missing file', "require('fs').readFileSync('seed.sql');"],
  ['writes nothing', ''],
])('the job fails if the base synthesizes, and the pull request %s', async (title, main) => {
  git('switch', '-qf', '--orphan', title.replaceAll(' ', '-'));
  git('clean', '-qfdx');
  writeJson('cdk8s.yaml', { app: 'node main.js' });
  writeFileSync(join(repository, '.gitignore'), 'dist\n');
  writeFileSync(join(repository, 'set.txt'), SET);
  writeFileSync(join(repository, 'main.js'), "require('fs').cpSync('set.txt', 'dist/db.k8s.yaml');");
  git('add', '.');
  git('commit', '-qm', 'Run a database');
  writeFileSync(join(repository, 'main.js'), main);
  const { status, log } = await runStep({}, { base: { sha: git('rev-parse', 'HEAD') } });
  expect({ status, log }).toEqual({ status: 1, log: expect.stringMatching(/^REJECTED +cdk8s app/m) });
});

test('an update of a package is compared with the old one, also without fetch', async () => {
  git('switch', '-qf', '--orphan', 'other-packages');
  git('clean', '-qfdx');
  mkdirSync(join(repository, 'package'));
  const lock = (version: string, manifest: string): void => {
    writeJson('package/package.json', { name: 'cdk8s', version });
    writeFileSync(join(repository, 'package/set.txt'), manifest);
    const install = `npm install --package-lock-only --offline --silent ./${version}.tgz`;
    execSync(`tar -czf ${version}.tgz package && ${install}`, { cwd: repository });
  };
  writeJson('package.json', {});
  writeJson('cdk8s.yaml', { app: 'mkdir -p dist && cp node_modules/cdk8s/set.txt dist/db.k8s.yaml' });
  writeFileSync(join(repository, '.gitignore'), 'node_modules\ndist\npackage/\n');
  lock('2.0.0', SET);
  git('add', '.');
  git('commit', '-qm', 'Run a database');
  lock('2.1.0', changed(SET, '10Gi', '20Gi'));
  const { status, log } = await runStep({}, { base: { sha: git('rev-parse', 'HEAD') } });
  expect(log).toMatch(/^REJECTED +db/m);
  expect(status).toBe(1);
});

test('the workflow of the guide leaves no token in the checkout', () => {
  const { jobs } = load(snippet('how-to/review-a-change', '.github/workflows/stateful.yml')) as any;
  expect(jobs.check.steps[0].with['persist-credentials']).toBe(false);
});
