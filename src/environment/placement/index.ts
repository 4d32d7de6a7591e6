import { assumedNodes } from './assumed-nodes';
import { type Capacity, capacityOf } from './capacity';
import { hasNode, nodeMask } from './node-mask';
import { mayRunOn } from './node-selection';
import { OwnPods, REVISION } from './own-pods';
import { roomOn } from './room';
import { type Storage, storageOf } from './storage';
import { toleratesForEver, UNREACHABLE } from './tolerations';
import { topologyOf } from './topology';
import { usableNodes } from './usable-nodes';
import type { Cluster, ClusterNode } from '..';
import { admit } from '../../admission/admit';
import { podOf } from '../../admission/derived-objects';
import { plural } from '../../base/format';
import { MAX_SLOTS } from '../../cluster/fields';
import {
  BINDS_AT_ONCE,
  BINDS_NEVER,
  BINDS_WITH_POD,
  MAX_PLACES,
  MAX_SPREADS,
  type Placement,
} from '../../cluster/placement';
import { profileOf } from '../../cluster/profile';
import { isSince, versionIn } from '../../kubernetes/version';
import { typed } from '../../manifest/api/typed';
import type { PodSpec } from '../../manifest/api/types';
import type { JsonObject } from '../../manifest/json';
import { labelsOf } from '../../manifest/metadata';
import type { ManifestObject, PersistentVolumeClaim, StatefulSet } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { claimsFrom } from '../../manifest/template-claims';
import { claimNames } from '../../manifest/workloads';
import type { Kubernetes } from '../kubernetes';
import { ZONE } from '../profile';

/** A placement with its description. */
export interface Placed {
  readonly placement: Placement;
  /** Undefined for a small set, and where counting does not decide whether pods fit. */
  readonly capacity?: Capacity;
  /** Whether the user has described the nodes. Assumed ones are always enough. */
  readonly hasKnownNodes: boolean;
  /** The nodes, by their index in the placement. */
  readonly nodes: readonly ClusterNode[];
  /**
   * A summary of the cluster for the statements of a proof, such as `4 nodes in 1 zone (assumed), storage class fast`.
   */
  readonly clusterText: string;
  /** Fields that affect the placement and are not modelled. */
  readonly notDecided: readonly string[];
}

/** The part of a placement that does not depend on volumes or on the other pods. */
export interface NodeRoom {
  readonly nodes: readonly ClusterNode[];
  readonly placement: Pick<Placement, 'eligible' | 'room'>;
}

/** The nodes that take a pod of the set while they have no other. */
export const nodesWithRoom = ({ nodes, placement: { eligible, room } }: NodeRoom): ClusterNode[] =>
  nodes.filter((_, index) => hasNode(eligible, index) && room[index] > 0);

/** Up to this number of replicas, the search tries all placements. */
const MOST_ENUMERATED = 5;

/** The possible places of the pods and volumes of a set with this number of replicas. */
export function placementOf(
  set: ManifestObject<StatefulSet>,
  kubernetes: Kubernetes,
  cluster: Cluster,
  replicas: number,
): Placed {
  const notes: string[] = [];
  const own = ownPodsOf(set, kubernetes);
  const { pod } = own;
  const { nodes, topology, eligible, room } = findNodes(own, cluster, replicas, notes);
  const storages = distinctTemplates(set).map((template) =>
    storageOf(template, nodes, cluster, claimsFrom(set, template), notes),
  );
  const { description, ...storage } = combineStorage(storages, nodes, notes);

  notes.push(...notModelled(pod, cluster, set));
  if (nodes.some((node, index) => hasNode(eligible, index) && evictsLater(node, pod))) {
    notes.push('that pods are evicted from nodes whose taints they tolerate for a time only');
  }
  if (topology.spread.length > MAX_SPREADS) notes.push(`all but the first ${MAX_SPREADS} topology spread constraints`);
  if (storage.places.length > MAX_PLACES) notes.push(`all but the first ${MAX_PLACES} volumes`);

  const placement: Placement = {
    zones: zoneIndexes(nodes),
    eligible,
    room,
    apart: topology.apart,
    spread: topology.spread.slice(0, MAX_SPREADS),
    ...storage,
    places: storage.places.slice(0, MAX_PLACES),
    toleratesUnreachable: toleratesForEver(pod, UNREACHABLE),
  };
  return {
    placement,
    capacity: replicas > MOST_ENUMERATED ? capacityOf(own, cluster, replicas, { nodes, placement }) : undefined,
    hasKnownNodes: cluster.nodes !== undefined,
    nodes,
    clusterText: [nodesText(nodes, cluster), description].filter(Boolean).join(', '),
    notDecided: [...new Set(notes)],
  };
}

/**
 * The first pod of the set, which stands for all. It is the same for every number of replicas, so it is computed once.
 */
export const ownPodsOf = (set: ManifestObject<StatefulSet>, kubernetes: Kubernetes): OwnPods =>
  knownOwnPods(set)(kubernetes);
const knownOwnPods = perObject((set: ManifestObject<StatefulSet>) =>
  perObject((kubernetes: Kubernetes) => makeOwnPods(set, kubernetes)),
);

/** The modelled nodes, those that the pods may use, and the number of pods that fit on each. */
export function findNodes(own: OwnPods, cluster: Cluster, replicas: number, notes: string[]) {
  const { pod } = own;
  const nodes =
    cluster.nodes === undefined
      ? assumedNodes(own, cluster, replicas)
      : usableNodes(pod, cluster.nodes, cluster.volumes);
  const topology = topologyOf(own, nodes, cluster, notes);
  const eligible = nodeMask(nodes, (node) => mayRunOn(pod, node) && topology.eligible(node));
  return { nodes, topology, eligible, room: nodes.map((node) => roomOn(node, pod, MAX_SLOTS)) };
}

function makeOwnPods({ object: set, namespace }: ManifestObject<StatefulSet>, kubernetes: Kubernetes): OwnPods {
  const { labelsPodIndex } = profileOf(kubernetes.version, kubernetes.gates);
  const pod = podOf(set, set.spec.ordinals?.start ?? 0, 'revision', labelsPodIndex);
  const differing = [REVISION, 'statefulset.kubernetes.io/pod-name'];
  if (labelsPodIndex) differing.push('apps.kubernetes.io/pod-index');
  return admitPod(pod, namespace, differing, kubernetes);
}

/** @param differing the labels in which the other pods of the workload differ from this one */
export function admitPod(
  pod: JsonObject,
  namespace: string,
  differing: readonly string[],
  { version, gates }: Kubernetes,
): OwnPods {
  const { defaulted } = admit(version, 'Pod', pod, undefined, { gates });
  const stored = defaulted ?? pod;
  return {
    accepted: defaulted !== undefined,
    pod: typed(stored.spec, 'PodSpec'),
    labels: labelsOf(stored),
    namespace,
    differing,
    affinityHasLabelKeys: isSince(versionIn(version)!, 31),
  };
}

/** Of two templates with the same name, the second counts (stateful_set_utils.go:getPersistentVolumeClaims). */
export function distinctTemplates({ object: { spec } }: ManifestObject<StatefulSet>): PersistentVolumeClaim[] {
  const byName = new Map(spec.volumeClaimTemplates?.map((template) => [template.metadata.name, template]));
  return [...byName.values()];
}

const NO_STORAGE: Omit<Storage, 'places'> = {
  binding: BINDS_WITH_POD,
  staticVolumes: false,
  reclaimDeletes: true,
  singleNode: false,
  description: '',
};

/**
 * Combines the storage of several claim templates: one claim stands for all of a pod, so its volume can be mounted
 * where all of them can. Claims that bind immediately do so separately, but provisioners put the claims of one pod into
 * one zone (external-provisioner, controller/topology.go:getPVCNameHashAndIndexOffset).
 */
function combineStorage(all: readonly Storage[], nodes: readonly ClusterNode[], notes: string[]): Storage {
  const everywhere = (1 << nodes.length) - 1;
  if (all.length === 0) return { ...NO_STORAGE, places: [everywhere] };
  const description = [...new Set(all.map((storage) => storage.description))].join(', ');
  const unbound = all.find(({ binding }) => binding === BINDS_NEVER);
  if (unbound !== undefined) return { ...unbound, description };
  const existing = all.filter(({ staticVolumes }) => staticVolumes);
  const provisioned = all.filter(({ staticVolumes }) => !staticVolumes);
  const reached =
    provisioned.length === 0 ? [everywhere] : provisioned.map(({ places }) => places).reduce(intersections);
  const anyReached = reached.reduce((mask, place) => mask | place, 0);
  if (existing.length > 1) {
    notes.push('that each PVC of a pod needs an existing volume: only the volumes for the first PVC are checked');
  }
  if (existing.length > 0 && existing[0].places.some((place) => intersections([place], reached).length > 1)) {
    notes.push('in which zone the volumes are that are made beside those that are there already');
  }
  return {
    binding: all.some(({ binding }) => binding === BINDS_AT_ONCE) ? BINDS_AT_ONCE : all[0].binding,
    places: existing.length === 0 ? reached : existing[0].places.map((place) => place & anyReached),
    staticVolumes: existing.length > 0,
    reclaimDeletes: all.every(({ reclaimDeletes }) => reclaimDeletes),
    singleNode: all.some(({ singleNode }) => singleNode),
    description,
  };
}

/** The intersections of two lists of places. */
const intersections = (places: readonly number[], others: readonly number[]): readonly number[] => [
  ...new Set(places.flatMap((place) => others.map((other) => place & other)).filter((nodes) => nodes !== 0)),
];

/** A toleration of NoExecute may expire (tainteviction/taint_eviction.go:processPodOnNode). */
const evictsLater = ({ taints }: ClusterNode, pod: PodSpec): boolean =>
  taints.some((taint) => taint.effect === 'NoExecute' && !toleratesForEver(pod, taint));

/** Fields that decide where pods run, and that are not modelled. */
function notModelled(pod: PodSpec, cluster: Cluster, set: ManifestObject<StatefulSet>): string[] {
  const { nodeName, schedulerName, runtimeClassName, schedulingGates = [], resourceClaims = [], volumes = [] } = pod;
  const notes: string[] = [];
  if (nodeName) notes.push(`nodeName: ${nodeName}, which passes over the scheduler`);
  if (schedulerName && schedulerName !== 'default-scheduler') notes.push(`what the scheduler ${schedulerName} does`);
  if (schedulingGates.length > 0) notes.push('when the scheduling gates are taken away');
  if (runtimeClassName) notes.push(`what the runtime class ${runtimeClassName} asks of nodes`);
  if (resourceClaims.length > 0) notes.push('on which nodes the resource claims can be met');

  const matchers = distinctTemplates(set).map((template) => claimsFrom(set, template));
  const isFromTemplate = (claim: string) => matchers.some((matches) => matches(claim));
  for (const claim of claimNames(pod)) {
    if (isFromTemplate(`${set.namespace}/${claim}`)) continue;
    notes.push(`where the volume of the PVC ${claim} is, which all pods share`);
  }
  for (const claim of cluster.claims.filter(isFromTemplate)) {
    notes.push(`the class of the PVC ${claim}, which is given by itself`);
  }
  if (volumes.some(({ ephemeral }) => ephemeral)) notes.push('where the ephemeral volumes are');
  return notes;
}

/** Nodes without a zone form one of their own, as anti-affinity ignores a label that they do not have. */
function zoneIndexes(nodes: readonly ClusterNode[]): number[] {
  const names = nodes.map(({ labels }) => labels[ZONE]);
  const zones = [...new Set(names)];
  return names.map((zone) => zones.indexOf(zone));
}

function nodesText(nodes: readonly ClusterNode[], cluster: Cluster): string {
  const zones = new Set(nodes.flatMap(({ labels }) => labels[ZONE] ?? [])).size;
  let text = plural(nodes.length, 'node');
  if (zones > 0) text += ` in ${plural(zones, 'zone')}`;
  if (cluster.nodes === undefined) return `${text} (assumed)`;
  return cluster.nodes.length > nodes.length ? `${text}, which stand for ${cluster.nodes.length}` : text;
}
