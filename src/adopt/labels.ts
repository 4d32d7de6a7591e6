/** The labels and the pod template of objects. */
import type { JsonObject, WrittenObject } from '../manifest/objects';
import { object, textIf } from '../manifest/values';

export const labelsOf = ({ raw }: WrittenObject): JsonObject => object(object(raw, 'metadata'), 'labels');
export const podOf = (set: JsonObject): JsonObject => object(object(object(set, 'spec'), 'template'), 'spec');
export const podLabelsOf = (set: JsonObject): { [key: string]: string } =>
  object(object(object(object(set, 'spec'), 'template'), 'metadata'), 'labels') as { [key: string]: string };

/** Charts before Helm 3 have the labels `release` and `chart`. */
export const instanceOf = (each: WrittenObject): string | undefined =>
  textIf(object(object(each.raw, 'metadata'), 'annotations'), 'meta.helm.sh/release-name')
    ?? textIf(labelsOf(each), 'app.kubernetes.io/instance') ?? textIf(labelsOf(each), 'release');
export const chartOf = (each: WrittenObject): string | undefined =>
  textIf(labelsOf(each), 'helm.sh/chart') ?? textIf(labelsOf(each), 'chart');
