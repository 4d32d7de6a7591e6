/** Objects that a tool applies in another way than `kubectl apply` (tools/table.ts). */
import type { ObjectChange } from '../../changes/object-change';
import type { WrittenObject } from '../../../manifest/objects';
import { isKind } from '../../../manifest/registered';
import { isWorkload } from '../../../manifest/workloads';
import { resourceOf } from '../../../operators';
import { againstRecreation, creationText, recreationText } from './deletion';
import { errorDetails, isForced } from './refusal';
import { findResult } from '../../apply/neighbours';
import { ownedBy } from '../operators/owned';
import type { Consequence } from '../../report';
import { detail, detailIf } from '../details';
import { isDeletedWithClaim, volumeOf } from '../../storage/volumes';

const isClaim = (object: WrittenObject): boolean => isKind(object, 'PersistentVolumeClaim');

/** The effect on data, if an object is deleted and created again. Undefined if it has no data, or finds them again. */
function harmTo({ applied, storage, surroundings }: ObjectChange): { text: string; loses: boolean } | undefined {
  const { before } = storage;
  const { sync } = surroundings;
  const manifest = (applied.before ?? applied.after)!;
  if (!isClaim(manifest)) {
    const { loss, released = [] } = ownedBy(manifest, before.storageClasses) ?? {};
    if (loss !== undefined) return { text: `${manifest.name} comes back empty: ${loss}`, loses: true };
    return released.length === 0 ? undefined : { text: 'its new PVCs do not get the old volumes', loses: false };
  }
  if (isDeletedWithClaim(manifest, before)) {
    return { text: `${manifest.name} is deleted with its data, and comes back empty`, loses: true };
  }
  // A volume that is created again as well is not reserved for the old claim.
  const volume = findResult(sync.results, 'PersistentVolume', '', volumeOf(manifest, before)?.name ?? '');
  if (volume && sync.recreationOf(volume)) return undefined;
  return { text: `the new PVC ${manifest.name} does not get the old volume`, loses: false };
}

/** The object is deleted and created again. */
export function recreatedObject(change: ObjectChange): Consequence | undefined {
  const { applied } = change;
  const { sync } = change.surroundings;
  const { after, outcome } = applied;
  if (after === undefined) return undefined;
  const hasData = isClaim(after) || resourceOf(after) !== undefined;
  if (outcome !== 'refused' && !hasData && !isWorkload(after)) return undefined;
  const recreation = sync.recreationOf(applied);
  if (recreation === undefined) return undefined;
  // A Job that is a hook runs in every sync.
  if (recreation.kind === 'forced' && outcome === 'unchanged' && !hasData) return undefined;
  const harm = harmTo(change);
  const cause = detail('sync', recreationText(recreation, `deletes it, and ${creationText(applied)}`));
  // Otherwise the refusal has a row of its own.
  const errors = isForced(change) ? errorDetails(applied.errors) : [];
  if (harm === undefined) {
    const restarts = ['Deployment', 'DaemonSet'].some((kind) => isKind(after, kind));
    const details = [cause, ...detailIf(restarts, 'restarts', 'its pods, all at once')];
    return { rule: 'recreated', headline: restarts ? 'ROLLS' : 'CHANGES', fails: false, details };
  }
  return {
    rule: 'recreated',
    headline: harm.loses ? 'DATA LOSS' : 'BREAKS',
    fails: true,
    details: [...errors, cause, detail('data', harm.text), ...againstRecreation(recreation, after)],
  };
}
