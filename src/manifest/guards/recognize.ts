/** Decides whether policies and bindings enforce a guard, by their content. Names and messages are free. */
import { DELETIONS_POLICY_1_6, PROTECTION_POLICY_1_6, STATUS_POLICY_1_6, WATCH_POLICY_1_6 } from './earlier-policies';
import { PROTECTED_CLAIMS, PROTECTION_LABEL, RELEASE_ANNOTATION } from './names';
import { BINDING_KIND, NAMESPACE_LABEL, POLICY_KIND } from './objects';
import { BUDGET_POLICY, DELETIONS_POLICY, PROTECTION_POLICY, STATUS_POLICY, WATCH_POLICY } from './policies';
import { hasKnownMessages, rejectionOfBinding, rejectionOfPolicy } from './validity';
import { typed } from '../api/typed';
import type { StringMap } from '../api/types';
import { isObject, type Json, type JsonObject, objectOrEmpty } from '../json';
import { annotationOf, labelsOf } from '../metadata';
import type { WrittenObject } from '../objects';
import { perObject } from '../per-object';
import { selectorKeys, selects } from '../selector';
import { podLabels } from '../workloads';

/** These fields only word a refusal, or the API server fills them in. */
const isIgnored = ([key, value]: [string, unknown]): boolean =>
  ['message', 'messageExpression', 'reason', 'matchPolicy'].includes(key) ||
  (key === 'scope' && value === '*') ||
  (key.endsWith('Selector') && JSON.stringify(value) === '{}');

const contentOf = (spec: Json | undefined): string =>
  JSON.stringify(spec ?? null, (_, value: Json) => {
    if (typeof value === 'string') return value.trim().replace(/\s+/g, ' ');
    if (!isObject(value)) return value;
    return Object.fromEntries(
      Object.entries(value)
        .filter((entry) => !isIgnored(entry))
        .sort(([a], [b]) => (a < b ? -1 : 1)),
    );
  });

export type Job = 'deletions' | 'status' | 'budget' | 'watch' | 'protection';

/** A policy of the guards, as some release wrote it. */
export interface KnownPolicy {
  readonly job: Job;
  readonly spec: JsonObject;
  /** Present if a later release has corrected it. */
  readonly isOutdated?: true;
}

const POLICIES: readonly KnownPolicy[] = [
  { job: 'deletions', spec: DELETIONS_POLICY },
  { job: 'status', spec: STATUS_POLICY },
  { job: 'budget', spec: BUDGET_POLICY },
  { job: 'watch', spec: WATCH_POLICY },
  { job: 'protection', spec: PROTECTION_POLICY },
  { job: 'deletions', spec: DELETIONS_POLICY_1_6, isOutdated: true },
  { job: 'status', spec: STATUS_POLICY_1_6, isOutdated: true },
  { job: 'watch', spec: WATCH_POLICY_1_6, isOutdated: true },
  { job: 'protection', spec: PROTECTION_POLICY_1_6, isOutdated: true },
];
const contentOfPolicy = perObject((policy: JsonObject) => contentOf(policy));

const isOfKind =
  (wanted: string) =>
  ({ apiVersion, kind }: WrittenObject): boolean =>
    kind === wanted && apiVersion === 'admissionregistration.k8s.io/v1';

/** A binding of a policy with the content of a guard. */
export interface GuardBinding extends KnownPolicy {
  readonly binding: WrittenObject;
  readonly policy: WrittenObject;
  /** Present if the two objects certainly enforce nothing. */
  readonly defect?: { readonly object: WrittenObject; readonly isRejected: boolean; readonly reason: string };
}

const policiesIn = perObject((objects: readonly WrittenObject[]) =>
  objects.filter(isOfKind(POLICY_KIND)).flatMap((policy) => {
    const content = contentOf(policy.raw.spec);
    const known = POLICIES.find(({ spec }) => contentOfPolicy(spec) === content);
    return known === undefined ? [] : [{ ...known, policy }];
  }),
);

const has = (list: Json | undefined, item: string): boolean => Array.isArray(list) && list.includes(item);

/** The present watch only warns. */
const onlyWarns = ({ spec }: KnownPolicy): boolean => spec === WATCH_POLICY;

function defectOf(known: KnownPolicy, policy: WrittenObject, binding: WrittenObject): GuardBinding['defect'] {
  const [ofPolicy, ofBinding] = [rejectionOfPolicy(policy.raw), rejectionOfBinding(binding.raw)];
  if (ofPolicy !== undefined) return { object: policy, isRejected: true, reason: ofPolicy };
  if (ofBinding !== undefined) return { object: binding, isRejected: true, reason: ofBinding };
  if (onlyWarns(known) || has(objectOrEmpty(binding.raw.spec).validationActions, 'Deny')) return undefined;
  return { object: binding, isRejected: false, reason: 'its validationActions lack Deny' };
}

export const guardBindingsIn = perObject((objects: readonly WrittenObject[]): readonly GuardBinding[] => {
  const byName = new Map<Json | undefined, KnownPolicy & Pick<GuardBinding, 'policy'>>(
    policiesIn(objects).map((known) => [known.policy.name, known]),
  );
  return objects.filter(isOfKind(BINDING_KIND)).flatMap((binding) => {
    const known = byName.get(objectOrEmpty(binding.raw.spec).policyName);
    return known === undefined ? [] : [{ ...known, binding, defect: defectOf(known, known.policy, binding) }];
  });
});

/** The policies of the guards among the objects, and the bindings that the API server acts on. */
export const guardPoliciesIn = perObject(
  (objects: readonly WrittenObject[]): ReadonlySet<WrittenObject> =>
    new Set([
      ...policiesIn(objects).map(({ policy }) => policy),
      ...guardBindingsIn(objects).flatMap(({ binding, defect }) => (defect?.object === binding ? [] : binding)),
    ]),
);

const bindingsByJob = perObject((objects: readonly WrittenObject[]) =>
  Map.groupBy(guardBindingsIn(objects), ({ job }) => job),
);

export const isInForce = perObject(
  ({ defect, policy, spec }: GuardBinding): boolean => defect === undefined && hasKnownMessages(policy.raw.spec, spec),
);

/** One object, or several objects with these labels in common. */
interface Target {
  readonly name?: string;
  readonly labels: StringMap;
}

/** The requests that a binding has to match, and the parameters that it has to find for them. */
interface Requests {
  readonly namespace: string;
  readonly object: Target;
  readonly parameters: Target;
  /** For updates of a StatefulSet, which a binding may restrict by name. */
  readonly resource?: string;
}

/** The controller gives this label another value in each pod. */
const POD_NAME = 'statefulset.kubernetes.io/pod-name';

/** A selector about a label that is not known may leave a request out, so it does not count. */
function selectsAll(written: Json | undefined, labels: StringMap): boolean {
  const selector = typed(written, 'LabelSelector');
  const namesPods = selector.matchExpressions?.some(({ key, operator }) => key === POD_NAME && operator !== 'Exists');
  return !namesPods && selectorKeys(selector).every((key) => Object.hasOwn(labels, key)) && selects(selector, labels);
}

function coversUpdate(rule: Json, { resource, object }: Requests): boolean {
  const { apiGroups, apiVersions, operations, resources, resourceNames, scope } = objectOrEmpty(rule);
  const isUpdate = has(apiGroups, 'apps') && has(apiVersions, 'v1') && has(operations, 'UPDATE') && scope !== 'Cluster';
  return (
    isUpdate &&
    resource !== undefined &&
    has(resources, resource) &&
    (resourceNames === undefined || has(resourceNames, object.name!))
  );
}

function bindingsFor(objects: readonly WrittenObject[], job: Job, requests: Requests): GuardBinding[] {
  const { namespace, object, parameters } = requests;
  const declared = namespacesIn(objects).get(namespace);
  const namespaceLabels = { ...(declared && labelsOf(declared.raw)), [NAMESPACE_LABEL]: namespace };
  return (bindingsByJob(objects).get(job) ?? []).filter((each) => {
    const spec = objectOrEmpty(each.binding.raw.spec);
    const { name, selector, namespace: source = namespace, parameterNotFoundAction } = objectOrEmpty(spec.paramRef);
    const { namespaceSelector, objectSelector, resourceRules, excludeResourceRules } = objectOrEmpty(
      spec.matchResources,
    );
    return (
      source === namespace &&
      (name === undefined ? isObject(selector) && selectsAll(selector, parameters.labels) : name === parameters.name) &&
      (each.defect !== undefined || parameterNotFoundAction === (each.spec === WATCH_POLICY_1_6 ? 'Deny' : 'Allow')) &&
      selectsAll(namespaceSelector, namespaceLabels) &&
      selectsAll(objectSelector, object.labels) &&
      excludeResourceRules === undefined &&
      (!Array.isArray(resourceRules) || resourceRules.some((rule) => coversUpdate(rule, requests)))
    );
  });
}

const namespacesIn = perObject(
  (objects: readonly WrittenObject[]) =>
    new Map(objects.filter(({ kind }) => kind === 'Namespace').map((each) => [each.name, each])),
);

/** The bindings of the order guard that select a StatefulSet with its label, also if they are not in force. */
export function orderBindingsOf(
  objects: readonly WrittenObject[],
  { name, namespace, raw }: WrittenObject,
): GuardBinding[] {
  const set = { name, labels: labelsOf(raw) };
  const pods = { labels: { ...podLabels(raw), [POD_NAME]: '*' } };
  return [
    ...bindingsFor(objects, 'deletions', { namespace, object: pods, parameters: set }),
    ...bindingsFor(objects, 'status', { namespace, object: set, parameters: pods, resource: 'statefulsets/status' }),
    ...bindingsFor(objects, 'watch', { namespace, object: set, parameters: set, resource: 'statefulsets' }),
  ];
}

/** Whether the three policies that order the deletions apply to a StatefulSet that has its label. */
export const bindsOrderGuard = (objects: readonly WrittenObject[], set: WrittenObject): boolean =>
  new Set(
    orderBindingsOf(objects, set)
      .filter(isInForce)
      .map(({ job }) => job),
  ).size === 3;

/** Whether the policy that holds budgets during an update applies to it. Releases before 2.0.0 had none. */
export const bindsBudgets = (objects: readonly WrittenObject[], { name, namespace, raw }: WrittenObject): boolean =>
  bindingsFor(objects, 'budget', {
    namespace,
    object: { labels: {} },
    parameters: { name, labels: labelsOf(raw) },
  }).some(isInForce);

/** Whether the policy of 1.6.0 judges the deletions of its pods. One refusal is enough, so a present policy changes nothing. */
export const hasOutdatedOrderGuard = (objects: readonly WrittenObject[], set: WrittenObject): boolean =>
  orderBindingsOf(objects, set).some(({ job, isOutdated, defect }) => job === 'deletions' && isOutdated && !defect);

export const protectionBindingsOf = (
  objects: readonly WrittenObject[],
  { name, namespace, raw }: WrittenObject,
): GuardBinding[] =>
  bindingsFor(objects, 'protection', {
    namespace,
    object: { labels: {} },
    parameters: { name, labels: labelsOf(raw) },
  });

export const bindsProtection = (objects: readonly WrittenObject[], marker: WrittenObject): boolean =>
  protectionBindingsOf(objects, marker).some(isInForce);

export const isReleased = ({ raw }: WrittenObject): boolean => annotationOf(raw, RELEASE_ANNOTATION) === 'true';

export const isMarker = (object: WrittenObject): boolean =>
  object.kind === 'ServiceAccount' && PROTECTION_LABEL in labelsOf(object.raw);

/** The markers that are not released, by their namespace. */
export const markersIn = perObject((objects: readonly WrittenObject[]) =>
  Map.groupBy(
    objects.filter((object) => isMarker(object) && !isReleased(object)),
    ({ namespace }) => namespace,
  ),
);

/** The entries of an annotation of a marker. */
export const entriesIn = ({ raw }: WrittenObject, key: string = PROTECTED_CLAIMS): string[] =>
  (annotationOf(raw, key) ?? '').split(' ').filter(Boolean);

/** @param claim the name of a PVC, or a pattern such as `data-db-*` */
export function listsClaim(marker: WrittenObject, claim: string): boolean {
  const listed = entriesIn(marker);
  return listed.includes(claim) || listed.includes(claim.replace(/-\d+$/, '-*'));
}
