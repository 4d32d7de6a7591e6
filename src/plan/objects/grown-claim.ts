/** A claim that asks for another size, also one that the controller has created and the manifests now take over. */
import type { ObjectChange } from './context';
import { classNameOf } from '../../manifest/claim-class';
import type { JsonObject, WrittenObject } from '../../manifest/objects';
import { quantityOf } from '../../manifest/quantity';
import { isKind } from '../../manifest/registered';
import { templateOfClaim } from '../../manifest/template-claims';
import { object } from '../../manifest/values';
import { resizeError } from '../apply/bound-claims';
import { sizeOf } from '../claim-templates';
import { detail } from '../consequences/rule';
import type { Consequence } from '../report';

export function grownClaim({ applied, surroundings }: ObjectChange): Consequence | undefined {
  const { old, new: claim, outcome } = applied;
  if (claim === undefined || !isKind(claim, 'PersistentVolumeClaim') || outcome === 'refused') return undefined;
  const before = old?.raw ?? madeFromTemplate(claim, surroundings.before.statefulSets);
  if (before === undefined) return undefined;
  const [from, to] = [before, claim.raw].map(sizeOf);
  const growth = quantityOf(to).nanos - quantityOf(from).nanos;
  const asked = { ...claim.raw, spec: { storageClassName: classNameOf(before), ...object(claim.raw, 'spec') } };
  const error = growth < 0n
    ? `the claim exists with ${from}, and cannot get smaller`
    : resizeError(asked, before, surroundings.after.storageClasses)?.message;
  if (old === undefined && error !== undefined) {
    const refusal = [detail('error', error), detail('instead', `write ${from}`)];
    return { rule: 'rejected', headline: 'REJECTED', fails: true, details: refusal };
  }
  const details = [detail('grows', `from ${from} to ${to}, if its class has allowVolumeExpansion`)];
  return growth > 0n ? { rule: 'around', headline: 'CHANGES', fails: false, details } : undefined;
}

/** The template of a claim that a running pod has. */
function madeFromTemplate(claim: WrittenObject, sets: readonly WrittenObject[]): JsonObject | undefined {
  const { set, template, ordinal = -1 } = templateOfClaim(claim, sets) ?? {};
  const spec = object(set?.raw ?? {}, 'spec');
  const start = Number(object(spec, 'ordinals').start ?? 0);
  return ordinal >= start && ordinal < start + Number(spec.replicas ?? 1) ? template : undefined;
}
