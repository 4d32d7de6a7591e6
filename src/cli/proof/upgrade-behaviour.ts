/** Changes of the controller that a set notices in an upgrade of its cluster, even if no verdict changes. */
import type { Profile } from '../../cluster/profile';
import type { StatefulSetSpec } from '../../manifest/api/types';

export function changedBehaviour(spec: StatefulSetSpec, before: Profile, after: Profile): string[] {
  const { replicas = 1, podManagementPolicy, updateStrategy } = spec;
  const { partition = 0, maxUnavailable } = updateStrategy?.rollingUpdate ?? {};
  const isParallel = podManagementPolicy === 'Parallel' && replicas > 1;
  const texts: string[] = [];
  if (isParallel && after.scalesDownFirst && !before.scalesDownFirst) {
    texts.push('a scale-down deletes its pods before missing ones are created, also if that creation is refused');
  }
  const narrowsBudget = after.honorsMaxUnavailable && after.budgetsFromPartition && !before.budgetsFromPartition;
  if (!narrowsBudget || partition === 0) return texts;
  if (isParallel) texts.push('an update no longer waits for unavailable pods below the partition');
  if (typeof maxUnavailable === 'string') {
    const among = (pods: number): number => Math.max(1, Math.floor((Number.parseInt(maxUnavailable, 10) * pods) / 100));
    const [was, is] = [among(replicas), among(replicas - partition)];
    if (is < was)
      texts.push(`maxUnavailable: ${maxUnavailable} is of the pods from the partition on: ${is} instead of ${was}`);
  }
  return texts;
}
