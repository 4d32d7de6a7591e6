/** KEDA creates a HorizontalPodAutoscaler for each ScaledObject, so that autoscaler is not among the manifests. */
import { typed } from '../../../manifest/api/typed';
import { nearby, ofKind } from '../../../manifest/nearby';
import type { Manifests } from '../../../manifest/objects';
import type { Subject } from '../../../subject';

const DEFAULT_MAX_REPLICAS = 100;

const scaledObjects = ofKind('keda.sh/v1alpha1 ScaledObject');

/** The range of the autoscaler that KEDA creates (scaledobject_types.go:GetHPAMinReplicas and GetHPAMaxReplicas). */
export function rangeOfKeda({ name, namespace }: Subject, manifests: Manifests): Subject['autoscales'] {
  const spec = scaledObjects(nearby(manifests, namespace))
    .map(({ raw }) => typed(raw, 'ScaledObject').spec)
    .find((each) => each?.scaleTargetRef?.kind === 'StatefulSet' && each.scaleTargetRef.name === name);
  if (spec === undefined) return undefined;
  const { minReplicaCount = 0, maxReplicaCount = DEFAULT_MAX_REPLICAS } = spec;
  return { minReplicas: Math.max(1, minReplicaCount), maxReplicas: maxReplicaCount };
}
