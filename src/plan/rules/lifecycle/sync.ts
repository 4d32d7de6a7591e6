/** Changes that a tool applies in another way than `kubectl apply`, or not at all (tools/table.ts). */
import { againstRecreation, creationText, recreationText } from './deletion';
import { type Rule, ruleFor } from '../rule';
import { annotationOf } from '../../../manifest/metadata';
import { isKind } from '../../../manifest/registered';
import { HELM_HOOK } from '../../../manifest/sync-step';
import { type Applied, isSet, latestOf } from '../../apply/applied';
import { templateChanges } from '../../changes/claim-templates';
import type { Consequence } from '../../report';
import { claimsStay, detail, listed, ordinalClaims, rejected } from '../details';
import { ordinalsOf } from '../../controller/run';
import type { Sync } from '../../tools';

export const recreatedSet = ruleFor(['updated', 'refused', 'unchanged'], (change) => {
  const { applied, before, manifest } = change;
  const { sync } = change.surroundings;
  const recreation = sync.recreationOf(applied);
  if (recreation === undefined || (change.kind === 'updated' && change.isRemade)) return undefined;
  const claims = ordinalClaims(change, ordinalsOf(before));
  const loses = before.problem.whenDeletedDelete && claims.length > 0;
  const after = change.kind === 'refused' ? (change.afterSteps?.after ?? before) : change.after;
  const size = templateChanges(before, after).larger.length > 0 ? ' at the old size' : '';
  return {
    rule: 'recreated',
    headline: loses ? 'DATA LOSS' : 'BREAKS',
    fails: true,
    details: [
      detail(
        'sync',
        recreationText(recreation, `deletes the StatefulSet with all its pods at once, and ${creationText(applied)}`),
      ),
      ...(loses
        ? [detail('claims', `deleted with it (whenDeleted: Delete): ${listed(claims)}`)]
        : claimsStay(claims, { suffix: size })),
      ...againstRecreation(recreation, manifest),
    ],
  };
});

/** The tool leaves an object of any kind as it is. */
function notSent(applied: Applied, sync: Sync): Consequence | undefined {
  const conflict = sync.conflictOf(applied);
  if (conflict !== undefined) {
    const details = [detail('sync', `${conflict.rest} (${conflict.reason})`), detail('instead', conflict.advice!)];
    return rejected(details);
  }
  const mark = sync.skipOf(applied);
  return (
    mark && {
      rule: 'waiting',
      headline: 'WAITS',
      fails: false,
      details: [detail('sync', `${mark.actor} does not apply the change (${mark.reason})`)],
    }
  );
}

export const notApplied: Rule = ({ kind, applied, surroundings }) => {
  if (kind === 'created' || kind === 'removed' || kind === 'absent') return undefined;
  const consequence = notSent(applied, surroundings.sync);
  const manifest = latestOf(applied);
  const hasData = isSet(applied) || isKind(manifest, 'PersistentVolumeClaim');
  if (consequence === undefined || consequence.fails || hasData) return consequence;
  // Nobody expects an upgrade to run the hooks of other events.
  return annotationOf(manifest.raw, HELM_HOOK) ? undefined : consequence;
};
