/** Claims as they are in a running cluster: bound to a volume, so that they may grow and nothing else. */
import { classNameOf } from '../../manifest/claim-class';
import type { Json, JsonObject, WrittenObject } from '../../manifest/objects';
import { quantityOf } from '../../manifest/quantity';
import { isKind } from '../../manifest/registered';
import { object, objectIf, text } from '../../manifest/values';
import type { PlanError } from '../report';

/** Stands for the name that the provisioner gives to a volume. */
const GENERATED = 'pvc-generated';

const sizeOf = (claim: JsonObject): Json | undefined =>
  object(object(object(claim, 'spec'), 'resources'), 'requests').storage;

/** The claim of an old manifest, bound to a volume of the requested size. */
export function bound(claim: JsonObject, volume = GENERATED): JsonObject {
  const spec = object(claim, 'spec');
  if (text(object(claim, 'status'), 'phase') === 'Bound') return claim;
  return {
    ...claim,
    spec: { ...spec, volumeName: text(spec, 'volumeName') || volume },
    status: { phase: 'Bound', accessModes: spec.accessModes, capacity: { storage: sizeOf(claim) } },
  };
}

/**
 * Whether a patch removes the class that the admission plugin DefaultStorageClass has given to a claim. kubectl sends
 * a null of the manifest with every apply, and once more when the line is left out. A claim that names or selects its
 * volume suggests a cluster without a default class.
 */
export function resetsClass(old: JsonObject, written: JsonObject): boolean {
  const specs = [old, written].map((claim) => object(claim, 'spec'));
  return (
    specs.some(({ storageClassName }) => storageClassName === null) &&
    specs.every(
      ({ storageClassName, volumeName, selector }) => (storageClassName ?? null) === null && !volumeName && !selector,
    )
  );
}

/** The claim with the class that the API server has filled in. Only its presence matters. */
export const withDefaultClass = (claim: JsonObject): JsonObject => ({
  ...claim,
  spec: { storageClassName: 'default', ...object(claim, 'spec') },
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
  before: JsonObject,
  claim: WrittenObject,
  olds: readonly WrittenObject[],
  news: readonly WrittenObject[],
): Pin | undefined {
  const [was, volume] = [before, claim.raw].map((each) => text(object(each, 'spec'), 'volumeName'));
  if (was !== '' || volume === '') return undefined;
  const [old, now] = [olds, news].map((all) => all.filter((each) => isKind(each, 'PersistentVolume')));
  const holderOf = ({ raw }: WrittenObject): JsonObject | undefined => objectIf(object(raw, 'spec'), 'claimRef');
  const reserved = old.filter(
    (each) => holderOf(each)?.name === claim.name && holderOf(each)?.namespace === claim.namespace,
  );
  if (reserved.length > 0) {
    return reserved.some(({ name }) => name === volume) ? { volume, isKnown: reserved.length === 1 } : undefined;
  }
  const [named, added] = [old, now].map((all) => all.find(({ name }) => name === volume));
  // A volume that is new in the manifests does not exist yet, unless it was copied there from the cluster.
  const isNew = added !== undefined && !PROVISIONED.test(volume);
  const isOther = named === undefined ? isNew : holderOf(named) !== undefined;
  return isOther ? undefined : { volume, isKnown: false };
}

/** The claim without what `bound` has added. */
export function withoutBinding(claim: JsonObject, before: JsonObject): JsonObject {
  const { volumeName, ...spec } = object(claim, 'spec');
  return {
    ...claim,
    spec: volumeName === GENERATED || volumeName === undefined ? spec : { ...spec, volumeName },
    status: before.status,
  };
}

/**
 * The admission plugin PersistentVolumeClaimResize (plugin/pkg/admission/storage/persistentvolume/resize/admission.go).
 * A class that the manifests do not have is taken to allow growth.
 */
export function resizeError(
  claim: JsonObject,
  before: JsonObject,
  storageClasses: readonly WrittenObject[],
): PlanError | undefined {
  const [size, old] = [claim, before].map((each) => quantityOf(sizeOf(each) ?? '0').nanos);
  if (size <= old) return undefined;
  const storageClass = storageClasses.find(({ name }) => name === classNameOf(claim));
  if (storageClass === undefined || storageClass.raw.allowVolumeExpansion === true) return undefined;
  const name = text(objectIf(claim, 'metadata') ?? {}, 'name');
  const why =
    'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize';
  return { field: '', reason: 'Forbidden', message: `persistentvolumeclaims "${name}" is forbidden: ${why}` };
}
