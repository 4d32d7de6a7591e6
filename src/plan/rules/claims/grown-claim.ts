/** A claim that asks for a larger size. */
import type { ObjectChange } from '../../changes/object-change';
import { requestedSize } from '../../../manifest/claims';
import { quantityOf } from '../../../manifest/quantity';
import { isKind } from '../../../manifest/registered';
import type { Consequence } from '../../report';
import { detail } from '../details';

export function grownClaim({ applied, surroundings: { sync } }: ObjectChange): Consequence | undefined {
  const { before, after: claim, storedBefore, outcome } = applied;
  if (outcome !== 'configured' || storedBefore === undefined || !isKind(claim!, 'PersistentVolumeClaim'))
    return undefined;
  const otherWays = [sync.skipOf, sync.recreationOf, sync.replacementOf, sync.conflictOf];
  if (otherWays.some((wayOf) => wayOf(applied) !== undefined)) return undefined;
  const from = requestedSize(before?.raw ?? storedBefore);
  const to = requestedSize(claim!.raw);
  const details = [detail('grows', `from ${from} to ${to}, if its class has allowVolumeExpansion`)];
  const grows = quantityOf(to).nanos > quantityOf(from).nanos;
  return grows ? { rule: 'around', headline: 'CHANGES', fails: false, details } : undefined;
}
