/** The fields in which two versions of an object differ. */
import { compare, type Comparison, isIdentical, type Pair, pairByKey, same } from '../../manifest/compare';
import { isObject, type Json } from '../../manifest/json';
import { parseQuantity, quantityOf } from '../../manifest/quantity';

/** In its path, the items of lists have their names. */
export type Difference = Pair;

const BY_NAME: Comparison<Pair> = {
  isSame: isIdentical,
  children: (pair) => pairByKey(pair, itemName),
  // Controllers compare templates as text, so the order of a list counts.
  differsItself: () => true,
};

/** The fields that differ, as far down as both sides have them. */
export const differencesOf = (before: Json | undefined, after: Json | undefined): Difference[] =>
  compare<Pair>({ path: [], before, after }, BY_NAME);

function itemName(item: Json): string | undefined {
  if (!isObject(item)) return undefined;
  const { name, metadata, mountPath } = item;
  if (typeof mountPath === 'string') return mountPath;
  if (isObject(metadata) && typeof metadata.name === 'string') return metadata.name;
  return typeof name === 'string' ? name : undefined;
}

const isQuantity = (value: Json | undefined): boolean =>
  typeof value === 'string' && typeof parseQuantity(value) !== 'string';

/** Whether the difference has no effect on pods, such as 64Mi and 67108864, or an empty value and a missing one. */
export function isOnlyFormatting({ before, after }: Difference): boolean {
  if (same(before, after)) return true;
  return isQuantity(before) && isQuantity(after) && quantityOf(before).nanos === quantityOf(after).nanos;
}

/** Charts write their version into these labels of every object and pod. */
export const isVersionLabel = ({ path }: Difference): boolean =>
  path.at(-2) === 'labels' && ['helm.sh/chart', 'chart', 'app.kubernetes.io/version'].includes(path.at(-1)!);

export const isInPodTemplate = ({ path }: Difference): boolean => path[0] === 'spec' && path[1] === 'template';
