/** Readers for the origin of objects: their labels, pod templates and images. */
import { repositoryOf } from '../../images/reference';
import type { JsonObject, WrittenObject } from '../../manifest/objects';
import { list, object, text, textIf } from '../../manifest/values';

export const labelsOf = ({ raw }: WrittenObject): JsonObject => object(object(raw, 'metadata'), 'labels');
export const annotationsOf = ({ raw }: WrittenObject): JsonObject => object(object(raw, 'metadata'), 'annotations');
export const podLabelsOf = (set: JsonObject): { [key: string]: string } =>
  object(object(object(object(set, 'spec'), 'template'), 'metadata'), 'labels') as { [key: string]: string };

/** Whether the selector of a Service matches the pods of a set, apart from labels that they get while they run. */
export function maySelect(selector: JsonObject, { raw }: Pick<WrittenObject, 'raw'>): boolean {
  const [wanted, labels] = [Object.entries(selector), podLabelsOf(raw)];
  return (
    wanted.some(([key, value]) => labels[key] === value) &&
    wanted.every(([key, value]) => (labels[key] ?? value) === value)
  );
}

/** Charts before Helm 3 have the labels `release` and `chart`. */
export const instanceOf = (each: WrittenObject): string | undefined =>
  textIf(annotationsOf(each), 'meta.helm.sh/release-name') ??
  textIf(labelsOf(each), 'app.kubernetes.io/instance') ??
  textIf(labelsOf(each), 'release');
export const nameLabelOf = (each: WrittenObject): string | undefined =>
  textIf(labelsOf(each), 'app.kubernetes.io/name') ?? textIf(labelsOf(each), 'app');
export const chartOf = (each: WrittenObject): string | undefined =>
  textIf(labelsOf(each), 'helm.sh/chart') ?? textIf(labelsOf(each), 'chart');

/** The name below `bitnami/`, also in a mirror. A copy under another path is known by a variable of the charts. */
export function bitnamiName(container: JsonObject): string | undefined {
  const parts = repositoryOf(text(container, 'image')).split('/');
  const isBitnami =
    /^bitnami(?:legacy|secure)?$/.test(parts.at(-2) ?? '') ||
    (parts[0] !== 'library' && list(container, 'env').some(({ name }) => name === 'BITNAMI_DEBUG'));
  return isBitnami ? parts.at(-1)!.replace(/^bitnami-/, '') : undefined;
}
