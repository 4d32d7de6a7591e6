/** Keeps autoscalers from evicting a running Job, whose work would begin again. */
import { Pod } from '../render/workloads';

const ANNOTATIONS = {
  'karpenter.sh/do-not-disrupt': 'true',
  'cluster-autoscaler.kubernetes.io/safe-to-evict': 'false',
};

export function protectFromAutoscalers(pod: Pod): void {
  pod.metadata = { ...pod.metadata, annotations: { ...ANNOTATIONS, ...pod.metadata?.annotations } };
}

/**
 * An eviction then uses up no attempt.
 *
 * @param json a rendered Job or CronJob, with this pod
 */
export function ignoreDisruptions(json: any, pod: Pod): void {
  // The API server accepts a podFailurePolicy with no other restart policy.
  if (pod.spec.restartPolicy !== 'Never') return;
  const job = json.kind === 'CronJob' ? json.spec.jobTemplate.spec : json.spec;
  job.podFailurePolicy ??= {
    rules: [{ action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget', status: 'True' }] }],
  };
}
