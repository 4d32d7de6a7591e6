/** Whether the terms of a pod's scheduling rules select the other pods of its set. */
import type { Cluster } from '..';
import type { JsonObject, LabelSelector } from '../../manifest/objects';
import { isObject } from '../../manifest/objects';
import { selects } from '../../manifest/selector';
import { list, object, objectIf, pairs, text, texts } from '../../manifest/values';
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
  readonly pod: JsonObject;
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
export function affinitySelectsOwnPods(term: JsonObject, own: OwnPods, cluster: Cluster): Selection {
  const inNamespace = selectsNamespace(term, own.namespace, cluster);
  if (inNamespace === 'none') return 'none';
  const keys = own.affinityHasLabelKeys ? [texts(term, 'matchLabelKeys'), texts(term, 'mismatchLabelKeys')] : [[], []];
  const selected = selectsOwnPods(term, own, keys[0], keys[1]);
  return selected === 'all' ? inNamespace : selected;
}

/**
 * Without both fields a term selects the pod's own namespace (framework/types.go:newAffinityTerm,
 * getNamespacesFromPodAffinityTerm).
 */
function selectsNamespace(term: JsonObject, namespace: string, { namespaces }: Cluster): Selection {
  const [names, selector] = [texts(term, 'namespaces'), objectIf(term, 'namespaceSelector')];
  if (names.includes(namespace) || (names.length === 0 && selector === undefined)) return 'all';
  if (selector === undefined) return 'none';
  // The label that every namespace has (registry/core/namespace/strategy.go:Canonicalize).
  const known = {
    ...(Object.hasOwn(namespaces, namespace) ? namespaces[namespace] : {}),
    'kubernetes.io/metadata.name': namespace,
  };
  const asked = keysOf(selector).every((key) => Object.hasOwn(known, key));
  return asked || Object.hasOwn(namespaces, namespace)
    ? selects(selectorOf(selector), known)
      ? 'all'
      : 'none'
    : 'undecided';
}

/**
 * For a spread constraint, which counts pods of its namespace
 * (podtopologyspread/common.go:filterTopologySpreadConstraints).
 */
export function selectsOwnPods(
  term: JsonObject,
  { labels, differing }: OwnPods,
  matchKeys: readonly string[],
  mismatchKeys: readonly string[],
): Selection {
  const selector = objectIf(term, 'labelSelector');
  if (selector === undefined) return 'none';
  const [matched, mismatched] = [matchKeys, mismatchKeys].map((keys) =>
    keys.filter((key) => Object.hasOwn(labels, key)),
  );
  if (
    !selects(
      selectorOf(selector, (key) => !differing.includes(key)),
      labels,
    )
  ) {
    return 'none';
  }
  // A label that differs between pods selects no other pod; the remaining ones are the same for all.
  if (
    mismatched.some((key) => !differing.includes(key)) ||
    matched.some((key) => differing.includes(key) && key !== REVISION)
  ) {
    return 'none';
  }
  const asked = [
    ...keysOf(selector).filter((key) => !asksOnlyForExistence(selector, key)),
    ...matched,
    ...mismatched.filter((key) => key === REVISION),
  ];
  if (
    !selects(
      selectorOf(selector, (key) => asksOnlyForExistence(selector, key)),
      labels,
    )
  ) {
    return 'none';
  }
  return asked.some((key) => differing.includes(key)) ? 'undecided' : 'all';
}

/** Whether a selector only requires a label to exist, or not to. */
const asksOnlyForExistence = (selector: JsonObject, key: string): boolean =>
  !Object.hasOwn(object(selector, 'matchLabels'), key) &&
  list(selector, 'matchExpressions').every(
    (each) => text(each, 'key') !== key || ['Exists', 'DoesNotExist'].includes(text(each, 'operator')),
  );

const keysOf = (selector: JsonObject): string[] => [
  ...pairs(selector, 'matchLabels').map(([key]) => key),
  ...list(selector, 'matchExpressions').map((each) => text(each, 'key')),
];

export function selectorOf(selector: JsonObject, of: (key: string) => boolean = () => true): LabelSelector {
  return {
    matchLabels: Object.fromEntries(pairs(selector, 'matchLabels').filter(([key]) => of(key))),
    matchExpressions: list(selector, 'matchExpressions')
      .filter(isObject)
      .filter((each) => of(text(each, 'key')))
      .map((each) => ({ key: text(each, 'key'), operator: text(each, 'operator'), values: texts(each, 'values') })),
  };
}
