/** Reads both versions of a touched unit, and decides whether they can be compared. */
import { declaredOf, type Group } from './groups';
import { groupsIn, type UnitPair } from './pairs';
import { withPreservedValues } from './preserved-values';
import { applierIn, type CompareOptions, type GroupResult, readGroup } from './read-group';
import { refusedUnit } from './refused';
import { withUnevenParts } from './uneven-parts';
import { mayRenderOtherwise, unreadFieldFindings } from './unread-fields';
import type { Diagnostic } from '../../manifest/diagnostic';
import { readManifests } from '../../manifest/read';
import type { UnitVersion } from '../../plan/units/unit';
import { asNote, notEvaluated } from '../units/left-out';
import type { Gap } from '../units/repository-files';
import type { Refusal, Regenerated } from '../units/unit';

export interface Compared {
  readonly pair: UnitPair;
  /** Both absent if they cannot be compared. */
  readonly before?: UnitVersion;
  readonly after?: UnitVersion;
  /** Findings about the unit, or about parts of it, that are not compared. */
  readonly leftOut: readonly Diagnostic[];
  /** Present if objects that the new version lacks may be in a part that was not read. */
  readonly hidesRemovals?: true;
  /** Present if a chart or a remote base of the unit was not read. */
  readonly lacksParts?: true;
  /** Equal for units that several clusters have in the same form. */
  readonly content?: string;
}

export const isJudged = (compared: Compared): boolean => (compared.before ?? compared.after) !== undefined;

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
  if (after?.refusal?.step === 'substitution') leftOut.push(lastingSubstitutionError(pair.after!, after.refusal));
  if ([before, after].some((groupResult) => groupResult !== undefined && groupResult.input === undefined))
    return { pair, leftOut };
  const uneven = before && after && withUnevenParts(pair.after!, before, after);
  leftOut.push(...(uneven?.findings ?? []));
  if (uneven !== undefined && uneven.before === undefined) return { pair, leftOut };
  const appliers = groupsIn(pair)
    .map(declaredOf)
    .map((declared) => [declared?.id, declared?.applier.object]);
  const isChanged = before !== undefined && before.output !== after?.output;
  const diagnostics = isChanged && after !== undefined ? regeneratedIn(pair.after!, after.regenerated) : [];
  if (before === undefined && after?.refusal && after.gaps.some(({ cause }) => cause === 'missing')) {
    diagnostics.push(unbuildable(pair.after!, after.refusal));
  }
  return {
    pair,
    before: uneven?.before ?? before?.input,
    ...(uneven?.hidesRemovals && { hidesRemovals: true }),
    ...([before, after].some((version) => version?.gaps.some(isFromElsewhere)) && { lacksParts: true }),
    after: after && { ...after.input!, diagnostics: [...after.input!.diagnostics, ...diagnostics] },
    leftOut,
    ...(groupsIn(pair).every(({ units }) => units.every(({ kind }) => kind !== 'plain')) && {
      content: JSON.stringify([before?.output, after?.output, appliers]),
    }),
  };
}

const isFromElsewhere = ({ cause }: Gap): boolean => ['chart', 'dependency', 'remote'].includes(cause);

/** Whether the new version has an error that the old one has not. */
function breaksRendering(group: Group, before: GroupResult | undefined, { refusal }: GroupResult): boolean {
  if (refusal === undefined || mayRenderOtherwise(group)) return false;
  if (before === undefined) return declaredOf(group) !== undefined && !refusal.needsOldVersion;
  const wasApplied =
    before.refusal === undefined || (before.refusal.needsStrictMode === true && !refusal.needsStrictMode);
  return before.isRendered && wasApplied;
}

/** Only a warning, because no tool is known to apply the new unit. */
function unbuildable(group: Group, refusal: Refusal): Diagnostic {
  return {
    rule: 'manifest/missing-file',
    severity: 'warning',
    message: `a new kustomization cannot be built: ${refusal.error}`,
    reason: 'kustomize then gives none of its objects',
    advice: 'add the file, or correct its name',
    where: refusedUnit(group, refusal).where,
  };
}

/** The change is not to blame, but Flux may apply none of it. */
function lastingSubstitutionError(group: Group, { error }: Refusal): Diagnostic {
  const { id, applier } = declaredOf(group)!;
  const finding = notEvaluated(`whether Flux applies ${id}`, error, 'set the variable in postBuild, or write $${');
  return asNote({ ...finding, where: applier.where });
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
