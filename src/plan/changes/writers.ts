/** The containers, of any program, that write to the same lasting volume before and after a change. */
import { perObject } from '../../manifest/per-object';
import type { Change } from '../rules/rule';
import { holdsData, type Mount, mountsOf } from '../storage/mounts';
import { type ContainerPair, pairedContainers } from './containers';
import { podChangeOf } from './pod-change';
import type { ServerChange } from './server-change';
import { ownEngineOf } from '../../subject/database';

export interface Writer extends ContainerPair {
  readonly pods: ServerChange;
  /** Its new mounts of those volumes. */
  readonly mounts: readonly Mount[];
}

/** Other kinds mount volumes to work on the data of others, as a backup or the agent of a node does. */
const OWNERS_OF_DATA = ['StatefulSet', 'Deployment'];

export const writersOf = perObject((change: Change): readonly Writer[] => {
  const { before, after } = podChangeOf(change) ?? {};
  if (before === undefined || after === undefined || !OWNERS_OF_DATA.includes(after.manifest.kind)) return [];
  // The rules for a StatefulDatabase know what its scripts do with each change.
  if (ownEngineOf(after) !== undefined) return [];
  const { surroundings } = change;
  const pods = { before, after, surroundings };
  const oldMounts = mountsOf(before.manifest, surroundings.storage.before).filter(holdsData);
  const newMounts = mountsOf(after.manifest, surroundings.storage.after).filter(holdsData);
  return pairedContainers(pods).flatMap((pair) => {
    const written = oldMounts.filter(({ container }) => container === pair.before.name).map(({ data }) => data);
    const mounts = newMounts.filter(({ container, data }) => container === pair.after.name && written.includes(data));
    return mounts.length === 0 ? [] : { ...pair, pods, mounts };
  });
});
