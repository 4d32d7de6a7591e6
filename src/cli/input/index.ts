import { statSync } from 'fs';
import { isCi } from '../../cache/folder';
import { type ClusterOptions, whereOf } from '../../environment/options';
import { type Input, nothingToProve, sourceOf } from '../../input';
import { readProgramLines, withProgramLines } from '../../input/cdk8s/program-lines';
import { findUnsynthesized } from '../../input/cdk8s/unsynthesized';
import { fetchedCharts } from '../../input/charts/fetched-charts';
import { chosenAt } from '../../input/chosen-at';
import { constructPaths, parseConstructMetadata, withConstructs } from '../../input/construct-paths';
import { diskFrom } from '../../input/disk';
import { type InputFile, type InputFiles, readFile, readFiles, type Unread } from '../../input/files';
import { realPath } from '../../input/real-path';
import {
  foldersUpFrom,
  isRepository,
  mayBeRendered,
  readRepository,
  type RepositoryOptions,
} from '../../input/repository';
import type { Chosen } from '../../input/units/chosen';
import { notRead } from '../../input/units/left-out';
import { withSlashes } from '../../input/units/paths';
import type { ReadUnits } from '../../input/units/read-units';
import { textOf } from '../../input/units/reader';
import type { ReadUnit } from '../../input/units/unit';
import { withUnrelatedAsWarnings } from '../../input/unrelated';
import { UsageError } from '../../input/usage-error';
import { CREATIONS_FILE } from '../../manifest/creations';
import type { Diagnostic } from '../../manifest/diagnostic';
import { emptyLists, mapLists, type WrittenManifests } from '../../manifest/objects';
import { withSuccessors } from '../../manifest/successors';
import type { ProveInput } from '../../prove';
import { deployedDatabases } from '../../prove/verdict/deployed-databases';
import { counted } from '../../report/format/layout';
import { fetchOptions } from '../flags/fetch';
import type { Terminal } from '../output/terminal';
import type { ExplorerFlags } from '../proof/explorer';
import { coversAll, ignoredBy, type Settings, type SettingsFlags } from '../settings';
import { type SetName, setNamesIn, withGuarantees } from '../settings/guarantees';

/** The input of a command, with the paths of the files read. */
export interface CommandInput extends Input {
  readonly paths: readonly string[];
  /** The folders that the user declared to be units. */
  readonly chosen: readonly Chosen[];
  /** The units that cannot be read again from their own folder alone. */
  readonly dependent: readonly string[];
  readonly setNames: readonly SetName[];
}

/** The files, before they are parsed. */
export interface Files extends InputFiles {
  /** The files and folders that the user named. */
  readonly named: readonly string[];
  readonly profile?: InputFile;
  /** Findings about cdk8s apps whose manifests are missing. */
  readonly unsynthesized: readonly Diagnostic[];
}

/** Reads the files and folders that the user named. A cluster profile that lies among the manifests is left out. */
export function filesAt(
  paths: readonly string[],
  terminal: Terminal,
  { where: { cluster: profile }, settings }: Reading = { where: {} },
): Files {
  const found = readFiles(paths, terminal.stdin, { isIgnored: ignoredBy(settings) });
  const withApps = settings && coversAll(settings, paths) ? [readFile(settings.path)] : [];
  const read = {
    ...found,
    named: paths,
    unsynthesized: findUnsynthesized([...found.files, ...found.packages, ...withApps]),
  };
  if (profile === undefined) return read;
  return { ...read, files: read.files.filter(({ path }) => realPath(path) !== realPath(profile.path)), profile };
}

/** How files are turned into objects. */
export interface Reading extends Pick<RepositoryOptions, 'fetch' | 'progress'> {
  /** The cluster that charts are rendered for. */
  readonly where: ClusterOptions;
  /** False for --no-render. */
  readonly render?: boolean;
  /** The values of --unit: folders that are one unit, whatever they contain. */
  readonly unit?: readonly string[];
  readonly release?: RepositoryOptions['release'];
  readonly settings?: Settings;
  /** Whether the command itself says what it lacks in an input without a StatefulSet. */
  readonly mayLackSets?: boolean;
  /** The file in which the apps have recorded their constructs, if a CI job has synthesized them for this run. */
  readonly creations?: string;
}

/**
 * In CI the setting `fetch` does not count: the file can be the settings file of a pull request, which would choose all
 * addresses.
 */
export function readingOf(
  flags: SettingsFlags & Pick<ExplorerFlags, 'cache'>,
  where: ClusterOptions,
  terminal: Terminal,
): Reading {
  const { render, unit, settings, fetch = settings?.fetch && !isCi(terminal.environment ?? {}) } = flags;
  return {
    where,
    render,
    unit,
    settings,
    progress: terminal.progress,
    creations: terminal.environment?.[CREATIONS_FILE],
    ...(fetch && { fetch: fetchOptions(terminal, flags.cache) }),
  };
}

/** The input of a command that is about a set. */
export function readInput(paths: readonly string[], terminal: Terminal, reading: Reading): CommandInput {
  const read = parseFiles(filesAt(paths, terminal, reading), reading);
  refuseWithoutSet(read.input);
  return read;
}

/** Parses the manifests, groups them into units, and adds the construct paths that cdk8s-cli wrote beside them. */
export function parseFiles(
  { files, metadata, profile, named, unread, unsynthesized }: Files,
  { where, render = true, unit = [], release, mayLackSets = false, fetch, progress, settings, creations }: Reading,
): CommandInput {
  const chosen = unit.map((each) => chosenAt(each, named, diskFrom()));
  const {
    kubernetes: { version },
    profile: cluster,
  } = whereOf(where);
  const read = readRepository(named, files, { kubernetes: version, renders: render, chosen, release, fetch, progress });
  const minor = /^v?1\.(\d+)/.exec(where.kubernetes ?? cluster?.kubernetes ?? '')?.[1];
  const lines = creations ? readProgramLines(creations, '.') : undefined;
  const units: ReadUnit[] = read.units
    .map((each) => (lines ? { ...each, manifests: withProgramLines(each.manifests, lines) } : each))
    .map((each) => withGuarantees(each, settings))
    .map((each) => withSuccessors(each, minor === undefined ? undefined : Number(minor)))
    .map((each) => (named.some(isRepository) ? withUnrelatedAsWarnings(each) : each));
  const leftOut = [...read.leftOut, ...unsynthesized];
  if (fetch === undefined || !render) leftOut.push(...unfetchedCharts(files));
  const input = combined({ ...read, units, leftOut }, files.length, unread, named);
  // Most repositories have no set. In a file, a pipe or a folder of rendered manifests, one is expected.
  const isRepositoryPart = named.some((path) => isFolder(path) && [...foldersUpFrom(path)].some(isRepository));
  const expectsSet = !mayLackSets && !isRepositoryPart && !mayBeRendered(files) && leftOut.length === 0;
  if (expectsSet && deployedDatabases(input.manifests).length === 0) refuseWithoutSet(input);
  const constructed = metadata.reduce((known, file) => withConstructsIn(file, known), input);
  const paths = [...pathsOf({ files, profile }), ...chosen.flatMap(({ values }) => values)];
  const dependent = units.flatMap(({ unit: name, needsOthers }) => (needsOthers && name !== undefined ? name : []));
  return {
    input: constructed,
    source: sourceOf(allOf({ files, profile })),
    paths,
    chosen,
    dependent,
    setNames: units.flatMap(setNamesIn),
  };
}

const isFolder = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;

function refuseWithoutSet(input: ProveInput): void {
  const nothing = nothingToProve(input);
  if (nothing === undefined) return;
  throw new UsageError(
    `${nothing} in ${counted(input.files, 'file')}.` +
      ' Name the directory that `cdk8s synth`, `helm template` or `kustomize build` wrote',
  );
}

/** The finding about the charts that Flux or Argo CD would fetch. */
function unfetchedCharts(files: readonly InputFile[]): Diagnostic[] {
  const texts = files.map(({ path, bytes }) => ({ path: withSlashes(path), text: textOf(bytes) }));
  return [fetchedCharts(texts) ?? []].flat();
}

/** Combines the units. If the user named a single unit, a file of it that cannot be read is an error. */
function combined(
  { units, leftOut, passedOver }: ReadUnits,
  files: number,
  unread: readonly Unread[],
  paths: readonly string[],
): ProveInput {
  const named = units.flatMap(({ unit, manifests, aside, hasChartDefaults }) => {
    if (unit === undefined) return [];
    return [{ unit, manifests, ...(aside && { aside }), ...(hasChartDefaults && { hasChartDefaults }) }];
  });
  const isOne = named.length < units.length && !paths.some(isRepository);
  if (isOne && unread.length > 0) throw new UsageError(unread[0].message);
  const all = [...leftOut, ...unread.map(notRead), ...units.flatMap(({ diagnostics }) => diagnostics)];
  return {
    manifests: together(units.map(({ manifests }) => manifests)),
    diagnostics: withoutRepeated(all),
    files,
    objects: units.reduce((sum, { objects }) => sum + objects, 0),
    passedOver,
    mayBeEmpty: true,
    ...(named.length === 0 ? {} : { units: named }),
  };
}

/** Overlays repeat the findings of their base. */
export const withoutRepeated = (all: readonly Diagnostic[]): Diagnostic[] =>
  [...Map.groupBy(all, ({ message, where }) => JSON.stringify([message, where])).values()].map(([first]) => first);

function withConstructsIn(file: InputFile, input: ProveInput): ProveInput {
  const located = (manifests: WrittenManifests): WrittenManifests =>
    withConstructs(manifests, constructPathsIn(file, manifests));
  const units = input.units?.map((unit) => ({ ...unit, manifests: located(unit.manifests) }));
  return units === undefined
    ? { ...input, manifests: located(input.manifests) }
    : { ...input, manifests: together(units.map(({ manifests }) => manifests)), units };
}

/** The objects of several units. */
const together = (all: readonly WrittenManifests[]): WrittenManifests =>
  mapLists(emptyLists(), (_none, list) => all.flatMap((manifests) => manifests[list]));

const allOf = ({ files, profile }: Pick<Files, 'files' | 'profile'>): readonly InputFile[] =>
  profile === undefined ? files : [...files, profile];

/** All input files: no output may overwrite them. */
export const pathsOf = (files: Pick<Files, 'files' | 'profile'>): string[] => allOf(files).map(({ path }) => path);

function constructPathsIn(file: InputFile, manifests: WrittenManifests) {
  try {
    return constructPaths(parseConstructMetadata(new TextDecoder().decode(file.bytes)), manifests);
  } catch {
    throw new UsageError(
      `${file.path} is not the construct metadata that cdk8s-cli writes: delete it or synthesize again`,
    );
  }
}
