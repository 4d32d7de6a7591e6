/** The source of a volume: its plugin, and the storage behind it. */
import type { Kubernetes } from './kubernetes';
import { isSince, versionIn } from '../kubernetes/version';
import type { NodeSelectorTerm } from '../manifest/api/types';
import { isObject, type JsonObject, objectOrEmpty } from '../manifest/json';

/** For each plugin, the fields that name the storage. */
const IDENTITIES: { readonly [plugin: string]: readonly string[] } = {
  awsElasticBlockStore: ['volumeID', 'partition'],
  azureDisk: ['diskURI'],
  azureFile: ['secretName', 'shareName'],
  cephfs: ['monitors', 'path'],
  cinder: ['volumeID'],
  csi: ['driver', 'volumeHandle'],
  fc: ['targetWWNs', 'lun', 'wwids'],
  flexVolume: ['driver', 'options'],
  flocker: ['datasetName', 'datasetUUID'],
  gcePersistentDisk: ['pdName', 'partition'],
  glusterfs: ['endpoints', 'path'],
  hostPath: ['path'],
  iscsi: ['iqn', 'lun'],
  local: ['path'],
  nfs: ['server', 'path'],
  photonPersistentDisk: ['pdID'],
  portworxVolume: ['volumeID'],
  quobyte: ['registry', 'volume'],
  rbd: ['monitors', 'pool', 'image'],
  scaleIO: ['gateway', 'volumeName'],
  storageos: ['volumeNamespace', 'volumeName'],
  vsphereVolume: ['volumePath'],
};

export interface VolumeSource {
  /** The field of the PersistentVolume, such as `iscsi`. */
  readonly plugin: string;
  /** Present for the plugin `csi`. */
  readonly driver?: string;
  /** Equal for PersistentVolumes that name the same storage. */
  readonly storage: string;
}

export function sourceOf(spec: JsonObject): VolumeSource | undefined {
  const plugin = Object.keys(IDENTITIES).find((name) => isObject(spec[name]));
  if (plugin === undefined) return undefined;
  const fields = IDENTITIES[plugin].map((field) => objectOrEmpty(spec[plugin])[field] ?? 0);
  const nodes = plugin === 'hostPath' || plugin === 'local' ? spec.nodeAffinity : undefined;
  const { driver } = objectOrEmpty(spec.csi);
  return { plugin, ...(typeof driver === 'string' && { driver }), storage: JSON.stringify([plugin, fields, nodes]) };
}

/** Labels that many nodes share. Any other label with one value may be the name of a node. */
const SHARED_LABEL = /(?:zone|region|\/os|\/arch|instance-type)$/;

/** Whether the node affinity of a PersistentVolume may leave only one node. */
export const namesOneNode = (terms: readonly NodeSelectorTerm[] = []): boolean =>
  terms.length === 1 &&
  (terms[0].matchExpressions ?? []).some(
    ({ key, operator, values = [] }) => operator === 'In' && values.length === 1 && !SHARED_LABEL.test(key),
  );

/**
 * The first minor version without the plugin (pkg/api/pod/warnings.go:warningsForPodSpecAndMeta). The API server still
 * accepts these volumes, and no kubelet mounts them. In 1.33 to 1.35, a feature gate of the kubelet brings gitRepo back.
 */
const REMOVED: { readonly [plugin: string]: number } = {
  photonPersistentDisk: 16,
  scaleIO: 22,
  flocker: 25,
  quobyte: 25,
  storageos: 25,
  glusterfs: 26,
  cephfs: 31,
  rbd: 31,
  gitRepo: 33,
};

/** The first version without this plugin, if the cluster's version lacks it. It also takes a provisioner in the tree. */
export function removedSince(name: string, { version }: Kubernetes): string | undefined {
  const plain = name.replace(/^kubernetes\.io\//, '').replace('photon-pd', 'photonPersistentDisk');
  const [, minor] = Object.entries(REMOVED).find(([plugin]) => plugin.toLowerCase() === plain.toLowerCase()) ?? [];
  return minor !== undefined && isSince(versionIn(version)!, minor) ? `1.${minor}` : undefined;
}
