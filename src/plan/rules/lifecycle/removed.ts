/**
 * Workloads and claims that only the old manifests have, in the cases in which no data are lost. The tool that applies
 * the unit decides whether such an object is deleted, or stays in the cluster.
 */
import type { WrittenObject } from '../../../manifest/objects';
import { isWorkload } from '../../../manifest/workloads';
import type { ObjectChange } from '../../changes/object-change';
import type { Consequence } from '../../report';
import type { Storage } from '../../storage';
import { isDeletedWithClaim } from '../../storage/volumes';
import { claimsStay } from '../details';
import { deletionDetails, keptObject } from './deletion';

/** A removed Deployment, DaemonSet, CronJob or Pod. */
export function removedWorkload({ applied, storage, surroundings }: ObjectChange): Consequence | undefined {
  const workload = applied.before;
  // A Job ends by itself.
  if (workload === undefined || !isWorkload(workload) || workload.kind === 'Job') return undefined;
  const removal = surroundings.sync.fateOf(applied);
  const isStillInManifests = removal === undefined;
  if (isStillInManifests || isInDeletedNamespace(workload, storage)) return undefined;

  if (!removal.isDeleted) {
    // It has moved to another unit, which reports it.
    if (removal.isMoved) return undefined;
    return keptObject(removal, { effect: 'it runs on', hasData: false });
  }

  const { successor, left: unusedClaims = [] } = storage.dataOf(applied) ?? {};
  // A new workload takes its place, for example under another name, and has the row.
  if (successor !== undefined) return undefined;
  // It has a row DATA LOSS instead.
  if (unusedClaims.some((claim) => claim.losesData)) return undefined;

  const details = deletionDetails(removal, { suffix: ' with its pods', isRunning: true });
  const claimNames = unusedClaims.map((claim) => claim.manifest.name);
  details.push(...claimsStay(claimNames, { label: 'data' }));
  return { rule: 'removed', headline: 'REMOVED', fails: false, details };
}

/** A claim that the tool deletes, while its volume keeps the data, for example by the reclaim policy Retain. */
export function removedClaim({ applied, storage }: ObjectChange): Consequence | undefined {
  const claim = storage.claimOf(applied);
  if (claim === undefined || claim.losesData) return undefined;
  const deletion = storage.pruned.deletionOf(applied);
  if (deletion === undefined || isInDeletedNamespace(claim.manifest, storage)) return undefined;
  // The rows of the workloads that mounted the claim name it.
  if (storage.usersOf(claim).length > 0) return undefined;
  const details = deletionDetails(deletion, { suffix: '; the data stay on its volume' });
  return { rule: 'removed', headline: 'REMOVED', fails: false, details };
}

/** A claim that the tool does not delete, for example because of `helm.sh/resource-policy: keep`. */
export function keptClaim({ applied, storage, surroundings }: ObjectChange): Consequence | undefined {
  const claim = storage.claimOf(applied);
  if (claim === undefined || isInDeletedNamespace(claim.manifest, storage)) return undefined;
  const removal = surroundings.sync.fateOf(applied);
  if (removal === undefined || removal.isDeleted || removal.protectedBy) return undefined;
  const wouldLoseData = isDeletedWithClaim(claim.manifest, storage.before);
  return keptObject(removal, { effect: 'it stays', hasData: wouldLoseData });
}

/** The row of the Namespace reports everything that is deleted with it. */
function isInDeletedNamespace(object: WrittenObject, { pruned }: Storage): boolean {
  return pruned.namespaceOf(object) !== undefined;
}
