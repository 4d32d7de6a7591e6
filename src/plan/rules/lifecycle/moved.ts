/** A StatefulSet or a PVC goes from one Application or Kustomization to another, while it runs. */
import { deletionDetails } from './deletion';
import type { Applier } from '../../../manifest/applier';
import type { Sentence } from '../../../manifest/diagnostic';
import { kindAndName, type WrittenObject } from '../../../manifest/objects';
import { perObject } from '../../../manifest/per-object';
import { claimNames, podSpec } from '../../../manifest/workloads';
import { type Applied, identityOf, latestOf } from '../../apply/applied';
import { hasData } from '../../changes/disposable';
import type { Surroundings } from '../../changes/surroundings';
import { ordinalsOf } from '../../controller/run';
import { recipe } from '../../recipes/steps';
import type { Consequence, Detail } from '../../report';
import { fateOf } from '../../tools/fate';
import { ACTOR, titleOf } from '../../tools/names';
import { detail, listed, ordinalClaims, podNames, detailIf, breaks, warning } from '../details';
import type { Change } from '../rule';

/** Whether another unit plans the object as one that exists (units/moves.ts). */
export const isHandedOver = ({ outcome, before }: Applied, { otherUnits }: Surroundings): boolean =>
  outcome === 'left' && (otherUnits.receiverOf(before!)?.received?.has(identityOf(before!)) ?? false);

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

/** The old settings count too: the unit can sync before its own new settings are applied. */
function mayBePruned(applied: Applied, { pruned, sync }: Surroundings): boolean {
  const fate = pruned.deletionOf(applied) ?? sync.fateOf(applied)!;
  return (
    fate.isDeleted ||
    fate.unless !== undefined ||
    fateOf(applied.before!.raw, sync.appliers.before, undefined).isDeleted
  );
}

const movesIn = perObject((surroundings: Surroundings) => {
  const all = surroundings.results.filter((each) => isHandedOver(each, surroundings));
  const workloads = all.map(latestOf).filter(({ kind }) => ['StatefulSet', 'Deployment'].includes(kind));
  return {
    atRisk: all.filter((each) => mayBePruned(each, surroundings)).map(latestOf),
    mounted: new Set(workloads.flatMap(({ raw }) => claimNames(podSpec(raw)))),
  };
});

const isClaim = ({ kind }: WrittenObject): boolean => kind === 'PersistentVolumeClaim';

/** The row of a workload with data speaks for all objects that move with it. */
function hasRow(object: WrittenObject, surroundings: Surroundings): boolean {
  if (isClaim(object)) return !movesIn(surroundings).mounted.has(object.name);
  return object.kind === 'StatefulSet' || (object.kind === 'Deployment' && hasData(object));
}

/** The PVCs that are deleted if the old unit prunes first. */
function claimsAtRisk(change: Change, atRisk: readonly WrittenObject[]): string[] {
  const object = change.applied.before!;
  const own = isClaim(object) ? [object.name] : claimNames(podSpec(object.raw));
  const goWithSet = change.kind === 'removed' && atRisk.includes(object) && change.before.problem.whenDeletedDelete;
  return [
    ...(goWithSet ? ordinalClaims(change, ordinalsOf(change.before)) : []),
    ...atRisk.filter((each) => isClaim(each) && own.includes(each.name)).map(({ name }) => name),
  ];
}

/** All consequences for an object that `isHandedOver`. The new unit has those of its edits. */
export function movedObject(change: Change): Consequence[] {
  const { applied, surroundings } = change;
  const object = applied.before!;
  if (!hasRow(object, surroundings)) return [];
  const { pruned, sync, otherUnits } = surroundings;
  const unit = otherUnits.receiverOf(object)!;
  const receiver = unit.after.applier === undefined ? (unit.name ?? 'another unit') : titleOf(unit.after.applier);
  const moves = detail('moves', `to ${receiver}`);
  const { atRisk } = movesIn(surroundings);
  if (atRisk.length === 0)
    return [
      { rule: 'moved', headline: 'CHANGES', fails: false, details: [moves, detail('effect', 'nothing is deleted')] },
    ];

  const deletion = pruned.deletionOf(applied);
  const claims = claimsAtRisk(change, atRisk);
  const pods =
    change.kind === 'removed' && change.before.replicas > 0
      ? ` with ${listed(podNames(change.before))}, all at once`
      : '';
  // Its Services, Secrets and PVCs can lack the mark that keeps it.
  const lost = atRisk.includes(object)
    ? `it is deleted${pods}`
    : `these are deleted: ${listed(atRisk.map(kindAndName))}`;
  const effect = deletion
    ? deletionDetails(deletion, { suffix: `${pods}, and created again` })
    : [detail('effect', `if the old unit prunes before the new one applies, ${lost}`)];
  const details = [
    ...effect,
    moves,
    ...detailIf(claims.length > 0, 'claims', `deleted with their data: ${listed(claims)}`),
    safeOrder(sync.appliers.before, receiver),
  ];
  const consequence = {
    ...(deletion ? breaks : warning)('moved', details),
    internal: { summary: 'may be deleted during its move' },
  };
  return [claims.length > 0 ? { ...consequence, headline: 'DATA LOSS', fails: true } : consequence];
}
