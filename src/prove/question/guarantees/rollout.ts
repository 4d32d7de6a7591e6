import { bootDeadlock } from './boot';
import { type Ending, type Explanation, type Guarantee, POLICY, lastPod } from './guarantee';
import { crashesInHandover, fixIsHeld, replacementIsHeld, scaleDownIsHeld } from './guarded';
import { RETAIN } from './storage';
import { kubectl } from '../../../advice/kubectl';
import { READY_MAJORITY, READY_PRIMARY, remembersPeers } from '../../../cluster/problem';
import { type Subject, podName } from '../../../subject';
import { CLAIM_GONE, HELD, LOST_NODE } from '../../search/causes';
import type { Scenario } from '../scenarios';

export const CONVERGES: Guarantee = {
  id: 'rollout/converges',
  title: 'once faults and edits stop, the StatefulSet reaches the state that its spec asks for, and keeps it',
  everyReplicaCount: 'converges',
  explain: notConverged,
};

export const RECOVERS: Guarantee = {
  id: 'rollout/recovers',
  title: 'after a broken revision is replaced by a working one, no pod has to be deleted by hand',
  everyReplicaCount: 'recovers',
  // A broken pod below the partition is never replaced.
  onlyTheseReplicas: ({ partition }) => (partition > 0 ? 'there is a partition' : undefined),
  explain: notRecovered,
};

function notConverged(
  subject: Subject,
  scenario: Scenario,
  { asleep, unhealthyCondemned, cause, slot }: Ending,
): Explanation {
  if (cause === LOST_NODE) return neverCollected(subject);
  if (cause === CLAIM_GONE) return claimTakenAway(subject, slot);
  const { orderGuard, orderGuardYields, scalesDownFirst, readiness } = subject.problem;
  if (cause === HELD)
    return subject.parallel && scalesDownFirst ? replacementIsHeld(subject) : scaleDownIsHeld(subject);
  if (!subject.parallel && unhealthyCondemned > 1) return scaleDownBlocked(subject);
  if (subject.problem.whenScaledDelete && scenario.name === 'rescale-during-termination') {
    const claim = `${subject.claims[0].name}-${lastPod(subject)}`;
    return {
      severity: 'limit',
      avoidable: true,
      message: `scaling up again just after scaling down leaves ${subject.name} one pod short, without an event`,
      reason:
        `the PVC ${claim} still names the pod that is gone as its owner,` +
        ' so the controller waits for it to be collected; it does not watch PVCs, so nothing wakes it',
      advice: RETAIN,
      path: ['spec', 'persistentVolumeClaimRetentionPolicy', 'whenScaled'],
      ending: asleep
        ? `${lastPod(subject)} is missing until the StatefulSet is touched or resynced (12 to 24 hours)`
        : `${lastPod(subject)} is missing for ever`,
      remedy: kubectl(subject, `annotate statefulset ${subject.name} touched="$(date +%s)" --overwrite`),
    };
  }
  const scalesDown = ['scale-down', 'retention-changes'].includes(scenario.name);
  if (orderGuard && !orderGuardYields && subject.parallel && readiness === READY_PRIMARY && scalesDown)
    return crashesInHandover(subject);
  if (remembersPeers(subject.readiness.model) || (subject.readiness.model === READY_MAJORITY && !subject.parallel)) {
    return bootDeadlock(subject, scenario);
  }
  if (subject.problem.noRollingUpdateBlock && subject.parallel) return createAndDeleteForEver(subject);
  return {
    severity: 'error',
    message: `${subject.name} does not become what its spec asks for when ${scenario.title}`,
    reason: 'from every reachable state, once faults stop, the wanted state must be reached',
    advice: 'look at the last state of the counterexample: what each pod waits for there',
    path: ['spec'],
    ending: 'nothing more happens, and the spec is not met',
  };
}

/** kubernetes#54368, the most frequent question about StatefulSets. */
const neverCollected = (subject: Subject): Explanation => ({
  severity: 'limit',
  everySet: true,
  message:
    `pods of ${subject.name} on a node that stops answering stay Terminating, and are not replaced,` +
    ' until the node returns or is given up',
  reason:
    'Kubernetes cannot know whether they still run,' +
    ' and never runs two pods of one identity by itself (kubernetes#54368)',
  advice:
    'when the machine is off for certain, set the taint node.kubernetes.io/out-of-service, or delete the Node object',
  path: ['spec', 'template', 'spec'],
  ending: 'the pod of the lost node stays Terminating',
  remedy: 'kubectl taint node NODE node.kubernetes.io/out-of-service=nodeshutdown:NoExecute',
  runbook: {
    event: 'a node stops answering',
    effect: 'its pod is not replaced',
    action: 'power it off, then taint it out-of-service; never --force before',
  },
});

/** No controller watches claims: kubernetes#74374, #89910. */
const claimTakenAway = (subject: Subject, slot: number): Explanation => ({
  severity: 'limit',
  everySet: true,
  message: `a pod of ${subject.name} whose PVC was deleted by hand can stay Pending`,
  reason:
    'the scheduler waits for the PVC, and the controller, which would make it again,' +
    ' does not watch PVCs and is not woken',
  advice: 'delete the pod once more after the PVC is gone',
  path: ['spec', 'volumeClaimTemplates'],
  ending: 'the pod waits for a PVC that is not created again',
  remedy: kubectl(subject, `delete pod ${podName(subject, slot)}`),
  runbook: {
    event: 'a PVC is deleted by hand',
    effect: 'its pod can stay Pending',
    action: kubectl(subject, `delete pod ${podName(subject, slot)}`),
  },
});

/**
 * With two unhealthy condemned pods the controller waits for the upper one, and would delete only the lower
 * (kubernetes#57865).
 */
const scaleDownBlocked = (subject: Subject): Explanation => ({
  severity: 'limit',
  everySet: true,
  message: `two unhealthy pods above the wanted number block the scale-down of ${subject.name}`,
  reason:
    'under OrderedReady the highest pod is deleted only if it is healthy or the lowest unhealthy one,' +
    ' and here it is neither',
  advice: 'delete the highest pod by hand',
  path: POLICY,
  ending: 'the controller waits for a failed pod that is never replaced',
  remedy: kubectl(subject, `delete pod ${lastPod(subject)}`),
  // With a single pod there is nothing to scale down.
  ...(subject.manifest.object.spec.replicas > 1 && {
    runbook: {
      event: 'two pods fail while scaling down',
      effect: 'the scale-down stops',
      action: kubectl(subject, `delete pod ${lastPod(subject)}`),
    },
  }),
});

/**
 * Observed in the real controller, 1.34.4: `create pod web-0@r1; delete pod web-0@r1; status.currentReplicas: Invalid
 * value: -1`, sync after sync (conformance/README.md describes the recording).
 */
const createAndDeleteForEver = (subject: Subject): Explanation => ({
  severity: 'limit',
  avoidable: true,
  message:
    `the controller can create and delete a pod of ${subject.name} for ever:` +
    ' its updateStrategy has no rollingUpdate block',
  reason:
    'without the block a missing pod is made at the old revision as long as status.currentReplicas counts it;' +
    ' under Parallel the same sync deletes it as outdated, ' +
    'counts -1 current replicas, and the API server rejects that status, so the count never changes',
  advice: 'write updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}',
  path: ['spec', 'updateStrategy'],
  ending: 'every sync creates the missing pod at the old revision and deletes it again',
  remedy: kubectl(
    subject,
    `patch statefulset ${subject.name} -p '{"spec":{"updateStrategy":{"rollingUpdate":{"partition":0}}}}'`,
  ),
});

/**
 * kubernetes#67250, and its counterpart under Parallel: the new pods need the broken ones for a quorum, and the update
 * waits for the new ones.
 */
function notRecovered(subject: Subject, scenario: Scenario, ending: Ending): Explanation {
  if (ending.cause === HELD) return fixIsHeld(subject, ending.slot);
  const needsQuorum = subject.readiness.model === READY_MAJORITY;
  if (subject.parallel && subject.problem.maxUnavailable > 0) return budgetUsedUp(subject);
  if (subject.parallel && !needsQuorum) return notConverged(subject, scenario, ending);
  return {
    severity: 'limit',
    ...(subject.parallel ? {} : { everySet: true }),
    message:
      `an image that cannot start leaves ${subject.parallel ? `pods of ${subject.name}` : lastPod(subject)}` +
      ' broken, also after the fix is applied',
    reason: subject.parallel
      ? 'the pods with the fix need the broken ones for a quorum,' +
        ' and the controller waits for them before it replaces the broken ones'
      : 'under OrderedReady the controller waits for the broken pod to become ready before it looks at any update' +
        ' (kubernetes#67250)',
    advice: subject.parallel
      ? 'delete the broken pods by hand after applying the fix'
      : 'delete the broken pod by hand after applying the fix; under podManagementPolicy:' +
        ' Parallel the StatefulSet heals by itself',
    path: POLICY,
    ending: `${subject.parallel ? 'the broken pods stay' : `${lastPod(subject)} stays`} at the broken revision`,
    remedy: kubectl(subject, `delete pod ${subject.parallel ? podName(subject, 0) : lastPod(subject)}`),
    runbook: {
      event: 'a broken image, then the fix',
      effect: subject.parallel ? 'the broken pods stay' : `${lastPod(subject)} stays broken`,
      action: kubectl(subject, `delete pod ${subject.parallel ? podName(subject, 0) : lastPod(subject)}`),
    },
  };
}

/**
 * With the feature gate, the update loop counts broken pods against the budget, even those that it would replace
 * (updateStatefulSetAfterInvariantEstablished).
 */
const budgetUsedUp = (subject: Subject): Explanation => ({
  severity: 'limit',
  message: `an image that cannot start leaves pods of ${subject.name} broken, also after the fix is applied`,
  reason:
    'with the feature gate MaxUnavailableStatefulSet nothing is replaced while as many pods as maxUnavailable' +
    ' are unavailable, and the broken ones are (kubernetes#137409)',
  advice:
    'delete the broken pods by hand after applying the fix; without the gate,' +
    ` a Parallel StatefulSet of Kubernetes ${subject.kubernetes.version} heals by itself`,
  path: ['spec', 'updateStrategy'],
  ending: 'the broken pods use up maxUnavailable, and stay',
  remedy: kubectl(subject, `delete pod ${lastPod(subject)}`),
  runbook: {
    event: 'a broken image, then the fix',
    effect: 'the broken pods stay',
    action: kubectl(subject, `delete pod ${lastPod(subject)}`),
  },
});
