/** A Patroni that cannot write to the API server. With `failsafe_mode`, its primary goes on, and all pods stay ready. */
import { kubectl } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { readOnlyStep } from '../causes/advice';
import type { LiveObjects } from '../live/objects';
import { hasPatroni, secondsWithoutRenewal } from '../live/patroni';
import { durationText } from '../live/time';
import type { Workload } from '../live/workload';
import type { Findings } from '../report';
import { inFront } from './in-front';

/** Patroni renews the lock every few seconds. The rest is for clocks that differ, and for a slow `kubectl get`. */
const MOST_SECONDS = 120;

/** Undefined if the lock is renewed, or if the input does not show that it is not. */
export function staleLock(live: LiveObjects, workload: Workload): string | undefined {
  const seconds = hasPatroni(workload) ? secondsWithoutRenewal(live, workload) : 0;
  if (seconds <= MOST_SECONDS) return undefined;
  return `the primary has not renewed Patroni's lock in the API server for at least ${durationText(seconds)}`;
}

export const restoreAccess = (workload: Workload): Step[] => [
  readOnlyStep(kubectl(workload, ['get', 'role,rolebinding,networkpolicy'])),
  {
    words:
      `if the Role or the RoleBinding ${workload.name} is missing, apply the manifests again.` +
      ' Otherwise, look for a NetworkPolicy or a firewall between the servers and the API server',
  },
];

export function withStaleLock(live: LiveObjects, workload: Workload, found: Findings): Findings {
  const cause = ['SETTLED', 'MOVES'].includes(found.state) ? staleLock(live, workload) : undefined;
  if (cause === undefined) return found;
  return inFront(live, workload, found, {
    what: 'has a primary, but cannot fail over',
    why: [cause, 'restart no server until that is repaired: the primary goes on only while it reaches all members'],
    steps: restoreAccess(workload),
  });
}
