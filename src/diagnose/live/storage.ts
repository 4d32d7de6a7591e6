/** The claims and volumes of a pod, and the nodes that reach them. */
import { conditionOf } from './status';
import { type ClusterNode, readVolume, type Volume } from '../../environment';
import { matchesTerms } from '../../environment/placement/node-selection';
import { typed } from '../../manifest/api/typed';
import type { NodeSelectorTerm } from '../../manifest/api/types';
import { claimSpec, volumeSpec, requestedSize } from '../../manifest/claims';
import { isObject, type JsonObject } from '../../manifest/json';
import { labelsOf, objectName } from '../../manifest/metadata';
import { bytesIn } from '../../manifest/quantity';
import type { PodContext } from '../causes/cause';

/** Only those that the input has. */
export const claimsOfPod = ({ live, workload, claims }: PodContext): JsonObject[] =>
  claims.map((name) => live.find('PersistentVolumeClaim', name, workload.namespace)).filter(isObject);

/** The request of a PVC, as far as the storage has granted it. A cloud may give more than was asked for. */
export function grantedSize(claim: JsonObject): string {
  const capacity = typed(claim, 'PersistentVolumeClaim').status?.capacity?.storage;
  const request = requestedSize(claim);
  return capacity !== undefined && bytesIn(capacity) < bytesIn(request) ? String(capacity) : request;
}

export const volumeNameOf = (claim: JsonObject): string => claimSpec(claim).volumeName ?? '';

export const volumesOfPod = (context: PodContext): JsonObject[] =>
  claimsOfPod(context)
    .map((claim) => context.live.find('PersistentVolume', volumeNameOf(claim)))
    .filter(isObject);

/** The terms of a volume's node affinity. Empty if every node reaches it. */
export const nodeAffinityTerms = (volume: JsonObject): readonly NodeSelectorTerm[] =>
  volumeSpec(volume).nodeAffinity?.required?.nodeSelectorTerms ?? [];

/** The labels that tie a volume to zones or regions, as a node affinity does. `__` separates several values. */
export const zoneLabelsOf = (volume: JsonObject): { key: string; values: string[] }[] =>
  Object.entries(labelsOf(volume))
    .filter(([key]) => /^(?:topology|failure-domain\.beta)\.kubernetes\.io\/(?:zone|region)$/.test(key))
    .map(([key, value]) => ({ key: key.replace('failure-domain.beta', 'topology'), values: value.split('__') }));

export const asClusterVolume = (raw: JsonObject): Volume => readVolume({ name: objectName(raw), raw });

export const asClusterNode = (node: JsonObject): ClusterNode => ({
  name: objectName(node),
  labels: labelsOf(node),
  taints: (typed(node, 'Node').spec?.taints ?? []).map((taint) => ({
    key: taint.key,
    value: taint.value ?? '',
    effect: taint.effect,
  })),
  allocatable: {},
});

/** The nodes of the input on which all bound volumes of the pod can be used. */
export function nodesReaching(context: PodContext): JsonObject[] {
  const reaches = volumesOfPod(context)
    .map(nodeAffinityTerms)
    .filter((terms) => terms.length > 0);
  const zones = volumesOfPod(context).flatMap(zoneLabelsOf);
  const isInZones = (node: JsonObject): boolean =>
    zones.every(({ key, values }) => !(key in labelsOf(node)) || values.includes(labelsOf(node)[key]));
  return context.live
    .ofKind('Node')
    .map(({ raw }) => raw)
    .filter((node) => isInZones(node) && reaches.every((terms) => matchesTerms(terms, asClusterNode(node))));
}

/** Whether the pod's data are on this node, or no other node of the input reaches them. */
export const isTiedTo = (context: PodContext, node: string): boolean =>
  volumesOfPod(context).some((volume) => nodeAffinityTerms(volume).length + zoneLabelsOf(volume).length > 0) &&
  nodesReaching(context).every((object) => objectName(object) === node);

export const isNodeDown = (node: JsonObject): boolean =>
  ['Unknown', 'False'].includes(conditionOf(node, 'Ready')?.status ?? '');

export const isCordoned = (node: JsonObject): boolean => typed(node, 'Node').spec?.unschedulable === true;
