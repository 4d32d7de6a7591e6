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
  const name = database ?? /([^/]+)\.pgbackrest$/.exec(place ?? '')?.[1];
  if (name === undefined) return undefined;
  return live[version]
    .mentioning(['StatefulSet'], undefined, name)
    .find((other) => (other.name !== set.name || other.namespace !== set.namespace) && namesSource(set, other));
}
