/** Guards that a change adds or removes, and deletions that the API server refuses. */
import { kubectl } from '../../../advice/kubectl';
import { same } from '../../../manifest/compare';
import { RELEASE } from '../../../manifest/guards/names';
import { claimPatternsOf } from '../../../manifest/guards/objects';
import { guardPoliciesIn, listsClaim } from '../../../manifest/guards/recognize';
import type { WrittenObject } from '../../../manifest/objects';
import { perObject } from '../../../manifest/per-object';
import { enforcedMarkers, guardsOf } from '../../../subject/guards';
import { findResult } from '../../apply/neighbours';
import type { ObjectChange } from '../../changes/object-change';
import { afterPruning } from '../../changes/pod-change';
import type { Surroundings } from '../../changes/surroundings';
import { command, recipe } from '../../recipes/steps';
import type { Consequence, Detail } from '../../report';
import { detail, detailIf, warning } from '../details';
import { ruleFor } from '../rule';

const toRelease = (namespace: string, kind: string, name: string, purpose: string): Detail =>
  recipe('release', [{ words: purpose }, command(kubectl({ namespace }, ['annotate', kind, name, RELEASE]))]);

export const changedGuards = ruleFor(['updated', 'unchanged', 'removed'], (change) => {
  const { surroundings, kind } = change;
  const before = change.before.guards;
  if ([before, change.after.guards].every((guards) => guards.order === 'off' && guards.deletionProtection === 'off'))
    return undefined;
  const after = guardsOf(
    change.after.manifest,
    surroundings.kubernetes,
    afterPruning(surroundings),
    surroundings.cluster,
  );
  const loses = (guard: keyof typeof before): boolean => before[guard] === 'on' && after[guard] !== 'on';
  const gains = (guard: keyof typeof before): boolean => before[guard] !== 'on' && after[guard] === 'on';
  const removed = [
    ...detailIf(
      loses('order') && kind !== 'removed',
      'loses',
      'the order guard: the controller can delete a ready pod while another pod is down',
    ),
    ...detailIf(
      loses('deletionProtection'),
      'loses',
      'deletion protection: the API server deletes the PVCs and their namespace on request',
    ),
    ...(after.deletionProtection === 'on' ? leftMarkers(change.manifest, surroundings) : []),
  ];
  const added = [
    ...detailIf(gains('order'), 'adds', 'the order guard: updates and scale-downs wait until all pods are ready'),
    ...detailIf(gains('deletionProtection'), 'adds', 'deletion protection for the PVCs and their namespace'),
  ];
  if (removed.length > 0) return warning('guards', [...removed, ...added]);
  return added.length === 0 ? undefined : { rule: 'guards', headline: 'CHANGES', fails: false, details: added };
});

/** The markers of a StatefulSet that leave the manifests, and stay in the cluster. */
function leftMarkers({ raw, namespace }: WrittenObject, surroundings: Surroundings): Detail[] {
  return enforcedMarkers(afterPruning(surroundings), namespace, surroundings.cluster)
    .filter((marker) => claimPatternsOf(raw).some((claim) => listsClaim(marker, claim)))
    .filter(({ kind, name }) => findResult(surroundings.results, kind, namespace, name)?.outcome === 'left')
    .flatMap(({ name }) => [
      detail('guard', 'deletion protection is removed from the manifests, and stays in force until you release it'),
      toRelease(namespace, 'serviceaccount', name, 'only if the PVCs and their namespace may be deleted:'),
    ]);
}

const hasGuardedSet = perObject(({ before, kubernetes, cluster }: Surroundings): boolean =>
  before.statefulSets.some((set) => Object.values(guardsOf(set, kubernetes, before, cluster)).includes('on')),
);

/** The policies of a platform team guard the StatefulSets of other units, which get no row. */
export function removedPolicy({ applied, surroundings }: ObjectChange): Consequence | undefined {
  const isLost = applied.outcome === 'left' ? surroundings.pruned.isPruned(applied) : applied.outcome === 'configured';
  if (!isLost || !guardPoliciesIn(surroundings.before.others).has(applied.before!)) return undefined;
  if (hasGuardedSet(surroundings) || same(applied.before!.raw.spec, applied.after?.raw.spec)) return undefined;
  const verb = applied.outcome === 'left' ? 'removed' : 'edited';
  return warning('guards', [
    detail('guard', `a part of a guard is ${verb}, so the StatefulSets that rely on it can lose that guard`),
  ]);
}

export function refusedDeletion({ applied, surroundings }: ObjectChange): Consequence | undefined {
  const fate = surroundings.sync.fateOf(applied);
  if (fate === undefined || fate.isDeleted || fate.protectedBy === undefined) return undefined;
  const { kind, name, namespace } = applied.before!;
  const words = 'only to delete it with its data, before the merge:';
  return {
    rule: 'protected',
    headline: 'REJECTED',
    fails: true,
    details: [
      detail(
        'effect',
        'its deletion will be refused by deletion protection: the data stay, and a tool that prunes reports an error',
      ),
      detail('instead', 'keep it in the manifests'),
      kind === 'Namespace'
        ? toRelease(name, 'serviceaccount', fate.protectedBy, words)
        : toRelease(namespace, 'pvc', name, words),
    ],
  };
}
