/** Two different objects of the new manifests with one name. The cluster has one object for both. */
import { same } from '../../manifest/compare';
import type { Applied } from '../apply/applied';
import type { Consequence } from '../report';
import { detail } from '../rules/details';
import type { PlanUnit, UnitVersion } from './unit';
import type { WrittenObject } from '../../manifest/objects';
import type { RepeatedObject } from '../../manifest/read';

/** A release may have put the object into its namespace after it was read. */
function findRepetition(
  { repeated = [] }: UnitVersion,
  { kind, name, namespace }: WrittenObject,
): RepeatedObject | undefined {
  return repeated.find(({ first, second }) => {
    const isThis = first.kind === kind && first.name === name && [namespace, 'default'].includes(first.namespace);
    return isThis && !same(first.raw, second.raw);
  });
}

/**
 * The consequence that replaces all others of the object. These would take the newcomer for an edit of the object that
 * runs, and advise to delete that.
 */
export function nameClash({ after: object, outcome }: Applied, { before, after }: PlanUnit): Consequence | undefined {
  if (object === undefined || outcome === 'created') return undefined;
  const repetition = findRepetition(after, object);
  if (repetition === undefined) return undefined;
  const isReported = after.diagnostics.includes(repetition.diagnostic);
  const isNew = isReported && findRepetition(before, object) === undefined;
  if (outcome !== 'refused' && !isNew) return undefined;
  return {
    rule: 'rejected',
    headline: outcome === 'refused' ? 'REJECTED' : 'BREAKS',
    fails: true,
    details: [
      detail(
        'twice',
        `the new manifests have two different objects ${object.kind} ${object.name}:` +
          ' one replaces the other, or is refused',
      ),
      detail('instead', 'give one of them another name, and keep the one that runs'),
    ],
  };
}
