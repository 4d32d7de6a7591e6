import { ANYWHERE } from '../../src/cluster/placement';
import { EDIT_REPLICAS, EDIT_TEMPLATE, NAMES_PUBLISHED, NO_BUDGET } from '../../src/cluster/problem';
import type { Edit, EditKind, Problem } from '../../src/cluster/problem';
import { stepSwitchesOf } from '../../src/cluster/profile';
import { PLAIN } from '../../src/cluster/reductions';

/** Three ready replicas with one claim each, without edits and faults. Tests change the fields that they need. */
export const ORDINARY: Problem = {
  slots: 3,
  claims: 1,
  parallel: false,
  onDelete: false,
  recreates: false,
  young: false,
  noRollingUpdateBlock: false,
  replicas: 3,
  partition: 0,
  minReady: false,
  whenScaledDelete: false,
  whenDeletedDelete: false,
  noGracePeriod: false,
  readiness: 0,
  peers: 3,
  voters: 0,
  templates: 1,
  brokenTemplates: 0,
  edits: [],
  freeEdits: false,
  freeCompletion: false,
  faults: 0,
  staleCaches: false,
  staleClaims: false,
  settled: true,
  everyStart: false,
  workQueue: false,
  leftovers: true,
  ...stepSwitchesOf('1.34'),
  maxUnavailable: 0,
  maxUnavailableIsPercent: false,
  revisionHistoryLimit: 10,
  nodes: false,
  onlyPlacing: false,
  nodeFaults: false,
  placement: ANYWHERE,
  names: NAMES_PUBLISHED,
  budget: NO_BUDGET,
  budgetAmount: 0,
  evictsUnhealthy: false,
  autoscalesFrom: 0,
  autoscalesTo: 0,
  revisions: false,
  reductions: PLAIN,
};

/** A random generator with a seed, so that every run gets the same numbers (linear congruential, Numerical Recipes). */
export function randomFrom(seed: number): (below: number) => number {
  let state = seed >>> 0;
  return (below) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}

/** For seeds that count up: with `randomFrom`, neighbouring seeds begin with nearly the same number. */
export const scatteredRandom = (seed: number): ((below: number) => number) => randomFrom(Math.imul(seed, 0x9e3779b1));

export const edit = (kind: EditKind, argument = 0): Edit => ({ kind, argument });

/** A canary and a scale-down under Parallel, with the switches of Kubernetes 1.38. */
export const PARALLEL_SINCE_38: Partial<Problem> = {
  parallel: true,
  maxUnavailable: 70,
  maxUnavailableIsPercent: true,
  partition: 1,
  claims: 0,
  replacesUnavailableFirst: true,
  scalesDownFirst: true,
  budgetsFromPartition: true,
  templates: 2,
  edits: [edit(EDIT_TEMPLATE, 1), edit(EDIT_REPLICAS, 2)],
  faults: 2,
};
