/** The pods that stay ready when one node or zone stops, in each placement that the required rules allow. */
import { breaks, type DirectAnswer, undecided } from './answer';
import { afterLossNow } from './running';
import { groundOfServers, staysIn } from '../../subject/grounds';
import { inProse, plural } from '../../base/format';
import { READY_MAJORITY } from '../../cluster/problem';
import type { ClusterNode } from '../../environment';
import { crowdedPlacement } from '../../environment/outages/crowded';
import { type Ground, nameOfPlace, type Place, placeOf, placesIn } from '../../environment/outages/ground';
import { limitOf, limitsByPlace } from '../../environment/outages/limit';
import { ZONE, ZONE_KEYS } from '../../environment/profile';
import type { Placement } from '../../manifest/diagnostic';
import type { Manifests } from '../../manifest/objects';
import type { Subject } from '../../subject';
import { isDatabase } from '../../subject/database';

/** A counterexample takes a step for each pod and node. */
const MOST_STEPS = 5_000_000;
const MOST_TRIED_PLACES = 5;
const MOST_NAMED = 4;

const fewestPods = ({ replicas, autoscales }: Subject): number =>
  Math.min(replicas, autoscales?.minReplicas ?? replicas);

/** Under OrderedReady, the lower ordinals were spread evenly before the higher ordinals came, and volumes keep them so. */
export const scalesDownEvenly = (subject: Subject, place: Place): boolean =>
  !subject.parallel && staysIn(subject, place);

/** The most pods that may stop, if a majority has to stay. The first `voters` pods vote, and each of them may stop. */
export const sparedByMajority = (voters: number): number => Math.ceil(voters / 2) - 1;

/** Why the rules of the pods do not show where they run. */
function whyUnknown({ manifest }: Subject, ground: Ground, place: Place): string | undefined {
  const { schedulerName = 'default-scheduler', runtimeClassName, nodeName } = manifest.object.spec.template.spec;
  if (nodeName) return 'nodeName passes over the scheduler';
  if (schedulerName !== 'default-scheduler') return `the scheduler ${schedulerName} may follow other rules`;
  if (runtimeClassName && ground.topology.spread.length > 0)
    return `the runtime class ${runtimeClassName} may select fewer nodes for the spread`;
  const unlabelled = place === 'zone' ? placesIn(ground, place).get('')?.[0] : undefined;
  return unlabelled && `the node ${unlabelled.name} has no label ${ZONE}`;
}

const podsOn = (nodes: readonly ClusterNode[], { name, start }: Subject, place: Place): Placement['pods'] =>
  nodes.map((node, index) => ({ name: `${name}-${start + index}`, node: node.name, place: nameOfPlace(place, node) }));

function describePlacement({ pods }: Placement, place: Place): string {
  const groups = [...Map.groupBy(pods, (pod) => pod.place)].sort(([, a], [, b]) => b.length - a.length);
  const shown = groups.slice(0, MOST_NAMED).map(([at, own]) => {
    const names = own.length > MOST_NAMED ? plural(own.length, 'pod') : inProse(own.map(({ name }) => name));
    return `${names} ${place === 'node' ? 'on' : 'in'} ${at}`;
  });
  return [...shown, ...(groups.length > MOST_NAMED ? ['the other pods elsewhere'] : [])].join('; ');
}

/** A placement in which one place has more than `spared` pods. */
function counterexample(ground: Ground, place: Place, spared: number) {
  if (ground.pods * ground.nodes.length > MOST_STEPS) return undefined;
  const candidates = limitsByPlace(ground, place, true).filter(([, { most }]) => most > spared);
  for (const [name] of candidates.slice(0, MOST_TRIED_PLACES)) {
    const placed = crowdedPlacement(ground, place, name);
    const lost = placed?.filter((node) => nameOfPlace(place, node) === name).length ?? 0;
    if (placed !== undefined && lost > Math.max(0, spared)) return { name, placed, lost };
  }
  return undefined;
}

/** Anti-affinity has no effect on nodes without its label, and newer clusters lack the older labels for zones. */
function assumedLabels({ manifest, hasKnownNodes }: Subject): string[] {
  const { affinity } = manifest.object.spec.template.spec;
  return (hasKnownNodes ? [] : (affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []))
    .filter(({ topologyKey }) => topologyKey !== ZONE && ZONE_KEYS.includes(topologyKey))
    .map(({ topologyKey }) => `the nodes have the label ${topologyKey}`);
}

/** For a refutation whose remedy the checker cannot try, because a pooler or the cluster has to change too. */
function adviceFor(subject: Subject, ground: Ground, place: Place): string | undefined {
  const isSpread = ground.topology.spread.some(({ domain }) => placeOf(domain) === place);
  const usable = placesIn(ground, place).size;
  if (
    usable < ground.pods &&
    (isSpread || !ground.isAssumed || ground.nodes.some((node) => ground.rooms.get(node) === 0))
  )
    return `the nodes, selectors and storage classes leave the pods ${plural(usable, place)}: give them more`;
  if (isSpread || !isDatabase(subject)) return undefined;
  return place === 'zone'
    ? 'write topologySpreadConstraints: [{ topology: Topology.ZONE }]'
    : 'write antiAffinity: AntiAffinity.REQUIRED';
}

/** The pods that a guarantee needs after the loss. */
export interface Need {
  readonly pods: number;
  /** Present if a majority of so many members has to stay. */
  readonly voters?: number;
}

/** A probe that asks for a quorum fails on the other pods too. */
export const readyNeed = (pods: number, { readiness, quorum }: Subject): Need => ({
  pods,
  voters: readiness.model === READY_MAJORITY ? quorum : undefined,
});

/** @param peak the most pods that the StatefulSet has had */
export function afterLoss(
  { pods: needed, voters }: Need,
  place: Place,
  subject: Subject,
  manifests: Manifests,
  peak = Math.max(subject.replicas, subject.autoscales?.maxReplicas ?? 0),
): DirectAnswer {
  if (subject.running) return afterLossNow({ pods: needed, voters }, place, subject.running.servers, subject);
  const pods = fewestPods(subject);
  if (pods <= needed)
    return breaks(`the StatefulSet can have ${plural(pods, 'pod')}, and each ${place} with a pod can be lost`);
  const spared = Math.min(pods - needed, sparedByMajority(Math.min(pods, voters ?? 0) || Infinity));
  const ground = groundOfServers(subject, manifests, pods);
  const unknown = whyUnknown(subject, ground, place);
  if (unknown !== undefined) return undecided(unknown);

  const mayBeUneven = peak > pods && !scalesDownEvenly(subject, place);
  const fullest = mayBeUneven ? groundOfServers(subject, manifests, peak) : ground;
  for (const mayAssume of [false, true]) {
    const { most, rule, spread, assumes } = limitOf(fullest, place, mayAssume);
    if (most > spared) continue;
    return {
      verdict: 'holds',
      why: `${rule} leaves at most ${most} of ${plural(pods, 'pod')} in one ${place}`,
      assumes: [...(assumes === undefined ? [] : [`the cluster has ${assumes}`]), ...assumedLabels(subject)],
      figures: { lost: most, ...(spread && { spread: { pods: fullest.pods, ...spread } }) },
    };
  }
  if (limitOf(ground, place, true).most <= spared)
    return breaks(
      `a scale-down from ${peak} to ${plural(pods, 'pod')} removes the highest ordinals wherever they run,` +
        ` so one ${place} can keep ${Math.min(pods, limitOf(fullest, place, true).most)} of them`,
    );

  const found = counterexample(ground, place, spared);
  if (found === undefined) return undecided(`no required rule is known to keep the pods in different ${place}s`);
  const left = pods - found.lost;
  const outcome = left >= needed ? `the other pods have no majority of ${voters}` : `${left} of ${pods} pods are left`;
  const placement = { lost: found.name, pods: podsOn(found.placed, subject, place) };
  const why = `the required rules allow ${describePlacement(placement, place)}. Without ${found.name}, ${outcome}`;
  const guess = place === 'zone' && ground.guessesZones ? ['the zones of the nodes that the manifests name'] : [];
  const [leftOut] = [...guess, ...ground.notes];
  return leftOut === undefined
    ? breaks(why, adviceFor(subject, ground, place), placement)
    : undecided(`the count leaves out ${leftOut}. Apart from that, ${why}`);
}
