/** Follows a connection from a client through the name, port and selector of a Service and the policies to its pods. */
import { type Address, addressesUsed, type Text } from './connections';
import { makerOfSecret, templatedValues } from './made-secrets';
import { commandLine } from '../../images/container';
import { typed } from '../../manifest/api/typed';
import type { Container, ServiceSpec, StringMap } from '../../manifest/api/types';
import { nearby } from '../../manifest/nearby';
import type { Manifests, WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { serviceSelector } from '../../manifest/selector';
import { labelIndex } from '../../manifest/selector-index';
import { allContainers, containersInStartOrder, podSpec } from '../../manifest/workloads';
import { valuesOf } from '../../subject/names/configs';
import { type PodTemplate, podTemplates } from '../../subject/pod-groups';
import { type Block, blockBetween, blockToDns, canBlockTraffic, type Port } from '../../subject/traffic';

/**
 * The objects that decide where a connection leads: the objects of a unit, or the objects of a cluster before or after
 * a merge.
 */
export interface Network {
  readonly find: (kind: string, namespace: string, name: string) => WrittenObject | undefined;
  /** The object of which an operator makes this Secret. */
  readonly makerOf: (namespace: string, secret: string) => WrittenObject | undefined;
  readonly selected: (namespace: string, selector: StringMap) => readonly PodTemplate[];
  /** At least the policies of these namespaces. */
  readonly policies: (namespaces: readonly string[]) => Manifests;
}

const podsByLabels = perObject((near: Manifests) => labelIndex(podTemplates(near), ({ labels }) => labels));

export const networkOf = perObject((manifests: Manifests): Network => {
  const objects = Map.groupBy(
    [...manifests.services, ...manifests.others],
    ({ kind, namespace, name }) => `${kind} ${namespace} ${name}`,
  );
  return {
    find: (kind, namespace, name) => objects.get(`${kind} ${namespace} ${name}`)?.[0],
    makerOf: (namespace, secret) => makerOfSecret(manifests, namespace, secret),
    selected: (namespace, selector) => podsByLabels(nearby(manifests, namespace))(serviceSelector(selector)),
    policies: () => manifests,
  };
});

export interface UsedAddress extends Address {
  readonly container: Container;
}

/** The hosts in the commands and variables of a workload. */
export function addressesOf({ raw, namespace }: WrittenObject, { find, makerOf }: Network): UsedAddress[] {
  const valuesIn = (kind: string, name: string | undefined): [string, string][] => {
    if (name === undefined) return [];
    const config = find(kind, namespace, name);
    if (config !== undefined) return [...valuesOf(config)];
    const maker = kind === 'Secret' ? makerOf(namespace, name) : undefined;
    return maker === undefined ? [] : templatedValues(maker);
  };
  return containersInStartOrder(podSpec(raw)).flatMap((container) => {
    const { env = [], envFrom = [] } = container;
    const variables = new Map(
      envFrom.flatMap(({ configMapRef, secretRef }) => [
        ...valuesIn('ConfigMap', configMapRef?.name),
        ...valuesIn('Secret', secretRef?.name),
      ]),
    );
    for (const { name, value, valueFrom = {} } of env) {
      const reference = valueFrom.secretKeyRef ?? valueFrom.configMapKeyRef;
      const values = new Map(valuesIn(valueFrom.secretKeyRef ? 'Secret' : 'ConfigMap', reference?.name));
      variables.set(name, value || (values.get(reference?.key ?? '') ?? ''));
    }
    const texts = [...variables].map(([key, text]): Text => ({ key, text }));
    const addresses = addressesUsed([{ key: '', text: commandLine(container) }, ...texts]);
    return addresses.map((address) => ({ ...address, container }));
  });
}

export const serviceSpec = (service: WrittenObject | undefined): ServiceSpec => typed(service?.raw.spec, 'ServiceSpec');

/** The Service of `db`, `db.shop.svc` or `db-0.db`, as seen from a namespace. An alias is followed once. */
export function serviceAt(host: string, namespace: string, { find }: Network): WrittenObject | undefined {
  const named = ([name, inNamespace = namespace, zone = 'svc']: readonly string[]) =>
    name && zone === 'svc' ? find('Service', inNamespace, name) : undefined;
  const lookUp = (labels: readonly string[]) =>
    named(labels) ?? (/-\d+$/.test(labels[0]) ? named(labels.slice(1)) : undefined);
  const service = lookUp(host.split('.'));
  return lookUp((serviceSpec(service).externalName ?? '').split('.')) ?? service;
}

/** Labels that pods get when they run: the controller's, and the role that Patroni or a script writes. */
const RUNTIME_LABEL = /(?:^|\/)(?:pod-name|pod-index)$|^cdk8s-stateful\/role$/;

export interface Route {
  readonly servers: readonly PodTemplate[];
  /** The ports of the pods, by number and by name. Empty if they are not known. */
  readonly ports: readonly Port[];
  /** The step that leads nowhere. */
  readonly brokenAt?: 'port' | 'selector' | 'targetPort';
}

/** @param port without it, any port of the Service will do, except that for metrics */
export function routeOf(service: WrittenObject, port: Port | undefined, network: Network): Route {
  const { selector = {}, ports = [], clusterIP, type } = serviceSpec(service);
  if (type === 'ExternalName') return { servers: [], ports: [] };
  const used = ports.filter((each) =>
    port === undefined ? each.name !== 'metrics' : each.port === port || each.name === port,
  );
  // The name of a headless Service leads straight to the pods, on any port.
  const isDirect = clusterIP === 'None' && typeof port === 'number';
  if (port !== undefined && used.length === 0 && !isDirect) return { servers: [], ports: [], brokenAt: 'port' };
  const labels = Object.entries(selector).filter(([key]) => !RUNTIME_LABEL.test(key));
  // Without a selector, something else writes the endpoints.
  if (labels.length === 0) return { servers: [], ports: [] };
  const servers = network.selected(service.namespace, Object.fromEntries(labels));
  if (servers.length === 0) return { servers, ports: [], brokenAt: 'selector' };
  const targets = isDirect ? [port] : used.map((each) => each.targetPort || each.port);
  const declared = servers.flatMap(({ rawSpec }) => allContainers(rawSpec)).flatMap((each) => each.ports ?? []);
  const reached = targets.flatMap((target): Port[] => {
    const same = declared.find(({ name, containerPort }) => name === target || containerPort === target);
    return same?.name === undefined ? [target] : [same.containerPort, same.name];
  });
  const isOpen = clusterIP === 'None' || reached.length === 0 || reached.some((each) => typeof each === 'number');
  return { servers, ports: reached, brokenAt: isOpen ? undefined : 'targetPort' };
}

/** Undefined if the client can look the Service up, and reach one of its pods. */
export function blockOn({ servers, ports }: Route, client: PodTemplate, network: Network): Block | undefined {
  const { written, rawSpec } = client;
  // Most plugins apply no policy to the network of the node. Traffic between members has a rule of its own.
  if (servers.length === 0 || rawSpec.hostNetwork || servers.some((server) => isSameWorkload(server, client)))
    return undefined;
  const policies = network.policies([written.namespace, servers[0].written.namespace]);
  if (!canBlockTraffic(policies)) return undefined;
  const blocks = servers.map((server) => blockBetween(client, server, ports, policies));
  return blocks.includes(undefined) ? blockToDns(client, policies) : blocks[0];
}

export const isSameWorkload = (a: PodTemplate, b: PodTemplate): boolean =>
  a.title === b.title && a.written.namespace === b.written.namespace;
