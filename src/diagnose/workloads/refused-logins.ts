/**
 * A database whose servers are ready, and in which a declared login cannot log in or write. The pod for accounts tries
 * each login, and its container `check` is not ready while one fails: constructs/toolkit/logins/check-logins.sh.
 */
import { inFront } from './in-front';
import type { JsonObject } from '../../manifest/json';
import { objectName } from '../../manifest/metadata';
import { databaseOfTask } from '../../subject/database/parts';
import { contextOf } from '../causes';
import { logStep, refusalSteps } from '../causes/advice';
import type { ExistingPod } from '../causes/cause';
import { isTerminating } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import { isServerSet } from '../live/own-pods';
import { isPatroniPrimary } from '../live/patroni';
import { type LiveContainer, liveContainers, serverContainer } from '../live/pod';
import { setStatus } from '../live/status';
import type { Workload } from '../live/workload';
import { findRefusals } from '../messages/script-refusals';
import { type Findings, TROUBLED } from '../report';

/** Seconds. Before them, the container may only wait for its first probe. */
const EARLIEST_REFUSAL = 30;

const failingCheck = ({ now }: LiveObjects, pod: JsonObject): LiveContainer | undefined =>
  isTerminating(pod)
    ? undefined
    : liveContainers(pod).find(
        (each) => each.name === 'check' && !each.isReady && now - (each.runsSince ?? NaN) > EARLIEST_REFUSAL,
      );

const existing = (live: LiveObjects, workload: Workload, pod: JsonObject): ExistingPod => ({
  ...contextOf(live, workload, objectName(pod), pod),
  pod,
});

function hasAllReady(set: JsonObject | undefined): boolean {
  const { replicas = 0, readyReplicas } = setStatus(set);
  return replicas > 0 && readyReplicas === replicas;
}

export function withRefusedLogins(live: LiveObjects, workload: Workload, found: Findings): Findings {
  if (live.applied.length > 0) return found;
  if (workload.kind !== 'StatefulSet') return ofAccounts(live, workload, found);
  if (!isServerSet(workload) || TROUBLED.includes(found.state) || !hasAllReady(workload.object)) return found;
  const pod = live
    .ofKind('Pod', workload.namespace)
    .map(({ raw }) => raw)
    .find((raw) => databaseOfTask(raw, 'accounts') === workload.name && failingCheck(live, raw));
  if (pod === undefined) return found;

  const context = existing(live, { ...workload, pods: [pod] }, pod);
  const check = failingCheck(live, pod)!;
  const { refusal } = findRefusals(context).find(({ container }) => container.name === check.name) ?? {};
  if (refusal === undefined) {
    const what = 'has all pods ready, but a declared login cannot log in or write';
    return inFront(live, workload, found, { what, steps: [logStep(context, check)] });
  }
  const server = workload.pods.find(isPatroniPrimary) ?? workload.pods[0];
  return inFront(live, workload, found, {
    what: `has all pods ready, but an application ${refusal.summary ?? 'is refused'} (${refusal.id})`,
    why: [refusal.problem],
    steps: [
      ...refusalSteps(refusal, workload.namespace),
      logStep(existing(live, workload, server), serverContainer(server) ?? check),
    ],
  });
}

/** The StatefulSet has the reason and the steps. */
function ofAccounts(live: LiveObjects, { pods, namespace }: Workload, found: Findings): Findings {
  const pod = pods.find((each) => databaseOfTask(each, 'accounts') !== undefined && failingCheck(live, each));
  if (pod === undefined || liveContainers(pod).some((each) => !each.isReady && each.name !== 'check')) return found;
  const set = databaseOfTask(pod, 'accounts')!;
  if (!hasAllReady(live.find('StatefulSet', set, namespace))) return found;
  return { state: 'STUCK', what: `is not ready while a login of ${set} fails`, described: [objectName(pod)] };
}
