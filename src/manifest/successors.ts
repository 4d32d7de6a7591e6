/** Objects of API versions that Kubernetes has removed, read in the version that replaced them. */
import type { Diagnostic } from './diagnostic';
import { REMOVED_API } from './findings';
import { listOf } from './kinds';
import { mapLists, type WrittenManifests } from './objects';
import type { ReadResult, RemovedObject } from './read';

type WithRemoved = Pick<ReadResult, 'manifests' | 'diagnostics' | 'removed'>;

export function withObjects(manifests: WrittenManifests, removed: readonly RemovedObject[]): WrittenManifests {
  if (removed.length === 0) return manifests;
  const groups = Map.groupBy(removed, ({ object: { apiVersion, kind } }) => listOf(apiVersion, kind) ?? 'others');
  return mapLists(manifests, (objects, list) => [...objects, ...(groups.get(list) ?? []).map(({ object }) => object)]);
}

/**
 * Adds the objects of removed versions to the manifests, and reports each version once for a file. It is a warning if
 * the cluster still serves the version.
 *
 * @param minor the minor version of the cluster, if the user names it
 */
export function withSuccessors<R extends WithRemoved>(read: R, minor = Infinity): R {
  const { removed = [] } = read;
  if (removed.length === 0) return read;
  const reported = new Set<string>();
  const diagnostics = read.diagnostics.flatMap((diagnostic): Diagnostic[] => {
    if (diagnostic.rule !== REMOVED_API) return [diagnostic];
    const found = removed.find((entry) => entry.diagnostic.message === diagnostic.message);
    const key = `${diagnostic.where?.file} ${diagnostic.message}`;
    if (reported.has(key)) return [];
    reported.add(key);
    const isServed = found !== undefined && minor < Number(found.since.split('.')[1]);
    return [isServed ? { ...diagnostic, severity: 'warning' } : diagnostic];
  });
  return { ...read, manifests: withObjects(read.manifests, removed), diagnostics };
}
