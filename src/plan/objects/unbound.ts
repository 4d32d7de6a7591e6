/** New claims that never get a volume. */
import type { ObjectChange } from './context';
import { classNameOf } from '../../manifest/claim-class';
import type { WrittenObject } from '../../manifest/objects';
import { isKind } from '../../manifest/registered';
import { object, text, texts } from '../../manifest/values';
import { detail } from '../consequences/rule';
import { named } from '../neighbours';
import type { Consequence } from '../report';
import { sizeOf, volumeOf } from '../storage/volumes';

export function unbound(change: ObjectChange): Consequence | undefined {
  const { new: claim, outcome } = change.applied;
  if (outcome !== 'created' || claim === undefined || !isKind(claim, 'PersistentVolumeClaim')) return undefined;
  const why = whyPending(claim, change);
  return why === undefined
    ? undefined
    : {
        rule: 'stuck',
        headline: 'STUCK',
        fails: true,
        details: [detail('stuck', `${claim.name} gets no volume: ${why}`)],
      };
}

function whyPending(
  claim: WrittenObject,
  { storage, surroundings: { results, pruned } }: ObjectChange,
): string | undefined {
  const volume = volumeOf(claim, storage.after);
  if (volume !== undefined) {
    return text(object(claim.raw, 'spec'), 'volumeName') === '' ? undefined : misfit(claim, volume);
  }
  const volumeName = text(object(claim.raw, 'spec'), 'volumeName');
  const [kind, name] =
    volumeName === '' ? ['StorageClass', classNameOf(claim.raw) ?? ''] : ['PersistentVolume', volumeName];
  const needed = named(results, kind, '', name);
  return needed !== undefined && pruned.isPruned(needed) ? `${kind} ${name} is pruned` : undefined;
}

/** persistentvolume/pv_controller.go:checkVolumeSatisfyClaim, which a volume that is reserved for the claim skips. */
function misfit(claim: WrittenObject, { name, raw }: WrittenObject): string | undefined {
  const [asked, has] = [claim.raw, raw].map((each) => object(each, 'spec'));
  if (has.claimRef !== undefined) return undefined;
  const [wanted, given] = [classNameOf(claim.raw), text(has, 'storageClassName')];
  const modes = texts(asked, 'accessModes').filter((mode) => !texts(has, 'accessModes').includes(mode));
  if (sizeOf(has) < sizeOf(asked)) return `volume ${name} is smaller than it asks for`;
  // A claim without a class gets the default one, which the manifests do not show.
  if (wanted !== undefined && wanted !== given) {
    return `volume ${name} has storageClassName "${given}", not "${wanted}"`;
  }
  return modes.length === 0 ? undefined : `volume ${name} is not ${modes.join(' or ')}`;
}
