/** Decides whether policies and bindings enforce a guard, by their content. Names and messages are free. */
import { PROTECTED_CLAIMS, PROTECTION_LABEL, RELEASE_ANNOTATION } from './names';
import { BINDING_KIND, NAMESPACE_LABEL, POLICY_KIND } from './objects';
import { DELETIONS_POLICY, PROTECTION_POLICY, STATUS_POLICY, WATCH_POLICY } from './policies';
import { typed } from '../api/typed';
import type { StringMap } from '../api/types';
import { groupedBy } from '../grouped';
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

const POLICIES = [DELETIONS_POLICY, STATUS_POLICY, WATCH_POLICY, PROTECTION_POLICY];
const contentOfPolicy = perObject((policy: JsonObject) => contentOf(policy));

const isOfKind =
  (wanted: string) =>
  ({ apiVersion, kind }: WrittenObject): boolean =>
    kind === wanted && apiVersion === 'admissionregistration.k8s.io/v1';

/** The policy of the guards that each policy and each denying binding among the objects stands for. */
export const guardPoliciesIn = perObject(
  (objects: readonly WrittenObject[]): ReadonlyMap<WrittenObject, JsonObject> => {
    const found = new Map<WrittenObject, JsonObject>();
    const byName = new Map<Json | undefined, JsonObject | undefined>();
    for (const object of objects.filter(isOfKind(POLICY_KIND))) {
      const content = contentOf(object.raw.spec);
      const policy = POLICIES.find((each) => contentOfPolicy(each) === content);
      byName.set(object.name, policy);
      if (policy !== undefined) found.set(object, policy);
    }
    for (const binding of objects.filter(isOfKind(BINDING_KIND))) {
      const { policyName, validationActions } = objectOrEmpty(binding.raw.spec);
      const policy = byName.get(policyName);
      if (policy !== undefined && has(validationActions, 'Deny')) found.set(binding, policy);
    }
    return found;
  },
);

const has = (list: Json | undefined, item: string): boolean => Array.isArray(list) && list.includes(item);

const bindingsByPolicy = perObject((objects: readonly WrittenObject[]) => {
  const policies = guardPoliciesIn(objects);
  return groupedBy([...policies.keys()].filter(isOfKind(BINDING_KIND)), (binding) => policies.get(binding));
});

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

function isBound(objects: readonly WrittenObject[], policy: JsonObject, requests: Requests): boolean {
  const { namespace, object, parameters } = requests;
  const declared = namespacesIn(objects).get(namespace);
  const namespaceLabels = { ...(declared && labelsOf(declared.raw)), [NAMESPACE_LABEL]: namespace };
  return (bindingsByPolicy(objects).get(policy) ?? []).some(({ raw }) => {
    const spec = objectOrEmpty(raw.spec);
    const { name, selector, namespace: source = namespace, parameterNotFoundAction } = objectOrEmpty(spec.paramRef);
    const { namespaceSelector, objectSelector, resourceRules, excludeResourceRules } = objectOrEmpty(
      spec.matchResources,
    );
    return (
      source === namespace &&
      (name === undefined ? isObject(selector) && selectsAll(selector, parameters.labels) : name === parameters.name) &&
      parameterNotFoundAction === (policy === WATCH_POLICY ? 'Deny' : 'Allow') &&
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

/** Whether the three policies of the order guard apply to a StatefulSet that has its label. */
export function bindsOrderGuard(objects: readonly WrittenObject[], { name, namespace, raw }: WrittenObject): boolean {
  const set = { name, labels: labelsOf(raw) };
  const pods = { labels: { ...podLabels(raw), [POD_NAME]: '*' } };
  return (
    isBound(objects, DELETIONS_POLICY, { namespace, object: pods, parameters: set }) &&
    isBound(objects, STATUS_POLICY, { namespace, object: set, parameters: pods, resource: 'statefulsets/status' }) &&
    isBound(objects, WATCH_POLICY, { namespace, object: set, parameters: set, resource: 'statefulsets' })
  );
}

export const bindsProtection = (objects: readonly WrittenObject[], { name, namespace, raw }: WrittenObject): boolean =>
  isBound(objects, PROTECTION_POLICY, {
    namespace,
    object: { labels: {} },
    parameters: { name, labels: labelsOf(raw) },
  });

export const isReleased = ({ raw }: WrittenObject): boolean => annotationOf(raw, RELEASE_ANNOTATION) === 'true';

export const isMarker = (object: WrittenObject): boolean =>
  object.kind === 'ServiceAccount' && PROTECTION_LABEL in labelsOf(object.raw);

/** The markers that are not released, by their namespace. */
export const markersIn = perObject((objects: readonly WrittenObject[]) =>
  groupedBy(
    objects.filter((object) => isMarker(object) && !isReleased(object)),
    ({ namespace }) => namespace,
  ),
);

/** @param claim the name of a PVC, or a pattern such as `data-db-*` */
export function listsClaim(marker: WrittenObject, claim: string): boolean {
  const listed = (annotationOf(marker.raw, PROTECTED_CLAIMS) ?? '').split(' ');
  return listed.includes(claim) || listed.includes(claim.replace(/-\d+$/, '-*'));
}
