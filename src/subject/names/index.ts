/**
 * Compares the names that the pods of a set use with those that will resolve. A pod has a name only under the Service
 * of its serviceName (specification of DNS-based service discovery, 2.4; endpointslice, utils.go:podToEndpoint).
 */
import type { SetContext } from './environment';
import { type PodName, podNamesIn } from './hosts';
import { type PodText, textsOfPod } from './texts';
import type { Location } from '../../manifest/diagnostic';
import { metadataOf } from '../../manifest/metadata';
import { nearby } from '../../manifest/nearby';
import type { ManifestObject, Manifests, StatefulSet } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { scalingOf } from '../../manifest/scaling';
import { servicesSelecting } from '../surroundings';

/** A name that does not resolve for the pods that use it. */
export interface UnresolvedName {
  readonly why: 'no service' | 'other service' | 'other namespace' | 'no ordinal';
  /** Whether its ordinal is lower than the first of the set. */
  readonly isBelow?: true;
  readonly written: string;
  /** The name that resolves. */
  readonly instead: string;
  readonly set: string;
  /** Whether the pods look for each other by it. */
  readonly isPeer: boolean;
  readonly where: () => Location;
}

export interface Names {
  /** Whether the manifest gives the pods the names of their peers. */
  readonly usesPeers: boolean;
  /** Whether it has the name of a pod under the governing Service, also its own. */
  readonly usesGoverning: boolean;
  /** A Service of these pods that they use as a host, if they have no names of single peers. */
  readonly ownService?: string;
  readonly unresolved: readonly UnresolvedName[];
  /** A cluster name that the pods use although they do not ask the cluster's DNS. */
  readonly notAsked?: { readonly written: string; readonly where: () => Location };
}

export function namesOf(context: SetContext): Names {
  const { set, manifests } = context;
  const sets = setsByName(nearby(manifests, set.namespace));
  const all = textsOfPod(context);
  const names = all.flatMap(podNamesIn).filter((name) => sets.has(name.set));
  const unresolved = names.flatMap((name) => unresolvedName(name, sets.get(name.set)!, context) ?? []);
  const asked = asksCluster(set)
    ? undefined
    : (names.find(({ domain }) => domain.length > 0) ?? serviceNameIn(all, context));
  const usesPeers = names.some((name) => name.set === set.name && !name.isOwn && name.domain.length > 0);
  const notAsked = asked && { written: asked.written, where: asked.in.where };
  const usesGoverning = names.some(
    (name) => name.set === set.name && name.domain[0] === (set.object.spec.serviceName ?? ''),
  );
  const ownService = usesPeers ? undefined : ownServiceIn(all, context);
  return { usesPeers, usesGoverning, ownService, unresolved, notAsked };
}

/** Whether the pods find each other by the names that the manifests contain. */
export const findsPeers = ({ unresolved, notAsked }: Names): boolean =>
  notAsked === undefined && !unresolved.some(({ isPeer, why }) => isPeer && why !== 'no ordinal');

const setsByName = perObject(({ statefulSets }: Manifests) => new Map(statefulSets.map((set) => [set.name, set])));

/**
 * Whether the pods ask the DNS of the cluster. On the network of the node, ClusterFirst means the DNS of the node
 * (kubelet/network/dns/dns.go:getPodDNSType). With None, the servers are the author's.
 */
function asksCluster(set: ManifestObject<StatefulSet>): boolean {
  const { dnsPolicy, hostNetwork } = set.object.spec.template.spec;
  return dnsPolicy !== 'Default' && !(hostNetwork === true && dnsPolicy === 'ClusterFirst');
}

function unresolvedName(
  name: PodName,
  set: ManifestObject<StatefulSet>,
  context: SetContext,
): UnresolvedName | undefined {
  const { serviceName = '', replicas, ordinals } = set.object.spec;
  const [service, namespace, ...rest] = name.domain;
  const pod = name.written.split('.')[0];
  const first = ordinals?.start ?? 0;
  const most = Math.max(replicas, scalingOf(set, context.manifests)?.maxReplicas ?? 0);
  const unresolved = (why: UnresolvedName['why'], instead: string): UnresolvedName => ({
    why,
    written: name.written,
    instead,
    set: set.name,
    isPeer: set === context.set,
    where: name.in.where,
  });
  // Without serviceName, network/governing-service reports it. Other names are not names of the cluster.
  if (serviceName === '' || (name.domain.length > 0 && !isInCluster(name, serviceName))) return undefined;
  if (service === undefined) {
    if (!isUsedByOthers(name) || isKnownOtherwise(pod, set, context)) return undefined;
    return unresolved('no service', `${pod}.${serviceName}`);
  }
  if (service !== serviceName) {
    if (isKnownOtherwise(service, set, context) || isServiceNameWrong(service, set, context)) return undefined;
    return unresolved('other service', [pod, serviceName, ...name.domain.slice(1)].join('.'));
  }
  if (namespace !== undefined && namespace !== set.namespace && hasNamespace(set)) {
    const last = namespace === 'svc' ? name.domain.slice(1) : rest;
    return unresolved('other namespace', [pod, service, set.namespace, ...last].join('.'));
  }
  const exists = name.ordinals === undefined || (name.ordinals[0] >= first && name.ordinals[1] < first + most);
  // A set without replicas is switched off. A script may shorten a list in a mounted file to the existing pods.
  if (exists || most === 0 || !name.isHost || name.in.isMounted) return undefined;
  if (name.ordinals[0] < first) {
    return { ...unresolved('no ordinal', `${set.name}-${first}.${serviceName}`), isBelow: true };
  }
  return unresolved('no ordinal', `${set.name}-${first + most - 1}.${serviceName}`);
}

/** A pod's own name matters to others only if it is advertised: the pod itself has it in /etc/hosts. */
const isUsedByOthers = ({ isHost, isOwn, in: { key, text: all }, written }: PodName): boolean =>
  isHost && (!isOwn || /advertis/i.test(`${key} ${all.length < 200 ? all : ''}`)) && !/\$/.test(written);

/**
 * `db-0.db` and `db-0.db.shop.svc.cluster.local`, but neither `db-0.example.com` nor a file `db-0.log`. Without the
 * namespace, `db-0.db.svc` is looked up as the Service db-0 in the namespace db (coredns, kubernetes/parse.go).
 */
function isInCluster({ domain: [service, namespace, svc], isHost }: PodName, serviceName: string): boolean {
  if (svc !== undefined) return svc === 'svc' || (namespace === 'svc' && service === serviceName);
  return service === serviceName || (namespace === undefined && isHost && !LOCAL_DOMAINS.includes(service));
}

const LOCAL_DOMAINS = [
  'local',
  'localhost',
  'localdomain',
  'internal',
  'lan',
  'home',
  'test',
  'example',
  'com',
  'net',
  'org',
  'io',
  'dev',
];

/**
 * Whether a name resolves in another way: by a Service for a single pod, by endpoints that are written by hand, by
 * /etc/hosts, or by a search domain.
 */
function isKnownOtherwise(
  name: string,
  { namespace }: ManifestObject<StatefulSet>,
  { set, manifests }: SetContext,
): boolean {
  const { hostAliases = [], dnsConfig } = set.object.spec.template.spec;
  const service = nearby(manifests, namespace).services.find((candidate) => candidate.name === name);
  const hasOwnEndpoints = Object.keys(service?.object.spec.selector ?? {}).length === 0;
  if (service !== undefined && (hasOwnEndpoints || /-\d+$/.test(name))) return true;
  if (hostAliases.some(({ hostnames }) => hostnames?.includes(name))) return true;
  return (dnsConfig?.searches ?? []).length > 0;
}

/** Whether this is the headless Service that serviceName should name: network/governing-service reports it. */
function isServiceNameWrong(service: string, set: ManifestObject<StatefulSet>, { manifests }: SetContext): boolean {
  const headless = nearby(manifests, set.namespace).services.filter(
    ({ object: { spec } }) => spec.clusterIP === 'None',
  );
  const names = headless.map(({ name }) => name);
  return names.includes(service) && !names.includes(set.object.spec.serviceName ?? '');
}

const hasNamespace = ({ raw }: ManifestObject<StatefulSet>): boolean => Boolean(metadataOf(raw).namespace);

const SERVICE_HOST =
  /(?::\/\/|@)([a-z][a-z0-9-]*)(?=[.:/\s"']|$)|(?<![\w.-])([a-z][a-z0-9-]*)(?=(?:\.[a-z0-9-]+)?\.svc\b|:\d)/g;

/** The name of a Service among the files, used as a host. */
function serviceNameIn(
  all: readonly PodText[],
  { set, manifests }: SetContext,
): Pick<PodName, 'written' | 'in'> | undefined {
  const services = new Set(nearby(manifests, set.namespace).services.map(({ name }) => name));
  for (const text of all) {
    const hosts = [...text.text.matchAll(SERVICE_HOST)].map(([, url, plain]) => url ?? plain);
    const found = hosts.find((name) => services.has(name));
    if (found !== undefined) return { written: found, in: text };
  }
  return undefined;
}

/** A setting with the hosts at which a member looks for the others. Its hosts need no port. */
const SEEDS = /(?:seeds?(?:[._-]hosts)?|unicast[._]hosts|join|peers|cluster[._-]hosts)["']?[=: ] *([^\n]{1,500})/gi;

/** The first labels of the hosts in a text. */
export const hostsIn = ({ key, text }: PodText): string[] => [
  ...[...text.matchAll(SERVICE_HOST)].map(([, url, plain]) => url ?? plain),
  ...[...`${key}=${text}`.matchAll(SEEDS)].flatMap(([, list]) =>
    list.split(',').flatMap((host) => /^[\s"'[]*([a-z][a-z0-9-]*)/.exec(host)?.[1] ?? []),
  ),
];

function ownServiceIn(all: readonly PodText[], { set, manifests }: SetContext): string | undefined {
  if (set.object.spec.replicas < 2) return undefined;
  const hosts = new Set(all.flatMap(hostsIn));
  const used = servicesSelecting(set, manifests).filter(({ name }) => hosts.has(name));
  return (used.find(({ object: { spec } }) => spec.publishNotReadyAddresses) ?? used.at(0))?.name;
}
