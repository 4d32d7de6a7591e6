/** Accounts for every changed file: it has reached a unit that is judged, or is no input of any, or is not checked. */
import { changedAppSources } from './app-sources';
import { type Compared, isJudged } from './compare';
import { declaredOf, type Group, isGuess, objectTitle, type RepositoryVersion } from './groups';
import { groupsIn, type UnitPair } from './pairs';
import { fileNotChecked, unreadFile } from './unread-files';
import { relativePath, type Versions } from './versions';
import type { Diagnostic } from '../../manifest/diagnostic';
import { NOT_RENDERED } from '../../manifest/findings';
import { allObjects } from '../../manifest/objects';
import type { FileCoverage } from '../../plan';
import type { NotChecked } from '../../plan/report';
import { joined } from '../units/paths';

export interface MergeReading {
  readonly versions: Versions;
  /** The new one first. */
  readonly sides: readonly RepositoryVersion[];
  /** All touched units, and the results of those that were compared. */
  readonly pairs: readonly UnitPair[];
  readonly compared: readonly Compared[];
  /** Changed files that are handed to Terraform. */
  readonly foreign: readonly string[];
}

/** Something that is not checked, with the changed files that lead to it. */
interface UncheckedPart {
  readonly entry: NotChecked;
  readonly files: readonly string[];
}

/** The diagnostics are those findings that make the plan inconclusive. */
export function fileCoverage(
  { versions, sides, pairs, compared, foreign }: MergeReading,
  isIgnored: (path: string) => boolean,
): { readonly account: FileCoverage; readonly diagnostics: Diagnostic[] } {
  const judged = compared.filter(isJudged);
  const shown = withoutFailedGuesses(compared, judged);
  const leftOut = shown.flatMap(({ pair, leftOut: all }) => all.map((finding) => ({ finding, pair })));
  const read = new Set(pairs.flatMap(filesRead));
  const sources = changedAppSources(versions, read, isIgnored);
  for (const file of sources.flatMap(({ files }) => files)) read.add(file);
  const open: UncheckedPart[] = [
    ...sources.flatMap(({ entry, files }) => (entry ? { entry, files } : [])),
    ...leftOut.map(({ finding, pair }) => ({ entry: notCheckedOf(finding, pair), files: pair.files })),
    ...foreign.map((name) => ({ entry: terraformEntry(joined(versions.after.path, name)), files: [name] })),
    ...versions.changed
      .filter((name) => !read.has(name))
      .flatMap((name) => {
        const entry = unreadFile(name, sides, versions, isIgnored);
        return entry === undefined ? [] : [{ entry, files: [name] }];
      }),
  ];
  const unchecked = new Set(open.flatMap(({ files }) => files));
  // An app that could not be synthesized has a diagnostic already.
  if (versions.isSynthesized && versions.diagnostics.length > 0)
    for (const file of sources.flatMap(({ files }) => files)) unchecked.add(file);
  const statusOf = (path: string): FileCoverage['files'][number]['status'] => {
    if (unchecked.has(path)) return 'not checked';
    return read.has(path) ? 'judged' : 'no input';
  };
  const followed = new Set(judged.flatMap(({ pair }) => groupsIn(pair).flatMap(objectsBehind)));
  const entries = Map.groupBy(
    open.map(({ entry }) => entry),
    ({ name, reason }) => JSON.stringify([name, reason]),
  );
  return {
    account: {
      files: versions.changed.map((path) => ({ path, status: statusOf(path) })),
      notChecked: [...entries.values()].map(([first]) => first),
      hasUnopened: shown.some(isUnopened) || open.some(({ entry }) => entry.internal?.isUnopened),
      isFollowed: ({ kind, name }) => followed.has(`${kind} ${name}`),
    },
    diagnostics: [
      ...versions.diagnostics,
      ...sources.flatMap(({ diagnostic }) => diagnostic ?? []),
      ...leftOut.flatMap(({ finding }) => (finding.rule === NOT_RENDERED ? inPlan(finding) : [])),
    ],
  };
}

/** Whether the change reaches a unit, a chart or a remote base whose objects were not read. */
function isUnopened(compared: Compared): boolean {
  if (!isJudged(compared)) return compared.leftOut.length > 0;
  if (!compared.lacksParts) return false;
  // A file with whole objects is no input of the part that is missing. Values, patches and the kustomization are.
  const versions = [compared.before, compared.after].filter((version) => version !== undefined);
  const files = versions.flatMap(({ manifests }) => allObjects(manifests)).map((object) => object.at().file);
  return !compared.pair.files.every((changed) => files.some((file) => file.endsWith(changed)));
}

const terraformEntry = (file: string): NotChecked =>
  fileNotChecked(
    file,
    'it belongs to a module of Terraform, and neither Flux nor Argo CD applies it',
    'if kubectl does, name it as the path to compare',
  );

/**
 * A chart may refuse its own values, and the values of an environment that no release has, if others show the change.
 */
function withoutFailedGuesses(compared: readonly Compared[], judged: readonly Compared[]): Compared[] {
  const filesOf = (all: readonly Compared[]): ReadonlySet<string> => new Set(all.flatMap(({ pair }) => pair.files));
  const byAny = filesOf(judged);
  const byReleases = filesOf(judged.filter(({ pair }) => !groupsIn(pair).every(isGuess)));
  return compared.filter((candidate) => {
    const groups = groupsIn(candidate.pair);
    const hasValues = groups.some(({ units: [unit] }) => unit.kind === 'chart' && unit.values.length > 0);
    return (
      isJudged(candidate) ||
      !groups.every(isGuess) ||
      !candidate.pair.files.every((file) => (hasValues ? byReleases : byAny).has(file))
    );
  });
}

/** The changed files that a unit is made from. A helmfile is evaluated for more files than it then reads. */
const filesRead = (pair: UnitPair): string[] =>
  groupsIn(pair).flatMap(({ units: [unit], side }) => {
    const reads = unit.kind === 'helmfile' ? side.units.read(unit).reads : undefined;
    return reads === undefined ? pair.files : reads.map((path) => relativePath(side, path));
  });

/** The objects whose change the plan of a unit shows: its applier, the set that generates that, and its sources. */
function objectsBehind(group: Group): string[] {
  const { applier, sources = [] } = declaredOf(group) ?? {};
  if (applier?.object.kind === undefined) return [];
  const appliers = applier.parent?.object.kind === 'ApplicationSet' ? [applier, applier.parent] : [applier];
  return [...appliers.map(({ object }) => objectTitle(object)), ...sources];
}

function notCheckedOf({ message, advice = '', where, internal }: Diagnostic, pair: UnitPair): NotChecked {
  const { name = message, because = '', needsFetch } = internal?.notProved ?? {};
  const group = groupsIn(pair).at(-1)!;
  const isWhole = name === declaredOf(group)?.id;
  const objects = isWhole ? objectsBehind(group) : [];
  return {
    name: isWhole && pair.after === undefined ? `${name} (removed)` : name,
    reason: because,
    advice,
    where: where!,
    ...(needsFetch && { needsFetch }),
    ...(objects.length > 0 && { objects }),
  };
}

/** The same finding in the words of a comparison. */
function inPlan(finding: Diagnostic): Diagnostic {
  const { name, because } = finding.internal!.notProved;
  return { ...finding, message: `${name} is not compared, because ${because}` };
}
