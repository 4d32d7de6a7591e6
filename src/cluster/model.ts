import { layoutOf } from './layout';
import type { Layout } from './layout';
import {
  claimed,
  editArgument,
  editKind,
  groupKind,
  groupObject,
  kindOfNode,
  nodesOfPlace,
  podAt,
  problem,
  roomOn,
  spreadCounted,
  spreadSkipsCordoned,
  spreadDomain,
  spreadMinDomains,
  spreadSkew,
  zoneOf,
} from './module-state';
import { MAX_NODES, MAX_PLACES, MAX_SPREADS } from './placement';
import type { Placement } from './placement';
import { type Problem, READY_SELF, votingSlots } from './problem';
import { SYNC_SWITCHES, type SyncSwitches } from './profile';
import { MERGE_NODES, mergesViews, schedulesAtOnce, startsAtOnce } from './reductions';

/**
 * A problem with the layout of its states. Every function that reads a row, or takes steps from it, is given the row's
 * model.
 */
export interface Model {
  readonly problem: Problem;
  readonly layout: Layout;
}

let latest: Model | undefined;

/**
 * The model of a problem. The last one is cached: a layout takes long, and each part of the description of a run asks
 * for it again.
 */
export function modelOf(chosen: Problem): Model {
  if (latest?.problem !== chosen) latest = { problem: chosen, layout: layoutOf(chosen) };
  return latest;
}

/** Copies the fields that `problem` has under the same name, true and false as 1 and 0. */
function copyFields(chosen: object): void {
  for (const [name, value] of Object.entries(chosen)) {
    if (name in problem && typeof value !== 'object') (problem as Record<string, number>)[name] = Number(value);
  }
}

/** Sets the constants that the step functions read. Only `use` (row.ts) calls this: it knows which are set. */
export function setConstants(chosen: Problem): void {
  copyFields(chosen);
  problem.statedPods = chosen.statedPods ?? 0;
  problem.orderGuard = Number(chosen.orderGuard ?? false);
  problem.orderGuardYields = Number(chosen.orderGuardYields ?? false);
  problem.voters = votingSlots(chosen);
  problem.nodes = chosen.nodes ? chosen.placement.zones.length : 0;
  problem.mergesViews = Number(mergesViews(chosen));
  problem.mergesNodes = Number((chosen.reductions & MERGE_NODES) !== 0);
  problem.schedulesAtOnce = Number(schedulesAtOnce(chosen));
  problem.startsAtOnce = Number(startsAtOnce(chosen));
  usePlacement(chosen.placement);
  problem.wide = 0;
  // Explorations have no gate that turns the policy off, and no negative history limit.
  problem.honorsRetentionPolicy = 1;
  problem.negativeHistoryLimitPanics = 0;
  // The set has claimed every pod, and each is at the place of its number.
  claimed.fill(1);
  podAt.forEach((_, i) => {
    podAt[i] = i;
  });
  problem.edits = chosen.edits.length;
  chosen.edits.forEach(({ kind, argument }, index) => {
    editKind[index] = kind;
    editArgument[index] = argument;
  });
  listGroups();
}

// The steps are taken and learned (learned.ts) in groups, each of which reads only a part of the state. The comment
// names the object of a group, if it has one.
export const PLACING = 0;
export const CONTROLLER_STEPS = 1;
export const REFRESH_SET = 2;
/** An ordinal: CLAIMS_AND_PLACE and POD_STEPS as one group. */
export const ORDINAL = 3;
/** An ordinal. */
export const CLAIMS_AND_PLACE = 4;
/** An ordinal. */
export const POD_STEPS = 5;
/** A node. */
export const NODE_STEPS = 6;
export const DRAIN = 7;
export const SET_COLLECTION = 8;
export const SCRIPTED_EDIT = 9;
export const FREE_EDITS = 10;
export const AUTOSCALE = 11;

/** Lists the groups of steps that the problem in use has. */
function listGroups(): void {
  problem.groups = 0;
  const add = (kind: number, object = 0) => {
    groupKind[problem.groups] = kind;
    groupObject[problem.groups++] = object;
  };
  if (problem.onlyPlacing) return add(PLACING);
  add(CONTROLLER_STEPS);
  if (problem.staleCaches) add(REFRESH_SET);
  for (let i = 0; i < problem.slots; i++) {
    // A pod's own steps also read other pods if its readiness depends on them, and nodes if there are any. In these
    // cases they are learned apart from the steps that do not.
    if (problem.readiness === READY_SELF && problem.nodes === 0) {
      add(ORDINAL, i);
    } else {
      add(CLAIMS_AND_PLACE, i);
      add(POD_STEPS, i);
    }
  }
  for (let n = 0; n < problem.nodes && problem.nodeFaults; n++) add(NODE_STEPS, n);
  if (problem.nodes > 0) add(DRAIN);
  add(SET_COLLECTION);
  if (problem.edits > 0) add(SCRIPTED_EDIT);
  if (problem.freeEdits) add(FREE_EDITS);
  if (problem.autoscalesTo > 0) add(AUTOSCALE);
}

/** Sets the placement that the scheduler and the volume binder use. */
function usePlacement(placement: Placement): void {
  const { zones, eligible, room, apart, spread, binding, places, staticVolumes, singleNode, toleratesUnreachable } =
    placement;
  if (zones.length > MAX_NODES || places.length > MAX_PLACES || spread.length > MAX_SPREADS) {
    throw new RangeError(
      `a placement of ${zones.length} nodes, ${places.length} places and ${spread.length} constraints is larger than ${MAX_NODES}, ${MAX_PLACES} and ${MAX_SPREADS}`,
    );
  }
  problem.eligible = eligible;
  problem.apart = apart;
  problem.spreads = spread.length;
  problem.binding = binding;
  problem.places = places.length;
  problem.staticVolumes = Number(staticVolumes);
  problem.singleNode = Number(singleNode);
  problem.toleratesUnreachable = Number(toleratesUnreachable);
  spread.forEach(({ domain, maxSkew, minDomains, counted, skipsCordoned = false }, s) => {
    spreadSkipsCordoned[s] = Number(skipsCordoned);
    spreadDomain[s] = domain;
    spreadSkew[s] = maxSkew;
    spreadMinDomains[s] = minDomains;
    spreadCounted[s] = counted;
  });
  nodesOfPlace.fill(0);
  nodesOfPlace.set(places);
  const kinds: string[] = [];
  zones.forEach((zone, n) => {
    zoneOf[n] = zone;
    roomOn[n] = room[n];
    const kind = [
      zone,
      room[n],
      (eligible >>> n) & 1,
      ...places.map((nodes) => (nodes >>> n) & 1),
      ...spread.map(({ counted }) => (counted >>> n) & 1),
    ].join();
    if (!kinds.includes(kind)) kinds.push(kind);
    kindOfNode[n] = kinds.indexOf(kind);
  });
}

/** Sets the switches of a version for syncs on wide rows, after `use`. */
export function useSwitches(switches: SyncSwitches): void {
  for (const name of SYNC_SWITCHES) problem[name] = Number(switches[name]);
}
