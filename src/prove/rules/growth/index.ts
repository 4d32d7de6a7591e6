import { withoutRights, withoutWay } from './access';
import { unusableLimit } from './limit';
import { smallQuotas } from './quotas';
import { claimsOf, id } from './shared';
import { fixedClass } from './storage-class';
import type { Diagnostic } from '../../../manifest/diagnostic';
import { ARGO_IGNORES } from '../../../manifest/keep-marks';
import { annotationOf } from '../../../manifest/metadata';
import { nearby } from '../../../manifest/nearby';
import type { Manifests, WrittenObject } from '../../../manifest/objects';
import type { Subject } from '../../../subject';
import { type GrowthLimits, growthLimits } from '../../../subject/growth';
import type { StaticRule } from '../rule';

export const growth: StaticRule = {
  id,
  title: 'the PVCs with maxStorage can grow to that size',
  check: (subject, manifests) => {
    const volumes = growthLimits(subject.manifest, manifests);
    if (volumes.length === 0) return [];
    const near = nearby(manifests, subject.namespace);
    return [
      ...volumes.flatMap((volume) => unusableLimit(volume, subject) ?? fixedClass(volume, subject, manifests) ?? []),
      ...smallQuotas(volumes, subject, manifests),
      ...withoutRights(volumes, subject, near),
      ...withoutWay(subject, manifests),
      ...writtenClaims(volumes, subject, near),
    ];
  },
};

/** A plan also has the PVCs that `initialStorage` has left in the cluster. Their marks keep them there. */
const isLeftBehind = ({ raw }: WrittenObject): boolean =>
  Object.entries(ARGO_IGNORES).every(([key, value]) => annotationOf(raw, key) === value);

function writtenClaims(volumes: readonly GrowthLimits[], subject: Subject, near: Manifests): Diagnostic[] {
  const growing = new Set(claimsOf(volumes, subject));
  return near.claims
    .filter((claim) => growing.has(claim.name) && !isLeftBehind(claim))
    .slice(0, 1)
    .map((claim) => ({
      rule: id,
      severity: 'error',
      message: `the PVC ${claim.name} grows by itself, and the files write its size`,
      reason: 'after a growth, each apply tries to shrink it, which the API server refuses',
      advice: 'leave maxStorage out, or take the PVC out of the files without deleting it',
      where: claim.at('spec', 'resources'),
    }));
}
