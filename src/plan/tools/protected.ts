/** Deletion protection turns a tool's deletion of a PVC or a Namespace into a refusal. */
import type { Sync } from '.';
import type { Fate } from './fate';
import { bindsProtection, isReleased, listsClaim, markersIn } from '../../manifest/guards/recognize';
import type { WrittenObject } from '../../manifest/objects';
import { once } from '../../manifest/once';
import { perObject } from '../../manifest/per-object';
import { isKind } from '../../manifest/registered';
import { type Applied, latestOf } from '../apply/applied';

/**
 * Only the protection of this unit counts, and only if it holds both before and after the change. Any other deletion is
 * still reported as a loss.
 */
export function withDeletionProtection(sync: Sync, hasGuardPolicies: boolean): Sync {
  const versions = once(() => {
    const lasting = sync.results.filter((applied) => applied.before && !sync.fateOf(applied)?.isDeleted);
    return [lasting.map(({ before }) => before!), lasting.map(latestOf)];
  });

  function markerFor(object: WrittenObject): WrittenObject | undefined {
    const isClaim = isKind(object, 'PersistentVolumeClaim');
    if (isClaim ? isReleased(object) : !isKind(object, 'Namespace')) return undefined;
    const [before, after] = versions().map((objects) =>
      markersIn(objects)
        .get(isClaim ? object.namespace : object.name)
        ?.find(
          (marker) =>
            (!isClaim || listsClaim(marker, object.name)) && (hasGuardPolicies || bindsProtection(objects, marker)),
        ),
    );
    return before && after;
  }

  return {
    ...sync,
    fateOf: perObject((applied: Applied): Fate | undefined => {
      const fate = sync.fateOf(applied);
      const marker = fate?.isDeleted ? markerFor(applied.before!) : undefined;
      return marker ? { isDeleted: false, because: 'it has deletion protection', protectedBy: marker.name } : fate;
    }),
  };
}
