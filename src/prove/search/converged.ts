import type { Search } from './explore';
import * as f from '../../cluster/fields';
import type { Model } from '../../cluster/model';
import type { Problem } from '../../cluster/problem';
import { fieldOf } from '../../cluster/row';

/**
 * Whether a state meets the spec: every wanted ordinal is available at its revision, and no other is left. A rolling
 * update of all pods also needs the status to say so, because `rollout status` waits for that.
 */
export const isConverged = (search: Search, state: number): boolean =>
  isConvergedRow(search, search.rows, state * search.layout.words);

export function isConvergedRow({ problem, layout }: Model, rows: Int32Array, at: number): boolean {
  const value = (field: number) => fieldOf(layout, rows, at, field);
  if (problem.onlyPlacing) return every(problem.slots, (i) => value(f.phase(i)) === f.SCHEDULED);
  if (value(f.SET_GONE) === 1) return isGone(problem, value);
  if (value(f.DRAINING) > 0) return false;
  const replicas = value(f.REPLICAS);
  const template = value(f.TEMPLATE);
  const rolling = value(f.ON_DELETE) === 0;
  const partition = value(f.PARTITION);
  for (let i = 0; i < problem.slots; i++) {
    if (i >= replicas) {
      if (value(f.phase(i)) !== f.ABSENT) return false;
      continue;
    }
    if (value(f.phase(i)) !== f.RUNNING || value(f.available(i)) === 0 || value(f.deleting(i)) === 1) return false;
    if (rolling && i >= partition && value(f.revision(i)) !== template) return false;
    for (let k = i * problem.claims; k < (i + 1) * problem.claims; k++) {
      if (value(f.claim(k)) !== f.CLAIM_BOUND) return false;
    }
  }
  return !rolling || partition > 0 || value(f.CURRENT_REVISION) === template;
}

/** A deleted set leaves no pods but orphans, which keep their claims, and no claims that its policy deletes. */
function isGone({ slots, claims }: Problem, value: (field: number) => number): boolean {
  const isLeft = (i: number): boolean => value(f.phase(i)) !== f.ABSENT;
  if (some(slots, (i) => isLeft(i) && value(f.podOwner(i)) !== f.ORPHAN)) return false;
  return (
    some(slots, isLeft) ||
    value(f.WHEN_DELETED) === 0 ||
    every(slots * claims, (k) => value(f.claim(k)) === f.CLAIM_ABSENT)
  );
}

/** Whether the spec cannot be met because pods of its template never become ready. Nothing is guaranteed then. */
export const isBroken = (search: Search, state: number): boolean =>
  isBrokenRow(search, search.rows, state * search.layout.words);

export function isBrokenRow({ problem, layout }: Model, rows: Int32Array, at: number): boolean {
  const value = (field: number) => fieldOf(layout, rows, at, field);
  if (((problem.brokenTemplates >>> value(f.TEMPLATE)) & 1) === 1) return true;
  // Below a partition, pods have the current revision, which must not be broken either.
  return value(f.PARTITION) > 0 && ((problem.brokenTemplates >>> value(f.CURRENT_REVISION)) & 1) === 1;
}

/** Whether the predicate holds for all indices below a count. */
export function every(count: number, holds: (index: number) => boolean): boolean {
  for (let index = 0; index < count; index++) if (!holds(index)) return false;
  return true;
}

/** Whether it holds for any of them. */
export const some = (count: number, holds: (index: number) => boolean): boolean =>
  !every(count, (index) => !holds(index));
