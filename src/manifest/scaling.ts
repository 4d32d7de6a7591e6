/** The autoscaler of a workload: a HorizontalPodAutoscaler, or a ScaledObject from which KEDA makes one. */
import { typed } from './api/typed';
import { annotationOf } from './metadata';
import { nearby, ofKind } from './nearby';
import { kindAndName, type Manifests, type WrittenObject } from './objects';
import { scales, type ScaleTarget } from './scale-target';

export interface Scaling {
  readonly object: WrittenObject;
  /** At least 1. */
  readonly minReplicas: number;
  readonly maxReplicas: number;
  /** If it also stops all pods: the object and its field, such as `ScaledObject db (idleReplicaCount: 0)`. */
  readonly toZero?: string;
}

const scaledObjects = ofKind('keda.sh/v1alpha1 ScaledObject');
const DEFAULT_MAX_REPLICAS = 100;
const PAUSED_AT = 'autoscaling.keda.sh/paused-replicas';

const scaling = (object: WrittenObject, least: number, most: number, zero: string | false): Scaling => ({
  object,
  minReplicas: Math.max(1, least),
  maxReplicas: Math.max(1, least, most),
  ...(zero && { toZero: `${kindAndName(object)} (${zero})` }),
});

/** scaledobject_types.go:GetHPAMinReplicas and GetHPAMaxReplicas; scale_scaledobjects.go:scaleToZeroOrIdle. */
function ofKeda(object: WrittenObject): Scaling {
  const {
    minReplicaCount = 0,
    maxReplicaCount = DEFAULT_MAX_REPLICAS,
    idleReplicaCount,
  } = typed(object.raw, 'ScaledObject').spec!;
  const paused = Number.parseInt(annotationOf(object.raw, PAUSED_AT) ?? '', 10);
  if (paused >= 0) {
    const [least, most] = [Math.min(paused, minReplicaCount), Math.max(paused, maxReplicaCount)];
    if (paused < minReplicaCount || paused > maxReplicaCount)
      return scaling(object, least, most, least === 0 && `${PAUSED_AT}: ${paused}`);
  }
  const field = idleReplicaCount === 0 ? 'idleReplicaCount: 0' : minReplicaCount === 0 && 'minReplicaCount is 0';
  return scaling(object, idleReplicaCount || minReplicaCount, maxReplicaCount, field);
}

export function scalingOf(set: ScaleTarget, manifests: Manifests): Scaling | undefined {
  const near = nearby(manifests, set.namespace);
  const scaled = scaledObjects(near).find(({ raw }) => {
    const target = typed(raw, 'ScaledObject').spec?.scaleTargetRef;
    return (target?.kind ?? 'Deployment') === (set.kind ?? 'StatefulSet') && target?.name === set.name;
  });
  const byKeda = scaled && ofKeda(scaled);
  const autoscaler = near.autoscalers.find((each) => scales(each, set));
  if (autoscaler === undefined) return byKeda;
  const { minReplicas, maxReplicas } = autoscaler.object.spec;
  // KEDA scales to zero by itself, whichever autoscaler has the range.
  return {
    ...(byKeda?.toZero && { toZero: byKeda.toZero }),
    ...scaling(autoscaler, minReplicas, maxReplicas, minReplicas === 0 && 'minReplicas: 0'),
  };
}
