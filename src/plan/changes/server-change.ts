/** The change of a workload that can run a known server, such as a database. */
import type { WrittenObject } from '../../manifest/objects';
import { CONFIG_KINDS } from '../live/borrowed';
import type { Surroundings } from './surroundings';
import { engineOf } from '../../images';
import type { Container, PodSpec } from '../../manifest/api/types';
import { perObject } from '../../manifest/per-object';
import { isKind } from '../../manifest/registered';
import { podSpec } from '../../manifest/workloads';
import { databaseName, readTemplate } from '../../subject/pod-groups';
import { workloadPods, type Pods } from '../../subject/pods';
import type { ObjectChange } from './object-change';
import type { UnchangedSet, UpdatedSet } from './set-change';
import { readDatabase } from '../../subject/database';

export interface ServerChange {
  readonly before: Pods;
  readonly after: Pods;
  readonly surroundings: Surroundings;
  /** Absent for a Deployment, which has no ordinals and no members. */
  readonly set?: UpdatedSet | UnchangedSet;
}

export const hasClaimVolume = ({ volumes = [] }: PodSpec): boolean =>
  volumes.some(({ persistentVolumeClaim }) => persistentVolumeClaim);

/** A container that only sleeps has the image for its client programs. */
const isServer = ({ name, image, command = [] }: Container): boolean =>
  command[0] !== 'sleep' && engineOf({ name, image }) !== undefined;

/** Undefined unless the object is a Deployment of a known server, and its pods or their configuration may change. */
export const deploymentServers = perObject(
  ({ applied, storage, surroundings }: ObjectChange): ServerChange | undefined => {
    const { before, after, outcome } = applied;
    const { live, kubernetes, cluster } = surroundings;
    if (before === undefined || after === undefined || !isKind(after, 'Deployment')) return undefined;
    // The refusal of an invalid object is all that can be said.
    if (outcome === 'refused' && !applied.changesImmutable) return undefined;
    if (outcome === 'unchanged' && !live.changesAny(CONFIG_KINDS, after.namespace)) return undefined;
    if (!podSpec(before.raw).containers.some(isServer)) return undefined;
    // The rule `emptied` reports another volume in the place of a claim.
    if (storage.dataOf(applied)?.replaced.length) return undefined;
    return {
      before: workloadPods(before, kubernetes, cluster),
      after: workloadPods(after, kubernetes, cluster),
      surroundings,
    };
  },
);

/** The other pods of a StatefulDatabase have its image only for the client programs. */
export function runsDatabase(object: WrittenObject): boolean {
  const { kind, raw } = object;
  if (!['StatefulSet', 'Deployment'].includes(kind) || databaseName(readTemplate(object)) !== '') return false;
  return (
    readDatabase(raw) !== undefined ||
    podSpec(raw).containers.some((each) => isServer(each) && engineOf(each)?.keepsData)
  );
}
