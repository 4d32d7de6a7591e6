/** Workloads and claims that the new manifests lack. */
import type { ObjectChange } from '../../changes/object-change';
import { isWorkload } from '../../../manifest/workloads';
import { deletesIt, deletionCause, keptObject, stopsIt } from './deletion';
import type { Consequence } from '../../report';
import { claimsStay, detail, detailIf } from '../details';
import { isDeletedWithClaim } from '../../storage/volumes';

export function removedWorkload({ applied, storage, surroundings: { sync } }: ObjectChange): Consequence | undefined {
  const { before } = applied;
  // A Job ends by itself.
  if (before === undefined || !isWorkload(before) || before.kind === 'Job') return undefined;
  const fate = sync.fateOf(applied);
  // Other rules report a removed Namespace, a workload in the place of this one, and lost data.
  if (fate === undefined || storage.pruned.namespaceOf(before) !== undefined) return undefined;
  if (!fate.isDeleted) return fate.isMoved ? undefined : keptObject(fate, 'it runs on', false);
  const data = storage.dataOf(applied);
  if (data?.successor !== undefined || data?.left.some(({ losesData }) => losesData)) return undefined;
  const claims = (data?.left ?? []).map(({ manifest }) => manifest.name);
  return {
    rule: 'removed',
    headline: 'REMOVED',
    fails: false,
    details: [
      detail('effect', stopsIt(fate, ' with its pods')),
      ...deletionCause(fate),
      ...detailIf(claims.length > 0, 'data', claimsStay(claims)),
    ],
  };
}

/** A claim that no workload of the manifests mounts, and whose volume stays. */
export function removedClaim({
  applied,
  storage: { pruned, claimOf, usersOf },
}: ObjectChange): Consequence | undefined {
  const claim = claimOf(applied);
  if (claim === undefined || !claim.isGone || claim.losesData || pruned.namespaceOf(claim.manifest) !== undefined) {
    return undefined;
  }
  if (usersOf(claim).length > 0) return undefined;
  const deletion = pruned.deletionOf(applied)!;
  const details = [detail('effect', deletesIt(deletion, '; the data stay on its volume')), ...deletionCause(deletion)];
  return { rule: 'removed', headline: 'REMOVED', fails: false, details };
}

/** A claim that leaves the manifests, and not the cluster. */
export function keptClaim({ applied, storage, surroundings: { sync } }: ObjectChange): Consequence | undefined {
  const claim = storage.claimOf(applied);
  const fate = claim?.isGone === false ? sync.fateOf(applied) : undefined;
  if (claim === undefined || fate === undefined || fate.isDeleted) return undefined;
  const { before } = storage;
  return keptObject(fate, 'it stays', isDeletedWithClaim(claim.manifest, before));
}
