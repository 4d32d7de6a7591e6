/** A PodDisruptionBudget that allows no eviction now. */
import { patched } from '../../advice/kubectl';
import type { Step } from '../../advice/step';
import { typed } from '../../manifest/api/typed';
import type { Sentence } from '../../manifest/diagnostic';
import type { WrittenObject } from '../../manifest/objects';
import { selects } from '../../manifest/selector';
import { podLabels } from '../../manifest/workloads';
import { inWords } from '../causes/advice';
import type { LiveObjects } from '../live/objects';
import type { Workload } from '../live/workload';

const budgetOf = ({ raw }: WrittenObject) => typed(raw, 'PodDisruptionBudget');

export const budgetsOf = (
  live: LiveObjects,
  namespace: string,
  labels: ReturnType<typeof podLabels>,
): WrittenObject[] =>
  live.ofKind('PodDisruptionBudget', namespace).filter((each) => {
    const selector = budgetOf(each).spec?.selector;
    return selector !== undefined && selects(selector, labels);
  });

export function isBlocking(budget: WrittenObject): boolean {
  const { status } = budgetOf(budget);
  return status !== undefined && !status.disruptionsAllowed;
}

export const blockingBudget = (live: LiveObjects, { object = {}, namespace }: Workload): WrittenObject | undefined =>
  budgetsOf(live, namespace, podLabels(object)).find(isBlocking);

export function budgetText(budget: WrittenObject): Sentence {
  const { currentHealthy = 0, desiredHealthy = 0 } = budgetOf(budget).status ?? {};
  return `the PodDisruptionBudget ${budget.name} allows no eviction: it asks for ${desiredHealthy} ready pods, and counts ${currentHealthy}`;
}

/** For a workload whose pods are all ready. No step deletes a pod, because that would pass over the budget. */
export function budgetSteps(workload: Workload, budget: WrittenObject): Step[] {
  const { spec, status } = budgetOf(budget);
  const { currentHealthy = 0, expectedPods = 0 } = status ?? {};
  if (currentHealthy < expectedPods)
    return [
      {
        words: `repair the other pods that ${budget.name} selects, or let it select only the pods of ${workload.name}`,
      },
    ];
  if (spec?.maxUnavailable === 1)
    return [
      {
        words:
          `see the events of ${budget.name}: it may select pods whose controller has no replicas, ` +
          'such as the pods of a Job',
      },
    ];
  if (workload.operator !== undefined)
    return [{ words: inWords(workload, 'a PodDisruptionBudget that allows one eviction') }];
  const isSingle = workload.pods.length === 1;
  return [
    {
      first: `make sure that the service can do without ${isSingle ? 'its only pod while that moves' : 'one pod'}`,
      commands: [patched(budget, 'pdb', budget.name, { spec: { minAvailable: null, maxUnavailable: 1 } })],
      cost: 'a drain then evicts one pod at a time; write the same in the manifests',
    },
  ];
}
