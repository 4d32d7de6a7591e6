/** Pods that are added or removed because the number of replicas or the first ordinal changes. */
import { EXISTING, claimNames, detail, detailIf, listed, podNames, ruleForRun, stay } from './rule';
import { shrinksTo } from '../own-database';
import type { Detail } from '../report';
import { ordinalsOf } from '../run';
import type { UpdatedSet } from '../set-change';

export const scaling = ruleForRun(EXISTING, (change) => {
  const { name, old, new: wanted, run, noNode } = change;
  const [before, after] = [ordinalsOf(old), ordinalsOf(wanted)];
  const removed = run.deleted.filter((ordinal) => !after.includes(ordinal));
  const added = run.created.filter((ordinal) => !before.includes(ordinal) && !noNode?.unplaced.includes(ordinal));
  if (removed.length + added.length === 0) return undefined;
  const reused = claimNames(
    change,
    added.filter((ordinal) => !run.claimsCreated.includes(ordinal)),
  );
  const left = claimNames(change, run.claimsLeft);
  const leave = shrinksTo(wanted, old.replicas, wanted.replicas);
  const forClaims = leave && wanted.quorum !== undefined ? '; delete before scaling up again' : '';
  return {
    rule: 'scaling',
    headline: 'SCALES',
    fails: false,
    details: [
      ...detailIf(added.length > 0, 'starts', podNames(name, added)),
      ...detailIf(removed.length > 0, 'stops', podNames(name, removed)),
      ...detailIf(leave, 'members', 'they hand over and leave by themselves, if all servers are ready at the merge'),
      ...detailIf(reused.length > 0, 'data', `the pods start with what is on ${listed(reused)} from before`),
      ...detailIf(left.length > 0, 'claims', stay(left) + forClaims),
      ...removedReplicas(change),
    ],
  };
});

/** If the new manifest has no `replicas`, `kubectl apply` removes the field, and the API server sets it to 1. */
function removedReplicas({ applied, old, new: wanted }: Pick<UpdatedSet, 'applied' | 'old' | 'new'>): Detail[] {
  const [before, after] = [applied.old, applied.new].map(
    (written) => (written?.raw.spec as { readonly replicas?: unknown } | undefined)?.replicas,
  );
  if (before === undefined || after !== undefined || old.replicas === wanted.replicas) return [];
  return [
    detail(
      'why',
      [
        `without replicas there is ${wanted.replicas}: write replicas: ${old.replicas}`,
        'or scale after the merge if an autoscaler takes over',
      ].join(', '),
    ),
  ];
}
