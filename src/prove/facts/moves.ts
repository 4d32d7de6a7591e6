/**
 * Whether each evicted pod can run again. For each node, a new node with the same zone and another name joins, and the
 * old node is drained and deleted.
 */
import { against, assumed, describedNodes, type Finder, type Finding, type Question, read, unknown } from './fact';
import { assumedNodes } from './usable-places';
import { BY_NODE, BY_ZONE } from '../../cluster/placement';
import type { ClusterNode } from '../../environment';
import { nameOfPlace } from '../../environment/outages/ground';
import { limitOf } from '../../environment/outages/limit';
import { nodesWithRoom } from '../../environment/placement';
import { mayRunOn } from '../../environment/placement/node-selection';
import { HOSTNAME } from '../../environment/profile';
import type { Sentence } from '../../manifest/diagnostic';
import { unique } from '../../manifest/grouped';
import { fewestPods, mostPods } from '../../subject/fullest';
import { groundOfServers } from '../../subject/grounds';
import { podsByPlace, type Running } from '../../subject/running';
import { spreadAtRisk } from '../../subject/uneven-spread';

const successorOf = (node: ClusterNode): ClusterNode => {
  const name = `${node.name}-upgraded`;
  return { ...node, name, labels: { ...node.labels, [HOSTNAME]: name } };
};

/** The emptied node counts for a spread until it is deleted, so the new node is sure to take only one more pod. */
const MOST_ON_SPREAD_NODE = 2;

const STAYS_PENDING = 'so an evicted pod stays Pending, and the budget then refuses the next eviction';

/** podtopologyspread/filtering.go:Filter, for each pod that its volume keeps in its zone. */
function unevenNow({ subject, manifests }: Question, { servers }: Running): Sentence | undefined {
  const { topology, nodes, isAssumed } = groundOfServers(subject, manifests, subject.replicas);
  const byZone = new Map(podsByPlace(servers, 'zone'));
  for (const [at, { domain, maxSkew, minDomains }] of topology.spread.entries()) {
    if (domain !== BY_ZONE || isAssumed || byZone.has('')) continue;
    const zones = unique(nodes.filter(topology.isCounted[at]).map((node) => nameOfPlace('zone', node)));
    const least = zones.length < minDomains ? 0 : Math.min(...zones.map((zone) => byZone.get(zone)?.length ?? 0));
    const [zone, pods] =
      [...byZone].find(([, own]) => own.length - least > maxSkew && own.some((pod) => pod.staysInZone)) ?? [];
    if (pods !== undefined)
      return `the volumes of ${pods.length} pods are in ${zone}, which is more than the required spread allows`;
  }
  return undefined;
}

/** Why the volumes may be too uneven for a required spread. */
function unevenness(question: Question): Sentence | undefined {
  const { subject } = question;
  if (subject.running) return unevenNow(question, subject.running);
  const [pods, peak] = [fewestPods(subject), mostPods(subject)];
  const sizes = subject.parallel ? [peak - 1, peak - 2, pods].filter((size) => size >= pods && size < peak) : [];
  const size = sizes.find((to) => spreadAtRisk(subject, peak, to) !== undefined);
  if (size === undefined) return subject.inherited?.unevenness;
  return `a scale-down from ${peak} to ${size} pods can leave the volumes too uneven for the required spread`;
}

function obstacle(question: Question): Finding | undefined {
  const { subject } = question;
  const sources = [subject.manifest, ...describedNodes(subject)];
  const nodes = nodesWithRoom(subject);
  const named = nodes.filter((node) => !mayRunOn(subject.manifest.object.spec.template.spec, successorOf(node)));
  if (named.length > 0) {
    const why = `the pods select ${named[0].name} by its name, which the new node does not have`;
    return (named.length < nodes.length ? unknown : against)(why, 'select the nodes by a label of their pool', sources);
  }
  const uneven = unevenness(question);
  const advice = subject.running ? undefined : 'write podManagementPolicy: OrderedReady, or a fixed number of replicas';
  return uneven === undefined ? undefined : against(`${uneven}, ${STAYS_PENDING}`, advice, sources);
}

export const moves: Finder = (question) => {
  const { subject, manifests } = question;
  const found = obstacle(question);
  if (found !== undefined) return [found];
  const ground = groundOfServers(subject, manifests, mostPods(subject));
  const isSpread = subject.placement.spread.some(({ domain }) => domain === BY_NODE);
  const limit = limitOf(ground, 'node', true);
  if (isSpread && limit.most > MOST_ON_SPREAD_NODE) {
    const why = `a node can have ${limit.most} pods, and the required spread may not let them all move to the new node`;
    return [unknown(why, 'write whenUnsatisfiable: ScheduleAnyway in the spread over nodes', [subject.manifest])];
  }
  const text = 'the pods can be evicted, and each pod and its volumes can move to the new node of its zone';
  return [
    { ...read(text, [subject.manifest, ...describedNodes(subject)]), figures: {} },
    assumed('each new node joins the zone of the old node first'),
    ...(isSpread ? assumedNodes(subject.manifest.object.spec.template.spec, ground, limit) : []),
  ];
};
