import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join, resolve } from 'path';
import { succeed } from './shell';

export const ROOT = resolve(__dirname, '../..');

const made: string[] = [];
afterAll(() => made.forEach((folder) => rmSync(folder, { recursive: true, force: true })));

/**
 * Creates a folder outside the repository. Inside it, Node would also find packages that the project forgot to install.
 */
export function emptyFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-'));
  made.push(folder);
  return folder;
}

/** Packs the files that `npm publish` would publish. Returns the path of the tarball. */
export function pack(): string {
  const folder = emptyFolder();
  return join(folder, succeed('npm', ['pack', '--silent', '--pack-destination', folder], ROOT).trim());
}

/** The lowest or the highest versions that the peer dependencies in package.json allow. */
export type PeerVersions = 'lowest' | 'highest';

/**
 * Arguments for `npm install`: the lowest version of each range, or the range itself, for which npm takes the newest
 * version.
 */
export function peers(versions: PeerVersions): string[] {
  const ranges: Record<string, string> = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')).peerDependencies;
  return Object.entries(ranges).map(
    ([name, range]) => `${name}@${versions === 'lowest' ? range.replace(/^\^/, '') : range}`,
  );
}

/** Creates a project that has only these packages installed. */
export function project(packages: readonly string[], fields: object = {}): string {
  const folder = emptyFolder();
  mkdirSync(join(folder, 'node_modules'));
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ private: true, ...fields }));
  succeed('npm', ['install', '--no-audit', '--no-fund', '--no-package-lock', '--prefer-offline', ...packages], folder);
  return folder;
}

/**
 * Runs the tests of the constructs with the peer versions that a project has installed. The proofs are left out
 * because they take minutes.
 */
export function testConstructs(folder: string): void {
  const mapped = JSON.stringify({ '^(cdk8s|constructs|cdk8s-plus-28)$': join(folder, 'node_modules/$1') });
  const ours = [
    '--ci',
    'test/constructs',
    'test/engines',
    '--testPathIgnorePatterns',
    '(proof|proved).test',
    `--moduleNameMapper=${mapped}`,
  ];
  succeed(join(ROOT, 'node_modules/.bin/jest'), ours, ROOT);
}
