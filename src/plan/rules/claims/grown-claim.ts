/** A claim that asks for a larger size. */
import { requestedSize, sizeChange } from '../../../manifest/claims';
import { isKind } from '../../../manifest/registered';
import { latestOf } from '../../apply/applied';
import type { ObjectChange } from '../../changes/object-change';
import type { Consequence } from '../../report';
import { detail } from '../details';

export function grownClaim({ applied, surroundings: { sync } }: ObjectChange): Consequence | undefined {
  const after = latestOf(applied);
  if (applied.outcome !== 'configured' || !isKind(after, 'PersistentVolumeClaim')) return undefined;
  // A claim that a set has made from its template has no old manifest.
  const before = applied.before?.raw ?? applied.storedBefore;
  if (before === undefined || sizeChange(before, after.raw) <= 0n) return undefined;
  // Other rules report a tool that sends no ordinary update.
  const exception =
    sync.skipOf(applied) ?? sync.recreationOf(applied) ?? sync.replacementOf(applied) ?? sync.conflictOf(applied);
  if (exception !== undefined) return undefined;
  const growth = `from ${requestedSize(before)} to ${requestedSize(after.raw)}, if its class has allowVolumeExpansion`;
  return { rule: 'around', headline: 'CHANGES', fails: false, details: [detail('grows', growth)] };
}
