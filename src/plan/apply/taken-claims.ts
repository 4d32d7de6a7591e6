/** Claims that a running set has created from its templates, and that the new manifests have as objects. */
import { typed } from '../../manifest/api/typed';
import { classNameOf } from '../../manifest/claims';
import type { WrittenObject } from '../../manifest/objects';
import { templateOfClaim } from '../../manifest/template-claims';

export interface TakenClaim {
  readonly set: WrittenObject;
  /** As `kubectl get` shows it: with a uid, and without a manifest that was applied last. */
  readonly live: WrittenObject;
}

export function takenClaim(claim: WrittenObject, sets: readonly WrittenObject[]): TakenClaim | undefined {
  const made = templateOfClaim(claim, sets);
  if (made === undefined) return undefined;
  const { set, template, ordinal } = made;
  const { ordinals, replicas = 1 } = typed(set.raw.spec, 'StatefulSetSpec');
  const index = ordinal - (ordinals?.start ?? 0);
  if (index < 0 || index >= replicas) return undefined;
  // The default class of the cluster may be the one that the new manifest names.
  const storageClassName = classNameOf(template) ?? classNameOf(claim.raw);
  const { name, namespace } = claim;
  const raw = {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name, namespace, uid: 'made-from-template' },
    spec: { ...template.spec, ...(storageClassName !== undefined && { storageClassName }) },
  };
  return { set, live: { ...claim, raw } };
}
