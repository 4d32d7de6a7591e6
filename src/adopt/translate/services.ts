/** Keeps the Services of a release under their names and addresses, and leads them to the new servers. */
import { member } from './properties';
import { selectsPodsOf, type Written } from './workload';
import type { JsonObject, WrittenObject } from '../../manifest/objects';
import { list, numberIf, object, text, textIf } from '../../manifest/values';
import type { AsDatabase } from '../engines/adopter';
import { call, type Statement, unlessEmpty, type Value } from '../program/code';
import { patchStatement, portNumber } from '../program/patches';
import type { ChartWorkload } from '../release/chart-workload';
import { labelsOf } from '../release/labels';
import { withoutOwner } from '../release/owner';
import { without } from '../release/plain';
import type { Release } from '../release/release';

/**
 * Older charts name their Service for clients in serviceName. It has an address, which a governing Service cannot have.
 */
export function governingName(primary: ChartWorkload): string | undefined {
  const named = textIf(primary.spec, 'serviceName') || undefined;
  const isHeadless = ({ raw }: WrittenObject): boolean => object(raw, 'spec').clusterIP === 'None';
  const service = primary.find('Service', named ?? '');
  if (service === undefined || isHeadless(service)) return named;
  primary.account.mark(
    primary.set,
    ['spec', 'serviceName'],
    'replaced',
    'the servers find each other by a headless Service',
  );
  return primary.objects.find((each) => selectsPodsOf(each, primary.set.raw) && isHeadless(each))?.name;
}

export function keptServices(release: Release, servers: readonly ChartWorkload[], asDatabase: AsDatabase): Written {
  const taken = release.objects
    .filter((each) => servers.some(({ set }) => selectsPodsOf(each, set.raw)))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
  const statements = taken.flatMap((service): Statement[] => {
    const selected = servers.filter(({ set }) => selectsPodsOf(service, set.raw));
    const ports = portsOf(service, selected[0], asDatabase);
    release.account.mark(service, [], 'taken');
    if (service.name === governingName(asDatabase.primary)) {
      release.account.mark(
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
const annotationsOf = ({ raw }: WrittenObject): JsonObject =>
  without(withoutOwner(object(object(raw, 'metadata'), 'annotations')), [
    'service.alpha.kubernetes.io/tolerate-unready-endpoints',
  ]);

interface Port {
  readonly written: JsonObject;
  readonly name: string;
  readonly target: number | undefined;
}

function portsOf(service: WrittenObject, server: ChartWorkload, { ports }: AsDatabase): Port[] {
  const declared = list(server.pod, 'containers').flatMap((each) => list(each, 'ports'));
  return list(object(service.raw, 'spec'), 'ports').map((written, index) => {
    const old = portNumber({ ports: declared }, written.targetPort ?? written.port);
    const name = text(declared.find(({ containerPort }) => containerPort === old) ?? {}, 'name');
    const target = Object.hasOwn(ports, name) ? ports[name] : Object.values(ports).find((each) => each === old);
    if (target === undefined) {
      server.account.mark(
        service,
        ['spec', 'ports', index],
        'open',
        'the new servers do not listen there, unless you add the container that did',
      );
    }
    return { written, name, target: target ?? (typeof old === 'number' ? old : undefined) };
  });
}

function serviceStatements(
  service: WrittenObject,
  ports: readonly Port[],
  selected: readonly ChartWorkload[],
  { roles = {}, primary }: AsDatabase,
): Statement[] {
  const { selector, ports: _ports, type, loadBalancerSourceRanges, ...rest } = object(service.raw, 'spec');
  const isForMetrics = ports.every(({ name }) => name.includes('metrics'));
  const pod = textIf(selector as JsonObject, 'statefulset.kubernetes.io/pod-name');
  const known = object(object(primary.spec, 'selector'), 'matchLabels');
  const code = call('database.addService', service.name, {
    like:
      selected.length === 1 && !isForMetrics && Object.hasOwn(roles, selected[0].name)
        ? roles[selected[0].name]
        : undefined,
    ports: ports.map(({ written, target }) => ({
      name: textIf(written, 'name'),
      port: numberIf(written, 'port'),
      targetPort: target === written.port ? undefined : target,
      nodePort: numberIf(written, 'nodePort'),
    })),
    type: member('kplus.ServiceType', type),
    loadBalancerSourceRanges: loadBalancerSourceRanges as Value,
    // Monitors select Services by their labels.
    labels: unlessEmpty(
      Object.fromEntries(
        Object.entries(withoutOwner(labelsOf(service))).filter(([key, value]) => known[key] !== value),
      ),
    ) as Value,
    annotations: unlessEmpty(annotationsOf(service)) as Value,
  });
  const patches = [
    ...Object.entries(rest).map(([field, value]) => ({ path: ['spec', field], value })),
    ...(pod === undefined ? [] : [{ path: ['spec', 'selector', 'statefulset.kubernetes.io/pod-name'], value: pod }]),
    ...ports.flatMap(({ written }, index) =>
      ['protocol', 'appProtocol']
        .filter((field) => written[field] !== undefined)
        .map((field) => ({ path: ['spec', 'ports', index, field], value: written[field] })),
    ),
  ];
  return patches.length === 0 ? [{ code }] : patchStatement(code, patches);
}
