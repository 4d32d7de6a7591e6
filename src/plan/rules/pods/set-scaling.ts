/** Pods that are added or removed because the number of replicas or the first ordinal changes. */
import { EXISTING, ruleForRun } from '../rule';
import { hasReplicasField } from '../../../manifest/workloads';
import { shrinksTo } from '../../changes/own-database';
import type { Detail } from '../../report';
import { claimsStay, detail, detailIf, listed, listPods, ordinalClaims } from '../details';
import { mayRemoveMembers } from '../servers/unknown-members';
import { hasOrdinal } from '../../controller/run';
import type { UpdatedSet } from '../../changes/set-change';

export const setScaling = ruleForRun(EXISTING, (change) => {
  const { name, before, after, run, noNode } = change;

  const removed = run.deleted.filter((ordinal) => !hasOrdinal(after, ordinal));
  const added = run.created.filter((ordinal) => !hasOrdinal(before, ordinal) && !noNode?.unplaced.includes(ordinal));
  if (removed.length + added.length === 0) return undefined;
  const reused = ordinalClaims(
    change,
    added.filter((ordinal) => !run.claimsCreated.includes(ordinal)),
  );
  const left = ordinalClaims(change, run.claimsLeft);
  const leave = shrinksTo(after, before.replicas, after.replicas);
  const forClaims = leave && after.quorum !== undefined ? '; delete before scaling up again' : '';
  const isUnknown = mayRemoveMembers(change);
  return {
    rule: 'scaling',
    headline: 'SCALES',
    fails: false,
    ...(isUnknown && { internal: { mayRemoveMembers: true } }),
    details: [
      ...detailIf(added.length > 0, 'starts', listPods(name, added)),
      ...detailIf(removed.length > 0, 'stops', listPods(name, removed)),
      ...detailIf(leave, 'members', 'they hand over and leave by themselves, if all servers are ready at the merge'),
      ...detailIf(reused.length > 0, 'data', `the pods start with what is on ${listed(reused)} from before`),
      ...claimsStay(left, { suffix: forClaims }),
      ...detailIf(
        isUnknown,
        'not known',
        'whether the program counts the stopped pods as members, or needs their data',
      ),
      ...removedReplicas(change),
    ],
  };
});

/** If the new manifest has no `replicas`, `kubectl apply` removes the field, and the API server sets it to 1. */
function removedReplicas({ applied, before, after }: Pick<UpdatedSet, 'applied' | 'before' | 'after'>): Detail[] {
  const isRemoved = hasReplicasField(applied.before?.raw ?? {}) && !hasReplicasField(applied.after?.raw ?? {});
  if (!isRemoved || before.replicas === after.replicas) return [];
  const advice = `write replicas: ${before.replicas}, or scale after the merge if an autoscaler takes over`;
  return [detail('why', `without replicas there is ${after.replicas}: ${advice}`)];
}
