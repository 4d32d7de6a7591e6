import { ApiObject, ApiObjectMetadata } from 'cdk8s';
import { Construct } from 'constructs';
import { ClientService, ClientServiceOptions, NamedServiceOptions } from './options/client-service';
import * as kplus from '../kplus';
import { metadataFor, plainObject } from '../render/plain-object';
import { refuse } from '../validation/refuse';

/**
 * The metrics port of a workload that has a separate Service for it. The headless Service leaves it out, or a collector
 * that selects Services by their labels would find every server twice.
 */
const metricsPorts = new WeakMap<kplus.Workload, number>();

/**
 * The Service that gives the pods their DNS names. Its ports are computed at synthesis, because containers may still be
 * added.
 */
export function headlessService(
  workload: kplus.Workload,
  id: string,
  metadata: ApiObjectMetadata,
  publishNotReadyAddresses: boolean,
): ApiObject {
  return plainService(workload, id, metadata, () => ({
    clusterIp: 'None',
    publishNotReadyAddresses,
    ...toPods(workload),
  }));
}

function toPods(workload: kplus.Workload): kplus.k8s.ServiceSpec {
  const ports = workload.containers
    .flatMap((container) => container.ports)
    .filter(({ number }) => number !== metricsPorts.get(workload));
  return { selector: workload.matchLabels, ports: servicePorts(ports) };
}

/** The Service for the clients of a StatefulWorkload. The first call creates it. */
export function serviceOfAllPorts(workload: kplus.Workload): ApiObject {
  const name = `${workload.name}-client`;
  const spec = (): kplus.k8s.ServiceSpec =>
    toPods(workload).ports
      ? toPods(workload)
      : refuse(workload, 'no container has a port', `the Service ${name} needs one`, 'Give the container a portNumber');
  const present = workload.node.tryFindChild('ClientService') as ApiObject | undefined;
  return present ?? plainService(workload, 'ClientService', metadataFor(workload, name), spec);
}

/** A Service for clients. Its endpoints are the pods that are ready. */
export function clientService(
  scope: Construct,
  workload: kplus.Workload,
  service: ClientService,
  options: ClientServiceOptions = {},
): ApiObject {
  const { port, portName = service.name, tlsPort } = service;
  const ports = [{ name: portName, port }, ...(tlsPort === undefined ? [] : [{ name: 'tls', port: tlsPort }])];
  const name = `${workload.name}-${service.name}`;
  return namedService(scope, `Service-${service.name}`, name, workload, service, { ...options, ports });
}

/** @param like the Service of the engine whose servers it selects. Without one, it selects all */
export function namedService(
  scope: Construct,
  id: string,
  name: string,
  workload: kplus.Workload,
  like: ClientService | undefined,
  options: NamedServiceOptions,
): ApiObject {
  const { type = kplus.ServiceType.CLUSTER_IP, externalTrafficPolicy, loadBalancerSourceRanges } = options;
  const { annotations, labels, ports } = options;
  if (type === kplus.ServiceType.EXTERNAL_NAME) {
    refuse(
      scope,
      'the type of the Services is EXTERNAL_NAME',
      'such a Service leads to a host name, not to the servers',
      'Write CLUSTER_IP, NODE_PORT or LOAD_BALANCER',
    );
  }
  if (loadBalancerSourceRanges && type !== kplus.ServiceType.LOAD_BALANCER) {
    refuse(
      scope,
      `the Services have loadBalancerSourceRanges, and the type ${type}`,
      'the API server accepts them only for a load balancer',
      'Write type: ServiceType.LOAD_BALANCER, or restrict access with clients',
    );
  }
  if (externalTrafficPolicy && type === kplus.ServiceType.CLUSTER_IP) {
    refuse(
      scope,
      `the Service ${name} has an externalTrafficPolicy, and the type ${type}`,
      'the API server accepts it only for a load balancer or a node port',
      'Write type: ServiceType.LOAD_BALANCER, or leave externalTrafficPolicy out',
    );
  }
  // The controller sets this label on every pod: https://kubernetes.io/docs/reference/labels-annotations-taints/
  const ordinal0: { [key: string]: string } = like?.onlyOrdinal0
    ? { 'statefulset.kubernetes.io/pod-name': `${workload.name}-0` }
    : {};
  return plainService(scope, id, { ...metadataFor(workload, name, labels), annotations }, () => ({
    type,
    loadBalancerSourceRanges,
    externalTrafficPolicy,
    selector: { ...workload.matchLabels, ...ordinal0, ...like?.roleLabels },
    ports: ports.map(({ targetPort, ...port }) => ({ ...port, targetPort: targetPortOf(port.port, targetPort, like) })),
  }));
}

/** A port for the servers leads where it does in the Service of the engine, which may be a proxy. */
function targetPortOf(
  port: number,
  target: number | undefined,
  like?: ClientService,
): kplus.k8s.IntOrString | undefined {
  const targets = new Map([
    [like?.port, like?.targetPort],
    [like?.tlsPort, like?.tlsTargetPort],
  ]);
  const number = targets.get(target ?? port) ?? target;
  return number === undefined ? undefined : kplus.k8s.IntOrString.fromNumber(number);
}

/** A headless Service by which metrics collectors find every server, including servers that are not ready. */
export function metricsService(
  scope: Construct,
  workload: kplus.Workload,
  port: number,
  labels?: { [key: string]: string },
): ApiObject {
  metricsPorts.set(workload, port);
  return plainService(scope, 'Metrics', metadataFor(workload, `${workload.name}-metrics`, labels), () => ({
    clusterIp: 'None',
    publishNotReadyAddresses: true,
    selector: workload.matchLabels,
    ports: [{ name: 'metrics', port }],
  }));
}

function servicePorts(ports: kplus.ContainerPort[]): kplus.k8s.ServicePort[] | undefined {
  if (ports.length === 0) return undefined;
  const unnamed = ports.filter(({ name }) => name === undefined);
  const defaultName = ({ number, protocol }: kplus.ContainerPort): string => {
    const isShared = unnamed.filter((other) => other.number === number).length > 1;
    return isShared ? `port-${number}-${(protocol ?? 'TCP').toLowerCase()}` : `port-${number}`;
  };
  return ports.map((port) => ({
    // A Service with several ports has to name each of them.
    name: port.name ?? (ports.length > 1 ? defaultName(port) : undefined),
    port: port.number,
    protocol: port.protocol,
  }));
}

const plainService = (scope: Construct, id: string, metadata: ApiObjectMetadata, spec: () => kplus.k8s.ServiceSpec) =>
  plainObject(scope, id, 'v1', 'Service', metadata, () => kplus.k8s.KubeService.manifest({ spec: spec() }).spec);
