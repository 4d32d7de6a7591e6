/**
 * Finds the NetworkPolicy that stops a connection. Whatever the files do not decide, such as the pods in a block of
 * addresses, counts as allowed. https://kubernetes.io/docs/concepts/services-networking/network-policies/
 */
import { podSpec } from '../manifest/workloads';
import type { PodTemplate } from './pod-groups';
import { typed } from '../manifest/api/typed';
import type { NetworkPolicyPeer, NetworkPolicyPort, NetworkPolicySpec } from '../manifest/api/types';
import { labelsOf, metadataOf } from '../manifest/metadata';
import { nearby, ofKind } from '../manifest/nearby';
import type { Manifests, WrittenObject } from '../manifest/objects';
import { perObject } from '../manifest/per-object';
import { restrictSelector, selects } from '../manifest/selector';
import { selectorIndex } from '../manifest/selector-index';

export type Port = number | string;
type Direction = 'ingress' | 'egress';

export interface Block {
  /** The policies that select the pod. None of them allows the connection. */
  readonly policies: readonly WrittenObject[];
  readonly direction: Direction;
}

interface Rule {
  readonly peers: readonly NetworkPolicyPeer[];
  readonly ports: readonly NetworkPolicyPort[];
}

const DNS_PORTS = [53, 5353, 'dns', 'dns-tcp'];
/** The ports of the API server in managed clusters, kubeadm, minikube and MicroK8s. */
const API_PORTS = [443, 6443, 8443, 16443, 'https'];
const NAMESPACE_NAME = 'kubernetes.io/metadata.name';

const networkPolicies = ofKind('networking.k8s.io/v1 NetworkPolicy');
const namespaces = ofKind('v1 Namespace');

/** Whether an object is a network policy of Cilium, Calico or an administrator. */
export const isPolicyOfPlugin = ({ apiVersion, kind }: WrittenObject): boolean =>
  kind.endsWith('NetworkPolicy') && apiVersion !== 'networking.k8s.io/v1';

/** False also beside the policy of a plugin, which can allow more. */
export const canBlockTraffic = perObject(
  (manifests: Manifests): boolean => networkPolicies(manifests).length > 0 && !manifests.others.some(isPolicyOfPlugin),
);

const policySpec = ({ raw }: WrittenObject): NetworkPolicySpec => typed(raw.spec, 'NetworkPolicySpec');

const policyIndex = perObject((near: Manifests) =>
  selectorIndex(networkPolicies(near), (policy) => policySpec(policy).podSelector ?? {}),
);

/** Without policyTypes, a policy is about ingress, and egress if it has such rules (networking/v1/defaults.go). */
function restricts(policy: WrittenObject, direction: Direction): boolean {
  const { policyTypes = [], egress = [] } = policySpec(policy);
  if (policyTypes.length > 0) return policyTypes.some((type) => type.toLowerCase() === direction);
  return direction === 'ingress' || egress.length > 0;
}

function findBlock(
  pod: PodTemplate,
  direction: Direction,
  manifests: Manifests,
  allows: (rule: Rule) => boolean,
): Block | undefined {
  const selecting = policyIndex(nearby(manifests, pod.written.namespace))(pod.labels);
  const policies = selecting.filter((policy) => restricts(policy, direction));
  if (policies.length === 0) return undefined;
  const rules = policies.flatMap((policy) => policySpec(policy)[direction] ?? []);
  const isAllowed = rules.some(({ from = [], to = [], ports = [] }) =>
    allows({ peers: direction === 'ingress' ? from : to, ports }),
  );
  return isAllowed ? undefined : { policies, direction };
}

function covers({ port, endPort }: NetworkPolicyPort, wanted: Port): boolean {
  if (port === undefined || port === wanted) return true;
  if (typeof port !== 'number' || endPort === undefined || typeof wanted !== 'number') return false;
  return port <= wanted && wanted <= endPort;
}

/** Whether a rule opens one of the ports. Without any, they are not known. */
function opens({ ports }: Rule, wanted: readonly Port[], protocols: readonly string[] = ['TCP']): boolean {
  if (ports.length === 0 || wanted.length === 0) return true;
  return ports.some(
    (entry) => protocols.includes(entry.protocol || 'TCP') && wanted.some((port) => covers(entry, port)),
  );
}

const hasPeer = ({ peers }: Rule, matches: (peer: NetworkPolicyPeer) => boolean): boolean =>
  peers.length === 0 || peers.some(matches);

const isAddressBlock = (peer: NetworkPolicyPeer): boolean => peer.ipBlock !== undefined;

/** An object without a namespace can be applied to any. */
const namesNamespace = ({ raw }: WrittenObject): boolean => metadataOf(raw).namespace !== undefined;

/** @param selected the pod that the policy selects */
function maySelect(peer: NetworkPolicyPeer, other: PodTemplate, selected: PodTemplate, manifests: Manifests): boolean {
  if (isAddressBlock(peer)) return true;
  if (!selects(peer.podSelector ?? {}, other.labels)) return false;
  if (!namesNamespace(other.written)) return true;
  const { namespace } = other.written;
  const selector = peer.namespaceSelector;
  if (selector === undefined) return namespace === selected.written.namespace || !namesNamespace(selected.written);
  const given = namespaces(manifests).find(({ name }) => name === namespace);
  const labels = { ...labelsOf(given?.raw), [NAMESPACE_NAME]: namespace };
  // Other tools add labels to a Namespace.
  const decidable = restrictSelector(selector, (key) => Object.hasOwn(labels, key));
  return selects(decidable, labels);
}

/** Undefined if at least one of the ports is open. */
export function blockBetween(
  from: PodTemplate,
  to: PodTemplate,
  ports: readonly Port[],
  manifests: Manifests,
): Block | undefined {
  const protocols = [
    'TCP',
    ...podSpec(to.written.raw)
      .containers.flatMap((container) => container.ports ?? [])
      .flatMap(({ protocol }) => protocol ?? []),
  ];
  const blockAt = (pod: PodTemplate, direction: Direction, other: PodTemplate) =>
    findBlock(
      pod,
      direction,
      manifests,
      (rule) => opens(rule, ports, protocols) && hasPeer(rule, (peer) => maySelect(peer, other, pod, manifests)),
    );
  return blockAt(from, 'egress', to) ?? blockAt(to, 'ingress', from);
}

export function blockToDns(pod: PodTemplate, manifests: Manifests): Block | undefined {
  const isElsewhere = (peer: NetworkPolicyPeer) => isAddressBlock(peer) || peer.namespaceSelector !== undefined;
  // Resolvers ask over UDP, unless the pod has this option (resolv.conf(5)).
  const protocol = podSpec(pod.written.raw).dnsConfig?.options?.some(({ name }) => name === 'use-vc') ? 'TCP' : 'UDP';
  return findBlock(
    pod,
    'egress',
    manifests,
    (rule) => opens(rule, DNS_PORTS, [protocol]) && hasPeer(rule, isElsewhere),
  );
}

/** The API server is outside of the pod network. Only some plugins let a selector name its pods. */
export function blockToApiServer(pod: PodTemplate, manifests: Manifests): Block | undefined {
  const mayBeApiServer = (peer: NetworkPolicyPeer) =>
    isAddressBlock(peer) || JSON.stringify(peer).includes('apiserver');
  return findBlock(pod, 'egress', manifests, (rule) => opens(rule, API_PORTS) && hasPeer(rule, mayBeApiServer));
}

/** For an address that is not known: a block if the pod reaches nothing but DNS and the servers. */
export function blockToOthers(pod: PodTemplate, servers: PodTemplate, manifests: Manifests): Block | undefined {
  const isOther = ({ podSelector = {} }: NetworkPolicyPeer) =>
    selects(podSelector, {}) || !selects(podSelector, servers.labels);
  return findBlock(pod, 'egress', manifests, (rule) => !isOnlyDns(rule) && hasPeer(rule, isOther));
}

/** The policies that leave a pod no address outside of the cluster. */
export function blockToOutside(pod: PodTemplate, manifests: Manifests): Block | undefined {
  const isAddress = ({ ipBlock }: NetworkPolicyPeer) => ipBlock !== undefined;
  return findBlock(pod, 'egress', manifests, (rule) => !isOnlyDns(rule) && hasPeer(rule, isAddress));
}

const isOnlyDns = ({ ports }: Rule): boolean =>
  ports.length > 0 && ports.every(({ port }) => port !== undefined && DNS_PORTS.includes(port));
