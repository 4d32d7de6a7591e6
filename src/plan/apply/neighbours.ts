/** Finds other objects of a unit without parsing them. */
import { type Applied, latestOf } from './applied';
import type { WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { isOwn } from '../../manifest/registered';

type Results = readonly Applied[];

/** Stands for the kinds of all other API groups. */
export const CUSTOM = '';

const kindOf = (object: WrittenObject): string => (isOwn(object) ? object.kind : CUSTOM);

const byKind = perObject((results: Results) =>
  Map.groupBy(results, (applied) => `${kindOf(latestOf(applied))} ${latestOf(applied).namespace}`),
);

const changedByKind = perObject((results: Results) => byKind(results.filter(({ outcome }) => outcome !== 'unchanged')));

const byName = perObject(
  (results: Results) =>
    new Map(
      results.flatMap((applied) => {
        const object = latestOf(applied);
        // The namespace in the manifest of an object without one means nothing.
        return [object.namespace, ''].map(
          (namespace) => [`${kindOf(object)} ${namespace} ${object.name}`, applied] as const,
        );
      }),
    ),
);

export const resultsOfKinds = (results: Results, namespace: string, kinds: readonly string[]): Applied[] =>
  kinds.flatMap((kind) => byKind(results).get(`${kind} ${namespace}`) ?? []);

/** Also true if one is created or removed. */
export const isAnyChanged = (results: Results, namespace: string, kinds: readonly string[]): boolean =>
  kinds.some((kind) => changedByKind(results).has(`${kind} ${namespace}`));

/** @param namespace empty for kinds without one */
export const findResult = (results: Results, kind: string, namespace: string, name: string): Applied | undefined =>
  byName(results).get(`${kind} ${namespace} ${name}`);
