/** Reads both versions of a touched unit, and decides whether they can be compared. */
import { excuseOtherProgram } from './foreign';
import { declaredOf, type Group, isLoose, relativeName } from './groups';
import { groupsIn, type UnitPair } from './pairs';
import { withPreservedValues } from './preserved-values';
import { refusedUnit } from './refused';
import { mayRenderOtherwise, unreadFieldFindings } from './unread-fields';
import type { Applier } from '../../manifest/applier';
import type { Diagnostic } from '../../manifest/diagnostic';
import { isUnreadable, LEFT_OUT, NOT_RENDERED, REMOVED_API } from '../../manifest/findings';
import { allObjects, emptyLists, kindAndName, mapLists } from '../../manifest/objects';
import { readManifests } from '../../manifest/read';
import type { UnitVersion } from '../../plan/units/unit';
import { asNote, notEvaluated } from '../units/left-out';
import { readSingleUnit } from '../units/read-plain';
import { inNamespace, manifestsAt } from '../units/read-unit';
import type { Regenerated, Unit, UnitResult } from '../units/unit';
import { lineageOf } from '../gitops/lookup';

export interface Compared {
  readonly pair: UnitPair;
  /** Both absent if they cannot be compared. */
  readonly before?: UnitVersion;
  readonly after?: UnitVersion;
  /** Findings about the unit, or about parts of it, that are not compared. */
  readonly leftOut: readonly Diagnostic[];
  /** Equal for units that several clusters have in the same form. */
  readonly content?: string;
}

export const isJudged = (compared: Compared): boolean => (compared.before ?? compared.after) !== undefined;

export interface CompareOptions {
  /** Whether the new version lacks an applier of the old one. */
  readonly isRemoved: (applier: Applier) => boolean;
  /** Whether the user has named the only unit, so that all mistakes in it are reported. */
  readonly isNamed: boolean;
  /** Whether mistakes in unchanged files are somebody else's matter. */
  readonly isCommit: boolean;
}

export function compareUnit(pair: UnitPair, options: CompareOptions): Compared {
  const moved = otherTarget(pair);
  if (moved !== undefined) return { pair, leftOut: [moved] };
  // The old version comes first: the addresses that it asks for are allowed to the new one.
  const before = pair.before && readGroup(pair.before, options);
  const after = pair.after && readGroup(withPreservedValues(pair.before, pair.after), options);
  if (after !== undefined && breaksRendering(pair.after!, before, after)) {
    const kept: UnitVersion = before?.input ?? readManifests([]);
    const applier = kept.applier ?? (declaredOf(pair.after!) && applierIn(pair.after!, after, () => false));
    const refused = refusedUnit(pair.after!, after.refusal!);
    return { pair, before: kept, after: { ...kept, diagnostics: [], applier, refused }, leftOut: [] };
  }
  const leftOut = [...leftOutOfBoth(before, after), ...unreadFieldFindings(pair, before?.input, after?.input)];
  if ([before, after].some((groupResult) => groupResult !== undefined && groupResult.input === undefined))
    return { pair, leftOut };
  const lacking = lackingInOne(pair, before, after);
  if (lacking !== undefined) return { pair, leftOut: [...leftOut, lacking] };
  const appliers = groupsIn(pair)
    .map(declaredOf)
    .map((declared) => [declared?.id, declared?.applier.object]);
  const isChanged = before !== undefined && before.output !== after?.output;
  const diagnostics = isChanged && after !== undefined ? regeneratedIn(pair.after!, after.regenerated) : [];
  return {
    pair,
    before: before && withoutUnread(before.input!, after?.input),
    after: after && { ...after.input!, diagnostics: [...after.input!.diagnostics, ...diagnostics] },
    leftOut,
    ...(groupsIn(pair).every(({ units }) => units.every(({ kind }) => kind !== 'plain')) && {
      content: JSON.stringify([before?.output, after?.output, appliers]),
    }),
  };
}

/** Whether the new version has an error that the old one has not. */
function breaksRendering(group: Group, before: GroupResult | undefined, { refusal }: GroupResult): boolean {
  if (refusal === undefined || mayRenderOtherwise(group)) return false;
  if (before === undefined) return declaredOf(group) !== undefined && !refusal.needsOldVersion;
  // An unset variable does not stop every version of Flux, so the old version may well be applied.
  const wasApplied =
    before.refusal === undefined || (before.refusal.step === 'substitution' && refusal.step !== 'substitution');
  return before.isRendered && wasApplied;
}

function leftOutOfBoth(before: GroupResult | undefined, after: GroupResult | undefined): Diagnostic[] {
  const isRepaired = before?.refusal !== undefined && !before.isRendered && after?.refusal === undefined;
  const ofBefore = isRepaired ? before.leftOut.map(inOldVersion) : (before?.leftOut ?? []);
  const sameSecrets = new Set(before?.unchangedSecrets.filter((name) => after?.unchangedSecrets.includes(name)));
  return [...(after?.leftOut ?? []), ...ofBefore].filter(
    ({ internal }) => !sameSecrets.has(internal?.notProved.name ?? ''),
  );
}

function inOldVersion(finding: Diagnostic): Diagnostic {
  if (finding.internal === undefined) return finding;
  const { name, because } = finding.internal.notProved;
  const notProved = { name, because: `in the old version ${because}` };
  return { ...finding, internal: { notProved }, advice: 'compare with the last commit that was applied: plan COMMIT' };
}

/** Leaves out the old objects that a document with a typing error may still define. They would look removed. */
function withoutUnread(before: UnitVersion, after: UnitVersion | undefined): UnitVersion {
  if (!after?.diagnostics.some((diagnostic) => isUnreadable(diagnostic) && diagnostic.rule !== REMOVED_API))
    return before;
  const read = new Set(allObjects(after.manifests).map(kindAndName));
  const manifests = mapLists(before.manifests, (objects) => objects.filter((object) => read.has(kindAndName(object))));
  return { ...before, manifests };
}

/** After a typing error in a declaration, or in the unit that lists it, a release would look removed with its data. */
export function withoutDoubtfulRemovals(all: readonly Compared[]): readonly Compared[] {
  const hasUnreadable = all.some((unit) => unit.after?.diagnostics.some(isUnreadable));
  const oldUnits = (some: readonly Compared[]) =>
    new Set(some.flatMap(({ pair }) => pair.before?.units.map(identityOf) ?? []));
  const unjudged = oldUnits(all.filter((unit) => !isJudged(unit) && unit.leftOut.length > 0));
  const refused = oldUnits(all.filter((unit) => unit.after?.refused !== undefined));
  return all.map((compared) => {
    const { pair } = compared;
    const declared = pair.after === undefined ? declaredOf(pair.before!) : undefined;
    if (declared === undefined) return compared;
    const ancestors = lineageOf(declared.parent).map(identityOf);
    // A parent that cannot be rendered prunes nothing.
    if (ancestors.some((unit) => refused.has(unit))) return { pair, leftOut: [] };
    if (!hasUnreadable && !ancestors.some((unit) => unjudged.has(unit))) return compared;
    const finding = notEvaluated(declared.id, 'input that is not read may still declare it', 'correct that input');
    return { pair, leftOut: [asNote({ ...finding, where: declared.applier.where })] };
  });
}

/** The search for declarations makes other objects for the same units. */
const identityOf = (unit: Unit) => unit.declared ?? unit.name;

interface GroupResult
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

function readGroup(group: Group, { isRemoved, isNamed, isCommit }: CompareOptions): GroupResult {
  const { units, side } = group;
  const { reader, layout } = side.units;
  const results = units.map((unit) => {
    if (isNamed && unit.kind === 'plain') return readSingleUnit(manifestsAt(unit.files, reader, layout), unit.parsed);
    return side.units.read(unit);
  });
  const reads = results.flatMap(({ read }, at) =>
    read === undefined ? [] : [inNamespace(read, units[at].declared?.namespace)],
  );
  const isOwn = ({ where }: Diagnostic): boolean =>
    !isCommit || units[0].kind !== 'plain' || where === undefined || side.isChanged(where.file);
  const own = reads.flatMap(({ diagnostics }) => diagnostics).filter(isOwn);
  const mayBeForeign = isCommit && !isNamed && isLoose(group);
  const found = mayBeForeign ? own.map((diagnostic) => excuseOtherProgram(diagnostic, side)) : own;
  const isLeftOut = ({ rule, internal }: Diagnostic): boolean =>
    rule === LEFT_OUT || (rule === NOT_RENDERED && internal !== undefined);
  const gaps = results.flatMap((result) => result.gaps ?? []);
  const unchangedSecrets = gaps.filter(({ secretFiles }) => secretFiles && !secretFiles.some(side.isChanged));
  const result = {
    isRendered: results.every(({ read, targets }) => read !== undefined || targets !== undefined),
    unchangedSecrets: unchangedSecrets.map(({ reference }) => reference),
    leftOut: [...results.flatMap(({ leftOut = [] }) => leftOut).filter(isOwn), ...found.filter(isLeftOut)],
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

function applierIn(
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

/** Another branch has other files, and another cluster other objects. */
function otherTarget({ before, after }: UnitPair): Diagnostic | undefined {
  if (before === undefined || after === undefined) return undefined;
  const isRemote = ({ units }: Group) => units[0].kind === 'remote';
  const declared = declaredOf(after);
  if (declared === undefined || isRemote(before) !== isRemote(after)) return undefined;
  const targetsOf = ({ units }: Group) => units.flatMap((unit) => unit.declared?.target || []);
  const oldTargets = targetsOf(before);
  const added = targetsOf(after).find((target) => !oldTargets.includes(target));
  if (added === undefined || (oldTargets.length === 0 && !added.includes('cluster'))) return undefined;
  const reason = `it now applies ${added.startsWith('the cluster') ? 'its objects to ' : ''}${added}`;
  const advice = 'compare what runs there with what it applies: plan OLD NEW';
  return asNote({ ...notEvaluated(declared.id, reason, advice), where: declared.applier.where });
}

/** Equal if two versions lack the same charts and files. Remote bases are only counted: an address has its version. */
function missingParts({ gaps }: GroupResult): string {
  const withObjects = gaps.filter(({ role, cause }) => role === 'objects' && cause !== 'plugin');
  const names = withObjects.map(({ cause, reference }) => (cause === 'remote' ? cause : reference));
  return names.sort().join();
}

/** The objects of a chart or a remote base that only one version has would look created or removed. */
function lackingInOne(
  pair: UnitPair,
  before: GroupResult | undefined,
  after: GroupResult | undefined,
): Diagnostic | undefined {
  if (before === undefined || after === undefined) return undefined;
  if (missingParts(before) === missingParts(after)) return undefined;
  const name = relativeName(pair.after!.side, pair.after!.units[0]);
  const [{ file }] = [...after.gaps, ...before.gaps];
  const finding = {
    ...notEvaluated(name, 'one version lacks a part that the other has', 'see the parts that are left out'),
    where: { file, line: 1, column: 1 },
  };
  return after.gaps.some(({ cause }) => cause === 'missing') ? finding : asNote(finding);
}

function regeneratedIn(group: Group, all: readonly Regenerated[]): Diagnostic[] {
  const declared = declaredOf(group);
  if (declared === undefined || all.length === 0) return [];
  const keys = all.map(({ secret, key }) => `${key} of Secret ${secret}`).join(', ');
  const why =
    declared.applier.release === undefined ? 'it is rendered without lookup' : 'it does not look up the present one';
  return [
    {
      rule: 'manifest/random-value',
      severity: 'warning',
      message: `this change gives ${keys} a new value: the chart makes it at random, and ${why}`,
      advice:
        'set the value that the cluster has, best from a Secret of your own (most charts call that existingSecret)',
      where: declared.applier.where,
    },
  ];
}
