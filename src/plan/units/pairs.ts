/** Pairs the units of both sides: first those with the same name, then those with the most objects in common. */
import { identityOf } from '../apply/applied';
import type { PlanUnit, UnitVersion } from './unit';
import { allObjects } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { readManifests } from '../../manifest/read';

/** Objects that are applied together, on one side. */
export interface UnitSide extends UnitVersion {
  /** Absent if there is only one unit. */
  readonly unit?: string;
}

export function pairedUnits(oldUnits: readonly UnitSide[], newUnits: readonly UnitSide[]): PlanUnit[] {
  const predecessors = new Map<UnitSide, UnitSide>();
  const unpaired = new Set(oldUnits);
  const pair = (before: UnitSide | undefined, after: UnitSide): void => {
    if (before === undefined || predecessors.has(after) || !unpaired.has(before)) return;
    predecessors.set(after, before);
    unpaired.delete(before);
  };
  const byName = new Map(oldUnits.map((before) => [before.unit, before]));
  for (const after of newUnits) pair(byName.get(after.unit), after);
  const withNewName = newUnits.filter((after) => !predecessors.has(after));
  for (const { before, after } of rankByOverlap([...unpaired], withNewName)) pair(before, after);
  return [
    ...newUnits.map((after) => ({ name: after.unit, before: predecessors.get(after) ?? readManifests([]), after })),
    ...[...unpaired].map((before) => ({ name: before.unit, before, after: readManifests([]) })),
  ];
}

interface Overlap {
  readonly before: UnitSide;
  readonly after: UnitSide;
  readonly sharedObjects: number;
}

const identities = perObject(({ manifests }: UnitSide): string[] => allObjects(manifests).map(identityOf));

/** The pairs of units with objects in common, those with the most first. */
function rankByOverlap(oldUnits: readonly UnitSide[], newUnits: readonly UnitSide[]): Overlap[] {
  const candidates = oldUnits.map((before) => ({ before, objects: new Set(identities(before)) }));
  const overlaps: Overlap[] = [];
  for (const after of newUnits) {
    for (const { before, objects } of candidates) {
      const sharedObjects = identities(after).filter((identity) => objects.has(identity)).length;
      if (sharedObjects > 0) overlaps.push({ before, after, sharedObjects });
    }
  }
  return overlaps.sort((a, b) => b.sharedObjects - a.sharedObjects);
}
