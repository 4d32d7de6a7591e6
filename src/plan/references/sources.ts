/** The databases that follow each other, among all units. */
import { readFollows, takesNoWrites } from '../../manifest/follows';
import type { WrittenObject } from '../../manifest/objects';
import { readDatabase } from '../../subject/database';
import { identityOf } from '../apply/applied';
import type { Surroundings } from '../changes/surroundings';

/** Whether the first names the second as its source, also if it takes over from it. */
export function namesSource(set: WrittenObject, source: WrittenObject): boolean {
  const { database, namespace = set.namespace, place } = readFollows(set.raw);
  if (place !== undefined)
    return set.raw !== source.raw && readDatabase(source.raw)?.continuousBackups?.place === place;
  return database === source.name && namespace === source.namespace;
}

/** The database that a set names as its source, as it is in this version. Undefined if it is not among the files. */
export function findSource(
  set: WrittenObject,
  version: 'before' | 'after',
  { live }: Surroundings,
): WrittenObject | undefined {
  const { database, place } = readFollows(set.raw);
  const name =
    database ??
    place
      ?.split('/')
      .at(-1)!
      .replace(/\.pgbackrest$/, '');
  if (name === undefined) return undefined;
  return live[version]
    .mentioning(['StatefulSet'], undefined, name)
    .find((other) => identityOf(other) !== identityOf(set) && namesSource(set, other));
}

/** The other followers of the same source that are no followers after the change. */
export function findRivals(follower: WrittenObject, { live }: Surroundings): WrittenObject[] {
  const sourceOf = ({ raw, namespace: own }: WrittenObject): string => {
    const { database, namespace = own, place } = readFollows(raw);
    return place ?? `${namespace}/${database}`;
  };
  return live.before
    .mentioning(['StatefulSet'], undefined, 'follows')
    .filter((other) => identityOf(other) !== identityOf(follower) && sourceOf(other) === sourceOf(follower))
    .flatMap(({ kind, namespace, name }) => live.after.find(kind, namespace, name) ?? [])
    .filter((other) => !takesNoWrites(other));
}
