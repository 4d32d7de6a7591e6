/** KEDA creates a HorizontalPodAutoscaler for each ScaledObject, so that autoscaler is not among the manifests. */
import type { Subject } from '.';
import { typed } from '../manifest/api/typed';
import { nearby, ofKind } from '../manifest/nearby';
import type { Manifests } from '../manifest/objects';

const DEFAULT_MAX_REPLICAS = 100;

const scaledObjects = ofKind('keda.sh/v1alpha1 ScaledObject');

/** Adds the range of the autoscaler that KEDA creates (scaledobject_types.go:GetHPAMinReplicas and GetHPAMaxReplicas). */
export function withRangeOfKeda(subject: Subject, manifests: Manifests): Subject {
  const spec = scaledObjects(nearby(manifests, subject.namespace))
    .map(({ raw }) => typed(raw, 'ScaledObject').spec)
    .find((each) => each?.scaleTargetRef?.kind === 'StatefulSet' && each.scaleTargetRef.name === subject.name);
  if (spec === undefined || subject.autoscaler !== undefined) return subject;
  const { minReplicaCount = 0, maxReplicaCount = DEFAULT_MAX_REPLICAS } = spec;
  return { ...subject, autoscales: { minReplicas: Math.max(1, minReplicaCount), maxReplicas: maxReplicaCount } };
}

export const hasRangeOfKeda = ({ autoscales, autoscaler }: Subject): boolean =>
  autoscales !== undefined && autoscaler === undefined;
