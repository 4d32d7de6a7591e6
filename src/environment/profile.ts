/**
 * The cluster profile: a small YAML file with the properties of a cluster that decide where pods and volumes can be.
 * docs/reference/cluster-profile.md
 */
import { dnsSubdomain, labelValue, qualifiedName } from '../admission/names';
import { MAX_NODES, MAX_PLACES } from '../cluster/placement';
import type { Gates } from '../kubernetes/gates';
import { type At, readConfiguration } from '../manifest/configuration';
import type { Diagnostic } from '../manifest/diagnostic';
import {
  absent,
  Field,
  flagOf,
  listOf,
  mapOf,
  oneOf,
  optional,
  Path,
  quantityIn,
  FieldReader,
  Reading,
  record,
  required,
  validText,
  wholeNumberOf,
} from '../manifest/fields';
import { POLICIES_RELEASE } from '../manifest/guards/names';
import type { Quantity } from '../manifest/quantity';
import type { ManifestFile } from '../manifest/read';

/** Limits of storage classes and of taints on a node, far above the counts in real clusters. */
export const MAX_STORAGE_CLASSES = 100;
const MAX_TAINTS = 20;
/** The most existing volumes: each is a separate place in every state. */
export const MAX_VOLUMES = MAX_PLACES;

export const HOSTNAME = 'kubernetes.io/hostname';
export const ZONE = 'topology.kubernetes.io/zone';
/**
 * The deprecated label that cloud providers still set (cloud-provider,
 * node_controller.go:getNodeModifiersFromCloudProvider).
 */
export const OLD_ZONE = 'failure-domain.beta.kubernetes.io/zone';
/** All labels with the zone of a node. The CSI drivers of the clouds add their own (`TopologyKey` in each driver). */
export const ZONE_KEYS: readonly string[] = [
  ZONE,
  OLD_ZONE,
  'topology.ebs.csi.aws.com/zone',
  'topology.gke.io/zone',
  'topology.disk.csi.azure.com/zone',
  'topology.cinder.csi.openstack.org/zone',
  'topology.diskplugin.csi.alibabacloud.com/zone',
];
export const NO_PROVISIONER = 'kubernetes.io/no-provisioner';

export const BINDING_MODES = ['Immediate', 'WaitForFirstConsumer'] as const;
export const RECLAIM_POLICIES = ['Delete', 'Retain'] as const;
const EFFECTS = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'] as const;
const ACCESS_MODES = ['ReadWriteOnce', 'ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOncePod'] as const;
const VOLUME_MODES = ['Filesystem', 'Block'] as const;

export interface Taint {
  readonly key: string;
  readonly value: string;
  readonly effect: string;
}

export interface Labels {
  readonly [key: string]: string;
}

export interface ProfileNode {
  readonly name: string;
  readonly count?: number;
  readonly zone?: string;
  readonly labels: Labels;
  readonly taints: readonly Taint[];
  /** The resources available to pods of the set, as in a node's status. An absent resource is unlimited. */
  readonly allocatable: { readonly [resource: string]: Quantity };
}

export interface ProfileStorageClass {
  readonly name: string;
  readonly default: boolean;
  /** `kubernetes.io/no-provisioner` where volumes are not provisioned. Undefined means any provisioner. */
  readonly provisioner?: string;
  readonly volumeBindingMode: (typeof BINDING_MODES)[number];
  readonly reclaimPolicy: (typeof RECLAIM_POLICIES)[number];
  /** The access modes of its volumes. Undefined means all. */
  readonly accessModes?: readonly string[];
  /**
   * A volume can be mounted on all nodes with the same values of these labels as the one that it was provisioned for
   * (storage/v1 CSINodeDriver). Undefined means the default of its provisioner.
   */
  readonly topologyKeys?: readonly string[];
  /** The zones where volumes are provisioned. Undefined means all. */
  readonly zones?: readonly string[];
  /**
   * False for volumes that are not attached to a node, such as NFS (storage/v1 CSIDriverSpec): several nodes can mount
   * them. Undefined means the default of its provisioner.
   */
  readonly attachRequired?: boolean;
}

export interface ProfileVolume {
  readonly name: string;
  readonly count?: number;
  readonly storageClassName: string;
  readonly capacity: Quantity;
  readonly accessModes: readonly string[];
  readonly volumeMode: string;
  readonly persistentVolumeReclaimPolicy: string;
  /** The only node that can mount it. */
  readonly node?: string;
  /** The zone whose nodes can mount it. */
  readonly zone?: string;
}

/** The content of a profile. Assumptions replace what it leaves out. */
export interface ClusterProfile {
  readonly kubernetes?: string;
  readonly featureGates?: Gates;
  readonly nodes?: readonly ProfileNode[];
  readonly storageClasses?: readonly ProfileStorageClass[];
  readonly volumes?: readonly ProfileVolume[];
  /** Whether the cluster has the policies of the guards for all namespaces, or the release that has written them. */
  readonly guardPolicies?: boolean | string;
  /** The location of a field in the file. */
  readonly at: At;
}

export type ReadProfile = { readonly profile: ClusterProfile } | { readonly mistakes: readonly Diagnostic[] };

const nameField = (what: string): FieldReader<string> => validText(`the name of ${what}`, dnsSubdomain);
/** The syntax of labels is the same in all versions; only the wording of errors differs. */
const LABEL_VERSION = 34;
const labelKey = (key: string): string[] => qualifiedName(key, LABEL_VERSION);
const zoneField = (what: string): FieldReader<string> =>
  validText(`the zone of ${what}`, (zone) => (zone === '' ? ['it is empty'] : labelValue(zone, LABEL_VERSION)));
const labels = mapOf(
  'labels',
  labelKey,
  validText('the value of a label', (value) => labelValue(value, LABEL_VERSION)),
);
const accessModes = listOf('access modes', ACCESS_MODES.length, oneOf('the access mode', ACCESS_MODES));
const count: Field<number | undefined> = absent(wholeNumberOf('count', 1, MAX_VOLUMES));

const taint: FieldReader<Taint> = record('a taint', {
  key: required(validText('the key of a taint', labelKey)),
  value: optional(
    validText('the value of a taint', (value) => labelValue(value, LABEL_VERSION)),
    '',
  ),
  effect: required(oneOf('the effect of a taint', EFFECTS)),
});

const node: FieldReader<ProfileNode> = record('a node', {
  name: required(nameField('a node')),
  count,
  zone: absent(zoneField('a node')),
  labels: optional(labels, {}),
  taints: optional(listOf('taints', MAX_TAINTS, taint), []),
  allocatable: optional(mapOf('resources', labelKey, quantityIn('the amount')), {}),
});

const storageClass: FieldReader<ProfileStorageClass> = record('a storage class', {
  name: required(nameField('a storage class')),
  default: optional(flagOf('default'), false),
  provisioner: absent(validText('the provisioner')),
  // The defaults of the API server (storage/v1/defaults.go:SetDefaults_StorageClass).
  volumeBindingMode: optional<(typeof BINDING_MODES)[number]>(oneOf('volumeBindingMode', BINDING_MODES), 'Immediate'),
  reclaimPolicy: optional<(typeof RECLAIM_POLICIES)[number]>(oneOf('reclaimPolicy', RECLAIM_POLICIES), 'Delete'),
  accessModes: absent(accessModes),
  topologyKeys: absent(listOf('topology keys', MAX_TAINTS, validText('the topology key', labelKey))),
  zones: absent(listOf('zones', MAX_NODES, zoneField('a storage class'))),
  attachRequired: absent(flagOf('attachRequired')),
});

const volume: FieldReader<ProfileVolume> = record('a volume', {
  name: required(nameField('a volume')),
  count,
  storageClassName: optional(
    validText('storageClassName', (name) => (name === '' ? [] : dnsSubdomain(name))),
    '',
  ),
  capacity: required(quantityIn('the capacity of a volume')),
  accessModes: required(accessModes),
  volumeMode: optional<string>(oneOf('volumeMode', VOLUME_MODES), 'Filesystem'),
  // The default of the API server (core/v1/defaults.go:SetDefaults_PersistentVolume).
  persistentVolumeReclaimPolicy: optional<string>(oneOf('persistentVolumeReclaimPolicy', RECLAIM_POLICIES), 'Retain'),
  node: absent(validText('the node of a volume')),
  zone: absent(zoneField('a volume')),
});

const policiesRelease: FieldReader<boolean | string> = (value, path, reading) =>
  typeof value === 'boolean' || (typeof value === 'string' && /^\d{1,4}\.\d{1,4}\.\d{1,4}$/.test(value))
    ? value
    : reading.mistake(
        path,
        'guardPolicies is no release of three numbers, and neither true nor false',
        `write the release that has written the policies, such as ${POLICIES_RELEASE}`,
      );

const profile: FieldReader<Omit<ClusterProfile, 'at'>> = record('a cluster profile', {
  kubernetes: absent(validText('the version of Kubernetes')),
  featureGates: absent(mapOf('feature gates', () => [], flagOf('a feature gate'))),
  nodes: absent(listOf('nodes', MAX_NODES, node)),
  storageClasses: absent(listOf('storage classes', MAX_STORAGE_CLASSES, storageClass)),
  volumes: absent(listOf('volumes', MAX_VOLUMES, volume)),
  guardPolicies: absent(policiesRelease),
});

/** Reads the description of a cluster. Never throws. */
export function readClusterProfile(file: ManifestFile): ReadProfile {
  const read = readConfiguration(file, {
    name: 'cluster profile',
    rule: 'cluster/profile',
    reason: 'a proof is about the cluster in the profile',
    read: profile,
    check: checkContradictions,
    empty: 'describe nodes, or leave the profile out',
  });
  return 'mistakes' in read ? read : { profile: { ...read.value, at: read.at } };
}

/** Reports conflicts between fields that are valid by themselves. */
function checkContradictions(
  { nodes, storageClasses = [], volumes = [] }: Omit<ClusterProfile, 'at'>,
  reading: Reading,
): void {
  checkUniqueNames('node', 'nodes', nodes ?? [], reading);
  checkUniqueNames('storage class', 'storageClasses', storageClasses, reading);
  checkUniqueNames('volume', 'volumes', volumes, reading);
  const all = (nodes ?? []).reduce((sum, entry) => sum + expandNames(entry).length, 0);
  if (nodes?.length === 0) {
    reading.mistake(['nodes'], 'the cluster has no nodes', 'describe at least one, or leave nodes out');
  }
  if (all > MAX_NODES) {
    reading.mistake(
      ['nodes'],
      `the cluster has ${all} nodes, and at most ${MAX_NODES} are explored`,
      'describe those that the StatefulSet can use',
    );
  }
  if (volumes.reduce((sum, entry) => sum + expandNames(entry).length, 0) > MAX_VOLUMES) {
    reading.mistake(
      ['volumes'],
      `there are more than ${MAX_VOLUMES} volumes`,
      'describe those that the StatefulSet can use',
    );
  }
  const defaults = storageClasses.flatMap((entry, index) => (entry.default ? [index] : []));
  if (defaults.length > 1) {
    reading.mistake(
      ['storageClasses', defaults[1], 'default'],
      'there are two default storage classes',
      'make one the default',
    );
  }
  nodes?.forEach((entry, index) => {
    for (const key of [ZONE, OLD_ZONE]) {
      if (entry.zone !== undefined && (entry.labels[key] ?? entry.zone) !== entry.zone) {
        reading.mistake(
          ['nodes', index, 'labels', key],
          `the node ${entry.name} is in zone ${entry.zone}, and its label says another`,
          'leave out one of them',
        );
      }
    }
  });
  if (nodes !== undefined) checkZonesAndNodes(nodes, storageClasses, volumes, reading);
}

function checkUniqueNames(
  what: string,
  field: string,
  items: readonly { readonly name: string; readonly count?: number }[],
  reading: Reading,
): void {
  const seen = new Set<string>();
  items.forEach((item, index) => {
    const twice = expandNames(item).find((name) => seen.has(name));
    if (twice !== undefined) {
      reading.mistake(
        [field, index, 'name'],
        `the ${what} ${twice} is there twice`,
        'give it another name, or leave it out',
      );
    }
    expandNames(item).forEach((name) => seen.add(name));
  });
}

/** A misspelt zone or node would be one that no pod can reach. */
function checkZonesAndNodes(
  nodes: readonly ProfileNode[],
  classes: readonly ProfileStorageClass[],
  volumes: readonly ProfileVolume[],
  reading: Reading,
): void {
  const names = nodes.flatMap(expandNames);
  const zones = [...new Set(nodes.flatMap((entry) => entry.zone ?? entry.labels[ZONE] ?? []))];
  const known = (path: Path, what: string, name: string | undefined, all: readonly string[]) => {
    if (name !== undefined && !all.includes(name)) {
      reading.mistake(
        path,
        `there is no ${what} ${name}`,
        all.length === 0 ? `give a node a ${what}` : `write one of ${all.join(', ')}`,
      );
    }
  };
  classes.forEach((entry, index) =>
    entry.zones?.forEach((zone, item) => known(['storageClasses', index, 'zones', item], 'zone', zone, zones)),
  );
  volumes.forEach((entry, index) => {
    known(['volumes', index, 'node'], 'node', entry.node, names);
    known(['volumes', index, 'zone'], 'zone', entry.zone, zones);
  });
}

/** The names of an entry with a count: `{name: b, count: 3}` is b-0, b-1 and b-2. */
export function expandNames({ name, count: many }: { readonly name: string; readonly count?: number }): string[] {
  return many === undefined ? [name] : Array.from({ length: many }, (_, index) => `${name}-${index}`);
}
