import { readFileSync, readdirSync, writeFileSync } from 'fs';
import { join } from 'path';
import { frozenText } from './frozen';
import { TOOL_VERSION } from '../../src/base/version';
import { inputFrom } from '../../src/input';
import { replayToken } from '../../src/prove';
import type { ProveInput } from '../../src/prove';
import { runCli, temporaryFolder } from '../cli/fake';

const RELEASES = readdirSync(__dirname).filter((name) => /^\d+\.\d+\.\d+$/.test(name));
const manifest = (name: string): string => join(__dirname, 'manifests', `${name}.yaml`);
const linesOf = (release: string, file: string): string[] =>
  readFileSync(join(__dirname, release, file), 'utf8')
    .trim()
    .split('\n');
const CLUSTER = { path: 'cluster.yaml', bytes: readFileSync(manifest('cluster')) };
const folder = temporaryFolder();

/** The manifests, with only the sets of one namespace if it is given. */
function inputOf(name: string, namespace?: string): ProveInput {
  const { input } = inputFrom([{ path: `${name}.yaml`, bytes: readFileSync(manifest(name)) }]);
  const statefulSets = input.manifests.statefulSets.filter((set) => [undefined, set.namespace].includes(namespace));
  return { ...input, manifests: { ...input.manifests, statefulSets } };
}

test('every release in the changelog but the next one has its files here', () => {
  const described = [...readFileSync(join(__dirname, '../../CHANGELOG.md'), 'utf8').matchAll(/^## (\S+)$/gm)].map(
    ([, version]) => version,
  );
  expect(described[0]).toBe(TOOL_VERSION);
  expect(RELEASES).toEqual(expect.arrayContaining(described.slice(1)));
});

describe.each(RELEASES)('release %s', (release) => {
  const path = (...names: string[]): string => join(__dirname, release, ...names);

  describe('certificates', () => {
    const NAMES = readdirSync(path('certificates')).map((file) => file.replace('.certificate', ''));

    test.each(NAMES)('%s: the released certificate still verifies and matches its manifests', (name) => {
      const { exitCode, out, error } = runCli(['verify', path('certificates', `${name}.certificate`), manifest(name)]);
      expect(error).toBe('');
      expect(out).toContain('The certificate is about these manifests.');
      expect(out).toContain('every statement holds');
      // In these files, one set is rejected or lacks its guarantees. So it has no proof, and `verify` says so.
      expect(exitCode).toBe(['refused', 'outages'].includes(name) ? 3 : 0);
    });
  });

  test.each(linesOf(release, 'tokens.tsv').map((line) => line.split('\t')))(
    'the released token of %s %s %s still gives the same counterexample',
    (name, set, token) => {
      const input = inputOf(name, set.split('/')[0]);
      const options = { token, set: set.split('/')[1], ...(name === 'search' ? { cluster: CLUSTER } : {}) };
      expect(replayToken(input, options)).toMatchObject({ sameProblem: true, counterexample: { token } });
    },
  );

  test('merging the released shard reports gives the released merged report', () => {
    const shards = ['2.json', '1.json'].map((name) => {
      const file = join(folder(), name);
      writeFileSync(file, frozenText(path('shards', `${name}.gz`)));
      return file;
    });
    const merged = runCli(['merge', ...shards, '--output', 'json']);
    expect(merged).toEqual({ exitCode: 1, error: '', out: frozenText(path('shards', 'merged.json.gz')) });
    expect(runCli(['merge', ...shards]).out).toMatch(
      /^4 StatefulSets in 2 files, for Kubernetes 1\.34\.4: 3 passed, 1 failed\.$/m,
    );
  });
});

test('`merge` reads all sets of a report in format 1.1', () => {
  const file = join(folder(), 'many.json');
  writeFileSync(file, frozenText(join(__dirname, '1.1.0/shards/many.json.gz')));
  expect(runCli(['merge', file])).toMatchObject({
    exitCode: 3,
    error: '',
    out: expect.stringContaining('101 StatefulSets in 1 file'),
  });
});
