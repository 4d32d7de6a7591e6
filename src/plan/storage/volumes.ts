/** Which volume a claim has, as far as the manifests show it, and where the data of a volume are. */
import { classNameOf } from '../../manifest/claim-class';
import type { JsonObject, WrittenObject } from '../../manifest/objects';
import { isObject } from '../../manifest/objects';
import { quantityOf } from '../../manifest/quantity';
import { object, objectIf, pairs, text, texts } from '../../manifest/values';

/**
 * Identifies data. Two volumes with the same export, folder or handle have the same data, whatever their claims are
 * called.
 */
export type DataKey = string;

const trimmed = (path: string): string => path.replace(/(?<=.)\/+$/, '');

/** The data behind a source in a pod or a PersistentVolume. Undefined if it does not keep data beyond the pod. */
export function dataOfSource(source: JsonObject): DataKey | undefined {
  const [nfs, hostPath, local, csi] = ['nfs', 'hostPath', 'local', 'csi'].map((name) => objectIf(source, name));
  if (nfs !== undefined) return `nfs ${text(nfs, 'server')}:${trimmed(text(nfs, 'path'))}`;
  const folder = hostPath ?? local;
  if (folder !== undefined) return `folder ${trimmed(text(folder, 'path'))}`;
  if (csi !== undefined) {
    const handle = text(csi, 'volumeHandle');
    return handle === '' ? undefined : `csi ${text(csi, 'driver')} ${handle}`;
  }
  const other = OTHER_SOURCES.find((name) => objectIf(source, name) !== undefined);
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
];

/** Those of one side of a change. */
export interface Volumes {
  readonly persistentVolumes: readonly WrittenObject[];
}

/** The PersistentVolume of a claim. Undefined if the provisioner of its class makes one. */
export function volumeOf(claim: WrittenObject, { persistentVolumes }: Volumes): WrittenObject | undefined {
  const spec = object(claim.raw, 'spec');
  const named = text(spec, 'volumeName');
  if (named !== '') return persistentVolumes.find(({ name }) => name === named);
  const reserved = persistentVolumes.find((volume) => isReservedFor(volume, claim));
  if (reserved !== undefined) return reserved;
  const storageClass = classNameOf(claim.raw);
  // Without a class, the default one makes a volume.
  if (storageClass === undefined) return undefined;
  const fitting = persistentVolumes.filter(({ raw }) => {
    const volume = object(raw, 'spec');
    return (
      objectIf(volume, 'claimRef') === undefined &&
      text(volume, 'storageClassName') === storageClass &&
      texts(spec, 'accessModes').every((mode) => texts(volume, 'accessModes').includes(mode)) &&
      sizeOf(volume) >= sizeOf(spec) &&
      isSelected(raw, objectIf(spec, 'selector'))
    );
  });
  // persistentvolume/index.go:findBestMatchForClaim takes the smallest.
  return [...fitting].sort((a, b) => Number(sizeOf(object(a.raw, 'spec')) - sizeOf(object(b.raw, 'spec'))))[0];
}

/** Whether the claim asks for a new, empty volume. */
export const isBlank = (claim: JsonObject): boolean =>
  ['dataSource', 'dataSourceRef', 'volumeName', 'selector'].every(
    (field) => object(claim, 'spec')[field] === undefined,
  );

function isReservedFor({ raw }: WrittenObject, { name, namespace }: WrittenObject): boolean {
  const reference = objectIf(object(raw, 'spec'), 'claimRef');
  return reference !== undefined && text(reference, 'name') === name && text(reference, 'namespace') === namespace;
}

/** The capacity of a volume, or the request of a claim. */
export const sizeOf = (spec: JsonObject): bigint =>
  quantityOf(object(spec, 'capacity').storage ?? object(object(spec, 'resources'), 'requests').storage ?? 0).nanos;

const isSelected = (volume: JsonObject, selector: JsonObject | undefined): boolean => {
  const labels = new Map(pairs(object(volume, 'metadata'), 'labels'));
  return pairs(selector ?? {}, 'matchLabels').every(([key, value]) => labels.get(key) === value);
};

export function dataOfClaim(claim: WrittenObject, volumes: Volumes): DataKey {
  const volume = volumeOf(claim, volumes);
  const known = volume && dataOfSource(object(volume.raw, 'spec'));
  const named = text(object(claim.raw, 'spec'), 'volumeName');
  return known ?? (named === '' ? `claim ${claim.namespace}/${claim.name}` : `volume ${named}`);
}

/** Nothing deletes the data of these sources, whatever the reclaim policy says. */
const WITHOUT_DELETER = ['nfs', 'hostPath', 'local'];

/** Whether the data are deleted with the claim (persistentvolume/pv_controller.go:reclaimVolume). */
export function isDeletedWithClaim(
  claim: WrittenObject,
  volumes: Volumes,
  storageClasses: readonly WrittenObject[],
): boolean {
  const volume = volumeOf(claim, volumes);
  if (volume !== undefined) {
    const spec = object(volume.raw, 'spec');
    return (
      text(spec, 'persistentVolumeReclaimPolicy') === 'Delete' && !WITHOUT_DELETER.some((name) => isObject(spec[name]))
    );
  }
  const own = storageClasses.find(({ name }) => name === classNameOf(claim.raw));
  return own === undefined || text(own.raw, 'reclaimPolicy') !== 'Retain';
}
