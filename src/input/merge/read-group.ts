/** Reads one version of the units that are applied together, such as the sources of one Application. */
import { excuseOtherProgram } from './foreign';
import { declaredOf, type Group, isLoose } from './groups';
import type { Applier } from '../../manifest/applier';
import type { Diagnostic } from '../../manifest/diagnostic';
import { LEFT_OUT, NOT_RENDERED } from '../../manifest/findings';
import { emptyLists, mapLists } from '../../manifest/objects';
import type { UnitVersion } from '../../plan/units/unit';
import { readSingleUnit } from '../units/read-plain';
import { inNamespace, manifestsAt } from '../units/read-unit';
import type { UnitResult } from '../units/unit';

export interface CompareOptions {
  /** Whether the new version lacks an applier of the old one. */
  readonly isRemoved: (applier: Applier) => boolean;
  /** Whether the user has named the only unit, so that all mistakes in it are reported. */
  readonly isNamed: boolean;
  /** Whether mistakes in unchanged files are somebody else's matter. */
  readonly isCommit: boolean;
}

export interface GroupResult
  extends
    Pick<UnitResult, 'refusal' | 'output' | 'chart'>,
    Required<Pick<UnitResult, 'leftOut' | 'gaps' | 'regenerated'>> {
  /** Absent if a unit of the group cannot be read. */
  readonly input?: UnitVersion;
  /** Also true for a helmfile, which has releases and no objects. */
  readonly isRendered: boolean;
  /** The plugins that only decrypt files which do not change. */
  readonly unchangedSecrets: readonly string[];
}

export function readGroup(group: Group, { isRemoved, isNamed, isCommit }: CompareOptions): GroupResult {
  const { units, side } = group;
  const { reader, layout } = side.units;
  const results = units.map((unit) => {
    if (isNamed && unit.kind === 'plain') return readSingleUnit(manifestsAt(unit.files, reader, layout), unit.parsed);
    return side.units.read(unit);
  });
  const reads = results.flatMap(({ read }, at) =>
    read === undefined ? [] : [inNamespace(read, units[at].declared?.namespace)],
  );
  // Only the files of a plain folder are independent: any other unit is affected by a finding in an unchanged file.
  const ownFindings = (findingsOf: (result: UnitResult) => readonly Diagnostic[] | undefined): Diagnostic[] =>
    results.flatMap((result, at) => {
      const findings = findingsOf(result) ?? [];
      if (!isCommit || units[at].kind !== 'plain' || result.read === undefined) return findings;
      return findings.filter(({ where }) => where === undefined || side.isChanged(where.file));
    });
  const own = ownFindings(({ read }) => read?.diagnostics);
  const mayBeForeign = isCommit && !isNamed && isLoose(group);
  const found = mayBeForeign ? own.map((diagnostic) => excuseOtherProgram(diagnostic, side)) : own;
  const isLeftOut = ({ rule, internal }: Diagnostic): boolean =>
    rule === LEFT_OUT || (rule === NOT_RENDERED && internal !== undefined);
  const gaps = results.flatMap((result) => result.gaps ?? []);
  const unchangedSecrets = gaps.filter(({ secretFiles }) => secretFiles && !secretFiles.some(side.isChanged));
  const result = {
    isRendered: results.every(({ read, targets }) => read !== undefined || targets !== undefined),
    unchangedSecrets: unchangedSecrets.map(({ reference }) => reference),
    leftOut: [...ownFindings(({ leftOut }) => leftOut), ...found.filter(isLeftOut)],
    gaps,
    regenerated: results.flatMap(({ regenerated = [] }) => regenerated),
    refusal:
      results.find(({ refusal }) => refusal !== undefined)?.refusal ??
      (units[0].declared && side.units.substitutionErrorOf(units[0])),
    chart: results[0].chart,
    output: results.map(({ output }) => output).join(),
  };
  if (reads.length < units.length) return result;
  const input = {
    manifests:
      reads.length === 1
        ? reads[0].manifests
        : mapLists(emptyLists(), (_, list) => reads.flatMap(({ manifests }) => manifests[list])),
    diagnostics: found.filter((diagnostic) => !isLeftOut(diagnostic)),
    removed: reads.flatMap(({ removed = [] }) => removed),
    repeated: reads.flatMap(({ repeated = [] }) => repeated),
    ...(results.some(({ crds }) => crds) && { crds: results.flatMap(({ crds = [] }) => crds) }),
    ...(declaredOf(group) && { applier: applierIn(group, result, isRemoved) }),
  };
  return { ...result, input };
}

export function applierIn(
  group: Group,
  { chart = '' }: Pick<UnitResult, 'chart'>,
  isRemoved: CompareOptions['isRemoved'],
): Applier {
  const marked = (applier: Applier): Applier => ({
    ...applier,
    ...(applier.parent && { parent: marked(applier.parent) }),
    ...(isRemoved(applier) && { isRemoved: true }),
  });
  const applier = marked(declaredOf(group)!.applier);
  return applier.release === undefined ? applier : { ...applier, release: { ...applier.release, chart } };
}
