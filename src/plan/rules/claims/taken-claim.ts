/** A StatefulDatabase gets a PVC in which another workload has its data, perhaps in another layout. */
import { wasDatabase } from '../../changes/earlier-defaults';
import { kindAndName, type WrittenObject } from '../../../manifest/objects';
import { podSpec, WORKLOAD_KINDS } from '../../../manifest/workloads';
import type { Subject } from '../../../subject';
import { isDatabase, ownEngineOf, readDatabase } from '../../../subject/database';
import type { Surroundings } from '../../changes/surroundings';
import { holdsData, isOfClaim, type Mount, mountsOf } from '../../storage/mounts';
import type { StorageObjects } from '../../storage/volumes';
import { detail, warning } from '../details';
import { ruleFor } from '../rule';

/** Jobs only prepare or copy the data of other workloads. */
const OWNER_KINDS = WORKLOAD_KINDS.filter((kind) => !['Job', 'CronJob'].includes(kind));

const dataMounts = (workload: WrittenObject, storage: StorageObjects): Mount[] =>
  mountsOf(workload, storage).filter((mount) => isOfClaim(mount) && holdsData(mount));

const isFromTemplate = ({ claim }: Mount, { prefix }: Mount): boolean =>
  prefix !== undefined && claim?.startsWith(prefix) === true && /^\d+$/.test(claim.slice(prefix.length));

const isSameVolume = (a: Mount, b: Mount): boolean =>
  a.data === b.data || (a.claim ?? a.prefix) === (b.claim ?? b.prefix) || isFromTemplate(a, b) || isFromTemplate(b, a);

const serverOf = ({ manifest }: Subject) => podSpec(manifest.raw).containers.at(0);

/** Databases may share their other PVCs, such as a WAL archive. `Claim.existing` is the first PVC of the server. */
function serverMounts(set: Subject, storage: StorageObjects): Mount[] {
  const server = serverOf(set);
  const mounts = dataMounts(set.manifest, storage).filter(({ container }) => container === server?.name);
  return mounts.filter(({ prefix }, index) => prefix !== undefined || index === 0);
}

function findOwner(mount: Mount, namespace: string, { live, storage }: Surroundings) {
  // The manifest of a StatefulSet does not have the names of its PVCs.
  for (const owner of live.before.mentioning(OWNER_KINDS, namespace, 'volumeMounts')) {
    const former = dataMounts(owner, storage.before).find((each) => isSameVolume(each, mount));
    if (former === undefined) continue;
    // A StatefulSet of the same name in a unit that the change does not touch is for another cluster.
    if (live.isPlanned(owner) || former.prefix === undefined || mount.prefix === undefined) return { owner, former };
  }
  return undefined;
}

/** It fails no run: only the server sees the files, and the steps of `adopt` make such a change on purpose. */
export const takenClaim = ruleFor(['created', 'updated'], (change) => {
  const { after, name, namespace, surroundings } = change;
  if (!isDatabase(after)) return undefined;
  const isEdit = change.kind !== 'created' && wasDatabase(change.before, after);
  const known = isEdit ? dataMounts(change.before.manifest, surroundings.storage.before) : [];
  for (const mount of serverMounts(after, surroundings.storage.after)) {
    if (known.some((each) => isSameVolume(each, mount))) continue;
    const found = findOwner(mount, namespace, surroundings);
    if (found === undefined) continue;
    const { owner, former } = found;
    // The database only moves to another unit.
    if (owner.name === name && readDatabase(owner.raw)?.engine === ownEngineOf(after)) continue;
    const claim = mount.claim ?? former.claim ?? `${mount.prefix}${after.start}`;
    const fate = "the new server opens the data only if they are in the engine's own directory and layout";
    return warning('taken-claim', [
      detail('data', `it takes over the PVC ${claim} from ${kindAndName(owner)}: ${fate}`),
      detail('first', 'stop the old pods, and take a snapshot of the volume'),
      detail('instead', 'use a new PVC, and copy the data. For a Bitnami release, follow the steps of `adopt`'),
    ]);
  }
  return undefined;
});
