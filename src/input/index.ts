/**
 * Reads manifests for the command line, the matchers, the plugin and the constructs. In: files, folders or charts. Out:
 * objects with the location of each field and the construct that made them, and the lines of the files.
 */
import { type ConstructPath, withConstructs } from './construct-paths';
import { NOT_RENDERED } from '../manifest/findings';
import type { WrittenManifests } from '../manifest/objects';
import { once } from '../manifest/once';
import { type ManifestFile, type ReadResult, readManifests } from '../manifest/read';
import { withSuccessors } from '../manifest/successors';
import { searchableText } from '../manifest/text';
import type { ProveInput } from '../prove';
import type { Source } from '../report/format/code-window';
import { statesRecoveryPoint } from '../prove/verdict/deployed-volumes';
import { counted } from '../report/format/layout';

export interface Input {
  readonly input: ProveInput;
  /** The lines of the files, to show source at findings. */
  readonly source: Source;
}

/** Finds which construct made an object, given the manifests. */
export type ConstructPaths = (manifests: WrittenManifests) => ConstructPath;

/** Parses files that are in memory. */
export function inputFrom(files: readonly ManifestFile[], pathsIn: readonly ConstructPaths[] = []): Input {
  const found = withSuccessors(readManifests(files));
  const manifests = pathsIn.reduce((known, paths) => withConstructs(known, paths(known)), found.manifests);
  return { input: { ...found, manifests, files: files.length }, source: sourceOf(files) };
}

/** The lines of these files. Each file is split on first use. */
export function sourceOf(files: readonly ManifestFile[]): Source {
  const sources = new Map(files.map(({ path, bytes }) => [path, once(() => searchableText(bytes).split(/\r?\n/))]));
  return (path) => sources.get(path)?.();
}

/** A message if there is no StatefulSet, no other workload with a guarantee, and no finding that explains why, such as unreadable input. */
export function nothingToProve({ manifests, diagnostics, objects }: ReadResult): string | undefined {
  if (
    manifests.statefulSets.length > 0 ||
    manifests.others.some((object) => statesRecoveryPoint(object, manifests)) ||
    diagnostics.some(({ rule, severity }) => severity === 'error' || rule === NOT_RENDERED)
  )
    return undefined;
  return `there is nothing to prove: no StatefulSet${objects === 0 ? '' : ` among ${counted(objects, 'object')}`}`;
}
