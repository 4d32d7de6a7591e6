import { type Explanation, type Guarantee, POLICY } from './guarantee';
import { kubectl } from '../../../advice/kubectl';
import { plural } from '../../../base/format';
import { desiredHealthy } from '../../../cluster/disruption';
import * as f from '../../../cluster/fields';
import { EVICTION, actorOf, isSync } from '../../../cluster/label';
import { problem as explored } from '../../../cluster/module-state';
import { NO_BUDGET, SEVERAL_BUDGETS } from '../../../cluster/problem';
import { changes, get, now } from '../../../cluster/row';
import { mostPodsApart } from '../../../environment/placement/nodes-apart';
import { podName, type Subject } from '../../../subject';
import type { Traits } from '../../../subject/traits';
import { howToUnblock, whyBlocked } from '../../rules/disruption-budget';
import { UNDRAINED } from '../../search/causes';
import { some } from '../../search/converged';
import { EXERCISED, type Monitor, SILENT, VIOLATED } from '../../search/monitor';
import type { Obstacle } from '../../timeline/obstacle';
import { type Scenario, replacesYoung } from '../scenarios';

/** The number in the budget; with several budgets, the selector of the second. */
export function placeOf({ budgets }: Subject): Pick<Explanation, 'where'> {
  const [first, second] = budgets;
  if (first === undefined) return {};
  return {
    where:
      second === undefined
        ? first.at('spec', first.object.spec.maxUnavailable === undefined ? 'minAvailable' : 'maxUnavailable')
        : second.at('spec', 'selector'),
  };
}

/** Only evictions respect the budget. */
function lostToDrain(subject: Subject): Explanation {
  const { quorum: members = subject.replicas } = subject;
  const missing = subject.problem.budget === NO_BUDGET;
  // Without a Service among the files, the budget may be in another file as well.
  const asks = missing && subject.services.length === 0;
  return {
    // A wrong budget is an error. A missing one may be intended.
    severity: asks ? 'question' : missing ? 'warning' : 'error',
    message: asks
      ? `no PodDisruptionBudget for ${subject.name} is among the files given: without one,` +
        ' draining nodes takes its majority away'
      : `draining nodes takes the majority of ${subject.name} away`,
    reason: missing
      ? 'no PodDisruptionBudget selects its pods,' +
        ' so a drain does not wait until the pods of the previous node are ready again'
      : 'its PodDisruptionBudget allows more disruptions than a majority can spare',
    advice:
      'write a PodDisruptionBudget with maxUnavailable:' +
      ` ${Math.max(1, Math.ceil(members / 2) - 1)} and the selector of the StatefulSet`,
    path: ['metadata', 'name'],
    ...placeOf(subject),
    ending: 'fewer pods are ready than a majority needs',
  };
}

/**
 * maxUnavailable does not protect pods that are already unavailable, and a ready pod counts as unavailable until
 * minReadySeconds have passed.
 */
export const replacedAtOnce = (subject: Subject): Explanation => ({
  severity: 'limit',
  message:
    `an update of ${subject.name} replaces all pods at once that have not been ready for minReadySeconds yet,` +
    ' although they serve',
  reason:
    'from Kubernetes 1.37 on, a Parallel StatefulSet replaces outdated pods that are unavailable first,' +
    ' whatever maxUnavailable says, and a ready pod counts as unavailable ' +
    'until minReadySeconds have passed: after the StatefulSet was created, restarted or repaired, that is every pod',
  advice:
    'leave minReadySeconds out, and let the readiness probe wait instead: a higher successThreshold;' +
    ' or write podManagementPolicy: OrderedReady',
  path: ['spec', 'minReadySeconds'],
  ending: 'pods that were ready are deleted together',
});

/** Recreate is an outage by design, so it is a limit, and no error. */
const recreated = (subject: Subject): Explanation => ({
  severity: 'limit',
  message: `each update of ${subject.name} stops all its members, until enough new ones are ready`,
  reason:
    'updateStrategy Recreate deletes all pods at once, whatever a PodDisruptionBudget says,' +
    ' and creates none before the last is gone',
  advice: 'write updateStrategy: RollingUpdate, unless old and new members must never run together',
  runbook: { event: 'an update', effect: 'all members stop', action: 'update only when an outage is acceptable' },
  path: ['spec', 'updateStrategy'],
  ending: 'all pods are deleted together',
});

/** Whether an update waits for each pod that is down, except for those below the partition. */
export const overlooksPartition = ({ parallel, problem }: Traits): boolean =>
  parallel && problem.budgetsFromPartition && problem.maxUnavailable === 1;

const besidePartition = (subject: Subject): Explanation => ({
  severity: 'limit',
  message: `a canary of ${subject.name} takes a second member while one below the partition is down`,
  reason:
    'from Kubernetes 1.38 on, pods below the partition do not count against maxUnavailable,' +
    ' and no PodDisruptionBudget holds the controller back',
  advice: 'change the template or lower the partition only while all members are ready',
  runbook: {
    event: 'a canary while a member is down',
    effect: 'a second member stops',
    action: 'lower the partition only when all members are ready',
  },
  path: ['spec', 'updateStrategy'],
  ending: 'a pod is replaced while one below the partition is not ready',
});

/** The explanation if the strategy or the version makes an update take several members. */
export function lostToUpdate(subject: Subject, scenario: Scenario): Explanation | undefined {
  if (!rolls(subject, scenario)) return undefined;
  if (subject.problem.recreates) return recreated(subject);
  if (replacesYoung(subject)) return replacedAtOnce(subject);
  return overlooksPartition(subject) ? besidePartition(subject) : undefined;
}

/** Whether the template changes. */
const rolls = (subject: Subject, scenario: Scenario): boolean => (scenario.change(subject, 0).templates ?? 1) > 1;

/**
 * A budget does not restrict the StatefulSet controller, and a Parallel set does not wait for the pods below
 * (kubernetes#96218, #123911).
 */
const lostToController = (subject: Subject): Explanation => ({
  severity: 'limit',
  message: `the controller replaces a pod of ${subject.name} while another is not ready, and the majority is gone`,
  reason: subject.parallel
    ? 'under podManagementPolicy: Parallel an update looks only at the pods above the one that it replaces,' +
      ' and no PodDisruptionBudget holds it back (kubernetes#96218)'
    : 'no PodDisruptionBudget holds the StatefulSet controller back (kubernetes#123911)',
  advice: 'roll by hand: updateStrategy OnDelete, or a partition that you lower one by one when all members are ready',
  runbook: {
    event: 'an update while a member is down',
    effect: 'the majority can be lost',
    action: 'start updates only when all members are ready',
  },
  path: POLICY,
  ending: 'fewer pods are ready than a majority needs',
});

export const SHARED = 'its PodDisruptionBudget also counts pods of another workload';

function noQuorum({ quorum: members, sharesBudget }: Traits): string | undefined {
  if (sharesBudget) return SHARED;
  if (members === undefined) return 'its members are not known to vote';
  return members < 3 ? `${members} members have no majority to spare` : undefined;
}

/** Whether a step makes a ready pod unready. */
export const isTakenDown = (i: number): boolean => changes(f.ready(i)) && get(f.ready(i)) === 1;

/**
 * Voluntary disruption (a rollout, a scale-down or a drain) leaves a majority of the members ready. Scaling below the
 * majority is excluded: no scenario does it.
 *
 * In the window of two ordinals (window.ts) it means that never both replicas are down after one was taken: then N - 1
 * of N >= 3 replicas are left, a majority. Ordinals above the wanted number do not count.
 */
const quorum: Monitor = {
  guarantee: 'availability/quorum',
  step(label) {
    if (!isSync(label) && actorOf(label) !== EVICTION) return SILENT;
    if (!some(explored.voters, isTakenDown)) return SILENT;
    if (explored.freeEdits === 1 && get(f.REPLICAS) < explored.slots) return SILENT;
    let left = 0;
    for (let i = 0; i < explored.voters; i++) left += now(f.ready(i));
    return 2 * left > Math.min(explored.peers, explored.voters) ? EXERCISED : VIOLATED;
  },
};

export const QUORUM: Guarantee = {
  id: 'availability/quorum',
  title: 'voluntary disruption leaves a majority of the pods ready',
  monitor: quorum,
  notPromised: noQuorum,
  // With three or more replicas a majority remains if at most one is down voluntarily. More than one at once needs a
  // larger window, with millions of states.
  everyReplicaCount: 'two ordinals',
  onlyProofs: true,
  onlyTheseReplicas: ({ problem: { maxUnavailable, maxUnavailableIsPercent } }) =>
    maxUnavailableIsPercent
      ? 'maxUnavailable is a percentage of the replicas'
      : maxUnavailable > 1
        ? 'maxUnavailable is more than 1'
        : undefined,
  explain: (subject: Subject, scenario: Scenario) =>
    scenario.name === 'drain-each-node'
      ? lostToDrain(subject)
      : (lostToUpdate(subject, scenario) ?? lostToController(subject)),
};

const blockedBy = ({ budgets }: Subject): string =>
  budgets.length > 1
    ? 'more than one PodDisruptionBudget selects its pods, and the API server rejects every eviction'
    : `its PodDisruptionBudget never lets a pod go: ${whyBlocked(budgets[0])}`;

/** One of several budgets has to be deleted; a single one can be patched. */
function evictionRemedy(subject: Subject): Pick<Explanation, 'remedy'> {
  const [first, second] = subject.budgets;
  if (first === undefined) return {};
  if (second !== undefined) return { remedy: kubectl(subject, `delete poddisruptionbudget ${second.name}`) };
  const spec =
    first.object.spec.maxUnavailable === undefined
      ? '{"minAvailable":null,"maxUnavailable":1}'
      : '{"maxUnavailable":1}';
  return { remedy: kubectl(subject, `patch poddisruptionbudget ${first.name} -p '{"spec":${spec}}'`) };
}

/** Anti-affinity only helps if there are enough nodes for it. */
function nodeForEach({ placement, replicas }: Subject, filter: Obstacle['filter']): string {
  const nodes = mostPodsApart(placement);
  const forVolumes = 'add a second node wherever their volumes are';
  if (nodes >= replicas) {
    return (
      'give each pod a node of its own: write podAntiAffinity with requiredDuringSchedulingIgnoredDuringExecution' +
      ' and topologyKey: kubernetes.io/hostname' +
      (filter === 'volume' ? `; or ${forVolumes}` : '')
    );
  }
  const more =
    filter === 'volume'
      ? forVolumes
      : 'let the pods use more nodes: add some, or widen nodeSelector, node affinity and tolerations';
  return (
    `${more}. They can use ${plural(nodes, 'node')},` +
    ` so anti-affinity alone would leave ${plural(replicas - nodes, 'pod')} Pending`
  );
}

/**
 * Two pods share a node. The first is evicted and no other node takes it, so the budget does not allow the eviction of
 * the second. If each pod has a node of its own, the drain ends, and the pod returns to the uncordoned node.
 */
const withoutPlace = (subject: Subject, { why, drained, filter }: Obstacle): Explanation => ({
  severity: 'error',
  message: `a node with two pods of ${subject.name} can never be drained`,
  reason: `${why}; until it is ready again, the PodDisruptionBudget does not let the other go`,
  advice: nodeForEach(subject, filter),
  path: ['spec', 'template', 'spec'],
  ending: 'the drain waits for a pod that waits for the node',
  remedy: `kubectl uncordon ${drained}`,
});

/** The budget allows evictions, but an evicted pod does not become ready again. */
const neverReadyAgain = (subject: Subject, slot: number): Explanation => ({
  severity: 'error',
  message: `a drain of ${subject.name} can wait for ever: ${podName(subject, slot)} does not become ready again`,
  reason: 'the PodDisruptionBudget lets no other pod go until it is',
  advice:
    `let ${podName(subject, slot)} become ready without the others:` +
    ` \`prove --guarantee boot/restarts\` says what it waits for`,
  path: ['spec', 'template', 'spec'],
  ending: 'the drain waits for ever',
});

const letsOneGo = ({ problem, replicas }: Subject): boolean =>
  problem.budget !== SEVERAL_BUDGETS && desiredHealthy(replicas, problem) < replicas;

const undrainable = (subject: Subject): Explanation => ({
  severity: 'error',
  message: `a node with a pod of ${subject.name} can never be drained`,
  reason: `${blockedBy(subject)}; the drain waits, and with it the upgrade of the cluster`,
  advice: howToUnblock(subject.budgets),
  path: ['metadata', 'name'],
  ...placeOf(subject),
  ending: 'the drain waits for ever',
  ...evictionRemedy(subject),
});

export const DRAINABLE: Guarantee = {
  id: 'availability/drainable',
  title: 'every drain of a node finishes',
  cause: UNDRAINED,
  notPromised: ({ sharesBudget }) => (sharesBudget ? SHARED : undefined),
  explain: (subject, _, { obstacle, slot }) => {
    if (obstacle !== undefined) return withoutPlace(subject, obstacle);
    return letsOneGo(subject) ? neverReadyAgain(subject, slot) : undrainable(subject);
  },
};
