import type { Cluster, ClusterNode } from '..';
import { assumedNodes } from './assumed-nodes';
import { isSelected } from './node-selection';
import { OwnPods, REVISION } from './own-pods';
import { roomOn } from './room';
import { type Storage, storageOf } from './storage';
import { UNREACHABLE, toleratesForEver, toleratesNode } from './tolerations';
import { topologyOf } from './topology';
import { usableNodes } from './usable-nodes';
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
import type { JsonObject, ManifestObject, StatefulSet } from '../../manifest/objects';
import { asJson } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { claimsFrom } from '../../manifest/template-claims';
import { fieldOf, list, object, objectIf, text } from '../../manifest/values';
import type { Kubernetes } from '../kubernetes';
import { ZONE } from '../profile';

/** A placement with its description. */
export interface Placed {
  readonly placement: Placement;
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

/** The nodes that take a pod of the set while they have no other. */
export const nodesWithRoom = ({ nodes, placement: { eligible, room } }: Placed): ClusterNode[] =>
  nodes.filter((_, index) => ((eligible >>> index) & 1) === 1 && room[index] > 0);

/** The possible places of the pods and volumes of a set with this number of replicas. */
export function placementOf(
  set: ManifestObject<StatefulSet>,
  kubernetes: Kubernetes,
  cluster: Cluster,
  replicas: number,
): Placed {
  const notes: string[] = [];
  const own = ownPodsOf(set, kubernetes);
  const nodes =
    cluster.nodes === undefined
      ? assumedNodes(own, cluster, replicas)
      : usableNodes(own.pod, cluster.nodes, cluster.volumes);
  const topology = topologyOf(own, nodes, cluster, notes);
  const { pod } = own;
  const canHave = nodes.map(
    (node) => isSelected(pod, node) && toleratesNode(pod, node.taints) && topology.eligible(node),
  );
  const storage = together(
    templatesOf(set).map((template) => storageOf(template, nodes, cluster, claimsFrom(set, template), notes)),
    nodes,
    notes,
  );
  notes.push(
    ...notModelled(pod, cluster, set),
    ...evictions(
      pod,
      nodes.filter((_, index) => canHave[index]),
    ),
  );
  if (topology.spread.length > MAX_SPREADS) notes.push(`all but the first ${MAX_SPREADS} topology spread constraints`);
  if (storage.places.length > MAX_PLACES) notes.push(`all but the first ${MAX_PLACES} volumes`);
  const { description, ...placed } = storage;
  return {
    placement: {
      zones: zonesOf(nodes),
      eligible: canHave.reduce((mask, is, index) => (is ? mask | (1 << index) : mask), 0),
      room: nodes.map((node) => roomOn(node, pod, MAX_SLOTS)),
      apart: topology.apart,
      spread: topology.spread.slice(0, MAX_SPREADS),
      ...placed,
      places: placed.places.slice(0, MAX_PLACES),
      toleratesUnreachable: toleratesForEver(pod, UNREACHABLE),
    },
    hasKnownNodes: cluster.nodes !== undefined,
    nodes,
    clusterText: [
      `${nodesText(nodes)}${cluster.nodes === undefined ? ' (assumed)' : cluster.nodes.length > nodes.length ? `, which stand for ${cluster.nodes.length}` : ''}`,
      ...(description === '' ? [] : [description]),
    ].join(', '),
    notDecided: [...new Set(notes)],
  };
}

/**
 * The first pod of the set, which stands for all. It is the same for every number of replicas, so it is computed once.
 */
export const ownPodsOf = (set: ManifestObject<StatefulSet>, kubernetes: Kubernetes): OwnPods =>
  knownOwnPods(set)(kubernetes);
const knownOwnPods = perObject((set: ManifestObject<StatefulSet>) =>
  perObject((kubernetes: Kubernetes) => madeOwnPods(set, kubernetes)),
);

function madeOwnPods({ object: set, namespace }: ManifestObject<StatefulSet>, { version, gates }: Kubernetes): OwnPods {
  const { labelsPodIndex } = profileOf(version, gates);
  const made = podOf(asJson(set), set.spec.ordinals?.start ?? 0, 'revision', labelsPodIndex);
  const { defaulted } = admit(version, 'Pod', made, undefined, { gates });
  const kept = defaulted ?? made;
  return {
    accepted: defaulted !== undefined,
    pod: object(kept, 'spec'),
    labels: Object.fromEntries(
      Object.entries(object(object(kept, 'metadata'), 'labels')).map(([key, value]) => [key, String(value)]),
    ),
    namespace,
    differing: [
      REVISION,
      'statefulset.kubernetes.io/pod-name',
      ...(labelsPodIndex ? ['apps.kubernetes.io/pod-index'] : []),
    ],
    affinityHasLabelKeys: isSince(versionIn(version)!, 31),
  };
}

/** Of two templates with the same name, the second counts (stateful_set_utils.go:getPersistentVolumeClaims). */
const templatesOf = ({ object: { spec } }: ManifestObject<StatefulSet>): JsonObject[] => [
  ...new Map((spec.volumeClaimTemplates ?? []).map((template) => [template.metadata.name, asJson(template)])).values(),
];

const NO_STORAGE: Omit<Storage, 'places'> = {
  binding: BINDS_WITH_POD,
  staticVolumes: false,
  reclaimDeletes: true,
  singleNode: false,
  description: '',
};

/**
 * Combines the storage of several claim templates: one claim stands for all of a pod, so its volume can be mounted
 * where all of them can. Claims that bind immediately do so separately, but provisioners put those of one pod into one
 * zone (external-provisioner, controller/topology.go:getPVCNameHashAndIndexOffset).
 */
function together(all: readonly Storage[], nodes: readonly ClusterNode[], notes: string[]): Storage {
  const everywhere = (1 << nodes.length) - 1;
  if (all.length === 0) return { ...NO_STORAGE, places: [everywhere] };
  const description = [...new Set(all.map((each) => each.description))].join(', ');
  if (all.some(({ binding }) => binding === BINDS_NEVER)) {
    return { ...all.find(({ binding }) => binding === BINDS_NEVER)!, description };
  }
  const fixed = all.filter(({ staticVolumes }) => staticVolumes);
  const made = all.filter(({ staticVolumes }) => !staticVolumes);
  const reached = made
    .slice(1)
    .reduce((places, { places: others }) => common(places, others), made.length === 0 ? [everywhere] : made[0].places);
  const anyReached = reached.reduce((mask, place) => mask | place, 0);
  if (fixed.length > 1) {
    notes.push(
      'that each pod needs a volume for each of its claims which are there already: those of its first claim decide',
    );
  }
  if (fixed.length > 0 && fixed[0].places.some((place) => common([place], reached).length > 1)) {
    notes.push('in which zone the volumes are that are made beside those that are there already');
  }
  return {
    binding: all.some(({ binding }) => binding === BINDS_AT_ONCE) ? BINDS_AT_ONCE : all[0].binding,
    places: fixed.length === 0 ? reached : fixed[0].places.map((place) => place & anyReached),
    staticVolumes: fixed.length > 0,
    reclaimDeletes: all.every(({ reclaimDeletes }) => reclaimDeletes),
    singleNode: all.some(({ singleNode }) => singleNode),
    description,
  };
}

/** The intersections of two lists of places. */
const common = (places: readonly number[], others: readonly number[]): readonly number[] => [
  ...new Set(places.flatMap((place) => others.map((other) => place & other)).filter((nodes) => nodes !== 0)),
];

/** Fields that decide where pods run, and that are not modelled. */
function notModelled(pod: JsonObject, cluster: Cluster, set: ManifestObject<StatefulSet>): string[] {
  const scheduler = text(pod, 'schedulerName');
  const shared = list(pod, 'volumes').map((volume) => text(object(volume, 'persistentVolumeClaim'), 'claimName'));
  const templates = templatesOf(set);
  const own = (claim: string) => templates.some((template) => claimsFrom(set, template)(`${set.namespace}/${claim}`));
  const given = cluster.claims.filter((claim) => templates.some((template) => claimsFrom(set, template)(claim)));
  return [
    ...(text(pod, 'nodeName') === '' ? [] : [`nodeName: ${text(pod, 'nodeName')}, which passes over the scheduler`]),
    ...(scheduler === '' || scheduler === 'default-scheduler' ? [] : [`what the scheduler ${scheduler} does`]),
    ...(list(pod, 'schedulingGates').length === 0 ? [] : ['when the scheduling gates are taken away']),
    ...(text(pod, 'runtimeClassName') === ''
      ? []
      : [`what the runtime class ${text(pod, 'runtimeClassName')} asks of nodes`]),
    ...(list(pod, 'resourceClaims').length === 0 ? [] : ['on which nodes the resource claims can be met']),
    ...shared
      .filter((claim) => claim !== '' && !own(claim))
      .map((claim) => `where the volume of the claim ${claim} is, which all pods share`),
    ...given.map((claim) => `the class of the claim ${claim}, which is given by itself`),
    ...(list(pod, 'volumes').some((volume) => objectIf(volume, 'ephemeral') !== undefined)
      ? ['where the ephemeral volumes are']
      : []),
  ];
}

/** A toleration of NoExecute may expire (tainteviction/taint_eviction.go:processPodOnNode). */
function evictions(pod: JsonObject, nodes: readonly ClusterNode[]): string[] {
  const ends = nodes.some(({ taints }) =>
    taints.some((taint) => taint.effect === 'NoExecute' && !toleratesForEver(pod, taint)),
  );
  return ends ? ['that pods are evicted from nodes whose taints they tolerate for a time only'] : [];
}

/** Nodes without a zone form one of their own, as anti-affinity ignores a label that they do not have. */
function zonesOf(nodes: readonly ClusterNode[]): number[] {
  const names = nodes.map(({ labels }) => fieldOf(labels, ZONE));
  const zones = [...new Set(names)];
  return names.map((zone) => zones.indexOf(zone));
}

function nodesText(nodes: readonly ClusterNode[]): string {
  const zones = new Set(nodes.flatMap(({ labels }) => fieldOf(labels, ZONE) ?? [])).size;
  return `${plural(nodes.length, 'node')}${zones === 0 ? '' : ` in ${plural(zones, 'zone')}`}`;
}
