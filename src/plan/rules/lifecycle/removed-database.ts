/** A database leaves the manifests. Its PVCs may stay, but its clients get no answer. */
import { isNeeded, unlessDisposable } from './disposable';
import { isSucceeded } from './new-and-removed-sets';
import { takesNoWrites } from '../../../manifest/follows';
import { readBackups } from '../../../prove/losses/backups';
import { isDatabase } from '../../../subject/database';
import { helperPods, serverPods } from '../../../subject/pod-groups';
import type { Applied } from '../../apply/applied';
import { runsDatabase } from '../../changes/server-change';
import type { Surroundings } from '../../changes/surroundings';
import { findSource } from '../../references/sources';
import type { Consequence, Detail } from '../../report';
import { detail, unlessDeleted } from '../details';
import type { Change } from '../rule';

/** Whether the tool deletes an object that no unit has any more: with this merge, or with the first sync that prunes. */
export function isGivenUp(applied: Applied, { pruned, sync, otherUnits }: Surroundings): boolean {
  if (applied.outcome !== 'left' || otherUnits.receiverOf(applied.before!) !== undefined) return false;
  const fate = pruned.deletionOf(applied) ?? sync.fateOf(applied)!;
  return fate.isDeleted || (fate.unless !== undefined && sync.appliers.before !== undefined);
}

function describeLoss(change: Change): Detail[] {
  const loss = 'the whole database: once its objects are deleted, clients get no answer';
  if (change.kind !== 'removed' || !isDatabase(change.before)) return [detail('loses', loss)];
  const { before, surroundings } = change;
  const written = 'the Secrets and ConfigMaps that its pods wrote';
  if (readBackups(serverPods(before), helperPods(before, surroundings.before)) === undefined)
    return [detail('loses', loss), unlessDeleted(detail('stays', written))];
  return [
    detail('loses', `${loss}, and backups end`),
    unlessDeleted(detail('stays', `earlier backups, and ${written}`), 'earlier backups outside of the Namespace'),
  ];
}

export function removedDatabase(change: Change, others: readonly Consequence[]): Consequence[] {
  const { applied, surroundings } = change;
  if (!isGivenUp(applied, surroundings) || !runsDatabase(applied.before!)) return [];
  const isOwn = change.kind === 'removed' && isDatabase(change.before);
  // The row of the successor, or the row of the lost data, asks for the acceptance.
  const isReported = isSucceeded(applied, surroundings);
  if (!isOwn && (isReported || others.some(({ fails }) => fails) || !isNeeded(applied.before!, surroundings)))
    return [];
  const details = describeLoss(change);
  // Without its source, a follower may have the only copy.
  const source = takesNoWrites(applied.before!) ? findSource(applied.before!, 'after', surroundings) : undefined;
  const isCopy = source !== undefined && !takesNoWrites(source);
  const fails = !isReported && !isCopy && unlessDisposable('protection', details, change).fails;
  return [
    { rule: 'protection', headline: fails ? 'BREAKS' : 'WARNING', fails, details, internal: { summary: 'is removed' } },
  ];
}
