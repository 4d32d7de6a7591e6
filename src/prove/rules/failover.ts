import { found, runningContainers } from './pods';
import type { StaticRule } from './rule';
import { engineOf } from '../../images';
import { nearby } from '../../manifest/nearby';
import type { Manifests } from '../../manifest/objects';
import type { Subject } from '../../subject';
import { probeText } from '../../subject/readiness/probe';

const id = 'hygiene/failover';

/** With automatic failover, any pod can be the primary, and only one is. */
export const failover: StaticRule = {
  id,
  title: 'probes and Services of a StatefulSet with automatic failover do not depend on which pod is the primary',
  check: (subject, manifests) =>
    runningContainers(subject).flatMap(({ container, path }) => {
      const engine = engineOf(container);
      if (engine?.failsOver === undefined || subject.replicas < 2) return [];
      const { onlyPrimary, instead } = engine.failsOver;
      const probes = (['readinessProbe', 'startupProbe', 'livenessProbe'] as const).filter(
        (field) => container[field] !== undefined && onlyPrimary.test(probeText(container[field], container)),
      );
      return [
        ...probes.map((field) =>
          found(id, subject, [...path, field], {
            severity: 'error',
            message: `the ${field} of StatefulSet ${subject.name} succeeds only on the primary of ${engine.name}`,
            reason:
              field === 'readinessProbe'
                ? 'the standbys are never ready, so no rolling update ends, and OrderedReady creates no third pod'
                : 'the kubelet restarts each standby for ever',
            advice:
              `write ${field}: {httpGet: {path: ` +
              `${field === 'readinessProbe' ? instead.readiness : instead.liveness}, port: ${instead.port}}},` +
              ' and let the Service for writers select the label of the primary',
          }),
        ),
        ...servicesToOnePod(subject, manifests).map(({ service, pod }) =>
          found(id, subject, ['spec', 'replicas'], {
            severity: 'warning',
            message: `Service ${service} always leads to ${pod}, and ${engine.name} can make another pod the primary`,
            reason: 'after a failover, its clients reach a standby, which refuses writes',
            advice: `if it is for writers, select the label that ${engine.name} gives to the primary`,
          }),
        ),
      ];
    }),
};

/** The Service that selects one pod by its name. If each pod has one, they are for the members, not for writers. */
function servicesToOnePod({ name, namespace }: Subject, manifests: Manifests): { service: string; pod: string }[] {
  const all = nearby(manifests, namespace).services.flatMap((service) => {
    const pod = service.object.spec.selector?.['statefulset.kubernetes.io/pod-name'];
    return pod?.replace(/-\d+$/, '') === name ? [{ service: service.name, pod }] : [];
  });
  return new Set(all.map(({ pod }) => pod)).size === 1 ? all : [];
}
