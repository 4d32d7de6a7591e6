/** A claim that asks for a larger size. */
import type { ObjectChange } from './context';
import { quantityOf } from '../../manifest/quantity';
import { isKind } from '../../manifest/registered';
import { sizeOf } from '../claim-templates';
import { detail } from '../consequences/rule';
import type { Consequence } from '../report';

export function grownClaim({ applied, surroundings: { sync } }: ObjectChange): Consequence | undefined {
  const { old, new: claim, before, outcome } = applied;
  if (outcome !== 'configured' || before === undefined || !isKind(claim!, 'PersistentVolumeClaim')) return undefined;
  const otherWays = [sync.skipOf, sync.recreationOf, sync.replacementOf, sync.conflictOf];
  if (otherWays.some((wayOf) => wayOf(applied) !== undefined)) return undefined;
  const [from, to] = [old?.raw ?? before, claim!.raw].map(sizeOf);
  const details = [detail('grows', `from ${from} to ${to}, if its class has allowVolumeExpansion`)];
  const grows = quantityOf(to).nanos > quantityOf(from).nanos;
  return grows ? { rule: 'around', headline: 'CHANGES', fails: false, details } : undefined;
}
