/** Data that their authors have declared disposable. Only the old version counts, so no change can excuse itself. */
import type { Surroundings } from './surroundings';
import { isDeclaredDisposable } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { claimNames, claimTemplates, podSpec } from '../../manifest/workloads';
import { RESOURCES } from '../../operators';
import { mayHoldData } from '../../operators/guesses';
import { ownerAmong } from '../../subject/database/parts';
import { hasNamespace, identityOf } from '../apply/applied';

/** Kinds that have data, or whose pods have. */
export const WITH_DATA = ['PersistentVolumeClaim', 'StatefulSet', ...new Set(RESOURCES.map(({ kind }) => kind))];

export const hasData = (object: WrittenObject): boolean =>
  ['StatefulSet', 'Deployment'].includes(object.kind)
    ? claimTemplates(object.raw).length + claimNames(podSpec(object.raw)).length > 0
    : WITH_DATA.includes(object.kind) || mayHoldData(object);

const ownerIn = perObject(({ before }: Surroundings) => ownerAmong(before.statefulSets));

/**
 * The Namespace of another unit may be in another cluster, as that of a second overlay is. So it counts only if it is
 * deleted, and no other unit has a namesake of the object.
 */
function namespaceOf(old: WrittenObject, { live, otherUnits }: Surroundings): WrittenObject | undefined {
  const namespace = live.before.find('Namespace', '', old.namespace);
  if (!isDeclaredDisposable(namespace?.raw) || (live.isInUnit(namespace!) && live.isInUnit(old))) return namespace;
  const namesakes = otherUnits.before(old.kind).filter((each) => each !== old && identityOf(each) === identityOf(old));
  return live.deletesNamespace(old.namespace) && namesakes.length === 0 ? namespace : undefined;
}

/** By its own annotation, or by that of its database, its Namespace or the applier that has applied it. */
export function isDisposable(old: WrittenObject, surroundings: Surroundings): boolean {
  const { live, sync, otherUnits } = surroundings;
  if (isDeclaredDisposable(old.raw)) return true;
  if (!hasNamespace(old.kind)) return false;
  return [
    namespaceOf(old, surroundings)?.raw,
    live.isInUnit(old) && !otherUnits.isReceived(old) ? sync.appliers.before?.object : undefined,
    ownerIn(surroundings)(old)?.raw,
  ].some(isDeclaredDisposable);
}
