/** Accounts for every changed file: it has reached a unit that is judged, or is no input of any, or is not checked. */
import { type Compared, isJudged } from './compare';
import { declaredOf, type Group, isGuess, nameOf, type Side } from './groups';
import { groupsIn, type Pair } from './touched';
import { fileNotChecked, unreadFile } from './unread-files';
import { below, type Versions } from './versions';
import type { Diagnostic } from '../../manifest/diagnostic';
import { NOT_RENDERED } from '../../manifest/findings';
import { groupedBy } from '../../manifest/grouped';
import type { FileCoverage } from '../../plan';
import type { NotChecked } from '../../plan/report';
import { joined } from '../units/paths';

export interface Read {
  readonly versions: Versions;
  /** The new one first. */
  readonly sides: readonly Side[];
  /** All touched units, and the results of those that were compared. */
  readonly pairs: readonly Pair[];
  readonly compared: readonly Compared[];
  /** Changed files that are handed to Terraform. */
  readonly foreign: readonly string[];
}

/** Something that is not checked, with the changed files that lead to it. */
interface Open {
  readonly entry: NotChecked;
  readonly files: readonly string[];
}

/** The diagnostics are those findings that make the plan inconclusive. */
export function accountOf(
  { versions, sides, pairs, compared, foreign }: Read,
  isIgnored: (path: string) => boolean,
): { readonly account: FileCoverage; readonly diagnostics: Diagnostic[] } {
  const judged = compared.filter(isJudged);
  const leftOut = withoutFailedGuesses(compared, judged).flatMap(({ pair, leftOut: all }) =>
    all.map((finding) => ({ finding, pair })),
  );
  const read = new Set(pairs.flatMap(filesRead));
  const open: Open[] = [
    ...leftOut.map(({ finding, pair }) => ({ entry: notCheckedOf(finding, pair), files: pair.files })),
    ...foreign.map((name) => ({ entry: ofTerraform(joined(versions.new.path, name)), files: [name] })),
    ...versions.changed
      .filter((name) => !read.has(name))
      .flatMap((name) => {
        const entry = unreadFile(name, sides, versions, isIgnored);
        return entry === undefined ? [] : [{ entry, files: [name] }];
      }),
  ];
  const unchecked = new Set(open.flatMap(({ files }) => files));
  const statusOf = (path: string): FileCoverage['files'][number]['status'] => {
    if (unchecked.has(path)) return 'not checked';
    return read.has(path) ? 'judged' : 'no input';
  };
  const followed = new Set(judged.flatMap(({ pair }) => groupsIn(pair).flatMap(objectsBehind)));
  const entries = groupedBy(
    open.map(({ entry }) => entry),
    ({ name, reason }) => JSON.stringify([name, reason]),
  );
  return {
    account: {
      files: versions.changed.map((path) => ({ path, status: statusOf(path) })),
      notChecked: [...entries.values()].map(([first]) => first),
      isFollowed: ({ kind, name }) => followed.has(`${kind} ${name}`),
    },
    diagnostics: [
      ...versions.diagnostics,
      ...leftOut.flatMap(({ finding }) => (finding.rule === NOT_RENDERED ? inPlan(finding) : [])),
    ],
  };
}

const ofTerraform = (file: string): NotChecked =>
  fileNotChecked(
    file,
    'it belongs to a module of Terraform, and neither Flux nor Argo CD applies it',
    'if kubectl does, name it as the path to compare',
  );

/** A chart may refuse its own values, and those of an environment that no release has, if others show the change. */
function withoutFailedGuesses(compared: readonly Compared[], judged: readonly Compared[]): Compared[] {
  const filesOf = (all: readonly Compared[]): ReadonlySet<string> => new Set(all.flatMap(({ pair }) => pair.files));
  const [byAny, byReleases] = [filesOf(judged), filesOf(judged.filter(({ pair }) => !groupsIn(pair).every(isGuess)))];
  return compared.filter((each) => {
    const groups = groupsIn(each.pair);
    const hasValues = groups.some(({ units: [unit] }) => unit.kind === 'chart' && unit.values.length > 0);
    return (
      isJudged(each) ||
      !groups.every(isGuess) ||
      !each.pair.files.every((file) => (hasValues ? byReleases : byAny).has(file))
    );
  });
}

/** The changed files that a unit is made from. A helmfile is evaluated for more files than it then reads. */
const filesRead = (pair: Pair): string[] =>
  groupsIn(pair).flatMap(({ units: [unit], side }) => {
    const reads = unit.kind === 'helmfile' ? side.units.read(unit).reads : undefined;
    return reads === undefined ? pair.files : reads.map((path) => below(side, path));
  });

/** The objects whose change the plan of a unit shows: its applier, the set that generates that, and its sources. */
function objectsBehind(group: Group): string[] {
  const { applier, sources = [] } = declaredOf(group) ?? {};
  if (applier?.object.kind === undefined) return [];
  return [
    nameOf(applier.object),
    ...(applier.parent?.object.kind === 'ApplicationSet' ? [nameOf(applier.parent.object)] : []),
    ...sources,
  ];
}

function notCheckedOf({ message, advice = '', where, internal }: Diagnostic, pair: Pair): NotChecked {
  const { name = message, because = '', needsFetch } = internal?.notProved ?? {};
  const group = groupsIn(pair).at(-1)!;
  const isWhole = name === declaredOf(group)?.id;
  const objects = isWhole ? objectsBehind(group) : [];
  return {
    name: isWhole && pair.new === undefined ? `${name} (removed)` : name,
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
