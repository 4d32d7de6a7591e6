/** The PodDisruptionBudget of a workload. */
import { DisruptionBudget } from './options/disruption-budget';
import * as kplus from '../kplus';
import { metadataFor, plainObject } from '../render/plain-object';

/** With a budget, a single pod could never be drained. */
export function defaultBudget(replicas: number | undefined): DisruptionBudget {
  return replicas !== undefined && replicas <= 1
    ? DisruptionBudget.none()
    : DisruptionBudget.maxUnavailable(kplus.PercentOrAbsolute.absolute(1));
}

/** @param selector returns the selector of the pods, which is complete only at synthesis */
export function addDisruptionBudget(
  workload: kplus.Workload,
  budget: DisruptionBudget,
  selector: () => kplus.k8s.LabelSelector,
): void {
  const limits = budget._toKube();
  if (!limits) return;
  plainObject(
    workload,
    'DisruptionBudget',
    'policy/v1',
    'PodDisruptionBudget',
    metadataFor(workload, budget.name ?? `${workload.name}-disruption-budget`),
    () => kplus.k8s.KubePodDisruptionBudget.manifest({ spec: { ...limits, selector: selector() } }).spec,
  );
}
