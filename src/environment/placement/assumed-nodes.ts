import { Cluster, ClusterNode, nodeLabels } from '..';
import type { OwnPods } from './own-pods';
import { keepsApartBy, hardSpreads, namesAsked, namesInTerm } from './topology';
import { textsIn } from './usable-nodes';
import { MAX_NODES } from '../../cluster/placement';
import type { JsonObject } from '../../manifest/objects';
import { number, text } from '../../manifest/values';
import { HOSTNAME, OLD_ZONE, ZONE } from '../profile';

/** Nodes per assumed zone. */
const NODES_OF_ZONE = 3;

/**
 * The nodes of an undescribed cluster: one for each replica and one to spare. There is one zone for every three nodes,
 * or more if the manifest needs them. They have the names and zones that pods and volumes require, no taints, and
 * unlimited room.
 */
export function assumedNodes(own: OwnPods, cluster: Cluster, replicas: number): ClusterNode[] {
  const terms = cluster.volumes.flatMap(({ nodeSelectorTerms = [] }) => nodeSelectorTerms);
  const names = namesOf([HOSTNAME, 'metadata.name'], own.pod, terms);
  const ofClasses = cluster.storageClasses.flatMap(({ allowedTopologies }) =>
    allowedTopologies.flatMap((term) => (Object.hasOwn(term, ZONE) ? term[ZONE] : [])),
  );
  const zoneNames = [...new Set([...namesOf([ZONE, OLD_ZONE], own.pod, terms), ...ofClasses])];
  const zonesOfVolumes = new Set(terms.flatMap((term) => namesInTerm(term, [ZONE, OLD_ZONE]))).size;
  const nodes = Math.min(MAX_NODES, Math.max(replicas + 1, names.length, zonesOfVolumes));
  // Pods that need a node each must not lose nodes to a zone that they may not use.
  const usable = keepsApartBy(HOSTNAME, own, cluster) ? new Set(namesAsked(own.pod, [ZONE, OLD_ZONE])).size : 0;
  const usual = Math.min(Math.floor(nodes / NODES_OF_ZONE), usable || Infinity);
  const zones = Math.min(nodes, Math.max(1, usual, zonesOfVolumes, ...zonesNeeded(own, cluster, nodes)));
  const { nodeName, nodeSelector, affinity } = own.pod;
  const ofVolumes = cluster.volumes.map(({ node, labels }) => [node, labels]);
  const taken = new Set(
    textsIn([nodeName, nodeSelector, affinity, terms, ofClasses, ofVolumes]).flatMap((value) => value.split('__')),
  );
  const zoneOf = filledUp(zoneNames, zones, 'zone', taken);
  return filledUp(names, nodes, 'node', taken).map((name, index) => ({
    name,
    labels: nodeLabels(name, zoneOf[index % zones], {}),
    taints: [],
    allocatable: {},
    anyLabels: true,
  }));
}

/** The user's names, and then made-up ones such as `node-2`. These are none that the manifests ask for or exclude. */
function filledUp(names: readonly string[], count: number, stem: string, taken: ReadonlySet<string>): string[] {
  const all = names.slice(0, count);
  for (let suffix = all.length; all.length < count; suffix++) {
    if (!taken.has(`${stem}-${suffix}`)) all.push(`${stem}-${suffix}`);
  }
  return all;
}

const namesOf = (keys: readonly string[], pod: JsonObject, terms: readonly JsonObject[]): string[] => [
  ...new Set([...namesAsked(pod, keys), ...terms.flatMap((term) => namesInTerm(term, keys))]),
];

/** Pods with anti-affinity by zone need one each, and a spread constraint may name a minimum. */
function zonesNeeded(own: OwnPods, cluster: Cluster, nodes: number): number[] {
  const spreads = hardSpreads(own.pod).filter((each) => [ZONE, OLD_ZONE].includes(text(each, 'topologyKey')));
  return [
    ...([ZONE, OLD_ZONE].some((key) => keepsApartBy(key, own, cluster)) ? [nodes] : []),
    ...spreads.map((each) => number(each, 'minDomains')),
  ];
}
