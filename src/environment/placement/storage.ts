/**
 * The binding of claims: controller/volume/persistentvolume/pv_controller.go, and scheduler,
 * plugins/volumebinding/binder.go for a claim that waits for a pod.
 */
import { nodeMask } from './node-mask';
import { matchesTerms } from './node-selection';
import { classOf, refusalBy } from './refused-claim';
import { Cluster, ClusterNode, provisions, StorageClass, Volume } from '..';
import { plural } from '../../base/format';
import { BINDS_AT_ONCE, BINDS_NEVER, BINDS_WITH_POD } from '../../cluster/placement';
import type { PersistentVolumeClaimSpec } from '../../manifest/api/types';
import { claimSpec, classNameOf } from '../../manifest/claims';
import type { JsonObject } from '../../manifest/json';
import type { PersistentVolumeClaim } from '../../manifest/objects';
import { quantityOf } from '../../manifest/quantity';
import { selects } from '../../manifest/selector';
import { HOSTNAME, NO_PROVISIONER, ZONE, ZONE_KEYS } from '../profile';

/** Where the claims of one template can have their volumes: the fields of a Placement, and a description. */
export interface Storage {
  readonly binding: number;
  readonly places: readonly number[];
  readonly staticVolumes: boolean;
  readonly reclaimDeletes: boolean;
  readonly singleNode: boolean;
  /** Such as `storage class fast`. */
  readonly description: string;
}

/** pkg/volume/util/util.go:IsMultiAttachAllowed. */
const allowsManyNodes = ({ accessModes = [] }: Volume | PersistentVolumeClaimSpec): boolean =>
  accessModes.includes('ReadWriteMany') || accessModes.includes('ReadOnlyMany');

/** The storage of a claim template. `isOwnClaim` tests whether a claim, as `namespace/name`, is made from it. */
export function storageOf(
  template: PersistentVolumeClaim,
  nodes: readonly ClusterNode[],
  cluster: Cluster,
  isOwnClaim: (claim: string) => boolean,
  notes: string[],
): Storage {
  const claim = template.spec;
  const name = template.metadata.name ?? '';
  for (const field of ['volumeName', 'dataSource', 'dataSourceRef', 'volumeAttributesClassName'] as const) {
    if (claim[field] !== undefined) notes.push(`${field} of the PVCs ${name}`);
  }
  const namedClass = classNameOf(template);
  const knownClass = classOf({ cluster }, template);
  const className = namedClass ?? knownClass?.name ?? '';
  const classVolumes = volumesMeantFor(template, cluster, isOwnClaim);
  const volumes = classVolumes.filter((volume) => fits(volume, claim, isOwnClaim));

  if (knownClass !== undefined && provisions(knownClass)) {
    // An existing volume is preferred (volumebinding/binder.go:FindPodVolumes).
    if (volumes.length > 0) {
      notes.push(`the ${volumes.length} volumes of storage class ${className} that are there already`);
    }
    const storage = provisionedStorage(knownClass, claim, nodes);
    const isNowhere = cluster.nodes !== undefined && provisioningPlaces(knownClass, cluster.nodes).length === 0;
    return refusalBy(knownClass, claim) === undefined && !isNowhere
      ? storage
      : { ...storage, binding: BINDS_NEVER, places: [] };
  }
  if (cluster.assumesStorage && classVolumes.length === 0) {
    const storage = provisionedStorage(assumedClass(namedClass, knownClass, claim), claim, nodes);
    return { ...storage, description: `${storage.description} (assumed)` };
  }
  return staticStorage(volumes, knownClass, className, nodes, name, notes);
}

/**
 * The volumes of the class of a PVC. One that names no class may get a default that the files do not show. A volume
 * without a class is then taken for its own only if it fits, and no other PVC asks for it.
 */
export function volumesMeantFor(
  template: JsonObject,
  cluster: Cluster,
  isOwnClaim: (claim: string) => boolean,
): Volume[] {
  const claim = claimSpec(template);
  const className = classNameOf(template) ?? classOf({ cluster }, template)?.name;
  const volumes = cluster.volumes.filter(({ storageClassName }) => storageClassName === (className ?? ''));
  if (className !== undefined || !cluster.assumesStorage || claim.selector || claim.volumeName) return volumes;
  const others = cluster.staticClaims.filter(({ name }) => !isOwnClaim(name));
  const free = new Set(volumes.filter((volume) => !others.some(({ spec }) => spec.volumeName === volume.name)));
  for (const { name, spec } of others.filter((other) => !other.spec.volumeName)) {
    const taken = [...free].find((volume) => fits(volume, spec, (reserved) => reserved === name));
    if (taken) free.delete(taken);
  }
  return [...free].filter((volume) => fits(volume, claim, isOwnClaim));
}

/** An undescribed class, or a class with undescribed volumes, is assumed to suit the claims. */
function assumedClass(
  name: string | undefined,
  known: StorageClass | undefined,
  claim: PersistentVolumeClaimSpec,
): StorageClass {
  const isLocal = known?.provisioner === NO_PROVISIONER;
  const zoneKeys = allowsManyNodes(claim) || name === '' ? [] : [ZONE];
  return {
    name: name ?? 'default',
    default: false,
    volumeBindingMode: known?.volumeBindingMode ?? (name === '' ? 'Immediate' : 'WaitForFirstConsumer'),
    reclaimPolicy: 'Delete',
    topologyKeys: isLocal ? [HOSTNAME] : zoneKeys,
    attachRequired: !isLocal,
    allowedTopologies: [],
  };
}

function provisionedStorage(
  storageClass: StorageClass,
  claim: PersistentVolumeClaimSpec,
  nodes: readonly ClusterNode[],
): Storage {
  const { name, reclaimPolicy, attachRequired, volumeBindingMode } = storageClass;
  return {
    staticVolumes: false,
    reclaimDeletes: reclaimPolicy === 'Delete',
    singleNode: attachRequired && !allowsManyNodes(claim),
    description: name === '' ? 'volumes without a storage class' : `storage class ${name}`,
    binding: volumeBindingMode === 'Immediate' ? BINDS_AT_ONCE : BINDS_WITH_POD,
    places: provisioningPlaces(storageClass, nodes),
  };
}

export const provisionsFor = ({ allowedTopologies }: StorageClass, node: ClusterNode): boolean =>
  allowedTopologies.length === 0 ||
  allowedTopologies.some(
    (term) =>
      Object.keys(term).length > 0 &&
      Object.entries(term).every(
        ([key, values]) => values.includes(node.labels[key]) || (node.anyLabels && !(key in node.labels)),
      ),
  );

/**
 * One place for each set of nodes with the same values of the class's topology labels; a volume is provisioned for one
 * of them.
 */
function provisioningPlaces(storageClass: StorageClass, nodes: readonly ClusterNode[]): number[] {
  const { topologyKeys, allowedTopologies, volumeBindingMode } = storageClass;
  const places = new Map<string, number>();
  nodes.forEach((node, index) => {
    if (!provisionsFor(storageClass, node)) return;
    const place = JSON.stringify(topologyKeys.map((key) => node.labels[key] ?? null));
    places.set(place, (places.get(place) ?? 0) | (1 << index));
  });
  // A volume that binds immediately may be provisioned in a zone without nodes (external-provisioner,
  // controller/topology.go:GenerateAccessibilityRequirements).
  const isElsewhere =
    volumeBindingMode === 'Immediate' &&
    nodes.every((node) => !node.anyLabels) &&
    allowedZones(allowedTopologies).some((zone) =>
      nodes.every(({ labels }) => ZONE_KEYS.every((key) => labels[key] !== zone)),
    );
  return [...places.values(), ...(isElsewhere ? [0] : [])];
}

export const allowedZones = (topologies: StorageClass['allowedTopologies']): string[] =>
  topologies.flatMap((term) => ZONE_KEYS.flatMap((key) => (Object.hasOwn(term, key) ? term[key] : [])));

/** component-helpers, storage/volume/pv_helpers.go:FindMatchingVolume, CheckAccessModes. */
export function fits(
  volume: Volume,
  claim: PersistentVolumeClaimSpec,
  isOwnClaim: (claim: string) => boolean,
): boolean {
  const { resources, volumeMode, accessModes = [], selector } = claim;
  return (
    (volume.claim === undefined || isOwnClaim(volume.claim)) &&
    volume.capacity.nanos >= quantityOf(resources?.requests?.storage ?? 0).nanos &&
    volume.volumeMode === (volumeMode || 'Filesystem') &&
    accessModes.every((mode) => volume.accessModes.includes(mode)) &&
    (selector === undefined || selects(selector, volume.labels))
  );
}

/**
 * The storage of existing volumes. Without a class object, binding does not wait for a pod
 * (storage/volume/pv_helpers.go:IsDelayBindingMode).
 */
function staticStorage(
  volumes: readonly Volume[],
  storageClass: StorageClass | undefined,
  className: string,
  nodes: readonly ClusterNode[],
  name: string,
  notes: string[],
): Storage {
  if (volumes.some(({ claim }) => claim !== undefined)) {
    notes.push(`which of the PVCs ${name} the volumes are kept for`);
  }
  const policies = new Set(volumes.map(({ persistentVolumeReclaimPolicy }) => persistentVolumeReclaimPolicy));
  if (policies.size > 1 || policies.has('Recycle')) {
    notes.push(`what becomes of each volume of the PVCs ${name} when its PVC goes`);
  }
  const binding = storageClass?.volumeBindingMode === 'WaitForFirstConsumer' ? BINDS_WITH_POD : BINDS_AT_ONCE;
  const ofWhat = className === '' ? 'without a storage class' : `of storage class ${className}`;
  return {
    binding: volumes.length === 0 ? BINDS_NEVER : binding,
    places: volumes.map((volume) => nodeMask(nodes, (node) => reaches(volume, node))),
    staticVolumes: true,
    reclaimDeletes: policies.size === 1 && policies.has('Delete'),
    singleNode: (storageClass?.attachRequired ?? true) && !volumes.some(allowsManyNodes),
    description: `${volumes.length === 0 ? 'no volumes' : plural(volumes.length, 'volume')} ${ofWhat}`,
  };
}

/**
 * The labels that tie a volume to zones (scheduler, plugins/volumezone/volume_zone.go); several values are separated by
 * two underscores.
 */
const ZONE_LABELS = [
  ZONE,
  'topology.kubernetes.io/region',
  'failure-domain.beta.kubernetes.io/zone',
  'failure-domain.beta.kubernetes.io/region',
];

export function reaches({ node: onlyNode, nodeSelectorTerms, labels }: Volume, node: ClusterNode): boolean {
  if (onlyNode !== undefined && onlyNode !== node.name) return false;
  if (nodeSelectorTerms !== undefined && !matchesTerms(nodeSelectorTerms, node)) return false;
  if (!ZONE_LABELS.some((key) => Object.hasOwn(node.labels, key))) return true;
  return ZONE_LABELS.filter((key) => Object.hasOwn(labels, key)).every((key) => {
    const value = node.labels[key] ?? node.labels[key.replace('failure-domain.beta', 'topology')];
    return value === undefined ? node.anyLabels === true : labels[key].split('__').includes(value);
  });
}
