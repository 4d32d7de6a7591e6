/** Pods of a database that are older than their ServiceAccount. Their tokens name the UID of the deleted one. */
import { kubectl } from '../../advice/kubectl';
import type { JsonObject } from '../../manifest/json';
import { objectName } from '../../manifest/metadata';
import { podSpec } from '../../manifest/workloads';
import { namesText } from '../causes/advice';
import { createdAt, isTerminating } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import { isOwnWorkload, isServerSet } from '../live/own-pods';
import { hasEnded, isReady } from '../live/pod';
import { durationText } from '../live/time';
import type { Workload } from '../live/workload';
import type { Findings } from '../report';
import { isPatroniPod, isPatroniPrimary } from '../live/patroni';

/** The kubelet renews a token after this share of its lifetime: pkg/kubelet/token/token_manager.go. */
const RENEWAL_SHARE = 0.8;
/** In seconds, for the kubelet to write the file, and for Patroni to read it. */
const RELOAD_TIME = 150;
const DEFAULT_LIFETIME = 3600;

export function withStaleTokens(live: LiveObjects, workload: Workload, found: Findings): Findings {
  const isServer = isServerSet(workload);
  // No other server uses the API while it runs.
  if (!isOwnWorkload(workload) || (isServer && !workload.pods.every(isPatroniPod))) return found;
  const stale = workload.pods.filter((pod) => secondsUntilRenewal(live, workload, pod) > 0);
  if (stale.length === 0) return found;
  const names = stale.map(objectName);
  const rest = durationText(Math.max(...stale.map((pod) => secondsUntilRenewal(live, workload, pod))));
  const cause =
    `the ServiceAccount ${podSpec(stale[0]).serviceAccountName} was replaced, so the API server rejects ` +
    `${namesText(names)} until the kubelet renews the token, in at most ${rest}`;
  const why = [cause, ...(found.why ?? [])];
  if (stale.some((pod) => isPatroniPrimary(pod) && isReady(pod))) {
    return {
      ...found,
      ...(found.state === 'SETTLED' && { state: 'UNDECIDED', what: 'has a primary, but may not be able to fail over' }),
      why: [...why, 'restart no server until then: the primary goes on only while it reaches all members'],
    };
  }
  // A migration that works needs no token yet, and should not be interrupted.
  const mayWork = workload.kind === 'Job' ? found.state !== 'STUCK' : !isServer && stale.every(isReady);
  if (mayWork) return { ...found, why };
  return {
    ...found,
    why,
    steps: [{ commands: [kubectl(workload, ['delete', 'pod', ...names])] }, ...(found.steps ?? [])],
    proof: found.proof && { states: found.proof.states, everyOrder: found.proof.everyOrder },
  };
}

/** Not positive if the pod has a valid token, or none. */
function secondsUntilRenewal(live: LiveObjects, { namespace }: Workload, pod: JsonObject): number {
  const { serviceAccountName = 'default', volumes = [] } = podSpec(pod);
  const account = live.find('ServiceAccount', serviceAccountName, namespace);
  if (account === undefined || createdAt(account) <= createdAt(pod) || hasEnded(pod) || isTerminating(pod)) return 0;
  const sources = volumes.flatMap(({ projected }) => projected?.sources ?? []);
  const tokens = sources.flatMap(({ serviceAccountToken }) => serviceAccountToken ?? []);
  // One with an audience is for a cloud or a mesh.
  const own = tokens.find(({ audience }) => !audience);
  if (own === undefined) return 0;
  return createdAt(account) + RENEWAL_SHARE * (own.expirationSeconds ?? DEFAULT_LIFETIME) + RELOAD_TIME - live.now;
}
