/** `at least N ready`, in each operation, and in a drain beside each other operation. */
import { type Description, exceptions, ifOnDelete, named, scaledTo, type Trial, UPDATES } from './description';
import {
  afterEviction,
  afterLostMajority,
  afterRemoval,
  afterReplacement,
  type Fewest,
  takenByUpdate,
  waitsForAll,
} from './fewest-ready';
import { plural } from '../../base/format';
import { type Edit, EDIT_DRAIN_ANY_NODE, EDIT_REPLICAS, EDIT_TEMPLATE, type Problem } from '../../cluster/problem';
import { POLICIES_RELEASE } from '../../manifest/guards/names';
import type { Operation, Stated } from '../../manifest/stated';
import { type Subject, subjectWith } from '../../subject';
import { authorOf } from '../../subject/construct-words';
import { ownEngineOf } from '../../subject/database';
import type { Traits } from '../../subject/traits';
import type { Caveat } from '../caveats/caveat';
import { LATER_FAILURE, PREEMPTION, SAME_MOMENT } from '../caveats/events';
import { unseenByGuard } from '../caveats/exceptions';
import { fewDrained, fewerNodes, isUnrestricted, mostEvicted } from '../question/fewer';
import { edit, type Scenario } from '../question/scenarios';
import { MAX_SLOTS } from '../../cluster/fields';

/** A trial with the answer of the bounds that decide it together. A refutation needs a bound that is reached. */
function counting(scenario: Scenario, pods: number, set: Traits, ...bounds: readonly (Fewest | undefined)[]): Trial {
  const lasting = bounds.map((bound) => bound && afterLostMajority(set, bound));
  const broken = [...bounds, ...lasting].find((bound) => bound?.isReached && bound.pods < pods);
  if (broken !== undefined) return { ...scenario, counted: { holds: false, why: broken.why } };
  if (!lasting.every((bound) => bound !== undefined && bound.pods >= pods)) return scenario;
  return { ...scenario, counted: { holds: true, why: bounds.map((bound) => bound!.why).join(', and ') } };
}

/** The ordinary scenario lets five pods stand for all. */
const WHOLE_ROLLBACK: Scenario = {
  ...named('rollback'),
  change: () => ({ templates: 2, edits: [edit(EDIT_TEMPLATE, 1), edit(EDIT_TEMPLATE, 0)] }),
};

/** Only a rollback has the second change that replaces a ready pod: the pods of a broken image never are ready. */
const updates = (pods: number, set: Traits, faults: number): Trial[] =>
  UPDATES.map((each) =>
    each.name === 'rollback'
      ? counting(WHOLE_ROLLBACK, pods, set, afterReplacement(set, faults, 2))
      : counting(each, pods, set, afterReplacement(set, faults, 1)),
  );

/** The lowest size to which a guarantee of so many ready pods covers a scale-down. */
const lowestSize = (pods: number, { quorum, autoscales }: Traits): number =>
  autoscales?.minReplicas ?? Math.max(pods, quorum === undefined ? 0 : Math.floor(quorum / 2) + 1);

function scaleDown(pods: number, set: Traits, faults: number): Trial {
  const { replicas, autoscales } = set;
  const lowest = lowestSize(pods, set);
  const sizes = lowest < replicas ? [lowest] : autoscales === undefined ? [replicas - 1] : [replicas + 1, replicas];
  return counting(scaledTo(...sizes), pods, set, afterRemoval(set, sizes.at(-1)!, faults));
}

/** No problem has more pods than a row holds, so further drains would only fill the memory. */
const drains = (count: number): Edit[] =>
  Array.from({ length: Math.min(count, MAX_SLOTS + 1) }, () => edit(EDIT_DRAIN_ANY_NODE));

const onNodes = ({ placement }: Traits): Partial<Problem> => ({
  nodes: true,
  placement: isUnrestricted(placement) ? fewerNodes(placement, 2) : placement,
  faults: 0,
});

/** Enough drains to take one pod more than the budget allows, or than the guarantee can spare. */
function drained(set: Traits, pods: number): Partial<Problem> {
  const [allowed, spare] = [Math.max(0, mostEvicted(set.problem)), Math.max(0, set.replicas - pods)];
  const fewer = allowed === 1 && spare > 0 ? fewDrained(set) : {};
  return {
    ...onNodes(set),
    ...fewer,
    statedPods: fewer.replicas === undefined ? pods : fewer.replicas - 1,
    edits: drains(Math.min(allowed, spare) + 1),
  };
}

/** Edits follow each other, so each order of the drains and the other edit is a problem of its own. */
function besideDrains(what: string, other: Edit, evicted: number, more: Partial<Problem> = {}): Scenario[] {
  const all = drains(Math.max(1, evicted));
  return [
    [...all, other],
    [other, ...all],
  ].map((edits) => ({
    name: 'drain-each-node',
    title: `nodes are drained during ${what}`,
    change: (set) => ({ ...onNodes(set), ...more, edits }),
  }));
}

function together(operation: Operation, pods: number, set: Traits): Trial[] {
  const { replicas } = set;
  const mostDrains = replicas - pods + 1;
  if (operation === 'update') {
    const evictions = afterEviction(set, replicas);
    const evicted = replicas - evictions.pods;
    return besideDrains('an update', edit(EDIT_TEMPLATE, 1), Math.min(evicted, mostDrains), { templates: 2 }).map(
      (each) => counting(each, pods, set, evictions, afterReplacement(set, evicted, 1)),
    );
  }
  // A size without a spare pod is an exception.
  const size = Math.max(lowestSize(pods, set), pods + 1);
  if (operation !== 'scale-down' || size >= replicas) return [];
  // The budget follows the new size at once, and still counts the surplus pods.
  const evictions = afterEviction(set, size);
  const evicted = replicas - evictions.pods;
  const removal = afterRemoval(set, size, evicted);
  return besideDrains(`a scale-down to ${size}`, edit(EDIT_REPLICAS, size), Math.min(evicted, mostDrains)).map((each) =>
    counting(each, pods, set, evictions, removal),
  );
}

function trials({ pods = 0, during = [] }: Stated, set: Traits, faults: number): Trial[] {
  const drain: Scenario = { ...named('drain-each-node'), change: (each) => drained(each, pods) };
  const alone = (operation: Operation): Trial[] => {
    if (operation === 'update') return updates(pods, set, faults);
    return [
      operation === 'drain'
        ? counting(drain, pods, set, afterEviction(set, set.replicas))
        : scaleDown(pods, set, faults),
    ];
  };
  return [
    ...during.flatMap(alone),
    ...(during.includes('drain') ? during.flatMap((each) => together(each, pods, set)) : []),
  ];
}

/** `kubectl drain` tries an eviction again after so many seconds (drain.go:evictPods). */
const SECONDS_BETWEEN_EVICTIONS = 5;

const MIN_READY = 'minReady: Duration.seconds(10)';
/** A database has no such property. */
const WAIT = { yaml: 'minReadySeconds: 10', workload: MIN_READY, plus: MIN_READY, database: 'guards: { order: true }' };

/** Undefined for a database with a partition. */
function lineAgainstRace(subject: Subject): string | undefined {
  const { guards, problem, partition } = subject;
  if (guards.order !== 'off' && !problem.minReady && partition === 0)
    return `the policies of the guards of release ${POLICIES_RELEASE}`;
  const author = authorOf(subject) ?? (ownEngineOf(subject) === undefined ? 'yaml' : 'database');
  return author === 'database' && partition > 0 ? undefined : WAIT[author];
}

/**
 * In the model, a sync and an eviction each see all earlier steps. In a cluster, a waiting drain and a waiting update
 * both go on when a pod becomes ready, and neither sees the other in time. The budget counts ready pods and the update
 * available pods, so with minReadySeconds the drain goes first. The order guard lets the update go first instead.
 */
function race({ pods = 0, during = [] }: Stated, subject: Subject): Omit<Caveat, 'claims'>[] {
  if (!during.includes('drain') || during.length === 1) return [];
  const least = Math.min(subject.replicas, subject.autoscales?.minReplicas ?? Infinity);
  const set = least === subject.replicas ? subject : subjectWith(subject, least);
  const evictions = afterEviction(set, least);
  const isWaiting = (subject.manifest.object.spec.minReadySeconds ?? 0) > SECONDS_BETWEEN_EVICTIONS;
  const isClose = during.includes('update') && evictions.isReached && evictions.pods - takenByUpdate(set) < pods;
  // When a canary is taken back, the pods below the partition count as updated, so the policy sees no update.
  const isHeld = subject.isBudgetHeld && subject.partition === 0;
  if (!isClose || isHeld || (isWaiting && waitsForAll(set))) return exceptions(SAME_MOMENT);
  const words = 'a drain during an update can stop one pod too many, in the moment when a pod becomes ready';
  return [
    ...exceptions(SAME_MOMENT),
    { effect: 'exception', words, limit: waitsForAll(set) ? { removedBy: lineAgainstRace(subject) } : {} },
  ];
}

function scaleDownException({ pods = 0, during = [] }: Stated, subject: Subject): string | false {
  const lowest = lowestSize(pods, subject);
  if (!during.includes('scale-down')) return false;
  return lowest > pods || during.length === 1
    ? `a scale-down below ${plural(lowest, 'pod')}`
    : `a scale-down to ${plural(pods, 'pod')} or fewer, which leaves no spare pod`;
}

export const AT_LEAST_READY: Description = {
  trials,
  worseEnd: 'minReplicas',
  whySwitchedOff({ pods = 0, during = [] }, subject) {
    if (subject.replicas < pods) return `replicas is ${subject.replicas}`;
    return during.includes('update') ? ifOnDelete(subject) : undefined;
  },
  caveats: (stated, subject) => [
    ...exceptions(LATER_FAILURE, scaleDownException(stated, subject), ...unseenByGuard(subject), PREEMPTION),
    ...race(stated, subject),
    ...(subject.scaling?.toZero
      ? [{ effect: 'no tick', words: `${subject.scaling.toZero} stops all pods` } as const]
      : []),
  ],
  weaker: (stated) =>
    [1, 2].filter((less) => stated.pods! > less).map((less) => ({ ...stated, pods: stated.pods! - less })),
  helpedBy: ['budget', 'rolling', 'guard', 'noMinReady', 'moreReplicas', 'policy'],
};
