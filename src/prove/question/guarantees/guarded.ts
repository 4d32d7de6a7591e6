/** The runs that get stuck with the order guard, each with its way out. */
import { type Explanation, lastPod } from './guarantee';
import { kubectl } from '../../../advice/kubectl';
import { ORDER_GUARD_LABEL } from '../../../manifest/guards/names';
import { podName, type Subject } from '../../../subject';

const OF_GUARD = { severity: 'limit', everySet: true, path: ['metadata', 'labels', ORDER_GUARD_LABEL] } as const;

export const FAILURE_IN_SCALE_DOWN = 'a pod that fails during a scale-down';

export function fixIsHeld(subject: Subject, slot: number): Explanation {
  const pod = podName(subject, slot);
  const action = kubectl(subject, `delete pod ${pod}`);
  return {
    ...OF_GUARD,
    message: `a broken pod of ${subject.name} can hold up its own fix`,
    reason:
      'the controller updates from the highest ordinal down, and the order guard keeps the ready pods above the broken pod',
    advice: 'delete the broken pod by hand after applying the fix: it comes back with the fix',
    ending: `${pod} stays at the broken revision`,
    remedy: action,
    runbook: { event: 'a broken image, then the fix', effect: `${pod} stays broken`, action },
  };
}

export function scaleDownIsHeld(subject: Subject): Explanation {
  const action = kubectl(subject, `delete pod ${lastPod(subject)}`);
  return {
    ...OF_GUARD,
    message: `a pod that fails or is deleted during a scale-down of ${subject.name} can stop that scale-down`,
    reason:
      'the order guard waits for that pod, and the controller does not replace it before the highest pod is deleted',
    advice: 'delete the highest pod by hand',
    ending: 'the order guard refuses the deletion of the highest pod',
    remedy: action,
    runbook: { event: FAILURE_IN_SCALE_DOWN, effect: 'the scale-down can stop', action },
  };
}

/** The guard has let the deletion pass while all pods were ready, and nothing can take a deletion back. */
export function crashesInHandover(subject: Subject): Explanation {
  const action = kubectl(subject, `scale statefulset ${subject.name} --replicas=${subject.replicas}`);
  return {
    ...OF_GUARD,
    message: `the last server of ${subject.name} can miss writes if it crashes while the server above it stops`,
    reason: 'a server that may lack writes is not promoted, and the scale-down has removed the server that has them',
    advice: 'scale back, and scale down again when all servers are ready',
    ending: 'the remaining server waits for a removed server',
    remedy: action,
    runbook: { event: FAILURE_IN_SCALE_DOWN, effect: 'the last server can wait for a removed server', action },
  };
}

/** With the policy of 1.6.0, from Kubernetes 1.38 on. */
export function replacementIsHeld(subject: Subject): Explanation {
  return {
    ...OF_GUARD,
    message: `a pod of ${subject.name} that fails or is deleted during a scale-down is never replaced`,
    reason:
      'the controller stops at the refused deletion of a surplus pod, and the order guard waits for the replacement',
    advice: 'update the policies of the guards. Until then, delete the highest pod by hand',
    ending: 'the order guard refuses the deletion of the highest pod, and no pod is created',
    remedy: kubectl(subject, `delete pod ${lastPod(subject)}`),
  };
}

export const guardYields = (subject: Subject): Explanation => ({
  ...OF_GUARD,
  message: `while a pod of ${subject.name} is down, a scale-down can stop several pods at once`,
  reason:
    'from Kubernetes 1.38 on, the controller replaces no pod while a scale-down is refused, so the order guard lets it pass',
  advice: 'scale down only while all are ready, or by one pod at a time',
  ending: 'a pod is deleted while a pod above it still exists',
});
