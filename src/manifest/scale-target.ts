import type { HorizontalPodAutoscaler, ManifestObject, WrittenObject } from './objects';

/** Whether an autoscaler scales a StatefulSet. One without the target's apiVersion is taken to mean it. */
export const scales = (
  {
    namespace,
    object: {
      spec: { scaleTargetRef: target },
    },
  }: ManifestObject<HorizontalPodAutoscaler>,
  set: Pick<WrittenObject, 'namespace' | 'name'>,
): boolean =>
  namespace === set.namespace &&
  target.kind === 'StatefulSet' &&
  target.name === set.name &&
  /^(?:apps\/|$)/.test(target.apiVersion ?? '');
