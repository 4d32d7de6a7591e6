/** The units of one version of a repository. Each is read when it is asked for, and only once. */
import type { Chosen } from './chosen';
import { findUnits, type Units } from './find-units';
import { inputsIn } from './inputs';
import { type Layout, layoutOf, unitAt } from './layout';
import { isBelow } from './paths';
import { plainUnits } from './plain';
import { manifestsAt, readUnit } from './read-unit';
import { type Reader, readerOf, type RepositoryAccess } from './reader';
import { namedAsTests, testDataIn } from './test-data';
import {
  isPointer,
  type Plain,
  type ReadUnit,
  type Refusal,
  type Target,
  type Unit,
  type UnitResult,
  type Variables,
} from './unit';
import { groupedByAll } from '../../manifest/grouped';
import type { WrittenObject } from '../../manifest/objects';
import { once } from '../../manifest/once';
import { perObject } from '../../manifest/per-object';
import type { ManifestFile } from '../../manifest/read';
import { unknownTarget, withMissingFolder } from '../gitops/context';
import { declaredTargets, mayDeclare, targetsOf } from '../gitops/declarations';
import { variablesFrom } from '../gitops/flux-kustomization';
import { isHelmRelease, releaseTarget } from '../gitops/helm-release';
import { type Lookup, lookupIn } from '../gitops/lookup';
import { mentionedIn } from '../helmfile/find';
import { findSubstitutionError } from '../gitops/substitution-error';

export interface RepositoryUnits extends Pick<Units, 'rendered' | 'pointed'> {
  readonly reader: Reader;
  readonly layout: Layout;
  /** Manifests that nothing refers to, grouped. */
  readonly plain: readonly Plain[];
  /** Helmfiles, and the units whose content is elsewhere or unknown. */
  readonly elsewhere: readonly Unit[];
  /** All of these. */
  readonly all: readonly Unit[];
  /** The files of `plain`, with those beside them that are no manifests. */
  readonly rest: readonly string[];
  /** Files that nothing applies. */
  readonly unreferenced: readonly string[];
  readonly testData: readonly string[];
  readonly inputsOf: (unit: Unit) => readonly string[];
  /** @param isAsked whether it is read also if its files cannot hold a StatefulSet */
  readonly read: (unit: Unit, isAsked?: boolean) => UnitResult;
  /** The variables that it gets from `substituteFrom`. */
  readonly variablesOf: (unit: Unit) => Variables;
  /** The error with which Flux fails to fill in its variables. Reads the unit. */
  readonly substitutionErrorOf: (unit: Unit) => Refusal | undefined;
  /** The releases of a unit, and the other units that only its objects show. Reads the unit. */
  readonly childrenOf: (unit: Unit) => readonly Unit[];
}

/** @param chosen the folders of `--unit` */
export function repositoryUnits(
  files: readonly ManifestFile[],
  around: RepositoryAccess,
  chosen: readonly Chosen[],
): RepositoryUnits {
  const { named, repository, isWhole = false } = around;
  const reader = readerOf(files, around);
  const paths = files.map(({ path }) => path);
  const whole = layoutOf(paths, reader, chosen);
  const without = (some: ReadonlySet<string>): Layout => {
    if (some.size === 0) return whole;
    return layoutOf(
      paths.filter((path) => !some.has(path)),
      reader,
      chosen,
    );
  };
  const inputsOf = inputsIn(reader, whole);
  const declaring = new Set(paths.filter((path) => mayDeclare(reader.textAt(path)!)));

  let unitsByFile = (): ReadonlyMap<string, readonly Unit[]> => new Map();
  const { read, variablesOf, lookup } = readingOf(reader, whole, (path) => unitsByFile().get(path) ?? []);
  const byName = namedAsTests(paths, named);
  const applied = without(byName);
  const targets = declaredTargets({
    reader,
    layout: whole,
    applied,
    declaring,
    inputsOf,
    lookup,
    read: (unit) => read(unit).read,
  }).flatMap((target) => withinReach(target, reader));
  const pointers = targets.filter(isPointer);
  const testData = testDataIn(paths, byName, [...named, ...[...pointers, ...chosen].map(({ folder }) => folder)]);
  const layout = testData.length === byName.size ? applied : without(new Set(testData));

  const found = findUnits(layout, pointers, repository, chosen);
  const rest = [...found.rest, ...found.unreferenced.filter((path) => named.includes(path))];
  const taken = [
    ...found.rendered.map(({ folder }) => folder),
    ...found.pointed.flatMap((unit) => (unit.files.length > 0 ? unit.name : [])),
  ];
  const plain = plainUnits(manifestsAt(rest, reader, layout), {
    named: isWhole || taken.length > 0 ? [] : named,
    taken: new Set(taken),
  });
  const elsewhere = [
    ...targets.flatMap((target) => (isPointer(target) ? [] : [target])),
    ...helmfileUnits(layout, reader),
  ];
  const all = [...plain, ...found.pointed, ...found.rendered, ...elsewhere];
  unitsByFile = once(() => groupedByAll(all, (unit) => (unit.kind === 'helmfile' ? [] : inputsOf(unit))));

  const isFollowed = new Set(all);
  const childrenOf = perObject((parent: Unit): Unit[] => {
    const context = { reader, parent, find: (...object: [string, string, string]) => lookup(parent, ...object) };
    const isDeclaring = isFollowed.has(parent) && inputsOf(parent).some((path) => declaring.has(path));
    const result = read(parent);
    const declaredBy = (object: WrittenObject): Target[] => {
      if (isHelmRelease(object)) return [releaseTarget(object, context)];
      // The Kustomizations and Applications in the files of a unit were followed above.
      return isDeclaring ? [] : targetsOf(object, context);
    };
    const children = result.targets ?? result.read?.manifests.others.flatMap(declaredBy) ?? [];
    return children
      .flatMap((target) => (isPointer(target) && target.isRelease ? [target] : withinReach(target, reader)))
      .flatMap((target) => {
        if (!isPointer(target)) return [target];
        return target.declared === undefined ? [] : [unitAt(target, whole)];
      });
  });
  const unreferenced = found.unreferenced.filter((path) => !named.includes(path));
  return {
    ...found,
    reader,
    layout,
    plain,
    elsewhere,
    all,
    rest,
    unreferenced,
    testData,
    inputsOf,
    read,
    variablesOf,
    substitutionErrorOf: (unit) => findSubstitutionError(unit, read(unit), lookup),
    childrenOf,
  };
}

/** Reading a unit can need objects of another, for its variables. */
function readingOf(
  reader: Reader,
  layout: Layout,
  unitsWith: (path: string) => readonly Unit[],
): Pick<RepositoryUnits, 'read' | 'variablesOf'> & { readonly lookup: Lookup } {
  const results = new WeakMap<object, UnitResult>();
  const begun = new Set<object>();
  const keyOf = (unit: Unit): object => unit.declared ?? unit;
  const ifFree = (unit: Unit): ReadUnit | undefined => (begun.has(keyOf(unit)) ? undefined : read(unit).read);
  const lookup = lookupIn({ reader, layout, read: ifFree, unitsWith });
  const variablesOf = ({ declared }: Unit): Variables =>
    declared === undefined ? {} : variablesFrom(declared, (...object) => lookup(declared.parent, ...object));
  function read(unit: Unit, isAsked = true): UnitResult {
    const known = isAsked ? results.get(keyOf(unit)) : undefined;
    if (known !== undefined) return known;
    begun.add(keyOf(unit));
    const result = readUnit(unit, { reader, layout, isAsked, variables: variablesOf(unit) });
    begun.delete(keyOf(unit));
    if (isAsked) results.set(keyOf(unit), result);
    return result;
  }
  return { read, variablesOf, lookup };
}

/** A folder that is missing or is not read must not look empty: the tool would seem to prune all its objects. */
function withinReach(target: Target, reader: Reader): Target[] {
  const { named, exists } = reader;
  if (!isPointer(target)) return [target];
  const { folder, declared } = target;
  const isRead = named.some((path) => path === folder || isBelow(path, folder) || isBelow(folder, path));
  if (isRead && exists(folder)) return [target];
  if (declared === undefined) return [];
  if (exists(folder)) {
    return [
      unknownTarget(declared, `its directory ${folder} is not among what is read`, 'name a directory that has both'),
    ];
  }
  const reason = `there is no directory ${folder}, so its tool fails and changes nothing`;
  return [unknownTarget(withMissingFolder(declared, folder, reader), reason, 'add it, or correct the path')];
}

/** The helmfiles that no other one includes. */
function helmfileUnits({ helmfiles }: Layout, reader: Reader): Unit[] {
  const including = helmfiles.filter((file) => /^(?:helmfiles|bases):/m.test(reader.textAt(file)!));
  const included = new Set(
    including.flatMap((file) => mentionedIn(file, reader).files.filter((path) => path !== file)),
  );
  return helmfiles.filter((file) => !included.has(file)).map((file) => ({ kind: 'helmfile', name: file, file }));
}
