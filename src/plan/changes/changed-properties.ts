/** The properties of a `StatefulDatabase` in which two versions differ. */
import type { SetChange } from './set-change';
import { unique } from '../../manifest/grouped';
import { perObject } from '../../manifest/per-object';
import { CALLED, itemsIn, type Properties, propertyName } from '../../manifest/properties';
import { databaseOf } from '../../subject/database';
import { propertiesOf } from '../../subject/database/properties';
import { hiddenText, withoutChecksums } from '../../manifest/secrets/public-values';

export interface ChangedProperty {
  /** The first part of its path, such as `backups`. */
  readonly name: string;
  /** Such as `backups.retention: 14 days -> 7 days`. */
  readonly words: string;
}

/** Empty unless the manifests of both versions carry their properties. */
export const changedProperties = perObject((change: SetChange): ChangedProperty[] => {
  if (change.kind === 'absent' || change.kind === 'created' || change.kind === 'removed') return [];
  // After a refusal, the set that runs still has the old annotations.
  const requested = change.kind === 'refused' ? change.afterSteps?.after : change.after;
  const before = propertiesOf(change.before, change.surroundings.before);
  const after = requested && propertiesOf(requested, change.surroundings.after);
  return before && after ? compareProperties(withoutFilled(before, after), withoutFilled(after, before)) : [];
});

/** Leaves out each empty struct that has fields in the other version, so that those are named. */
function withoutFilled(own: Properties, other: Properties): Properties {
  const isFilled = (path: string): boolean => [...other.keys()].some((key) => key.startsWith(`${path}.`));
  return new Map([...own].filter(([path, value]) => value !== '{}' || !isFilled(path)));
}

function compareProperties(before: Properties, after: Properties): ChangedProperty[] {
  const changed = unique([...after.keys(), ...before.keys()]).filter(
    (path) => !isSameValue(before.get(path), after.get(path)),
  );
  const isWhole = (path: string): boolean => before.has(path) !== after.has(path);
  const isInWhole = (path: string): boolean =>
    [...path.matchAll(/\./g)].some(({ index }) => isWhole(path.slice(0, index)));
  return changed
    .filter((path) => !isInWhole(path))
    .map((path) => ({ name: propertyName(path), words: describe(path, before.get(path), after.get(path)) }));
}

/** One release may show a value, or an item of a list, that another release hides. */
function isSameValue(before: string | undefined, after: string | undefined): boolean {
  if (before === undefined || after === undefined) return false;
  const [old, next] = [before, after].map((value) => itemsIn(value) ?? [value]);
  const isSameItem = (item: string, other: string): boolean =>
    item === other || hiddenText(item) === other || item === hiddenText(other);
  return old.length === next.length && old.every((item, index) => isSameItem(item, next[index]));
}

function describe(path: string, before: string | undefined, after: string | undefined): string {
  if (before === CALLED || after === CALLED) return `${path}() ${after === CALLED ? 'added' : 'removed'}`;
  const [old, next] = [before, after].map((value) => itemsIn(value ?? '[]'));
  const edits = old && next ? [...onlyIn(next, old, '+'), ...onlyIn(old, next, '-')] : [];
  const unset = path.endsWith('.passwordVersion') ? '1' : 'not set';
  // More people read a plan than the program, and a checksum narrows down a short password.
  return withoutChecksums(`${path}: ${edits.join(' ') || `${before ?? unset} -> ${after ?? unset}`}`);
}

const onlyIn = (items: readonly string[], others: readonly string[], sign: string): string[] =>
  items.filter((item) => !others.includes(item)).map((item) => `${sign} ${item}`);

/** Properties whose values go to the servers or their pods as they are, so that the library cannot vouch for them. */
const PASSED_ON = [
  'configuration',
  'configurationLines',
  'image',
  'parameters',
  'patch',
  'securityContext',
  'workload',
];

/** The names of such properties that the change sets, changes or removes. */
export function changedFreely(change: SetChange): string[] {
  const names =
    change.kind === 'created'
      ? [...(databaseOf(change)?.properties?.keys() ?? [])].map(propertyName)
      : changedProperties(change).map(({ name }) => name);
  return PASSED_ON.filter((name) => names.includes(name));
}
