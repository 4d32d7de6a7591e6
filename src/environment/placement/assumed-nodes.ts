import type { OwnPods } from './own-pods';
import { allowedZones } from './storage';
import { hardSpreads, keepsApartBy, namesAsked, namesInTerm } from './topology';
import { Cluster, ClusterNode, nodeLabels } from '..';
import { MAX_NODES } from '../../cluster/placement';
import type { NodeSelectorTerm, PodSpec, TopologySpreadConstraint } from '../../manifest/api/types';
import { allStrings } from '../../manifest/json';
import { HOSTNAME, ZONE_KEYS } from '../profile';

/** Nodes per assumed zone. */
const NODES_PER_ZONE = 3;

/** The zones of a cluster whose pods have a required spread over zones, without `minDomains`. */
const SPREAD_ZONES = 3;

/**
 * The nodes of an undescribed cluster: one for each replica and one to spare. There is one zone for every three nodes,
 * or more if the manifest needs them. They have the names and zones that pods and volumes require, no taints, and
 * unlimited room.
 */
export function assumedNodes(own: OwnPods, cluster: Cluster, replicas: number): ClusterNode[] {
  const terms = cluster.volumes.flatMap(({ nodeSelectorTerms = [] }) => nodeSelectorTerms);
  const names = requiredValues([HOSTNAME, 'metadata.name'], own.pod, terms);
  const classZones = cluster.storageClasses.flatMap(({ allowedTopologies }) => allowedZones(allowedTopologies));
  const zoneNames = [...new Set([...requiredValues(ZONE_KEYS, own.pod, terms), ...classZones])];
  const zonesOfVolumes = new Set(terms.flatMap((term) => namesInTerm(term, ZONE_KEYS))).size;
  // A zone with two pods needs a second node, or its node could never be drained.
  const required = zonesNeeded(own, cluster, 0);
  const forDrains = replicas > required || (replicas > 1 && sharesZones(own)) ? 2 * required : 0;
  const withoutSpare = cluster.isAsReleased ? Math.max(1, required) : 1;
  const forSpread = zoneSpreads(own).length > 0 && spreadZones(own) > withoutSpare ? nodesForSpread(own, replicas) : 0;
  const nodes = Math.min(MAX_NODES, Math.max(replicas + 1, names.length, zonesOfVolumes, forDrains, forSpread));
  // Pods that need a node each must not lose nodes to a zone that they may not use.
  const usable = keepsApartBy(HOSTNAME, own, cluster) ? new Set(namesAsked(own.pod, ZONE_KEYS)).size : 0;
  const dependsOnZones = keepsApartBy(HOSTNAME, own, cluster) || zoneSpreads(own).length > 0;
  const provisioned = dependsOnZones ? Math.max(new Set(classZones).size, zonesOfVolumes) : 0;
  const wanted = zoneSpreads(own).length > 0 ? spreadZones(own) : Math.floor(nodes / NODES_PER_ZONE);
  const usual = Math.min(wanted, usable || Infinity, provisioned || Infinity);
  const zones = Math.min(nodes, Math.max(1, usual, zonesOfVolumes, zonesNeeded(own, cluster, nodes)));
  const { nodeName, nodeSelector, affinity } = own.pod;
  const volumeLocations = cluster.volumes.map(({ node, labels }) => [node, labels]);
  const taken = new Set(
    allStrings([nodeName, nodeSelector, affinity, terms, classZones, volumeLocations]).flatMap((value) =>
      value.split('__'),
    ),
  );
  const allZones = padNames(zoneNames, zones, 'zone', taken);
  const zoneOfNodes = Array.from(
    { length: nodes },
    (_, index) => zoneOfNamed(names[index], index, own.pod, terms, allZones) ?? allZones[index % zones],
  );
  const all = [...zoneOfNodes, ...lackingFor(terms, zoneOfNodes, own, cluster, replicas)].slice(0, MAX_NODES);
  return padNames(names, all.length, 'node', taken).map((name, index) => ({
    name,
    labels: nodeLabels(name, all[index], {}),
    taints: [],
    allocatable: {},
    anyLabels: true,
  }));
}

/** A node that a volume names is in the zone of that volume, or else in a zone that the pods may use. */
function zoneOfNamed(
  name: string | undefined,
  index: number,
  pod: PodSpec,
  terms: readonly NodeSelectorTerm[],
  zones: readonly string[],
): string | undefined {
  if (name === undefined) return undefined;
  const ofNode = terms.filter((term) => namesInTerm(term, [HOSTNAME]).includes(name));
  const [stated] = ofNode.flatMap((term) => namesInTerm(term, ZONE_KEYS));
  const asked = zones.filter((zone) => namesAsked(pod, ZONE_KEYS).includes(zone));
  return stated ?? (asked.length > 0 ? asked[index % asked.length] : undefined);
}

/** The zones of further nodes: pods whose volumes are in one zone need a node each, or a second node for a drain. */
function lackingFor(
  terms: readonly NodeSelectorTerm[],
  zoneOfNodes: readonly string[],
  own: OwnPods,
  cluster: Cluster,
  replicas: number,
): string[] {
  const most = Math.min(replicas, keepsApartBy(HOSTNAME, own, cluster) ? MAX_NODES : 2);
  const zonal = terms.filter((term) => namesInTerm(term, [HOSTNAME]).length === 0);
  const volumes = zonal.map((term) => namesInTerm(term, ZONE_KEYS)).filter((zones) => zones.length === 1);
  return [...Map.groupBy(volumes, ([zone]) => zone)].flatMap(([zone, { length }]) => {
    const lacking = Math.min(most, length) - zoneOfNodes.filter((each) => each === zone).length;
    return Array.from({ length: Math.max(0, lacking) }, () => zone);
  });
}

const zoneSpreads = ({ pod }: OwnPods): TopologySpreadConstraint[] =>
  hardSpreads(pod).filter(({ topologyKey }) => ZONE_KEYS.includes(topologyKey));

/** A zone that the pods may not use, or that has none of the nodes which they name, would hold the other zones back. */
function spreadZones(own: OwnPods): number {
  const [zones, hosts] = [ZONE_KEYS, [HOSTNAME]].map((keys) => new Set(namesAsked(own.pod, keys)).size);
  const domains = Math.max(...zoneSpreads(own).map(({ minDomains = 0 }) => minDomains)) || SPREAD_ZONES;
  return hosts > 0 ? 1 : Math.min(domains, zones || Infinity);
}

/** Each zone has a spare node beside the most pods that it can get, so that it strands no pod. */
function nodesForSpread(own: OwnPods, replicas: number): number {
  const zones = spreadZones(own);
  const skew = Math.min(...zoneSpreads(own).map(({ maxSkew }) => maxSkew));
  return zones * (Math.min(replicas, Math.floor((replicas + (zones - 1) * skew) / zones)) + 1);
}

/** Whether the spread over zones lets a zone have two pods while another zone has none. */
const sharesZones = (own: OwnPods): boolean => zoneSpreads(own).every(({ maxSkew }) => maxSkew > 1);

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
  if (ZONE_KEYS.some((key) => keepsApartBy(key, own, cluster))) return nodes;
  const domains = Math.max(0, ...zoneSpreads(own).map(({ minDomains = 0 }) => minDomains));
  if (!sharesZones(own)) return domains;
  // Such pods can do with fewer zones. A zone that they may not use, or with one of their nodes, is no help.
  const [zones, hosts] = [ZONE_KEYS, [HOSTNAME]].map((keys) => new Set(namesAsked(own.pod, keys)).size);
  return Math.min(domains, zones || Infinity, Math.floor(hosts / 2) || Infinity);
}
