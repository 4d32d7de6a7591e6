/** Up to release 1.7.0, a program chose among several defaults. No server rolls between the pods of two of them. */
import { READINESS_ANNOTATION } from '../../manifest/annotations';
import { annotationOf, labelsOf } from '../../manifest/metadata';
import type { Subject } from '../../subject';
import { databaseOf, isDatabase, ownEngineOf } from '../../subject/database';

/** The defaults of a database without the annotation. */
const FIRST_DEFAULTS = '1.2';

/** False for a hand-written StatefulSet. Releases before 1.2.0 wrote the readiness and the labels, but not the engine. */
export function wasDatabase(before: Subject, after: Subject): boolean {
  if (isDatabase(before)) return true;
  const { raw } = before.manifest;
  const isOfEngine = isDatabase(after) && labelsOf(raw)['app.kubernetes.io/name'] === ownEngineOf(after);
  return isOfEngine && annotationOf(raw, READINESS_ANNOTATION) !== undefined;
}

/** Undefined unless both versions are a `StatefulDatabase`, and their defaults differ. */
export function defaultsChange(before: Subject, after: Subject): { from: string; to: string } | undefined {
  if (databaseOf(after) === undefined || !wasDatabase(before, after)) return undefined;
  const [from, to] = [before, after].map((set) => databaseOf(set)?.defaults ?? FIRST_DEFAULTS);
  return from === to ? undefined : { from, to };
}
