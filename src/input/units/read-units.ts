/** Reads the units of a repository that have a StatefulSet, for the commands that look at one version. */
import { posix } from 'path';
import type { Chosen } from './chosen';
import { isYttTemplate, mayHoldSet } from './file-content';
import { findUnits } from './find-units';
import { layoutOf } from './layout';
import { yttTemplate } from './left-out';
import { readSingleUnit, readPlain } from './read-plain';
import { inNamespace, isManifest, manifestsAt } from './read-unit';
import type { RepositoryAccess } from './reader';
import { type RepositoryUnits, repositoryUnits } from './repository-units';
import { findSyntaxErrors } from './syntax-errors';
import { isSyntaxError } from './yaml-objects';
import type { Plain, ReadUnit, Rendered, Unit, UnitResult } from './unit';
import type { Diagnostic } from '../../manifest/diagnostic';
import { type ManifestFile, readManifests } from '../../manifest/read';
import type { Aside } from '../../prove/report';
import { NO_FETCH } from '../fetch';
import { variableSources } from '../gitops/flux-kustomization';
import { clusterOf } from '../gitops/lookup';

export interface ReadUnits {
  readonly units: readonly ReadUnit[];
  /** Findings about units and files that are left out. The others are proved without them. */
  readonly leftOut: readonly Diagnostic[];
  /** The number of files without a Kubernetes object, such as values and workflows. */
  readonly passedOver: number;
}

/** @param chosen the folders of `--unit` */
export function readUnits(
  files: readonly ManifestFile[],
  around: RepositoryAccess,
  chosen: readonly Chosen[] = [],
): ReadUnits {
  const repository = repositoryUnits(files, around, chosen);
  const { reader, layout, plain, rest, unreferenced } = repository;
  const pointed = repository.pointed.filter((unit) => unit.files.length > 0);
  const aside = readAside(repository);
  const releases = readReleases(repository);
  const isOne =
    pointed.length + repository.rendered.length + aside.length + unitsIn(releases).length === 0 && plain.length <= 1;
  const manifests = manifestsAt(rest, reader, layout);
  const results = isOne
    ? [around.isWhole ? readWhole(manifests, plain[0], around.repository) : readSingleUnit(manifests, plain[0]?.parsed)]
    : [...plain, ...distinct(pointed), ...distinct(repository.rendered)].map((unit) => repository.read(unit, false));
  const read = [...results, ...releases];
  const found = [...rest, ...pointed.flatMap((unit) => unit.files)];
  const isTemplate = (path: string): boolean => isYttTemplate(reader.textAt(path)!) && mayHoldSet(reader.textAt(path)!);
  return {
    units: [...unitsIn(read).filter((unit) => isOne || hasResults(unit)), ...aside],
    leftOut: [
      ...findSyntaxErrors(repository),
      ...read.flatMap(({ leftOut = [] }) => leftOut),
      ...found.filter((path) => !isManifest(path, reader, layout) && isTemplate(path)).map(yttTemplate),
    ],
    passedOver: new Set([...found, ...unreferenced].filter((path) => !isManifest(path, reader, layout))).size,
  };
}

/**
 * Units that are made in the same way are read once. Units that are made in different ways, and would have the same
 * name, also get the name of their pointer, such as `apps/db + clusters/prod.yaml:db`.
 */
function distinct<U extends Rendered | Plain>(units: readonly U[]): U[] {
  const wayOf = ({ declared, ...unit }: U): string =>
    JSON.stringify([
      unit,
      variableSources(declared).length > 0 && [variableSources(declared), clusterOf(declared!.parent)],
    ]);
  return withDistinctNames([...Map.groupBy(units, wayOf).values()].map(([first]) => first));
}

function withDistinctNames<U extends Unit>(units: readonly U[]): U[] {
  const renamed = (all: readonly U[], suffixOf: (unit: U) => string): U[] => {
    const byName = Map.groupBy(all, ({ name }) => name);
    return all.map((unit) => {
      if (byName.get(unit.name)!.length === 1 || unit.declared === undefined) return unit;
      return { ...unit, name: `${unit.name} + ${suffixOf(unit)}` };
    });
  };
  return renamed(
    renamed(units, (unit) => {
      const {
        applier: { where },
        id,
      } = unit.declared!;
      const folder = 'folder' in unit ? unit.folder : unit.name;
      return unit.name === id ? clusterOf(unit) : `${posix.relative(folder, where.file)}:${id.replace(/^.*[ /]/, '')}`;
    }),
    clusterOf,
  );
}

/** Releases and the other units from elsewhere. Without `--fetch`, only the releases of the repository's own charts. */
function readReleases({ all, reader, layout, inputsOf, read, childrenOf }: RepositoryUnits): UnitResult[] {
  const fetches = reader.fetch !== NO_FETCH;
  const charts = [...layout.charts.keys()].map((folder) => posix.basename(posix.resolve(folder)));
  const mayRelease = (unit: Unit): boolean => {
    if (unit.kind === 'remote') return fetches;
    return inputsOf(unit).some((path) => {
      const text = reader.textAt(path) ?? '';
      if (unit.kind === 'helmfile') return fetches || (mayHoldSet(text) && /(?:^|\/)templates\//.test(path));
      return (
        text.includes('helm.toolkit.fluxcd.io/') &&
        (fetches || (text.includes('GitRepository') && charts.some((name) => text.includes(name))))
      );
    });
  };
  const parents = all.filter(mayRelease);
  const isElsewhere = ({ kind }: Unit): boolean => kind === 'remote' || kind === 'unknown';
  const isReported = (unit: Unit): boolean => fetches || !isElsewhere(unit) || 'hasSyntaxError' in unit;
  const found = new Set<Unit>(all.filter(isElsewhere).filter(isReported));
  for (const parent of parents) {
    for (const child of childrenOf(parent).filter(isReported)) {
      if (child.kind !== 'helmfile') found.add(child);
      if (mayRelease(child)) parents.push(child);
    }
  }
  // A release that several clusters have in the same form is proved once.
  const outputs = new Set<string>();
  const results = withDistinctNames([...found]).flatMap((unit): UnitResult[] => {
    const result = read(unit, false);
    const key = JSON.stringify([unit.declared?.id, result.output]);
    if (result.read === undefined) return [result];
    if (outputs.has(key)) return [];
    outputs.add(key);
    return [{ ...result, read: inNamespace(result.read, unit.declared?.namespace) }];
  });
  return [
    ...parents.map((unit) => (unit.kind === 'helmfile' ? read(unit) : whatHidesReleases(read(unit)))),
    ...results,
  ];
}

/** The findings about a unit that show that some of its releases, or of their values, may not have been found. */
function whatHidesReleases({ read, leftOut }: UnitResult): UnitResult {
  return { leftOut: read === undefined ? leftOut : read.diagnostics.filter(isSyntaxError) };
}

/** Reads a repository that is one unit. It needs no name, and mistakes count as they do among several units. */
function readWhole(files: readonly ManifestFile[], unit: Plain | undefined, name: string): UnitResult {
  const result = readPlain({ kind: 'plain', files: [], ...unit, name }, files, false);
  if (result.read === undefined) {
    return result.leftOut === undefined ? { read: { files: files.length, ...readManifests([]) } } : result;
  }
  return { ...result, read: { ...result.read, unit: undefined } };
}

/** Reads the sets that nothing applies, each file by itself. Mistakes in such files are not reported. */
function readAside({ reader, unreferenced, testData, read }: RepositoryUnits): ReadUnit[] {
  const ofTests = findUnits(layoutOf(testData, reader), [], reader.repository, []);
  const readAll = (aside: Aside, paths: readonly string[], rendered: readonly Rendered[]): ReadUnit[] => {
    const plain = paths.map((path): Plain => ({ kind: 'plain', name: path, files: [path] }));
    return unitsIn([...plain, ...rendered].map((unit) => read(unit, false)))
      .filter(({ manifests }) => manifests.statefulSets.length > 0)
      .map((unit) => ({ ...unit, aside, diagnostics: [] }));
  };
  return [
    ...readAll('unreferenced', unreferenced, []),
    ...readAll('test data', [...ofTests.rest, ...ofTests.unreferenced], ofTests.rendered),
  ];
}

const unitsIn = (results: readonly UnitResult[]): ReadUnit[] => results.flatMap(({ read }) => read ?? []);

/** A file may mention a StatefulSet and have none, such as the file of an autoscaler. */
const hasResults = ({ manifests, diagnostics }: ReadUnit): boolean =>
  manifests.statefulSets.length + diagnostics.length > 0;
