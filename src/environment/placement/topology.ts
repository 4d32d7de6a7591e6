/**
 * Scheduling rules between pods of a set: scheduler, plugins/interpodaffinity/filtering.go and
 * plugins/podtopologyspread.
 */
import { nodeMask } from './node-mask';
import { isSelected, mayRunOn, nodeTermsOf } from './node-selection';
import { affinitySelectsOwnPods, OwnPods, Selection, selectsOwnPods } from './own-pods';
import { CORDONED, toleratesNode } from './tolerations';
import type { Cluster, ClusterNode } from '..';
import { BY_NODE, BY_ZONE, type Spread } from '../../cluster/placement';
import type { NodeSelectorTerm, PodAffinityTerm, PodSpec, TopologySpreadConstraint } from '../../manifest/api/types';
import { selectorKeys } from '../../manifest/selector';
import { ZONE } from '../profile';

export interface Topology {
  /** Whether a node has all labels that the rules require. */
  readonly eligible: (node: ClusterNode) => boolean;
  readonly apart: number;
  readonly spread: readonly Spread[];
  /** For each spread, whether a node counts. Unlike its mask, this holds for any number of nodes. */
  readonly isCounted: readonly ((node: ClusterNode) => boolean)[];
}

export function topologyOf(own: OwnPods, nodes: readonly ClusterNode[], cluster: Cluster, notes: string[]): Topology {
  const { pod } = own;
  const affinities = requiredTerms(pod, 'podAffinity');
  const constraints = hardSpreads(pod);
  // A node without the topology label is rejected (satisfyPodAffinity; podtopologyspread/filtering.go:Filter).
  const keys = [...affinities, ...constraints].map(({ topologyKey }) => topologyKey);
  const eligible = (node: ClusterNode) => keys.every((key) => hasLabel(node, key));
  const usable = nodes.filter((node) => eligible(node) && mayRunOn(pod, node));
  for (const term of affinities) {
    notes.push(...notesOfAffinity(term, affinitySelectsOwnPods(term, own, cluster), usable));
  }
  let apart = 0;
  for (const term of requiredTerms(pod, 'podAntiAffinity')) {
    apart |= apartBy(term, affinitySelectsOwnPods(term, own, cluster), usable, notes);
  }
  const spread: Spread[] = [];
  const isCounted: Topology['eligible'][] = [];
  for (const constraint of constraints) {
    const domain = spreadDomain(constraint, own, nodes, notes);
    if (domain === undefined) continue;
    isCounted.push((node) => eligible(node) && counts(constraint, pod, node));
    const counted = nodeMask(nodes, isCounted.at(-1)!);
    spread.push({
      domain,
      maxSkew: constraint.maxSkew,
      minDomains: constraint.minDomains || 1,
      counted,
      ...(constraint.nodeTaintsPolicy === 'Honor' && !toleratesNode(pod, [CORDONED]) && { skipsCordoned: true }),
    });
  }
  return { eligible, apart, spread, isCounted };
}

export const isApartBy = ({ apart }: Topology, domain: number): boolean => ((apart >>> domain) & 1) === 1;

const requiredTerms = ({ affinity }: PodSpec, kind: 'podAffinity' | 'podAntiAffinity'): readonly PodAffinityTerm[] =>
  affinity?.[kind]?.requiredDuringSchedulingIgnoredDuringExecution ?? [];

/** Constraints with ScheduleAnyway are only preferences. */
export const hardSpreads = ({ topologySpreadConstraints = [] }: PodSpec): TopologySpreadConstraint[] =>
  topologySpreadConstraints.filter(({ whenUnsatisfiable }) => whenUnsatisfiable === 'DoNotSchedule');

/** Whether anti-affinity by this label separates the set's own pods. */
export const keepsApartBy = (key: string, own: OwnPods, cluster: Cluster): boolean =>
  requiredTerms(own.pod, 'podAntiAffinity').some(
    (term) => term.topologyKey === key && affinitySelectsOwnPods(term, own, cluster) === 'all',
  );

const hasLabel = (node: ClusterNode, key: string): boolean => node.labels[key] !== undefined || node.anyLabels === true;

/** A term has no effect where no node has its label (satisfyPodAntiAffinity). */
function apartBy(term: PodAffinityTerm, selection: Selection, nodes: readonly ClusterNode[], notes: string[]): number {
  const key = term.topologyKey;
  const labelled = nodes.filter((node) => hasLabel(node, key));
  if (labelled.length === 0) return 0;
  const rule = `the required anti-affinity by ${key}`;
  if (selection === 'none') notes.push(`${rule}, which means pods of others`);
  if (selection === 'undecided') notes.push(`${rule}, which depends on more than the labels of the template`);
  if (selection !== 'all') return 0;
  if (labelled.length < nodes.length) {
    notes.push(`${rule}, a label that some of the nodes do not have`);
    return 0;
  }
  const domain = domainOf(key, nodes);
  if (domain === undefined) notes.push(`${rule}, which is neither by node nor by zone`);
  return domain === undefined ? 0 : 1 << domain;
}

/** Affinity of a set to itself puts all pods into the domain of the first (satisfyPodAffinity). */
function notesOfAffinity(term: PodAffinityTerm, selection: Selection, nodes: readonly ClusterNode[]): string[] {
  const key = term.topologyKey;
  const values = nodes.map((node) => node.labels[key]);
  const together = new Set(values).size < 2 && values.every((value) => value !== undefined);
  if (selection === 'all') {
    return together ? [] : [`the required affinity by ${key}, which puts all pods where the first one is`];
  }
  return [`the required affinity by ${key}, which needs pods that are not this StatefulSet's`];
}

/**
 * The domain of a constraint that counts the pods of the set. One with an empty selector counts none
 * (podtopologyspread/common.go:countPodsMatchSelector). One that selects only the pod itself always holds, because the
 * skew of one pod is 1.
 */
function spreadDomain(
  { topologyKey, labelSelector, matchLabelKeys = [] }: TopologySpreadConstraint,
  own: OwnPods,
  nodes: readonly ClusterNode[],
  notes: string[],
): number | undefined {
  if (selectorKeys(labelSelector ?? {}).length === 0 && matchLabelKeys.length === 0) return undefined;
  const rule = `the topology spread by ${topologyKey}`;
  const selection = selectsOwnPods({ labelSelector, matchLabelKeys }, own);
  if (selection === 'undecided') notes.push(`${rule}, which depends on more than the labels of the template`);
  if (selection !== 'all') return undefined;
  const labelled = nodes.filter((node) => hasLabel(node, topologyKey));
  const domain = domainOf(topologyKey, labelled);
  if (domain === undefined) notes.push(`${rule}, which is neither by node nor by zone`);
  return domain;
}

/**
 * Whether a node and its pods count for a constraint (matchNodeInclusionPolicies): by default affinity is honoured and
 * taints are ignored.
 */
function counts(constraint: TopologySpreadConstraint, pod: PodSpec, node: ClusterNode): boolean {
  const affinityPolicy = constraint.nodeAffinityPolicy || 'Honor';
  if (affinityPolicy === 'Honor' && !isSelected(pod, node)) return false;
  return constraint.nodeTaintsPolicy !== 'Honor' || toleratesNode(pod, node.taints);
}

/** Whether a label partitions these nodes like their names or like their zones. */
function domainOf(key: string, nodes: readonly ClusterNode[]): number | undefined {
  const values = nodes.map((node) => node.labels[key]);
  if (values.some((value) => value === undefined)) return undefined;
  const zones = nodes.map((node) => node.labels[ZONE]);
  // Two labels partition the nodes alike if their pairs are no more varied than each label alone.
  const sameAs = (others: readonly string[]): boolean => {
    const pairs = new Set(values.map((value, index) => `${value}\n${others[index]}`));
    return pairs.size === new Set(values).size && pairs.size === new Set(others).size;
  };
  if (sameAs(nodes.map(({ name }) => name))) return key === ZONE ? BY_ZONE : BY_NODE;
  return zones.every((zone) => zone !== undefined) && sameAs(zones) ? BY_ZONE : undefined;
}

/** The values that the required node affinity of a pod names for these labels. */
export function namesAsked(pod: PodSpec, keys: readonly string[]): string[] {
  const selected = Object.entries(pod.nodeSelector ?? {}).filter(([key]) => keys.includes(key));
  const terms = nodeTermsOf(pod) ?? [];
  return [...selected.map(([, value]) => value), ...terms.flatMap((term) => namesInTerm(term, keys))];
}

/** The same for one term, whether by a label or by the field metadata.name. */
export const namesInTerm = (
  { matchExpressions = [], matchFields = [] }: NodeSelectorTerm,
  keys: readonly string[],
): string[] =>
  [...matchExpressions, ...matchFields]
    .filter(({ key, operator }) => operator === 'In' && keys.includes(key))
    .flatMap(({ values = [] }) => values);
