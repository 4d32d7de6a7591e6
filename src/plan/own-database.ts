import { ENGINE_ANNOTATION } from '../manifest/annotations';
import { object, textIf } from '../manifest/values';
import type { Subject } from '../subject';

/** The engine of a set that a `StatefulDatabase` has written. */
export const ownEngineOf = ({ manifest: { raw } }: Subject): string | undefined =>
  textIf(object(object(raw, 'metadata'), 'annotations'), ENGINE_ANNOTATION);
