/** A volume stays reserved for the claim that had it, also once that claim is deleted. */
import type { ObjectChange } from '../../changes/object-change';
import { kubectl } from '../../../advice/kubectl';
import { isKind } from '../../../manifest/registered';
import { command, merge, recipe } from '../../recipes/steps';
import type { Consequence } from '../../report';
import { detail } from '../details';
import { isDeletedWithClaim, volumeOf } from '../../storage/volumes';

export function releasedVolume({ applied, storage }: ObjectChange): Consequence | undefined {
  const { after: claim, outcome } = applied;
  if (outcome !== 'created' || claim === undefined || !isKind(claim, 'PersistentVolumeClaim')) return undefined;
  const volume = volumeOf(claim, storage.after);
  const former =
    volume && storage.claims.find(({ manifest }) => volumeOf(manifest, storage.before)?.name === volume.name);
  if (former === undefined) return undefined;
  const { name, namespace } = former.manifest;
  const release = `kubectl patch pv ${volume!.name} --type merge --patch '{"spec":{"claimRef":null}}'`;
  const isDeleted = isDeletedWithClaim(claim, storage.after);
  return {
    rule: 'stuck',
    headline: 'STUCK',
    fails: true,
    details: [
      detail('stuck', `${claim.name} waits: volume ${volume!.name} stays reserved for claim ${namespace}/${name}`),
      // The merge would undo a patch of the policy.
      isDeleted
        ? detail(
            'instead',
            `merge persistentVolumeReclaimPolicy: Retain for ${volume!.name} first, and keep it in this change`,
          )
        : recipe('instead', [
            merge('merge', claim, `pvc ${claim.name}`),
            command(kubectl(former.manifest, `delete pvc ${name} --ignore-not-found`)),
            command(release),
          ]),
    ],
  };
}
