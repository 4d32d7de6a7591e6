/** StatefulSets that form one cluster each have a rollout of their own. */
import { same } from '../../../manifest/compare';
import { rawPodTemplate } from '../../../manifest/workloads';
import { othersSelected } from '../../../prove/rules/workloads';
import { setsOfSameCluster } from '../../../subject/same-cluster';
import { findResult } from '../../apply/neighbours';
import type { UpdatedSet } from '../../changes/set-change';
import type { Detail } from '../../report';
import { detail, listed } from '../details';

export function restartsTogether({ after, surroundings }: UpdatedSet): Detail[] {
  const restarts = ({ name }: { readonly name: string }): boolean => {
    const result = findResult(surroundings.results, 'StatefulSet', after.namespace, name);
    if (name === after.name || result?.outcome !== 'configured') return false;
    return !same(rawPodTemplate(result.storedBefore), rawPodTemplate(result.storedAfter));
  };
  const caution = (others: readonly { readonly name: string }[], because: string): Detail[] => [
    detail(
      'caution',
      `pods of ${listed(others.map(({ name }) => name))} can restart at the same time, because ${because}: change one StatefulSet in each merge`,
    ),
  ];
  const [budget] = after.sharesBudget ? after.budgets : [];
  const counted = (budget ? othersSelected(after, surroundings.after, budget.object.spec.selector) : []).filter(
    (other) => other.kind === 'StatefulSet' && restarts(other),
  );
  if (counted.length > 0) return caution(counted, `PodDisruptionBudget ${budget.name} holds back no update`);
  const members = setsOfSameCluster(after.manifest, surroundings.after).filter(
    (other) =>
      other.object.spec.replicas > 0 && other.object.spec.updateStrategy.type !== 'OnDelete' && restarts(other),
  );
  return members.length === 0 ? [] : caution(members, 'the StatefulSets of one cluster do not wait for each other');
}
