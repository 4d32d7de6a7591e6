/** A row in the table of losses of a `StatefulDatabase` gets worse. */
import { writtenHelpers } from './dumps';
import { unlessDisposable } from '../lifecycle/disposable';
import type { Change } from '../rule';
import { findLosses } from '../../../prove/losses';
import { FATES, LOSSES, type LossRow, type LossTable, lossText } from '../../../prove/loss-table';
import type { Consequence, Detail } from '../../report';
import { detail, warning } from '../details';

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

/** One acceptance is enough if one of these has the cause. */
const CAUSES: readonly Consequence['rule'][] = ['parameters', 'protection', 'stated'];

export function losses(change: Change, others: readonly Consequence[]): Consequence[] {
  if (change.kind !== 'updated' && change.kind !== 'unchanged') return [];
  const { surroundings } = change;
  const before = findLosses(change.before, surroundings.before);
  const after = findLosses(change.after, surroundings.after, writtenHelpers(change));
  if (before === undefined || after === undefined) return [];
  const details = describeWorsening(before, after);
  if (details.length === 0) return [];
  const hasCause = others.some(({ rule, fails }) => fails && CAUSES.includes(rule));
  return [hasCause ? warning('losses', details) : unlessDisposable('losses', details, change)];
}
