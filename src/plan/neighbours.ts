/** Finds other objects of a unit without parsing them. */
import type { Applied } from './apply';
import { groupedBy } from '../manifest/grouped';
import type { WrittenObject } from '../manifest/objects';
import { perObject } from '../manifest/per-object';
import { isOwn } from '../manifest/registered';

type Results = readonly Applied[];

/** The object as it was written last. */
export const latestOf = ({ old, new: written }: Applied): WrittenObject => (written ?? old)!;

/** Stands for the kinds of all other API groups. */
export const CUSTOM = '';

const kindOf = (written: WrittenObject): string => (isOwn(written) ? written.kind : CUSTOM);

const byKind = perObject((results: Results) =>
  groupedBy(results, (each) => `${kindOf(latestOf(each))} ${latestOf(each).namespace}`),
);

const changedByKind = perObject((results: Results) => byKind(results.filter(({ outcome }) => outcome !== 'unchanged')));

const byName = perObject(
  (results: Results) =>
    new Map(
      results.flatMap((each) => {
        const written = latestOf(each);
        // The namespace in the manifest of an object without one means nothing.
        return [written.namespace, ''].map(
          (namespace) => [`${kindOf(written)} ${namespace} ${written.name}`, each] as const,
        );
      }),
    ),
);

export const allIn = (results: Results, namespace: string, kinds: readonly string[]): Applied[] =>
  kinds.flatMap((kind) => byKind(results).get(`${kind} ${namespace}`) ?? []);

/** Also true if one is created or removed. */
export const isAnyChanged = (results: Results, namespace: string, kinds: readonly string[]): boolean =>
  kinds.some((kind) => changedByKind(results).has(`${kind} ${namespace}`));

/** @param namespace empty for kinds without one */
export const named = (results: Results, kind: string, namespace: string, name: string): Applied | undefined =>
  byName(results).get(`${kind} ${namespace} ${name}`);

/** The manifest behind the object in the cluster after the change. A refused object stays as it was. */
export const inEffect = ({ old, new: written, outcome }: Applied): WrittenObject | undefined =>
  outcome === 'refused' ? old : (written ?? old);
