import { servicesSelecting } from '../../subject/surroundings';
import type { Pods } from '../../subject/pods';
import { exampleProbe, found, maxReplicas, POD, podOf, runningContainers, workloadTitle } from './pods';
import type { StaticRule } from './rule';
import { listenerInsteadOf } from './servers';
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
  checkWorkload: wrongPorts,
  check: (subject, manifests) => [
    ...wrongPorts(subject, manifests),
    ...unprobed(subject, manifests),
    ...ignoredProbe(subject, manifests),
  ],
};

/**
 * The kubelet throws away the result of a probe whose port it cannot find, and a container begins as not ready
 * (kubelet, prober/worker.go:doProbe; probe/util.go:ResolveContainerPort).
 */
function wrongPorts(workload: Pods, manifests: Manifests): Diagnostic[] {
  return runningContainers(workload).flatMap(({ container, path }) =>
    (['startupProbe', 'readinessProbe'] as const).flatMap((which) => {
      const { httpGet, tcpSocket } = container[which] ?? {};
      const { port, host } = httpGet ?? tcpSocket ?? {};
      if (port === undefined) return [];
      const lead =
        `no pod of ${workloadTitle(workload)} becomes ready:` +
        ` the ${which} of container ${container.name} asks port ${port}`;
      const number = Number(container.ports?.find(({ name }) => name === port)?.containerPort ?? port);
      if (Number.isNaN(number)) {
        const names = (container.ports ?? []).flatMap(({ name }) => name ?? []);
        return found(id, workload, [...path, which], {
          severity: 'error',
          message: `${lead}, and the container has no port of that name`,
          reason: 'the kubelet cannot run the probe, and without a result the container is not ready',
          advice: `write port: ${meant(String(port), names) ?? 'NUMBER'}, or name a port of the container ${port}`,
        });
      }
      const server = tcpSocket && !host ? listenerInsteadOf(number, workload, manifests) : undefined;
      if (server === undefined) return [];
      return found(id, workload, [...path, which], {
        severity: 'error',
        message: `${lead}, and ${server.name} listens on ${server.port}`,
        reason: 'the connection of the probe is refused',
        advice: `write port: ${server.port} in the probe, and as the targetPort of the Services`,
      });
    }),
  );
}

export function unprobed(subject: Subject, manifests: Manifests): Diagnostic[] {
  const { containers } = podOf(subject);
  const gates = podOf(subject).readinessGates ?? [];
  const isProbed = runningContainers(subject).some(
    ({ container }) => container.readinessProbe !== undefined || container.startupProbe !== undefined,
  );
  if (containers.length === 0 || isProbed || gates.length > 0 || maxReplicas(subject, manifests) < 2) return [];
  const path = containers.length === 1 ? [...POD, 'containers', 0] : [...POD, 'containers'];
  return [
    found(id, subject, path, {
      severity: 'warning',
      message: `no container of StatefulSet ${subject.name} has a readiness probe`,
      reason: subject.parallel
        ? 'ready then means that a process started, so an update goes on while the member before it cannot serve yet'
        : 'ready then means that a process started, so the order of pods proves nothing about the members in them',
      advice: `write a readinessProbe that asks the member itself${exampleProbe('readinessProbe', subject, containers[0])}`,
    }),
  ];
}

/** A Service with its own address is for clients, unless the pods use it to find each other. */
function ignoredProbe(subject: Subject, manifests: Manifests): Diagnostic[] {
  const { replicas, names, manifest } = subject;
  if (replicas < 2 || podOf(subject).containers.every((container) => container.readinessProbe === undefined)) return [];
  const own = servicesSelecting(manifest, manifests).filter(({ object: { spec } }) => spec.clusterIP !== 'None');
  // Beside a Service of ready pods, a Service of all pods is a choice.
  if (own.some(({ object: { spec } }) => !spec.publishNotReadyAddresses)) return [];
  return own
    .filter(({ name }) => name !== manifest.object.spec.serviceName && name !== names.ownService)
    .map((service) => ({
      rule: id,
      severity: 'warning',
      message: `Service ${service.name} sends clients to pods of StatefulSet ${subject.name} that are not ready`,
      reason: 'with publishNotReadyAddresses, a pod gets requests while it starts and stops',
      advice: 'remove publishNotReadyAddresses from this Service; only the headless Service needs it',
      where: service.at('spec', 'publishNotReadyAddresses'),
    }));
}
