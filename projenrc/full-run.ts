/** The releases whose results the pages show, so that a later fix empties no table. */
import { type Files, read } from './files';
import { TOOL_VERSION } from '../src/base/version';
import { engineDigests } from '../test/engines/shared/digest';

const FILE = 'test/engines/full-run.json';

export interface FullRun {
  readonly version: string;
  /** The digests of the manifests that this release writes. Since 1.5.0, they have the order of `ENGINES`. */
  readonly manifests: readonly string[];
}

/** The latest first. */
export const FULL_RUNS: readonly FullRun[] = JSON.parse(read(FILE));

/** With this file, the pages show the runs of the present manifests. */
export function fullRunFile(): Files {
  const run: FullRun = { version: TOOL_VERSION, manifests: engineDigests() };
  const earlier = FULL_RUNS.filter(({ version }) => version !== TOOL_VERSION);
  return { [FILE]: `${JSON.stringify([run, ...earlier], undefined, 2)}\n` };
}
