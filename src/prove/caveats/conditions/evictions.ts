/** Budgets and autoscalers that do more than the scenarios try. */
import { type Condition, DRAIN_ENDS, DRAIN_SPARES, ROLLOUT_SPARES } from './condition';
import { nearby } from '../../../manifest/nearby';
import type { Manifests } from '../../../manifest/objects';
import { perObject } from '../../../manifest/per-object';
import { restrictSelector, selectorKeys, selects } from '../../../manifest/selector';
import { podName, type Subject } from '../../../subject';
import { POD_NAME_LABEL, POD_INDEX_LABEL } from '../../../subject/surroundings';
import { mostEvicted } from '../../question/fewer';
import { podLabels } from '../../rules/pods';
import { othersSelected } from '../../rules/workloads';

const REVISION_LABEL = 'controller-revision-hash';
/** More pods than the largest cluster has nodes. */
const MOST_PODS = 10_000;

const byControllerLabels = perObject(({ disruptionBudgets }: Manifests) =>
  disruptionBudgets.filter(({ object: { spec } }) =>
    selectorKeys(spec.selector ?? {}).some((key) => [POD_NAME_LABEL, POD_INDEX_LABEL, REVISION_LABEL].includes(key)),
  ),
);

/** The model applies a budget to all pods or to none, by the labels of the template. */
export const singlePodBudgets: Condition = {
  claims: [...DRAIN_ENDS, ...DRAIN_SPARES, 'drain stated/at-least-ready'],
  doubtsRun: ({ scenario }) => scenario === 'drain-each-node',
  find(subject, manifests) {
    for (const budget of byControllerLabels(nearby(manifests, subject.namespace))) {
      const selector = restrictSelector(budget.object.spec.selector!, (key) => key !== REVISION_LABEL);
      for (let slot = 0; slot < Math.min(subject.replicas, MOST_PODS); slot++) {
        const pod = podName(subject, slot);
        const labels = { ...podLabels(subject), [POD_NAME_LABEL]: pod, [POD_INDEX_LABEL]: `${subject.start + slot}` };
        const isSelected = selects(selector, labels);
        if (isSelected === subject.budgets.includes(budget)) continue;
        return isSelected
          ? `PodDisruptionBudget ${budget.name}, which selects single pods, lets ${pod} go; a pod with two budgets is never evicted`
          : `${pod} is drained by itself, because PodDisruptionBudget ${budget.name} selects only some pods`;
      }
    }
    return undefined;
  },
};

/** disruption.go:countHealthyPods counts each selected pod, also without a controller. */
export const countedStrangers: Condition = {
  claims: [...DRAIN_SPARES, 'drain stated/at-least-ready'],
  find: (subject, manifests) =>
    subject.budgets
      .flatMap(({ object: { spec } }) => othersSelected(subject, manifests, spec.selector))
      .filter(({ kind }) => kind === 'Pod' || (kind === 'CronJob' && !subject.isBlockedByCronJob))
      .map(
        ({ kind, name }) =>
          `${kind} ${name} does not run, because the PodDisruptionBudget counts it as a healthy member`,
      )[0],
};

const sizesOf = ({ replicas, autoscales }: Subject): number[] =>
  autoscales ? [replicas, autoscales.minReplicas, autoscales.maxReplicas] : [replicas];

/** The scenario has at most three drains, and only the replicas of the manifest. */
export const furtherDrains: Condition = {
  claims: DRAIN_SPARES,
  find(subject) {
    const { problem, quorum } = subject;
    const spare = (replicas: number): number =>
      quorum === undefined ? replicas - 2 : Math.ceil((problem.voters || replicas) / 2) - 1;
    const replicas = sizesOf(subject).find((size) => mostEvicted({ ...problem, replicas: size }) > spare(size));
    if (replicas === undefined) return undefined;
    return replicas === subject.replicas
      ? 'successive drains wait for the evicted pods, which no PodDisruptionBudget enforces'
      : `no drain comes while the autoscaler runs ${replicas} pods, because the budget then allows too many evictions`;
  },
};

export const drainsAtMinimum: Condition = {
  claims: DRAIN_ENDS,
  find: ({ autoscales, problem }) =>
    autoscales?.minReplicas && mostEvicted({ ...problem, replicas: autoscales.minReplicas }) < 1
      ? `the autoscaler is above minReplicas ${autoscales.minReplicas}, at which the PodDisruptionBudget allows no eviction`
      : undefined,
};

export const updatesAtMinimum: Condition = {
  claims: ROLLOUT_SPARES,
  find: ({ autoscales, replicas }) =>
    autoscales && autoscales.minReplicas < replicas ? `the autoscaler keeps at least ${replicas} pods` : undefined,
};

export const updatesAtMaximum: Condition = {
  claims: ['order/update'],
  find({ autoscales, problem: { maxUnavailable, maxUnavailableIsPercent } }) {
    const forTwo = Math.ceil(200 / maxUnavailable);
    if (!maxUnavailableIsPercent || forTwo > (autoscales?.maxReplicas ?? 0)) return undefined;
    return `the autoscaler stays below ${forTwo} pods, of which maxUnavailable takes two at once`;
  },
};
