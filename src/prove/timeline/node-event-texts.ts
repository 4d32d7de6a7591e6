import type { EventLine } from '.';
import type { Scene } from './scene';
import type { HorizontalPodAutoscaler, JsonObject, ManifestObject } from '../../manifest/objects';
import { list, object, objectIf, pairs, text, texts } from '../../manifest/values';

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
  const [metric] = list(object(autoscaler, 'spec'), 'metrics');
  if (metric === undefined) return USE_OF_CPU;
  const type = text(metric, 'type');
  const source = object(metric, `${type[0]?.toLowerCase()}${type.slice(1)}`);
  if (type === 'Resource' || type === 'ContainerResource') {
    const name = text(source, 'name');
    return text(object(source, 'target'), 'type') === 'Utilization'
      ? `${name} ${type === 'Resource' ? '' : 'container '}resource utilization (percentage of request)`
      : `${name} resource`;
  }
  const metricOfSource = object(source, 'metric');
  const name = text(metricOfSource, 'name');
  if (type === 'Pods') return `pods metric ${name}`;
  // An average of an object's metric is called external, too (computeStatusForObjectMetric).
  return type === 'Object' && text(object(source, 'target'), 'type') === 'Value'
    ? `${text(object(source, 'describedObject'), 'kind')} metric ${name}`
    : `external metric ${name}(${selectorText(objectIf(metricOfSource, 'selector'))})`;
}

/** A label selector as Go prints a pointer to it (apimachinery, meta/v1/generated.pb.go:String). */
function selectorText(selector: JsonObject | undefined): string {
  if (selector === undefined) return 'nil';
  const labels = pairs(selector, 'matchLabels').map(([key, value]) => `${key}: ${value},`);
  const requirements = list(selector, 'matchExpressions').map(
    (each) =>
      `LabelSelectorRequirement{Key:${text(each, 'key')},Operator:${text(each, 'operator')},Values:[${texts(each, 'values').join(' ')}],},`,
  );
  return `&LabelSelector{MatchLabels:map[string]string{${labels.join('')}},MatchExpressions:[]LabelSelectorRequirement{${requirements.join('')}},}`;
}
