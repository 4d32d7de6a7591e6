/** The objects of the guards: the policies of a cluster, and the marker of a StatefulSet. */
import { PROTECTED_CLAIMS, PROTECTION_LABEL } from './names';
import {
  BUDGET_POLICY,
  DELETIONS_POLICY,
  GUARDED,
  OF_ANY_SET,
  PROTECTION_POLICY,
  STATUS_POLICY,
  WATCH_POLICY,
} from './policies';
import type { StringMap } from '../api/types';
import type { JsonObject } from '../json';
import { KEPT } from '../keep-marks';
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

export interface GuardObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly labels?: StringMap; readonly annotations?: StringMap };
  readonly [field: string]: unknown;
}

interface Binding {
  /** It selects the parameters of the policy. */
  readonly selector: JsonObject;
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

function policyAndBinding(job: string, spec: JsonObject, { selector, isKept, onlyWarns }: Binding): GuardObject[] {
  const apiVersion = 'admissionregistration.k8s.io/v1';
  const name = `${SHARED}.${job}`;
  const annotations = { ...(isKept && KEPT), [WAVE]: job === WATCH_NAME ? WAVE_OF_WATCH : EARLY_WAVE };
  const metadata = { name, annotations };
  const paramRef = { parameterNotFoundAction: 'Allow', selector };
  const binding = { policyName: name, validationActions: [onlyWarns ? 'Warn' : 'Deny'], paramRef };
  return [
    { apiVersion, kind: POLICY_KIND, metadata, spec },
    { apiVersion, kind: BINDING_KIND, metadata, spec: binding },
  ];
}

/** The end of the name of WATCH_POLICY. If the policy of 1.6.0 lacks its parameter, the error has only that name. */
export const WATCH_NAME = 'order-guard-watch';

/** The five policies of a cluster, with their bindings. */
export const sharedObjects = (): GuardObject[] => [
  ...policyAndBinding('order-guard', DELETIONS_POLICY, { selector: GUARDED }),
  ...policyAndBinding('order-guard-status', STATUS_POLICY, { selector: OF_ANY_SET }),
  ...policyAndBinding('order-guard-budget', BUDGET_POLICY, { selector: GUARDED }),
  ...policyAndBinding(WATCH_NAME, WATCH_POLICY, { selector: {}, isKept: true, onlyWarns: true }),
  ...policyAndBinding('deletion-protection', PROTECTION_POLICY, {
    selector: { matchExpressions: [{ key: PROTECTION_LABEL, operator: 'Exists' }] },
    isKept: true,
  }),
];

/** The PVCs of a StatefulSet, as its marker lists them. */
export const claimPatternsOf = (set: JsonObject): string[] => [
  ...claimTemplates(set).map((template) => `${objectName(template)}-${objectName(set)}-*`),
  ...claimNames(podSpec(set)),
];

interface UpdateStrategy {
  readonly type?: string;
  readonly rollingUpdate?: { readonly maxUnavailable?: number | string };
}

/** The controller would delete several pods in one sync, and the order guard sees the status from before that sync. */
export const takesSeveralPods = ({ type, rollingUpdate }: UpdateStrategy = {}): boolean =>
  type === 'Recreate' || (rollingUpdate?.maxUnavailable ?? 1) !== 1;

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
