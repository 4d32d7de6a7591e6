/** The result of a plan in a few words, for the heading of a comment. */
import { effectsText } from './effects';
import { notCheckedLines } from './not-checked';
import { shortTitle } from './text';
import { EXIT } from '../../manifest/exit-code';
import {
  type Affected,
  affectedBy,
  type Consequence,
  failsRun,
  type Headline,
  HEADLINES,
  isSerious,
  type Plan,
} from '../../plan/report';
import { counted } from '../format/layout';
import { unique } from '../../manifest/grouped';

const isOpenWarning = ({ headline, accepted }: Consequence): boolean =>
  headline === 'WARNING' && accepted === undefined;

/** Lower is worse. A loss of data comes before a refusal, which a revert can undo. */
function rank(consequence: Consequence): number {
  const order =
    consequence.headline === 'DATA LOSS' && !consequence.afterSteps ? -1 : HEADLINES.indexOf(consequence.headline);
  if (failsRun(consequence)) return order;
  if (isOpenWarning(consequence)) return HEADLINES.length;
  return (isSerious(consequence) ? 2 : 4) * HEADLINES.length + order;
}

export const worstOf = ({ consequences }: Affected): Consequence =>
  [...consequences].sort((a, b) => rank(a) - rank(b))[0];

export const worstFirst = (affected: readonly Affected[]): Affected[] =>
  [...affected].sort((a, b) => rank(worstOf(a)) - rank(worstOf(b)));

const PREDICATES: { readonly [headline in Headline]?: string } = {
  'DATA LOSS': 'loses data',
  'REJECTED': 'is rejected',
  'STUCK': 'gets stuck',
  'QUORUM': 'risks its quorum',
  'RENAMED': 'is renamed',
  'WARNING': 'has a warning',
  'REMOVED': 'is removed',
};

const MOST_LOSSES = 2;

/** Such as `orders loses its backups`, for the warnings about lost protection. */
function lossesText(affected: readonly Affected[]): string {
  const all = affected.flatMap((object) =>
    object.consequences.flatMap((each) =>
      isOpenWarning(each) && !each.fails && each.internal?.summary
        ? `${shortTitle({ ...object, kind: undefined })} ${each.internal.summary}`
        : [],
    ),
  );
  const losses = unique(all);
  const more =
    losses.length > MOST_LOSSES
      ? [counted(losses.length - MOST_LOSSES, 'more loses protection', 'more lose protection')]
      : [];
  return [...losses.slice(0, MOST_LOSSES), ...more].join('; ');
}

export function verdictOf(plan: Plan): string {
  if (plan.exitCode === EXIT.unreadable) return 'Do not merge yet: a file cannot be read';
  const affected = worstFirst(affectedBy(plan));
  const [failing, ...alsoFailing] = affected.filter(({ consequences }) => consequences.some(failsRun));
  const losses = lossesText(affected);
  if (failing !== undefined) {
    const more =
      alsoFailing.length === 0 ? '' : `, and ${counted(alsoFailing.length, 'more object fails', 'more objects fail')}`;
    const { headline, internal } = worstOf(failing);
    const predicate = internal?.summary ?? PREDICATES[headline] ?? 'breaks';
    return `Do not merge yet: ${shortTitle(failing)} ${predicate}${more}${losses && `; ${losses}`}`;
  }
  if (losses !== '') return `Check before you merge: ${losses}`;
  const warned = affected.filter((object) => isOpenWarning(worstOf(object)));
  if (warned.length === 1) return `Check before you merge: a warning for ${shortTitle(warned[0])}`;
  if (warned.length > 1) return `Check before you merge: warnings for ${counted(warned.length, 'object')}`;
  if (plan.exitCode === EXIT.inconclusive) return 'No answer: a part of this change could not be checked';
  if (affected.some((object) => isSerious(worstOf(object)))) return 'Every problem of this change is accepted';
  // An acceptance that an earlier merge has left in the settings is no matter of this one.
  const aboutFiles = plan.diagnostics.filter(({ rule }) => rule !== 'settings/accept').length;
  if (aboutFiles > 0) return `Check before you merge: ${counted(aboutFiles, 'warning')} about the files`;
  const effects = effectsText(plan);
  if (notCheckedLines(plan).length === 0) return effects ?? 'No object changes';
  return affected.length === 0 ? 'No answer: review this change yourself' : `${effects}, and a part was not checked`;
}
