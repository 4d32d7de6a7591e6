/** The clients of Services in one version of the cluster: workloads, Ingresses, routes, and releases with values. */
import { typed } from '../../manifest/api/typed';
import type { Container } from '../../manifest/api/types';
import { unique } from '../../manifest/grouped';
import { allStrings, fieldAt } from '../../manifest/json';
import { NO_OBJECTS } from '../../manifest/nearby';
import type { WrittenObject } from '../../manifest/objects';
import { serviceSelects } from '../../manifest/selector';
import { declaredReplicas, podSpec, WORKLOAD_KINDS } from '../../manifest/workloads';
import { type Address, addressesIn } from '../../prove/rules/connections';
import { addressesOf, type Network, networkOf } from '../../prove/rules/routes';
import { valuesOf } from '../../subject/names/configs';
import { readTemplate } from '../../subject/pod-groups';
import type { Port } from '../../subject/traffic';
import { findResult } from '../apply/neighbours';
import { configReferences, isKeyRead } from '../../subject/names/references';
import { afterPruning } from '../changes/pod-change';
import type { Surroundings } from '../changes/surroundings';
import type { ClusterState } from '../live';
import { onlyVersion } from '../units/other-units';

const ROUTE_KINDS = ['HTTPRoute', 'GRPCRoute', 'TCPRoute', 'TLSRoute', 'UDPRoute'];
export const CLIENT_KINDS: readonly string[] = [...WORKLOAD_KINDS, 'Ingress', ...ROUTE_KINDS, 'HelmRelease'];
const POLICY_KINDS = ['NetworkPolicy', 'CiliumNetworkPolicy'];
const CLUSTER_POLICY_KINDS = ['CiliumClusterwideNetworkPolicy', 'GlobalNetworkPolicy', 'AdminNetworkPolicy'];

export interface ClusterNetwork extends Network, Pick<ClusterState, 'mentioning'> {}

export function clusterNetwork(version: 'before' | 'after', surroundings: Surroundings): ClusterNetwork {
  const { live, results } = surroundings;
  const { find, sourcesOf } = live[version];
  const own = version === 'before' ? surroundings.before : afterPruning(surroundings);
  // A namesake of one of the unit's objects belongs to another cluster, such as a second overlay.
  const isInCluster = (object: WrittenObject): boolean => {
    const { kind, namespace, name } = object;
    return findResult(results, kind, namespace, name) === undefined || find(kind, namespace, name) === object;
  };
  const mentioning: ClusterState['mentioning'] = (...query) => live[version].mentioning(...query).filter(isInCluster);
  return {
    find,
    mentioning,
    makerOf: (namespace, secret) => onlyVersion(sourcesOf('Secret', namespace, secret).filter(isInCluster)),
    selected(namespace, selector) {
      const inUnit = networkOf(own).selected(namespace, selector);
      if (inUnit.length > 0) return inUnit;
      const others = mentioning(WORKLOAD_KINDS, namespace, Object.values(selector)[0]).map(readTemplate);
      return others.filter(({ labels }) => serviceSelects(selector, labels));
    },
    policies(namespaces) {
      const policies = unique(namespaces).flatMap((namespace) => mentioning(POLICY_KINDS, namespace, ''));
      if (policies.length === 0) return NO_OBJECTS;
      const labelled = namespaces.flatMap((name) => find('Namespace', '', name) ?? []);
      return { ...NO_OBJECTS, others: [...policies, ...labelled, ...mentioning(CLUSTER_POLICY_KINDS, undefined, '')] };
    },
  };
}

export interface Destination extends Omit<Address, 'port'> {
  readonly port?: Port;
  /** Present for a command or a variable. */
  readonly container?: Container;
  /** A file or the values of a chart can name a host that the program never connects to. */
  readonly isInFile?: true;
}

export function destinationsOf(client: WrittenObject, network: Network): Destination[] {
  const { kind, namespace, raw } = client;
  if (kind === 'Ingress' || ROUTE_KINDS.includes(kind)) return backendsOf(client);
  if (kind === 'HelmRelease') return inFile('its values', JSON.stringify(fieldAt(raw, ['spec', 'values']) ?? ''));
  if (declaredReplicas(raw) === 0) return [];
  const volumes = configReferences(podSpec(raw)).filter((reference) => reference.kind === 'ConfigMap');
  const inFiles = volumes.flatMap((reference) => {
    const config = network.find('ConfigMap', namespace, reference.name);
    const files = config === undefined ? [] : [...valuesOf(config)];
    // A database lists the names of its certificate there, and connects to none of them.
    const read = files.filter(([key]) => key !== 'certificate-names' && isKeyRead(key, [reference]));
    return read.flatMap(([key, text]) => inFile(key, text));
  });
  const addresses = addressesOf(client, network);
  return [...addresses, ...inFiles.filter(({ host }) => !addresses.some((address) => address.host === host))];
}

function inFile(key: string, text: string): Destination[] {
  const addresses = addressesIn({ key: '', text: text.replace(/^[ \t]*#.*/gm, '') });
  return addresses.map((address) => ({ ...address, key, isInFile: true }));
}

function backendsOf({ kind, namespace, raw }: WrittenObject): Destination[] {
  if (kind !== 'Ingress') {
    const backends = (typed(raw.spec, 'RouteSpec').rules ?? []).flatMap(({ backendRefs = [] }) => backendRefs);
    return backends
      .filter((each) => (each.kind ?? 'Service') === 'Service')
      .map((each) => ({ host: `${each.name}.${each.namespace ?? namespace}.svc`, port: each.port, key: '' }));
  }
  const { defaultBackend, rules = [] } = typed(raw.spec, 'IngressSpec');
  const backends = rules.flatMap(({ http }) => http?.paths ?? []).map(({ backend }) => backend);
  const services = [defaultBackend, ...backends].flatMap((backend) => backend?.service ?? []);
  // The controller of AWS takes that port for the name of an action.
  return services
    .filter(({ port }) => port?.name !== 'use-annotation')
    .map(({ name, port }) => ({ host: `${name}.${namespace}.svc`, port: port?.name ?? port?.number, key: '' }));
}

/** At least the clients that name a Service, themselves or in a ConfigMap. */
export function possibleClients({ name }: WrittenObject, { mentioning }: ClusterNetwork): WrittenObject[] {
  const configs = mentioning(['ConfigMap'], undefined, name).filter(({ raw }) =>
    allStrings(raw.data).some((text) => text.includes(name)),
  );
  const readers = configs.flatMap((config) => mentioning(WORKLOAD_KINDS, config.namespace, config.name));
  return [...mentioning(CLIENT_KINDS, undefined, name), ...readers];
}
