import { emptyLists } from './objects';
import type { Manifests, WrittenObject } from './objects';
import { perObject } from './per-object';

export const NO_OBJECTS: Manifests = emptyLists();

/** The objects of each namespace. */
const byNamespace = perObject((manifests: Manifests): ReadonlyMap<string, Manifests> => {
  const lists = Object.entries<readonly WrittenObject[]>({ ...manifests }).map(
    ([list, objects]) => [list, Map.groupBy(objects, ({ namespace }) => namespace)] as const,
  );
  const namespaces = new Set(lists.flatMap(([, groups]) => [...groups.keys()]));
  const inOne = (namespace: string) =>
    Object.fromEntries(lists.map(([list, groups]) => [list, groups.get(namespace) ?? []])) as unknown as Manifests;
  return new Map([...namespaces].map((namespace) => [namespace, inOne(namespace)]));
});

/**
 * The given objects of one namespace, in their order: only these can affect the pods of a set. All sets of a namespace
 * share one record, so that an index of it is built once (perObject). Without an index, a thousand sets would take a
 * million comparisons.
 */
export const nearby = (manifests: Manifests, namespace: string): Manifests =>
  byNamespace(manifests).get(namespace) ?? NO_OBJECTS;

/** The objects of a kind without a list of its own, such as `v1 LimitRange`. They are found once, not for each set. */
export const ofKind = (type: string): ((manifests: Manifests) => readonly WrittenObject[]) =>
  perObject(({ others }: Manifests) => others.filter(({ apiVersion, kind }) => `${apiVersion} ${kind}` === type));
