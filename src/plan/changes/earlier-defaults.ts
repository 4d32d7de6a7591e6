/** Up to release 1.7.0, a program chose among several defaults. No server rolls between the pods of two of them. */
import { wasDatabase } from './released-databases';
import type { Subject } from '../../subject';
import { databaseOf } from '../../subject/database';

/** The defaults of a database without the annotation. */
const FIRST_DEFAULTS = '1.2';

/** Undefined unless both versions are a `StatefulDatabase`, and their defaults differ. */
export function defaultsChange(before: Subject, after: Subject): { from: string; to: string } | undefined {
  if (databaseOf(after) === undefined || !wasDatabase(before, after)) return undefined;
  const [from, to] = [before, after].map((set) => databaseOf(set)?.defaults ?? FIRST_DEFAULTS);
  return from === to ? undefined : { from, to };
}
