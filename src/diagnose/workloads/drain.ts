/** Pods that a PodDisruptionBudget keeps on a cordoned node: `kubectl drain` retries forever. */
import { budgetsOf, budgetSteps, isBlocking } from './budget';
import { behindUpdate, isHeldBack } from './held-budget';
import { typed } from '../../manifest/api/typed';
import { unique } from '../../manifest/grouped';
import type { JsonObject } from '../../manifest/json';
import { labelsOf, objectName } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import { contextOf } from '../causes';
import type { LiveObjects } from '../live/objects';
import { isReady, nodeNameOf } from '../live/pod';
import { isCordoned, isTiedTo } from '../live/storage';
import type { Workload } from '../live/workload';
import type { Findings } from '../report';

interface KeptPod {
  readonly pod: JsonObject;
  readonly budgets: readonly WrittenObject[];
}

/** The API server evicts no pod that has two budgets (pkg/registry/core/pod/storage/eviction.go). */
const keptPods = (live: LiveObjects, { pods, namespace }: Workload): KeptPod[] =>
  pods
    .filter((pod) => isReady(pod) && isCordoned(live.find('Node', nodeNameOf(pod)) ?? {}))
    .map((pod) => ({ pod, budgets: budgetsOf(live, namespace, labelsOf(pod)) }))
    .filter(({ budgets }) => budgets.length > 1 || budgets.some(isBlocking));

export function withHeldDrain(live: LiveObjects, workload: Workload, found: Findings): Findings {
  // A drain leaves the pods of a DaemonSet.
  if (workload.kind === 'DaemonSet') return found;
  const kept = keptPods(live, workload);
  if (kept.length === 0) return found;
  const [{ budgets }] = kept;
  const names = budgets.map(({ name }) => name).join(', ');
  const keeps = `keeps ${unique(kept.map(({ pod }) => nodeNameOf(pod))).join(', ')} from being drained`;
  if (budgets.length === 1 && isHeldBack(live, workload, budgets[0]))
    return behindUpdate(live, workload, found, { keeps, budget: names, pod: objectName(kept[0].pod) });
  // A drain waits as it should while an evicted pod starts.
  if (found.state === 'MOVES') return found;
  if (found.state !== 'SETTLED')
    return { ...found, why: [...(found.why ?? []), `it also ${keeps}, by the PodDisruptionBudget ${names}`] };

  const tied = kept.find(({ pod }) => isTiedTo(contextOf(live, workload, objectName(pod), pod), nodeNameOf(pod)));
  const why = [
    'kubectl drain evicts pods, and tries again for as long as the PodDisruptionBudget forbids that',
    ...(tied === undefined
      ? []
      : [
          `no other node reaches the volume of ${objectName(tied.pod)}: once it is evicted, it is down until its node is uncordoned`,
        ]),
  ];
  const held = { ...found, state: 'HELD', why: [...why, ...(found.why ?? [])] } as const;
  if (budgets.length > 1) {
    const what = `${keeps}: the API server evicts no pod that has several PodDisruptionBudgets`;
    return {
      ...held,
      what,
      why: found.why,
      steps: [{ words: `let only one of ${names} select ${objectName(kept[0].pod)}` }],
    };
  }
  const { currentHealthy = 0, desiredHealthy = 0 } = typed(budgets[0].raw, 'PodDisruptionBudget').status ?? {};
  const message = `disruptionsAllowed 0, currentHealthy ${currentHealthy}, desiredHealthy ${desiredHealthy}`;
  return {
    ...held,
    what: `${keeps}: its PodDisruptionBudget allows no eviction`,
    evidence: [{ object: `PodDisruptionBudget ${names}`, reason: 'status', message }, ...(found.evidence ?? [])],
    steps: budgetSteps(workload, budgets[0]),
  };
}
