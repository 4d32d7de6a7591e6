/** The nodes and rules from which the pods of one node or zone are counted. Unlike a placement, they have no size limit. */
import { type Cluster, type ClusterNode, nodeLabels, provisions, type Volume } from '..';
import { BY_NODE, BY_ZONE } from '../../cluster/placement';
import { unique } from '../../manifest/grouped';
import type { PersistentVolumeClaim } from '../../manifest/objects';
import { assumedNodes } from '../placement/assumed-nodes';
import { mayRunOn } from '../placement/node-selection';
import type { OwnPods } from '../placement/own-pods';
import { classOf } from '../placement/refused-claim';
import { roomOn } from '../placement/room';
import { fits, provisionsFor, reaches, volumesMeantFor } from '../placement/storage';
import { isApartBy, namesAsked, namesInTerm, type Topology, topologyOf } from '../placement/topology';
import { HOSTNAME, ZONE } from '../profile';

export type Place = 'node' | 'zone';

/** A volumeClaimTemplate, with the test whether a PVC `namespace/name` is made from it. */
export interface Claims {
  readonly template: PersistentVolumeClaim;
  readonly isOwn: (claim: string) => boolean;
}

export interface Ground {
  readonly pods: number;
  readonly nodes: readonly ClusterNode[];
  readonly isAssumed: boolean;
  /** Whether the manifests name nodes, and nothing says in which zones those are. */
  readonly guessesZones: boolean;
  readonly topology: Topology;
  /** The places of which required anti-affinity gives each pod its own. */
  readonly apart: readonly Place[];
  /** The pods that each node takes, if they had no rules about each other. */
  readonly rooms: ReadonlyMap<ClusterNode, number>;
  /** Present if each pod needs one of these existing volumes. */
  readonly volumes?: readonly Volume[];
  /** The rules of the pods that are not counted. */
  readonly notes: readonly string[];
}

/** With this many assumed nodes in each zone, the rules alone decide where the pods go. */
const MOST_ASSUMED_IN_ZONE = 1000;

export const placeOf = (domain: number): Place => (domain === BY_NODE ? 'node' : 'zone');

export const nameOfPlace = (place: Place, { name, labels }: ClusterNode): string =>
  place === 'node' ? name : (labels[ZONE] ?? '');

/** The nodes that can take a pod, by the name of their node or zone. */
export const placesIn = ({ nodes, rooms }: Ground, place: Place): ReadonlyMap<string, readonly ClusterNode[]> =>
  Map.groupBy(
    nodes.filter((node) => rooms.get(node)! > 0),
    (node) => nameOfPlace(place, node),
  );

export function groundOf(own: OwnPods, claims: readonly Claims[], cluster: Cluster, pods: number): Ground {
  const classes = claims.map(({ template }) => classOf({ cluster }, template));
  const volumes = claims
    .filter((_, at) => classes[at] === undefined || !provisions(classes[at]))
    .map(({ template, isOwn }) =>
      volumesMeantFor(template, cluster, isOwn).filter((volume) => fits(volume, template.spec, isOwn)),
    )
    .find(({ length }) => length > 0);
  const namesNodes = namesAsked(own.pod, NODE_KEYS).length > 0 || volumes?.some(namesNode) === true;
  const assumed = (): ClusterNode[] => assumedNodes(own, cluster, pods);
  const nodes = cluster.nodes ?? (namesNodes ? assumed() : nodesForAll(assumed(), pods));
  const notes: string[] = [];
  const topology = topologyOf(own, nodes, cluster, notes);
  const takesPods = (node: ClusterNode): boolean =>
    mayRunOn(own.pod, node) &&
    topology.eligible(node) &&
    classes.every((each) => each === undefined || !provisions(each) || provisionsFor(each, node)) &&
    (volumes?.some((volume) => reaches(volume, node)) ?? true);
  const isAssumed = cluster.nodes === undefined;
  const rooms = new Map(nodes.map((node) => [node, takesPods(node) ? roomOn(node, own.pod, pods) : 0]));
  const apart = [BY_NODE, BY_ZONE].filter((domain) => isApartBy(topology, domain)).map(placeOf);
  return { pods, nodes, isAssumed, guessesZones: isAssumed && namesNodes, topology, apart, rooms, volumes, notes };
}

const NODE_KEYS = [HOSTNAME, 'metadata.name'];

const namesNode = ({ node, nodeSelectorTerms = [] }: Volume): boolean =>
  node !== undefined || nodeSelectorTerms.some((term) => namesInTerm(term, NODE_KEYS).length > 0);

/** The assumed zones, each with a node for each pod. */
function nodesForAll(assumed: readonly ClusterNode[], pods: number): ClusterNode[] {
  const zones = unique(assumed.map(({ labels }) => labels[ZONE]));
  return Array.from({ length: zones.length * Math.min(pods, MOST_ASSUMED_IN_ZONE) }, (_, index) => {
    const name = `node-${index}`;
    return { ...assumed[0], name, labels: nodeLabels(name, zones[index % zones.length], {}) };
  });
}
