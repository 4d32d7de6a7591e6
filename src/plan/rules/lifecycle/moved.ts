/** A StatefulSet goes from one Application or Kustomization to another, while it runs. */
import { deletionDetails } from './deletion';
import type { Applier } from '../../../manifest/applier';
import type { Sentence } from '../../../manifest/diagnostic';
import { kindAndName } from '../../../manifest/objects';
import { claimNames, podSpec } from '../../../manifest/workloads';
import { type Applied, identityOf, latestOf } from '../../apply/applied';
import type { Surroundings } from '../../changes/surroundings';
import { ordinalsOf } from '../../controller/run';
import { recipe } from '../../recipes/steps';
import type { Consequence, Detail } from '../../report';
import { ACTOR, titleOf } from '../../tools/names';
import { detail, listed, ordinalClaims, podNames, detailIf } from '../details';
import { ruleFor } from '../rule';

/** Whether another unit plans the object as one that exists (units/moves.ts). */
export const isHandedOver = ({ outcome, before }: Applied, { otherUnits }: Surroundings): boolean =>
  outcome === 'left' && (otherUnits.receiverOf(before!)?.received?.includes(identityOf(before!)) ?? false);

function stopPruning(applier: Applier | undefined): Sentence {
  if (applier === undefined) return 'turn pruning off for the old unit';
  return `write prune: false in ${titleOf(applier)}${applier.tool === 'Argo CD' ? ', under syncPolicy.automated' : ''}`;
}

function safeOrder(applier: Applier | undefined, receiver: string): Detail {
  const tool = applier === undefined ? 'the tool' : ACTOR[applier.tool];
  const last = applier?.isRemoved ? `remove ${titleOf(applier)}` : 'turn pruning on again';
  return recipe('instead', [
    { words: `in a merge of its own, ${stopPruning(applier)}, and wait until ${tool} has applied that` },
    {
      words: `merge the move${applier?.isRemoved ? ` without the removal of ${titleOf(applier)}` : ''}, and wait until ${receiver} has applied it`,
    },
    { words: `in a last merge, ${last}` },
  ]);
}

export const movedSet = ruleFor(['removed'], (change): Consequence | undefined => {
  const { applied, before, surroundings } = change;
  if (!isHandedOver(applied, surroundings)) return undefined;
  const { pruned, sync, otherUnits, results } = surroundings;
  const unit = otherUnits.receiverOf(applied.before!)!;
  const receiver = unit.after.applier === undefined ? (unit.name ?? 'another unit') : titleOf(unit.after.applier);
  const fate = pruned.deletionOf(applied) ?? sync.fateOf(applied)!;
  // Its Services, Secrets and PVCs can lack the mark that keeps the set.
  const atRisk = results.filter((each) => {
    const its = isHandedOver(each, surroundings) ? (pruned.deletionOf(each) ?? sync.fateOf(each)!) : undefined;
    return its !== undefined && (its.isDeleted || its.unless !== undefined);
  });
  const moves = detail('moves', `to ${receiver}`);
  if (atRisk.length === 0)
    return { rule: 'moved', headline: 'CHANGES', fails: false, details: [moves, detail('effect', 'it runs on')] };

  const isPruned = atRisk.includes(applied);
  const mounted = claimNames(podSpec(applied.before!.raw));
  const claims = [
    ...(isPruned && before.problem.whenDeletedDelete ? ordinalClaims(change, ordinalsOf(before)) : []),
    ...atRisk
      .map(latestOf)
      .flatMap(({ kind, name }) => (kind === 'PersistentVolumeClaim' && mounted.includes(name) ? name : [])),
  ];
  const pods = before.replicas === 0 ? '' : ` with ${listed(podNames(before))}, all at once`;
  const lost = isPruned
    ? `it is deleted${pods}`
    : `these are deleted: ${listed(atRisk.map(latestOf).map(kindAndName))}`;
  const effect = fate.isDeleted
    ? deletionDetails(fate, { suffix: `${pods}, and created again` })
    : [detail('effect', `if the old unit prunes before the new one applies, ${lost}`)];
  const fails = fate.isDeleted || claims.length > 0;
  return {
    rule: 'moved',
    headline: claims.length > 0 ? 'DATA LOSS' : fails ? 'BREAKS' : 'WARNING',
    fails,
    details: [
      ...effect,
      moves,
      ...detailIf(claims.length > 0, 'claims', `deleted too: ${listed(claims)}`),
      safeOrder(sync.appliers.before, receiver),
    ],
    internal: { summary: 'may be deleted during its move' },
  };
});
