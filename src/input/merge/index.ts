/**
 * Turns two versions of a repository into the input of `plan`: the units that the change touches, and an account of it.
 */
import { fileCoverage } from './account';
import { type Compared, compareUnit } from './compare';
import { withoutDoubtfulRemovals } from './doubtful-removals';
import { withoutForeign } from './foreign';
import { declaredOf, inputsOf, objectTitle } from './groups';
import type { UnitPair } from './pairs';
import { planUnits } from './plan-units';
import { findWaitingUnits } from './references';
import { type SideOptions, sidesOf } from './sides';
import { touchedUnits } from './touched';
import { untouchedIn } from './untouched';
import type { Versions } from './versions';
import type { Applier } from '../../manifest/applier';
import { readManifests } from '../../manifest/read';
import type { RepositoryPlanOptions } from '../../plan';
import type { PlanUnit, UnitVersion } from '../../plan/units/unit';
import { withProgramLines } from '../cdk8s/program-lines';
import { isBelow } from '../units/paths';
import { cached } from '../units/reader';
import { isUnreadable } from '../../manifest/findings';

export interface MergeOptions extends SideOptions {
  /** Whether the settings leave out a file or folder. */
  readonly isIgnored: (path: string) => boolean;
}

export interface Merge extends Required<Pick<RepositoryPlanOptions, 'definitions' | 'untouched' | 'account'>> {
  readonly units: readonly PlanUnit[];
  /** All files that were read: no output may overwrite them. */
  readonly paths: readonly string[];
}

export function readMerge(versions: Versions, options: MergeOptions): Merge {
  const { isCommit, isSynthesized = false, changed } = versions;
  const [before, after] = sidesOf(versions, options);
  const isOne = [before, after].every(
    ({ units: { all } }) => all.length <= 1 && all.every(({ kind }) => kind !== 'helmfile'),
  );
  // The only unit is shown also if it stays as it is, unless git shows that the change is about other files.
  const isShown = isOne && (!isCommit || isSynthesized || (changed.length === 0 && after.units.plain.length > 0));
  const { pairs, known, clusterOf } = touchedUnits(before, after, isShown);
  const { own, foreign } = withoutForeign(pairs, after);
  const compareOptions = {
    isRemoved: removedAmong(known),
    isNamed: isOne && !(isCommit && after.units.reader.isWhole),
    isCommit,
  };
  const compared = withoutDoubtfulRemovals(own.map((pair) => compareUnit(pair, compareOptions)));
  const read = { versions, sides: [after, before], pairs, compared, foreign };
  const { account, diagnostics } = fileCoverage(read, options.isIgnored);
  const refusedApps = (versions.refused ?? []).map((refused) => unitOfFindings({ refused }));
  const units = [...planUnits(compared, clusterOf).map((unit) => inProgram(unit, versions)), ...refusedApps];
  // The Kustomizations below one that cannot be rendered, or in a file with a mistake, would look missing.
  const waiting = compared.some(hidesDeclarations) ? [] : findWaitingUnits(known);
  if (waiting.length > 0) units.push(unitOfFindings({ waiting }));
  // The tool decides whether the folder `crds` of a chart is applied.
  const charts = compared.flatMap(({ pair, after: input }) => (input?.crds === undefined ? [] : pair.after!.units));
  const isOfComparedChart = (path: string): boolean =>
    charts.some((unit) => unit.kind === 'chart' && isBelow(unit.folder, path));

  return {
    units: diagnostics.length > 0 ? [...units, unitOfFindings({ diagnostics })] : withoutNeedlessName(units, isOne),
    paths: [before, after].flatMap(({ files, units: { rendered } }) => [
      ...files.map(({ path }) => path),
      ...rendered.flatMap((unit) => (unit.kind === 'chart' ? unit.values : [])),
    ]),
    // Units that do not change are not rendered, so their definitions of custom resources are read as they are written.
    definitions: (group) =>
      readManifests(
        after.files.filter(({ path }) => {
          const content = after.units.reader.textAt(path)!;
          return content.includes('CustomResourceDefinition') && content.includes(group) && !isOfComparedChart(path);
        }),
      ).manifests.others,
    untouched: untouchedIn(known, pairs, clusterOf),
    account,
  };
}

function inProgram(unit: PlanUnit, { programLines }: Versions): PlanUnit {
  if (programLines === undefined) return unit;
  return { ...unit, after: { ...unit.after, manifests: withProgramLines(unit.after.manifests, programLines) } };
}

function hidesDeclarations({ pair, after }: Compared): boolean {
  if (after === undefined) return pair.after?.units[0].kind === 'kustomization';
  return after.refused !== undefined || after.diagnostics.some(isUnreadable);
}

/** Tests whether the new version lacks an applier of the old one. */
function removedAmong(pairs: readonly UnitPair[]): (applier: Applier) => boolean {
  const gone = new Set(
    pairs.flatMap(({ before, after }) => (after === undefined ? (declaredOf(before!)?.applier ?? []) : [])),
  );
  // An ApplicationSet has no unit of its own, and stays also when it generates nothing.
  const hasSet = cached((name) =>
    pairs.some(({ after: group }) => {
      if (group === undefined) return false;
      const { reader, read } = group.side.units;
      return (
        inputsOf(group).some((path) => reader.textAt(path)?.includes('ApplicationSet')) &&
        group.units.some((unit) =>
          read(unit).read?.manifests.others.some((object) => `${object.kind} ${object.name}` === name),
        )
      );
    }),
  );
  return (applier) =>
    applier.object.kind === 'ApplicationSet' ? !hasSet(objectTitle(applier.object)) : gone.has(applier);
}

/** Carries the findings that belong to no unit into the plan. */
function unitOfFindings(findings: Partial<UnitVersion>): PlanUnit {
  const nothing = readManifests([]);
  return { before: nothing, after: { ...nothing, ...findings } };
}

/** The only unit of a repository needs no name. */
const withoutNeedlessName = (units: readonly PlanUnit[], isOne: boolean): readonly PlanUnit[] =>
  isOne && units.length === 1 ? [{ before: units[0].before, after: units[0].after }] : units;
