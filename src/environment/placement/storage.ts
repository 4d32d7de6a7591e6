/**
 * The binding of claims: controller/volume/persistentvolume/pv_controller.go, and scheduler,
 * plugins/volumebinding/binder.go for a claim that waits for a pod.
 */
import { Cluster, ClusterNode, StorageClass, Volume, defaultClass, provisions } from '..';
import { matchesTerms } from './node-selection';
import { selectorOf } from './own-pods';
import { refusalBy } from './refused-claim';
import { plural } from '../../base/format';
import { BINDS_AT_ONCE, BINDS_NEVER, BINDS_WITH_POD } from '../../cluster/placement';
import { classNameOf } from '../../manifest/claim-class';
import type { JsonObject } from '../../manifest/objects';
import { quantityOf } from '../../manifest/quantity';
import { selects } from '../../manifest/selector';
import { fieldOf, object, objectIf, text, texts } from '../../manifest/values';
import { HOSTNAME, NO_PROVISIONER, ZONE } from '../profile';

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

/** Access modes for several nodes (pkg/volume/util/util.go:IsMultiAttachAllowed). */
const SHARED = ['ReadWriteMany', 'ReadOnlyMany'];

/**
 * The storage of a claim template, for pods on any of these nodes. `ours` returns whether a claim, as `namespace/name`,
 * belongs to the template.
 */
export function storageOf(
  template: JsonObject,
  nodes: readonly ClusterNode[],
  cluster: Cluster,
  ours: (claim: string) => boolean,
  notes: string[],
): Storage {
  const claim = object(template, 'spec');
  const name = text(object(template, 'metadata'), 'name');
  for (const field of ['volumeName', 'dataSource', 'dataSourceRef', 'volumeAttributesClassName']) {
    if (fieldOf(claim, field) !== undefined) notes.push(`${field} of the claims ${name}`);
  }
  const named = classNameOf(template);
  const known =
    named === undefined ? defaultClass(cluster) : cluster.storageClasses.find((each) => each.name === named);
  const className = named ?? known?.name ?? '';
  const ofClass = cluster.volumes.filter(({ storageClassName }) => storageClassName === className);
  const class_ =
    (known !== undefined && provisions(known)) || !cluster.assumesStorage || ofClass.length > 0
      ? known
      : assumedClass(named, known, claim);
  const volumes = ofClass.filter((volume) => fits(volume, claim, ours));
  if (class_ === undefined || !provisions(class_)) return ofVolumes(volumes, class_, className, nodes, name, notes);
  // An existing volume is preferred (volumebinding/binder.go:FindPodVolumes).
  if (volumes.length > 0) {
    notes.push(`the ${volumes.length} volumes of storage class ${className} that are there already`);
  }
  return ofProvisioner(class_, claim, nodes, known === undefined || !provisions(known) ? ' (assumed)' : '');
}

/** An undescribed class, or a class with undescribed volumes, is assumed to suit the claims. */
function assumedClass(named: string | undefined, known: StorageClass | undefined, claim: JsonObject): StorageClass {
  const shared = texts(claim, 'accessModes').some((mode) => SHARED.includes(mode));
  const topologyKeys = known?.provisioner === NO_PROVISIONER ? [HOSTNAME] : shared || named === '' ? [] : [ZONE];
  return {
    name: named ?? 'default',
    default: false,
    volumeBindingMode: known?.volumeBindingMode ?? (named === '' ? 'Immediate' : 'WaitForFirstConsumer'),
    reclaimPolicy: 'Delete',
    topologyKeys,
    attachRequired: known?.provisioner !== NO_PROVISIONER,
    allowedTopologies: [],
  };
}

function ofProvisioner(of: StorageClass, claim: JsonObject, nodes: readonly ClusterNode[], assumed: string): Storage {
  const modes = texts(claim, 'accessModes');
  const isMade = assumed !== '' || refusalBy(of, claim) === undefined;
  const binding = of.volumeBindingMode === 'Immediate' ? BINDS_AT_ONCE : BINDS_WITH_POD;
  const description = `${of.name === '' ? 'volumes without a storage class' : `storage class ${of.name}`}${assumed}`;
  const singleNode = of.attachRequired && !modes.some((mode) => SHARED.includes(mode));
  const common = { staticVolumes: false, reclaimDeletes: of.reclaimPolicy === 'Delete', singleNode, description };
  return isMade ? { ...common, binding, places: placesOf(of, nodes) } : { ...common, binding: BINDS_NEVER, places: [] };
}

/**
 * One place for each set of nodes with the same values of the class's topology labels; a volume is provisioned for one
 * of them.
 */
function placesOf(
  { topologyKeys, allowedTopologies, volumeBindingMode }: StorageClass,
  nodes: readonly ClusterNode[],
): number[] {
  const isAllowed = (node: ClusterNode) =>
    allowedTopologies.length === 0 ||
    allowedTopologies.some(
      (term) =>
        Object.keys(term).length > 0 &&
        Object.entries(term).every(([key, values]) => values.includes(node.labels[key])),
    );
  const places = new Map<string, number>();
  nodes.forEach((node, index) => {
    if (!isAllowed(node)) return;
    const place = JSON.stringify(topologyKeys.map((key) => node.labels[key] ?? null));
    places.set(place, (places.get(place) ?? 0) | (1 << index));
  });
  // A volume that binds immediately may be provisioned in a zone without nodes (external-provisioner,
  // controller/topology.go:GenerateAccessibilityRequirements).
  const isElsewhere =
    volumeBindingMode === 'Immediate' &&
    nodes.every((node) => !node.anyLabels) &&
    zonesOf(allowedTopologies).some((zone) => nodes.every((node) => node.labels[ZONE] !== zone));
  return [...places.values(), ...(isElsewhere ? [0] : [])];
}

const zonesOf = (topologies: StorageClass['allowedTopologies']): string[] =>
  topologies.flatMap((term) => (Object.hasOwn(term, ZONE) ? [...term[ZONE]] : []));

/** component-helpers, storage/volume/pv_helpers.go:FindMatchingVolume, CheckAccessModes. */
function fits(volume: Volume, claim: JsonObject, ours: (claim: string) => boolean): boolean {
  const asked = quantityOf(fieldOf(object(object(claim, 'resources'), 'requests'), 'storage') ?? 0);
  const selector = objectIf(claim, 'selector');
  return (
    (volume.claim === undefined || ours(volume.claim)) &&
    volume.capacity.nanos >= asked.nanos &&
    volume.volumeMode === (text(claim, 'volumeMode') || 'Filesystem') &&
    texts(claim, 'accessModes').every((mode) => volume.accessModes.includes(mode)) &&
    (selector === undefined || selects(selectorOf(selector), volume.labels))
  );
}

/**
 * The storage of existing volumes. Without a class object, binding does not wait for a pod
 * (storage/volume/pv_helpers.go:IsDelayBindingMode).
 */
function ofVolumes(
  volumes: readonly Volume[],
  class_: StorageClass | undefined,
  className: string,
  nodes: readonly ClusterNode[],
  name: string,
  notes: string[],
): Storage {
  if (volumes.some(({ claim }) => claim !== undefined)) {
    notes.push(`which of the claims ${name} the volumes are kept for`);
  }
  const policies = new Set(volumes.map(({ persistentVolumeReclaimPolicy }) => persistentVolumeReclaimPolicy));
  if (policies.size > 1 || policies.has('Recycle')) {
    notes.push(`what becomes of each volume of the claims ${name} when its claim goes`);
  }
  const ofWhat = className === '' ? 'without a storage class' : `of storage class ${className}`;
  return {
    binding:
      volumes.length === 0
        ? BINDS_NEVER
        : class_?.volumeBindingMode === 'WaitForFirstConsumer'
          ? BINDS_WITH_POD
          : BINDS_AT_ONCE,
    places: volumes.map((volume) =>
      nodes.reduce((mask, node, index) => (reaches(volume, node) ? mask | (1 << index) : mask), 0),
    ),
    staticVolumes: true,
    reclaimDeletes: policies.size === 1 && policies.has('Delete'),
    singleNode:
      (class_?.attachRequired ?? true) &&
      !volumes.some(({ accessModes }) => accessModes.some((mode) => SHARED.includes(mode))),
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

function reaches({ node: only, nodeSelectorTerms, labels }: Volume, node: ClusterNode): boolean {
  if (
    (only !== undefined && only !== node.name) ||
    (nodeSelectorTerms !== undefined && !matchesTerms(nodeSelectorTerms, node))
  ) {
    return false;
  }
  const isInZone = ZONE_LABELS.some((key) => Object.hasOwn(node.labels, key));
  return (
    !isInZone ||
    ZONE_LABELS.filter((key) => Object.hasOwn(labels, key)).every((key) => {
      const value = node.labels[key] ?? node.labels[key.replace('failure-domain.beta', 'topology')];
      return value === undefined ? node.anyLabels === true : labels[key].split('__').includes(value);
    })
  );
}
