/** A higher partition, which is often meant to take a canary back (kubernetes#91676). */
import { isInPodTemplate } from '../../changes/differences';
import { hasOrdinal, ordinalsOf } from '../../controller/run';
import { detail, detailIf, listPods } from '../details';
import { ruleForRun } from '../rule';

export const raisedPartition = ruleForRun(['updated'], ({ name, before, after, differences }) => {
  if (before.onDelete || after.onDelete) return undefined;
  // `hygiene/partition` explains one that was meant as an ordinal.
  if (after.partition >= after.replicas && hasOrdinal(after, after.partition)) return undefined;
  const frozen = ordinalsOf(before)
    .slice(before.partition, after.partition)
    .filter((ordinal) => hasOrdinal(after, ordinal));
  const hadCanary = before.partition > 0;
  const isNewTemplate = differences.some(isInPodTemplate);
  if (frozen.length === 0 || (isNewTemplate && !hadCanary)) return undefined;
  const keep = frozen.length === 1 ? 'keeps what it runs until it is' : 'keep what they run until they are';
  return {
    rule: 'waiting',
    headline: hadCanary && !isNewTemplate ? 'WARNING' : 'WAITS',
    fails: false,
    details: [
      detail('keeps', `a higher partition rolls nothing back: ${listPods(name, frozen)} ${keep} deleted`),
      ...detailIf(
        !isNewTemplate && after.partition >= after.replicas,
        'restarts',
        `no pod gets a new template before partition ${after.partition} is lowered`,
      ),
      detail('to undo', `revert the pod template, and keep partition ${before.partition}`),
    ],
  };
});
