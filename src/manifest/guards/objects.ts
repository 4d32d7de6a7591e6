/** The objects of the guards: for one StatefulSet, or once for all StatefulSets of a cluster that ask for them. */
import { PROTECTED_CLAIMS, PROTECTION_LABEL } from './names';
import {
  DELETIONS_POLICY,
  GUARDED,
  OF_ANY_SET,
  PROTECTION_POLICY,
  rule,
  STATUS_POLICY,
  WATCH_POLICY,
} from './policies';
import type { StringMap } from '../api/types';
import type { JsonObject } from '../json';
import { annotationOf, objectName } from '../metadata';
import { WAVE } from '../sync-step';
import { claimNames, claimTemplates, podSpec } from '../workloads';

export const POLICY_KIND = 'ValidatingAdmissionPolicy';
export const BINDING_KIND = 'ValidatingAdmissionPolicyBinding';
export const NAMESPACE_LABEL = 'kubernetes.io/metadata.name';

/** The first part of the names of a cluster's policies. */
const SHARED = 'cdk8s-stateful';

export const isSharedPolicy = ({ kind, name }: { readonly kind: string; readonly name: string }): boolean =>
  [POLICY_KIND, BINDING_KIND].includes(kind) && name.startsWith(`${SHARED}.`);

export interface GuardedSet {
  readonly name: string;
  /** Absent if the namespace is chosen when the manifests are applied. */
  readonly namespace?: string;
  readonly matchLabels: StringMap;
}

export interface GuardObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly labels?: StringMap; readonly annotations?: StringMap };
  readonly [field: string]: unknown;
}

/** Argo CD, Flux and Helm keep such an object when it leaves the manifests, and when they uninstall them. */
const KEPT: StringMap = {
  'argocd.argoproj.io/compare-options': 'IgnoreExtraneous',
  'argocd.argoproj.io/sync-options': 'Prune=false,Delete=false',
  'helm.sh/resource-policy': 'keep',
  'kustomize.toolkit.fluxcd.io/prune': 'disabled',
};

interface Binding {
  readonly paramRef: JsonObject;
  readonly matchResources?: JsonObject;
  readonly isKept?: true;
  readonly onlyWarns?: true;
}

/**
 * Argo CD applies this wave before the StatefulSets, so shared policies are in force for their first update. A forced
 * sync stops at the refused deletion of the marker, before it deletes a StatefulSet.
 */
const EARLY_WAVE = '-1';

/** The wave of the marker of a StatefulSet, which may be in an early wave itself. */
export const markerWaveOf = (set: JsonObject): string =>
  String(Math.min(Number(EARLY_WAVE), (Number.parseInt(annotationOf(set, WAVE) ?? '', 10) || 0) - 1));

/** A forced sync deletes and creates one wave at a time, so one binding for StatefulSets exists at each moment. */
const WAVE_OF_WATCH = '-2';

function policyAndBinding(set: GuardedSet | undefined, job: string, spec: JsonObject, binding: Binding): GuardObject[] {
  const apiVersion = 'admissionregistration.k8s.io/v1';
  const name = [set?.namespace, set?.name ?? SHARED, job].filter(Boolean).join('.');
  const wave = set ? undefined : { [WAVE]: job === WATCH_NAME ? WAVE_OF_WATCH : EARLY_WAVE };
  const metadata = { name, ...((binding.isKept || wave) && { annotations: { ...(binding.isKept && KEPT), ...wave } }) };
  const paramRef = { parameterNotFoundAction: 'Allow', ...binding.paramRef };
  const { matchResources } = binding;
  return [
    { apiVersion, kind: POLICY_KIND, metadata, spec },
    {
      apiVersion,
      kind: BINDING_KIND,
      metadata,
      spec: { policyName: name, validationActions: [binding.onlyWarns ? 'Warn' : 'Deny'], paramRef, matchResources },
    },
  ];
}

/** The end of the name of WATCH_POLICY. If the policy of 1.6.0 lacks its parameter, the error has only that name. */
export const WATCH_NAME = 'order-guard-watch';

/** @param set absent for the policies of a whole cluster */
export function orderGuardObjects(set?: GuardedSet): GuardObject[] {
  const namespaceSelector =
    set?.namespace === undefined ? undefined : { matchLabels: { [NAMESPACE_LABEL]: set.namespace } };
  // Without a namespace, the StatefulSets of one name share these objects, and their pods can have different labels.
  const pods = set?.namespace === undefined ? OF_ANY_SET : { matchLabels: set.matchLabels };
  const updatesOf = (resource: string): JsonObject | undefined =>
    set && { namespaceSelector, resourceRules: [{ ...rule('apps', 'UPDATE', resource), resourceNames: [set.name] }] };
  return [
    ...policyAndBinding(set, 'order-guard', DELETIONS_POLICY, {
      paramRef: set ? { name: set.name } : { selector: GUARDED },
      matchResources: set && { namespaceSelector, objectSelector: pods },
    }),
    ...policyAndBinding(set, 'order-guard-status', STATUS_POLICY, {
      paramRef: { selector: pods },
      matchResources: updatesOf('statefulsets/status'),
    }),
    ...policyAndBinding(set, WATCH_NAME, WATCH_POLICY, {
      paramRef: set ? { name: set.name } : { selector: {} },
      matchResources: updatesOf('statefulsets'),
      isKept: true,
      onlyWarns: true,
    }),
  ];
}

/** @param set absent for the policy of a whole cluster. The marker decides the namespace in both cases */
export function protectionObjects(set?: GuardedSet): GuardObject[] {
  const selector = set
    ? { matchLabels: { [PROTECTION_LABEL]: set.name } }
    : { matchExpressions: [{ key: PROTECTION_LABEL, operator: 'Exists' }] };
  return policyAndBinding(set, 'deletion-protection', PROTECTION_POLICY, { paramRef: { selector }, isKept: true });
}

/** The four policies of a cluster, with their bindings. */
export const sharedObjects = (): GuardObject[] => [...orderGuardObjects(), ...protectionObjects()];

/** The PVCs of a StatefulSet, as its marker lists them. */
export const claimPatternsOf = (set: JsonObject): string[] => [
  ...claimTemplates(set).map((template) => `${objectName(template)}-${objectName(set)}-*`),
  ...claimNames(podSpec(set)),
];

export const markerNameOf = (set: string): string => `${set}-deletion-protection`;

/** No pod uses this ServiceAccount, and it has no permissions. */
export const protectionMarker = (set: string, claims: string, wave: string = EARLY_WAVE): GuardObject => ({
  apiVersion: 'v1',
  kind: 'ServiceAccount',
  metadata: {
    name: markerNameOf(set),
    labels: { [PROTECTION_LABEL]: set },
    annotations: { ...KEPT, [WAVE]: wave, [PROTECTED_CLAIMS]: claims },
  },
  automountServiceAccountToken: false,
});
