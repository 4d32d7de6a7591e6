import type { HorizontalPodAutoscaler, ManifestObject, WrittenObject } from './objects';

/** Whether an autoscaler scales a StatefulSet. One without the target's apiVersion is taken to mean it. */
export function scales(
  autoscaler: ManifestObject<HorizontalPodAutoscaler>,
  set: Pick<WrittenObject, 'namespace' | 'name'>,
): boolean {
  const { apiVersion, kind, name } = autoscaler.object.spec.scaleTargetRef;
  if (apiVersion && !apiVersion.startsWith('apps/')) return false;
  return kind === 'StatefulSet' && name === set.name && autoscaler.namespace === set.namespace;
}
