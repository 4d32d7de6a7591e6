/** Whether the effects of an object's change are known. */
import { same } from '../../manifest/compare';
import { isModelled } from '../apply';
import { type Applied, latestOf } from '../apply/applied';
import { changesOnlyDescription } from '../changes/descriptive-metadata';
import { isDefinition } from '../rules/lifecycle/contents';
import type { ObjectChange } from '../changes/object-change';
import { unknownFields } from '../rules/operators/changed';
import { perObject } from '../../manifest/per-object';
import { isKind } from '../../manifest/registered';
import { resourceOf, settingsOf } from '../../operators';
import { findResult } from '../apply/neighbours';
import { isPartOf } from '../../subject/database/parts';
import { type WrittenObject } from '../../manifest/objects';
import { guardPoliciesIn, isMarker } from '../../manifest/guards/recognize';

export function isChecked(change: ObjectChange): boolean {
  const { applied, surroundings } = change;
  const latest = latestOf(applied);
  if (applied.pins !== undefined) return applied.pins.isKnown;
  if (applied.outcome === 'unchanged' || isPolicyOfClients(latest, surroundings.results)) return true;
  if (isMarker(latest) || guardPoliciesIn(surroundings.after.others).has(latest)) return true;
  if (applied.outcome === 'configured' && settingsOf(latest)) return unknownFields(change)?.length === 0;
  if (isModelled(latest)) return !hasUnknownReader(applied, surroundings.results);
  if (applied.outcome === 'left' && isDefinition(latest)) return true;
  // The rows are about changes and deletions. An operator's demands on a new object are not among them.
  if (resourceOf(latest) !== undefined) return applied.outcome === 'left' || unknownFields(change)?.length === 0;
  return changesOnlyDescription(applied, surroundings.results);
}

/** The NetworkPolicy for `clients` of a StatefulWorkload. It admits pods to one set, as the rules of connections judge. */
function isPolicyOfClients(object: WrittenObject, results: readonly Applied[]): boolean {
  if (object.kind !== 'NetworkPolicy' || !object.name.endsWith('-clients')) return false;
  const set = findResult(results, 'StatefulSet', object.namespace, object.name.replace(/-clients$/, ''));
  return set !== undefined && isPartOf(latestOf(set), object);
}

/** Whether the data of a ConfigMap change that no other object of the unit names: operators read such settings. */
function hasUnknownReader({ before, after, outcome }: Applied, results: readonly Applied[]): boolean {
  if (outcome !== 'configured' || !isKind(after!, 'ConfigMap') || same(before!.raw.data, after!.raw.data)) {
    return false;
  }
  return !wordsInSpecs(results).has(after!.name);
}

/** The texts in the `spec` of the objects. Definitions are long, and name no ConfigMap. */
const wordsInSpecs = perObject(
  (results: readonly Applied[]): ReadonlySet<string> =>
    new Set(
      results
        .map(latestOf)
        .filter((object) => !isDefinition(object))
        .flatMap(({ raw }) => JSON.stringify(raw.spec ?? null).match(/[a-z\d][a-z\d.-]*/g) ?? []),
    ),
);
