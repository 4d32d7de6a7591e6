/** A StatefulDatabase admits only the clients that it lists. These properties list those that the old pods admit. */
import { typed } from '../../manifest/api/typed';
import type {
  ContainerPort,
  LabelSelector,
  NetworkPolicyPeer,
  NetworkPolicyRule,
  NetworkPolicySpec,
} from '../../manifest/api/types';
import { selects } from '../../manifest/selector';
import { podLabels } from '../../manifest/workloads';
import { call, CHART, type Code, commented, type Props, unlessEmpty, type Value } from '../program/code';
import { portNumber } from '../program/patches';
import type { ChartWorkload } from '../release/chart-workload';
import { containerPorts, serviceSpec } from '../release/fields';
import { selectsPodsOf } from '../release/labels';

const EVERYBODY: readonly NetworkPolicyPeer[] = [
  { namespaceSelector: {} },
  { ipBlock: { cidr: '0.0.0.0/0' } },
  { ipBlock: { cidr: '::/0' } },
];

type Direction = 'Ingress' | 'Egress';

/** Undefined if the policy does not restrict that direction. */
export function rulesOf(spec: NetworkPolicySpec, direction: Direction): readonly NetworkPolicyRule[] | undefined {
  const rules = (direction === 'Ingress' ? spec.ingress : spec.egress) ?? [];
  return (spec.policyTypes?.includes(direction) ?? (direction === 'Ingress' || rules.length > 0)) ? rules : undefined;
}

/** The rules of all policies for a pod with these labels. Undefined if none restricts that direction. */
function rulesFor(
  { objects, set }: ChartWorkload,
  direction: Direction,
  labels = podLabels(set.raw),
): NetworkPolicyRule[] | undefined {
  const lists = objects
    .filter(({ kind }) => kind === 'NetworkPolicy')
    .map(({ raw }) => typed(raw, 'NetworkPolicy').spec ?? {})
    .map((spec) => (selects(spec.podSelector ?? {}, labels) ? rulesOf(spec, direction) : undefined))
    .filter((rules) => rules !== undefined);
  return lists.length === 0 ? undefined : lists.flat();
}

const hasPort = ({ ports = [] }: NetworkPolicyRule, { name, containerPort }: ContainerPort): boolean =>
  ports.length === 0 ||
  ports.some(
    ({ protocol = 'TCP', port = containerPort, endPort = Number(port) }) =>
      protocol === 'TCP' && (port === name || (Number(port) <= containerPort && containerPort <= endPort)),
  );

const isForMetrics = ({ name = '' }: ContainerPort): boolean => name.includes('metrics');

/** The ports behind a Service with an address. Headless Services also have the ports between the servers. */
function clientPorts({ objects, pod, set }: ChartWorkload): ContainerPort[] {
  const ports = containerPorts(pod).filter((port) => !isForMetrics(port));
  const targets = objects
    .filter((object) => selectsPodsOf(object, set.raw) && serviceSpec(object.raw).clusterIP !== 'None')
    .flatMap(({ raw }) => serviceSpec(raw).ports ?? [])
    .map(({ port, targetPort = port }) => portNumber({ ports }, targetPort));
  const served = ports.filter(({ containerPort }) => targets.includes(containerPort));
  return served.length > 0 ? served : ports;
}

/** Undefined if a server admits everybody at one of its ports. */
function peersAt(
  servers: readonly ChartWorkload[],
  portsOf: (server: ChartWorkload) => ContainerPort[],
): NetworkPolicyPeer[] | undefined {
  const rules = servers.flatMap((server) =>
    (rulesFor(server, 'Ingress') ?? [{}]).filter((rule) => portsOf(server).some((port) => hasPort(rule, port))),
  );
  if (rules.some(({ from = [] }) => from.length === 0)) return undefined;
  return [...new Map(rules.flatMap(({ from }) => from!).map((peer) => [JSON.stringify(peer), peer])).values()];
}

const selection = ({ matchLabels, matchExpressions = [] }: LabelSelector): Props => ({
  labels: unlessEmpty(matchLabels),
  expressions: unlessEmpty(
    matchExpressions.map(({ key, operator, values }) =>
      call(`kplus.LabelExpression.${operator.replace(/^./, (first) => first.toLowerCase())}`, key, values),
    ),
  ),
});

function peerCode({ ipBlock, namespaceSelector, podSelector }: NetworkPolicyPeer, id: string): Code {
  if (ipBlock) {
    const family = ipBlock.cidr.includes(':') ? 'ipv6' : 'ipv4';
    return call(`kplus.NetworkPolicyIpBlock.${family}`, CHART, id, ipBlock.cidr, ipBlock.except);
  }
  const choose = (kind: string, own: string, props: Props): Code =>
    unlessEmpty(props) ? call(`kplus.${kind}.select`, CHART, own, props) : call(`kplus.${kind}.all`, CHART, own);
  if (podSelector === undefined) return choose('Namespaces', id, selection(namespaceSelector ?? {}));
  const namespaces = namespaceSelector && choose('Namespaces', `${id}-namespaces`, selection(namespaceSelector));
  return choose('Pods', id, { ...selection(podSelector), namespaces });
}

function peerList(peers: readonly NetworkPolicyPeer[] | undefined, id: string, advice: string): Value {
  const list = (peers ?? EVERYBODY).map((peer, index) => peerCode(peer, `${id}-${index + 1}`));
  return commented(peers ? 'As the old NetworkPolicies admit them.' : `Everybody, as before. ${advice}`, list);
}

/** The servers may have to reach the API server, and so does a Job, which has none of their labels. */
const isEgressDenied = (server: ChartWorkload): boolean =>
  [rulesFor(server, 'Egress'), rulesFor(server, 'Egress', {})].some(
    (rules) => rules?.every(({ to = [], ports = [] }) => to.length + ports.length > 0) ?? false,
  );

/** Whether the policies of the input let the pods of this set reach each other, whatever their labels are. */
export const isUnrestricted = (server: ChartWorkload): boolean =>
  peersAt([server], clientPorts) === undefined && !isEgressDenied(server);

export function clientProps(servers: readonly ChartWorkload[], primary: ChartWorkload, hasMetrics: boolean): Props {
  if (rulesFor(primary, 'Ingress') === undefined) {
    const words =
      'no NetworkPolicy of the input selects the servers, so the program admits everybody. If the cluster has ' +
      'such a policy, add it to the input, or list its peers in clients';
    primary.ledger.note(primary.set, 'clients', 'open', words);
  }
  const metricsPorts = (server: ChartWorkload): ContainerPort[] =>
    unlessEmpty(containerPorts(server.pod).filter(isForMetrics)) ?? clientPorts(server);
  return {
    clients: peerList(peersAt(servers, clientPorts), 'client', 'List only your applications.'),
    metricsClients: hasMetrics
      ? peerList(peersAt(servers, metricsPorts), 'collector', 'List only the namespace of Prometheus.')
      : undefined,
    defaultDeny: commented(
      'The old NetworkPolicies restrict egress. This also restricts that of the workloads that you connect.',
      isEgressDenied(primary) || undefined,
    ),
  };
}
