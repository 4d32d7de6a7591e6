/** A row in the table of losses of a `StatefulDatabase` gets worse. */
import { writtenHelpers } from './dumps';
import { unlessDisposable } from '../lifecycle/disposable';
import { ruleFor } from '../rule';
import { findLosses } from '../../../prove/losses';
import { FATES, LOSSES, type LossRow, type LossTable, lossText } from '../../../prove/loss-table';
import type { Consequence, Detail } from '../../report';
import { detail } from '../details';

function describeRow(before: LossRow, after: LossRow): string | undefined {
  const difference = FATES.indexOf(after.writes) - FATES.indexOf(before.writes);
  if (difference > 0) return `writes ${before.writes} -> ${after.writes}, because ${after.why}`;
  const needsUser = difference === 0 && before.acts === 'nobody' && after.acts === 'you';
  return needsUser ? `you now have to ${after.recovery}` : undefined;
}

export const describeWorsening = (before: LossTable, after: LossTable): Detail[] =>
  LOSSES.flatMap((loss) => {
    const worsening = describeRow(before[loss], after[loss]);
    return worsening === undefined ? [] : [detail('worse', `if ${lossText(loss)} is lost: ${worsening}`)];
  });

export const losses = ruleFor(['updated', 'unchanged'], (change): Consequence | undefined => {
  const { surroundings } = change;
  const before = findLosses(change.before, surroundings.before);
  const after = findLosses(change.after, surroundings.after, writtenHelpers(change));
  if (before === undefined || after === undefined) return undefined;
  const details = describeWorsening(before, after);
  return details.length === 0 ? undefined : unlessDisposable('losses', details, change);
});
