/** Claims that a running set has created from its templates, and that the new manifests have as objects. */
import { classNameOf } from '../../manifest/claim-class';
import type { WrittenObject } from '../../manifest/objects';
import { templateOfClaim } from '../../manifest/template-claims';
import { object } from '../../manifest/values';

export interface TakenClaim {
  readonly set: WrittenObject;
  /** As `kubectl get` shows it: with a uid, and without a manifest that was applied last. */
  readonly live: WrittenObject;
}

export function takenClaim(claim: WrittenObject, sets: readonly WrittenObject[]): TakenClaim | undefined {
  const made = templateOfClaim(claim, sets);
  if (made === undefined) return undefined;
  const { set, template, ordinal } = made;
  const spec = object(set.raw, 'spec');
  const index = ordinal - Number(object(spec, 'ordinals').start ?? 0);
  if (index < 0 || index >= Number(spec.replicas ?? 1)) return undefined;
  const { storageClassName: _, ...asked } = object(template, 'spec');
  // The default class of the cluster may be the one that the new manifest names.
  const storageClassName = classNameOf(template) ?? classNameOf(claim.raw);
  const { name, namespace } = claim;
  const raw = {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name, namespace, uid: 'made-from-template' },
    spec: { ...asked, ...(storageClassName !== undefined && { storageClassName }) },
  };
  return { set, live: { ...claim, raw } };
}
