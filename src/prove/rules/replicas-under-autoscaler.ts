import { found, podOf } from './pods';
import type { StaticRule } from './rule';
import { engineOf } from '../../images';
import type { Diagnostic } from '../../manifest/diagnostic';
import { statedBy } from '../../manifest/stated';
import { declaredReplicas } from '../../manifest/workloads';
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
    const replicas = declaredReplicas(subject.manifest.raw);
    const left = podOf(subject).containers.filter(({ lifecycle }) => lifecycle?.preStop === undefined);
    const engine = left.map(engineOf).find((each) => each?.keepsData === true && each.leave !== undefined);
    const findings: Diagnostic[] = [];
    // A hook may remove the member from its cluster; its content is not examined.
    if (engine !== undefined) {
      findings.push({
        rule: id,
        severity: 'warning',
        message:
          `HorizontalPodAutoscaler ${autoscaler.name} takes members of ${engine.name} away from StatefulSet` +
          ` ${subject.name}, and nothing takes them out of the cluster first`,
        reason: 'the others still count on the deleted member, and the next of its name comes back with its old data',
        advice: `remove the autoscaler, and do this before scaling down: ${engine.leave}`,
        where: autoscaler.at('spec', 'maxReplicas'),
      });
    }
    if (replicas !== undefined) {
      findings.push(
        found(id, subject, ['spec', 'replicas'], {
          severity: 'warning',
          message:
            `StatefulSet ${subject.name} has replicas: ${replicas},` +
            ` and HorizontalPodAutoscaler ${autoscaler.name} sets them too`,
          reason:
            'each time the manifest is applied, the StatefulSet goes back to its number,' +
            ' and pods of higher ordinals are removed',
          advice:
            statedBy(subject.manifest.raw).stated.length === 0
              ? 'leave replicas out of the manifest'
              : 'leave replicas out before the first install. Later, that change scales the StatefulSet to one pod, and plan stops it',
        }),
      );
    }
    return findings;
  },
};
