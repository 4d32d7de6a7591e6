/** Decides which warnings the diagnosis accounts for: it names their cause, or the objects show that they are over. */
import { PATIENCE } from '../live/clock';
import type { LiveEvent, Named } from '../live/events';
import { UNNAMED_POD, eventsAbout } from '../live/events';
import { uidOf } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import { hasEnded, liveContainers, nodeNameOf } from '../live/pod';
import { ownerByName } from '../live/sketches';
import { commonStatus, readinessChangedAt } from '../live/status';
import { workloadOfEvent } from '../live/workload';
import { isOfOrderGuard } from '../workloads/order-guard';

/** The event reports a success, a retry that follows at once, or something that stops no pod. */
const HARMLESS = [
  'DNSConfigForming',
  'ExternalExpanding',
  'FailedToUpdateEndpoint',
  'FailedToUpdateEndpointSlices',
  'InvalidDiskCapacity',
  'ProbeWarning',
  'RecreatingFailedPod',
  'UnexpectedJob',
  'VolumePermissionChangeInProgress',
];

/** The reasons that the causes read, by the kind of their object. A warning with any other reason is not understood. */
const UNDERSTOOD: { readonly [kind: string]: readonly string[] } = {
  Pod: [
    ...['FailedScheduling', 'FailedAttachVolume', 'FailedCreatePodSandBox', 'NetworkNotReady', 'NodeNotReady'],
    ...['Failed', 'FailedSync', 'BackOff', 'Unhealthy', 'InspectFailed', 'ErrImageNeverPull', 'Evicted'],
    ...['FailedToRetrieveImagePullSecret', 'FailedMount', 'FailedMapVolume', 'FailedKillPod', 'FailedPreStopHook'],
  ],
  PersistentVolumeClaim: [
    'ProvisioningFailed',
    'FailedBinding',
    'VolumeMismatch',
    'ClaimLost',
    'ClaimMisbound',
    'VolumeResizeFailed',
  ],
  StatefulSet: ['FailedCreate'],
  ReplicaSet: ['FailedCreate'],
  DaemonSet: ['FailedCreate', 'FailedDaemonPod'],
  Job: ['FailedCreate', 'BackoffLimitExceeded', 'DeadlineExceeded'],
};

/** Events of an object that has got past its earlier warnings, or is gone. */
const PROGRESS = ['Scheduled', 'Started', 'Killing', 'ProvisioningSucceeded', 'SuccessfulCreate'];

/** @param isTroubled whether the object belongs to a workload that is stuck or undecided */
export function isAccountedFor(live: LiveObjects, event: LiveEvent, isTroubled: (about: Named) => boolean): boolean {
  const { about, reason, last } = event;
  if (HARMLESS.includes(reason)) return true;
  if (isOfOrderGuard(event)) return live.find(about.kind, about.name, about.namespace) !== undefined;
  if (!Object.hasOwn(UNDERSTOOD, about.kind) || !UNDERSTOOD[about.kind].includes(reason)) return false;
  // After `--then`, the causes decide which events still hold.
  if (isTroubled(about) || live.applied.length > 0) return true;
  if (eventsAbout(live, about).some((each) => each.last > last && PROGRESS.includes(each.reason))) return true;
  if (about.kind === 'Pod') return isOverForPod(live, event);
  const owner = workloadOfEvent(about);
  const object = live.find(owner.kind, owner.name, owner.namespace);
  if (object === undefined) return hasStopped(live, event) && listsPods(live, about);
  // The status of a workload says whether it has its pods.
  return about.kind !== 'PersistentVolumeClaim' || commonStatus(object).phase === 'Bound';
}

/** A failure that lasts is reported again at least every five minutes (client-go, EventSourceObjectSpamFilter). */
const hasStopped = ({ now }: LiveObjects, { last }: LiveEvent): boolean => now - last > 2 * PATIENCE;

const listsPods = (live: LiveObjects, { namespace }: Named): boolean => live.ofKind('Pod', namespace).length > 0;

function isOverForPod(live: LiveObjects, event: LiveEvent): boolean {
  const { about, reason, message, last, uid } = event;
  const pod = live.find('Pod', about.name, about.namespace);
  if (pod === undefined) {
    if (about.name === UNNAMED_POD) return false;
    const named = ownerByName(about.name);
    const owner = named && workloadOfEvent({ ...named, namespace: about.namespace });
    const hasOwner = owner !== undefined && live.find(owner.kind, owner.name, owner.namespace) !== undefined;
    return hasOwner || (hasStopped(live, event) && listsPods(live, about));
  }
  if ((uid !== '' && uidOf(pod) !== '' && uid !== uidOf(pod)) || hasEnded(pod)) return true;
  if (hasStopped(live, event) || last <= readinessChangedAt(pod)) return true;
  // The diagnosis has judged the readiness of the pod itself.
  if (/^(?:Readiness|Startup) probe/.test(message)) return true;
  if (reason === 'FailedScheduling' && nodeNameOf(pod) !== '') return true;
  // A table shows only the age of a pod, so its containers may have started a little later.
  return liveContainers(pod).some(({ runsSince = NaN }) => last <= runsSince + PATIENCE);
}
