/** Two different objects of the new manifests with one name. The cluster has one object for both. */
import type { Applied } from './apply';
import { detail } from './consequences/rule';
import type { Consequence, ObjectPlan } from './report';
import type { Read } from './served';
import type { WrittenObject } from '../manifest/objects';
import type { RepeatedObject } from '../manifest/read';
import { same } from '../manifest/values';

/** A release may have put the object into its namespace after it was read. */
function findRepetition({ repeated = [] }: Read, { kind, name, namespace }: WrittenObject): RepeatedObject | undefined {
  return repeated.find(({ first, second }) => {
    const isThis = first.kind === kind && first.name === name && [namespace, 'default'].includes(first.namespace);
    return isThis && !same(first.raw, second.raw);
  });
}

/**
 * The consequence that replaces all others of the object. These would take the newcomer for an edit of the object that
 * runs, and advise to delete that.
 */
export function nameClash({ new: written, outcome }: Applied, before: Read, after: Read): Consequence | undefined {
  if (written === undefined || outcome === 'created') return undefined;
  const repetition = findRepetition(after, written);
  if (repetition === undefined) return undefined;
  const isReported = after.diagnostics.includes(repetition.diagnostic);
  const isNew = isReported && findRepetition(before, written) === undefined;
  if (outcome !== 'refused' && !isNew) return undefined;
  return {
    rule: 'rejected',
    headline: outcome === 'refused' ? 'REJECTED' : 'BREAKS',
    fails: true,
    details: [
      detail(
        'twice',
        `the new manifests have two different objects ${written.kind} ${written.name}: one replaces the other, or is refused`,
      ),
      detail('instead', 'give one of them another name, and keep the one that runs'),
    ],
  };
}

export function withNameClash(
  { instead: _, ...plan }: ObjectPlan,
  written: WrittenObject,
  clash: Consequence,
): ObjectPlan {
  return { ...plan, where: written.at(), changes: [], consequences: [clash] };
}
