import { typed } from './api/typed';
import { annotationOf } from './metadata';
import type { JsonObject } from './objects';

/**
 * The storage class that a claim names. The deprecated annotation wins (component-helpers,
 * storage/volume/helpers.go:GetPersistentVolumeClaimClass).
 */
export const classNameOf = (claim: JsonObject): string | undefined =>
  annotationOf(claim, 'volume.beta.kubernetes.io/storage-class') ??
  typed(claim.spec, 'PersistentVolumeClaimSpec').storageClassName;
