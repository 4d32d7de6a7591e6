/** The guards that a StatefulSet asks for, and whether the API server enforces them. */
import { orderGuardIn } from '../cluster/order-guard';
import type { Problem } from '../cluster/problem';
import type { Cluster } from '../environment';
import type { Kubernetes } from '../environment/kubernetes';
import { versionIn } from '../kubernetes/version';
import {
  DEFAULT_GUARDS,
  GUARDS_SINCE,
  ORDER_GUARD_LABEL,
  PROTECTION_LABEL,
  RELEASE_ANNOTATION,
} from '../manifest/guards/names';
import { claimPatternsOf, takesSeveralPods } from '../manifest/guards/objects';
import {
  bindsBudgets,
  bindsOrderGuard,
  bindsProtection,
  hasOutdatedOrderGuard,
  isReleased,
  listsClaim,
  markersIn,
} from '../manifest/guards/recognize';
import { annotationOf, labelsOf } from '../manifest/metadata';
import { claimTemplates } from '../manifest/workloads';
import type { ManifestObject, Manifests, StatefulSet, WrittenObject } from '../manifest/objects';

/**
 * - `unavailable`: the version of Kubernetes has no such policies.
 * - `no policies`: neither the manifests nor the cluster profile have policies that apply.
 * - `unsuitable`: an update takes several pods at once; or the marker lacks a PVC, or a PVC is released.
 */
export type GuardState = 'off' | 'on' | 'unavailable' | 'no policies' | 'unsuitable';

export interface GuardStates {
  readonly order: GuardState;
  readonly deletionProtection: GuardState;
}

/** Whether a database has a guard without asking for it. Such a guard need not be in force. */
export const isByDefault = ({ raw }: WrittenObject, guard: keyof GuardStates): boolean =>
  (annotationOf(raw, DEFAULT_GUARDS) ?? '').split(' ').includes(guard);

/** Whether the cluster is known to have the policy that lets an update go before a drain. */
export const hasBudgetPolicy = (set: WrittenObject, { others }: Manifests, cluster: Cluster): boolean =>
  cluster.holdsBudgets ?? bindsBudgets(others, set);

export const hasAdmissionPolicies = ({ version }: Kubernetes): boolean => versionIn(version)!.minor >= GUARDS_SINCE;

/** The markers of a namespace for which the API server refuses deletions. */
export const enforcedMarkers = ({ others }: Manifests, namespace: string, cluster: Cluster): WrittenObject[] =>
  (markersIn(others).get(namespace) ?? []).filter(
    (marker) => cluster.hasGuardPolicies || bindsProtection(others, marker),
  );

/** The markers that name a StatefulSet or list one of its PVCs. */
export function markersOf(set: WrittenObject, { others }: Manifests): WrittenObject[] {
  const markers = markersIn(others).get(set.namespace);
  if (markers === undefined) return [];
  const claims = claimPatternsOf(set.raw);
  return markers.filter(
    (marker) =>
      labelsOf(marker.raw)[PROTECTION_LABEL] === set.name || claims.some((claim) => listsClaim(marker, claim)),
  );
}

/** The index of a volumeClaimTemplate whose PVCs are released from their creation on, or -1. */
export const releasedTemplateOf = ({ raw }: WrittenObject): number =>
  claimTemplates(raw).findIndex(({ metadata }) => metadata?.annotations?.[RELEASE_ANNOTATION] === 'true');

/** A PVC of the pods that the manifests release. */
export function releasedClaimOf(set: WrittenObject, { claims }: Manifests): WrittenObject | undefined {
  const patterns = claimPatternsOf(set.raw);
  return claims.find(
    (claim) =>
      claim.namespace === set.namespace &&
      isReleased(claim) &&
      [claim.name, claim.name.replace(/-\d+$/, '-*')].some((name) => patterns.includes(name)),
  );
}

export function guardedProblem(
  problem: Problem,
  { order }: GuardStates,
  set: WrittenObject,
  { others }: Manifests,
): Problem {
  if (order !== 'on') return problem;
  return { ...problem, ...(hasOutdatedOrderGuard(others, set) ? { orderGuard: true } : orderGuardIn(problem)) };
}

export function guardsOf(
  set: ManifestObject<StatefulSet>,
  kubernetes: Kubernetes,
  manifests: Manifests,
  cluster: Cluster,
): GuardStates {
  function order(): GuardState {
    if (labelsOf(set.raw)[ORDER_GUARD_LABEL] !== 'true') return 'off';
    if (!hasAdmissionPolicies(kubernetes)) return 'unavailable';
    if (!cluster.hasGuardPolicies && !bindsOrderGuard(manifests.others, set)) return 'no policies';
    return takesSeveralPods(set.object.spec.updateStrategy) ? 'unsuitable' : 'on';
  }

  function deletionProtection(): GuardState {
    const markers = markersOf(set, manifests);
    if (markers.length === 0) return 'off';
    const claims = claimPatternsOf(set.raw);
    if (claims.length === 0) return 'off';
    if (!hasAdmissionPolicies(kubernetes)) return 'unavailable';
    const listsAll = (among: readonly WrittenObject[]): boolean =>
      claims.every((claim) => among.some((marker) => listsClaim(marker, claim)));
    if (!listsAll(markers) || releasedTemplateOf(set) >= 0 || releasedClaimOf(set, manifests)) return 'unsuitable';
    return cluster.hasGuardPolicies || listsAll(markers.filter((marker) => bindsProtection(manifests.others, marker)))
      ? 'on'
      : 'no policies';
  }

  return { order: order(), deletionProtection: deletionProtection() };
}
