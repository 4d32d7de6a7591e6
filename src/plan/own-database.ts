/** The facts that a `StatefulDatabase` states in the annotations of its set. */
import { releasedAnnotations } from './released-databases';
import { versionOf } from '../images/reference';
import {
  CERTIFICATES_VOLUME,
  ENGINE_ANNOTATION,
  LEAVING_ANNOTATION,
  UPGRADE_ANNOTATION,
} from '../manifest/annotations';
import type { JsonObject } from '../manifest/objects';
import { object, textIf } from '../manifest/values';
import { podOf } from '../prove/rules/pods';
import type { Subject } from '../subject';
import type { UnchangedSet, UpdatedSet } from './set-change';

export type Edit = UpdatedSet | UnchangedSet;

const annotationsOf = ({ manifest: { raw } }: Subject): JsonObject => object(object(raw, 'metadata'), 'annotations');

export const ownEngineOf = (set: Subject): string | undefined => textIf(annotationsOf(set), ENGINE_ANNOTATION);

export const hasCertificate = (set: Subject): boolean =>
  (podOf(set).volumes ?? []).some(({ name }) => name === CERTIFICATES_VOLUME);

/** Whether `tlsSecretName` is added or removed. */
export const switchesCertificates = ({ old, new: wanted }: Edit): boolean =>
  ownEngineOf(wanted) !== undefined && hasCertificate(old) !== hasCertificate(wanted);

/** Whether the members beyond a lower number of replicas leave their cluster without a step by hand. */
export function shrinksTo(set: Subject, from: number, to: number): boolean {
  const leaving = textIf(annotationsOf(set), LEAVING_ANNOTATION);
  return to > 0 && to < from && (leaving === 'any' || (leaving === 'minority' && 2 * to > from));
}

/** Whether the pods of a set upgrade the data that a server of this image has written. */
export const upgradesDataOf = (set: Subject, image: string): boolean =>
  textIf(annotationsOf(set), UPGRADE_ANNOTATION) === String(versionOf(image)?.[0]);

/** The lines of one annotation, before and after. None if the new set is no `StatefulDatabase`. */
export function stated(edit: Edit, annotation: string): [before: string[], after: string[]] {
  if (ownEngineOf(edit.new) === undefined) return [[], []];
  const old = ownEngineOf(edit.old) === undefined ? releasedAnnotations(edit) : annotationsOf(edit.old);
  const linesIn = (annotations: JsonObject): string[] => textIf(annotations, annotation)?.split('\n') ?? [];
  return [linesIn(old), linesIn(annotationsOf(edit.new))];
}
