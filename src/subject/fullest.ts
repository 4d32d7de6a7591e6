/** The most pods that one node or zone has: now, by the required rules, or after a change. Each statement asks here. */
import type { Subject } from '.';
import { groundOfServers, staysIn } from './grounds';
import { mostInOnePlace } from './running';
import type { Ground, Place } from '../environment/outages/ground';
import { type Limit, limitOf } from '../environment/outages/limit';
import type { Sentence } from '../manifest/diagnostic';
import type { Manifests } from '../manifest/objects';

export const fewestPods = ({ replicas, autoscales }: Subject): number =>
  Math.min(replicas, autoscales?.minReplicas ?? replicas);

export const mostPods = ({ replicas, autoscales }: Subject): number => Math.max(replicas, autoscales?.maxReplicas ?? 0);

/** Under OrderedReady, the lower ordinals were spread evenly before the higher ordinals came, and volumes keep them so. */
export const scalesDownEvenly = (subject: Subject, place: Place): boolean =>
  !subject.parallel && staysIn(subject, place);

export const whyUneven = (from: number, to: number, most: number, place: Place): Sentence =>
  `a scale-down from ${from} to ${to} ${to === 1 ? 'pod' : 'pods'} removes the highest ordinals wherever they run,` +
  ` so one ${place} can keep ${most} of them`;

export interface Fullest extends Limit {
  /** The nodes and rules that give the limit. Absent for a running StatefulSet. */
  readonly ground?: Ground;
  /** Present if the past allows more pods there than the rules do. */
  readonly whyMore?: Sentence;
}

/** @param mayAssume whether the limit may depend on the number of assumed nodes or zones */
export function fullestOf(place: Place, subject: Subject, manifests: Manifests, mayAssume = true): Fullest {
  if (subject.running) return { most: Math.max(1, mostInOnePlace(subject.running.servers, place)) };
  const [pods, peak] = [fewestPods(subject), mostPods(subject)];
  const limitWith = (count: number): Fullest => {
    const ground = groundOfServers(subject, manifests, count);
    return { ...limitOf(ground, place, mayAssume), ground };
  };
  let fullest = limitWith(pods);
  if (peak > pods && !scalesDownEvenly(subject, place)) {
    const atPeak = limitWith(peak);
    const whyMore = atPeak.most > fullest.most ? whyUneven(peak, pods, Math.min(pods, atPeak.most), place) : undefined;
    fullest = { ...atPeak, whyMore };
  }
  const crowd = subject.inherited?.crowdIn(place);
  return crowd && crowd.most > fullest.most
    ? { ground: fullest.ground, most: crowd.most, whyMore: crowd.why }
    : fullest;
}
