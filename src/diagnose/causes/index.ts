/** The rules that look for causes, in the order in which they are asked. */
import type { Cause, CauseRule, PodContext } from './cause';
import { firstAnswer } from './cause';
import { keptClaim, lostVolume, protectedOldClaim, unbound } from './claims';
import { crashes } from './crashes';
import { keptOpen } from './kept-open';
import { initContainer } from './long-init';
import { notCreated } from './not-created';
import { serverAwaitsRestore } from './continuous-restore';
import { refused } from './creation';
import { accountsAwaitServers } from './database';
import { lostNode, podFinalizer, silentNode, stopping } from './deletion';
import { endedByNode, unknownState } from './ended';
import { images } from './images';
import { withLog } from './logs';
import { migrationAwaitsRestore, migrationBesideBackup } from './migration';
import { readiness } from './probes';
import { scheduling } from './scheduling';
import { volumes } from './volumes';
import type { JsonObject } from '../../manifest/json';
import { claimNames, podSpec } from '../../manifest/workloads';
import { eventsAbout } from '../live/events';
import type { LiveObjects } from '../live/objects';
import type { Workload } from '../live/workload';
import type { Evidence } from '../report';
import { objectName } from '../../manifest/metadata';
import { withAwaitedPods } from './awaited-pods';

/**
 * Only the first cause of a pod counts, so the rules are in the order in which they block it: a pod that is stuck in
 * Terminating is not created again, and one without a node pulls no image.
 */
const RULES: readonly CauseRule[] = [
  lostNode,
  podFinalizer,
  stopping,
  silentNode,
  endedByNode,
  keptClaim,
  lostVolume,
  unbound,
  scheduling,
  volumes,
  images,
  notCreated,
  crashes,
  keptOpen,
  unknownState,
  migrationAwaitsRestore,
  migrationBesideBackup,
  serverAwaitsRestore,
  initContainer,
  accountsAwaitServers,
  readiness,
];

/** @param claims those that a set creates for the pod */
export function contextOf(
  live: LiveObjects,
  workload: Workload,
  name: string,
  pod: JsonObject | undefined,
  claims: readonly string[] = [],
): PodContext {
  return {
    live,
    workload,
    name,
    pod,
    events: pod === undefined ? [] : eventsAbout(live, { kind: 'Pod', name, namespace: workload.namespace }, pod),
    claims: [...new Set([...claims, ...claimNames(podSpec(pod))])],
  };
}

/** @param refusal for a pod that does not exist: the failure to create it */
export function causeOf(context: PodContext, refusal?: Evidence): Cause | undefined {
  const { pod } = context;
  if (pod === undefined) {
    return (
      (refusal && refused(context, refusal)) ??
      keptClaim(context) ??
      protectedOldClaim(context) ??
      lostVolume(context) ??
      unbound(context)
    );
  }
  const existing = { ...context, pod };
  const cause = withAwaitedPods(existing, firstAnswer(RULES, existing), (awaited) => {
    const own = { ...contextOf(context.live, context.workload, objectName(awaited), awaited), pod: awaited };
    return { context: own, cause: firstAnswer(RULES, own) };
  });
  return cause && withLog(existing, cause);
}
