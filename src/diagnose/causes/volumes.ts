/** Scheduled pods that do not start because a volume or the network is missing. */
import { absence, absentIn, referencesIn } from './absent';
import { inWords, looking, provide, templateChange } from './advice';
import type { Cause, CauseRule, ExistingPod, Explained, Remedy } from './cause';
import { isLate, quoted } from './cause';
import { outOfService } from './deletion';
import { fullDisk, offTheNode } from './node-faults';
import { CLUSTER, kubectl, patched } from '../../advice/kubectl';
import { groupedBy } from '../../manifest/grouped';
import type { JsonObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { list, number, object, same, text } from '../../manifest/values';
import { PATIENCE } from '../live/clock';
import type { LiveEvent } from '../live/events';
import { isTerminating, nameOf, specOf, statusOf } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import { claimNamesIn, hasEnded, liveContainers, nodeNameOf, podPhase, startOf } from '../live/pod';
import { claimsOfPod, isNodeDown, volumeNameOf } from '../live/storage';
import { durationText } from '../live/time';

const FAILURES = ['FailedMount', 'FailedAttachVolume', 'FailedMapVolume', 'FailedCreatePodSandBox', 'NetworkNotReady'];

/** The kubelet repeats this beside the event that has the reason. */
const ONLY_TIMEOUT = /^Unable to attach or mount volumes.*(?:timed out waiting for the condition|deadline exceeded)$/;

/** Whether the pod has a node, and none of its containers has got anywhere. */
const isPreparing = (pod: JsonObject): boolean =>
  podPhase(pod) === 'Pending' &&
  liveContainers(pod).every(({ reason }) => ['ContainerCreating', 'PodInitializing'].includes(reason));

export const volumes: CauseRule = (context) => {
  const { pod, events } = context;
  if (!isPreparing(pod)) return undefined;
  const attachedAt = events.find(({ reason }) => reason === 'SuccessfulAttachVolume')?.last ?? -1;
  const failures = events.filter(
    ({ reason, last }) => FAILURES.includes(reason) && !(reason === 'FailedAttachVolume' && last <= attachedAt),
  );
  const event = failures.find(({ message }) => !ONLY_TIMEOUT.test(message));
  const absent = event && absentIn(event.message, pod);
  // Mounting may take some time, except if the volume needs a Secret or ConfigMap that does not exist.
  if (absent !== undefined) return absence(context, absent, [quoted(event!)]);
  const isYoung = !isLate(context, startOf(pod));
  if (isYoung && event === undefined) return undefined;
  const owners = events.find(({ reason }) => reason === 'VolumePermissionChangeInProgress');
  if (owners !== undefined && owners.last >= (event?.last ?? 0)) return ownershipChange(context, owners);
  // Images are pulled after the volumes and the network are there.
  const pull = events.find(({ reason }) => ['Pulling', 'Pulled'].includes(reason));
  if (pull?.reason === 'Pulling' && pull.last >= (failures[0]?.last ?? 0)) return pulling(pull);
  if (event === undefined) return withoutReason(context, failures[0]);
  const known = { id: 'volume', stage: 'start', evidence: [quoted(event)] } as const;
  const explained = failureOf(context, event);
  const why = 'that often passes within minutes of a start: ask again if it does not';
  return { ...known, ...(isYoung ? { which: explained.which, why, movesUntil: startOf(pod) } : explained) };
};

function failureOf(context: ExistingPod, event: LiveEvent): Explained {
  if (/Multi-Attach|already (?:exclusively )?attached|VolumeInUse/.test(event.message)) {
    return attachedElsewhere(context, event);
  }
  const isNetwork = ['FailedCreatePodSandBox', 'NetworkNotReady'].includes(event.reason);
  return isNetwork ? noSandbox(context, event) : notMounted(context, event);
}

const ownershipChange = ({ workload }: ExistingPod, event: LiveEvent): Cause => ({
  id: 'ownership',
  stage: 'start',
  which: 'for which the kubelet changes the owner of every file of a volume (fsGroup)',
  why: 'deleting the pod makes it begin again',
  evidence: [quoted(event)],
  movesUntil: event.last + PATIENCE,
  remedy: provide(
    `wait; for the next start, ${inWords(workload, 'set securityContext.fsGroupChangePolicy: OnRootMismatch')}`,
  ),
});

/** The kubelet reports nothing while it pulls, and large images take this long. */
const LONG_PULL = 1800;

const pulling = (event: LiveEvent): Cause => ({
  id: 'pulling',
  stage: 'start',
  which: 'whose image is being pulled',
  evidence: [quoted(event)],
  movesUntil: event.last + LONG_PULL,
});

function withoutReason(context: ExistingPod, timeout: LiveEvent | undefined): Cause | undefined {
  const { pod, live, workload, name, claims } = context;
  if (nodeNameOf(pod) === '' && liveContainers(pod).length === 0) return undefined;
  const security = object(specOf(pod), 'securityContext');
  const changesOwners =
    claims.length > 0 && security.fsGroup !== undefined && security.fsGroupChangePolicy !== 'OnRootMismatch';
  const mounted = referencesIn({ volumes: specOf(pod).volumes })
    // Every pod mounts this one, and every namespace has it.
    .filter((each) => !/^(?:kube-root|openshift-service)-ca\.crt$/.test(each.name))
    .map((each) => `the ${each.kind} ${each.name}`);
  const suspects = [
    ...(timeout === undefined ? new Set(mounted) : []),
    ...(changesOwners ? ['a change of the owner of every file (fsGroup without OnRootMismatch)'] : []),
  ];
  const waited = live.now - startOf(pod);
  return {
    id: 'late-start',
    stage: 'start',
    which: `which has not started${waited > 0 ? ` for ${durationText(waited)}` : ''}`,
    why: `no object gives a reason${suspects.length === 0 ? '' : `; it may wait for ${suspects.join(', or ')}`}`,
    evidence: timeout === undefined ? [] : [quoted(timeout)],
    isUndecided: true,
    look: looking(kubectl(workload, ['describe', 'pod', name])),
  };
}

function noSandbox(context: ExistingPod, { message }: LiveEvent): Explained {
  const node = nodeNameOf(context.pod) || 'its node';
  if (/no space left on device/.test(message)) return fullDisk(context);
  const lacksAddress = /assign an IP|no IP addresses|allocate for range|IP address.*(?:exhaust|available)/i.test(
    message,
  );
  return {
    id: 'network',
    which: lacksAddress
      ? `which gets no IP address on ${node}`
      : `whose sandbox and network cannot be set up on ${node}`,
    remedy: offTheNode(context, lacksAddress ? 'free pod addresses' : 'a network plugin and runtime that work'),
  };
}

function notMounted({ pod, workload }: ExistingPod, { message, reason }: LiveEvent): Explained {
  const node = nodeNameOf(pod) || 'its node';
  const driver = /driver name (\S+) not found|does not contain driver (\S+)/.exec(message);
  if (driver !== null) {
    return {
      which: `whose storage driver ${driver[1] ?? driver[2]} does not run on ${node}`,
      remedy: provide(`the pod of that driver on ${node}: see whether its DaemonSet tolerates the node, and is ready`),
    };
  }
  if (/hostPath type check failed/.test(message)) {
    return {
      which: `whose hostPath does not exist on ${node}`,
      remedy: provide(`that path on ${node}; the kubelet retries by itself`),
      persistsIn: (template) =>
        list(specOf(pod), 'volumes').every(
          ({ hostPath }) =>
            hostPath === undefined || list(template, 'volumes').some((other) => same(other.hostPath, hostPath)),
        ),
    };
  }
  if (/fsck|bad superblock|structure needs cleaning/i.test(message)) {
    return {
      which: 'whose volume has a damaged file system',
      remedy: provide('take a snapshot of the disk, then repair its file system by hand; do not delete the claim'),
    };
  }
  if (/references non-existent/.test(message)) {
    return { which: 'whose volume lacks a key', remedy: templateChange(workload, { words: 'only items that exist' }) };
  }
  return {
    which: `whose volume is not ${reason === 'FailedAttachVolume' ? 'attached' : 'mounted'}`,
    why: 'Kubernetes retries, and starts the pod when this works',
    remedy: provide('what the event asks for; the log of the storage driver has more'),
  };
}

/** The pods that have a node and have not ended, by namespace and claim. */
const usersIn = perObject((live: LiveObjects) =>
  groupedBy(
    live
      .ofKind('Pod')
      .filter(({ raw }) => nodeNameOf(raw) !== '' && !hasEnded(raw))
      .flatMap(({ raw, namespace }) =>
        claimNamesIn(specOf(raw)).map((claim) => ({ pod: raw, key: `${namespace} ${claim}` })),
      ),
    ({ key }) => key,
  ),
);

/** Pods other than this one that use one of its claims. */
export const otherUsers = ({ live, workload, name, claims }: ExistingPod): JsonObject[] =>
  claims
    .flatMap((claim) => usersIn(live).get(`${workload.namespace} ${claim}`) ?? [])
    .map(({ pod }) => pod)
    .filter((other) => nameOf(other) !== name);

function attachedElsewhere(context: ExistingPod, { message }: LiveEvent): Explained {
  const { live, pod } = context;
  const user = otherUsers(context).find((other) => nodeNameOf(other) !== nodeNameOf(pod));
  const attachment = attachmentOf(context, /volume "([^"]+)"/.exec(message)?.[1]);
  const old = user === undefined ? attachment?.node : nodeNameOf(user);
  const node = old === undefined ? undefined : live.find('Node', old);
  const known = { id: 'attached', which: `whose volume is still attached to ${old ?? 'another node'}` };
  if (node !== undefined && isNodeDown(node)) {
    const remedy: Remedy = { steps: [outOfService(old!)], changes: 'cause' };
    return { ...known, why: `${old} is not ready, so it cannot release the volume`, remedy };
  }
  const named = user === undefined ? /already used by pod\(s\) (\S+)/.exec(message)?.[1] : nameOf(user);
  if (named !== undefined) {
    return { ...known, why: `the pod ${named} uses it there`, remedy: releaseBy(context, named, user) };
  }
  if (attachment?.object === undefined) {
    return {
      ...known,
      look: looking(kubectl(CLUSTER, ['get', 'volumeattachments'])),
      remedy: provide(`the volume, once ${old ?? 'the other node'} has unmounted it and its VolumeAttachment is gone`),
    };
  }
  const name = nameOf(attachment.object);
  const error = text(object(statusOf(attachment.object), 'detachError'), 'message');
  return {
    ...known,
    why: `no pod uses it there, but the VolumeAttachment ${name} is left${node === undefined ? '' : `; ${old} itself is ready`}`,
    remedy: isTerminating(attachment.object)
      ? provide(`a storage driver that can detach it${error === '' ? '' : ` (${error})`}: see the log of its attacher`)
      : {
          steps: [
            {
              first: `make sure that the volume is not mounted on ${old} any more`,
              commands: [kubectl(CLUSTER, ['delete', 'volumeattachment', name])],
              cost: `detaches this one volume from ${old}; its data stay`,
            },
          ],
          changes: 'cause',
        },
  };
}

/** A Deployment keeps its old pod until the new one is ready, which needs the volume of the old one. */
function releaseBy({ workload }: ExistingPod, name: string, user: JsonObject | undefined): Remedy {
  if (workload.kind !== 'Deployment' || user === undefined || !workload.pods.includes(user)) {
    return provide(`let ${name} end, or stop its workload: the volume can be on one node only`);
  }
  if (number(specOf(workload.object ?? {}), 'replicas') > 1) {
    return provide(inWords(workload, 'one replica, or a volume for each pod, as a StatefulSet makes them'));
  }
  if (workload.operator !== undefined) return provide(inWords(workload, 'the strategy Recreate'));
  const spec = { strategy: { type: 'Recreate', rollingUpdate: null } };
  const command = patched(workload, 'deployment', workload.name, { spec });
  return {
    steps: [{ commands: [command], cost: `stops ${name} first: no pod serves until the new one is ready` }],
    changes: 'cause',
  };
}

interface Attachment {
  readonly node: string;
  /** Absent if only the status of the node shows it. */
  readonly object?: JsonObject;
}

const attachmentsIn = perObject((live: LiveObjects) =>
  groupedBy(live.ofKind('VolumeAttachment'), ({ raw }) => text(object(specOf(raw), 'source'), 'persistentVolumeName')),
);

/** The attachment of one of the pod's volumes to another node. */
function attachmentOf(context: ExistingPod, reported: string | undefined): Attachment | undefined {
  const { live, pod } = context;
  const names = [...claimsOfPod(context).map(volumeNameOf), reported ?? ''].filter((name) => name !== '');
  const found = names
    .flatMap((name) => attachmentsIn(live).get(name) ?? [])
    .find(({ raw }) => nodeNameOf(raw) !== nodeNameOf(pod))?.raw;
  if (found !== undefined) return { node: nodeNameOf(found), object: found };
  const ids = names
    .map((name) => object(specOf(live.find('PersistentVolume', name) ?? {}), 'csi'))
    .map((csi) => `kubernetes.io/csi/${text(csi, 'driver')}^${text(csi, 'volumeHandle')}`);
  const node = live
    .ofKind('Node')
    .find(
      ({ name, raw }) =>
        name !== nodeNameOf(pod) &&
        list(statusOf(raw), 'volumesAttached').some((each) => ids.includes(text(each, 'name'))),
    );
  return node && { node: node.name };
}
