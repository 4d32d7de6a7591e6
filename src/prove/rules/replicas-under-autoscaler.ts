import { field, found, podOf } from './pods';
import type { StaticRule } from './rule';
import { engineOf } from '../../images';
import { autoscalersOf } from '../../subject/surroundings';

const id = 'hygiene/replicas-under-autoscaler';

/**
 * An autoscaler only writes spec.replicas (podautoscaler/horizontal.go), and the highest ordinals are deleted, whatever
 * they hold. https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/ describes how to remove
 * replicas from the manifest of a running set.
 */
export const replicasUnderAutoscaler: StaticRule = {
  id,
  title: 'manifest and autoscaler do not both set replicas, and scaling down leaves no dead members',
  check: (subject, manifests) => {
    const [autoscaler] = autoscalersOf(subject.manifest, manifests);
    if (autoscaler === undefined) return [];
    const written = field(subject.manifest.raw, 'spec', 'replicas');
    const isWritten = written !== undefined && written !== null;
    const left = podOf(subject).containers.filter(({ lifecycle }) => lifecycle?.preStop === undefined);
    const engine = left.map(engineOf).find((each) => each?.keepsData === true && each.leave !== undefined);
    return [
      // A hook may remove the member from its cluster; its content is not examined.
      ...(engine !== undefined
        ? [
            {
              rule: id,
              severity: 'warning' as const,
              message: `HorizontalPodAutoscaler ${autoscaler.name} takes members of ${engine.name} away from StatefulSet ${subject.name}, and nothing takes them out of the cluster first`,
              reason:
                'the others still count on the deleted member, and the next of its name comes back with its old data',
              advice: `remove the autoscaler, and do this before scaling down: ${engine.leave}`,
              where: autoscaler.at('spec', 'maxReplicas'),
            },
          ]
        : []),
      ...(isWritten
        ? [
            found(id, subject, ['spec', 'replicas'], {
              severity: 'warning' as const,
              message: `StatefulSet ${subject.name} has replicas: ${String(written)}, and HorizontalPodAutoscaler ${autoscaler.name} sets them too`,
              reason:
                'each time the manifest is applied, the set goes back to its number, and pods of higher ordinals are removed',
              advice: 'leave replicas out of the manifest',
            }),
          ]
        : []),
    ];
  },
};
