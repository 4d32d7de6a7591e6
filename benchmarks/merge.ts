import { execFileSync, spawn } from 'child_process';
import { once } from 'events';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { dirname, join } from 'path';
import { timed, versionOf } from './processor-time';
import { median, table } from './table';

/**
 * `npm run bench -- merge [RELEASES]`: `plan --fetch` of this compiled clone, on a merge that bumps one release of a Flux
 * repository (default: of 500). With flate on the PATH, also `flate diff hr` on the same merge. Needs helm
 * and kustomize. Both programs run once before they are measured, so their caches are warm.
 */

const PROGRAM = join(__dirname, '../lib/cli/index.js');
const RELEASES = Number(process.argv[2] ?? 500);
const ROUNDS = 5;

function write(folder: string, files: Record<string, string>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}

const kustomization = (name: string, path: string): string => `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata:
  name: ${name}
  namespace: flux-system
spec:
  interval: 1h
  path: ./${path}
  prune: true
  sourceRef:
    kind: GitRepository
    name: flux-system
`;

const release = (name: string, version: string): string => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: ${name}
  namespace: apps
spec:
  interval: 1h
  chart:
    spec:
      chart: web
      version: ${version}
      sourceRef:
        kind: HelmRepository
        name: vendor
        namespace: flux-system
  values:
    replicaCount: 2
`;

/** The usual layout: each release has a folder and a Kustomization of its own, and one kustomization lists these. */
function repositoryAt(folder: string, url: string): void {
  const names = Array.from({ length: RELEASES }, (_, at) => `app${at}`);
  write(folder, {
    'cluster/apps.yaml': kustomization('apps', 'apps'),
    'apps/kustomization.yaml': `resources:\n- vendor.yaml\n${names.map((name) => `- ${name}/ks.yaml\n`).join('')}`,
    'apps/vendor.yaml': `apiVersion: source.toolkit.fluxcd.io/v1\nkind: HelmRepository\nmetadata:\n  name: vendor\n  namespace: flux-system\nspec:\n  url: ${url}\n`,
    ...Object.fromEntries(
      names.flatMap((name) => [
        [`apps/${name}/ks.yaml`, kustomization(name, `apps/${name}/app`)],
        [`apps/${name}/app/kustomization.yaml`, 'resources:\n- release.yaml\n'],
        [`apps/${name}/app/release.yaml`, release(name, '1.0.0')],
      ]),
    ),
  });
  for (const args of [
    ['init', '-q'],
    ['add', '-A'],
    ['commit', '-qm', 'old'],
  ]) {
    execFileSync('git', ['-c', 'user.name=Bench', '-c', 'user.email=bench@example.com', ...args], { cwd: folder });
  }
}

/** Serves a folder on 127.0.0.1, and prints its port. */
const SERVER = `const { createReadStream } = require('fs');
const server = require('http').createServer(({ url }, response) => createReadStream('.' + url).on('error', () => response.writeHead(404).end()).pipe(response));
server.listen(0, '127.0.0.1', () => console.log(server.address().port));`;

/** Writes the processor time of the process alone, without the programs that it starts. */
const OWN_TIME =
  'process.on("exit", () => require("fs").writeFileSync(process.env.OWN_TIME, String((process.cpuUsage().user + process.cpuUsage().system) / 1e6)));';

function measure(folder: string, url: string): string[][] {
  const [old, written] = ['old', 'new'].map((name) => join(folder, name));
  repositoryAt(old, url);
  cpSync(old, written, { recursive: true });
  // As after a checkout, git knows the times of the files.
  execFileSync('git', ['update-index', '-q', '--refresh'], { cwd: written });
  write(written, { 'apps/app0/app/release.yaml': release('app0', '1.1.0') });
  write(folder, { 'own-time.js': OWN_TIME });
  const environment = [`XDG_CACHE_HOME=${join(folder, 'cache')}`, `OWN_TIME=${join(folder, 'seconds')}`];
  const run = (times: number, ...command: string[]) =>
    Array.from({ length: times + 1 }, () => {
      const { seconds, output } = timed(written, 'env', '-u', 'CI', ...environment, ...command);
      if (!output.includes('1.1.0')) throw new Error(`${command[0]} does not show the new version: ${output}`);
      return { seconds, own: Number(readFileSync(join(folder, 'seconds'), 'utf8')) };
    }).slice(1);
  const plans = run(
    ROUNDS,
    process.execPath,
    '--require',
    join(folder, 'own-time.js'),
    PROGRAM,
    'plan',
    'HEAD',
    '--fetch',
  );
  const flate = ['flate', 'diff', 'hr', '--path', 'cluster', '--path-orig', join(old, 'cluster')];
  const diffs = versionOf('flate', '--help') === undefined ? undefined : run(ROUNDS, ...flate);
  return [
    ['plan --fetch, without helm, kustomize and git', median(plans.map(({ own }) => own)).toFixed(2)],
    ['plan --fetch, in all', median(plans.map(({ seconds }) => seconds)).toFixed(2)],
    ['flate diff hr, in all', diffs ? median(diffs.map(({ seconds }) => seconds)).toFixed(2) : 'not installed'],
  ];
}

async function main(): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-bench-'));
  const helm = (...args: string[]): Buffer => execFileSync('helm', args, { cwd: folder });
  helm('create', 'web');
  for (const version of ['1.0.0', '1.1.0'])
    helm('package', 'web', '--version', version, '--app-version', version, '--destination', 'served');
  helm('repo', 'index', 'served');
  const server = spawn(process.execPath, ['-e', SERVER], { cwd: join(folder, 'served') });
  try {
    const [port] = await once(server.stdout, 'data');
    console.log(
      table([
        [`one release of ${RELEASES}`, 'processor seconds'],
        ...measure(folder, `http://127.0.0.1:${Number(port)}`),
      ]),
    );
  } finally {
    server.kill();
    rmSync(folder, { recursive: true });
  }
}

void main();
