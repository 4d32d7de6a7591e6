/** The metadata of an object of any kind, or of a template. */
import { DISPOSABLE_ANNOTATION } from './annotations';
import { typed } from './api/typed';
import type { ObjectMeta, OwnerReference, StringMap } from './api/types';
import type { JsonObject } from './json';
import { objectOrEmpty } from './json';

const NONE: StringMap = Object.freeze(Object.create(null));

export const metadataOf = (object: JsonObject | undefined): ObjectMeta => typed(object?.metadata, 'ObjectMeta');

/** Empty if the object has no name. */
export const objectName = (object: JsonObject | undefined): string => metadataOf(object).name ?? '';

export const labelsOf = (object: JsonObject | undefined): StringMap => metadataOf(object).labels ?? NONE;

export const annotationsOf = (object: JsonObject | undefined): StringMap => metadataOf(object).annotations ?? NONE;

export const labelOf = (object: JsonObject | undefined, key: string): string | undefined => labelsOf(object)[key];

export const annotationOf = (object: JsonObject | undefined, key: string): string | undefined =>
  annotationsOf(object)[key];

export const isDeclaredDisposable = (object: JsonObject | undefined): boolean =>
  annotationOf(object, DISPOSABLE_ANNOTATION) === 'true';

/** The owner that manages the object, such as the StatefulSet of a pod. */
export const controllingOwner = (object: JsonObject | undefined): OwnerReference | undefined =>
  metadataOf(object).ownerReferences?.find(({ controller }) => controller);

/** The entries of a map by their keys, so that an answer does not depend on their order in the manifest. */
export const sortedEntries = <T>(map: { readonly [key: string]: T } = {}): [key: string, value: T][] =>
  Object.entries(map).sort(([a], [b]) => (a < b ? -1 : 1));

export interface ObjectIdentity {
  readonly kind: string;
  readonly name: string;
  /** Empty if the manifest names none. */
  readonly namespace: string;
}

export function identify(manifest: JsonObject): ObjectIdentity {
  const { kind = '', metadata } = typed(manifest, 'KubernetesObject');
  return { kind, name: metadata?.name ?? '', namespace: metadata?.namespace ?? '' };
}

/** A copy of an object in which some fields of the metadata are replaced. */
export function withMetadata(object: JsonObject, fields: JsonObject): JsonObject {
  return { ...object, metadata: { ...objectOrEmpty(object.metadata), ...fields } };
}
