/**
 * Taints and tolerations: k8s.io/api/core/v1/toleration.go. The operators Lt and Gt need a gate that is off in every
 * supported version.
 */
import type { PodSpec, Toleration } from '../../manifest/api/types';
import type { Taint } from '../profile';

/** Toleration.ToleratesTaint: an empty effect or key matches any, and an empty operator means Equal. */
function tolerates({ key, effect, operator, value = '' }: Toleration, taint: Taint): boolean {
  if (effect && effect !== taint.effect) return false;
  if (key && key !== taint.key) return false;
  if (operator === 'Exists') return true;
  return (!operator || operator === 'Equal') && value === taint.value;
}

/**
 * The effects that prevent scheduling; PreferNoSchedule does not (scheduler,
 * plugins/helper/taint.go:DoNotScheduleTaintsFilterFunc).
 */
const KEEPS_AWAY = ['NoSchedule', 'NoExecute'];

/** scheduler, plugins/tainttoleration/taint_toleration.go:Filter. */
export const toleratesNode = (pod: PodSpec, taints: readonly Taint[]): boolean =>
  untolerated(pod, taints) === undefined;

/** The first taint that prevents scheduling. */
export const untolerated = (pod: PodSpec, taints: readonly Taint[]): Taint | undefined =>
  taints.find(
    (taint) =>
      KEEPS_AWAY.includes(taint.effect) && !pod.tolerations?.some((toleration) => tolerates(toleration, taint)),
  );

/**
 * Whether a NoExecute taint never evicts the pod: its first matching toleration counts
 * (pkg/apis/core/v1/helper/helpers.go:GetMatchingTolerations), and it has no limit without tolerationSeconds
 * (tainteviction/taint_eviction.go:getMinTolerationTime).
 */
export function toleratesForEver(pod: PodSpec, taint: Taint): boolean {
  const used = pod.tolerations?.find((toleration) => tolerates(toleration, taint));
  return used !== undefined && used.tolerationSeconds === undefined;
}

/** The taint of an unreachable node (nodelifecycle, node_lifecycle_controller.go:UnreachableTaintTemplate). */
export const UNREACHABLE: Taint = { key: 'node.kubernetes.io/unreachable', value: '', effect: 'NoExecute' };

/** The taint of a node that is being drained (scheduler, plugins/nodeunschedulable). */
export const CORDONED: Taint = { key: 'node.kubernetes.io/unschedulable', value: '', effect: 'NoSchedule' };
