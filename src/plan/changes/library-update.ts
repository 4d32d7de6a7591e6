/** Recognizes an update of this library. Manifests name no release, which would change them all each time. */
import { changedProperties } from './changed-properties';
import type { SetChange } from './set-change';
import { perObject } from '../../manifest/per-object';
import { originOf } from '../../manifest/scripts';
import { databaseOf } from '../../subject/database';
import { isPartOf } from '../../subject/database/parts';
import { isPatched } from '../../subject/database/patched';
import { valuesOf } from '../../subject/names/configs';
import type { Applied } from '../apply/applied';

/** True if equal properties give other scripts, or if the old release did not state its properties. */
export const updatesLibrary = perObject((change: SetChange): boolean => {
  if (change.kind !== 'updated' && change.kind !== 'unchanged') return false;
  const { applied, manifest, surroundings } = change;
  const before = databaseOf(change.before);
  if (before === undefined || databaseOf(change)?.properties === undefined) return false;
  if (before.properties === undefined) return true;
  if (changedProperties(change).length > 0) return false;
  if (isPatched(applied.before!, surroundings.before) || isPatched(applied.after!, surroundings.after)) return false;
  return surroundings.results
    .filter(({ outcome }) => outcome === 'configured')
    .some(
      (result) =>
        result.after?.namespace === manifest.namespace && isPartOf(manifest, result.after) && changesScript(result),
    );
});

function changesScript({ before, after }: Applied): boolean {
  if (before?.kind !== 'ConfigMap' || after === undefined) return false;
  const texts = valuesOf(after);
  return [...valuesOf(before)].some(([key, text = '']) => originOf(text) && (texts.get(key) ?? text) !== text);
}
