/**
 * Predicts how a set continues without help: follows every order in which the cluster may act, until no step is left.
 */
import type { BlockedSteps } from './blocked-steps';
import { possibleSteps } from './blocked-steps';
import type { Model } from './model';
import type { Obstacle } from './obstacles';
import * as f from '../../cluster/fields';
import { KUBELET_START, SCHEDULER, VOLUMES, actorOf } from '../../cluster/label';
import { READY_SELF } from '../../cluster/problem';
import { fieldOf } from '../../cluster/row';
import { comesBefore } from '../../prove/replay/ordinary-schedule';
import { hasCycle } from '../../prove/search/components';
import { isConvergedRow } from '../../prove/search/converged';
import type { Step } from '../../prove/search/walk';
import type { SetDiagnosis } from '../report';

/** The states that a set may be in, and the causes that block it. */
export interface Situation {
  readonly model: Model;
  readonly rows: readonly Int32Array[];
  readonly causes: readonly Obstacle[];
}

export interface Future {
  /** The states in which no step is left. */
  readonly ends: readonly Int32Array[];
  /** False if there were too many orders, so that only the most ordinary one was followed. */
  readonly isExhaustive: boolean;
  readonly states: number;
  /** The smallest number of ready pods in any state. */
  readonly leastReady: number;
  /** Indices of pods whose claims are deleted with their data. */
  readonly lostClaims: readonly number[];
}

/** Search budget: states times pods, about a fifth of a second. */
const BUDGET = 20_000;

/** @param isOrdinary whether to follow the most ordinary order only */
export function futureOf({ model, rows: starts, causes }: Situation, isOrdinary = false): Future {
  const blocked = causes.map((cause) => cause.blocked);
  return (isOrdinary ? undefined : everyOrder(model, starts, blocked)) ?? ordinaryOrder(model, starts, blocked);
}

function everyOrder(model: Model, starts: readonly Int32Array[], blocked: readonly BlockedSteps[]): Future | undefined {
  const rows = [...starts];
  const known = new Map(rows.map((row, state) => [row.join(), state]));
  const ends: Int32Array[] = [];
  const edges: number[] = [];
  const edgeStart = [0];
  for (let state = 0; state < rows.length; state++) {
    if (rows.length * model.pods.length > BUDGET) return undefined;
    const steps = possibleSteps(model, rows[state], blocked);
    if (steps.length === 0) ends.push(rows[state]);
    for (const { row } of withLocalStepsFirst(model, rows[state], steps)) {
      const key = row.join();
      const to = known.get(key) ?? rows.push(row) - 1;
      known.set(key, to);
      edges.push(to);
    }
    edgeStart.push(edges.length);
  }
  const graph = { states: rows.length, edges: Int32Array.from(edges), edgeStart: Int32Array.from(edgeStart) };
  // Runs that can repeat states forever end only under fairness, which this search does not consider.
  if (hasCycle(graph)) return undefined;
  return { ends, isExhaustive: true, states: rows.length, ...sideEffects(model, rows, starts) };
}

const LOCAL = [VOLUMES, SCHEDULER, KUBELET_START];

/**
 * Reduces the number of orders: if a claim can be bound, a pod scheduled or its containers started, only that step is
 * followed. It could as well happen later: the controller treats the pod alike before and after it, and no other step
 * prevents it. This holds while no claim is deleted and readiness does not depend on other members (cluster/chains.ts
 * has the argument).
 */
function withLocalStepsFirst({ problem, layout }: Model, row: Int32Array, steps: readonly Step[]): readonly Step[] {
  const value = (field: number): number => fieldOf(layout, row, 0, field);
  const mayClaimsGo =
    value(f.WHEN_SCALED) === 1 ||
    slotIndexes(problem.slots).some((i) => problem.claims > 0 && value(f.claimDeleting(i)) === 1);
  if (mayClaimsGo || problem.readiness !== READY_SELF) return steps;
  const local = steps.find(({ label }) => LOCAL.includes(actorOf(label)));
  return local === undefined ? steps : [local];
}

const slotIndexes = (slots: number): number[] => Array.from({ length: slots }, (_, slot) => slot);

/** More steps than any run needs: each pod takes about ten. */
const MAX_STEPS = 100 * f.MAX_SLOTS;

function ordinaryOrder(model: Model, starts: readonly Int32Array[], blocked: readonly BlockedSteps[]): Future {
  const rows: Int32Array[] = [];
  const ends = starts.map((start) => {
    let row = start;
    for (let taken = 0; taken < MAX_STEPS; taken++) {
      rows.push(row);
      const from = row;
      const state = (field: number): number => fieldOf(model.layout, from, 0, field);
      const steps = possibleSteps(model, row, blocked);
      if (steps.length === 0) break;
      row = steps.reduce((first, step) =>
        comesBefore(model.problem, state, step.label, first.label) ? step : first,
      ).row;
    }
    return row;
  });
  return { ends, isExhaustive: false, states: rows.length, ...sideEffects(model, rows, starts) };
}

/** Whether every wanted pod is ready, at its revision, and owned by the set. */
export const isSettled = (model: Model, row: Int32Array): boolean =>
  isConvergedRow(model, row, 0) &&
  model.pods.every((_, i) => fieldOf(model.layout, row, 0, f.podOwner(i)) !== f.OF_AN_EARLIER_SET);

export const proofOf = (...futures: readonly Pick<Future, 'states' | 'isExhaustive'>[]): SetDiagnosis['proof'] => ({
  states: futures.reduce((sum, { states }) => sum + states, 0),
  everyOrder: futures.every(({ isExhaustive }) => isExhaustive),
});

function sideEffects(
  { problem, layout }: Model,
  rows: readonly Int32Array[],
  starts: readonly Int32Array[],
): Pick<Future, 'leastReady' | 'lostClaims'> {
  const slots = slotIndexes(problem.slots);
  const readyIn = (row: Int32Array): number =>
    slots.filter((i) => i < fieldOf(layout, row, 0, f.REPLICAS) && fieldOf(layout, row, 0, f.ready(i)) === 1).length;
  const hasData = (row: Int32Array, i: number): boolean =>
    fieldOf(layout, row, 0, f.claim(i)) !== f.CLAIM_ABSENT &&
    fieldOf(layout, row, 0, f.claimData(i)) === 1 &&
    fieldOf(layout, row, 0, f.claimDeleting(i)) === 0;
  const kept = slots.filter((i) => problem.claims > 0 && starts.every((row) => hasData(row, i)));
  return {
    leastReady: rows.reduce((least, row) => Math.min(least, readyIn(row)), Infinity),
    lostClaims: kept.filter((i) => rows.some((row) => !hasData(row, i))),
  };
}
