/** The last lines of a plan: what was checked, what was not, and the exit code. */
import { unique } from '../../manifest/grouped';
import { effectsText } from './effects';
import { listed, notCheckedLines } from './not-checked';
import { momentsOf } from './rows';
import { thousands } from '../../base/format';
import { EXIT } from '../../manifest/exit-code';
import type { Affected, Consequence, Headline, ObjectPlan, Plan, SetPlan } from '../../plan/report';
import { affectedBy, failsRun, isSerious, qualifiedName } from '../../plan/report';
import { counted, presentWidth, wrap } from '../format/layout';
import type { Palette } from '../format/palette';
import { exitColour } from '../format/text-options';

/** The last line has the exit code. */
export function planSummary(plan: Plan, palette: Palette): string[] {
  const { exitCode } = plan;
  const counts = countsText(plan);
  const end = exitLine(plan);
  const paint = exitColour(exitCode, palette);
  const isLong = counts.length + end.length + 2 > presentWidth();
  return [
    ...planNotes(plan)
      .flatMap((line) => wrap(line, ''))
      .map(palette.faint),
    ...(counts === '' || isLong
      ? [...(counts === '' ? [] : wrap(counts, '')), paint(end)]
      : [`${counts}  ${paint(end)}`]),
  ];
}

/** The sentences about what was checked, and what was not. */
export const planNotes = (plan: Plan): string[] => [
  ...checkedText(plan),
  ...notCheckedLines(plan),
  ...unknownStartText(plan),
  ...unknownDataText(plan),
];

type AsCode = (text: string) => string;

/** @param asCode formats the parts that the user types. No other part has text from the manifests. */
export const exitLine = (plan: Plan, asCode: AsCode = (text) => text): string =>
  `Exit ${plan.exitCode}: ${meaningOf(plan, asCode)}.`;

function meaningOf(plan: Plan, asCode: AsCode): string {
  if (plan.exitCode === EXIT.passed) return passedText(plan);
  if (plan.exitCode === EXIT.unreadable) return 'there is input that cannot be read';
  return plan.exitCode === EXIT.inconclusive ? undecidedText(plan, asCode) : nextStep(plan, asCode);
}

function undecidedText({ notChecked = [], files, objects }: Plan, asCode: AsCode): string {
  if (notChecked.some(({ needsFetch }) => needsFetch))
    return `inconclusive: add ${asCode('--fetch')} to open what has changed`;
  if (files === undefined && objects.some(({ unchecked, internal }) => unchecked && internal?.appliesOthers))
    return `inconclusive: to open what these objects apply, compare two directories with ${asCode('--fetch')}`;
  return 'inconclusive: a unit cannot be fetched or rendered, or a StatefulSet is too large';
}

function passedText(plan: Plan): string {
  const { files = [], notChecked = [] } = plan;
  const { checked } = plan.coverage;
  const isWhole = plan.coverage.unchecked + notChecked.length === 0;
  const consequences = affectedBy(plan).flatMap((affected) => affected.consequences);
  if (consequences.some(({ accepted }) => accepted !== undefined)) return 'every finding that fails is accepted';
  const warnings = consequences.filter(({ headline }) => headline === 'WARNING').length;
  if (warnings > 0) return `${counted(warnings, 'warning')} to settle before the merge`;
  if (checked === 0 && isWhole) {
    if (files.some(({ status }) => status === 'judged')) return 'nothing changes';
    return files.length === 0
      ? 'there is nothing to check'
      : `no unit reads the ${counted(files.length, 'changed file')}`;
  }
  const effects = effectsText(plan);
  const scope = `${counted(checked, 'object')} checked`;
  if (isWhole) return `${effects ?? 'nothing changes'} (${scope})`;
  if (effects === undefined) return 'the effects of what is not checked are not known';
  return `${effects} (${scope}, and a part not checked)`;
}

/** Each consequence that fails is accepted on its own. */
export const idsToAccept = (plan: Plan): string[] =>
  unique(
    affectedBy(plan).flatMap((object) =>
      object.consequences.filter(failsRun).map(({ rule }) => `${qualifiedName(object)}/${rule}`),
    ),
  );

function nextStep(plan: Plan, asCode: AsCode): string {
  const names = idsToAccept(plan);
  if (names.length === 0) return 'change the manifests';
  const option = asCode(`--accept ${names.length === 1 ? names[0] : 'NAME'}=REASON`);
  if (names.length === 1) return `change the manifests, or accept it: ${option}`;
  const shown = names.slice(0, MOST_NAMES).map(asCode);
  const more = names.length > MOST_NAMES ? ', ...' : '';
  return `change the manifests, or accept each with ${option}: ${shown.join(', ')}${more}`;
}

const MOST_NAMES = 4;

/** The counts, with the headlines that each includes. */
const COUNTED: readonly (readonly [words: string, headlines: readonly Headline[]])[] = [
  ['rejected', ['REJECTED']],
  ['losing data', ['DATA LOSS']],
  ['breaking', ['BREAKS', 'STUCK']],
  ['risking quorum', ['QUORUM']],
  ['with a warning', ['WARNING']],
  ['rolling', ['ROLLS']],
  ['scaling', ['SCALES']],
  ['created', ['CREATED', 'RENAMED']],
  ['removed', ['REMOVED']],
  ['changing without a restart', ['WAITS', 'CHANGES']],
];

/** Empty if there is only one row, which shows as much. */
function countsText(plan: Plan): string {
  const headlines = momentsOf(affectedBy(plan)).map(({ consequences: [{ headline }] }) => headline);
  if (headlines.length < 2) return '';
  const counts = COUNTED.map(
    ([words, meant]) => [words, headlines.filter((headline) => meant.includes(headline)).length] as const,
  );
  const claims = plan.sets.flatMap(({ claims: { deleted }, afterSteps }) => [
    ...deleted,
    ...(afterSteps?.claims.deleted ?? []),
  ]).length;
  return `Plan: ${[
    ...counts.filter(([, count]) => count > 0).map(([word, count]) => `${thousands(count)} ${word}`),
    ...(claims > 0 ? [`${counted(claims, 'PVC')} deleted`] : []),
  ].join(', ')}.`;
}

/** These pods get other volumes, or the set or its data are deleted, which the proof is not about. */
const BEYOND_PROOF: readonly Consequence['rule'][] = ['data-loss', 'moved', 'new-volume', 'recreated', 'removed'];

const isProved = ({ verdicts, consequences, claims, afterSteps }: SetPlan): boolean =>
  verdicts.length > 0 &&
  verdicts.every(({ verdict }) => verdict === 'PROVED') &&
  claims.deleted.length + (afterSteps?.claims.deleted.length ?? 0) === 0 &&
  consequences.every(({ rule }) => !BEYOND_PROOF.includes(rule));

/** For a refused set, the proof is about the steps that replace the change. */
function checkedText(plan: Plan): string[] {
  const proved = Map.groupBy(plan.sets.filter(isProved), ({ outcome }) => outcome === 'refused');
  // A reader takes a sentence without names for one about these rows too.
  const rows = affectedBy(plan).filter(
    ({ kind, consequences }) =>
      kind === undefined || consequences.some((each) => isSerious(each) || BEYOND_PROOF.includes(each.rule)),
  );
  return [false, true].flatMap((isRefused) => {
    const sets = proved.get(isRefused);
    if (sets === undefined) return [];
    const covered = new Set<Affected>(sets);
    const names = rows.every((row) => covered.has(row)) ? '' : ` of ${listed(unique(sets.map(placedName)))}`;
    const when = isRefused ? ' for the steps after "instead"' : ', also during another rollout and when you revert';
    return `Checked${when}: every pod${names} keeps its name and volumes.`;
  });
}

const placedName = (set: SetPlan): string =>
  set.internal?.needsUnit ? `${qualifiedName(set)} (${set.unit})` : qualifiedName(set);

const withUnknownData = ({ sets, objects }: Plan): (SetPlan | ObjectPlan)[] =>
  [...sets, ...objects].filter(({ unknownForData }) => unknownForData !== undefined);

/** Without workloads whose change fails anyway. */
function unknownDataText(plan: Plan): string[] {
  const all = [
    ...new Set(
      withUnknownData(plan)
        .filter(({ consequences = [] }) => !consequences.some(failsRun))
        .map(({ name, unknownForData }) => `${name} (changed: ${unknownForData!.join(', ')})`),
    ),
  ];
  const more = all.length > MOST_NAMES ? ` and ${counted(all.length - MOST_NAMES, 'other')}` : '';
  if (all.length === 0) return [];
  return [`Not known: the effect on the data of ${all.slice(0, MOST_NAMES).join(', ')}${more}.`];
}

export const hasUnknownStart = ({ start, internal }: SetPlan | ObjectPlan): boolean =>
  start === 'not known' && !internal?.isTested;

/** Without workloads whose row says more. */
function unknownStartText({ sets, objects }: Plan): string[] {
  const rows = [...sets, ...objects].filter((row) => hasUnknownStart(row) && !row.consequences?.some(isSerious));
  const names = unique(rows.map(({ name }) => name));
  return names.length === 0 ? [] : [`Not known: whether the new pods of ${listed(names)} start.`];
}
