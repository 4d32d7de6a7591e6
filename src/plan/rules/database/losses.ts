/** A row in the table of losses of a `StatefulDatabase` gets worse. */
import { writtenHelpers } from './dumps';
import { ruleFor } from '../rule';
import { findLosses } from '../../../prove/losses';
import { FATES, LOSSES, type LossRow, lossText } from '../../../prove/loss-table';
import type { Consequence } from '../../report';
import { detail, warning } from '../details';

function describeWorsening(before: LossRow, after: LossRow): string | undefined {
  const difference = FATES.indexOf(after.writes) - FATES.indexOf(before.writes);
  if (difference > 0) return `writes ${before.writes} -> ${after.writes}, because ${after.why}`;
  const needsUser = difference === 0 && before.acts === 'nobody' && after.acts === 'you';
  return needsUser ? `you now have to ${after.recovery}` : undefined;
}

export const losses = ruleFor(['updated', 'unchanged'], (change): Consequence | undefined => {
  const { surroundings } = change;
  const before = findLosses(change.before, surroundings.before);
  const after = findLosses(change.after, surroundings.after, writtenHelpers(change));
  if (before === undefined || after === undefined) return undefined;
  const details = LOSSES.flatMap((loss) => {
    const worsening = describeWorsening(before[loss], after[loss]);
    return worsening === undefined ? [] : [detail('worse', `if ${lossText(loss)} is lost: ${worsening}`)];
  });
  return details.length === 0 ? undefined : warning('losses', details);
});
