/** Claims as they are in a running cluster: bound to a volume, so that they may grow and nothing else. */
import { typed } from '../../manifest/api/typed';
import { claimSpec, classNameOf, requestedSize, sizeChange, volumeSpec } from '../../manifest/claims';
import { isObject, type JsonObject } from '../../manifest/json';
import { objectName } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import type { PlanError } from '../report';
import { isReservedFor } from '../storage/volumes';

/** Stands for the name that the provisioner gives to a volume. */
const GENERATED = 'pvc-generated';

/** The claim of an old manifest, bound to a volume of the requested size. */
export function bindClaim(claim: JsonObject, volume = GENERATED): JsonObject {
  const { spec = {}, status } = typed(claim, 'PersistentVolumeClaim');
  if (status?.phase === 'Bound') return claim;
  return {
    ...claim,
    spec: { ...spec, volumeName: spec.volumeName || volume },
    status: { phase: 'Bound', accessModes: spec.accessModes, capacity: { storage: requestedSize(claim) } },
  };
}

/**
 * Whether a patch removes the class that the admission plugin DefaultStorageClass has given to a claim. kubectl sends
 * a null of the manifest with every apply, and once more when the line is left out. A claim that names or selects its
 * volume suggests a cluster without a default class.
 */
export function resetsClass(before: JsonObject, after: JsonObject): boolean {
  // The typed claim does not tell null from a missing field.
  const hasNull = ({ spec }: JsonObject) => isObject(spec) && spec.storageClassName === null;
  const getsDefault = (claim: JsonObject): boolean => {
    const { storageClassName, volumeName, selector } = claimSpec(claim);
    return storageClassName === undefined && !volumeName && !selector;
  };
  return (hasNull(before) || hasNull(after)) && getsDefault(before) && getsDefault(after);
}

/** The claim with the class that the API server has filled in. Only its presence matters. */
export const withDefaultClass = (claim: JsonObject): JsonObject => ({
  ...claim,
  spec: { storageClassName: 'default', ...claimSpec(claim) },
});

/** A `volumeName` that is added to a claim. The API server accepts it only if the claim is bound to this volume. */
export interface Pin {
  readonly volume: string;
  /** Whether the manifests show that it is. */
  readonly isKnown: boolean;
}

/** Provisioners name a volume after the uid of its claim. */
const PROVISIONED = /^pvc-[\da-f]{8}-/;

/** Undefined if no name is added, or if the claim cannot be bound to this volume. */
export function pinOf(
  live: JsonObject,
  claim: WrittenObject,
  volumesBefore: readonly WrittenObject[],
  volumesAfter: readonly WrittenObject[],
): Pin | undefined {
  const volume = claimSpec(claim.raw).volumeName;
  if (!volume || claimSpec(live).volumeName) return undefined;
  const reserved = volumesBefore.filter((candidate) => isReservedFor(candidate, claim));
  if (reserved.length > 0) {
    return reserved.some(({ name }) => name === volume) ? { volume, isKnown: reserved.length === 1 } : undefined;
  }
  const existing = volumesBefore.find(({ name }) => name === volume);
  if (existing !== undefined) return volumeSpec(existing.raw).claimRef ? undefined : { volume, isKnown: false };
  // A volume that is new in the manifests does not exist yet, unless it was copied there from the cluster.
  const isNew = volumesAfter.some(({ name }) => name === volume) && !PROVISIONED.test(volume);
  return isNew ? undefined : { volume, isKnown: false };
}

/** The claim without what `bindClaim` has added. */
export function withoutBinding(claim: JsonObject, before: JsonObject): JsonObject {
  const { volumeName, ...spec } = claimSpec(claim);
  return {
    ...claim,
    spec: volumeName === GENERATED || volumeName === undefined ? spec : { ...spec, volumeName },
    status: before.status,
  };
}

/** Without a name, the default class. Undefined if the manifests have none, or several that differ. */
export type FindClass = (name: string | undefined) => WrittenObject | undefined;

/** Undefined if the manifests do not have the class of the claim. */
export function allowsGrowth(claim: JsonObject, findClass: FindClass): boolean | undefined {
  const className = classNameOf(claim);
  if (className === '') return false;
  const storageClass = findClass(className);
  return storageClass && typed(storageClass.raw, 'StorageClass').allowVolumeExpansion === true;
}

/**
 * The admission plugin PersistentVolumeClaimResize (plugin/pkg/admission/storage/persistentvolume/resize/admission.go).
 * A class that the manifests do not have is taken to allow growth.
 */
export function resizeError(claim: JsonObject, before: JsonObject, findClass: FindClass): PlanError | undefined {
  if (sizeChange(before, claim) <= 0n) return undefined;
  if (allowsGrowth(claim, findClass) !== false) return undefined;
  const name = objectName(claim);
  const why =
    'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize';
  return { field: '', reason: 'Forbidden', message: `persistentvolumeclaims "${name}" is forbidden: ${why}` };
}
