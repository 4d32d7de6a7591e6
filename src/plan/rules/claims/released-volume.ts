/** A volume stays reserved for the claim that had it, also once that claim is deleted. */
import { kubectl } from '../../../advice/kubectl';
import type { WrittenObject } from '../../../manifest/objects';
import { isKind } from '../../../manifest/registered';
import { latestOf } from '../../apply/applied';
import type { ObjectChange } from '../../changes/object-change';
import { command, merge, recipe } from '../../recipes/steps';
import type { Consequence, Detail } from '../../report';
import { isDeletedWithClaim, volumeOf } from '../../storage/volumes';
import { detail } from '../details';
import { releaseClaims } from '../../../advice/release';
import { listsClaim, markersIn } from '../../../manifest/guards/recognize';

export function releasedVolume({ applied, storage, surroundings }: ObjectChange): Consequence | undefined {
  const claim = latestOf(applied);
  if (applied.outcome !== 'created' || !isKind(claim, 'PersistentVolumeClaim')) return undefined;
  const volume = volumeOf(claim, storage.after)?.name;
  if (volume === undefined) return undefined;
  const oldClaim = storage.before.claims.find((candidate) => volumeOf(candidate, storage.before)?.name === volume);
  if (oldClaim === undefined) return undefined;

  const why = `${claim.name} waits: volume ${volume} stays reserved for PVC ${oldClaim.namespace}/${oldClaim.name}`;
  const markers = markersIn(surroundings.before.others).get(oldClaim.namespace) ?? [];
  const isProtected = markers.some((marker) => listsClaim(marker, oldClaim.name));
  const advice = isDeletedWithClaim(claim, storage.after)
    ? retainFirst(volume)
    : handOver(volume, oldClaim, claim, isProtected);
  return { rule: 'stuck', headline: 'STUCK', fails: true, details: [detail('stuck', why), advice] };
}

/** The policy has to be merged, because the merge would undo a patch. */
const retainFirst = (volume: string): Detail =>
  detail('instead', `merge persistentVolumeReclaimPolicy: Retain for ${volume} first, and keep it in this change`);

const handOver = (volume: string, from: WrittenObject, to: WrittenObject, isProtected: boolean): Detail =>
  recipe('instead', [
    merge('merge', to, `pvc ${to.name}`),
    ...(isProtected ? [command(releaseClaims(from, [from.name]))] : []),
    command(kubectl(from, `delete pvc ${from.name} --ignore-not-found`)),
    command(`kubectl patch pv ${volume} --type merge --patch '{"spec":{"claimRef":null}}'`),
  ]);
