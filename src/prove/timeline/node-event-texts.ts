import type { EventLine } from '.';
import type { Scene } from './scene';
import { typed } from '../../manifest/api/typed';
import type { LabelSelector } from '../../manifest/api/types';
import type { JsonObject } from '../../manifest/json';
import { sortedEntries } from '../../manifest/metadata';
import type { HorizontalPodAutoscaler, ManifestObject } from '../../manifest/objects';

const ofPod = (pod: string, type: EventLine['type'], reason: string, message: string): EventLine => ({
  type,
  reason,
  object: `pod/${pod}`,
  message,
});

/** The scheduler's event for an assigned pod (scheduler/schedule_one.go:bind). */
export function assignedEvent({ subject, names }: Scene, slot: number, node: number): EventLine {
  return ofPod(
    names.pod(slot),
    'Normal',
    'Scheduled',
    `Successfully assigned ${subject.namespace}/${names.pod(slot)} to ${names.node(node)}`,
  );
}

/** The wording of events about volumes (volume/util/operationexecutor/operation_executor.go:generateVolumeMsg). */
const volumeText = (before: string, volume: string, after: string): string =>
  `${before} for volume "${volume}" ${after}`;

/** The attach-detach controller's events, one for each volume (operation_generator.go:GenerateAttachVolumeFunc). */
export function attachedEvents({ names }: Scene, slot: number): EventLine[] {
  return names
    .volumes(slot)
    .map((volume) =>
      ofPod(
        names.pod(slot),
        'Normal',
        'SuccessfulAttachVolume',
        volumeText('AttachVolume.Attach succeeded', volume, ''),
      ),
    );
}

/**
 * The same for volumes that are still attached to another node
 * (attachdetach/reconciler/reconciler.go:reportMultiAttachError).
 */
export function multiAttachEvents({ names }: Scene, slot: number): EventLine[] {
  const why = "Volume is already exclusively attached to one node and can't be attached to another";
  return names
    .volumes(slot)
    .map((volume) =>
      ofPod(names.pod(slot), 'Warning', 'FailedAttachVolume', volumeText('Multi-Attach error', volume, why)),
    );
}

/** The node controller's event (controller/util/node/controller_utils.go:RecordNodeStatusChange). */
export function nodeNotReadyEvents(node: string): EventLine {
  return {
    type: 'Normal',
    reason: 'NodeNotReady',
    object: `node/${node}`,
    message: `Node ${node} status is now: NodeNotReady`,
  };
}

/** The same for each pod that was ready on the node (MarkPodsNotReady). */
export const podNotReadyEvent = (pod: string): EventLine => ofPod(pod, 'Warning', 'NodeNotReady', 'Node is not ready');

/** The taint manager's event (tainteviction/taint_eviction.go:emitPodDeletionEvent). */
export const evictedEvent = (namespace: string, pod: string): EventLine =>
  ofPod(pod, 'Normal', 'TaintManagerEviction', `Marking for deletion Pod ${namespace}/${pod}`);

/** The autoscaler's event (podautoscaler/horizontal.go:reconcileAutoscaler). */
export function rescaledEvent(
  autoscaler: ManifestObject<HorizontalPodAutoscaler>,
  replicas: number,
  up: boolean,
): EventLine {
  const reason = up ? `${metricOf(autoscaler.raw)} above target` : 'All metrics below target';
  return {
    type: 'Normal',
    reason: 'SuccessfulRescale',
    object: `horizontalpodautoscaler/${autoscaler.name}`,
    message: `New size: ${replicas}; reason: ${reason}`,
  };
}

const USE_OF_CPU = 'cpu resource utilization (percentage of request)';

/**
 * The first metric in the autoscaler's wording (computeReplicasForMetric and its callees); by default the CPU usage.
 */
function metricOf(autoscaler: JsonObject): string {
  const metric = typed(autoscaler, 'HorizontalPodAutoscaler').spec?.metrics?.[0];
  if (metric === undefined) return USE_OF_CPU;
  const { type, resource, containerResource, pods, object, external } = metric;
  if (type === 'Resource' || type === 'ContainerResource') {
    const { name = '', target } = resource ?? containerResource ?? {};
    if (target?.type !== 'Utilization') return `${name} resource`;
    return `${name} ${type === 'Resource' ? '' : 'container '}resource utilization (percentage of request)`;
  }
  const { name = '', selector } = (pods ?? object ?? external)?.metric ?? {};
  if (type === 'Pods') return `pods metric ${name}`;
  if (object?.target.type === 'Value') return `${object.describedObject.kind} metric ${name}`;
  // An average of an object's metric is called external, too (computeStatusForObjectMetric).
  return `external metric ${name}(${selectorText(selector)})`;
}

/** A label selector as Go prints a pointer to it (apimachinery, meta/v1/generated.pb.go:String). */
function selectorText(selector: LabelSelector | undefined): string {
  if (selector === undefined) return 'nil';
  const labels = sortedEntries(selector.matchLabels).map(([key, value]) => `${key}: ${value},`);
  const requirements = (selector.matchExpressions ?? []).map(
    (requirement) =>
      `LabelSelectorRequirement{Key:${requirement.key},Operator:${requirement.operator},Values:[` +
      `${(requirement.values ?? []).join(' ')}],},`,
  );
  return (
    `&LabelSelector{MatchLabels:map[string]string{${labels.join('')}},` +
    `MatchExpressions:[]LabelSelectorRequirement{${requirements.join('')}},}`
  );
}
