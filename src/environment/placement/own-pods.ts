/** Whether the terms of a pod's scheduling rules select the other pods of its set. */
import type { Cluster } from '..';
import type { LabelSelector, PodAffinityTerm, PodSpec } from '../../manifest/api/types';
import { restrictSelector, selectorKeys, selects } from '../../manifest/selector';
import type { Labels } from '../profile';

/**
 * Undecided where it depends on the revision or ordinal of the pods, or on a namespace that the manifests do not
 * contain.
 */
export type Selection = 'all' | 'none' | 'undecided';

export interface OwnPods {
  /** Whether the API server accepts them. */
  readonly accepted: boolean;
  /** One of the pods, as the API server stores it. */
  readonly pod: PodSpec;
  readonly labels: Labels;
  readonly namespace: string;
  /** The labels that differ between the pods. */
  readonly differing: readonly string[];
  /** Whether matchLabelKeys of pod affinity are supported (gate MatchLabelKeysInPodAffinity, on from 1.31). */
  readonly affinityHasLabelKeys: boolean;
}

export const REVISION = 'controller-revision-hash';

/**
 * Evaluates a pod affinity term: its namespaces and its selector, with the label keys that the API server merges into
 * it (registry/core/pod/strategy.go:mutatePodAffinity).
 */
export function affinitySelectsOwnPods(term: PodAffinityTerm, own: OwnPods, cluster: Cluster): Selection {
  const inNamespace = selectsNamespace(term, own.namespace, cluster);
  if (inNamespace === 'none') return 'none';
  const selected = selectsOwnPods(own.affinityHasLabelKeys ? term : { labelSelector: term.labelSelector }, own);
  return selected === 'all' ? inNamespace : selected;
}

/**
 * Without both fields a term selects the pod's own namespace (framework/types.go:newAffinityTerm,
 * getNamespacesFromPodAffinityTerm).
 */
function selectsNamespace(term: PodAffinityTerm, namespace: string, cluster: Cluster): Selection {
  const { namespaces = [], namespaceSelector } = term;
  if (namespaces.includes(namespace)) return 'all';
  if (namespaceSelector === undefined) return namespaces.length === 0 ? 'all' : 'none';
  const isGiven = Object.hasOwn(cluster.namespaces, namespace);
  const givenLabels = isGiven ? cluster.namespaces[namespace] : {};
  // The label that every namespace has (registry/core/namespace/strategy.go:Canonicalize).
  const labels = { ...givenLabels, 'kubernetes.io/metadata.name': namespace };
  if (!isGiven && selectorKeys(namespaceSelector).some((key) => !Object.hasOwn(labels, key))) return 'undecided';
  return selects(namespaceSelector, labels) ? 'all' : 'none';
}

/**
 * For a spread constraint, which counts pods of its namespace
 * (podtopologyspread/common.go:filterTopologySpreadConstraints).
 */
export function selectsOwnPods(
  term: Pick<PodAffinityTerm, 'labelSelector' | 'matchLabelKeys' | 'mismatchLabelKeys'>,
  { labels, differing }: OwnPods,
): Selection {
  const { labelSelector, matchLabelKeys = [], mismatchLabelKeys = [] } = term;
  if (labelSelector === undefined) return 'none';
  const differs = (key: string) => differing.includes(key);
  const isSameForAll = (key: string) => !differs(key) || asksOnlyForExistence(labelSelector, key);
  if (!selects(restrictSelector(labelSelector, isSameForAll), labels)) return 'none';

  const matched = matchLabelKeys.filter((key) => Object.hasOwn(labels, key));
  const mismatched = mismatchLabelKeys.filter((key) => Object.hasOwn(labels, key));
  // No other pod has another value of a common label, or the same name or index.
  if (!mismatched.every(differs) || matched.some((key) => differs(key) && key !== REVISION)) return 'none';
  if (matched.includes(REVISION) || mismatched.includes(REVISION)) return 'undecided';
  return selectorKeys(labelSelector).every(isSameForAll) ? 'all' : 'undecided';
}

/** Whether a selector only requires a label to exist, or not to. */
function asksOnlyForExistence({ matchLabels = {}, matchExpressions = [] }: LabelSelector, label: string): boolean {
  if (Object.hasOwn(matchLabels, label)) return false;
  return matchExpressions.every(({ key, operator }) => key !== label || ['Exists', 'DoesNotExist'].includes(operator));
}
