/** The answers of operators' admission webhooks to an update (src/operators). */
import type { WrittenObject } from '../../manifest/objects';
import { resourceOf } from '../../operators';
import { type Match, changesOf, sentenceOf } from '../../operators/changes';
import type { PlanError } from '../report';

export function webhookRefusals(after: WrittenObject, before: WrittenObject | undefined): Match[] {
  const resource = resourceOf(after);
  if (resource === undefined || before === undefined) return [];
  return changesOf(resource, before.raw, after.raw).matches.filter(({ rule }) => rule.effect === 'refused');
}

/** The webhooks answer with the status Invalid, as the API server does for an immutable field. */
export const webhookErrors = (after: WrittenObject, before: WrittenObject | undefined): PlanError[] =>
  webhookRefusals(after, before).map((match) => ({
    field: match.change.path.join('.'),
    reason: 'FieldValueInvalid',
    message: `${resourceOf(after)!.operator} refuses ${sentenceOf(match)}`,
  }));
