/** The release, chart and image that an object comes from, by its labels. */
import { serviceSpec } from './fields';
import { repositoryOf } from '../../images/reference';
import type { Container } from '../../manifest/api/types';
import type { JsonObject } from '../../manifest/json';
import { annotationOf, labelOf } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import { serviceSelects } from '../../manifest/selector';
import { podLabels } from '../../manifest/workloads';

/** Whether the selector of a Service matches the pods of a set, apart from labels that they get while they run. */
export function maySelect(service: JsonObject, set: JsonObject): boolean {
  const wanted = Object.entries(serviceSpec(service).selector ?? {});
  const labels = podLabels(set);
  return (
    wanted.some(([key, value]) => labels[key] === value) &&
    wanted.every(([key, value]) => (labels[key] ?? value) === value)
  );
}

/** Whether an object is a Service that selects all pods of a set. */
export const selectsPodsOf = (service: WrittenObject, set: JsonObject): boolean =>
  service.kind === 'Service' &&
  service.apiVersion === 'v1' &&
  serviceSelects(serviceSpec(service.raw).selector, podLabels(set));

/** The name of the release. Charts before Helm 3 have the labels `release` and `chart`. */
export const instanceOf = ({ raw }: WrittenObject): string | undefined =>
  annotationOf(raw, 'meta.helm.sh/release-name') ??
  labelOf(raw, 'app.kubernetes.io/instance') ??
  labelOf(raw, 'release');

export const nameLabelOf = ({ raw }: WrittenObject): string | undefined =>
  labelOf(raw, 'app.kubernetes.io/name') ?? labelOf(raw, 'app');

export const chartOf = ({ raw }: WrittenObject): string | undefined =>
  labelOf(raw, 'helm.sh/chart') ?? labelOf(raw, 'chart');

/** The name below `bitnami/`, also in a mirror. A copy under another path is known by a variable of the charts. */
export function bitnamiName({ image = '', env = [] }: Container): string | undefined {
  const parts = repositoryOf(image).split('/');
  const isBitnami =
    /^bitnami(?:legacy|secure)?$/.test(parts.at(-2) ?? '') ||
    (parts[0] !== 'library' && env.some(({ name }) => name === 'BITNAMI_DEBUG'));
  return isBitnami ? parts.at(-1)!.replace(/^bitnami-/, '') : undefined;
}
