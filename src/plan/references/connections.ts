/** Follows connections in both versions of the cluster, and finds those that lead nowhere only after the change. */
import { type ClusterNetwork, clusterNetwork, type Destination, destinationsOf, possibleClients } from './clients';
import { mayBeCreated } from './needs';
import { touchedBy } from './touched';
import { isPlaceholder } from '../../admission/placeholder';
import { engineOf } from '../../images';
import type { Container } from '../../manifest/api/types';
import { same } from '../../manifest/compare';
import type { Sentence } from '../../manifest/diagnostic';
import { unique } from '../../manifest/grouped';
import type { Manifests, WrittenObject } from '../../manifest/objects';
import { allContainers, isWorkload, podSpec } from '../../manifest/workloads';
import { blockOn, isSameWorkload, routeOf, serviceAt, serviceSpec } from '../../prove/rules/routes';
import { listenerInsteadOf } from '../../prove/rules/servers';
import { type PodTemplate, readTemplate } from '../../subject/pod-groups';
import { workloadPods } from '../../subject/pods';
import type { Block, Port } from '../../subject/traffic';
import { identityOf } from '../apply/applied';
import { findResult } from '../apply/neighbours';
import type { Surroundings } from '../changes/surroundings';

/** A connection in one version. Without `fault`, it works as far as the manifests show. */
interface Connection {
  readonly service?: WrittenObject;
  readonly servers: readonly PodTemplate[];
  readonly block?: Block;
  readonly hasNoPods?: true;
  /** The program may listen on a port that its container does not declare. */
  readonly isGuess?: true;
  readonly fault?: { readonly cause: Sentence; readonly advice: Sentence };
}

export interface BrokenConnection extends Connection {
  /** Absent for a port of a Service, whose clients may be anywhere. */
  readonly client?: WrittenObject;
  readonly name: string;
  readonly fault: NonNullable<Connection['fault']>;
  readonly isCertain: boolean;
}

interface Version {
  readonly network: ClusterNetwork;
  readonly manifests: Manifests;
  readonly surroundings: Surroundings;
}

const ADVICE = {
  name: 'write the same name in the client and in the Service',
  port: 'write the same port in the client and in the Service',
  selector: 'write the same labels in its selector and in the template of the pods',
  targetPort: 'write the same name in targetPort and in the ports of the container',
  namespace: 'write NAME.NAMESPACE.svc, or only the name',
  sidecar: 'write localhost as the host, or remove the readinessProbe of that container',
  declared: 'write the same number in targetPort and in the ports of the container',
  listener: 'write the same port in the settings of the server and in targetPort',
};

function connect(
  service: WrittenObject | undefined,
  port: Port | undefined,
  client: WrittenObject | undefined,
  version: Version,
): Connection {
  const { network, manifests, surroundings } = version;
  const route = service && routeOf(service, port, network);
  const { servers = [], ports = [], brokenAt } = route ?? {};
  const broken = (cause: Sentence, advice: Sentence): Connection => ({ service, servers, fault: { cause, advice } });
  if (route === undefined) return broken('no manifest that was read has it', ADVICE.name);
  if (brokenAt === 'port') return broken(`it has no port ${port}`, ADVICE.port);
  if (brokenAt === 'selector') return { ...broken('it selects no pod', ADVICE.selector), hasNoPods: true };
  if (brokenAt) return broken(`its targetPort ${ports[0]} is no port of ${servers[0].title}`, ADVICE.targetPort);
  const [target, ...others] = ports.filter((each) => typeof each === 'number');
  if (servers.length === 1 && target !== undefined && others.length === 0) {
    const pods = workloadPods(servers[0].written, surroundings.kubernetes, surroundings.cluster);
    const server = listenerInsteadOf(target, pods, manifests);
    if (server) return broken(`${server.name} listens on ${server.port}, not on ${target}`, ADVICE.listener);
  }
  // Only for the Service itself, so that its clients do not repeat the guess.
  if (client === undefined && target !== undefined && servers.length === 1 && isProbedElsewhere(servers[0], ports)) {
    const cause = `its targetPort ${target} is not among the ports of ${servers[0].title}, which is probed on another`;
    return { ...broken(cause, ADVICE.declared), isGuess: true };
  }
  const block = client && isWorkload(client) ? blockOn(route, readTemplate(client), network) : undefined;
  if (block === undefined) return { service, servers };
  const cause = `NetworkPolicy ${block.policies[0].name} does not let it through`;
  return { ...broken(cause, `allow this ${block.direction} in a policy`), block };
}

/** Whether no target is a declared port, and each container is probed on one that is. */
function isProbedElsewhere({ rawSpec }: PodTemplate, targets: readonly Port[]): boolean {
  const { containers } = rawSpec;
  const declared = allContainers(rawSpec).flatMap(({ ports = [] }) => ports);
  const isDeclared = (port: Port | undefined): boolean =>
    port !== undefined && declared.some(({ name, containerPort }) => name === port || containerPort === port);
  const probed = containers.map(({ readinessProbe: { httpGet, tcpSocket } = {} }) => (httpGet ?? tcpSocket)?.port);
  const isKnownServer = containers.some((container) => engineOf(container) !== undefined);
  return !isKnownServer && !targets.some(isDeclared) && probed.every(isDeclared);
}

const presentIn = ({ network }: Version, { kind, namespace, name }: WrittenObject): WrittenObject | undefined =>
  network.find(kind, namespace, name);

export function findBrokenConnections(surroundings: Surroundings): BrokenConnection[] {
  const before = { network: clusterNetwork('before', surroundings), manifests: surroundings.before, surroundings };
  const after = { network: clusterNetwork('after', surroundings), manifests: surroundings.after, surroundings };
  const touched = touchedBy(surroundings);
  const allIn = (version: Version, objects: readonly WrittenObject[]) =>
    unique(unique(objects).flatMap((object) => presentIn(version, object) ?? []));
  const oldServices = allIn(before, touched.services);
  const clients = allIn(after, touched.clients);
  const users = allIn(
    after,
    oldServices.flatMap((service) => possibleClients(service, after.network)),
  );
  // The other connections of such a user are a matter of other units.
  const isOfUnit = ({ service }: BrokenConnection): boolean =>
    service !== undefined && oldServices.some((old) => identityOf(old) === identityOf(service));
  return [
    ...allIn(after, touched.services).flatMap((service) => brokenPorts(service, before, after)),
    ...clients.flatMap((client) => brokenDestinations(client, before, after)),
    ...users
      .filter((user) => !clients.includes(user))
      .flatMap((user) => brokenDestinations(user, before, after).filter(isOfUnit)),
  ];
}

function brokenPorts(service: WrittenObject, before: Version, after: Version): BrokenConnection[] {
  const oldService = presentIn(before, service);
  const { ports = [] } = serviceSpec(service);
  // Charts leave ports for features that are off, so a new Service counts only if none of its ports works.
  const tried = oldService && ports.length > 0 ? ports : [undefined];
  return tried.flatMap((port) => {
    const { fault, servers, isGuess } = connect(service, port?.port, undefined, after);
    if (fault === undefined) return [];
    const broken = { service, name: service.name, servers, fault };
    // An operator may make the pods of a new Service.
    if (oldService === undefined) return servers.length > 0 ? { ...broken, isCertain: false } : [];
    const oldPort = serviceSpec(oldService).ports?.find((each) => each.port === port?.port || each.name === port?.name);
    const old = connect(oldService, oldPort?.port, undefined, before);
    const wasBroken = old.fault !== undefined && (isGuess || !old.isGuess);
    if (wasBroken || !old.servers.some(({ written }) => goesOn(written, after))) return [];
    const wasUsed = oldPort !== undefined && port?.name !== 'metrics';
    if (isGuess) return wasUsed ? { ...broken, isCertain: false } : [];
    return { ...broken, servers: old.servers, isCertain: servers.length === 0 || wasUsed };
  });
}

/** Whether the workload stays, or another one takes its place. */
function goesOn(workload: WrittenObject, after: Version): boolean {
  const { results, storage } = after.surroundings;
  const applied = findResult(results, workload.kind, workload.namespace, workload.name);
  return (presentIn(after, workload) ?? (applied && storage.dataOf(applied)?.successor)) !== undefined;
}

function brokenDestinations(client: WrittenObject, before: Version, after: Version): BrokenConnection[] {
  const { surroundings } = after;
  const { kind, namespace } = client;
  const oldClient = presentIn(before, client);
  // An old Job has ended, and the workloads of a rendered release speak for it.
  if ((kind === 'Job' && oldClient) || surroundings.otherUnits.hasUnit(client)) return [];
  const follow = (version: Version, from: WrittenObject | undefined, { host, port }: Destination) =>
    connect(serviceAt(host, namespace, version.network), port, from, version);
  const oldDestinations = oldClient ? destinationsOf(oldClient, before.network) : [];
  const destinations = destinationsOf(client, after.network);
  const dropped = oldDestinations.filter((old) => !destinations.some((each) => isSameAddress(each, old)));
  return destinations.flatMap((destination) => {
    const { host, key, isInFile } = destination;
    const kept = oldDestinations.find((old) => isSameAddress(old, destination));
    const oldService = serviceAt(host, namespace, before.network);
    const port = destination.port ?? (kept && impliedPort(oldService, client));
    const connection = follow(after, client, { ...destination, port });
    const { fault, hasNoPods, service = oldService } = connection;
    const mistake = kept ? undefined : mistakeIn(destination, client, connection);
    if (mistake) return { ...connection, client, name: host.split('.')[0], fault: mistake, isCertain: false };
    // The pods behind a new address may be the pods of an operator, which are in no manifest.
    if (fault === undefined || (hasNoPods && !kept)) return [];
    const former = kept ? { ...kept, port } : dropped.find((old) => old.key === key);
    const old = former && follow(before, oldClient, former);
    const hasWorked = old !== undefined && (old.fault === undefined || (old.hasNoPods === true && !hasNoPods));
    // A cluster without a plugin for policies has let the old connection through.
    const mayHaveWorked = hasWorked || (old?.block !== undefined && connection.block === undefined);
    if (kept && !mayHaveWorked) return [];
    if (service === undefined && !isMeantForService(destination, namespace, hasWorked, after)) return [];
    const [name] = (service?.name ?? host).split('.');
    const mayExist =
      !connection.service && mayBeCreated({ kind: 'Service', name }, (service ?? client).namespace, surroundings);
    if (service === undefined && mayExist) return [];
    // `brokenPorts` judges a new selector.
    const mayHavePods = hasNoPods && !same(serviceSpec(service).selector, serviceSpec(oldService).selector);
    // A variable that never led anywhere may be unused. The backend of an Ingress is not.
    const isUsed = !isInFile && (hasWorked || !isWorkload(client));
    const isCertain = isUsed && service !== undefined && !mayExist && !mayHavePods;
    const { servers } = hasNoPods && old ? old : connection;
    return { ...connection, client, service, name, fault, servers, isCertain };
  });
}

/** Likely mistakes in a new address that no step of its route shows. */
function mistakeIn(
  { host, port, key, container }: Destination,
  client: WrittenObject,
  { service, servers }: Connection,
): Connection['fault'] {
  const [name, second] = host.split('.');
  // Without a port, `NAMESPACE.svc` can be a search domain.
  if (second === 'svc' && name !== client.namespace && (port !== undefined || key.endsWith('HOST'))) {
    return { cause: 'no namespace stands before .svc', advice: ADVICE.namespace };
  }
  if (container === undefined || serviceSpec(service).publishNotReadyAddresses || servers.length !== 1)
    return undefined;
  if (!isSameWorkload(servers[0], readTemplate(client)) || !isProbedSidecar(container, client)) return undefined;
  const cause = `it has no endpoint until the container ${container.name}, which uses it, is ready`;
  return { cause, advice: ADVICE.sidecar };
}

/** Whether it runs beside a known server, and its probe asks for more than an open port. */
function isProbedSidecar(container: Container, { raw }: WrittenObject): boolean {
  const { httpGet, exec } = container.readinessProbe ?? {};
  const servers = podSpec(raw).containers.filter((each) => engineOf(each) !== undefined);
  return (httpGet ?? exec) !== undefined && servers.length > 0 && servers.every(({ name }) => name !== container.name);
}

/** Whether the manifests should have a Service for a new host. Others may be in another repository, or outside. */
function isMeantForService(
  { host, isInFile }: Destination,
  namespace: string,
  replacesService: boolean,
  { manifests }: Version,
): boolean {
  if (isPlaceholder(host) || host === 'localhost') return false;
  const isInNamespace = host.includes(`.${namespace}.svc`);
  if (replacesService) return isInNamespace || !host.includes('.');
  return isInNamespace && !isInFile && manifests.services.length > 0;
}

const isSameAddress = (a: Destination, b: Destination): boolean => a.host === b.host && a.port === b.port;

/** A client that names no port has used the only one of the Service. */
function impliedPort(service: WrittenObject | undefined, client: WrittenObject): number | undefined {
  const { ports = [] } = serviceSpec(service);
  const variables = allContainers(podSpec(client.raw)).flatMap(({ env = [] }) => env);
  return ports.length === 1 && !variables.some(({ name }) => name.endsWith('PORT')) ? ports[0].port : undefined;
}
