/** Whether the effects of an object's change are known. */
import { type Applied, isModelled } from './apply';
import { changesOnlyDescription } from './metadata';
import { latestOf } from './neighbours';
import { perObject } from '../manifest/per-object';
import { isKind } from '../manifest/registered';
import { same } from '../manifest/values';
import { resourceOf, settingsOf } from '../operators';
import { isDefinition } from './objects/contents';
import type { ObjectChange } from './objects/context';
import { unknownFields } from './operators/changed';

export function isChecked(change: ObjectChange): boolean {
  const { applied, surroundings } = change;
  const latest = latestOf(applied);
  if (applied.pins !== undefined) return applied.pins.isKnown;
  if (applied.outcome === 'unchanged') return true;
  if (applied.outcome === 'configured' && settingsOf(latest)) return unknownFields(change)?.length === 0;
  if (isModelled(latest)) return !hasUnknownReader(applied, surroundings.results);
  if (applied.outcome === 'left' && isDefinition(latest)) return true;
  // The rows are about changes and deletions. What an operator demands of a new object is not among them.
  if (resourceOf(latest) !== undefined) return applied.outcome === 'left' || unknownFields(change)?.length === 0;
  return changesOnlyDescription(applied, surroundings.results);
}

/** Whether the data of a ConfigMap change that no other object of the unit names: operators read such settings. */
function hasUnknownReader({ old, new: written, outcome }: Applied, results: readonly Applied[]): boolean {
  if (outcome !== 'configured' || !isKind(written!, 'ConfigMap') || same(old!.raw.data, written!.raw.data)) {
    return false;
  }
  return !namesIn(results).has(written!.name);
}

/** The texts in the `spec` of the objects. Definitions are long, and name no ConfigMap. */
const namesIn = perObject(
  (results: readonly Applied[]): ReadonlySet<string> =>
    new Set(
      results
        .map(latestOf)
        .filter((each) => !isDefinition(each))
        .flatMap(({ raw }) => JSON.stringify(raw.spec ?? null).match(/[a-z\d][a-z\d.-]*/g) ?? []),
    ),
);
