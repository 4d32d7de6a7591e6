/**
 * Turns two versions of a repository into the input of `plan`: the units that the change touches, and an account of it.
 */
import { accountOf } from './account';
import { compare, withoutDoubtfulRemovals } from './compare';
import { withoutForeign } from './foreign';
import { declaredOf, inputsOf, nameOf } from './groups';
import { planUnits } from './plan-units';
import { type SideOptions, sidesOf } from './sides';
import { type Pair, touchedUnits } from './touched';
import { untouchedIn } from './untouched';
import type { Versions } from './versions';
import type { Applier } from '../../manifest/applier';
import { readManifests } from '../../manifest/read';
import type { RepositoryPlanOptions } from '../../plan';
import type { PlanUnit } from '../../plan/units/unit';
import { isBelow } from '../units/paths';
import { cached } from '../units/reader';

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
  const [old, written] = sidesOf(versions, options);
  const isOne = [old, written].every(
    ({ units: { all } }) => all.length <= 1 && all.every(({ kind }) => kind !== 'helmfile'),
  );
  // The only unit is shown also if it stays as it is, unless git shows that the change is about other files.
  const isShown = isOne && (!isCommit || isSynthesized || (changed.length === 0 && written.units.plain.length > 0));
  const { pairs, known, clusterOf } = touchedUnits(old, written, isShown);
  const { own, foreign } = withoutForeign(pairs, written);
  const comparing = {
    isRemoved: removedAmong(known),
    isNamed: isOne && !(isCommit && written.units.reader.isWhole),
    isCommit,
  };
  const compared = withoutDoubtfulRemovals(own.map((pair) => compare(pair, comparing)));
  const read = { versions, sides: [written, old], pairs, compared, foreign };
  const { account, diagnostics } = accountOf(read, options.isIgnored);
  const units = planUnits(compared, clusterOf);
  // The tool decides whether the folder `crds` of a chart is applied.
  const charts = compared.flatMap(({ pair, new: input }) => (input?.crds === undefined ? [] : pair.new!.units));
  const isOfComparedChart = (path: string): boolean =>
    charts.some((unit) => unit.kind === 'chart' && isBelow(unit.folder, path));
  const nothing = readManifests([]);
  return {
    units:
      diagnostics.length > 0
        ? [...units, { before: nothing, after: { ...nothing, diagnostics } }]
        : // A single unit needs no name.
          isOne && units.length === 1
          ? [{ before: units[0].before, after: units[0].after }]
          : units,
    paths: [old, written].flatMap(({ files, units: { rendered } }) => [
      ...files.map(({ path }) => path),
      ...rendered.flatMap((unit) => (unit.kind === 'chart' ? unit.values : [])),
    ]),
    // Units that do not change are not rendered, so their definitions of custom resources are read as they are written.
    definitions: (group) =>
      readManifests(
        written.files.filter(({ path }) => {
          const content = written.units.reader.textAt(path)!;
          return content.includes('CustomResourceDefinition') && content.includes(group) && !isOfComparedChart(path);
        }),
      ).manifests.others,
    untouched: untouchedIn(known, pairs, clusterOf),
    account,
  };
}

/** Tests whether the new version lacks an applier of the old one. */
function removedAmong(pairs: readonly Pair[]): (applier: Applier) => boolean {
  const gone = new Set(
    pairs.flatMap(({ old, new: written }) => (written === undefined ? (declaredOf(old!)?.applier ?? []) : [])),
  );
  // An ApplicationSet has no unit of its own, and stays also when it generates nothing.
  const hasSet = cached((name) =>
    pairs.some(({ new: group }) => {
      if (group === undefined) return false;
      const { reader, read } = group.side.units;
      return (
        inputsOf(group).some((path) => reader.textAt(path)?.includes('ApplicationSet')) &&
        group.units.some((unit) =>
          read(unit).read?.manifests.others.some((each) => `${each.kind} ${each.name}` === name),
        )
      );
    }),
  );
  return (applier) => (applier.object.kind === 'ApplicationSet' ? !hasSet(nameOf(applier.object)) : gone.has(applier));
}
