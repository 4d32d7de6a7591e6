/** Reasons for which a proof in the model does not decide a stated guarantee. */
import type { Stated } from '../../../manifest/stated';
import type { SetReport } from '../../report';
import type { ConditionOf } from '../../summary/conditions';

export type DoubtOf = (stated: Stated) => string | undefined;

export function doubtsOf(
  { mayNotStart, notDecided = [], data }: NonNullable<SetReport['internal']>,
  conditionOf: ConditionOf,
): DoubtOf {
  return ({ id, during }) => {
    if (id === 'stated/keeps-volumes' && (data === 'lost' || data === 'claim not mounted'))
      return 'the data are not on the PVCs';
    if (id === 'stated/starts-from-nothing') {
      if (mayNotStart) return 'another finding may keep the pods from starting';
      if (notDecided.length > 0) return `the model leaves out ${notDecided[0]}`;
    }
    if (id === 'stated/at-least-ready' && !during?.includes('drain')) return undefined;
    const condition = conditionOf({ topic: 'stated', guarantee: id });
    return condition && `it holds only if ${condition}`;
  };
}
