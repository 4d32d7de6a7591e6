/** Keeps the Services of a release under their names and addresses, and leads them to the new servers. */
import { enumMember } from './properties';
import { extraLabels, type ProgramPart } from './workload';
import type { ServicePort } from '../../manifest/api/types';
import type { JsonObject } from '../../manifest/json';
import { annotationsOf, labelsOf } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import type { AsDatabase } from '../engines/adopter';
import { call, type Statement, unlessEmpty } from '../program/code';
import { type Patch, patchStatement, portNumber } from '../program/patches';
import type { ChartWorkload } from '../release/chart-workload';
import { containerPorts, serviceSpec } from '../release/fields';
import { selectsPodsOf } from '../release/labels';
import { withoutOwner } from '../release/owner';
import { without } from '../release/plain';
import type { Release } from '../release/release';

/**
 * Older charts name their Service for clients in serviceName. It has an address, which a governing Service cannot have.
 */
export function governingName(primary: ChartWorkload): string | undefined {
  const named = primary.spec.serviceName || undefined;
  const isHeadless = ({ raw }: WrittenObject): boolean => serviceSpec(raw).clusterIP === 'None';
  const service = primary.find('Service', named ?? '');
  if (service === undefined || isHeadless(service)) return named;
  primary.ledger.mark(
    primary.set,
    ['spec', 'serviceName'],
    'replaced',
    'the servers find each other by a headless Service',
  );
  return primary.objects.find((object) => selectsPodsOf(object, primary.set.raw) && isHeadless(object))?.name;
}

export function keptServices(release: Release, servers: readonly ChartWorkload[], asDatabase: AsDatabase): ProgramPart {
  const taken = release.objects
    .filter((object) => servers.some(({ set }) => selectsPodsOf(object, set.raw)))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
  const statements = taken.flatMap((service): Statement[] => {
    const selected = servers.filter(({ set }) => selectsPodsOf(service, set.raw));
    const ports = portsOf(service, selected[0], asDatabase);
    release.ledger.mark(service, [], 'taken');
    if (service.name === governingName(asDatabase.primary)) {
      release.ledger.mark(
        service,
        ['spec', 'ports'],
        'replaced',
        'the governing Service has the ports of the new servers',
      );
      return [];
    }
    return serviceStatements(service, ports, selected, asDatabase);
  });
  return { statements, taken };
}

/** Clusters ignore this annotation since Kubernetes 1.24. */
const keptAnnotations = ({ raw }: WrittenObject): JsonObject =>
  without(withoutOwner(annotationsOf(raw)), ['service.alpha.kubernetes.io/tolerate-unready-endpoints']);

interface Port {
  readonly servicePort: ServicePort;
  readonly name: string;
  readonly target: number | undefined;
}

function portsOf(service: WrittenObject, server: ChartWorkload, { ports }: AsDatabase): Port[] {
  const declared = containerPorts(server.pod);
  return (serviceSpec(service.raw).ports ?? []).map((servicePort, index) => {
    const old = portNumber({ ports: declared }, servicePort.targetPort ?? servicePort.port);
    const name = declared.find(({ containerPort }) => containerPort === old)?.name ?? '';
    const target = Object.hasOwn(ports, name) ? ports[name] : Object.values(ports).find((each) => each === old);
    if (target === undefined) {
      server.ledger.mark(
        service,
        ['spec', 'ports', index],
        'open',
        'the new servers do not listen there, unless you add the container that did',
      );
    }
    return { servicePort, name, target: target ?? (typeof old === 'number' ? old : undefined) };
  });
}

function serviceStatements(
  service: WrittenObject,
  ports: readonly Port[],
  selected: readonly ChartWorkload[],
  { roles = {}, primary }: AsDatabase,
): Statement[] {
  const { selector, ports: _ports, type, loadBalancerSourceRanges, ...rest } = serviceSpec(service.raw);
  const isForMetrics = ports.every(({ name }) => name.includes('metrics'));
  const pod = selector?.['statefulset.kubernetes.io/pod-name'];
  const known = primary.spec.selector?.matchLabels ?? {};
  const code = call('database.addService', service.name, {
    like:
      selected.length === 1 && !isForMetrics && Object.hasOwn(roles, selected[0].name)
        ? roles[selected[0].name]
        : undefined,
    ports: ports.map(({ servicePort, target }) => ({
      name: servicePort.name,
      port: servicePort.port,
      targetPort: target === servicePort.port ? undefined : target,
      nodePort: servicePort.nodePort,
    })),
    type: enumMember('kplus.ServiceType', type),
    loadBalancerSourceRanges: loadBalancerSourceRanges,
    // Monitors select Services by their labels.
    labels: unlessEmpty(extraLabels(withoutOwner(labelsOf(service.raw)), known)),
    annotations: unlessEmpty(keptAnnotations(service)),
  });
  const patches: Patch[] = Object.entries(rest).map(([field, value]) => ({ path: ['spec', field], value }));
  if (pod !== undefined) patches.push({ path: ['spec', 'selector', 'statefulset.kubernetes.io/pod-name'], value: pod });
  for (const [index, { servicePort }] of ports.entries()) {
    for (const field of ['protocol', 'appProtocol'] as const) {
      const value = servicePort[field];
      if (value !== undefined) patches.push({ path: ['spec', 'ports', index, field], value });
    }
  }
  return patches.length === 0 ? [{ code }] : patchStatement(code, patches);
}
