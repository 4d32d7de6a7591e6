/** The rest of the repository, as one unit sees it. */
import { identityOf } from './apply';
import type { Read } from './served';
import { type Repository, latestIn } from './tools';
import { namedBy } from './tools/names';
import { groupedBy } from '../manifest/grouped';
import type { WrittenObject } from '../manifest/objects';
import { once } from '../manifest/once';

export interface OtherUnits extends Repository {
  /** Their objects of one kind before the change, and after it. */
  readonly before: (kind: string) => readonly WrittenObject[];
  readonly after: (kind: string) => readonly WrittenObject[];
  /** Whether the objects of this HelmRelease, Kustomization, Application or ApplicationSet are in the plan. */
  readonly hasUnit: (applier: WrittenObject) => boolean;
}

interface Unit {
  readonly cluster?: string;
  readonly old: Read;
  readonly new: Read;
}

const isBeside = (one: Unit, other: Unit): boolean =>
  one !== other && (one.cluster === undefined || other.cluster === undefined || one.cluster === other.cluster);

const objectsOf = ({ manifests }: Read): WrittenObject[] => Object.values<readonly WrittenObject[]>(manifests).flat();

/** @param untouched finds the objects of the units that the change does not touch */
export function otherUnitsIn(
  units: readonly Unit[],
  untouched: (kind: string) => readonly WrittenObject[] = () => [],
): (unit: Unit) => OtherUnits {
  const latest = latestIn(units.map((unit) => ({ old: unit.old.applier, new: unit.new.applier })));
  const gainers = once(() =>
    groupedBy(
      units.flatMap((unit) => {
        const before = new Set(objectsOf(unit.old).map(identityOf));
        return objectsOf(unit.new)
          .map(identityOf)
          .filter((key) => !before.has(key))
          .map((key) => ({ key, unit }));
      }),
      ({ key }) => key,
    ),
  );
  const byKind = (side: 'old' | 'new'): ((unit: Unit, kind: string) => WrittenObject[]) => {
    const all = once(() =>
      groupedBy(
        units.flatMap((unit) => objectsOf(unit[side]).map((written) => ({ unit, written }))),
        ({ written }) => written.kind,
      ),
    );
    return (unit, kind) => [
      ...(all().get(kind) ?? []).filter((each) => isBeside(each.unit, unit)).map(({ written }) => written),
      ...untouched(kind),
    ];
  };
  const [before, after] = [byKind('old'), byKind('new')];
  const appliers = once(
    () =>
      new Set(
        units
          .flatMap(({ old: { applier } }) => [applier, applier?.parent])
          .flatMap((each) => (each === undefined ? [] : [namedBy(each.object)]))
          .map(({ kind, name }) => `${kind} ${name}`),
      ),
  );
  return (unit) => ({
    latest,
    isElsewhere: (written) =>
      gainers()
        .get(identityOf(written))
        ?.some((each) => isBeside(each.unit, unit)) ?? false,
    before: (kind) => before(unit, kind),
    after: (kind) => after(unit, kind),
    hasUnit: ({ kind, name }) => appliers().has(`${kind} ${name}`),
  });
}
