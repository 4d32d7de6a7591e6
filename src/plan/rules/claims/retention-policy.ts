/** Claims that are deleted with their data, now or later. */
import { same } from '../../../manifest/compare';
import { EXISTING, ruleFor, ruleForRun } from '../rule';
import { detail, listed, ordinalClaims } from '../details';

export const dataLoss = ruleForRun(EXISTING, (change) => {
  const claims = ordinalClaims(change, change.run.claimsDeleted);
  if (claims.length === 0) return undefined;
  const [are, them] = claims.length > 1 ? ['are', 'them'] : ['is', 'it'];
  return {
    rule: 'data-loss',
    headline: 'DATA LOSS',
    fails: true,
    details: [
      detail('data', `${listed(claims)} ${are} deleted with what is on ${them} (whenScaled: Delete)`),
      detail('instead', 'merge whenScaled: Retain first; then scale down, and delete the PVCs that are not needed'),
    ],
  };
});

/** A changed claim policy, which decides about deletions in the future. */
export const claimPolicy = ruleFor(['updated'], (change) => {
  const before = change.before.manifest.object.spec.persistentVolumeClaimRetentionPolicy;
  const after = change.after.manifest.object.spec.persistentVolumeClaimRetentionPolicy;
  if (same(before, after) || change.after.claims.length === 0) return undefined;
  const occasions: string[] = [];
  if (after?.whenScaled === 'Delete' && before?.whenScaled !== 'Delete') occasions.push('each scale-down');
  if (after?.whenDeleted === 'Delete' && before?.whenDeleted !== 'Delete') occasions.push('the StatefulSet');
  const effect =
    occasions.length === 0
      ? 'are kept from now on'
      : `are deleted with ${occasions.join(' and with ')} from now on, and their data with them`;
  return { rule: 'claim-policy', headline: 'CHANGES', fails: false, details: [detail('claims', effect)] };
});
