import type { OwnPods } from './own-pods';
import { hardSpreads, keepsApartBy, namesAsked, namesInTerm } from './topology';
import { Cluster, ClusterNode, nodeLabels } from '..';
import { MAX_NODES } from '../../cluster/placement';
import type { NodeSelectorTerm, PodSpec } from '../../manifest/api/types';
import { allStrings } from '../../manifest/json';
import { HOSTNAME, OLD_ZONE, ZONE } from '../profile';

/** Nodes per assumed zone. */
const NODES_PER_ZONE = 3;

/**
 * The nodes of an undescribed cluster: one for each replica and one to spare. There is one zone for every three nodes,
 * or more if the manifest needs them. They have the names and zones that pods and volumes require, no taints, and
 * unlimited room.
 */
export function assumedNodes(own: OwnPods, cluster: Cluster, replicas: number): ClusterNode[] {
  const terms = cluster.volumes.flatMap(({ nodeSelectorTerms = [] }) => nodeSelectorTerms);
  const names = requiredValues([HOSTNAME, 'metadata.name'], own.pod, terms);
  const classZones = cluster.storageClasses.flatMap(({ allowedTopologies }) =>
    allowedTopologies.flatMap((term) => (Object.hasOwn(term, ZONE) ? term[ZONE] : [])),
  );
  const zoneNames = [...new Set([...requiredValues([ZONE, OLD_ZONE], own.pod, terms), ...classZones])];
  const zonesOfVolumes = new Set(terms.flatMap((term) => namesInTerm(term, [ZONE, OLD_ZONE]))).size;
  // A zone with two pods needs a second node, or its node could never be drained.
  const required = zonesNeeded(own, cluster, 0);
  const forDrains = replicas > required ? 2 * required : 0;
  const nodes = Math.min(MAX_NODES, Math.max(replicas + 1, names.length, zonesOfVolumes, forDrains));
  // Pods that need a node each must not lose nodes to a zone that they may not use.
  const usable = keepsApartBy(HOSTNAME, own, cluster) ? new Set(namesAsked(own.pod, [ZONE, OLD_ZONE])).size : 0;
  const usual = Math.min(Math.floor(nodes / NODES_PER_ZONE), usable || Infinity);
  const zones = Math.min(nodes, Math.max(1, usual, zonesOfVolumes, zonesNeeded(own, cluster, nodes)));
  const { nodeName, nodeSelector, affinity } = own.pod;
  const volumeLocations = cluster.volumes.map(({ node, labels }) => [node, labels]);
  const taken = new Set(
    allStrings([nodeName, nodeSelector, affinity, terms, classZones, volumeLocations]).flatMap((value) =>
      value.split('__'),
    ),
  );
  const allZones = padNames(zoneNames, zones, 'zone', taken);
  return padNames(names, nodes, 'node', taken).map((name, index) => ({
    name,
    labels: nodeLabels(name, allZones[index % zones], {}),
    taints: [],
    allocatable: {},
    anyLabels: true,
  }));
}

/** The user's names, and then made-up ones such as `node-2`. These are none that the manifests ask for or exclude. */
function padNames(names: readonly string[], count: number, stem: string, taken: ReadonlySet<string>): string[] {
  const all = names.slice(0, count);
  for (let suffix = all.length; all.length < count; suffix++) {
    if (!taken.has(`${stem}-${suffix}`)) all.push(`${stem}-${suffix}`);
  }
  return all;
}

const requiredValues = (keys: readonly string[], pod: PodSpec, terms: readonly NodeSelectorTerm[]): string[] => [
  ...new Set([...namesAsked(pod, keys), ...terms.flatMap((term) => namesInTerm(term, keys))]),
];

/** Pods with anti-affinity by zone need one each, and a spread constraint may name a minimum. */
function zonesNeeded(own: OwnPods, cluster: Cluster, nodes: number): number {
  const zoneKeys = [ZONE, OLD_ZONE];
  if (zoneKeys.some((key) => keepsApartBy(key, own, cluster))) return nodes;
  const spreads = hardSpreads(own.pod).filter(({ topologyKey }) => zoneKeys.includes(topologyKey));
  return Math.max(0, ...spreads.map(({ minDomains = 0 }) => minDomains));
}
