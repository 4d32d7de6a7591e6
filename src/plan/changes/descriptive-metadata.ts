/** Labels and annotations that only describe an object. Charts change them on every object with each version. */
import { isObject, type Json } from '../../manifest/json';
import { type Applied, latestOf } from '../apply/applied';
import { typed } from '../../manifest/api/typed';
import { perObject } from '../../manifest/per-object';
import { isOwn } from '../../manifest/registered';
import { selectorKeys } from '../../manifest/selector';
import { changedPaths } from '../../operators/changes';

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
  !(map === 'labels' && selectedLabels(results).has(key));

export const changesOnlyDescription = ({ before, after }: Applied, results: readonly Applied[]): boolean =>
  before !== undefined &&
  after !== undefined &&
  before.apiVersion === after.apiVersion &&
  changedPaths(before.raw, after.raw).every((path) => isDescriptive(path, results));

const selectedLabels = perObject(
  (results: readonly Applied[]) =>
    new Set(
      results
        .map(latestOf)
        .filter((object) => !isOwn(object))
        .flatMap(({ raw }) => selectedKeys(raw.spec)),
    ),
);

/** The labels that any selector in a value asks for, at any depth. */
function selectedKeys(value: Json | undefined): string[] {
  if (Array.isArray(value)) return value.flatMap(selectedKeys);
  if (!isObject(value)) return [];
  const nested = Object.entries(value).flatMap(([name, field]) => {
    const plainKeys = /selector$/i.test(name) && isObject(field) ? Object.keys(field) : [];
    return [...plainKeys, ...selectedKeys(field)];
  });
  return [...selectorKeys(typed(value, 'LabelSelector')), ...nested];
}
