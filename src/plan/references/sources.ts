/** The databases that follow each other, among all units. */
import { isFollower, readFollows } from '../../manifest/follows';
import type { WrittenObject } from '../../manifest/objects';
import { readDatabase } from '../../subject/database';
import type { Surroundings } from '../changes/surroundings';

export const takesNoWrites = ({ raw }: WrittenObject): boolean => isFollower(readFollows(raw));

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
    .find((other) => !isSame(other, set) && namesSource(set, other));
}

export const isSame = (a: WrittenObject, b: WrittenObject): boolean => a.name === b.name && a.namespace === b.namespace;

/** The other followers of the same source that are no followers after the change. */
export function findRivals(follower: WrittenObject, { live }: Surroundings): WrittenObject[] {
  const sourceOf = ({ raw, namespace: own }: WrittenObject): string => {
    const { database, namespace = own, place } = readFollows(raw);
    return place ?? `${namespace}/${database}`;
  };
  return live.before
    .mentioning(['StatefulSet'], undefined, 'follows')
    .filter((other) => !isSame(other, follower) && sourceOf(other) === sourceOf(follower))
    .flatMap(({ kind, namespace, name }) => live.after.find(kind, namespace, name) ?? [])
    .filter((other) => !takesNoWrites(other));
}
