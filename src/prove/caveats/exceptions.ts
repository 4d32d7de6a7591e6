/** The events that break a tick on real servers, and that the model lacks. */
import { type Caveat, caveatIf } from './caveat';
import { ROLLOUT_SPARES } from './conditions/condition';
import { LATE_STATUS, NO_ROOM, NO_STANDBY, STALE_CACHES } from './events';
import { READY_PRIMARY, READY_SELF } from '../../cluster/problem';
import type { Subject } from '../../subject';
import { ownEngineOf } from '../../subject/database';
import { hasStandbys } from '../question/guarantees/standby';

const unless = (claims: readonly string[], event: string | false): Caveat[] => caveatIf('exception', claims, event);

export const takesUnreadyFirst = ({ parallel, problem }: Subject): boolean =>
  parallel && problem.replacesUnavailableFirst && problem.maxUnavailable > 0;

/** For members that vote or have standbys, a limit says the same, with its effect. */
function overlapsUpdates(subject: Subject): boolean {
  const { parallel, onDelete, replicas, problem, quorum } = subject;
  const waits = !parallel || onDelete || problem.orderGuard || problem.maxUnavailable > 0;
  return !waits && replicas > 1 && quorum === undefined && !hasStandbys(subject);
}

/** The controller corrects only the highest pod, which waits for the broken pods below it (updateStatefulSet). */
const needsWorkingInstall = (subject: Subject): boolean =>
  subject.readiness.model !== READY_SELF &&
  subject.replicas > 1 &&
  !takesUnreadyFirst(subject) &&
  !subject.problem.recreates;

/** The proof is without the order guard, but the cluster may enforce it. */
const UNSEEN_POLICIES = 'policies of the order guard that these files do not show';

/** The probes of these engines pass on a server that is cut off from the other servers. */
const READY_WHEN_CUT_OFF = ['mongodb', 'rabbitmq', 'redis', 'valkey'];

/** The order guard knows a pod only by the readiness that the status of its StatefulSet has counted. */
export const unseenByGuard = (subject: Subject): string[] =>
  subject.guards.order !== 'on'
    ? []
    : [
        LATE_STATUS,
        ...(READY_WHEN_CUT_OFF.includes(ownEngineOf(subject) ?? '')
          ? ['a server that is cut off and stays ready']
          : []),
      ];

export function exceptionsOf(subject: Subject): Caveat[] {
  const { placement, replicas, cluster, readiness, partition } = subject;
  const canSwap = placement.staticVolumes && replicas > 1 && cluster.volumes.every(({ claim }) => claim === undefined);
  return [
    // Each proof of order assumes fresh caches, also for a set to which the scenario with stale caches does not apply.
    ...unless(['order/create', 'order/update', 'order/terminate'], STALE_CACHES),
    ...unless(
      ['order/update'],
      overlapsUpdates(subject) && 'a second update, which does not wait for the pod that is down',
    ),
    ...unless(['order/terminate'], subject.problem.orderGuardYields === true && 'a scale-down while a pod is down'),
    ...unless(
      ['storage/sticky'],
      canSwap && 'PVCs and PersistentVolumes that are created again, which pair up in any order without a claimRef',
    ),
    // In the model, any standby that runs can take over. Patroni first has to make it synchronous.
    ...unless(
      ['scale-down rollout/converges', 'scale-up rollout/converges', 'rollout/recovers'],
      readiness.model === READY_PRIMARY && replicas > 1 && NO_STANDBY,
    ),
    ...unless(['scale-up rollout/converges'], NO_ROOM),
    // No correction reaches the pods below a partition.
    ...unless(
      ['rollout/recovers'],
      (partition > 0 || needsWorkingInstall(subject)) && 'a broken image at the first install',
    ),
    ...unless(
      ['rollout/recovers'],
      subject.guards.order === 'no policies' && subject.parallel && replicas > 1 && UNSEEN_POLICIES,
    ),
    ...unseenByGuard(subject).flatMap((event) => unless(ROLLOUT_SPARES, event)),
  ];
}
