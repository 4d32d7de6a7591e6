import { type Description, exceptions, ifOnDelete, named, type Trial } from './description';
import { plural } from '../../base/format';
import { EDIT_REPLICAS, EDIT_TEMPLATE } from '../../cluster/problem';
import type { Traits } from '../../subject/traits';
import { STALE_CACHES } from '../caveats/events';
import { edit } from '../question/scenarios';

/**
 * The controller calls an update complete once as many pods are updated as it wants (completeRollingUpdate). From then
 * on, the pods below the partition return with the new template too.
 */
function scaledInCanary({ replicas, partition, autoscales }: Traits): Trial[] {
  const least = autoscales?.minReplicas ?? replicas;
  if (partition === 0 || least > replicas - partition) return [];
  const edits = [edit(EDIT_TEMPLATE, 1), edit(EDIT_REPLICAS, least), edit(EDIT_REPLICAS, replicas)];
  const title = `a new image is rolled out, and the autoscaler goes to ${least} and back to ${replicas}`;
  return [{ name: 'autoscale', title, change: () => ({ templates: 2, edits }) }];
}

export const UPDATES_AT_MOST: Description = {
  trials({ pods = 0 }, set) {
    const reached = Math.max(0, set.replicas - set.partition);
    const counted = {
      holds: reached <= pods,
      why: `an update reaches the ${plural(reached, 'pod')} from the partition up`,
    };
    return [{ ...named('roll-image'), counted }, { ...named('bad-roll-then-fix'), counted }, ...scaledInCanary(set)];
  },
  worseEnd: 'maxReplicas',
  whySwitchedOff: (_, subject) => ifOnDelete(subject),
  caveats: (_, { scaling, partition }) => [
    ...exceptions(STALE_CACHES),
    ...(scaling?.toZero && partition > 0
      ? [{ effect: 'no tick', words: `${scaling.toZero} scales to zero, after which all pods return updated` } as const]
      : []),
  ],
  helpedBy: ['rolling', 'higherPartition'],
};
