/** Pairs the units of both sides: first those with the same name, then those with the most objects in common. */
import type { PlanInput, PlanUnit } from '.';
import { identityOf } from './apply';
import type { WrittenObject } from '../manifest/objects';
import { readManifests } from '../manifest/read';

/** Objects that are applied together, on one side. */
export interface UnitSide extends PlanInput {
  /** Absent if there is only one unit. */
  readonly unit?: string;
}

export function pairedUnits(old: readonly UnitSide[], written: readonly UnitSide[]): PlanUnit[] {
  const pairs = new Map<UnitSide, UnitSide>();
  const paired = new Set<UnitSide>();
  const pair = (before: UnitSide, after: UnitSide): void => {
    if (pairs.has(after) || paired.has(before)) return;
    pairs.set(after, before);
    paired.add(before);
  };
  const byName = new Map(old.map((before) => [before.unit, before]));
  for (const after of written) if (byName.has(after.unit)) pair(byName.get(after.unit)!, after);
  const renamed = old
    .filter((before) => !paired.has(before))
    .map((before) => ({ before, objects: new Set(objectsOf(before)) }));
  written
    .filter((after) => !pairs.has(after) && renamed.length > 0)
    .flatMap((after) => {
      const own = objectsOf(after);
      return renamed.map(({ before, objects }) => ({
        before,
        after,
        shared: own.filter((each) => objects.has(each)).length,
      }));
    })
    .filter((each) => each.shared > 0)
    .sort((a, b) => b.shared - a.shared)
    .forEach(({ before, after }) => pair(before, after));
  const gone = old.filter((before) => !paired.has(before));
  return [
    ...written.map((after) => ({ ...named(after), old: pairs.get(after) ?? readManifests([]), new: after })),
    ...gone.map((before) => ({ ...named(before), old: before, new: readManifests([]) })),
  ];
}

const named = ({ unit }: UnitSide): Pick<PlanUnit, 'name'> => (unit === undefined ? {} : { name: unit });

const objectsOf = ({ manifests }: UnitSide): string[] =>
  Object.values<readonly WrittenObject[]>(manifests).flat().map(identityOf);
