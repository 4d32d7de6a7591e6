/** Workloads and claims that the new manifests lack. */
import type { ObjectChange } from './context';
import { causeOf, deletesIt, kept, stopsIt } from '../consequences/deletion';
import { detail, detailIf, stay } from '../consequences/rule';
import type { Consequence } from '../report';
import { isDeletedWithClaim } from '../storage/volumes';
import { isWorkload } from '../storage/workloads';

export function removed({ applied, storage, surroundings: { sync } }: ObjectChange): Consequence | undefined {
  const { old } = applied;
  // A Job ends by itself.
  if (old === undefined || !isWorkload(old) || old.kind === 'Job') return undefined;
  const fate = sync.fateOf(applied);
  // The Namespace, the workload in its place, or the lost data have the row.
  if (fate === undefined || storage.pruned.namespaceOf(old) !== undefined) return undefined;
  if (!fate.isDeleted) return fate.isMoved ? undefined : kept(fate, 'it runs on', false);
  const data = storage.dataOf(applied);
  if (data?.successor !== undefined || data?.left.some(({ losesData }) => losesData)) return undefined;
  const claims = (data?.left ?? []).map(({ written }) => written.name);
  return {
    rule: 'removed',
    headline: 'REMOVED',
    fails: false,
    details: [
      detail('effect', stopsIt(fate, ' with its pods')),
      ...causeOf(fate),
      ...detailIf(claims.length > 0, 'data', stay(claims)),
    ],
  };
}

/** A claim that no workload of the manifests mounts, and whose volume stays. */
export function removedClaim({
  applied,
  storage: { pruned, claimOf, usersOf },
}: ObjectChange): Consequence | undefined {
  const claim = claimOf(applied);
  if (claim === undefined || !claim.isGone || claim.losesData || pruned.namespaceOf(claim.written) !== undefined) {
    return undefined;
  }
  if (usersOf(claim).length > 0) return undefined;
  const deletion = pruned.deletionOf(applied)!;
  const details = [detail('effect', deletesIt(deletion, '; the data stay on its volume')), ...causeOf(deletion)];
  return { rule: 'removed', headline: 'REMOVED', fails: false, details };
}

/** A claim that leaves the manifests, and not the cluster. */
export function keptClaim({ applied, storage, surroundings: { sync } }: ObjectChange): Consequence | undefined {
  const claim = storage.claimOf(applied);
  const fate = claim?.isGone === false ? sync.fateOf(applied) : undefined;
  if (claim === undefined || fate === undefined || fate.isDeleted) return undefined;
  const { before } = storage;
  return kept(fate, 'it stays', isDeletedWithClaim(claim.written, before, before.storageClasses));
}
