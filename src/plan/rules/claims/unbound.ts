/** New claims that never get a volume. */
import type { ObjectChange } from '../../changes/object-change';
import { claimSpec, classNameOf, volumeSpec } from '../../../manifest/claims';
import type { WrittenObject } from '../../../manifest/objects';
import { isKind } from '../../../manifest/registered';
import { findResult } from '../../apply/neighbours';
import type { Consequence } from '../../report';
import { detail } from '../details';
import { volumeOf, whyUnfit } from '../../storage/volumes';

export function unbound(change: ObjectChange): Consequence | undefined {
  const { after: claim, outcome } = change.applied;
  if (outcome !== 'created' || claim === undefined || !isKind(claim, 'PersistentVolumeClaim')) return undefined;
  const why = whyPending(claim, change);
  if (why === undefined) return undefined;
  return {
    rule: 'stuck',
    headline: 'STUCK',
    fails: true,
    details: [detail('stuck', `${claim.name} gets no volume: ${why}`)],
  };
}

function whyPending(claim: WrittenObject, { storage, surroundings }: ObjectChange): string | undefined {
  const volume = volumeOf(claim, storage.after);
  // Kubernetes does not check a volume that is reserved for a claim.
  if (volume !== undefined) return volumeSpec(volume.raw).claimRef ? undefined : whyUnfit(volume, claim);
  const { volumeName } = claimSpec(claim.raw);
  const kind = volumeName ? 'PersistentVolume' : 'StorageClass';
  const name = volumeName || classNameOf(claim.raw) || '';
  const needed = findResult(surroundings.results, kind, '', name);
  return needed !== undefined && surroundings.pruned.isPruned(needed) ? `${kind} ${name} is pruned` : undefined;
}
