/** The release for which the long suites last ran. The pages show its results, so a later fix empties no table. */
import { existsSync, writeFileSync } from 'fs';
import { join } from 'path';
import { read, ROOT } from './files';
import { TOOL_VERSION } from '../src/base/version';
import { unique } from '../src/manifest/grouped';
import { digestOf } from '../test/disasters/manifests';
import type { Target } from '../test/disasters/target';
import { ENGINES } from '../test/engines';
import { engineDigest } from '../test/engines/shared/digest';

const FILE = 'test/engines/full-run.json';

export interface FullRun {
  readonly version: string;
  /** The digests of the manifests that this release writes. */
  readonly manifests: readonly string[];
}

export const FULL_RUN: FullRun = JSON.parse(read(FILE));

/** The servers that the disasters run. */
export const TARGETS: readonly Target[] = ENGINES.map(({ name }) => join(ROOT, 'test/engines', name, 'target.ts'))
  .filter(existsSync)
  .flatMap((file) => Object.values<Target>(module.require(file)))
  .filter(({ server }) => server !== undefined);

/** Lets the pages show the runs of the present manifests. */
export function markFullRun(): void {
  const ofEngines = ENGINES.map(({ name }) => engineDigest(`${name} `));
  const ofDisasters = TARGETS.map((target) => digestOf(target));
  const run: FullRun = { version: TOOL_VERSION, manifests: unique([...ofEngines, ...ofDisasters]).sort() };
  writeFileSync(join(ROOT, FILE), `${JSON.stringify(run, undefined, 2)}\n`);
}
