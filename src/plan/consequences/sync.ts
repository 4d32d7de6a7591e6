/** Sets that a tool applies in another way than `kubectl apply` (tools/table.ts). */
import { again, againstRecreation, recreationText } from './deletion';
import { claimNames, detail, detailIf, listed, ruleFor, stay } from './rule';
import type { Applied } from '../apply';
import { templateChanges } from '../claim-templates';
import type { Consequence } from '../report';
import { ordinalsOf } from '../run';
import type { Sync } from '../tools';

export const recreated = ruleFor(['updated', 'refused', 'unchanged'], (change) => {
  const {
    applied,
    old,
    written,
    surroundings: { sync },
  } = change;
  const recreation = sync.recreationOf(applied);
  if (recreation === undefined || (change.kind === 'updated' && change.isRemade)) return undefined;
  const claims = claimNames(change, ordinalsOf(old));
  const loses = old.problem.whenDeletedDelete && claims.length > 0;
  const wanted = change.kind === 'refused' ? (change.afterSteps?.new ?? old) : change.new;
  const size = templateChanges(old, wanted).larger.length > 0 ? ' at the old size' : '';
  return {
    rule: 'recreated',
    headline: loses ? 'DATA LOSS' : 'BREAKS',
    fails: true,
    details: [
      detail('sync', recreationText(recreation, `deletes the set with all its pods at once, and ${again(applied)}`)),
      ...detailIf(
        claims.length > 0,
        'claims',
        loses ? `deleted with it (whenDeleted: Delete): ${listed(claims)}` : `${stay(claims)}${size}`,
      ),
      ...againstRecreation(recreation, written),
    ],
  };
});

/** The tool leaves an object of any kind as it is. */
export function notSent(applied: Applied, sync: Sync): Consequence | undefined {
  const conflict = sync.conflictOf(applied);
  if (conflict !== undefined) {
    const details = [detail('sync', `${conflict.rest} (${conflict.reason})`), detail('instead', conflict.advice!)];
    return { rule: 'rejected', headline: 'REJECTED', fails: true, details };
  }
  const mark = sync.skipOf(applied);
  return (
    mark && {
      rule: 'waiting',
      headline: 'WAITS',
      fails: false,
      details: [detail('sync', `${mark.actor} does not apply the change (${mark.reason})`)],
    }
  );
}

export const notApplied = ruleFor(['updated', 'refused', 'unchanged'], ({ applied, surroundings: { sync } }) =>
  notSent(applied, sync),
);
