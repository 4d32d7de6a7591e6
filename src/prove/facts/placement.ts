/** The pods that stay ready when one node or zone stops, in each placement that the required rules allow. */
import { against, describedNodes, type Finder, type Finding, lostPlace, type Question, read, unknown } from './fact';
import { replicationOf, votersOf } from './replication';
import { afterLossNow } from './running';
import { assumedNodes, assumedStaticClass, unknownRules } from './usable-places';
import { inProse, plural } from '../../base/format';
import { READY_MAJORITY } from '../../cluster/problem';
import type { ClusterNode } from '../../environment';
import { crowdedPlacement } from '../../environment/outages/crowded';
import { type Ground, nameOfPlace, type Place, placeOf, placesIn } from '../../environment/outages/ground';
import { limitOf, limitsByPlace } from '../../environment/outages/limit';
import type { Placement } from '../../manifest/diagnostic';
import type { Subject } from '../../subject';
import { isDatabase } from '../../subject/database';
import { fewestPods, type Fullest, fullestOf, scalesDownEvenly } from '../../subject/fullest';
import { groundOfServers } from '../../subject/grounds';

/** A counterexample takes a step for each pod and node. */
const MOST_STEPS = 5_000_000;
const MOST_TRIED_PLACES = 5;
const MOST_NAMED = 4;

const SPREAD_IN_PROGRAM = 'write topologySpreadConstraints: [{ topology: Topology.ZONE, minDomains: 3 }]';

/** The most pods that may stop, if a majority has to stay. The first `voters` pods vote, and each of them may stop. */
export const sparedByMajority = (voters: number): number => Math.ceil(voters / 2) - 1;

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

/** For a refutation whose remedy the checker cannot try, because a pooler or the cluster has to change too. */
function adviceFor(subject: Subject, ground: Ground, place: Place): string | undefined {
  const isSpread = ground.topology.spread.some(({ domain }) => placeOf(domain) === place);
  const usable = placesIn(ground, place).size;
  if (
    usable < ground.pods &&
    (isSpread || !ground.isAssumed || ground.nodes.some((node) => ground.rooms.get(node) === 0))
  ) {
    const more = place === 'zone' ? 'add a node in another zone' : 'add a node';
    return `the nodes, selectors and storage classes leave the pods ${plural(usable, place)}: give them more, so ${more}, and require the pods to run apart`;
  }
  if (isSpread || !isDatabase(subject)) return undefined;
  return place === 'zone' ? SPREAD_IN_PROGRAM : 'write antiAffinity: AntiAffinity.REQUIRED';
}

/** The pods that a guarantee needs after the loss. */
interface Need {
  readonly pods: number;
  /** Present if a majority of so many members has to stay. */
  readonly voters?: number;
  /** Present if the number of pods needs a reason. */
  readonly because?: string;
}

/** A probe that asks for a quorum fails on the other pods too. */
function needOf({ stated, subject, manifests }: Question): Need {
  if (stated.pods === undefined) {
    // Of two servers, the fact `failover` says why they are too few.
    return replicationOf(subject, manifests)?.form.needsStandby && subject.replicas > 2
      ? { pods: 2, because: 'commits wait without a standby' }
      : { pods: 1, voters: votersOf(subject, manifests) };
  }
  return { pods: stated.pods, voters: subject.readiness.model === READY_MAJORITY ? subject.quorum : undefined };
}

function limited({ subject }: Question, place: Place, fullest: Fullest): Finding[] {
  const { most, rule = 'nothing', spread } = fullest;
  const ground = fullest.ground!;
  const text = `${rule} leaves at most ${most} of ${plural(fewestPods(subject), 'pod')} in one ${place}`;
  const volumes = ground.volumes?.map(({ name }) => `PersistentVolume ${name}`) ?? [];
  return [
    {
      ...read(fullest.whyMore ?? text, [subject.manifest, ...describedNodes(subject), ...volumes]),
      figures: { lost: most, ...(spread && { spread: { pods: ground.pods, ...spread } }) },
    },
    ...assumedNodes(subject.manifest.object.spec.template.spec, ground, fullest),
    ...(ground.apart.includes(place) ? [] : assumedStaticClass(subject, ground)),
  ];
}

/** The limit of at most `spared` pods that assumes least. */
const limitWithin = (spared: number, { subject, manifests }: Question, place: Place): Fullest | undefined =>
  [false, true].map((mayAssume) => fullestOf(place, subject, manifests, mayAssume)).find(({ most }) => most <= spared);

function refuted(question: Question, place: Place, { pods: needed, voters, because }: Need, spared: number): Finding {
  const { subject, manifests } = question;
  const pods = fewestPods(subject);
  const ground = groundOfServers(subject, manifests, pods);
  const sources = [subject.manifest, ...describedNodes(subject)];
  const { whyMore } = fullestOf(place, subject, manifests);
  if (whyMore !== undefined && limitOf(ground, place, true).most <= spared) return against(whyMore, undefined, sources);

  const apart = `require the pods to run in different ${place}s`;
  const found = counterexample(ground, place, spared);
  if (found === undefined) return unknown(`no required rule is known to keep the pods in different ${place}s`, apart);
  const left = pods - found.lost;
  const needsVoters = left >= needed && voters! < pods;
  if (needsVoters && scalesDownEvenly(subject, place))
    return unknown(
      `one ${place} can have ${found.lost} pods, of which some do not vote`,
      'run the voters in a StatefulSet of their own',
    );
  // The pods can be placed in any order, so the voters can be among the pods that are lost.
  const isLost = (node: ClusterNode): number => Number(nameOfPlace(place, node) === found.name);
  const placed = needsVoters ? [...found.placed].sort((a, b) => isLost(b) - isLost(a)) : found.placed;
  const outcome =
    left >= needed
      ? `the other pods have no majority of ${voters}`
      : `${left} of ${pods} pods are left${because && left > 0 ? `, and ${because}` : ''}`;
  const placement = { lost: found.name, pods: podsOn(placed, subject, place) };
  const why = `the required rules allow ${describePlacement(placement, place)}. Without ${found.name}, ${outcome}`;
  const guess = place === 'zone' && ground.guessesZones ? ['the zones of the nodes that the manifests name'] : [];
  const [leftOut] = [...guess, ...ground.notes];
  if (leftOut === undefined) return { ...against(why, adviceFor(subject, ground, place), sources), placement };
  const advice = guess.length > 0 ? 'describe the nodes' : `${apart}, by a rule that selects these pods and no others`;
  return unknown(`the count leaves out ${leftOut}. Apart from that, ${why}`, advice, sources);
}

/** The table of losses has judged the count already. This fact shows what the count rests on. */
function behindLosses(question: Question, place: Place): readonly Finding[] {
  const { subject, manifests } = question;
  const { most } = fullestOf(place, subject, manifests);
  if (subject.running) return [read(`no ${place} has more than ${most} of the ready pods`, ['the running pods'])];
  return limited(question, place, limitWithin(most, question, place)!).map(({ figures: _, ...finding }) => finding);
}

export const placement: Finder = (question) => {
  const { stated, subject, manifests } = question;
  const place = lostPlace(stated);
  const pods = fewestPods(subject);
  const doubt = subject.running
    ? undefined
    : unknownRules(subject.manifest.object.spec.template.spec, groundOfServers(subject, manifests, pods), place);
  if (doubt !== undefined) return [doubt];
  if (stated.id === 'stated/loses-at-most') return behindLosses(question, place);
  const need = needOf(question);
  if (subject.running) return [afterLossNow(need, place, subject.running.servers, subject)];
  const spared = Math.min(pods - need.pods, sparedByMajority(Math.min(pods, need.voters ?? 0) || Infinity));
  const limit = limitWithin(spared, question, place);
  return limit ? limited(question, place, limit) : [refuted(question, place, need, spared)];
};
