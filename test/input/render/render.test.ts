import { chmodSync, mkdirSync, symlinkSync, writeFileSync } from 'fs';
import { delimiter, join } from 'path';
import { programsOutside } from '../../../src/input/render/program';
import { type HelmJob, type Job, createRenderer } from '../../../src/input/render/render';
import type { Bounds } from '../../../src/input/render/run-program';
import { temporaryFolder } from '../../cli/fake';

const folder = temporaryFolder();
const at = (...path: string[]) => join(folder(), ...path);

const KUSTOMIZATION: Job = { program: 'kustomize', folder: '-prod', copy: new Map(), isInPlace: true };
const CHART: HelmJob = { program: 'helm', folder: 'db', copy: new Map() };

/** Puts a program that is a few lines of shell into a folder. */
function program(where: string, name: string, script: string): void {
  mkdirSync(at(where), { recursive: true });
  writeFileSync(at(where, name), `#!/bin/sh\n${script}\n`);
  chmodSync(at(where, name), 0o755);
}

/** The output or error for a unit, with the programs in `bin` and a repository in `repository`. */
function render(job: Job, { path = at('bin'), bounds }: { path?: string; bounds?: Bounds } = {}): string {
  mkdirSync(at('repository'), { recursive: true });
  const written = createRenderer({ programs: programsOutside([at('repository')], path), kubernetes: '1.34.4', bounds })(
    job,
  );
  return written.reason === undefined ? Buffer.from(written.output).toString() : `no: ${written.reason}`;
}

test('kustomize is preferred to kubectl, and a folder is never taken for an option', () => {
  program('bin', 'kubectl', 'echo kubectl "$@"');
  expect(render(KUSTOMIZATION)).toBe('kubectl kustomize ./-prod\n');
  program('bin', 'kustomize', 'echo kustomize "$@"');
  expect(render(KUSTOMIZATION)).toBe('kustomize build ./-prod\n');
});

test('helm gets the values, and does not take names for options', () => {
  program('bin', 'helm', 'echo "$@"');
  const job = { ...CHART, values: ['db/a.yaml'], set: ['c=2'], release: '--post-renderer=x', namespace: 'shop' };
  expect(
    render(job)
      .replace(/--api-versions=\S*,policy\/v1\/PodDisruptionBudget,\S* /, '')
      .replace(/\S*cdk8s-stateful-\S*\/db/g, 'db'),
  ).toBe(
    'template --skip-tests --kube-version=1.34.4 --skip-schema-validation --namespace=shop db/a.yaml --set=c=2 -- --post-renderer=x db\n',
  );
});

test('equal files are rendered once, and other files again', () => {
  program('bin', 'helm', `echo >> ${at('runs')}; /usr/bin/wc -l < ${at('runs')}`);
  const renderer = createRenderer({ programs: programsOutside([], at('bin')), kubernetes: '1.34.4' });
  const runOf = (values: string, more = {}) =>
    Number(
      Buffer.from(
        (renderer({ ...CHART, copy: new Map([['db/values.yaml', values]]), ...more }) as { output: Uint8Array }).output,
      ),
    );
  expect([runOf('a: 1'), runOf('a: 1'), runOf('a: 2'), runOf('a: 1', { repeat: 'at once' })]).toEqual([1, 1, 2, 3]);
});

test('the error for a missing file names only the file', () => {
  const file = join(process.cwd(), 'prod/db.yaml');
  program(
    'bin',
    'kustomize',
    `echo "Error: accumulating resources: accumulation err='evalsymlink failure on '${file}' : lstat ${file}: no such file or directory': must build" >&2; exit 1`,
  );
  expect(render(KUSTOMIZATION)).toBe('no: prod/db.yaml is not there');
});

test('the error without a program names it', () => {
  expect(render(KUSTOMIZATION)).toBe('no: there is neither kustomize nor kubectl on this machine');
  expect(render(CHART)).toBe('no: there is no helm on this machine');
});

test('a program in the repository is never run, whatever PATH says, nor one by a relative path', () => {
  program('repository/node_modules/.bin', 'kustomize', 'echo wrong');
  program('repository/..bin', 'kustomize', 'echo wrong');
  mkdirSync(at('links'));
  symlinkSync(at('repository/node_modules/.bin/kustomize'), at('links/kustomize'));
  const path = [at('repository/node_modules/.bin'), at('repository/..bin'), at('links'), '', '.', 'bin'].join(
    delimiter,
  );
  expect(render(KUSTOMIZATION, { path })).toMatch(/^no: there is neither/);
  program('bin', 'kustomize', 'echo right');
  expect(render(KUSTOMIZATION, { path: `${path}${delimiter}${at('bin')}` })).toBe('right\n');
});

test('programs get neither the environment nor the PATH', () => {
  process.env.SECRET_OF_A_TEST = 'x';
  program('bin', 'kustomize', 'echo "[$SECRET_OF_A_TEST] [$PATH]"');
  expect(render(KUSTOMIZATION)).toBe('[] []\n');
  delete process.env.SECRET_OF_A_TEST;
});

test.each([
  [
    'fails',
    'echo "# Warning: old" >&2; echo "Error: no such file" >&2; echo "  db.yaml" >&2; exit 1',
    'no such file db.yaml',
  ],
  [
    'fails with the time of day',
    'echo "E1222 03:36:17.123456    4711 run.go:72] no such folder" >&2; exit 1',
    'no such folder',
  ],
  ['fails with a date', 'echo "2026/12/22 03:36:17 no such folder" >&2; exit 1', 'no such folder'],
  [
    'fails with the words of a logger',
    'echo \'E1222 03:36:17.123456    4711 run.go:72] "command failed" err="no \\"folder\\""\' >&2; exit 1',
    'no "folder"',
  ],
  [
    'fails with several lines in the words of a logger',
    `printf '"command failed" err=<\\n\\tno such\\n\\tfolder\\n >\\n' >&2; exit 1`,
    'no such folder',
  ],
  ['fails without a word', 'exit 4', 'it ended with exit code 4'],
  ['takes too long', 'exec /bin/sleep 60', 'it took more than 1 s'],
  ['writes too much', 'while :; do echo aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa; done', 'it wrote more than 4096 bytes'],
])('the error of a program that %s', (_name, script, reason) => {
  program('bin', 'kustomize', script);
  expect(render(KUSTOMIZATION, { bounds: { seconds: 1, bytes: 4096 } })).toBe(`no: ${reason}`);
});

test('after three timeouts, no further job runs', () => {
  program('bin', 'kustomize', 'exec /bin/sleep 60');
  const programs = (name: string) => at(`bin/${name}`);
  const renderer = createRenderer({ programs, kubernetes: '1.34.0', bounds: { seconds: 0.05, bytes: 4096 } });
  const reasons = ['a', 'b', 'c', 'd'].map((name) => renderer({ ...KUSTOMIZATION, folder: name }).reason);
  expect(reasons.slice(2)).toEqual([
    'it took more than 0.05 s',
    'it was not tried, because 3 others have taken too long',
  ]);
});
