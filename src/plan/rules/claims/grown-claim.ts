/** A claim that asks for a larger size. */
import { requestedSize, sizeChange } from '../../../manifest/claims';
import { isKind } from '../../../manifest/registered';
import { latestOf } from '../../apply/applied';
import { allowsGrowth } from '../../apply/bound-claims';
import type { ObjectChange } from '../../changes/object-change';
import type { Consequence } from '../../report';
import { volumeOf } from '../../storage/volumes';
import { detail, warning } from '../details';

export function grownClaim({ applied, storage, surroundings }: ObjectChange): Consequence | undefined {
  const { sync, otherUnits } = surroundings;
  const after = latestOf(applied);
  if (applied.outcome !== 'configured' || !isKind(after, 'PersistentVolumeClaim')) return undefined;
  // A claim that a set has made from its template has no old manifest.
  const before = applied.before?.raw ?? applied.storedBefore;
  if (before === undefined || sizeChange(before, after.raw) <= 0n) return undefined;
  // Other rules report a tool that sends no ordinary update.
  const exception = sync.skipOf(applied) ?? sync.recreationOf(applied) ?? sync.conflictOf(applied);
  if (exception !== undefined) return undefined;
  const growth = `from ${requestedSize(before)} to ${requestedSize(after.raw)}`;
  if (allowsGrowth(after.raw, otherUnits.findClass)) {
    return { rule: 'around', headline: 'CHANGES', fails: false, details: [detail('grows', growth)] };
  }
  const staticVolume = volumeOf(after, storage.after);
  if (staticVolume !== undefined) {
    return warning('rejected', [
      detail('refused', `unless a StorageClass allows the resize: no manifest has one for volume ${staticVolume.name}`),
      detail('instead', `write ${requestedSize(before)} again: pods get the whole volume, whatever the PVC asks for`),
    ]);
  }
  const details = [detail('grows', `${growth}, if its class has allowVolumeExpansion`)];
  return { rule: 'rejected', headline: 'CHANGES', fails: false, details };
}
