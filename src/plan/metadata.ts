/** Labels and annotations that only describe an object. Charts change them on every object with each version. */
import type { Applied } from './apply';
import { latestOf } from './neighbours';
import type { Json } from '../manifest/objects';
import { isObject } from '../manifest/objects';
import { perObject } from '../manifest/per-object';
import { isOwn } from '../manifest/registered';
import { list, object, text } from '../manifest/values';
import { changedPaths } from '../operators/changes';

/** Any other key may be an instruction to a controller, so that its effect is not known. */
const DESCRIPTIVE: { readonly [map: string]: readonly string[] | undefined } = {
  labels: [
    'helm.sh/chart',
    'chart',
    'app.kubernetes.io/version',
    'version',
    'heritage',
    'app.kubernetes.io/managed-by',
  ],
  annotations: [
    'helm.sh/chart',
    'app.kubernetes.io/version',
    'kubernetes.io/description',
    'description',
    'controller-gen.kubebuilder.io/version',
    'operator.prometheus.io/version',
  ],
};

/** Whether the field is such a key, and no custom resource of the unit selects objects by it. */
export const isDescriptive = ([first, map, key]: readonly string[], results: readonly Applied[]): boolean =>
  first === 'metadata' &&
  DESCRIPTIVE[map]?.includes(key) === true &&
  !(map === 'labels' && selectedIn(results).has(key));

export const changesOnlyDescription = ({ old, new: written }: Applied, results: readonly Applied[]): boolean =>
  old !== undefined &&
  written !== undefined &&
  old.apiVersion === written.apiVersion &&
  changedPaths(old.raw, written.raw).every((path) => isDescriptive(path, results));

const selectedIn = perObject(
  (results: readonly Applied[]) =>
    new Set(
      results
        .map(latestOf)
        .filter((each) => !isOwn(each))
        .flatMap(({ raw }) => selectedKeys(raw.spec)),
    ),
);

function selectedKeys(value: Json | undefined): string[] {
  if (Array.isArray(value)) return value.flatMap(selectedKeys);
  if (!isObject(value)) return [];
  return [
    ...Object.keys(object(value, 'matchLabels')),
    ...list(value, 'matchExpressions').map((each) => text(each, 'key')),
    ...Object.entries(value).flatMap(([name, each]) => [
      ...(/selector$/i.test(name) && isObject(each) ? Object.keys(each) : []),
      ...selectedKeys(each),
    ]),
  ];
}
