/** Which nodes a pod or a volume can use: component-helpers, scheduling/corev1/nodeaffinity/nodeaffinity.go. */
import { toleratesNode } from './tolerations';
import type { ClusterNode } from '..';
import type { NodeSelectorRequirement, NodeSelectorTerm, PodSpec } from '../../manifest/api/types';
import { HOSTNAME, ZONE_KEYS } from '../profile';

/** The labels that distinguish nodes and zones. Assumed nodes have values of their own for these. */
const TOPOLOGY = [HOSTNAME, ...ZONE_KEYS];

/** Whether the pod selects the node and tolerates its taints. */
export const mayRunOn = (pod: PodSpec, node: ClusterNode): boolean =>
  isSelected(pod, node) && toleratesNode(pod, node.taints);

/** nodeSelector and required node affinity (GetRequiredNodeAffinity). */
export function isSelected(pod: PodSpec, node: ClusterNode): boolean {
  for (const [key, value] of Object.entries(pod.nodeSelector ?? {})) {
    if (!matchesLabel(node, { key, operator: 'In', values: [value] })) return false;
  }
  const terms = nodeTermsOf(pod);
  return (
    terms === undefined || terms.some((term) => matchesTerms([term], node) && (!node.anyLabels || canBeMet(pod, term)))
  );
}

/** An assumed node has the labels that a pod asks for, but only one value for each label. */
function canBeMet({ nodeSelector = {} }: PodSpec, { matchExpressions = [] }: NodeSelectorTerm): boolean {
  return [...Map.groupBy(matchExpressions, ({ key }) => key)].every(([key, requirements]) => {
    const named = requirements.flatMap(({ values = [] }) => values);
    const neighbours = named
      .map(parseInt64)
      .flatMap((value) => (typeof value === 'bigint' ? [`${value - 1n}`, `${value + 1n}`] : []));
    const candidates = Object.hasOwn(nodeSelector, key)
      ? [nodeSelector[key]]
      : [undefined, 'any other value', ...named, ...neighbours];
    return candidates.some((value) =>
      requirements.every(({ operator, values = [] }) => meets(value, operator, values)),
    );
  });
}

/** The terms of the required node affinity, if there is one. */
export const nodeTermsOf = ({ affinity }: PodSpec): readonly NodeSelectorTerm[] | undefined =>
  affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms;

/**
 * One term is enough, and one without requirements matches nothing (LazyErrorNodeSelector.Match,
 * isEmptyNodeSelectorTerm).
 */
export const matchesTerms = (terms: readonly NodeSelectorTerm[], node: ClusterNode): boolean =>
  terms.some(
    ({ matchExpressions = [], matchFields = [] }) =>
      matchExpressions.length + matchFields.length > 0 &&
      matchExpressions.every((requirement) => matchesLabel(node, requirement)) &&
      matchFields.every((requirement) => matchesField(node, requirement)),
  );

function matchesLabel(node: ClusterNode, { key, operator, values = [] }: NodeSelectorRequirement): boolean {
  if (node.anyLabels && !TOPOLOGY.includes(key)) return true;
  return meets(node.labels[key], operator, values);
}

/**
 * Only metadata.name is a field of nodes (extractNodeFields), and what is not there is empty (apimachinery,
 * fields/fields.go:Set.Get).
 */
function matchesField(node: ClusterNode, { key, operator, values = [] }: NodeSelectorRequirement): boolean {
  return meets(key === 'metadata.name' ? node.name : '', operator, values);
}

/** apimachinery, labels/selector.go:Requirement.Matches: an absent label is in no list and is not compared. */
function meets(value: string | undefined, operator: string, values: readonly string[]): boolean {
  switch (operator) {
    case 'In':
      return value !== undefined && values.includes(value);
    case 'NotIn':
      return value === undefined || !values.includes(value);
    case 'Exists':
      return value !== undefined;
    case 'DoesNotExist':
      return value === undefined;
    case 'Gt':
      return parseInt64(value) > parseInt64(values[0]);
    case 'Lt':
      return parseInt64(value) < parseInt64(values[0]);
    default:
      return false;
  }
}

/** As strconv.ParseInt with 64 bits. NaN for other text, so that each comparison with it is false. */
function parseInt64(text = ''): bigint | number {
  if (!/^[-+]?[0-9]{1,19}$/.test(text)) return NaN;
  const value = BigInt(text.replace('+', ''));
  return BigInt.asIntN(64, value) === value ? value : NaN;
}
