/**
 * Numbers the recorded pods for the model.
 *
 * The first numbers are places: the wanted ordinals from `ordinals.start` up, then the pods that scaling down removes, in
 * ascending order, because upstream deletes the last one first (stateful_set_control.go:updateStatefulSet). Pods with higher
 * numbers share the place of another pod (`web-01` has that of `web-1`), or have none because the name is not one of this set or
 * the ordinal is too large.
 */
import type { SetObject } from './trace-format';
import type { ClusterState } from './trace-state';
import { claimTemplatesOf, startOf } from './trace-state';
import { MAX_SLOTS } from '../src/cluster/fields';
import { isMember, isRegular, listed, ordinalOf, placeOfPod } from '../src/cluster/module-state';
import { ordinalIn, isMemberName } from '../src/diagnose/live/metadata';

/** The last result of `placesOf`. Most syncs have the same places as the one before. */
const latest = { key: '', places: undefined as Places | undefined };

/**
 * @param set as the controller sees it
 * @param isFirst whether upstream lists this pod before the others
 */
export function placesOf(set: SetObject, states: readonly ClusterState[], isFirst: (pod: string) => boolean): Places {
  const pods = states.map((state) => [...state.pods.keys()].map((pod) => `${pod} ${isFirst(pod)}`));
  const key = [set.n, set.spec.start, set.spec.replicas, set.spec.claims, ...pods].join(' ');
  const places = latest.key === key && latest.places !== undefined ? latest.places : new Places(set, states, isFirst);
  Object.assign(latest, { key, places });
  return places;
}

export class Places {
  /** Names of pods, by number. */
  public readonly pods: readonly string[];
  /** How many places there are. */
  public readonly count: number;
  private readonly number: ReadonlyMap<string, number>;
  private readonly claims = new Map<string, number>();

  /** The parameters are those of `placesOf`. */
  public constructor(
    private readonly set: SetObject,
    states: readonly ClusterState[],
    isFirst: (pod: string) => boolean,
  ) {
    const start = startOf(set);
    const end = start + set.spec.replicas;
    const known = [...new Set(states.flatMap(({ pods }) => [...pods.keys()]))].sort(byListing);
    const condemned = known.filter((pod) => {
      const ordinal = isMemberName(set.n, pod) ? ordinalIn(pod) : undefined;
      return ordinal !== undefined && (ordinal < start || ordinal >= end);
    });
    // Pods of the same ordinal are in reverse order of their listing, because places are handled from the last one down.
    condemned.sort(
      (a, b) => ordinalIn(a)! - ordinalIn(b)! || Number(isFirst(a)) - Number(isFirst(b)) || byListing(b, a),
    );
    const places = [...Array.from({ length: set.spec.replicas }, (_, i) => `${set.n}-${start + i}`), ...condemned];
    if (places.length > MAX_SLOTS) throw new Error(`more than ${MAX_SLOTS} places for pods`);
    this.count = places.length;
    this.pods = [...places, ...known.filter((pod) => !places.includes(pod))];
    this.number = new Map(this.pods.map((pod, p) => [pod, p]));
    places.forEach((pod, place) =>
      claimTemplatesOf(set).forEach((template, j, { length }) => {
        const name = `${template}-${this.regularName(pod)}`;
        if (!this.claims.has(name)) this.claims.set(name, this.firstOfOrdinal(place) * length + j);
      }),
    );
  }

  /** Writes the numbers to the model (src/cluster/module-state.ts). */
  public use(): void {
    this.pods.forEach((pod, p) => {
      const group = this.firstOfOrdinal(p);
      isMember[p] = Number(isMemberName(this.set.n, pod));
      isRegular[p] = Number(this.isRegular(pod));
      placeOfPod[p] = p < this.count ? p : group < this.count ? group : -1;
      ordinalOf[p] = group;
    });
    [...this.pods.keys()]
      .sort((a, b) => byListing(this.pods[a], this.pods[b]))
      .forEach((p, k) => {
        listed[k] = p;
      });
  }

  public numberOf(pod: string): number | undefined {
    return this.number.get(pod);
  }

  /** The numbers of the claims of all places, by name. */
  public claimNumbers(): ReadonlyMap<string, number> {
    return this.claims;
  }

  /** The first pod with the same ordinal, or the pod itself if it is not one of this set. */
  private firstOfOrdinal(p: number): number {
    const name = this.pods[p];
    const ordinal = isMemberName(this.set.n, name) ? ordinalIn(name) : undefined;
    return ordinal === undefined
      ? p
      : this.pods.findIndex((pod) => isMemberName(this.set.n, pod) && ordinalIn(pod) === ordinal);
  }

  private isRegular(pod: string): boolean {
    return isMemberName(this.set.n, pod) && ordinalIn(pod) !== undefined && pod === this.regularName(pod);
  }

  private regularName(pod: string): string {
    return `${this.set.n}-${ordinalIn(pod)}`;
  }
}

/** By ordinal, then by name: the order in which the recorder lists objects. */
export function byListing(a: string, b: string): number {
  const [x, y] = [ordinalIn(a), ordinalIn(b)];
  if (x !== undefined && y !== undefined && x !== y) return x - y;
  return a < b ? -1 : Number(a > b);
}
