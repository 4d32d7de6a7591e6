import {
  BINDING_MODES,
  ClusterProfile,
  expandNames,
  HOSTNAME,
  Labels,
  NO_PROVISIONER,
  ProfileStorageClass,
  RECLAIM_POLICIES,
  Taint,
  ZONE,
  ZONE_KEYS,
} from './profile';
import { sourceOf, type VolumeSource } from './volume-sources';
import { type JsonObject, objectOrEmpty } from '../manifest/json';
import { placeByParameters, provisionerOf, type VolumePlace } from './provisioners';
import { typed } from '../manifest/api/typed';
import type { NodeSelector, NodeSelectorTerm, PersistentVolumeClaimSpec } from '../manifest/api/types';
import { same } from '../manifest/compare';
import { annotationOf, labelsOf, sortedEntries } from '../manifest/metadata';
import type { ManifestObject, Manifests, StorageClass as StorageClassObject, WrittenObject } from '../manifest/objects';
import { type Quantity, quantityOf } from '../manifest/quantity';
import { templateOfClaim } from '../manifest/template-claims';

export interface ClusterNode {
  readonly name: string;
  readonly labels: Labels;
  readonly taints: readonly Taint[];
  readonly allocatable: { readonly [resource: string]: Quantity };
  /** Present for a Node object with a status, which lists each device and each size of huge pages that it has. */
  readonly listsDevices?: true;
  /** An assumed node: every label other than the labels of node and zone has whatever value a selector needs. */
  readonly anyLabels?: true;
}

/** The required labels of a node: it must have all labels of one term (storage/v1 StorageClass.allowedTopologies). */
export type Topologies = readonly { readonly [label: string]: readonly string[] }[];

export interface StorageClass extends Omit<ProfileStorageClass, 'zones'> {
  readonly topologyKeys: readonly string[];
  readonly attachRequired: boolean;
  /** Whether claims with volumeMode: Block have any access mode. */
  readonly sharesBlocks?: true;
  /** False if claims cannot grow. */
  readonly expands?: boolean;
  /** The file system of its volumes, if the class names one. */
  readonly fileSystem?: string;
  /** Present if its parameters choose where the data are. `placeOfClass` has the whole answer. */
  readonly place?: VolumePlace;
  /** Where volumes are provisioned; empty means everywhere. */
  readonly allowedTopologies: Topologies;
}

export interface Volume {
  readonly name: string;
  readonly labels: Labels;
  readonly storageClassName: string;
  readonly capacity: Quantity;
  readonly accessModes: readonly string[];
  readonly volumeMode: string;
  readonly persistentVolumeReclaimPolicy: string;
  /** The claim that it is reserved for, as `namespace/name`. */
  readonly claim?: string;
  /** The only node that can mount it. */
  readonly node?: string;
  /** The terms of its required node affinity, one of which a node must match. Undefined means every node. */
  readonly nodeSelectorTerms?: readonly NodeSelectorTerm[];
  /** Absent for a volume of the profile. */
  readonly source?: VolumeSource;
}

/** The modelled cluster: from the profile and the manifests, with assumptions where neither describes it. */
export interface Cluster {
  /** Undefined where no nodes are described; then one more than the replicas of a set is assumed. */
  readonly nodes?: readonly ClusterNode[];
  readonly storageClasses: readonly StorageClass[];
  readonly volumes: readonly Volume[];
  /** Whether undescribed classes are assumed to exist, and volumes of classes without a provisioner. */
  readonly assumesStorage: boolean;
  /** The PVCs in the manifests that name a volume, or refuse every class. Each name is `namespace/name`. */
  readonly staticClaims: readonly { readonly name: string; readonly spec: PersistentVolumeClaimSpec }[];
  /** The labels of the namespaces in the manifests. */
  readonly namespaces: { readonly [name: string]: Labels };
  /** The claims in the manifests, as `namespace/name`, without those that only repeat a claim template. */
  readonly claims: readonly string[];
  /** Whether the manifests have objects or annotations of OpenShift. */
  readonly isOpenShift: boolean;
  /**
   * Whether the nodes are known to run CRI-O, which makes a plain folder for a VOLUME of an image, and no volume
   * (crio.conf(5): image_volumes).
   */
  readonly hasCriO: boolean;
  /** Only for the tokens of releases up to 1.7.0, which assumed no spare node in the zones of `minDomains`. */
  readonly isAsReleased?: true;
  /** Present if a profile describes nodes, classes or volumes. */
  readonly isFromProfile?: true;
  /** Whether the profile says that the policies of the guards are installed. */
  readonly hasGuardPolicies: boolean;
  /** Present if the profile names a release whose policies hold budgets during an update. */
  readonly holdsBudgets?: true;
}

/** The annotation of a Namespace with the users that OpenShift gives to its pods. */
export const UID_RANGE = 'openshift.io/sa.scc.uid-range';

/** Combines the profile with the manifests; the profile wins where both have a name. */
export function clusterOf(profile: ClusterProfile | undefined, manifests: Manifests): Cluster {
  const coreObjects = (kind: string) =>
    manifests.others.filter((object) => object.kind === kind && object.apiVersion === 'v1');
  const nodeObjects = coreObjects('Node');
  const namespaces = coreObjects('Namespace');
  const nodes = unionByName(profileNodes(profile), nodeObjects.map(readNode));
  const isOpenShift =
    manifests.others.some(({ apiVersion }) => apiVersion.includes('.openshift.io/')) ||
    namespaces.some(({ raw }) => annotationOf(raw, UID_RANGE));
  const ownClaims = manifests.claims.filter((claim) => !isLikeTemplate(claim, manifests));
  return {
    isOpenShift,
    ...((profile?.nodes ?? profile?.storageClasses ?? profile?.volumes) && { isFromProfile: true }),
    hasGuardPolicies: Boolean(profile?.guardPolicies),
    ...(Number.parseInt(String(profile?.guardPolicies), 10) >= 2 && { holdsBudgets: true }),
    hasCriO: isOpenShift || (nodeObjects.length > 0 && nodeObjects.every(runsCriO)),
    nodes: nodes.length === 0 ? undefined : nodes,
    storageClasses: unionByName(profileClasses(profile), manifests.storageClasses.map(readStorageClass)),
    volumes: unionByName(profileVolumes(profile), coreObjects('PersistentVolume').map(readVolume)),
    assumesStorage: profile?.storageClasses === undefined && profile?.volumes === undefined,
    staticClaims: manifests.claims
      .map(({ namespace, name, object }) => ({ name: `${namespace}/${name}`, spec: object.spec }))
      .filter(({ spec }) => spec.volumeName || spec.storageClassName === ''),
    namespaces: Object.fromEntries(namespaces.map(({ name, raw }) => [name, labelsOf(raw)])),
    claims: ownClaims.map(({ namespace, name }) => `${namespace}/${name}`),
  };
}

function runsCriO({ raw }: WrittenObject): boolean {
  const runtime = typed(raw, 'Node').status?.nodeInfo?.containerRuntimeVersion ?? '';
  return runtime.startsWith('cri-o:');
}

function unionByName<T extends { readonly name: string }>(preferred: readonly T[], others: readonly T[]): T[] {
  const taken = new Set(preferred.map(({ name }) => name));
  return [...preferred, ...others.filter(({ name }) => !taken.has(name))];
}

/**
 * Adds the labels that kubelet and cloud provider set on a node (kubelet_node_status.go:initialNode). Without a
 * prototype, because a label may be called constructor.
 */
export function nodeLabels(name: string, zone: string | undefined, labels: Labels): Labels {
  const zoneLabels = zone === undefined ? {} : Object.fromEntries(ZONE_KEYS.map((key) => [key, zone]));
  return Object.assign(Object.create(null), { [HOSTNAME]: name }, zoneLabels, labels);
}

const profileNodes = (profile: ClusterProfile | undefined): ClusterNode[] =>
  (profile?.nodes ?? []).flatMap((node) =>
    expandNames(node).map((name) => ({
      name,
      labels: nodeLabels(name, node.zone, node.labels),
      taints: node.taints,
      allocatable: node.allocatable,
    })),
  );

function readNode({ name, raw }: WrittenObject): ClusterNode {
  const { spec, status } = typed(raw, 'Node');
  const taints = (spec?.taints ?? []).map(({ key, value = '', effect }) => ({ key, value, effect }));
  // A cordoned node acts like one with this taint (scheduler, plugins/nodeunschedulable).
  if (spec?.unschedulable) taints.push({ key: 'node.kubernetes.io/unschedulable', value: '', effect: 'NoSchedule' });
  const resources = Object.entries(status?.allocatable ?? status?.capacity ?? {});
  return {
    name,
    labels: nodeLabels(name, undefined, labelsOf(raw)),
    taints,
    allocatable: Object.fromEntries(resources.map(([resource, amount]) => [resource, quantityOf(amount)])),
    ...(resources.length > 0 && { listsDevices: true }),
  };
}

const profileClasses = (profile: ClusterProfile | undefined): StorageClass[] =>
  (profile?.storageClasses ?? []).map(({ zones, topologyKeys, attachRequired, accessModes, ...rest }) => {
    const known = provisionerFacts(rest.provisioner);
    return {
      ...rest,
      ...known,
      topologyKeys: topologyKeys ?? known.topologyKeys,
      attachRequired: attachRequired ?? known.attachRequired,
      accessModes: accessModes ?? known.accessModes,
      allowedTopologies: zones === undefined ? [] : [{ [ZONE]: zones }],
    };
  });

/** The annotations that make a class the default (pkg/volume/util/storageclass.go:IsDefaultAnnotation). */
const DEFAULT_CLASS = [
  'storageclass.kubernetes.io/is-default-class',
  'storageclass.beta.kubernetes.io/is-default-class',
];

export const isDefaultClass = (storageClass: JsonObject): boolean =>
  DEFAULT_CLASS.some((key) => annotationOf(storageClass, key) === 'true');

/** `fsType` of the drivers in the tree, and `csi.storage.k8s.io/fstype`. */
const FILE_SYSTEM = /(?:^|\/)fstype$/i;

type ProvisionerFacts = Pick<
  StorageClass,
  'topologyKeys' | 'attachRequired' | 'accessModes' | 'sharesBlocks' | 'expands'
>;

/**
 * Properties that the provisioner decides. An unknown one is taken for cloud disks, unless the profile says otherwise.
 */
function provisionerFacts(name: string | undefined): ProvisionerFacts {
  const {
    topologyKeys = [ZONE],
    attachRequired = true,
    accessModes,
    sharesBlocks,
    expands,
  } = provisionerOf(name) ?? {};
  return { topologyKeys, attachRequired, accessModes, sharesBlocks, expands };
}

export function readStorageClass({ name, raw, object }: ManifestObject<StorageClassObject>): StorageClass {
  const { provisioner, volumeBindingMode, reclaimPolicy } = object;
  const { parameters, allowVolumeExpansion, allowedTopologies = [] } = typed(raw, 'StorageClass');
  const facts = provisionerFacts(provisioner);
  return {
    name,
    default: isDefaultClass(raw),
    provisioner,
    volumeBindingMode: BINDING_MODES.find((mode) => mode === volumeBindingMode) ?? 'Immediate',
    reclaimPolicy: RECLAIM_POLICIES.find((policy) => policy === reclaimPolicy) ?? 'Delete',
    ...facts,
    place: placeByParameters(provisioner, parameters),
    fileSystem: sortedEntries(parameters).find(([key]) => FILE_SYSTEM.test(key))?.[1],
    // storage/persistentvolume/resize: the admission plugin refuses a larger claim of any other class.
    expands: allowVolumeExpansion ? facts.expands : false,
    allowedTopologies: allowedTopologies.map(({ matchLabelExpressions = [] }) =>
      Object.fromEntries(matchLabelExpressions.map(({ key, values }) => [key, values])),
    ),
  };
}

const zoneTerm = (zone: string): NodeSelectorTerm => ({
  matchExpressions: [{ key: ZONE, operator: 'In', values: [zone] }],
});

function profileVolumes(profile: ClusterProfile | undefined): Volume[] {
  return (profile?.volumes ?? []).flatMap(({ zone, ...volume }) => {
    const nodeSelectorTerms = zone === undefined ? undefined : [zoneTerm(zone)];
    return expandNames(volume).map((name) => ({ ...volume, name, labels: {}, nodeSelectorTerms }));
  });
}

export function readVolume({ name, raw }: Pick<WrittenObject, 'name' | 'raw'>): Volume {
  const { spec = {} } = typed(raw, 'PersistentVolume');
  const { claimRef, nodeAffinity } = spec;
  return {
    name,
    labels: labelsOf(raw),
    storageClassName: spec.storageClassName ?? '',
    capacity: quantityOf(spec.capacity?.storage ?? 0),
    accessModes: spec.accessModes ?? [],
    volumeMode: spec.volumeMode || 'Filesystem',
    persistentVolumeReclaimPolicy: spec.persistentVolumeReclaimPolicy || 'Retain',
    claim: claimRef && `${claimRef.namespace || 'default'}/${claimRef.name ?? ''}`,
    nodeSelectorTerms: nodeAffinity?.required && labelTerms(nodeAffinity.required),
    source: sourceOf(objectOrEmpty(raw.spec)),
  };
}

/**
 * Only labels are compared: field requirements are assumed to match (component-helpers,
 * storage/volume/helpers.go:CheckNodeAffinity, which passes on no name).
 */
function labelTerms({ nodeSelectorTerms }: NodeSelector): NodeSelectorTerm[] | undefined {
  const terms: NodeSelectorTerm[] = [];
  for (const { matchExpressions = [], matchFields = [] } of nodeSelectorTerms) {
    if (matchExpressions.length > 0) terms.push({ matchExpressions });
    else if (matchFields.length > 0) return undefined;
  }
  return terms;
}

/** Whether the class provisions volumes. */
export const provisions = ({ provisioner }: StorageClass): boolean => provisioner !== NO_PROVISIONER;

/**
 * The class of claims that name none. Of several default classes it takes the first by name, because the manifests do
 * not show the newest (storageclass.go:GetDefaultClass).
 */
export const defaultClass = ({ storageClasses }: Cluster): StorageClass | undefined =>
  storageClasses.filter((storageClass) => storageClass.default).sort((a, b) => (a.name < b.name ? -1 : 1))[0];

/** Whether a claim differs from the template of its set only in its size. */
function isLikeTemplate(claim: WrittenObject, { statefulSets }: Manifests): boolean {
  const template = templateOfClaim(claim, statefulSets)?.template;
  if (template === undefined) return false;
  const { spec } = typed(claim.raw, 'PersistentVolumeClaim');
  return same({ ...spec, resources: {} }, { ...template.spec, resources: {} });
}
