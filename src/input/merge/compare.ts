/** Reads both versions of a touched unit, and decides whether they can be compared. */
import { declaredOf, type Group, nameIn } from './groups';
import { groupsIn, type Pair } from './touched';
import type { Applier } from '../../manifest/applier';
import type { Diagnostic } from '../../manifest/diagnostic';
import { isUnreadable, LEFT_OUT, NOT_RENDERED } from '../../manifest/findings';
import { emptyLists, mapLists } from '../../manifest/objects';
import { readManifests } from '../../manifest/read';
import type { PlanInput } from '../../plan';
import { asNote, notEvaluated } from '../units/left-out';
import { readOnly } from '../units/read-plain';
import { inNamespace, manifestsAt } from '../units/read-unit';
import type { Regenerated, Unit, UnitResult } from '../units/unit';

export interface Compared {
  readonly pair: Pair;
  /** Both absent if they cannot be compared. */
  readonly old?: PlanInput;
  readonly new?: PlanInput;
  /** Findings about the unit, or about parts of it, that are not compared. */
  readonly leftOut: readonly Diagnostic[];
  /** Equal for units that several clusters have in the same form. */
  readonly content?: string;
}

export const isJudged = (compared: Compared): boolean => (compared.old ?? compared.new) !== undefined;

export interface Comparing {
  /** Whether the new version lacks an applier of the old one. */
  readonly isRemoved: (applier: Applier) => boolean;
  /** Whether the user has named the only unit, so that all mistakes in it are reported. */
  readonly isNamed: boolean;
  /** Whether mistakes in unchanged files are somebody else's matter. */
  readonly isCommit: boolean;
}

export function compare(pair: Pair, comparing: Comparing): Compared {
  const { old, new: written } = pair;
  const moved = otherTarget(pair);
  if (moved !== undefined) return { pair, leftOut: [moved] };
  // The old version comes first: the addresses that it asks for are allowed to the new one.
  const [before, after] = [old, written].map((group) => group && resultOf(group, comparing));
  const leftOut = [...(after?.leftOut ?? []), ...(before?.leftOut ?? [])];
  const isWhole = before === undefined || (before.input !== undefined && before.refusal === undefined);
  if (after?.refusal !== undefined && isWhole && declaredOf(written!) !== undefined) {
    const kept: PlanInput = before?.input ?? readManifests([]);
    const applier = applierIn(written!, after, () => false);
    const refused = { applier, error: after.refusal };
    const unchanged = { ...kept, diagnostics: [], applier: kept.applier ?? applier, refused };
    return { pair, old: kept, new: unchanged, leftOut: [] };
  }
  if ([before, after].some((each) => each !== undefined && each.input === undefined)) return { pair, leftOut };
  const lacking = lackingInOne(pair, before, after);
  if (lacking !== undefined) return { pair, leftOut: [...leftOut, lacking] };
  const appliers = groupsIn(pair)
    .map(declaredOf)
    .map((declared) => [declared?.id, declared?.applier.object]);
  const isChanged = before !== undefined && before.output !== after?.output;
  const diagnostics = isChanged && after !== undefined ? regeneratedIn(written!, after.regenerated) : [];
  return {
    pair,
    old: before?.input,
    new: after && { ...after.input!, diagnostics: [...after.input!.diagnostics, ...diagnostics] },
    leftOut,
    ...(groupsIn(pair).every(({ units }) => units.every(({ kind }) => kind !== 'plain')) && {
      content: JSON.stringify([before?.output, after?.output, appliers]),
    }),
  };
}

/** After a typing error in a declaration, or in the unit that lists it, a release would look removed with its data. */
export function withoutDoubtfulRemovals(all: readonly Compared[]): readonly Compared[] {
  const hasUnreadable = all.some((each) => each.new?.diagnostics.some(isUnreadable));
  const unjudged = new Set(all.filter((each) => !isJudged(each)).flatMap(({ pair }) => pair.old?.units ?? []));
  const isInDoubt = (unit: Unit | undefined): boolean =>
    hasUnreadable || (unit !== undefined && (unjudged.has(unit) || isInDoubt(unit.declared?.parent)));
  return all.map((compared) => {
    const { pair } = compared;
    const declared = pair.new === undefined ? declaredOf(pair.old!) : undefined;
    if (declared === undefined || !isInDoubt(declared.parent)) return compared;
    const finding = notEvaluated(declared.id, 'input that is not read may still declare it', 'correct that input');
    return { pair, leftOut: [asNote({ ...finding, where: declared.applier.where })] };
  });
}

interface Result
  extends
    Pick<UnitResult, 'refusal' | 'output' | 'chart'>,
    Required<Pick<UnitResult, 'leftOut' | 'gaps' | 'regenerated'>> {
  /** Absent if a unit of the group cannot be read. */
  readonly input?: PlanInput;
}

function resultOf(group: Group, { isRemoved, isNamed, isCommit }: Comparing): Result {
  const { units, side } = group;
  const { reader, layout } = side.units;
  const results = units.map((unit) =>
    isNamed && unit.kind === 'plain'
      ? readOnly(manifestsAt(unit.files, reader, layout), unit.written)
      : side.units.read(unit),
  );
  const reads = results.flatMap(({ read }, at) =>
    read === undefined ? [] : [inNamespace(read, units[at].declared?.namespace)],
  );
  const isOwn = ({ where }: Diagnostic): boolean =>
    !isCommit || units[0].kind !== 'plain' || where === undefined || side.isChanged(where.file);
  const found = reads.flatMap(({ diagnostics }) => diagnostics).filter(isOwn);
  const isLeftOut = ({ rule, internal }: Diagnostic): boolean =>
    rule === LEFT_OUT || (rule === NOT_RENDERED && internal !== undefined);
  const result = {
    leftOut: [...results.flatMap(({ leftOut = [] }) => leftOut).filter(isOwn), ...found.filter(isLeftOut)],
    gaps: results.flatMap(({ gaps = [] }) => gaps),
    regenerated: results.flatMap(({ regenerated = [] }) => regenerated),
    refusal: results.find(({ refusal }) => refusal !== undefined)?.refusal,
    chart: results[0].chart,
    output: results.map(({ output }) => output).join(),
  };
  if (reads.length < units.length) return result;
  const input = {
    manifests:
      reads.length === 1
        ? reads[0].manifests
        : mapLists(emptyLists(), (_, list) => reads.flatMap(({ manifests }) => manifests[list])),
    diagnostics: found.filter((each) => !isLeftOut(each)),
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
  isRemoved: Comparing['isRemoved'],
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
function otherTarget({ old, new: written }: Pair): Diagnostic | undefined {
  const [before, after] = [old, written].map((group) => group?.units.flatMap(({ declared }) => declared?.target || []));
  if (before === undefined || after === undefined) return undefined;
  const [wasRemote, isRemote] = [old!, written!].map(({ units: [first] }) => first.kind === 'remote');
  if (wasRemote !== isRemote) return undefined;
  const added = after.find((each) => !before.includes(each));
  const { id, applier } = declaredOf(written!) ?? {};
  if (added === undefined || id === undefined || (before.length === 0 && !added.includes('cluster'))) return undefined;
  const reason = `it now applies ${added.startsWith('the cluster') ? 'its objects to ' : ''}${added}`;
  const advice = 'compare what runs there with what it applies: plan OLD NEW';
  return asNote({ ...notEvaluated(id, reason, advice), where: applier!.where });
}

/** The objects of a chart or a remote base that only one version has would look created or removed. */
function lackingInOne(
  { new: written }: Pair,
  before: Result | undefined,
  after: Result | undefined,
): Diagnostic | undefined {
  if (before === undefined || after === undefined) return undefined;
  // The address of a remote base has its version.
  const [old, now] = [before, after].map(({ gaps }) =>
    gaps
      .filter(({ role, cause }) => role === 'objects' && cause !== 'plugin')
      .map(({ cause, reference }) => (cause === 'remote' ? cause : reference))
      .sort()
      .join(),
  );
  if (old === now) return undefined;
  const name = nameIn(written!.side, written!.units[0]);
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
