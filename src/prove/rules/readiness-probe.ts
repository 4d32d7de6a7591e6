import type { Pods } from '../../subject/pods';
import { exampleProbe, found, maxReplicas, POD, podOf, runningContainers, workloadTitle } from './pods';
import type { StaticRule } from './rule';
import type { Diagnostic } from '../../manifest/diagnostic';
import { meant } from '../../manifest/nearest';
import type { Manifests } from '../../manifest/objects';
import type { Subject } from '../../subject';

const id = 'hygiene/readiness-probe';

/**
 * Without a readiness probe, a container is ready when it runs; with a startup probe, when that has succeeded (kubelet,
 * prober/prober_manager.go: UpdatePodStatus). A set of one replica has no order.
 */
export const readinessProbe: StaticRule = {
  id,
  title: 'a probe decides when a pod is ready',
  aboutService: true,
  check: (subject, manifests) => [...unknownPorts(subject), ...unprobed(subject, manifests)],
};

/**
 * The kubelet throws away the result of a probe whose port it cannot find, and a container begins as not ready
 * (kubelet, prober/worker.go:doProbe; probe/util.go:ResolveContainerPort).
 */
export const unknownPorts = (subject: Pods): Diagnostic[] =>
  runningContainers(subject).flatMap(({ container, path }) =>
    (['startupProbe', 'readinessProbe'] as const).flatMap((which) => {
      const { httpGet, tcpSocket } = container[which] ?? {};
      const port = (httpGet ?? tcpSocket)?.port;
      const names = (container.ports ?? []).flatMap(({ name }) => name ?? []);
      if (typeof port !== 'string' || /^\d+$/.test(port) || names.includes(port)) return [];
      return [
        found(id, subject, [...path, which], {
          severity: 'error',
          message:
            `no pod of ${workloadTitle(subject)} becomes ready:` +
            ` the ${which} of container ${container.name} asks port ${port},` +
            ' and the container has no port of that name',
          reason: 'the kubelet cannot run the probe, and without a result the container is not ready',
          advice: `write port: ${meant(port, names) ?? 'NUMBER'}, or name a port of the container ${port}`,
        }),
      ];
    }),
  );

function unprobed(subject: Subject, manifests: Manifests): Diagnostic[] {
  const gates = podOf(subject).readinessGates ?? [];
  const running = runningContainers(subject);
  const isProbed = running.some(
    ({ container }) => container.readinessProbe !== undefined || container.startupProbe !== undefined,
  );
  if (running.length === 0 || isProbed || gates.length > 0 || maxReplicas(subject, manifests) < 2) return [];
  const path = podOf(subject).containers.length === 1 ? [...POD, 'containers', 0] : [...POD, 'containers'];
  return [
    found(id, subject, path, {
      severity: 'warning',
      message: `no container of StatefulSet ${subject.name} has a readiness probe`,
      reason: subject.parallel
        ? 'ready then means that a process started, so an update goes on while the member before it cannot serve yet'
        : 'ready then means that a process started, so the order of pods proves nothing about the members in them',
      advice:
        'write a readinessProbe that asks the member itself' +
        `${exampleProbe('readinessProbe', subject, podOf(subject).containers[0])}`,
    }),
  ];
}
