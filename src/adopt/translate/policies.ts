/** The NetworkPolicies that the new pods need. */
import { apiObject, type ProgramPart } from './workload';
import { typed } from '../../manifest/api/typed';
import type { ContainerPort, NetworkPolicyPeer, NetworkPolicyRule, NetworkPolicySpec } from '../../manifest/api/types';
import { isObject, type Json, type JsonObject } from '../../manifest/json';
import { objectName } from '../../manifest/metadata';
import { selects } from '../../manifest/selector';
import { podLabels, podSpec, setSpec } from '../../manifest/workloads';
import type { Statement } from '../program/code';
import { unlessEmpty } from '../program/code';
import { containerPorts } from '../release/fields';
import { isOwnerKey } from '../release/owner';
import { without } from '../release/plain';
import type { Release } from '../release/release';

/**
 * Some charts select their pods by the labels of Helm. The new pods lack these labels, so they would be open to
 * everybody, or closed to everybody in a namespace that denies by default. The program has such a policy without them.
 */
export function keptPolicies({ objects, sets, ledger }: Release): ProgramPart {
  const taken = objects.filter(({ kind, raw }) => {
    if (kind !== 'NetworkPolicy') return false;
    const selector = typed(raw, 'NetworkPolicy').spec?.podSelector ?? {};
    return (
      sets.some((set) => selects(selector, podLabels(set.raw))) &&
      Object.keys(selector.matchLabels ?? {}).some(isOwnerKey)
    );
  });
  const statements = taken.map((policy) => {
    ledger.mark(policy, ['spec', 'podSelector'], 'replaced', 'it selects the new pods, which lack the labels of Helm');
    return apiObject({ ...policy.raw, spec: withoutOwnerLabels(policy.raw.spec) });
  });
  return { statements, taken };
}

/** Only in selectors that have other labels, too: an empty one would select all pods. */
function withoutOwnerLabels(value: Json | undefined, field = ''): Json | undefined {
  if (Array.isArray(value)) return value.map((item) => withoutOwnerLabels(item)!);
  if (!isObject(value)) return value;
  if (field === 'matchLabels') return unlessEmpty(without(value, Object.keys(value).filter(isOwnerKey))) ?? value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, withoutOwnerLabels(item, key)]));
}

export const MEMBERS_SUFFIX = '-members';

/** The ports at which the servers of a set talk to each other. */
export const memberPorts = (set: JsonObject): ContainerPort[] =>
  containerPorts(podSpec(set)).filter(({ name }) => name !== 'metrics');

const DNS = [
  { port: 53, protocol: 'UDP' },
  { port: 53, protocol: 'TCP' },
];

function hasPort({ ports = [] }: NetworkPolicyRule, wanted: ContainerPort): boolean {
  if (ports.length === 0) return true;
  return ports.some(({ protocol = 'TCP', port, endPort = 0 }) => {
    if (protocol !== (wanted.protocol ?? 'TCP')) return false;
    if (port === undefined || port === wanted.containerPort || port === wanted.name) return true;
    return typeof port === 'number' && port <= wanted.containerPort && wanted.containerPort <= endPort;
  });
}

/** The rules of all policies for a direction. Undefined if no policy restricts it. */
function restrictingRules(
  specs: readonly NetworkPolicySpec[],
  type: 'Ingress' | 'Egress',
): NetworkPolicyRule[] | undefined {
  const restricting = specs.filter(
    ({ policyTypes, egress = [] }) => policyTypes?.includes(type) ?? (type === 'Ingress' || egress.length > 0),
  );
  if (restricting.length === 0) return undefined;
  return restricting.flatMap(({ ingress = [], egress = [] }) => (type === 'Ingress' ? ingress : egress));
}

/**
 * The new standbys have the labels of the primary, whose policy may know only the old ones. Policies add up, so one
 * more opens the way between the servers. It names only a direction that is restricted already: any other it would
 * begin to restrict.
 *
 * @param policies all that will be in the namespace
 * @param morePorts those that no container declares
 */
export function memberPolicy(
  set: JsonObject,
  policies: readonly JsonObject[],
  namespace: string,
  morePorts: readonly number[] = [],
): Statement[] {
  if ((setSpec(set).replicas ?? 1) < 2) return [];
  const labels = podLabels(set);
  const specs = policies
    .map((policy) => typed(policy, 'NetworkPolicy').spec ?? {})
    .filter((spec) => selects(spec.podSelector ?? {}, labels));
  const isMember = (peer: NetworkPolicyPeer): boolean =>
    peer.ipBlock === undefined &&
    selects(peer.podSelector ?? {}, labels) &&
    selects(peer.namespaceSelector ?? {}, { 'kubernetes.io/metadata.name': namespace });
  const egressRules = restrictingRules(specs, 'Egress');
  const wanted = [...memberPorts(set), ...morePorts.map((containerPort) => ({ containerPort }))];
  const podSelector = setSpec(set).selector ?? {};
  const opening = (rules: NetworkPolicyRule[] | undefined, peers: 'from' | 'to'): JsonObject[] => {
    if (rules === undefined) return [];
    const usable = rules.filter((rule) => !rule[peers]?.length || rule[peers].some(isMember));
    const closed = wanted.filter((port) => !usable.some((rule) => hasPort(rule, port)));
    const numbers = [...new Set(closed.map(({ containerPort }) => containerPort))];
    return closed.length === 0 ? [] : [{ [peers]: [{ podSelector }], ports: numbers.map((port) => ({ port })) }];
  };
  const resolves = egressRules?.some((rule) => hasPort(rule, { containerPort: 53, protocol: 'UDP' })) ?? true;
  const ingress = opening(restrictingRules(specs, 'Ingress'), 'from');
  const egress = opening(egressRules, 'to');
  if (!resolves) egress.push({ ports: DNS });
  const directions = Object.entries({ Ingress: ingress, Egress: egress }).filter(([, rules]) => rules.length > 0);
  if (directions.length === 0) return [];
  const spec = {
    podSelector,
    policyTypes: directions.map(([type]) => type),
    ...Object.fromEntries(directions.map(([type, rules]) => [type.toLowerCase(), rules])),
  };
  const metadata = { name: objectName(set) + MEMBERS_SUFFIX };
  const comment = 'Without this policy, the new servers cannot reach each other.';
  return [{ ...apiObject({ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata, spec }), comment }];
}
