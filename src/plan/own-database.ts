/** The facts that a `StatefulDatabase` states in its manifests. */
import { named } from './neighbours';
import type { UnchangedSet, UpdatedSet } from './set-change';
import { containersOf, podSpecOf } from './storage/workloads';
import { versionOf } from '../images/reference';
import { ENGINE_ANNOTATION, UPGRADE_ANNOTATION } from '../manifest/annotations';
import type { JsonObject, WrittenObject } from '../manifest/objects';
import { list, object, text, textIf } from '../manifest/values';
import type { Subject } from '../subject';
import { valuesOf } from '../subject/names/configs';

export type Edit = UpdatedSet | UnchangedSet;

const annotationOf = ({ manifest: { raw } }: Subject, name: string): string | undefined =>
  textIf(object(object(raw, 'metadata'), 'annotations'), name);

export const ownEngineOf = (set: Subject): string | undefined => annotationOf(set, ENGINE_ANNOTATION);

/** Whether the pods of a set upgrade the data that a server of this image has written. */
export const upgradesDataOf = (set: Subject, image: string): boolean =>
  annotationOf(set, UPGRADE_ANNOTATION) === String(versionOf(image)?.[0]);

/** One file of the ConfigMap `<set>-<suffix>`, before and after. Empty where there is none. */
export function fileOf({ name, namespace, surroundings }: Edit, suffix: string, key: string): string[] {
  const applied = named(surroundings.results, 'ConfigMap', namespace, `${name}-${suffix}`);
  return [applied?.old, applied?.new].map((map?: WrittenObject) => map && valuesOf(map).get(key) || '');
}

/** The variables of all containers by name, before and after. */
export const variablesOf = ({ old, new: wanted }: Edit): ReadonlyMap<string, JsonObject>[] =>
  [old, wanted].map(({ manifest: { raw } }) => new Map(containersOf(podSpecOf('StatefulSet', raw))
    .flatMap((container) => list(container, 'env')).map((variable) => [text(variable, 'name'), variable])));
