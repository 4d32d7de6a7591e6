/** Changes of the policies themselves. A platform's policies guard the StatefulSets of other units, which get no row. */
import { same } from '../../../manifest/compare';
import { guardBindingsIn, guardPoliciesIn } from '../../../manifest/guards/recognize';
import { perObject } from '../../../manifest/per-object';
import { guardsOf } from '../../../subject/guards';
import type { ObjectChange } from '../../changes/object-change';
import type { Surroundings } from '../../changes/surroundings';
import type { Consequence } from '../../report';
import { detail, rejected, warning } from '../details';

const hasGuardedSet = perObject(({ before, kubernetes, cluster }: Surroundings): boolean =>
  before.statefulSets.some((set) => Object.values(guardsOf(set, kubernetes, before, cluster)).includes('on')),
);

export function changedPolicy({ applied, surroundings }: ObjectChange): Consequence | undefined {
  const { before, after, outcome } = applied;
  if (outcome === 'unchanged' || !(after ?? before)!.kind.startsWith('ValidatingAdmissionPolicy')) return undefined;
  const { others } = surroundings.after;
  const defect = guardBindingsIn(others).find((each) => after && each.defect?.object === after)?.defect;
  if (defect?.isRejected)
    return rejected([detail('guard', `the API server rejects this part of a guard: ${defect.reason}`)]);

  const isEdited =
    outcome === 'configured' && !guardPoliciesIn(others).has(after!) && !same(before!.raw.spec, after!.raw.spec);
  const isLost = outcome === 'left' ? surroundings.pruned.isPruned(applied) : isEdited;
  if (!isLost || !guardPoliciesIn(surroundings.before.others).has(before!) || hasGuardedSet(surroundings))
    return undefined;
  const verb = outcome === 'left' ? 'removed' : 'edited';
  return warning('guards', [
    detail('guard', `a part of a guard is ${verb}, so the StatefulSets that rely on it can lose that guard`),
  ]);
}
