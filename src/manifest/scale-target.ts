import type { HorizontalPodAutoscaler, ManifestObject, WrittenObject } from './objects';

/** A workload. Without a kind, it is a StatefulSet. */
export type ScaleTarget = Pick<WrittenObject, 'namespace' | 'name'> & { readonly kind?: string };

/** Whether an autoscaler scales a workload. One without the target's apiVersion is taken to mean it. */
export function scales(autoscaler: ManifestObject<HorizontalPodAutoscaler>, set: ScaleTarget): boolean {
  const { apiVersion, kind, name } = autoscaler.object.spec.scaleTargetRef;
  const { kind: wanted = 'StatefulSet' } = set;
  if (wanted === 'StatefulSet' && apiVersion && !apiVersion.startsWith('apps/')) return false;
  return kind === wanted && name === set.name && autoscaler.namespace === set.namespace;
}
