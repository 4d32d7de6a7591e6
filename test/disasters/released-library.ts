import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type * as present from '../../src';

const COMMITS = {
  '0.0.0': '9517e39',
  '1.0.0': '2aa383c',
  '1.1.0': 'eabe30e4',
  '1.2.0': 'a29c1f21',
  '1.3.0': '51bdb540',
  '1.4.0': 'd10d04de',
  '1.5.0': '019051fa',
  '1.6.0': '24e34543',
  '1.7.0': '84e5ca2c',
};
const ROOT = join(__dirname, '../..');

export type Release = keyof typeof COMMITS;

export const VERSIONS = Object.keys(COMMITS) as Release[];
export const LAST_RELEASE = VERSIONS.at(-1)!;

/** One line for each name that a release published. */
export function releasedSurface(release: Release): string {
  return execFileSync('git', ['show', `${COMMITS[release]}:test/package/surface.txt`], { cwd: ROOT, encoding: 'utf8' });
}

const libraries: { [release in Release]?: typeof present } = {};

export const releasedLibrary = (release: Release): typeof present =>
  (libraries[release] ??= libraryAt(COMMITS[release]));

/** The constructs of a commit, from the history of this repository. A shallow clone lacks them. */
export function libraryAt(commit: string): typeof present {
  const folder = mkdtempSync(join(tmpdir(), 'released-'));
  try {
    // Releases up to 1.2.0 have no embed.js: their history has its modules.
    const code = execFileSync(
      'bash',
      [
        '-c',
        `set -eo pipefail; git archive "$1" $(git ls-tree --name-only "$1" src projenrc) | tar -x -C "$0"
      if [ -f "$0/projenrc/embed.js" ]; then node "$0/projenrc/embed.js"; fi
      node_modules/.bin/esbuild "$0/src/index.ts" --bundle --platform=node --packages=external \\
        --tsconfig-raw='{"compilerOptions":{"useDefineForClassFields":false}}'`,
        folder,
        commit,
      ],
      { cwd: ROOT, encoding: 'utf8', maxBuffer: 2 ** 28 },
    );
    const released = { exports: {}, require };
    // With this `require`, it shares cdk8s and cdk8s-plus with the tests.
    new Function('module', 'require', code)(released, require);
    return released.exports as typeof present;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
