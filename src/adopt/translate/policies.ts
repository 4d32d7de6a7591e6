/** The NetworkPolicies that the new pods need. */
import { apiObject, nameOf, type Written } from './workload';
import { isObject, type Json, type JsonObject, type LabelSelector } from '../../manifest/objects';
import { selects } from '../../manifest/selector';
import { list, number, numberIf, object, podOf, texts } from '../../manifest/values';
import type { Statement } from '../program/code';
import { podLabelsOf } from '../release/labels';
import { isOfOwner, withoutOwner } from '../release/owner';
import type { Release } from '../release/release';

/**
 * Some charts select their pods by the labels of Helm. The new pods lack these labels, so they would be open to
 * everybody, or closed to everybody in a namespace that denies by default. The program has such a policy without them.
 */
export function keptPolicies({ objects, sets, account }: Release): Written {
  const taken = objects.filter(({ kind, raw }) => {
    const selector = object(object(raw, 'spec'), 'podSelector');
    return (
      kind === 'NetworkPolicy' &&
      sets.some((set) => selects(selector as LabelSelector, podLabelsOf(set.raw))) &&
      Object.keys(object(selector, 'matchLabels')).some(isOfOwner)
    );
  });
  const statements = taken.map((policy) => {
    account.mark(policy, ['spec', 'podSelector'], 'replaced', 'it selects the new pods, which lack the labels of Helm');
    return apiObject({ ...policy.raw, spec: withoutOwnerLabels(object(policy.raw, 'spec')) });
  });
  return { statements, taken };
}

/** Only in selectors that have other labels, too: an empty one would select all pods. */
function withoutOwnerLabels(value: Json | undefined, field = ''): Json | undefined {
  if (Array.isArray(value)) return value.map((item) => withoutOwnerLabels(item)!);
  if (!isObject(value)) return value;
  if (field === 'matchLabels') return Object.keys(withoutOwner(value)).length > 0 ? withoutOwner(value) : value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, withoutOwnerLabels(item, key)]));
}

export const MEMBERS_SUFFIX = '-members';

/** The ports at which the servers of a set talk to each other. */
export const memberPorts = (set: JsonObject): JsonObject[] =>
  list(podOf(set), 'containers')
    .flatMap((each) => list(each, 'ports'))
    .filter(({ name }) => name !== 'metrics');

const DNS = [
  { port: 53, protocol: 'UDP' },
  { port: 53, protocol: 'TCP' },
];

const hasPort = (rule: JsonObject, { name, containerPort, protocol = 'TCP' }: JsonObject): boolean =>
  list(rule, 'ports').length === 0 ||
  list(rule, 'ports').some(
    (each) =>
      (each.protocol ?? 'TCP') === protocol &&
      (each.port === undefined ||
        each.port === containerPort ||
        each.port === name ||
        (number(each, 'port') <= Number(containerPort) && Number(containerPort) <= number(each, 'endPort'))),
  );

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
  if ((numberIf(object(set, 'spec'), 'replicas') ?? 1) < 2) return [];
  const labels = podLabelsOf(set);
  const specs = policies
    .map((each) => object(each, 'spec'))
    .filter((spec) => selects(object(spec, 'podSelector') as LabelSelector, labels));
  const isMember = (peer: JsonObject): boolean =>
    peer.ipBlock === undefined &&
    selects(object(peer, 'podSelector') as LabelSelector, labels) &&
    selects(object(peer, 'namespaceSelector') as LabelSelector, { 'kubernetes.io/metadata.name': namespace });
  const rulesOf = (type: 'Ingress' | 'Egress'): JsonObject[] | undefined => {
    const field = type.toLowerCase();
    const restricting = specs.filter((spec) =>
      spec.policyTypes === undefined
        ? type === 'Ingress' || list(spec, field).length > 0
        : texts(spec, 'policyTypes').includes(type),
    );
    return restricting.length === 0 ? undefined : restricting.flatMap((spec) => list(spec, field));
  };
  const wanted = [...memberPorts(set), ...morePorts.map((containerPort) => ({ containerPort }))];
  const podSelector = object(object(set, 'spec'), 'selector');
  const opening = (rules: JsonObject[] | undefined, peers: 'from' | 'to'): JsonObject[] => {
    const usable = rules?.filter((rule) => list(rule, peers).length === 0 || list(rule, peers).some(isMember));
    const closed = usable === undefined ? [] : wanted.filter((port) => !usable.some((rule) => hasPort(rule, port)));
    const numbers = [...new Set(closed.map(({ containerPort }) => containerPort))];
    return closed.length === 0 ? [] : [{ [peers]: [{ podSelector }], ports: numbers.map((port) => ({ port })) }];
  };
  const resolves = rulesOf('Egress')?.some((rule) => hasPort(rule, { containerPort: 53, protocol: 'UDP' })) ?? true;
  const ingress = opening(rulesOf('Ingress'), 'from');
  const egress = [...opening(rulesOf('Egress'), 'to'), ...(resolves ? [] : [{ ports: DNS }])];
  const directions = Object.entries({ Ingress: ingress, Egress: egress }).filter(([, rules]) => rules.length > 0);
  if (directions.length === 0) return [];
  const spec = {
    podSelector,
    policyTypes: directions.map(([type]) => type),
    ...Object.fromEntries(directions.map(([type, rules]) => [type.toLowerCase(), rules])),
  };
  const metadata = { name: nameOf(set) + MEMBERS_SUFFIX };
  const comment = 'Without this policy, the new servers cannot reach each other.';
  return [{ ...apiObject({ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata, spec }), comment }];
}
