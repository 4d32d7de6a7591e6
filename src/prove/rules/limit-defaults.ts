/** The amounts that LimitRanges give to containers without their own (plugin/pkg/admission/limitranger). */
import { typed } from '../../manifest/api/typed';
import type { Container, LimitRangeItem, PodSpec } from '../../manifest/api/types';
import { nearby, ofKind } from '../../manifest/nearby';
import type { Manifests } from '../../manifest/objects';

const limitRanges = ofKind('v1 LimitRange');

export const limitItems = (manifests: Manifests, namespace: string): LimitRangeItem[] =>
  limitRanges(nearby(manifests, namespace)).flatMap(({ raw }) => typed(raw, 'LimitRange').spec?.limits ?? []);

/** A missing request is the container's own limit, before any default (core/v1/defaults.go:SetDefaults_Pod). */
export function withLimitDefaults(pod: PodSpec, items: readonly LimitRangeItem[]): PodSpec {
  function defaulted(container: Container): Container {
    let { limits } = container.resources ?? {};
    let requests = { ...limits, ...container.resources?.requests };
    for (const item of items.filter(({ type }) => type === 'Container')) {
      limits = { ...item.max, ...item.default, ...limits };
      requests = { ...item.min, ...item.max, ...item.default, ...item.defaultRequest, ...requests };
    }
    return { ...container, resources: { limits, requests } };
  }
  return { ...pod, containers: pod.containers.map(defaulted), initContainers: pod.initContainers?.map(defaulted) };
}
