import { monitorsFor } from './guarantees';
import { ANYWHERE } from '../../cluster/placement';
import {
  EDIT_DRAIN_ANY_NODE,
  EDIT_ON_DELETE,
  NAMES_PUBLISHED,
  NO_BUDGET,
  READY_MAJORITY,
  READY_SELF,
  SEVERAL_BUDGETS,
  type Problem,
} from '../../cluster/problem';
import { perObject } from '../../manifest/per-object';

/**
 * Everything that an exploration depends on, and nothing else. Sets of the same shape are explored once: names, images,
 * labels and sizes are not part of a problem, and fields that no step, monitor or liveness check reads get a canonical
 * value here.
 */
export interface Shape {
  readonly problem: Problem;
  /** The ids of the guarantees to check, in the order of GUARANTEES. */
  readonly guarantees: readonly string[];
  readonly maxStates: number;
  /** Whether large graphs are reduced (search/index.ts). */
  readonly reduces: boolean;
}

/**
 * Fields that nothing reads in some problems, with their canonical values there. None of them affects the layout of a
 * row.
 */
export interface UnreadFields {
  readonly why: string;
  readonly in: (problem: Problem, guarantees: readonly string[]) => boolean;
  readonly canonical: Partial<Problem>;
}

const drains = ({ edits }: Problem): boolean => edits.some(({ kind }) => kind === EDIT_DRAIN_ANY_NODE);

export const UNREAD_FIELDS: readonly UnreadFields[] = [
  {
    why: 'a pod that is ready by itself looks no peer up (kubelet.ts:canBeReady)',
    in: ({ readiness }) => readiness === READY_SELF,
    canonical: { names: NAMES_PUBLISHED },
  },
  {
    why:
      'only readiness (kubelet.ts:canBeReady) and availability/quorum (guarantees/availability.ts) count a' +
      ' majority of the peers',
    in: ({ readiness }, guarantees) => readiness !== READY_MAJORITY && !guarantees.includes('availability/quorum'),
    canonical: { peers: 0, voters: 0 },
  },
  {
    why: 'only an eviction reads the PodDisruptionBudget (disruption.ts:mayEvict), and only a drain evicts',
    in: (problem) => !drains(problem),
    canonical: { budget: NO_BUDGET, budgetAmount: 0, evictsUnhealthy: false },
  },
  {
    why:
      'without a PodDisruptionBudget, or with several,' +
      ' the answer to an eviction has nothing to do with numbers (disruption.ts:mayEvict)',
    in: ({ budget }) => budget === NO_BUDGET || budget === SEVERAL_BUDGETS,
    canonical: { budgetAmount: 0, evictsUnhealthy: false },
  },
  {
    why:
      'a controller whose caches are fresh has seen its own writes (statefulset.ts:isBehindOwnWrites reads bits' +
      ' that are only there with stale caches)',
    in: ({ staleCaches }) => !staleCaches,
    canonical: { waitsForOwnWrites: false },
  },
  {
    why:
      'only a Parallel StatefulSet with a budget of unavailable pods replaces some of them first' +
      ' (statefulset.ts:rollingUpdateWithinBudget)',
    in: ({ parallel, maxUnavailable }) => !parallel || maxUnavailable === 0,
    canonical: { replacesUnavailableFirst: false },
  },
  {
    why: 'only a Parallel StatefulSet deletes condemned pods first (statefulset.ts:updatePods)',
    in: ({ parallel }) => !parallel,
    canonical: { scalesDownFirst: false },
  },
  {
    why: 'under OrderedReady an update waits for all replicas, so only a percentage depends on the partition (statefulset.ts:budget)',
    in: ({ parallel, maxUnavailableIsPercent }) => !parallel && !maxUnavailableIsPercent,
    canonical: { budgetsFromPartition: false },
  },
  {
    why: 'only under OnDelete is it a question whether an update is ever complete (status.ts:completeUpdate)',
    in: ({ onDelete, edits }) => !onDelete && edits.every(({ kind }) => kind !== EDIT_ON_DELETE),
    canonical: { completesEveryUpdate: false },
  },
  {
    why:
      'the garbage collector revises a decision only for a PVC,' +
      ' and only with a stale cache (collector.ts:collectClaim)',
    in: ({ staleCaches, claims }) => !staleCaches || claims === 0,
    canonical: { collectorChecksVersion: true },
  },
  {
    why: 'without nodes in the state, the scheduler does not read the placement (scheduler.ts:schedule)',
    in: ({ nodes }) => !nodes,
    canonical: { placement: ANYWHERE },
  },
  {
    why:
      'the controller and the kubelet do not act (step.ts:placingSteps),' +
      ' so neither the order of pods nor how they are deleted matters',
    in: ({ onlyPlacing }) => onlyPlacing,
    canonical: { parallel: false, noGracePeriod: false },
  },
];

/** The shape of a question. Questions of equal shape have equal explorations, state by state. */
export function shapeOf(problem: Problem, guarantees: readonly string[], maxStates: number, reduces = true): Shape {
  // Only guarantees with a monitor affect the exploration; the others are decided from its outcome.
  const watched = monitorsFor(guarantees).map(({ guarantee }) => guarantee);
  const canonical = UNREAD_FIELDS.filter((unread) => unread.in(problem, watched)).map((unread) => unread.canonical);
  return { problem: Object.assign({}, problem, ...canonical), guarantees: watched, maxStates, reduces };
}

/** The shape as text, the key of the cache. Fields are sorted, so that keys are equal across runs. */
export function shapeText({ problem, guarantees, maxStates, reduces }: Shape): string {
  return JSON.stringify([inOrder(problem), guarantees, maxStates, reduces]);
}

/** The sorted keys of an object, by its unsorted keys. */
const knownOrders = new Map<string, readonly string[]>();

function orderOf(value: object): readonly string[] {
  const keys = Object.keys(value);
  const fields = keys.join();
  const order = knownOrders.get(fields) ?? keys.sort();
  knownOrders.set(fields, order);
  return order;
}

/** Sorts the keys of all objects within. */
const sorted = (value: unknown): unknown => (typeof value === 'object' && value !== null ? sortedObject(value) : value);

/** Cached for each object: tens of thousands of questions of a large repository share their placements and edits. */
const sortedObject = perObject((value: object): object => (Array.isArray(value) ? value.map(sorted) : inOrder(value)));

const inOrder = (value: object): object =>
  Object.fromEntries(orderOf(value).map((key) => [key, sorted((value as { readonly [key: string]: unknown })[key])]));
