/** The volume, and the folder in it, in which a server looks for its data. */
import type { DataFolder } from '../../../images/engine';
import type { Container } from '../../../manifest/api/types';
import type { Manifests } from '../../../manifest/objects';
import { foldersOf, mountOf, whyLost } from '../../../prove/rules/data-mounts';
import { ownEngineOf } from '../../../subject/database';
import type { Pods } from '../../../subject/pods';
import type { ContainerPair } from '../../changes/containers';
import type { ServerChange } from '../../changes/server-change';

export interface DataLocation {
  readonly path: string;
  /** The volume and the folder in it. Absent if the data end with the pod. */
  readonly kept?: { readonly volume: string; readonly folder: string };
}

const partsOf = (path: string): string[] => path.split('/').filter((part) => part !== '' && part !== '.');

export const dataLocations = (set: Pods, manifests: Manifests, container: Container): DataLocation[] =>
  foldersOf(set, manifests, container).map((folder) => locateFolder(set, container, folder));

function locateFolder(set: Pods, container: Container, folder: DataFolder): DataLocation {
  const { path } = folder;
  const mount = mountOf(container.volumeMounts ?? [], path);
  if (whyLost(set, container, folder) !== undefined) return { path };
  const below = [...partsOf(mount?.subPath ?? ''), ...partsOf(path).slice(partsOf(mount?.mountPath ?? '').length)];
  return { path, kept: { volume: mount?.name ?? '', folder: `/${below.join('/')}` } };
}

/**
 * Whether the manifests send the new server to another folder of the volume, so that it never opens the old data.
 * The default of a new image does not count: the image of PostgreSQL 18 looks for old data, and refuses to start.
 */
export function usesOtherFolder({ before, after, surroundings }: ServerChange, pair: ContainerPair): boolean {
  if (ownEngineOf(after) !== undefined) return false;
  const [from] = dataLocations(before, surroundings.before, pair.before);
  const [to, withOldImage] = [pair.after, { ...pair.after, image: pair.before.image }].map((container) =>
    dataLocations(after, surroundings.after, container).at(0),
  );
  if (from?.kept === undefined || to?.kept === undefined || to.path !== withOldImage?.path) return false;
  return from.kept.volume === to.kept.volume && from.kept.folder !== to.kept.folder;
}
