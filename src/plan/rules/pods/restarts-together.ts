/** StatefulSets under one PodDisruptionBudget are one service, but each has a rollout of its own. */
import { same } from '../../../manifest/compare';
import { rawPodTemplate } from '../../../manifest/workloads';
import { othersSelected } from '../../../prove/rules/workloads';
import { findResult } from '../../apply/neighbours';
import type { UpdatedSet } from '../../changes/set-change';
import type { Detail } from '../../report';
import { detailIf, listed } from '../details';

export function restartsTogether({ after, surroundings }: UpdatedSet): Detail[] {
  if (!after.sharesBudget) return [];
  const [budget] = after.budgets;
  const others = othersSelected(after, surroundings.after, budget.object.spec.selector).filter(({ kind, name }) => {
    const result = findResult(surroundings.results, kind, after.namespace, name);
    if (kind !== 'StatefulSet' || name === after.name || result?.outcome !== 'configured') return false;
    return !same(rawPodTemplate(result.storedBefore), rawPodTemplate(result.storedAfter));
  });
  return detailIf(
    others.length > 0,
    'caution',
    `pods of ${listed(others.map(({ name }) => name))} can restart at the same time, because PodDisruptionBudget ${budget.name} holds back no update: change one StatefulSet in each merge`,
  );
}
