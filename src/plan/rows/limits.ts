import { unique } from '../../manifest/grouped';
import type { Cell } from '../../prove/report';
import { describeLimit, isLimit, type Occasion, fullText } from '../../prove/summary/limits';
import type { Subject } from '../../subject';
import type { SetChange } from '../changes/set-change';
import type { Consequence } from '../report';
import { detail } from '../rules/details';

/** Adds to a rollout or a scale-down the limits that `prove` lists for it. They change no headline, and fail nothing. */
export function withLimits(consequences: readonly Consequence[], change: SetChange): readonly Consequence[] {
  const update = change.kind === 'refused' ? change.afterSteps : change;
  if (update?.kind !== 'updated' || update.isByHand) return consequences;
  const { before, after, ofAnyRollout, ofAnyScaleDown } = update;
  const withCautions = (consequence: Consequence, cells: readonly Cell[], occasion: Occasion): Consequence => {
    const texts = unique(cells.filter(isLimit).map((cell) => fullText(describeLimit(after, cell, occasion))));
    return { ...consequence, details: [...consequence.details, ...texts.map((text) => detail('caution', text))] };
  };
  return consequences.map((consequence) => {
    const { rule, headline } = consequence;
    if (rule === 'rollout' && headline === 'ROLLS') return withCautions(consequence, ofAnyRollout, 'update');
    if (!['scaling', 'quorum'].includes(rule) || !removesMembers(before, after)) return consequence;
    return withCautions(consequence, ofAnyScaleDown, 'scale-down');
  });
}

/** Where only the first pods vote, the others do not count. */
const removesMembers = (before: Subject, after: Subject): boolean =>
  after.replicas < (before.quorum ?? before.replicas);
