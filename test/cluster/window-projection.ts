import { ORDINARY, randomFrom } from './problems';
import * as f from '../../src/cluster/fields';
import type { Layout } from '../../src/cluster/layout';
import { type Model, modelOf } from '../../src/cluster/model';
import type { Problem } from '../../src/cluster/problem';
import { clear, fieldOf, successorRows, successors } from '../../src/cluster/row';
import { successorsOf } from '../../src/cluster/step';

/**
 * Checks, on the real step functions, the lemma on which proofs for every replica count rest: if only some ordinals of
 * a state and of its successor are kept, the result is a step of the smaller set, or no change.
 */

export const TEMPLATES = 2;

/**
 * A set with free edits and any number of faults, with fresh caches and without claims. Tests change the fields that
 * they need.
 */
export const problemOf = (slots: number, change: Partial<Problem>): Problem => ({
  ...ORDINARY,
  slots,
  claims: 0,
  replicas: slots,
  templates: TEMPLATES,
  freeEdits: true,
  freeCompletion: true,
  faults: -1,
  everyStart: true,
  settled: false,
  leftovers: false,
  ...change,
});

/** Fields that count ordinals from the first one on. They decrease when such an ordinal is dropped. */
const COUNTS = [f.REPLICAS, f.PARTITION, f.CURRENT_REPLICAS];
const VIEW_COUNTS = [f.VIEW_REPLICAS, f.VIEW_PARTITION, f.VIEW_CURRENT_REPLICAS];
const SET_FIELDS = [f.TEMPLATE, f.CURRENT_REVISION, f.NO_ROLLING_UPDATE_BLOCK, f.DRAINING];
const VIEW_SET_FIELDS = [f.VIEW_TEMPLATE, f.VIEW_CURRENT_REVISION, f.VIEW_NO_ROLLING_UPDATE_BLOCK];
const POD = [f.phase, f.ready, f.available, f.deleting, f.revision, f.node];
const VIEW_POD = [f.viewPhase, f.viewReady, f.viewAvailable, f.viewDeleting, f.viewRevision, f.unseenPod];
const CLAIM = [f.claim, f.claimDeleting, f.claimOwner, f.claimData, f.collecting];

/**
 * The fields of a problem: counts, other fields of the set, and fields of an ordinal. Fresh caches have no fields of
 * their own.
 */
const countFieldsOf = ({ staleCaches }: Problem) => [...COUNTS, ...(staleCaches ? VIEW_COUNTS : [])];
const setFieldsOf = ({ staleCaches }: Problem) => [...SET_FIELDS, ...(staleCaches ? VIEW_SET_FIELDS : [])];
const ordinalFieldsOf = ({ staleCaches, claims }: Problem) => [
  ...POD,
  f.leftover,
  ...(claims > 0 ? CLAIM : []),
  ...(staleCaches ? VIEW_POD : []),
];

/** A state from which ordinals can be dropped. UNSEEN_SET is left out: it only makes syncs wait. */
export interface State {
  readonly counts: readonly number[];
  readonly names: readonly number[];
  readonly ordinals: readonly (readonly number[])[];
}

export function pack(layout: Layout, problem: Problem, { counts, names, ordinals }: State): Int32Array {
  const row = new Int32Array(layout.words);
  const putAll = (fields: readonly number[], values: readonly number[]) =>
    fields.forEach((field, k) => {
      row[layout.word[field]] |= (values[k] & layout.mask[field]) << layout.shift[field];
    });
  putAll(countFieldsOf(problem), counts);
  putAll(setFieldsOf(problem), names);
  ordinals.forEach((values, i) =>
    putAll(
      ordinalFieldsOf(problem).map((field) => field(i)),
      values,
    ),
  );
  return row;
}

export function unpack(layout: Layout, problem: Problem, rows: Int32Array, offset: number): State {
  const values = (fields: readonly number[]) => fields.map((field) => fieldOf(layout, rows, offset, field));
  return {
    counts: values(countFieldsOf(problem)),
    names: values(setFieldsOf(problem)),
    ordinals: Array.from({ length: problem.slots }, (_, i) =>
      values(ordinalFieldsOf(problem).map((field) => field(i))),
    ),
  };
}

/** The state with these ordinals only. */
export const keep = ({ counts, names, ordinals }: State, kept: readonly number[]): State => ({
  counts: counts.map((count) => kept.filter((i) => i < count).length),
  names,
  ordinals: kept.map((i) => ordinals[i]),
});

/** The state after the status has reported a complete update, which it may do at any time. */
const completed = ({ counts, names: [template, , ...others], ordinals }: State): State => ({
  counts,
  names: [template, template, ...others],
  ordinals,
});

function nextStates(model: Model, state: State): State[] {
  const { problem, layout } = model;
  clear();
  successorsOf(model, pack(layout, problem, state), 0);
  return Array.from({ length: successors() }, (_, i) => unpack(layout, problem, successorRows(), i * layout.words));
}

/** All sets of `size` ordinals. */
export function subsets(slots: number, size: number): number[][] {
  if (size === 0) return [[]];
  return Array.from({ length: slots }, (_, last) => last).flatMap((last) =>
    subsets(last, size - 1).map((below) => [...below, last]),
  );
}

/**
 * Steps of the large problem that refute the lemma: with only as many ordinals as the small problem has, they are
 * neither a step of it nor unchanged.
 */
export function counterexamples(states: Iterable<State>, large: Problem, small: Problem, most: number): string[] {
  const todo = [...states];
  const found: string[] = [];
  // In portions, because often the first counterexample is enough.
  for (let at = 0; at < todo.length && found.length < most; at += PORTION)
    found.push(...counterexamplesAmong(todo.slice(at, at + PORTION), large, small));
  return found.slice(0, most);
}

const PORTION = 500;

function counterexamplesAmong(states: readonly State[], large: Problem, small: Problem): string[] {
  const [largeModel, smallModel] = [modelOf(large), modelOf(small)];
  const key = (state: State) => pack(smallModel.layout, small, state).join();
  const choices = subsets(large.slots, small.slots);
  const known = new Map<string, Set<string>>();
  // First all projections in the small problem, so that the model in use changes only once.
  for (const state of states) {
    for (const kept of choices) {
      const less = keep(state, kept);
      const k = key(less);
      if (known.has(k)) continue;
      const reached = [less, ...nextStates(smallModel, less)];
      known.set(
        k,
        new Set((small.freeCompletion ? reached.flatMap((next) => [next, completed(next)]) : reached).map(key)),
      );
    }
  }
  return states.flatMap((state) =>
    nextStates(largeModel, state).flatMap((next) =>
      choices
        .filter((kept) => !known.get(key(keep(state, kept)))!.has(key(keep(next, kept))))
        .map((kept) => `keep ${kept.join()}: ${JSON.stringify(state)} -> ${JSON.stringify(next)}`),
    ),
  );
}

/** A pod as [phase, ready, available, deleting, revision, node]. PODS are the combinations that can occur. */
type Pod = readonly number[];
const PODS: readonly Pod[] = [
  [f.ABSENT, 0, 0, 0, 0, 0],
  ...[0, 1].flatMap((r): Pod[] => [
    [f.PENDING, 0, 0, 0, r, 0],
    [f.SCHEDULED, 0, 0, 0, r, 1],
    [f.SCHEDULED, 0, 0, 1, r, 1],
    [f.RUNNING, 0, 0, 0, r, 2],
    [f.RUNNING, 1, 1, 0, r, 1],
    [f.RUNNING, 0, 0, 1, r, 1],
    [f.FAILED, 0, 0, 0, r, 1],
  ]),
];
const HEALTHY: Pod = [f.RUNNING, 1, 1, 0, 0, 1];
/** With minReadySeconds a pod can be ready but not available. Without it, both are one bit. */
const podsOf = ({ minReady }: Problem): readonly Pod[] =>
  minReady ? [...PODS, [f.RUNNING, 1, 0, 0, 0, 1], [f.RUNNING, 1, 0, 0, 1, 1]] : PODS;

/**
 * Every n-th (`every`) state of three ordinals without claims and with fresh caches. The parts of a state are the
 * digits of its number, in a mixed radix.
 */
export function* allOfThree(every: number, problem: Problem): Iterable<State> {
  const pods = podsOf(problem).map((pod) => [...pod, 0]);
  const sizes = [pods.length, pods.length, pods.length, 4, 4, TEMPLATES, TEMPLATES];
  const total = sizes.reduce((product, size) => product * size, 1);
  for (let n = 0; n < total; n += every) {
    let rest = n;
    const [a, b, c, replicas, partition, template, current] = sizes.map((size) => {
      const digit = rest % size;
      rest = Math.floor(rest / size);
      return digit;
    });
    yield {
      counts: [replicas, partition, n % 4],
      names: [template, current, 1, 0],
      ordinals: [pods[a], pods[b], pods[c]],
    };
  }
}

/** Random states, also with stale caches. */
export function* randomStates(count: number, seed: number, problem: Problem): Iterable<State> {
  const random = randomFrom(seed);
  const choose = <T>(values: readonly T[]): T => values[random(values.length)];
  const pods = podsOf(problem);
  const { slots, staleCaches, waitsForOwnWrites, leftovers, claims, whenScaledDelete, whenDeletedDelete } = problem;
  // Mostly healthy pods, so that syncs also reach the guards at the end of the walk.
  const anyPod = () => choose([HEALTHY, HEALTHY, PODS[0], choose(pods)]);
  const owners = [
    f.OWNER_NONE,
    ...(whenDeletedDelete ? [f.OWNER_SET] : []),
    ...(whenScaledDelete ? [f.OWNER_POD, f.OWNER_GONE] : []),
  ];
  const anyClaim = () =>
    choose([
      [f.CLAIM_ABSENT, 0, f.OWNER_NONE, 0, 0],
      [f.CLAIM_PENDING, 0, choose(owners), 0, 0],
      ...[0, 1, 2].map(() => [
        f.CLAIM_BOUND,
        Number(whenScaledDelete && random(4) === 0),
        choose(owners),
        random(2),
        0,
      ]),
    ]);
  const seenPod = (pod: Pod) => [
    ...choose([pod, pod, anyPod()]).slice(0, VIEW_POD.length - 1),
    Number(waitsForOwnWrites && random(8) === 0),
  ];
  const anyOrdinal = () => {
    const pod = anyPod();
    return [...pod, leftovers ? random(2) : 0, ...(claims > 0 ? anyClaim() : []), ...(staleCaches ? seenPod(pod) : [])];
  };
  const anyCounts = () => [random(slots + 1), random(slots + 1), random(slots + 1)];
  const anyNames = () => [random(TEMPLATES), random(TEMPLATES), random(2), random(3)];
  for (let n = 0; n < count; n++) {
    const [counts, names] = [anyCounts(), anyNames()];
    yield {
      counts: [...counts, ...(staleCaches ? choose([counts, counts, anyCounts()]) : [])],
      names: [...names, ...(staleCaches ? choose([names, names, anyNames()]).slice(0, VIEW_SET_FIELDS.length) : [])],
      ordinals: Array.from({ length: slots }, anyOrdinal),
    };
  }
}
