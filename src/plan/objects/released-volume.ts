/** A volume stays reserved for the claim that had it, also once that claim is deleted. */
import type { ObjectChange } from './context';
import { kubectl } from '../../advice/kubectl';
import { isKind } from '../../manifest/registered';
import { detail } from '../consequences/rule';
import { command, merge, recipe } from '../recipes/steps';
import type { Consequence } from '../report';
import { isDeletedWithClaim, volumeOf } from '../storage/volumes';

export function releasedVolume({ applied, storage }: ObjectChange): Consequence | undefined {
  const { new: claim, outcome } = applied;
  if (outcome !== 'created' || claim === undefined || !isKind(claim, 'PersistentVolumeClaim')) return undefined;
  const volume = volumeOf(claim, storage.after);
  const former =
    volume && storage.claims.find(({ written }) => volumeOf(written, storage.before)?.name === volume.name);
  if (former === undefined) return undefined;
  const { name, namespace } = former.written;
  const release = `kubectl patch pv ${volume!.name} --type merge --patch '{"spec":{"claimRef":null}}'`;
  const isDeleted = isDeletedWithClaim(claim, storage.after, []);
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
            command(kubectl(former.written, `delete pvc ${name} --ignore-not-found`)),
            command(release),
          ]),
    ],
  };
}
