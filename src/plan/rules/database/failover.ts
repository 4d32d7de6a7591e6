/** A database that gets automatic failover, or gives it up. */
import { ruleFor } from '../rule';
import { failoverChange } from '../../changes/failover';
import { aroundMerge, orphanPods, recipes, stopAll } from '../../recipes/steps';
import { detail } from '../details';

export const failover = ruleFor(['updated'], (edit) => {
  const { name, before, after, isRemade, surroundings } = edit;
  const change = failoverChange(before, after);
  if (change === undefined) return undefined;
  if (change === 'removed') {
    return {
      rule: 'failover',
      headline: 'BREAKS',
      fails: true,
      details: [
        detail(
          'primary',
          'without Patroni, the servers keep its last settings,' +
            ' and any of them may be the primary: writers may find none',
        ),
        detail('instead', 'restore a backup into a new database without failover'),
      ],
    };
  }
  const steps = aroundMerge(surroundings.sync.appliers, {
    namespace: before.namespace,
    resource: `statefulset ${name}`,
    deletion: [orphanPods(before), ...stopAll(before)],
  });
  return {
    rule: 'failover',
    headline: 'BREAKS',
    fails: true,
    details: [
      detail(
        'stops',
        'all servers have to stop before Patroni starts: beside the old primary, it would make a second one',
      ),
      // A refusal has these steps among its own.
      ...(isRemade ? [] : recipes('instead', steps)),
    ],
    internal: { isInSteps: true },
  };
});
