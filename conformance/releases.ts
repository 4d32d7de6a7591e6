/**
 * Asks the Go module proxy for releases of Kubernetes that are newer than the recorded ones, and names the files of the
 * controller that differ. The exit code is 1 if there is such a release. Needs Go.
 *
 *   npm run -s conformance -- releases
 */
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { go, knownVersions, later } from './live-modules';
import { runMain } from './recordings';
import { UsageError } from '../src/input/usage-error';

const MODULE = 'k8s.io/kubernetes';
const CONTROLLER = ['pkg/controller/statefulset', 'pkg/controller/history'];

export interface NewRelease {
  readonly version: string;
  /** The latest recorded version before it. */
  readonly known: string;
}

/** The latest release or release candidate of each minor version, if it is newer than the known ones. */
export function newReleases(known: readonly string[], published: readonly string[]): NewRelease[] {
  const released = published.flatMap((tag) => /^v(1\.\d+\.\d+(?:-rc\.\d+)?)$/.exec(tag)?.[1] ?? []);
  const all = [...known, ...released].sort(later);
  const latestByMinor = new Map(all.map((version) => [version.split('.')[1], version]));
  return [...latestByMinor.values()].flatMap((version) => {
    const before = known
      .filter((each) => later(each, version) <= 0)
      .sort(later)
      .at(-1);
    return before === undefined || before === version ? [] : [{ version, known: before }];
  });
}

/** The source files of the controller that were added, removed or changed between two folders of the module. */
export function differingFiles(before: string, after: string): string[] {
  const [old, current] = [before, after].map(sourcesIn);
  return [...new Set([...old.keys(), ...current.keys()])].filter((file) => old.get(file) !== current.get(file)).sort();
}

function sourcesIn(root: string): Map<string, string> {
  const files = CONTROLLER.filter((folder) => existsSync(join(root, folder)))
    .flatMap((folder) => readdirSync(join(root, folder)).map((name) => `${folder}/${name}`))
    .filter((file) => file.endsWith('.go') && !file.endsWith('_test.go'));
  return new Map(files.map((file) => [file, readFileSync(join(root, file), 'utf8')]));
}

function ask(...args: string[]): { readonly Versions?: string[]; readonly Dir: string } {
  // Within a module, a download would be written to its go.sum.
  const { status, stdout, stderr } = go(['-C', tmpdir(), ...args]);
  if (status !== 0) throw new UsageError(`go ${args.join(' ')} failed:\n${(stderr || stdout).trim()}`);
  return JSON.parse(stdout);
}

const folderOf = (version: string): string => ask('mod', 'download', '-json', `${MODULE}@v${version}`).Dir;

function main(): number {
  const published = ask('list', '-m', '-versions', '-json', MODULE).Versions ?? [];
  if (published.length === 0) throw new UsageError(`The Go module proxy lists no version of ${MODULE}.`);
  const found = newReleases(knownVersions(), published);
  for (const { version, known } of found) {
    const files = differingFiles(folderOf(known), folderOf(version));
    console.log(
      `Kubernetes ${version} is newer than ${known}. Its controller ${files.length === 0 ? 'is the same.' : 'differs in:'}`,
    );
    for (const file of files) console.log(`  ${file}`);
  }
  console.log(`${published.length} versions listed, ${found.length} to add (conformance/README.md has the steps)`);
  return found.length === 0 ? 0 : 1;
}

if (require.main === module) runMain(main);
