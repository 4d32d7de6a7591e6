/** The claims and volumes of a pod, and the nodes that reach them. */
import { conditionOf, labelsOf, nameOf, specOf } from './metadata';
import type { ClusterNode } from '../../environment';
import { matchesTerms } from '../../environment/placement/node-selection';
import { typed } from '../../manifest/api/typed';
import { isObject, type JsonObject } from '../../manifest/objects';
import { list, object, text } from '../../manifest/values';
import type { PodContext } from '../causes/cause';

/** Only those that the input has. */
export const claimsOfPod = ({ live, workload, claims }: PodContext): JsonObject[] =>
  claims.map((name) => live.find('PersistentVolumeClaim', name, workload.namespace)).filter(isObject);

export const volumeNameOf = (claim: JsonObject): string => text(specOf(claim), 'volumeName');

export const volumesOfPod = (context: PodContext): JsonObject[] =>
  claimsOfPod(context)
    .map((claim) => context.live.find('PersistentVolume', volumeNameOf(claim)))
    .filter(isObject);

/** The terms of a volume's node affinity. Empty if every node reaches it. */
export const reachOf = (volume: JsonObject): readonly JsonObject[] =>
  list(object(object(specOf(volume), 'nodeAffinity'), 'required'), 'nodeSelectorTerms');

export const asClusterNode = (node: JsonObject): ClusterNode => ({
  name: nameOf(node),
  labels: labelsOf(node),
  taints: list(specOf(node), 'taints').map((taint) => ({
    key: text(taint, 'key'),
    value: text(taint, 'value'),
    effect: text(taint, 'effect'),
  })),
  allocatable: {},
});

/** The nodes of the input on which all bound volumes of the pod can be used. */
export function nodesReaching(context: PodContext): JsonObject[] {
  const reaches = volumesOfPod(context)
    .map(reachOf)
    .filter((terms) => terms.length > 0);
  return context.live
    .ofKind('Node')
    .map(({ raw }) => raw)
    .filter((node) =>
      reaches.every((terms) =>
        matchesTerms(
          terms.map((term) => typed(term, 'NodeSelectorTerm')),
          asClusterNode(node),
        ),
      ),
    );
}

/** Whether the pod's data are on this node, or no other node of the input reaches them. */
export const isTiedTo = (context: PodContext, node: string): boolean =>
  volumesOfPod(context).some((volume) => reachOf(volume).length > 0) &&
  nodesReaching(context).every((each) => nameOf(each) === node);

export const isNodeDown = (node: JsonObject): boolean =>
  ['Unknown', 'False'].includes(text(conditionOf(node, 'Ready') ?? {}, 'status'));

export const isCordoned = (node: JsonObject): boolean => specOf(node).unschedulable === true;
