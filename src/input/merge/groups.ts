/** The units of one version, grouped by what applies them: an Application with several sources has several. */
import { relativePath, type Version } from './versions';
import type { Applier } from '../../manifest/applier';
import type { JsonObject } from '../../manifest/json';
import { identify } from '../../manifest/metadata';
import { kindAndName } from '../../manifest/objects';
import { lineageOf } from '../gitops/lookup';
import type { RepositoryUnits } from '../units/repository-units';
import type { Unit } from '../units/unit';

export interface RepositoryVersion extends Version {
  readonly units: RepositoryUnits;
}

export interface Group {
  /** The same in both versions: the cluster and the applier, or the folder. */
  readonly key: string;
  readonly units: readonly Unit[];
  readonly side: RepositoryVersion;
}

export const declaredOf = ({ units: [first] }: Group): Unit['declared'] => first.declared;

/** The name of a unit, from the compared folder. */
export function relativeName(side: RepositoryVersion, unit: Unit): string {
  if (unit.name === unit.declared?.id) return unit.name;
  const [folder, ...values] = unit.name.split(' + ');
  return [relativePath(side, folder), ...values].join(' + ');
}

export function unitKey(side: RepositoryVersion, unit: Unit): string {
  if (unit.declared === undefined) return relativeName(side, unit);
  return `${relativeName(side, lineageOf(unit).at(-1)!)}: ${unit.declared.id}`;
}

/** Such as `HelmRelease db`. */
export const objectTitle = (raw: JsonObject): string => kindAndName(identify(raw));

/** Whether it is a chart that nothing is known to apply, with its own values or with the values of one file. */
export const isGuess = ({ units: [unit] }: Group): boolean => unit.kind === 'chart' && unit.declared === undefined;

/** Whether it has manifests that nothing is known to apply. */
export const isLoose = ({ units: [unit] }: Group): boolean => unit.kind === 'plain' && unit.declared === undefined;

export function groupsOf(units: readonly Unit[], side: RepositoryVersion): Group[] {
  const groups = [...Map.groupBy<Applier | Unit, Unit>(units, (unit) => unit.declared?.applier ?? unit).values()].map(
    (each): Group => ({ key: unitKey(side, each[0]), units: each, side }),
  );
  // Files that are applied by hand can give one name to the objects of several clusters.
  const byKey = [...Map.groupBy(groups, ({ key }) => key).values()];
  return byKey.flatMap((same) => {
    if (same.length === 1) return same;
    return same.map((group) => {
      const { applier, target = '' } = declaredOf(group) ?? {};
      return {
        ...group,
        key: `${group.key} ${applier === undefined ? '' : relativePath(side, applier.where.file)} ${target}`,
      };
    });
  });
}

/** Equal in both versions if the units are made in the same way. Their files are compared apart from this. */
export function buildFingerprint({ units, side }: Group): string {
  const root = side.units.reader.repository;
  // Two folders that are compared have other paths for the same files.
  const relative = (field: string, value: unknown): unknown => {
    if (!['folder', 'file', 'files', 'values'].includes(field)) return value;
    const paths: unknown[] = Array.isArray(value) ? value : [value];
    return paths.every((path) => typeof path === 'string') ? paths.map((path) => relativePath(side, path)) : value;
  };
  return JSON.stringify(
    units.map((unit) => {
      const { name, declared, ...rest } = { ...unit, parsed: undefined };
      const { spec = declared?.applier.object } = declared?.applier.object ?? {};
      return [
        JSON.stringify([rest, unit.kind === 'remote' && unit.pointerIn(root)], relative),
        spec,
        declared?.namespace,
        declared?.target,
      ];
    }),
  );
}

export const inputsOf = ({ units, side }: Group): string[] => units.flatMap(side.units.inputsOf);

/** The changed files that a group reads, by their paths in the compared folder. */
export const changedInputsOf = (group: Group): string[] =>
  inputsOf(group)
    .filter(group.side.isChanged)
    .map((path) => relativePath(group.side, path));

/** The unit that somebody applies by hand, and from which this one descends. */
export const rootUnit = ({ units: [first] }: Group): Unit => lineageOf(first).at(-1)!;

export const rootName = (group: Group): string => relativeName(group.side, rootUnit(group));

/** The files that a group reads, by their paths in the compared folder, which are the same in both versions. */
export const relativeInputs = (group: Group): string[] => inputsOf(group).map((path) => relativePath(group.side, path));
