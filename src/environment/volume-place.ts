/** Where a storage class or a PersistentVolume keeps its data. Only known drivers show that data outlive a node. */
import type { StorageClass, Volume } from '.';
import { HOSTNAME, NO_PROVISIONER, ZONE } from './profile';
import { provisionerOf, type VolumePlace } from './provisioners';
import type { NodeSelectorRequirement } from '../manifest/api/types';

/** Drivers of local disks have keys of their own, such as `topology.topolvm.io/node`. */
const NODE_KEY = /(?:hostname|node|node-?(?:name|id)|^metadata\.name)$/i;

const CLOUD_PLUGINS = ['awsElasticBlockStore', 'azureDisk', 'azureFile', 'cinder', 'gcePersistentDisk'];

/** Undefined if the description does not show it. */
export function placeOfClass({
  provisioner,
  topologyKeys,
  allowedTopologies,
  place,
}: StorageClass): VolumePlace | undefined {
  const keys = [...topologyKeys, ...allowedTopologies.flatMap((term) => Object.keys(term))];
  if (provisioner === NO_PROVISIONER || keys.some((key) => NODE_KEY.test(key))) return 'node';
  return place ?? (provisionerOf(provisioner)?.isInCloud ? 'zone' : undefined);
}

/** The values of which each term of the node affinity requires one, for some labels. Empty if a term requires none. */
function requiredBy({ nodeSelectorTerms = [] }: Volume, key: RegExp): string[] {
  const isAsked = (each: NodeSelectorRequirement): boolean => each.operator === 'In' && key.test(each.key);
  const values = nodeSelectorTerms.map(({ matchExpressions = [] }) => matchExpressions.find(isAsked)?.values ?? []);
  return values.some(({ length }) => length === 0) ? [] : [...new Set(values.flat())];
}

/** The only nodes that reach a volume. Empty if it names none. */
export const nodesOfVolume = (volume: Volume): string[] =>
  volume.node === undefined ? requiredBy(volume, NODE_KEY) : [volume.node];

/** A `local` volume with such a node affinity is a file system that all nodes mount, wherever that keeps its data. */
const isForEveryNode = ({ nodeSelectorTerms = [] }: Volume): boolean =>
  nodeSelectorTerms.some(
    ({ matchExpressions = [], matchFields = [] }) =>
      matchFields.length === 0 &&
      matchExpressions.length > 0 &&
      matchExpressions.every(({ key, operator }) => key === HOSTNAME && operator === 'Exists'),
  );

/** Undefined if the description does not show it. */
export function placeOfVolume(volume: Volume): VolumePlace | undefined {
  const { plugin = '', driver } = volume.source ?? {};
  const provisioner = provisionerOf(driver);
  const isOnNode =
    plugin === 'hostPath' ||
    (plugin === 'local' && !isForEveryNode(volume)) ||
    provisioner?.topologyKeys.includes(HOSTNAME);
  if (isOnNode || nodesOfVolume(volume).length === 1) return 'node';
  if (!CLOUD_PLUGINS.includes(plugin) && !provisioner?.isInCloud) return undefined;
  return requiredBy(volume, /\/zone$/).length > 1 ? 'region' : 'zone';
}

/** Whether each volume of a class is on the node or in the zone of its pod. A file share can be anywhere. */
export const isClassBesidePod = (storageClass: StorageClass): boolean =>
  storageClass.topologyKeys.includes(HOSTNAME) ||
  storageClass.provisioner === NO_PROVISIONER ||
  (placeOfClass(storageClass) !== undefined && storageClass.topologyKeys.includes(ZONE));

/** The same for a volume, which shows that by its node affinity. */
export const isBesidePod = (volume: Volume): boolean =>
  placeOfVolume(volume) === 'node' || requiredBy(volume, /\/zone$/).length > 0;
