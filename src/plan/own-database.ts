/** The facts that a `StatefulDatabase` states in the annotations of its set. */
import { versionOf } from '../images/reference';
import { ENGINE_ANNOTATION, UPGRADE_ANNOTATION } from '../manifest/annotations';
import { object, textIf } from '../manifest/values';
import type { Subject } from '../subject';

const annotationOf = ({ manifest: { raw } }: Subject, name: string): string | undefined =>
  textIf(object(object(raw, 'metadata'), 'annotations'), name);

export const ownEngineOf = (set: Subject): string | undefined => annotationOf(set, ENGINE_ANNOTATION);

/** Whether the pods of a set upgrade the data that a server of this image has written. */
export const upgradesDataOf = (set: Subject, image: string): boolean =>
  annotationOf(set, UPGRADE_ANNOTATION) === String(versionOf(image)?.[0]);
