/** The guards that a StatefulSet asks for, and whether the API server enforces them. */
import type { Cluster } from '../environment';
import type { Kubernetes } from '../environment/kubernetes';
import { versionIn } from '../kubernetes/version';
import { GUARDS_SINCE, ORDER_GUARD_LABEL, PROTECTION_LABEL } from '../manifest/guards/names';
import { claimPatternsOf } from '../manifest/guards/objects';
import { bindsOrderGuard, bindsProtection, listsClaim, markersIn } from '../manifest/guards/recognize';
import { labelsOf } from '../manifest/metadata';
import type { ManifestObject, Manifests, StatefulSet, WrittenObject } from '../manifest/objects';

/**
 * - `unavailable`: the version of Kubernetes has no such policies.
 * - `no policies`: neither the manifests nor the cluster profile have policies that apply.
 * - `unsuitable`: an update takes several pods at once; or the marker lacks a PVC.
 */
export type GuardState = 'off' | 'on' | 'unavailable' | 'no policies' | 'unsuitable';

export interface GuardStates {
  readonly order: GuardState;
  readonly deletionProtection: GuardState;
}

export const hasAdmissionPolicies = ({ version }: Kubernetes): boolean => versionIn(version)!.minor >= GUARDS_SINCE;

/** The controller would delete several pods in one sync, and the order guard sees the status from before that sync. */
export function takesSeveralPods({ object: { spec } }: ManifestObject<StatefulSet>): boolean {
  const { type, rollingUpdate } = spec.updateStrategy;
  return type === 'Recreate' || (rollingUpdate?.maxUnavailable ?? 1) !== 1;
}

/** The markers of a namespace for which the API server refuses deletions. */
export const enforcedMarkers = ({ others }: Manifests, namespace: string, cluster: Cluster): WrittenObject[] =>
  (markersIn(others).get(namespace) ?? []).filter(
    (marker) => cluster.hasGuardPolicies || bindsProtection(others, marker),
  );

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
    return takesSeveralPods(set) ? 'unsuitable' : 'on';
  }

  function deletionProtection(): GuardState {
    const markers = markersIn(manifests.others).get(set.namespace);
    if (markers === undefined) return 'off';
    const claims = claimPatternsOf(set.raw);
    const isOwn = (marker: WrittenObject): boolean =>
      labelsOf(marker.raw)[PROTECTION_LABEL] === set.name || claims.some((claim) => listsClaim(marker, claim));
    if (claims.length === 0 || !markers.some(isOwn)) return 'off';
    if (!hasAdmissionPolicies(kubernetes)) return 'unavailable';
    const enforced = enforcedMarkers(manifests, set.namespace, cluster).filter(isOwn);
    if (enforced.length === 0) return 'no policies';
    return claims.every((claim) => enforced.some((marker) => listsClaim(marker, claim))) ? 'on' : 'unsuitable';
  }

  return { order: order(), deletionProtection: deletionProtection() };
}
