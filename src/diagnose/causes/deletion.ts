/** Pods that are Terminating, and pods on a node that does not answer. */
import { readOnlyStep, manualRemedy } from './advice';
import type { Cause, CauseRule, ExistingPod, Remedy } from './cause';
import { isLate, quoted } from './cause';
import { orNewVolume } from './new-volume';
import { CLUSTER, kubectl, patched } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { UNREACHABLE } from '../../environment/placement/tolerations';
import { volumeSpec } from '../../manifest/claims';
import type { JsonObject } from '../../manifest/json';
import { metadataOf } from '../../manifest/metadata';
import { podSpec } from '../../manifest/workloads';
import { isTerminating, uidOf } from '../live/metadata';
import { hasEnded, isReady, liveContainers, nodeNameOf, podPhase } from '../live/pod';
import { conditionOf, podStatus, readinessChangedAt } from '../live/status';
import { isNodeDown, isTiedTo, volumesOfPod } from '../live/storage';
import { durationText, secondsIn } from '../live/time';
import type { Evidence } from '../report';

/** The API server sets deletionTimestamp to the end of the grace period. */
const deadlineOf = (pod: JsonObject): number => secondsIn(metadataOf(pod).deletionTimestamp);

/** @param node undefined if the input lacks it, so that only its pods show its state */
const downText = (node: JsonObject | undefined): string => (node ? 'is not ready' : 'seems not to answer');

function nodeEvidence(name: string, node: JsonObject | undefined): Evidence[] {
  const ready = node && conditionOf(node, 'Ready');
  if (ready === undefined) return [];
  return [{ object: `Node ${name}`, reason: ready.reason || 'NotReady', message: ready.message ?? '' }];
}

/** The node controller marks the pods of a lost node as not ready, and leaves the status of their containers. */
function isMarkedLost({ pod, events }: ExistingPod): boolean {
  const containers = liveContainers(pod);
  const isStale =
    podPhase(pod) === 'Running' &&
    containers.length > 0 &&
    containers.every((container) => container.isReady || container.isInit);
  const hasGates = (podSpec(pod).readinessGates ?? []).length > 0;
  const isUnready = conditionOf(pod, 'Ready')?.status === 'False';
  // kubectl prints the state Unknown for a pod that is being deleted from a lost node (printers.go:printPod).
  const isUnknown =
    podPhase(pod) === 'Unknown' ||
    (['Unknown', 'NodeLost'].includes(podStatus(pod).reason ?? '') && containers.length === 0);
  return isUnknown || (isStale && isUnready && !hasGates) || (!isReady(pod) && events[0]?.reason === 'NodeNotReady');
}

/** A deleted pod disappears once its kubelet reports that it has stopped. The kubelet of a lost node never does. */
export const lostNode: CauseRule = (context) => {
  const { live, pod } = context;
  const name = nodeNameOf(pod);
  if (name === '' || !isTerminating(pod)) return undefined;
  const node = live.find('Node', name);
  // Descriptions and tables often have only some of the nodes.
  const isGone = node === undefined && live.ofKind('Node').some(({ raw }) => uidOf(raw) !== '');
  const isLost = node === undefined ? isMarkedLost(context) && isLate(context, deadlineOf(pod)) : isNodeDown(node);
  if (!isGone && !isLost) return undefined;
  const state = isGone ? 'no longer exists' : downText(node);
  return {
    id: 'lost-node',
    stage: 'stop',
    which: `which is Terminating on ${name}, a node that ${state}`,
    why: 'a pod is removed only when its kubelet confirms that it has stopped',
    evidence: nodeEvidence(name, node),
    remedy: node !== undefined && isTiedTo(context, name) ? returnOf(context) : removal(context, node),
  };
};

const returnOf = (context: ExistingPod): Remedy =>
  orNewVolume(
    context,
    `bring ${nodeNameOf(context.pod)} back: no other node reaches the volume, so a forced deletion does not help`,
    forcedDeletion(context),
  );

/** With the taint, Kubernetes deletes the node's pods and detaches its volumes without the kubelet (KEP-2268). */
export const outOfService = (node: string): Step => ({
  first: `make sure that ${node} is off, or two processes write to one volume`,
  commands: [kubectl(CLUSTER, ['taint', 'nodes', node, 'node.kubernetes.io/out-of-service=nodeshutdown:NoExecute'])],
  cost: `removes all pods of ${node} and detaches its volumes; take the taint off when the node is back`,
});

function forcedDeletion({ pod, name, workload }: ExistingPod): Step {
  // `kubectl delete` would wait for the finalizers.
  const options = ['--grace-period=0', '--force', ...(finalizersOf(pod).length === 0 ? [] : ['--wait=false'])];
  return {
    first: `make sure that ${nodeNameOf(pod)} is off, or two processes write to one volume`,
    commands: [kubectl(workload, ['delete', 'pod', name, ...options])],
    cost: `${name} is removed without a shutdown; its PVCs stay`,
  };
}

/** After a forced deletion, an attached volume would stay with the old node for six more minutes. */
function removal(context: ExistingPod, node: JsonObject | undefined): Remedy {
  const { pod } = context;
  const isAttached = node !== undefined && volumesOfPod(context).some((volume) => volumeSpec(volume).csi !== undefined);
  const held = finalizersOf(pod).length === 0 ? [] : [finalizerRemoval(context)];
  return { steps: [isAttached ? outOfService(nodeNameOf(pod)) : forcedDeletion(context), ...held], changes: 'pod' };
}

const finalizersOf = (pod: JsonObject): readonly string[] => metadataOf(pod).finalizers ?? [];

const finalizerRemoval = ({ workload, name, pod }: ExistingPod): Step => ({
  first: `make sure that the controller that set ${finalizersOf(pod).join(', ')} has finished, or is gone`,
  commands: [patched(workload, 'pod', name, { metadata: { finalizers: null } })],
  cost: 'that controller does not clean up after this pod',
});

/** A pod stays in Terminating until the controller that set its finalizer removes it. */
export const podFinalizer: CauseRule = (context) => {
  const { live, pod, name } = context;
  const finalizers = finalizersOf(pod).join(', ');
  const isStopping = !hasEnded(pod) && deadlineOf(pod) > live.now;
  if (finalizers === '' || !isTerminating(pod) || isStopping) return undefined;
  return {
    id: 'finalizer',
    stage: 'stop',
    which: `whose deletion the finalizer ${finalizers} blocks`,
    why: 'a pod is removed only without finalizers, and the controller that set this one has not removed it',
    evidence: [{ object: `Pod ${name}`, reason: 'metadata.finalizers', message: finalizers }],
    remedy: { steps: [finalizerRemoval(context)], changes: 'cause' },
  };
};

/** No forced deletion: the node may run, and the containers with it. */
export const stopping: CauseRule = (context): Cause | undefined => {
  const { live, pod, events } = context;
  if (!isTerminating(pod)) return undefined;
  const deadline = deadlineOf(pod);
  const node = nodeNameOf(pod);
  const failure = events.find(({ reason }) => ['FailedKillPod', 'FailedPreStopHook'].includes(reason));
  const known = { id: 'stopping', stage: 'stop', evidence: failure === undefined ? [] : [quoted(failure)] } as const;
  // A table shows neither the grace period nor the time of the deletion.
  if (Number.isNaN(deadline)) return { ...known, which: 'which is Terminating', isUndecided: true };
  if (!isLate(context, deadline)) {
    const left = deadline - live.now;
    const grace = metadataOf(pod).deletionGracePeriodSeconds ?? 0;
    return {
      ...known,
      which: 'which is shutting down',
      ...(left > 60 && { why: `it has ${durationText(left)} left of its grace period of ${grace} s: let it finish` }),
      movesUntil: deadline,
    };
  }
  const answers = live.find('Node', node) !== undefined;
  return {
    ...known,
    which: 'which is stuck in Terminating',
    why: `its grace period ended ${durationText(live.now - deadline)} ago, and the kubelet has not removed it`,
    ...(node !== '' && { look: readOnlyStep(kubectl(CLUSTER, ['describe', 'node', node])) }),
    remedy: manualRemedy(
      answers
        ? `restart the kubelet or the container runtime of ${node};` +
            ' a forced deletion would leave the containers running'
        : `if ${node || 'its node'} is ready, restart its kubelet; force the deletion only if the node is off`,
    ),
  };
};

/** Kubernetes waits for a node before it deletes its pods: five minutes, unless they tolerate it longer. */
export const silentNode: CauseRule = (context) => {
  const { live, pod, name: podName, events } = context;
  const name = nodeNameOf(pod);
  const node = live.find('Node', name);
  if (hasEnded(pod) || !(node === undefined ? isMarkedLost(context) : isNodeDown(node))) return undefined;
  const since = readinessChangedAt(node ?? pod);
  const toleration = (podSpec(pod).tolerations ?? []).find(({ key }) => key === UNREACHABLE.key || key === undefined);
  const tolerated = toleration?.tolerationSeconds;
  const isStuck = node !== undefined && isLate(context, since, 2 * (tolerated ?? 300));
  const event = events.find(({ reason }) => reason === 'NodeNotReady');
  return {
    id: 'silent-node',
    stage: 'start',
    which: `whose node ${name === '' ? '' : `${name} `}${downText(node)}`,
    why: [
      ...(Number.isNaN(since) ? [] : [`that began ${durationText(live.now - since)} ago`]),
      ...(node === undefined && context.workload.kind === 'StatefulSet'
        ? ['a StatefulSet replaces no pod whose node does not answer']
        : []),
      `${podName} may still run there, so force nothing while the node is on`,
    ].join('; '),
    evidence: node === undefined && event !== undefined ? [quoted(event)] : nodeEvidence(name, node),
    ...(!isStuck && { isUndecided: true }),
    look: readOnlyStep(
      name === ''
        ? kubectl(context.workload, ['describe', 'pod', podName])
        : kubectl(CLUSTER, ['describe', 'node', name]),
    ),
    ...(isStuck && {
      remedy: isTiedTo(context, name) ? returnOf(context) : { steps: [outOfService(name)], changes: 'pod' },
    }),
  };
};
