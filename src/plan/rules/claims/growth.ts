/** A limit of `maxStorage` that is added, changed or removed. */
import { bytesIn } from '../../../manifest/quantity';
import { podSpec } from '../../../manifest/workloads';
import { claimOfPod, type GrowthLimits, growthLimits } from '../../../subject/growth';
import type { SetChange } from '../../changes/set-change';
import { nearby } from '../../../manifest/nearby';
import type { Detail } from '../../report';
import { detail, detailIf, listed, podNames, warning } from '../details';
import { ruleFor } from '../rule';

type Existing = Extract<SetChange, { readonly kind: 'updated' | 'unchanged' }>;

const claimsOf = (volume: GrowthLimits, { after }: Existing): string[] =>
  podNames(after).map((pod) => claimOfPod(volume, pod));

function ended(volume: GrowthLimits, change: Existing): Detail[] {
  const names = claimsOf(volume, change);
  const { claims } = nearby(change.surroundings.after, change.after.namespace);
  return [
    detail('growth', `ends for ${listed(names)}, which keep their present size`),
    ...detailIf(
      volume.existingClaim === undefined,
      'then',
      'a replaced or added PVC may be too small for a copy of the data',
    ),
    ...detailIf(
      claims.some(({ name }) => names.includes(name)),
      'check',
      'with kubectl get pvc that no PVC is larger than storage: the API server refuses to shrink it',
    ),
  ];
}

/** The API server keeps the name of a ServiceAccount in the deprecated field `serviceAccount`. */
function keptAccount({ applied: { before, after } }: Existing): Detail[] {
  const [old, next] = [before, after].map((set) => podSpec(set!.raw).serviceAccountName);
  return detailIf(
    Boolean(old) && !next,
    'also',
    "write serviceAccount: ServiceAccount.fromServiceAccountName(chart, 'default-account', 'default') in the same merge",
  );
}

function changedSizes(old: GrowthLimits, volume: GrowthLimits, claims: string): Detail[] {
  const rise = (size: 'storage' | 'maxStorage'): number => bytesIn(volume[size] ?? 0) - bytesIn(old[size] ?? 0);
  const sizes = `${volume.maxStorage} instead of ${old.maxStorage}`;
  return [
    ...detailIf(rise('maxStorage') > 0, 'growth', `${claims} may grow to ${sizes}`),
    ...detailIf(rise('maxStorage') < 0, 'growth', `${claims} stop growing at ${sizes}. No PVC shrinks`),
    ...detailIf(rise('storage') > 0, 'grows', `${claims} to at least ${volume.storage}`),
  ];
}

export const changedGrowth = ruleFor(['updated', 'unchanged'], (change) => {
  const { surroundings } = change;
  const before = growthLimits(change.before.manifest, surroundings.before);
  const after = growthLimits(change.after.manifest, surroundings.after).filter(({ maxStorage }) => maxStorage);
  const details = after.flatMap((volume) => {
    const old = before.find(({ name }) => name === volume.name);
    const claims = listed(claimsOf(volume, change));
    if (old?.maxStorage !== undefined) return changedSizes(old, volume, claims);
    return detail(
      'growth',
      `${claims} double when two thirds are used, up to ${volume.maxStorage}, if their class has allowVolumeExpansion`,
    );
  });
  const lost = before.filter(({ name }) => !after.some((volume) => volume.name === name));
  if (lost.length > 0)
    return warning('growth', [...lost.flatMap((volume) => ended(volume, change)), ...keptAccount(change), ...details]);
  return details.length === 0 ? undefined : { rule: 'growth', headline: 'CHANGES', fails: false, details };
});
