import * as f from '../../cluster/fields';
import {
  COLLECTOR,
  CONTROLLER,
  KUBELET_STOP,
  PROTECTION,
  SCHEDULER,
  USER,
  VOLUMES,
  actorOf,
  choiceOf,
  objectOf,
} from '../../cluster/label';
import type { Model } from '../../cluster/model';
import type { Problem } from '../../cluster/problem';
import { clear, fieldOf, successorLabels, successors } from '../../cluster/row';
import { successorsOf } from '../../cluster/step';

type Fields = (field: number) => number;

/** The usual order: controllers are faster than kubelets, and pods stop together before others start. */
const ORDER = [USER, CONTROLLER, VOLUMES, SCHEDULER, COLLECTOR, PROTECTION, KUBELET_STOP];

function rank(label: number): number {
  const at = ORDER.indexOf(actorOf(label));
  return at >= 0 ? at : ORDER.length + actorOf(label);
}

const count = (number: number, of: (index: number) => boolean): number =>
  Array.from({ length: number }, (_, index) => index).filter(of).length;

/**
 * The number of pods or volumes already there: by default, schedulers and provisioners spread them over nodes and zones
 * (scheduler, plugins/podtopologyspread: systemDefaultConstraints; external-provisioner, controller/topology.go).
 */
function crowd({ slots, claims, placement: { zones } }: Problem, state: Fields, label: number): number {
  const choice = choiceOf(label);
  const nodeOf = (slot: number): number => state(f.node(slot)) - 1;
  if (choice === 0) return 0;
  if (actorOf(label) === VOLUMES) {
    return count(slots * claims, (k) => state(f.claim(k)) === f.CLAIM_BOUND && state(f.volume(k)) === choice);
  }
  if (actorOf(label) !== SCHEDULER) return 0;
  const inZone = count(slots, (slot) => nodeOf(slot) >= 0 && zones[nodeOf(slot)] === zones[choice - 1]);
  return count(slots, (slot) => nodeOf(slot) === choice - 1) * (slots + 1) + inZone;
}

/** Whether the first of two possible steps usually happens first. */
export function comesBefore(problem: Problem, state: Fields, a: number, b: number): boolean {
  if (rank(a) !== rank(b)) return rank(a) < rank(b);
  if (objectOf(a) !== objectOf(b)) return objectOf(a) < objectOf(b);
  return crowd(problem, state, a) < crowd(problem, state, b);
}

/** Fills the buffer of successors (cluster/row.ts), and gives the index of the one that usually comes next, or -1. */
export function nextOnSchedule(model: Model, row: Int32Array, mayHappen: (label: number) => boolean): number {
  clear();
  successorsOf(model, row, 0);
  const labels = successorLabels();
  const state = (field: number): number => fieldOf(model.layout, row, 0, field);
  let best = -1;
  for (let i = 0; i < successors(); i++) {
    if (mayHappen(labels[i]) && (best < 0 || comesBefore(model.problem, state, labels[i], labels[best]))) best = i;
  }
  return best;
}
