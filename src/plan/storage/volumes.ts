/** The volume of a claim, as far as the manifests show it, and the data behind a volume. */
import { typed } from '../../manifest/api/typed';
import type { PersistentVolumeSpec, Volume } from '../../manifest/api/types';
import { claimSpec, classNameOf, requestedSize, volumeSpec } from '../../manifest/claims';
import { labelsOf } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import { quantityOf } from '../../manifest/quantity';
import { selects } from '../../manifest/selector';
import { linear } from '../../manifest/linear';

/**
 * Identifies data. Two volumes with the same export, folder or handle have the same data, whatever their claims are
 * called.
 */
export type DataKey = string;

const trimmed = (path: string): string => path.replace(linear(/(.)\/+$/), '$1');

/** The objects of one version of a unit that decide where data are. */
export interface StorageObjects {
  readonly claims: readonly WrittenObject[];
  readonly persistentVolumes: readonly WrittenObject[];
  readonly storageClasses: readonly WrittenObject[];
}

/** The data behind a source in a pod or a PersistentVolume. Undefined if it does not keep data beyond the pod. */
export function dataOfSource(source: Volume | PersistentVolumeSpec): DataKey | undefined {
  const { nfs, hostPath, csi } = source;
  if (nfs !== undefined) return `nfs ${nfs.server}:${trimmed(nfs.path)}`;
  // The volumes of pods have neither `local` nor a handle.
  const persistent = typed(source, 'PersistentVolumeSpec');
  const folder = hostPath ?? persistent.local;
  if (folder !== undefined) return `directory ${trimmed(folder.path)}`;
  const handle = persistent.csi?.volumeHandle;
  if (csi !== undefined) return handle ? `csi ${csi.driver} ${handle}` : undefined;
  const other = OTHER_SOURCES.find((name) => source[name] !== undefined);
  return other && `${other} ${JSON.stringify(source[other])}`;
}

const OTHER_SOURCES = [
  'iscsi',
  'rbd',
  'cephfs',
  'fc',
  'awsElasticBlockStore',
  'gcePersistentDisk',
  'azureDisk',
  'azureFile',
  'cinder',
  'glusterfs',
  'vsphereVolume',
  'portworxVolume',
  'quobyte',
  'scaleIO',
  'storageos',
  'flexVolume',
] as const;

/** The PersistentVolume of a claim. Undefined if the provisioner of its class makes one. */
export function volumeOf(claim: WrittenObject, { persistentVolumes }: StorageObjects): WrittenObject | undefined {
  const { volumeName, selector } = claimSpec(claim.raw);
  if (volumeName) return persistentVolumes.find(({ name }) => name === volumeName);
  const reserved = persistentVolumes.find((volume) => isReservedFor(volume, claim));
  if (reserved !== undefined) return reserved;
  // Without a class, the default one makes a volume.
  if (classNameOf(claim.raw) === undefined) return undefined;
  const fitting = persistentVolumes.filter(
    (volume) =>
      volumeSpec(volume.raw).claimRef === undefined &&
      whyUnfit(volume, claim) === undefined &&
      selects({ matchLabels: selector?.matchLabels }, labelsOf(volume.raw)),
  );
  // persistentvolume/index.go:findBestMatchForClaim takes the smallest.
  return fitting.sort((a, b) => Number(capacity(a) - capacity(b)))[0];
}

const capacity = ({ raw }: WrittenObject): bigint => quantityOf(volumeSpec(raw).capacity?.storage ?? 0).nanos;

/** Undefined if the volume satisfies the claim (persistentvolume/pv_controller.go:checkVolumeSatisfyClaim). */
export function whyUnfit(volume: WrittenObject, claim: WrittenObject): string | undefined {
  const { storageClassName = '', accessModes = [] } = volumeSpec(volume.raw);
  if (capacity(volume) < quantityOf(requestedSize(claim.raw)).nanos) {
    return `volume ${volume.name} is smaller than it asks for`;
  }
  // A claim without a class gets the default one, which the manifests do not show.
  const wantedClass = classNameOf(claim.raw);
  if (wantedClass !== undefined && wantedClass !== storageClassName) {
    return `volume ${volume.name} has storageClassName "${storageClassName}", not "${wantedClass}"`;
  }
  const missingModes = (claimSpec(claim.raw).accessModes ?? []).filter((mode) => !accessModes.includes(mode));
  return missingModes.length === 0 ? undefined : `volume ${volume.name} is not ${missingModes.join(' or ')}`;
}

export function isReservedFor(volume: WrittenObject, claim: WrittenObject): boolean {
  const { claimRef } = volumeSpec(volume.raw);
  return claimRef?.name === claim.name && claimRef.namespace === claim.namespace;
}

export function dataOfClaim(claim: WrittenObject, storage: StorageObjects): DataKey {
  const volume = volumeOf(claim, storage);
  const data = volume && dataOfSource(volumeSpec(volume.raw));
  if (data !== undefined) return data;
  const { volumeName } = claimSpec(claim.raw);
  return volumeName ? `volume ${volumeName}` : `PVC ${claim.namespace}/${claim.name}`;
}

/** Nothing deletes the data of these sources, whatever the reclaim policy says. */
const WITHOUT_DELETER = ['nfs', 'hostPath', 'local'] as const;

/** Whether the data are deleted with the claim (persistentvolume/pv_controller.go:reclaimVolume). */
export function isDeletedWithClaim(claim: WrittenObject, storage: StorageObjects): boolean {
  const volume = volumeOf(claim, storage);
  if (volume === undefined) return !classRetains(classNameOf(claim.raw), storage.storageClasses);
  const spec = volumeSpec(volume.raw);
  return spec.persistentVolumeReclaimPolicy === 'Delete' && !WITHOUT_DELETER.some((source) => spec[source]);
}

/** Whether the volumes of a class outlive their claims. A class that the manifests lack is taken to delete them. */
export function classRetains(className: string | undefined, storageClasses: readonly WrittenObject[]): boolean {
  const storageClass = storageClasses.find(({ name }) => name === className);
  return typed(storageClass?.raw, 'StorageClass').reclaimPolicy === 'Retain';
}
