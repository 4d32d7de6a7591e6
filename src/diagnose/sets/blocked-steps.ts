/** The steps that Kubernetes takes without a user, except those that a cause blocks. */
import type { Model } from './model';
import * as f from '../../cluster/fields';
import { actorOf, isFair, objectOf } from '../../cluster/label';
import { fieldOf } from '../../cluster/row';
import { ANY, FAILED, type PlannedError, withErrors } from '../../cluster/write';
import type { Step } from '../../prove/search/walk';
import { isSameRow, stepsFrom } from '../../prove/search/walk';

/** Steps that cannot happen: `{ actors: [SCHEDULER], slot: 2 }` if the pod at index 2 fits on no node. */
export interface BlockedSteps {
  /** Actors of cluster/label.ts, such as `SCHEDULER` or `KUBELET_START`. */
  readonly actors: readonly number[];
  /** Writes of the controller that the API server refuses, such as `CREATE_POD` (cluster/write.ts). */
  readonly refused?: readonly number[];
  /** The index of the pod in `Model.pods`. Absent: every pod. */
  readonly slot?: number;
  /** Only pods of these revisions, by their index in `Model.revisions`. */
  readonly revisions?: readonly number[];
}

/** Effectively unlimited: a sync of the controller writes a few times for each pod. */
const ALWAYS = 1e6;

const refusalsOf = (blocked: readonly BlockedSteps[]): PlannedError[] =>
  blocked
    .filter(({ refused = [] }) => refused.length > 0)
    .map(({ refused = [], slot = ANY }) => ({
      kinds: refused.reduce((kinds, kind) => kinds + 2 ** kind, 0),
      object: slot,
      answer: FAILED,
      times: ALWAYS,
    }));

export const appliesTo = ({ slot, revisions }: BlockedSteps, model: Model, row: Int32Array, pod: number): boolean =>
  (slot === undefined || slot === pod) &&
  (revisions === undefined || revisions.includes(fieldOf(model.layout, row, 0, f.revision(pod))));

/** The steps that can follow a state without a user or a fault, except those that change nothing. */
export function possibleSteps(model: Model, row: Int32Array, blocked: readonly BlockedSteps[]): Step[] {
  const isBlocked = (label: number): boolean =>
    blocked.some((each) => each.actors.includes(actorOf(label)) && appliesTo(each, model, row, objectOf(label)));
  const steps = withErrors(refusalsOf(blocked), () => stepsFrom(model, row));
  return steps.filter(({ label, row: next }) => isFair(actorOf(label)) && !isBlocked(label) && !isSameRow(row, next));
}
