import { found, maxReplicas } from './pods';
import type { StaticRule } from './rule';

const id = 'hygiene/partition';

/**
 * core/v1 calls the partition an ordinal, but stateful_set_control.go:updateStatefulSet counts that many pods from the
 * first, which is the same only where ordinals start at 0 (https://github.com/kubernetes/kubernetes/issues/128529).
 * With as many as there are, nothing is updated, although the pod of that ordinal may exist.
 */
export const partition: StaticRule = {
  id,
  title: 'the partition leaves pods to update',
  check: (subject, manifests) => {
    const { name, start, replicas, partition: kept } = subject;
    const most = maxReplicas(subject, manifests);
    if (replicas === 0 || kept < most) return [];
    if (kept < start || kept >= start + most) {
      return [
        found(id, subject, ['spec', 'updateStrategy', 'rollingUpdate', 'partition'], {
          severity: 'warning',
          message: `partition ${kept} of StatefulSet ${name} keeps all ${replicas} pods at the old revision`,
          reason: 'no change of the template ever reaches a pod, while kubectl apply and the rollout report success',
          advice: 'write partition: 0, or lower it when the update is to begin',
        }),
      ];
    }
    return [
      found(id, subject, ['spec', 'updateStrategy', 'rollingUpdate', 'partition'], {
        severity: 'warning',
        message:
          `partition ${kept} of StatefulSet ${name} keeps all ${replicas} pods at the old revision,` +
          ` ${name}-${kept} too`,
        reason:
          `it is the number of pods that keep it, counted from ${name}-${start},` +
          ' and an ordinal only where ordinals start at 0 (kubernetes#128529)',
        advice: `write partition: ${kept - start} where ${name}-${kept} is to be the lowest that changes`,
      }),
    ];
  },
};
