/**
 * Follows Flux and Argo CD from the objects that somebody applies by hand down to the folders and charts. An object is
 * final only as its parent renders it, so units with such objects are read. All others are not.
 */
import { posix } from 'path';
import { generatedTargets } from './application-set';
import { argoTargets, isArgo } from './argo-application';
import { type DeclarationContext, declarationId, pathInSource } from './context';
import { fluxTargets, isFluxKustomization } from './flux-kustomization';
import { lineageOf, type Lookup } from './lookup';
import { groupedByAll } from '../../manifest/grouped';
import type { WrittenObject } from '../../manifest/objects';
import { once } from '../../manifest/once';
import { CHART_FILE } from '../charts/files';
import { guessedUnits, type Layout, rootsOf, unitAt, unreferencedIn } from '../units/layout';
import { foldersAbove } from '../units/paths';
import type { Reader } from '../units/reader';
import { isPointer, type ReadUnit, type Target, type Unit } from '../units/unit';
import { UsageError } from '../usage-error';

/** Whether a file may have a Kustomization of Flux, an Application or an ApplicationSet. Most have none. */
export const mayDeclare = (text: string): boolean =>
  /apiVersion["']?\s*:\s*["']?(?:kustomize\.toolkit\.fluxcd\.io|argoproj\.io)\//.test(text) &&
  /kind["']?\s*:\s*["']?(?:Kustomization|Application(?:Set)?)\b/.test(text);

export function targetsOf(object: WrittenObject, context: DeclarationContext): Target[] {
  const targets = allTargetsOf(object, context);
  // A cluster manages the objects that manage it.
  const above = lineageOf(context.parent).map(({ declared }) => declared?.id);
  return targets.filter(({ declared }) => declared === undefined || !above.includes(declared.id));
}

function allTargetsOf(object: WrittenObject, context: DeclarationContext): Target[] {
  if (isFluxKustomization(object)) return fluxTargets(object, context);
  if (isArgo(object, 'Application')) return argoTargets(object, context);
  return isArgo(object, 'ApplicationSet') ? generatedTargets(object, context) : [];
}

export interface DeclarationSearch {
  readonly reader: Reader;
  /** Of all files, and of those that are no test data. */
  readonly layout: Layout;
  readonly applied: Layout;
  /** The files for which `mayDeclare` holds. */
  readonly declaring: ReadonlySet<string>;
  readonly read: (unit: Unit) => ReadUnit | undefined;
  readonly inputsOf: (unit: Unit) => readonly string[];
  readonly lookup: Lookup;
}

/** A unit that nothing is known to apply, and the file by which it is recognized as a part of another. */
interface Entry {
  readonly unit: Unit;
  readonly mark: string;
  readonly folder: string;
}

interface Branch {
  readonly targets: readonly Target[];
  /** The files of the units in it that declare others. */
  readonly reached: readonly string[];
}

const keyOf = (object: WrittenObject): string => `${declarationId(object)} ${JSON.stringify(object.raw.spec)}`;

const MAX_TARGETS = 50_000;
const MAX_DEPTH = 20;

export function declaredTargets(search: DeclarationSearch): Target[] {
  const { reader, layout, declaring, inputsOf, lookup } = search;
  if (declaring.size === 0) return [];
  const declares = (unit: Unit): boolean => inputsOf(unit).some((path) => declaring.has(path));
  let count = 0;
  /** @param above the declarations of the parent's ancestors, which are followed there */
  const branchesOf = (parent: Unit, above: ReadonlySet<string> = new Set()): Branch[] => {
    const context: DeclarationContext = { reader, parent, find: (...named) => lookup(parent, ...named) };
    const objects = declaringObjects(parent, search).filter((object) => above.size === 0 || !above.has(keyOf(object)));
    // The objects of a unit that nothing applies are found again below the root, in their final form.
    const followed = once(() => (parent.declared === undefined ? above : new Set([...above, ...objects.map(keyOf)])));
    return objects
      .flatMap((object) => targetsOf(object, context))
      .flatMap((target): Branch[] => {
        if (++count > MAX_TARGETS || lineageOf(parent).length > MAX_DEPTH) {
          throw new UsageError(
            `${parent.name} applies more than ${MAX_TARGETS} units, or more than ${MAX_DEPTH} within each other:` +
              ' name a smaller directory',
          );
        }
        const unit = isPointer(target) ? unitAt(target, layout) : undefined;
        // With values that are only guessed, a chart can declare what no cluster has.
        const isGuess = parent.kind === 'chart' && parent.declared === undefined;
        if (isGuess && unit?.kind === 'chart' && !unit.mayLackValues && !unit.values.every(reader.exists)) return [];
        if (unit?.declared === undefined || !declares(unit)) return [{ targets: [target], reached: [] }];
        const below = branchesOf(unit, followed());
        return [
          {
            targets: [target, ...below.flatMap((branch) => branch.targets)],
            reached: [...inputsOf(unit), ...below.flatMap((branch) => branch.reached)],
          },
        ];
      });
  };
  const reached = new Set<string>();
  const trees = entriesOf(search)
    .filter(({ unit }) => declares(unit))
    .flatMap(({ unit, mark }) => {
      if (reached.has(mark)) return [];
      const branches = branchesOf(unit);
      // The object that applies its own file is the root: the others are found again below it, in their final form.
      const root = branches.find((branch) => branch.reached.includes(mark));
      const kept = root === undefined ? branches : [root];
      kept.forEach((branch) => branch.reached.forEach((path) => reached.add(path)));
      return [{ mark, isRoot: root !== undefined, targets: kept.flatMap((branch) => branch.targets) }];
    });
  return trees.filter(({ mark, isRoot }) => isRoot || !reached.has(mark)).flatMap(({ targets }) => targets);
}

/** Root kustomizations, charts and single files. Those that another seems to apply come last, to be found below it. */
function entriesOf({ reader, applied, declaring, inputsOf }: DeclarationSearch): Entry[] {
  const pathsIn = (file: string): string[] =>
    [...reader.textAt(file)!.matchAll(/\bpath["']?: *["']?([^\s"',}#]+)/g)].map(([, path]) =>
      pathInSource(reader.repository, path),
    );
  const isUnreferenced = unreferencedIn(applied, reader.repository);
  // A file that its kustomization does not name is switched off, unless it is the one that applies that folder.
  const isSingle = (file: string): boolean =>
    !applied.used.has(file) &&
    (!isUnreferenced(file) || pathsIn(file).some((path) => foldersAbove(file).includes(path)));
  const entries = [
    ...rootsOf(applied).map((folder): Entry => ({
      unit: { kind: 'kustomization', name: folder, folder },
      mark: applied.kustomizations.get(folder)!.file,
      folder,
    })),
    ...[...applied.charts.values()]
      .flatMap((chart) => guessedUnits(chart, applied))
      .filter(({ isGuessed, values }) => !isGuessed || values.length > 0)
      .map((unit): Entry => ({
        unit,
        mark: unit.values[0] ?? posix.join(unit.folder, CHART_FILE),
        folder: unit.folder,
      })),
    ...applied.manifests
      .filter((file) => declaring.has(file) && isSingle(file))
      .map((file): Entry => ({
        unit: { kind: 'plain', name: posix.dirname(file), files: [file] },
        mark: file,
        folder: posix.dirname(file),
      })),
  ];
  const naming = groupedByAll([...declaring], pathsIn);
  const rankOf = ({ unit, folder }: Entry): number => {
    const files = [folder, ...foldersAbove(folder)].flatMap((each) => naming.get(each) ?? []);
    return files.length === 0 || files.every((file) => inputsOf(unit).includes(file)) ? 0 : folder.split('/').length;
  };
  return entries
    .map((entry) => ({ entry, rank: rankOf(entry) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ entry }) => entry);
}

function declaringObjects(
  unit: Unit,
  { read, inputsOf, declaring, reader }: DeclarationSearch,
): readonly WrittenObject[] {
  const rendered = read(unit);
  if (rendered !== undefined) return rendered.manifests.others;
  if (unit.kind === 'chart') return [];
  // Without kustomize, the objects as they are written are the best guess.
  const files = inputsOf(unit).filter((path) => declaring.has(path));
  return files.flatMap((path) => reader.parser.manifestsIn(path, reader.textAt(path)!).manifests.others);
}
