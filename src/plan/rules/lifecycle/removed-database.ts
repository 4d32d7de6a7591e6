/** A database leaves the manifests. Its PVCs may stay, but its clients get no answer. */
import { isNeeded, unlessDisposable } from './disposable';
import { isRenamed } from './new-and-removed-sets';
import { readBackups } from '../../../prove/losses/backups';
import { isDatabase } from '../../../subject/database';
import { helperPods, serverPods } from '../../../subject/pod-groups';
import type { Applied } from '../../apply/applied';
import { runsDatabase } from '../../changes/server-change';
import type { SetChange } from '../../changes/set-change';
import type { Surroundings } from '../../changes/surroundings';
import type { Consequence, Detail } from '../../report';
import { detail, unlessDeleted } from '../details';
import type { Change } from '../rule';

/** Whether the tool deletes an object that no unit has any more: with this merge, or with the first sync that prunes. */
export function isGivenUp(applied: Applied, { pruned, sync, otherUnits }: Surroundings): boolean {
  if (applied.outcome !== 'left' || otherUnits.receiverOf(applied.before!) !== undefined) return false;
  const fate = pruned.deletionOf(applied) ?? sync.fateOf(applied)!;
  return fate.isDeleted || (fate.unless !== undefined && sync.appliers.before !== undefined);
}

function whatStays({ before, surroundings }: Extract<SetChange, { readonly kind: 'removed' }>): Detail[] {
  if (!isDatabase(before)) return [];
  const written = 'the Secrets and ConfigMaps that its pods wrote';
  if (readBackups(serverPods(before), helperPods(before, surroundings.before)) === undefined)
    return [unlessDeleted(detail('stays', written))];
  return [
    unlessDeleted(detail('stays', `earlier backups, and ${written}`), 'earlier backups outside of the Namespace'),
  ];
}

export function removedDatabase(change: Change, others: readonly Consequence[]): Consequence[] {
  const { applied, surroundings } = change;
  if (!isGivenUp(applied, surroundings) || !runsDatabase(applied.before!)) return [];
  const isOwn = change.kind === 'removed' && isDatabase(change.before);
  // The row of the successor, or the row of the lost data, asks for the acceptance.
  const isReported = surroundings.storage.dataOf(applied)?.successor !== undefined || isRenamed(applied, surroundings);
  if (!isOwn && (isReported || others.some(({ fails }) => fails) || !isNeeded(applied.before!, surroundings)))
    return [];
  const details = [
    detail(
      'loses',
      `the whole database: once its objects are deleted, clients get no answer${isOwn ? ', and backups end' : ''}`,
    ),
    ...(change.kind === 'removed' ? whatStays(change) : []),
  ];
  const fails = !isReported && unlessDisposable('protection', details, change).fails;
  return [
    { rule: 'protection', headline: fails ? 'BREAKS' : 'WARNING', fails, details, internal: { summary: 'is removed' } },
  ];
}
