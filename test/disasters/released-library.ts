import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type * as present from '../../src';
import type * as snapshots from '../../src/library';

const COMMITS = {
  '0.0.0': '9517e39',
  '1.0.0': '2aa383c',
  '1.1.0': 'eabe30e4',
  '1.2.0': 'a29c1f21',
  '1.3.0': '51bdb540',
  '1.4.0': 'd10d04de',
  '1.5.0': '019051fa',
  '1.6.0': '24e34543',
};
const ROOT = join(__dirname, '../..');

export const VERSIONS = Object.keys(COMMITS) as (keyof typeof COMMITS)[];
export const LAST_RELEASE = VERSIONS.at(-1)!;

/** One line for each name that a release published. */
export function releasedSurface(release: keyof typeof COMMITS): string {
  return execFileSync('git', ['show', `${COMMITS[release]}:test/package/surface.txt`], { cwd: ROOT, encoding: 'utf8' });
}

export const releasedLibrary = (release: keyof typeof COMMITS): typeof present => libraryAt(COMMITS[release]);

/** The constructs of a commit, from the history of this repository. A shallow clone lacks them. */
export const libraryAt = (commit: string): typeof present => moduleAt(commit, 'src/index.ts');

export const releasedSnapshots = (release: keyof typeof COMMITS): typeof snapshots =>
  moduleAt(COMMITS[release], 'src/library/index.ts');

function moduleAt<Exports>(commit: string, entry: string): Exports {
  const folder = mkdtempSync(join(tmpdir(), 'released-'));
  try {
    // Releases up to 1.2.0 have no embed.js: their history has its modules.
    const code = execFileSync(
      'bash',
      [
        '-c',
        `set -eo pipefail; git archive "$1" $(git ls-tree --name-only "$1" src projenrc) | tar -x -C "$0"
      if [ -f "$0/projenrc/embed.js" ]; then node "$0/projenrc/embed.js"; fi
      node_modules/.bin/esbuild "$0/$2" --bundle --platform=node --packages=external \\
        --tsconfig-raw='{"compilerOptions":{"useDefineForClassFields":false}}'`,
        folder,
        commit,
        entry,
      ],
      { cwd: ROOT, encoding: 'utf8', maxBuffer: 2 ** 28 },
    );
    const released = { exports: {}, require };
    // With this `require`, it shares cdk8s and cdk8s-plus with the tests.
    new Function('module', 'require', code)(released, require);
    return released.exports as Exports;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
