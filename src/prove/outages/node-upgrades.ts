/**
 * `node upgrades finish`. For each node, a new node with the same zone and another name joins, and the old node is
 * drained and deleted. That ends if a pod can always be evicted, and each evicted pod can run on the new node.
 */
import { breaks, type DirectAnswer, undecided } from './answer';
import { groundOfServers } from '../../subject/grounds';
import { plural } from '../../base/format';
import { BY_NODE } from '../../cluster/placement';
import { READY_MAJORITY, READY_SELF } from '../../cluster/problem';
import type { ClusterNode } from '../../environment';
import { limitOf } from '../../environment/outages/limit';
import { distinctTemplates, nodesWithRoom } from '../../environment/placement';
import { mayRunOn } from '../../environment/placement/node-selection';
import { storageOf } from '../../environment/placement/storage';
import { HOSTNAME } from '../../environment/profile';
import type { Manifests } from '../../manifest/objects';
import { claimsFrom } from '../../manifest/template-claims';
import { type Subject, subjectWith } from '../../subject';
import { mostEvicted } from '../question/fewer';
import { classOf } from '../../environment/placement/refused-claim';
import { classNameOf } from '../../manifest/claims';
import { nearby } from '../../manifest/nearby';
import { selects } from '../../manifest/selector';
import { helperPods, isJob } from '../../subject/pod-groups';
import { budgetIn } from '../../subject/surroundings';

const successorOf = (node: ClusterNode): ClusterNode => {
  const name = `${node.name}-upgraded`;
  return { ...node, name, labels: { ...node.labels, [HOSTNAME]: name } };
};

/** The bit mask of a volume that the old node reaches, and its successor does not. */
const ONLY_OLD = 0b01;

function tiedClaim({ manifest, cluster }: Subject, node: ClusterNode): string | undefined {
  const pair = [node, successorOf(node)];
  return distinctTemplates(manifest).find((template) =>
    storageOf(template, pair, cluster, claimsFrom(manifest, template), []).places.includes(ONLY_OLD),
  )?.metadata.name;
}

/** A storage class that nobody has described could be a class of local disks. */
export function assumedVolumes({ manifest, cluster }: Subject): string[] {
  const template = distinctTemplates(manifest).find((each) => classOf({ cluster }, each) === undefined);
  if (template === undefined) return [];
  const name = classNameOf(template);
  return [`the volumes of ${name ? `the storage class ${name}` : 'the default storage class'} outlive their node`];
}

/** A drain waits for no pod to return. So beyond the budget, all evicted pods can be down together. */
export function mayStopAll({ readiness: { model }, problem, replicas }: Subject): boolean {
  const left = replicas - mostEvicted(problem);
  return model !== READY_SELF && (model === READY_MAJORITY ? 2 * left <= problem.peers : left < 1);
}

/** The emptied node counts for a spread until it is deleted, so the new node is sure to take only one more pod. */
const MOST_ON_SPREAD_NODE = 2;

/** The pooler and the other Deployments of a database hold up a drain as its servers do. */
function blockedHelper(subject: Subject, manifests: Manifests): string | undefined {
  const { disruptionBudgets } = nearby(manifests, subject.namespace);
  return helperPods(subject, manifests).find((pods) => {
    const budgets = disruptionBudgets.filter(({ object }) => selects(object.spec.selector, pods.labels));
    return !isJob(pods) && mostEvicted({ ...subject.problem, ...budgetIn(budgets), replicas: pods.replicas }) < 1;
  })?.title;
}

export function nodeUpgrades(subject: Subject, manifests: Manifests): DirectAnswer {
  const { replicas, autoscales, manifest } = subject;
  const sizes = [replicas, ...(autoscales ? [autoscales.minReplicas, autoscales.maxReplicas] : [])];
  if (subject.budgets.length > 1)
    return breaks('the API server evicts no pod that several PodDisruptionBudgets select', 'keep one of them');
  const helper = blockedHelper(subject, manifests);
  if (helper !== undefined)
    return breaks(`no pod of ${helper} can be evicted`, 'give it one PodDisruptionBudget, with maxUnavailable: 1');
  const blocked = sizes.find((size) => mostEvicted(subjectWith(subject, Math.max(1, size)).problem) < 1);
  if (blocked !== undefined)
    return breaks(
      `with ${plural(blocked, 'pod')}, the PodDisruptionBudget allows no eviction, so the first drain never ends`,
    );

  const nodes = nodesWithRoom(subject);
  for (const node of nodes) {
    const claim = tiedClaim(subject, node);
    if (claim === undefined) continue;
    return breaks(
      `only ${node.name} reaches a volume of the PVCs ${claim}. After that node is deleted, its pod stays Pending`,
      'use a storage class whose volumes can move to another node, or upgrade the nodes in place',
    );
  }
  const named = nodes.filter((node) => !mayRunOn(manifest.object.spec.template.spec, successorOf(node)));
  if (named.length > 0) {
    const why = `the pods select ${named[0].name} by its name, which the new node does not have`;
    return named.length < nodes.length ? undecided(why) : breaks(why, 'select the nodes by a label of their pool');
  }
  const ground = groundOfServers(subject, manifests, Math.max(...sizes));
  const isSpread = subject.placement.spread.some(({ domain }) => domain === BY_NODE);
  const { most, assumes } = limitOf(ground, 'node', true);
  if (isSpread && most > MOST_ON_SPREAD_NODE)
    return undecided(`a node can have ${most} pods, and the required spread may not let them all move to the new node`);
  return {
    verdict: 'holds',
    why: 'the pods can be evicted, and each pod and its volumes can move to the new node of its zone',
    assumes: [
      'each new node joins the zone of the old node first',
      ...assumedVolumes(subject),
      ...(isSpread && assumes ? [`the cluster has ${assumes}`] : []),
    ],
    figures: {},
  };
}
