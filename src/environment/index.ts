import {
  BINDING_MODES,
  ClusterProfile,
  HOSTNAME,
  Labels,
  NO_PROVISIONER,
  OLD_ZONE,
  ProfileStorageClass,
  RECLAIM_POLICIES,
  Taint,
  ZONE,
  namesOf,
} from './profile';
import { provisionerOf } from './provisioners';
import type {
  JsonObject,
  ManifestObject,
  Manifests,
  StorageClass as StorageClassObject,
  WrittenObject,
} from '../manifest/objects';
import type { Quantity } from '../manifest/quantity';
import { quantityOf } from '../manifest/quantity';
import { templateOfClaim } from '../manifest/template-claims';
import { fieldOf, flag, list, object, objectIf, pairs, same, text, texts } from '../manifest/values';

export interface ClusterNode {
  readonly name: string;
  readonly labels: Labels;
  readonly taints: readonly Taint[];
  readonly allocatable: { readonly [resource: string]: Quantity };
  /** An assumed node: every label other than those of node and zone has whatever value a selector needs. */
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
  readonly nodeSelectorTerms?: readonly JsonObject[];
}

/** The modelled cluster: from the profile and the manifests, with assumptions where neither describes it. */
export interface Cluster {
  /** Undefined where no nodes are described; then one more than the replicas of a set is assumed. */
  readonly nodes?: readonly ClusterNode[];
  readonly storageClasses: readonly StorageClass[];
  readonly volumes: readonly Volume[];
  /** Whether undescribed classes are assumed to exist, and volumes of classes without a provisioner. */
  readonly assumesStorage: boolean;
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
}

/** The annotation of a Namespace with the users that OpenShift gives to its pods. */
export const UID_RANGE = 'openshift.io/sa.scc.uid-range';

/** Combines the profile with the manifests; the profile wins where both have a name. */
export function clusterOf(profile: ClusterProfile | undefined, manifests: Manifests): Cluster {
  const given = (kind: string, apiVersion: string) =>
    manifests.others.filter((each) => each.kind === kind && each.apiVersion === apiVersion);
  const nodes = withOthers(nodesOf(profile), given('Node', 'v1').map(nodeIn));
  const isOpenShift =
    manifests.others.some(({ apiVersion }) => /\.openshift\.io\//.test(apiVersion)) ||
    given('Namespace', 'v1').some(({ raw }) => text(object(object(raw, 'metadata'), 'annotations'), UID_RANGE) !== '');
  const runtimes = given('Node', 'v1').map(({ raw }) =>
    text(object(object(raw, 'status'), 'nodeInfo'), 'containerRuntimeVersion'),
  );
  return {
    isOpenShift,
    hasCriO: isOpenShift || (runtimes.length > 0 && runtimes.every((runtime) => runtime.startsWith('cri-o:'))),
    ...(nodes.length === 0 ? {} : { nodes }),
    storageClasses: withOthers(classesOf(profile), manifests.storageClasses.map(classIn)),
    volumes: withOthers(volumesOf(profile), given('PersistentVolume', 'v1').map(volumeIn)),
    assumesStorage: profile?.storageClasses === undefined && profile?.volumes === undefined,
    namespaces: Object.fromEntries(given('Namespace', 'v1').map(({ name, raw }) => [name, labelsOf(raw)])),
    claims: manifests.claims
      .filter((claim) => !isLikeTemplate(claim, manifests))
      .map(({ namespace, name }) => `${namespace}/${name}`),
  };
}

function withOthers<T extends { readonly name: string }>(described: readonly T[], others: readonly T[]): T[] {
  return [...described, ...others.filter(({ name }) => !described.some((each) => each.name === name))];
}

/**
 * Adds the labels that kubelet and cloud provider set on a node (kubelet_node_status.go:initialNode). Without a
 * prototype, because a label may be called constructor.
 */
export function nodeLabels(name: string, zone: string | undefined, labels: Labels): Labels {
  return Object.assign(Object.create(null), {
    [HOSTNAME]: name,
    ...(zone === undefined ? {} : { [ZONE]: zone, [OLD_ZONE]: zone }),
    ...labels,
  }) as Labels;
}

const nodesOf = (profile: ClusterProfile | undefined): ClusterNode[] =>
  (profile?.nodes ?? []).flatMap((node) =>
    namesOf(node).map((name) => ({
      name,
      labels: nodeLabels(name, node.zone, node.labels),
      taints: node.taints,
      allocatable: node.allocatable,
    })),
  );

function nodeIn({ name, raw }: WrittenObject): ClusterNode {
  const [spec, status] = [object(raw, 'spec'), object(raw, 'status')];
  const taints = list(spec, 'taints').map((taint) => ({
    key: text(taint, 'key'),
    value: text(taint, 'value'),
    effect: text(taint, 'effect'),
  }));
  // A cordoned node acts like one with this taint (scheduler, plugins/nodeunschedulable).
  const cordon = flag(spec, 'unschedulable')
    ? [{ key: 'node.kubernetes.io/unschedulable', value: '', effect: 'NoSchedule' }]
    : [];
  const stated = objectIf(status, 'allocatable') ?? object(status, 'capacity');
  return {
    name,
    labels: nodeLabels(name, undefined, labelsOf(raw)),
    taints: [...taints, ...cordon],
    allocatable: Object.fromEntries(Object.entries(stated).map(([resource, value]) => [resource, quantityOf(value)])),
  };
}

const labelsOf = (raw: JsonObject): Labels => Object.fromEntries(pairs(object(raw, 'metadata'), 'labels'));

const classesOf = (profile: ClusterProfile | undefined): StorageClass[] =>
  (profile?.storageClasses ?? []).map(({ zones, topologyKeys, attachRequired, accessModes, ...rest }) => {
    const known = reachOf(rest.provisioner);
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

/** `fsType` of the drivers in the tree, and `csi.storage.k8s.io/fstype`. */
const FILE_SYSTEM = /(?:^|\/)fstype$/i;

type Reach = Pick<StorageClass, 'topologyKeys' | 'attachRequired' | 'accessModes' | 'sharesBlocks' | 'expands'>;

/**
 * Properties that the provisioner decides. An unknown one is taken for cloud disks, unless the profile says otherwise.
 */
function reachOf(name: string | undefined): Reach {
  const {
    topologyKeys = [ZONE],
    attachRequired = true,
    accessModes,
    sharesBlocks,
    expands,
  } = provisionerOf(name) ?? {};
  return {
    topologyKeys,
    attachRequired,
    ...(accessModes === undefined ? {} : { accessModes }),
    ...(sharesBlocks === undefined ? {} : { sharesBlocks }),
    ...(expands === undefined ? {} : { expands }),
  };
}

function classIn({
  name,
  raw,
  object: { provisioner, volumeBindingMode, reclaimPolicy },
}: ManifestObject<StorageClassObject>): StorageClass {
  const annotations = object(object(raw, 'metadata'), 'annotations');
  const fileSystem = pairs(raw, 'parameters').find(([key]) => FILE_SYSTEM.test(key))?.[1];
  return {
    name,
    default: DEFAULT_CLASS.some((annotation) => fieldOf(annotations, annotation) === 'true'),
    provisioner,
    volumeBindingMode: BINDING_MODES.find((mode) => mode === volumeBindingMode) ?? 'Immediate',
    reclaimPolicy: RECLAIM_POLICIES.find((policy) => policy === reclaimPolicy) ?? 'Delete',
    ...reachOf(provisioner),
    ...(fileSystem === undefined ? {} : { fileSystem }),
    // storage/persistentvolume/resize: the admission plugin refuses a larger claim of any other class.
    ...(flag(raw, 'allowVolumeExpansion') ? {} : { expands: false }),
    allowedTopologies: list(raw, 'allowedTopologies').map((term) =>
      Object.fromEntries(
        list(term, 'matchLabelExpressions').map((expression) => [text(expression, 'key'), texts(expression, 'values')]),
      ),
    ),
  };
}

const volumesOf = (profile: ClusterProfile | undefined): Volume[] =>
  (profile?.volumes ?? []).flatMap(({ zone, ...volume }) =>
    namesOf(volume).map((name) => ({
      ...volume,
      name,
      labels: {},
      ...(zone === undefined
        ? {}
        : { nodeSelectorTerms: [{ matchExpressions: [{ key: ZONE, operator: 'In', values: [zone] }] }] }),
    })),
  );

function volumeIn({ name, raw }: WrittenObject): Volume {
  const spec = object(raw, 'spec');
  const claim = objectIf(spec, 'claimRef');
  const affinity = objectIf(object(spec, 'nodeAffinity'), 'required');
  const terms = affinity === undefined ? undefined : termsOf(affinity);
  return {
    name,
    labels: labelsOf(raw),
    storageClassName: text(spec, 'storageClassName'),
    capacity: quantityOf(fieldOf(object(spec, 'capacity'), 'storage') ?? 0),
    accessModes: texts(spec, 'accessModes'),
    volumeMode: text(spec, 'volumeMode') || 'Filesystem',
    persistentVolumeReclaimPolicy: text(spec, 'persistentVolumeReclaimPolicy') || 'Retain',
    ...(claim === undefined ? {} : { claim: `${text(claim, 'namespace') || 'default'}/${text(claim, 'name')}` }),
    ...(terms === undefined ? {} : { nodeSelectorTerms: terms }),
  };
}

/**
 * Only labels are compared: field requirements are assumed to match (component-helpers,
 * storage/volume/helpers.go:CheckNodeAffinity, which passes on no name).
 */
function termsOf(affinity: JsonObject): JsonObject[] | undefined {
  const terms = list(affinity, 'nodeSelectorTerms').filter(
    (term) => list(term, 'matchExpressions').length + list(term, 'matchFields').length > 0,
  );
  const expressions = terms.map((term) => list(term, 'matchExpressions'));
  return expressions.some((each) => each.length === 0)
    ? undefined
    : expressions.map((matchExpressions) => ({ matchExpressions: [...matchExpressions] }));
}

/** Whether the class provisions volumes. */
export const provisions = ({ provisioner }: StorageClass): boolean => provisioner !== NO_PROVISIONER;

/**
 * The class of claims that name none. Of several default classes it takes the first by name, because the manifests do
 * not show the newest (storageclass.go:GetDefaultClass).
 */
export const defaultClass = ({ storageClasses }: Cluster): StorageClass | undefined =>
  storageClasses.filter((each) => each.default).sort((a, b) => (a.name < b.name ? -1 : 1))[0];

/** Whether a claim differs from the template of its set only in its size. */
function isLikeTemplate(claim: WrittenObject, { statefulSets }: Manifests): boolean {
  const { template } = templateOfClaim(claim, statefulSets) ?? {};
  const [own, other] = [claim.raw, template ?? {}].map((each) => ({ ...object(each, 'spec'), resources: {} }));
  return template !== undefined && same(own, other);
}
