/** Pods that have ended, and containers in a state that no other rule knows. */
import { readOnlyStep, templateChange } from './advice';
import type { CauseRule } from './cause';
import { kubectl } from '../../advice/kubectl';
import type { JsonObject } from '../../manifest/json';
import { containerText, hasEnded, liveContainers, podPhase } from '../live/pod';
import { podStatus } from '../live/status';
import type { Evidence } from '../report';

const endOf = (name: string, pod: JsonObject): Evidence => ({
  object: `Pod ${name}`,
  reason: podStatus(pod).reason || podPhase(pod),
  message: podStatus(pod).message ?? '',
});

/** A pod that its node has ended or refused. A set replaces it by itself, which does not help against a refusal. */
export const endedByNode: CauseRule = ({ pod, name, workload }) => {
  const reason = podStatus(pod).reason ?? '';
  if (podPhase(pod) !== 'Failed' || reason === '') return undefined;
  const known = { id: 'ended', stage: 'start', evidence: [endOf(name, pod)] } as const;
  if (reason === 'SysctlForbidden') {
    return {
      ...known,
      which: 'which its kubelet refuses because of an unsafe sysctl',
      why: 'each pod that replaces it is refused too',
      remedy: templateChange(workload, {
        words: 'a securityContext without that sysctl, unless the kubelets get it in allowedUnsafeSysctls',
      }),
    };
  }
  if (workload.kind === 'StatefulSet') return undefined;
  if (reason === 'Evicted') {
    return {
      ...known,
      which: 'which its node has evicted',
      why: 'a node that is short of memory or disk space evicts the pods that use most beyond their requests',
    };
  }
  return { ...known, which: `which has failed: ${reason}` };
};

/** For a set that the model cannot follow. The model knows whether the controller replaces the pod. */
export const notReplaced: CauseRule = ({ pod, name, workload }) => {
  if (workload.kind === 'StatefulSet' && hasEnded(pod)) {
    return {
      id: 'not-replaced',
      stage: 'stop',
      which: 'which has ended, and is not replaced',
      why: 'a StatefulSet replaces such a pod at once, unless a finalizer blocks its deletion or the controller is down',
      evidence: [endOf(name, pod)],
      isUndecided: true,
      look: readOnlyStep(kubectl(workload, ['get', 'pod', name, '-o', 'yaml'])),
    };
  }
  return undefined;
};

/** The reasons of an ordinary start, and those that the rules for images and containers have judged. */
const JUDGED = /^(?:|ContainerCreating|PodInitializing|CrashLoopBackOff|CreateContainerConfigError)$|Image/;

export const unknownState: CauseRule = ({ pod, name, workload }) => {
  const container = liveContainers(pod).find(({ reason }) => !JUDGED.test(reason));
  return (
    container && {
      id: 'unknown-state',
      stage: 'start',
      which: `whose ${containerText(container)} waits for a reason that is not known here: ${container.reason}`,
      evidence: [{ object: `Pod ${name}`, reason: container.reason, message: container.message }],
      isUndecided: true,
      look: readOnlyStep(kubectl(workload, ['describe', 'pod', name])),
    }
  );
};
