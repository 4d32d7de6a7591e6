/** The number of pods of Deployments, and the autoscalers and budgets that limit it. */
import type { ObjectChange } from '../../changes/object-change';
import { plural } from '../../../base/format';
import { typed } from '../../../manifest/api/typed';
import type { JsonObject } from '../../../manifest/json';
import { kindAndName, type WrittenObject } from '../../../manifest/objects';
import { isKind } from '../../../manifest/registered';
import { selects } from '../../../manifest/selector';
import { declaredReplicas, hasReplicasField, podLabels } from '../../../manifest/workloads';
import { type Applied, inEffect, isSet, latestOf } from '../../apply/applied';
import { findResult, isAnyChanged, resultsOfKinds } from '../../apply/neighbours';
import type { Consequence } from '../../report';
import { detail, listed } from '../details';

const SCALED = ['Deployment', 'ReplicaSet', 'StatefulSet'];

export function workloadScaling({ applied }: ObjectChange): Consequence | undefined {
  const { before, after, storedBefore, storedAfter } = applied;
  if (before === undefined || after === undefined || !SCALED.includes(after.kind)) return undefined;
  const from = declaredReplicas(storedBefore);
  const to = declaredReplicas(storedAfter);
  if (from === undefined || to === undefined || from === to) return undefined;
  // Without the field, an autoscaler may have set any number.
  const count = hasReplicasField(before.raw) ? plural(Math.abs(to - from), 'pod') : `pods, until there are ${to}`;
  const details = [detail(to > from ? 'starts' : 'stops', to === 0 ? 'all its pods' : count)];
  if (!hasReplicasField(after.raw)) {
    details.push(detail('why', 'without replicas there is 1, until an autoscaler sets the number'));
  }
  return { rule: 'scaling', headline: 'SCALES', fails: false, details };
}

const around = (label: string, words: string): Consequence => ({
  rule: 'around',
  headline: 'CHANGES',
  fails: false,
  details: [detail(label, words)],
});

function rangeText({ raw }: WrittenObject): string {
  const { minReplicas = 1, maxReplicas } = typed(raw.spec, 'HorizontalPodAutoscalerSpec');
  return `between ${minReplicas} and ${plural(maxReplicas, 'pod')}`;
}

export function autoscaler({ applied, surroundings: { results, pruned } }: ObjectChange): Consequence | undefined {
  const { before, after, outcome } = applied;
  if (after === undefined || outcome === 'refused' || !isKind(after, 'HorizontalPodAutoscaler')) return undefined;
  const { kind, name } = typed(after.raw.spec, 'HorizontalPodAutoscalerSpec').scaleTargetRef;
  const target = findResult(results, kind, after.namespace, name);
  if (target && pruned.isPruned(target)) return around('scales', `nothing, once ${kind} ${name} is pruned`);
  if (target?.outcome === 'created') return undefined;
  if (before !== undefined && rangeText(before) === rangeText(after)) return undefined;
  return around('scales', `${kind} ${name} ${rangeText(after)}`);
}

const countsPods = (storedBudget: JsonObject | undefined, workload: WrittenObject | undefined): boolean =>
  workload !== undefined && selects(typed(storedBudget, 'PodDisruptionBudget').spec?.selector, podLabels(workload.raw));

const listWorkloads = (workloads: readonly Applied[]): string => listed(workloads.map(latestOf).map(kindAndName));

export function budget({ applied, surroundings: { results, pruned } }: ObjectChange): Consequence | undefined {
  const { before, after, outcome, storedBefore, storedAfter } = applied;
  if (after === undefined || outcome === 'refused' || !isKind(after, 'PodDisruptionBudget')) return undefined;
  if (outcome === 'unchanged' && !isAnyChanged(results, after.namespace, SCALED)) return undefined;
  const workloads = resultsOfKinds(results, after.namespace, SCALED);
  const countedBefore = workloads.filter((workload) => countsPods(storedBefore, workload.before));
  const countedAfter = workloads.filter(
    (workload) => !pruned.isPruned(workload) && countsPods(storedAfter, inEffect(workload)),
  );

  const oldManifests = countedBefore.map((workload) => workload.before);
  const allowedNone = before !== undefined && allowsNone(before, oldManifests);
  if (!allowedNone && allowsNone(after, countedAfter.map(inEffect))) {
    const names = listWorkloads(countedAfter);
    return around('budget', `no pod of ${names} may be evicted: a drain of its node waits for ever`);
  }
  // `lostSelectors` reports the same for StatefulSets.
  const lost = countedBefore.filter(
    (workload) => !countedAfter.includes(workload) && !isSet(workload) && !pruned.isPruned(workload),
  );
  if (lost.length === 0) return undefined;
  return around('budget', `it no longer counts the pods of ${listWorkloads(lost)}: a drain may evict them`);
}

/** Whether a budget allows no eviction. Percentages are rounded up (disruption/disruption.go:getExpectedPodCount). */
function allowsNone({ raw }: WrittenObject, workloads: readonly (WrittenObject | undefined)[]): boolean {
  if (workloads.length === 0) return false;
  const { minAvailable = 0, maxUnavailable } = typed(raw.spec, 'PodDisruptionBudgetSpec');
  if (maxUnavailable === 0 || maxUnavailable === '0%' || minAvailable === '100%') return true;
  // Without `replicas`, an autoscaler may add pods.
  const pods = workloads.reduce((sum, workload) => sum + (declaredReplicas(workload?.raw) ?? Infinity), 0);
  if (pods <= 0 || pods === Infinity) return false;
  if (typeof minAvailable === 'number') return minAvailable >= pods;
  return Math.ceil((Number.parseInt(minAvailable, 10) * pods) / 100) >= pods;
}
