/** Objects that a tool applies in another way than `kubectl apply` (tools/table.ts). */
import type { ObjectChange } from './context';
import type { WrittenObject } from '../../manifest/objects';
import { isKind } from '../../manifest/registered';
import { HELM_HOOK } from '../../manifest/sync-step';
import { object, text } from '../../manifest/values';
import { resourceOf } from '../../operators';
import { again, againstRecreation, recreationText } from '../consequences/deletion';
import { errorDetails } from '../consequences/refusal';
import { detail, detailIf } from '../consequences/rule';
import { notSent } from '../consequences/sync';
import { named } from '../neighbours';
import { ownedBy } from '../operators/owned';
import type { Consequence } from '../report';
import { isDeletedWithClaim, volumeOf } from '../storage/volumes';
import { isWorkload } from '../storage/workloads';

const isClaim = (written: WrittenObject): boolean => isKind(written, 'PersistentVolumeClaim');

/** The effect on data, if an object is deleted and created again. Undefined if it has no data, or finds them again. */
function harmTo({
  applied,
  storage: { before },
  surroundings: { sync },
}: ObjectChange): { readonly text: string; readonly loses: boolean } | undefined {
  const old = (applied.old ?? applied.new)!;
  if (!isClaim(old)) {
    const { loss, released = [] } = ownedBy(old, before.storageClasses) ?? {};
    if (loss !== undefined) return { text: `${old.name} comes back empty: ${loss}`, loses: true };
    return released.length === 0 ? undefined : { text: 'its new claims do not get the old volumes', loses: false };
  }
  if (isDeletedWithClaim(old, before, before.storageClasses)) {
    return { text: `${old.name} is deleted with its data, and comes back empty`, loses: true };
  }
  // A volume that is created again as well is not reserved for the old claim.
  const volume = named(sync.results, 'PersistentVolume', '', volumeOf(old, before)?.name ?? '');
  return volume && sync.recreationOf(volume)
    ? undefined
    : { text: `the new claim ${old.name} does not get the old volume`, loses: false };
}

/** The object is deleted and created again. */
export function recreated(change: ObjectChange): Consequence | undefined {
  const {
    applied,
    surroundings: { sync },
  } = change;
  const { new: written, outcome } = applied;
  if (written === undefined) return undefined;
  const hasData = isClaim(written) || resourceOf(written) !== undefined;
  if (outcome !== 'refused' && !hasData && !isWorkload(written)) return undefined;
  const recreation = sync.recreationOf(applied);
  if (recreation === undefined) return undefined;
  // A Job that is a hook runs in every sync.
  if (recreation.kind === 'forced' && outcome === 'unchanged' && !hasData) return undefined;
  const harm = harmTo(change);
  const cause = detail('sync', recreationText(recreation, `deletes it, and ${again(applied)}`));
  // Otherwise the refusal has a row of its own.
  const errors = isForced(change) ? errorDetails(applied.errors) : [];
  if (harm === undefined) {
    const restarts = ['Deployment', 'DaemonSet'].some((kind) => isKind(written, kind));
    const details = [cause, ...detailIf(restarts, 'restarts', 'its pods, all at once')];
    return { rule: 'recreated', headline: restarts ? 'ROLLS' : 'CHANGES', fails: false, details };
  }
  return {
    rule: 'recreated',
    headline: harm.loses ? 'DATA LOSS' : 'BREAKS',
    fails: true,
    details: [...errors, cause, detail('data', harm.text), ...againstRecreation(recreation, written)],
  };
}

/** Whether the tool gets past the refusal by creating the object again, without a failure. */
export const isForced = ({ applied, surroundings: { sync } }: ObjectChange): boolean =>
  applied.changesImmutable === true && sync.recreationOf(applied)?.kind === 'forced';

export function notApplied({ applied, surroundings: { sync } }: ObjectChange): Consequence | undefined {
  const found = notSent(applied, sync);
  if (found?.fails !== false || isClaim(applied.new!)) return found;
  // Nobody expects an upgrade to run the hooks of other events.
  return text(object(object(applied.new!.raw, 'metadata'), 'annotations'), HELM_HOOK) === '' ? found : undefined;
}

/** A replacement sends the claim without the name of its volume, which cannot be removed. */
export function replacedClaim({ applied, surroundings: { sync } }: ObjectChange): Consequence | undefined {
  const { new: claim, outcome } = applied;
  if (outcome !== 'configured' || !isClaim(claim!) || sync.recreationOf(applied) !== undefined) return undefined;
  const mark = sync.replacementOf(applied);
  if (mark === undefined || text(object(claim!.raw, 'spec'), 'volumeName') !== '') return undefined;
  const refusal = 'which the API server refuses once it is bound: spec is immutable';
  return {
    rule: 'rejected',
    headline: 'REJECTED',
    fails: true,
    details: [
      detail('sync', `${mark.actor} replaces the claim (${mark.reason}), ${refusal}`),
      detail('instead', `remove ${mark.reason}`),
    ],
  };
}
