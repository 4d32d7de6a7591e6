import { replacedAtOnce } from './availability';
import { type Explanation, type Guarantee, unexpected } from './guarantee';
import { guardYields } from './guarded';
import * as f from '../../../cluster/fields';
import { isSync } from '../../../cluster/label';
import { problem } from '../../../cluster/module-state';
import { changes, get, now } from '../../../cluster/row';
import type { Subject } from '../../../subject';
import type { Traits } from '../../../subject/traits';
import { EXERCISED, type Monitor, SILENT, type StepResult, VIOLATED } from '../../search/monitor';
import { type Scenario, replacesYoung } from '../scenarios';

const isAvailable = (i: number): boolean =>
  get(f.phase(i)) === f.RUNNING && get(f.available(i)) === 1 && get(f.deleting(i)) === 0;

/** Whether a step creates the pod. */
export const isCreated = (i: number): boolean => changes(f.phase(i)) && get(f.phase(i)) === f.ABSENT;

/** Whether a step deletes or removes a pod that was not terminating. */
const isTaken = (i: number): boolean =>
  (changes(f.phase(i)) || changes(f.deleting(i))) &&
  get(f.phase(i)) !== f.ABSENT &&
  get(f.deleting(i)) === 0 &&
  (now(f.phase(i)) === f.ABSENT || now(f.deleting(i)) === 1);

const isOutdated = (i: number): boolean => get(f.phase(i)) !== f.ABSENT && get(f.revision(i)) !== get(f.TEMPLATE);

/**
 * A pod is created only when every predecessor is running, ready and available, in the actual state and not only in the
 * controller's cache.
 */
export const orderCreate: Monitor = {
  guarantee: 'order/create',
  step(label) {
    if (!isSync(label)) return SILENT;
    let result: StepResult = SILENT;
    for (let i = 1; i < problem.slots; i++) {
      if (!isCreated(i)) continue;
      result = EXERCISED;
      for (let j = 0; j < i; j++) if (!isAvailable(j)) return VIOLATED;
    }
    return result;
  },
};

/** The order guard does not order the deletion of an unready pod, or a scale-down to zero. */
const isLeftToParallel = (i: number): boolean =>
  problem.orderGuard === 1 && problem.parallel === 1 && (get(f.ready(i)) === 0 || get(f.REPLICAS) === 0);

/**
 * A sync deletes the higher pod first, and the API server removes a pod without a node at once. So that pod is gone in
 * time. Without a grace period the object goes at once too, but its process stays.
 */
const outlastsSync = (i: number): boolean =>
  get(f.phase(i)) !== f.ABSENT && (now(f.phase(i)) !== f.ABSENT || get(f.phase(i)) === f.RUNNING);

/** Scale-down deletes the highest ordinal first, and each is fully gone before the next is deleted. */
export const orderTerminate: Monitor = {
  guarantee: 'order/terminate',
  step(label) {
    if (!isSync(label)) return SILENT;
    let result: StepResult = SILENT;
    for (let i = get(f.REPLICAS); i < problem.slots; i++) {
      if (!isTaken(i) || isLeftToParallel(i)) continue;
      result = EXERCISED;
      for (let j = i + 1; j < problem.slots; j++) if (outlastsSync(j)) return VIOLATED;
    }
    return result;
  },
};

/**
 * From 1.37, a Parallel set with a budget replaces outdated pods that are not ready at any time, because they
 * serve no requests.
 */
const replacesUnready = (): boolean =>
  problem.replacesUnavailableFirst === 1 && problem.parallel === 1 && problem.maxUnavailable > 0;

/**
 * Whether pod i may be replaced: it is outdated and not below the partition, all above are updated and available, and
 * under OrderedReady no other is terminating. Under Parallel the last does not apply: a template change during a
 * rollout starts again at the top.
 */
function mayBeReplaced(i: number): boolean {
  if (get(f.ON_DELETE) === 1 || i < get(f.PARTITION) || get(f.revision(i)) === get(f.TEMPLATE)) return false;
  if (replacesUnready() && get(f.ready(i)) === 0) return true;
  for (let j = i + 1; j < get(f.REPLICAS); j++) {
    if (get(f.revision(j)) !== get(f.TEMPLATE) || get(f.available(j)) === 0 || get(f.deleting(j)) === 1) return false;
  }
  for (let j = 0; j < i; j++) if (problem.parallel === 0 && get(f.deleting(j)) === 1) return false;
  return true;
}

/**
 * A pod below the partition returns at the revision that the status calls current, which may not be the old one:
 * kubernetes#121534.
 */
function returnsAtCurrentRevision(i: number): boolean {
  return (
    get(f.ON_DELETE) === 1 ||
    get(f.NO_ROLLING_UPDATE_BLOCK) === 1 ||
    i >= get(f.PARTITION) ||
    now(f.revision(i)) === get(f.CURRENT_REVISION)
  );
}

/**
 * The controller replaces pods from the highest ordinal down, each after those above are available, none below the
 * partition, and none under OnDelete.
 */
export const orderUpdate: Monitor = {
  guarantee: 'order/update',
  step(label) {
    if (!isSync(label)) return SILENT;
    let result: StepResult = SILENT;
    for (let i = 0; i < get(f.REPLICAS); i++) {
      // Under OnDelete, every sync that leaves an outdated pod alone tests the guarantee.
      if (get(f.ON_DELETE) === 1 && isOutdated(i)) result = EXERCISED;
      if (isCreated(i)) {
        if (!returnsAtCurrentRevision(i)) return VIOLATED;
      } else if (isTaken(i) && get(f.phase(i)) !== f.FAILED) {
        if (!mayBeReplaced(i)) return VIOLATED;
        result = EXERCISED;
      }
    }
    return result;
  },
};

const onlyOrdered = ({ parallel }: Traits): string | undefined =>
  parallel ? 'podManagementPolicy is Parallel' : undefined;

export const ORDER_CREATE: Guarantee = {
  id: 'order/create',
  title: 'a pod is created only while all pods with lower ordinals are running, ready and available',
  monitor: orderCreate,
  notPromised: onlyOrdered,
  everyReplicaCount: 'two ordinals',
  explain: (subject, scenario) =>
    staleCacheViolation(subject, scenario) ??
    unexpected('order/create', 'a pod is created before its predecessors are ready'),
};

export const ORDER_TERMINATE: Guarantee = {
  id: 'order/terminate',
  title: 'scale-down deletes the highest ordinal first, and each pod object is gone before the next is deleted',
  monitor: orderTerminate,
  // Of two pods, a scale-down takes one pod or all pods, so the order guard has nothing to order.
  notPromised: (set) => (set.problem.orderGuard && set.replicas > 2 ? undefined : onlyOrdered(set)),
  everyReplicaCount: 'two ordinals',
  onlyTheseReplicas: ({ parallel }) => (parallel ? 'it rests on the order guard' : undefined),
  explain: (subject, scenario) =>
    staleCacheViolation(subject, scenario) ??
    (subject.problem.orderGuardYields
      ? guardYields(subject)
      : unexpected('order/terminate', 'a pod is deleted while one above it still exists')),
};

/**
 * With the feature gate, the update loop replaces as many pods as maxUnavailable allows
 * (stateful_set_control.go:updateStatefulSetAfterInvariantEstablished).
 */
function onlyOneAtATime({
  replicas,
  problem: { maxUnavailable, maxUnavailableIsPercent, recreates, budgetsFromPartition, partition },
}: Traits): string | undefined {
  if (recreates) return 'updateStrategy is Recreate';
  const budget = maxUnavailableIsPercent ? Math.floor((maxUnavailable * replicas) / 100) : maxUnavailable;
  const when =
    maxUnavailableIsPercent && budgetsFromPartition && partition > 0 ? ' when the partition is lowered to 0' : '';
  return budget > 1 ? `maxUnavailable lets ${budget} pods be replaced at once${when}` : undefined;
}

export const ORDER_UPDATE: Guarantee = {
  id: 'order/update',
  title:
    'outdated pods are replaced from the highest ordinal down to the partition,' +
    ' each only when all above it are updated and available',
  monitor: orderUpdate,
  notPromised: onlyOneAtATime,
  everyReplicaCount: 'two ordinals',
  explain: (subject, scenario) => {
    const behindCaches = staleCacheViolation(subject, scenario);
    if (behindCaches !== undefined) return behindCaches;
    if (replacesYoung(subject)) return replacedAtOnce(subject);
    return subject.problem.minReady && !subject.profile.healthIsAvailability
      ? rolledTooEarly(subject)
      : unexpected('order/update', 'a pod is replaced out of order');
  },
};

/** Up to 1.33 the update loop requires readiness only; under OrderedReady the loop before it requires availability. */
const rolledTooEarly = (subject: Subject): Explanation => ({
  severity: 'limit',
  message: `a rolling update of ${subject.name} does not wait for minReadySeconds`,
  reason:
    'up to Kubernetes 1.33 the controller replaces the next pod of a Parallel StatefulSet as soon as the one above is' +
    ` ready (kubernetes#123918); this is ${subject.kubernetes.version}`,
  advice:
    'upgrade to Kubernetes 1.34, or let the readiness probe wait: initialDelaySeconds, or a higher successThreshold',
  path: ['spec', 'minReadySeconds'],
  ending: 'the next pod is deleted while the updated one is ready, but not yet for minReadySeconds',
  runbook: { event: 'an update', effect: 'minReadySeconds is not waited for', action: 'upgrade to Kubernetes 1.34' },
});

/** Violations of the order that follow from stale caches. */
function staleCacheViolation({ problem: { waitsForOwnWrites } }: Subject, scenario: Scenario): Explanation | undefined {
  if (scenario.name !== 'stale-caches') return undefined;
  return {
    severity: 'limit',
    everySet: true,
    message: 'a controller with stale caches can create, replace or delete a pod out of order',
    reason:
      'the controller keeps the order among the pods in its cache,' +
      ' which is outdated for a moment after a restart or behind a slow API server',
    advice: `do not rely on the order alone to keep two members from writing at once: use a lock or an epoch${
      waitsForOwnWrites
        ? ''
        : '; from Kubernetes 1.36 on this is rarer, because the controller waits until its cache has its own writes (StaleControllerConsistencyStatefulSet)'
    }`,
    path: ['spec', 'podManagementPolicy'],
    ending: 'the cache of the controller shows older states of other pods',
  };
}
