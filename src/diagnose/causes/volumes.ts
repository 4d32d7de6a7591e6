/** Scheduled pods that do not start because a volume or the network is missing. */
import { missingReferenceCause, parseMissingReference, requiredReferences } from './absent';
import { inWords, readOnlyStep, manualRemedy, templateChange } from './advice';
import type { Cause, CauseRule, ExistingPod, Explained, Remedy } from './cause';
import { isLate, quoted } from './cause';
import { outOfService } from './deletion';
import { fullDisk, offTheNode } from './node-faults';
import { CLUSTER, kubectl, patched } from '../../advice/kubectl';
import { typed } from '../../manifest/api/typed';
import type { VolumeAttachment } from '../../manifest/api/types';
import { volumeSpec } from '../../manifest/claims';
import { same } from '../../manifest/compare';
import type { JsonObject } from '../../manifest/json';
import { objectName } from '../../manifest/metadata';
import { perObject } from '../../manifest/per-object';
import { claimNames, podSpec, setSpec } from '../../manifest/workloads';
import { PATIENCE } from '../live/clock';
import type { LiveEvent } from '../live/events';
import { isTerminating } from '../live/metadata';
import type { LiveObjects } from '../live/objects';
import { hasEnded, liveContainers, nodeNameOf, podPhase, startOf } from '../live/pod';
import { nodeStatus } from '../live/status';
import { claimsOfPod, isNodeDown, volumeNameOf } from '../live/storage';
import { durationText } from '../live/time';
import { linear } from '../../manifest/linear';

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
  const absent = event && parseMissingReference(event.message, pod);
  // Mounting may take some time, except if the volume needs a Secret or ConfigMap that does not exist.
  if (absent !== undefined) return missingReferenceCause(context, absent, [quoted(event!)]);
  const isYoung = !isLate(context, startOf(pod));
  const owners = events.find(({ reason }) => reason === 'VolumePermissionChangeInProgress');
  if (owners !== undefined && owners.last >= (event?.last ?? 0)) return ownershipChange(context, owners);
  // Images are pulled after the volumes and the network are there.
  const pull = events.find(({ reason }) => ['Pulling', 'Pulled'].includes(reason));
  if (pull?.reason === 'Pulling' && pull.last >= (failures[0]?.last ?? 0)) return pulling(pull);
  if (event === undefined) return isYoung ? undefined : withoutReason(context, failures[0]);
  const known = { id: 'volume', stage: 'start', evidence: [quoted(event)] } as const;
  const explained = failureOf(context, event);
  if (!isYoung) return { ...known, ...explained };
  const why = 'that often passes within minutes of a start: ask again if it does not';
  return { ...known, which: explained.which, why, movesUntil: startOf(pod), isUndecided: true };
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
  remedy: manualRemedy(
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
  const security = podSpec(pod).securityContext ?? {};
  const changesOwners =
    claims.length > 0 && security.fsGroup !== undefined && security.fsGroupChangePolicy !== 'OnRootMismatch';
  const mounted = requiredReferences({ containers: [], volumes: podSpec(pod).volumes })
    // Every pod mounts this one, and every namespace has it.
    .filter((reference) => !/^(?:kube-root|openshift-service)-ca\.crt$/.test(reference.name))
    .map((reference) => `the ${reference.kind} ${reference.name}`);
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
    look: readOnlyStep(kubectl(workload, ['describe', 'pod', name])),
  };
}

function noSandbox(context: ExistingPod, { message }: LiveEvent): Explained {
  const node = nodeNameOf(context.pod) || 'its node';
  if (/no space left on device/.test(message)) return fullDisk(context);
  const lacksAddress = linear(
    /assign an IP|no IP addresses|allocate for range|IP address.*(?:exhaust|available)/i,
  ).test(message);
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
      remedy: manualRemedy(
        `the pod of that driver on ${node}: see whether its DaemonSet tolerates the node, and is ready`,
      ),
    };
  }
  if (/hostPath type check failed/.test(message)) {
    return {
      which: `whose hostPath does not exist on ${node}`,
      remedy: manualRemedy(`that path on ${node}; the kubelet retries by itself`),
      persistsIn: (template) =>
        (podSpec(pod).volumes ?? []).every(
          ({ hostPath }) =>
            hostPath === undefined || (template.volumes ?? []).some((other) => same(other.hostPath, hostPath)),
        ),
    };
  }
  if (/fsck|bad superblock|structure needs cleaning/i.test(message)) {
    return {
      which: 'whose volume has a damaged file system',
      remedy: manualRemedy('take a snapshot of the disk, then repair its file system by hand; do not delete the PVC'),
    };
  }
  if (/references non-existent/.test(message)) {
    return { which: 'whose volume lacks a key', remedy: templateChange(workload, { words: 'only items that exist' }) };
  }
  return {
    which: `whose volume is not ${reason === 'FailedAttachVolume' ? 'attached' : 'mounted'}`,
    why: 'Kubernetes retries, and starts the pod when this works',
    remedy: manualRemedy('what the event asks for; the log of the storage driver has more'),
  };
}

/** The pods that have a node and have not ended, by namespace and claim. */
const usersIn = perObject((live: LiveObjects) =>
  Map.groupBy(
    live
      .ofKind('Pod')
      .filter(({ raw }) => nodeNameOf(raw) !== '' && !hasEnded(raw))
      .flatMap(({ raw, namespace }) =>
        claimNames(podSpec(raw)).map((claim) => ({ pod: raw, key: `${namespace} ${claim}` })),
      ),
    ({ key }) => key,
  ),
);

/** Pods other than this one that use one of its claims. */
export const otherUsers = ({ live, workload, name, claims }: ExistingPod): JsonObject[] =>
  claims
    .flatMap((claim) => usersIn(live).get(`${workload.namespace} ${claim}`) ?? [])
    .map(({ pod }) => pod)
    .filter((other) => objectName(other) !== name);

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
  const named = user === undefined ? /already used by pod\(s\) (\S+)/.exec(message)?.[1] : objectName(user);
  if (named !== undefined) {
    return { ...known, why: `the pod ${named} uses it there`, remedy: releaseBy(context, named, user) };
  }
  if (attachment?.object === undefined) {
    return {
      ...known,
      look: readOnlyStep(kubectl(CLUSTER, ['get', 'volumeattachments'])),
      remedy: manualRemedy(
        `the volume, once ${old ?? 'the other node'} has unmounted it and its VolumeAttachment is gone`,
      ),
    };
  }
  const name = objectName(attachment.object);
  const error = attachment.object.status?.detachError?.message ?? '';
  return {
    ...known,
    why:
      'no pod uses it there,' +
      ` but the VolumeAttachment ${name} is left${node === undefined ? '' : `; ${old} itself is ready`}`,
    remedy: isTerminating(attachment.object)
      ? manualRemedy(
          `a storage driver that can detach it${error === '' ? '' : ` (${error})`}: see the log of its attacher`,
        )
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
    return manualRemedy(`let ${name} end, or stop its workload: the volume can be on one node only`);
  }
  if ((setSpec(workload.object).replicas ?? 0) > 1) {
    return manualRemedy(inWords(workload, 'one replica, or a volume for each pod, as a StatefulSet makes them'));
  }
  if (workload.operator !== undefined) return manualRemedy(inWords(workload, 'the strategy Recreate'));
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
  readonly object?: VolumeAttachment;
}

const attachmentsIn = perObject((live: LiveObjects) => {
  const attachments = live.ofKind('VolumeAttachment').map(({ raw }) => typed(raw, 'VolumeAttachment'));
  return Map.groupBy(attachments, ({ spec }) => spec?.source.persistentVolumeName ?? '');
});

/** The attachment of one of the pod's volumes to another node. */
function attachmentOf(context: ExistingPod, reported: string | undefined): Attachment | undefined {
  const { live, pod } = context;
  const names = [...claimsOfPod(context).map(volumeNameOf), reported ?? ''].filter((name) => name !== '');
  const found = names
    .flatMap((name) => attachmentsIn(live).get(name) ?? [])
    .find(({ spec }) => (spec?.nodeName ?? '') !== nodeNameOf(pod));
  if (found !== undefined) return { node: found.spec?.nodeName ?? '', object: found };
  const ids = names
    .map((name) => volumeSpec(live.find('PersistentVolume', name) ?? {}).csi)
    .map((csi) => `kubernetes.io/csi/${csi?.driver ?? ''}^${csi?.volumeHandle ?? ''}`);
  const node = live
    .ofKind('Node')
    .find(
      ({ name, raw }) =>
        name !== nodeNameOf(pod) && (nodeStatus(raw).volumesAttached ?? []).some((volume) => ids.includes(volume.name)),
    );
  return node && { node: node.name };
}
