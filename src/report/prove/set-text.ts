import { assurances } from './assurances';
import { type Earlier, type EarlierOf, failure, type FailureOptions, repeated } from './failure';
import { place } from './finding';
import { fails, type Finding, findings, isAboutLostData, isFormal } from './findings';
import { listText } from './guarantee-list';
import { mayLoseAllData, worstLosses } from './losses';
import { MARKS } from './marks';
import { isOnlyHygiene } from './matrix';
import { keepsStated, labelledText, remainingLines, shortScope, statedLines } from './stated-list';
import { editedAt, type FailOn } from '../../manifest/diagnostic';
import { type BoundedCell, isExcused, isOpen, type OpenCell, type SetReport } from '../../prove/report';
import { counted, presentWidth, wrap } from '../format/layout';

/** The result for a set, with its findings sorted by what they ask of the user. */
export interface SetOutcome {
  readonly status: 'PASSED' | 'FAILED' | 'UNDECIDED';
  /** The findings that fail the run, the worst first. Each group is fixed by one change. */
  readonly failing: readonly (readonly Finding[])[];
  /** The answers that are not decided. */
  readonly open: readonly OpenCell[];
  /** Warnings, questions, and limits that a change would avoid where these do not fail the run. Formal ones last. */
  readonly suggestions: readonly Finding[];
  readonly accepted: readonly Finding[];
  readonly mayLoseAllData: boolean;
}

const saysTheSame = ({ diagnostic: a }: Finding, { diagnostic: b }: Finding): boolean =>
  a.message === b.message && a.advice === b.advice && a.where?.line === b.where?.line;

export function outcomeOf(set: SetReport, failOn: FailOn): SetOutcome {
  const all = findings(set);
  const failing = all.filter((finding) => !(finding.cell && isExcused(finding.cell)) && fails(finding, failOn));
  const open = set.cells.filter(isOpen);
  // A suggestion that proposes the same change as a failure adds nothing.
  const changes = new Set(failing.flatMap((finding) => changeOf(finding) ?? []));
  const isUndecided = open.length > 0 || (set.cells.length === 0 && !isOnlyHygiene(set));
  return {
    status: failing.length > 0 ? 'FAILED' : isUndecided ? 'UNDECIDED' : 'PASSED',
    failing: byRemedy(failing).sort(([a], [b]) => dataFirst(a, b)),
    open,
    suggestions: all
      .filter(
        (finding) =>
          !failing.includes(finding) &&
          !changes.has(changeOf(finding) ?? '') &&
          finding.label !== 'ACCEPTED' &&
          (finding.label !== 'LIMIT' || finding.diagnostic.avoidable === true),
      )
      // One mistake can refute several guarantees.
      .filter((finding, index, kept) => kept.findIndex((other) => saysTheSame(finding, other)) === index)
      .sort((a, b) => dataFirst(a, b) || Number(isFormal(a)) - Number(isFormal(b))),
    accepted: all.filter(({ label }) => label === 'ACCEPTED'),
    mayLoseAllData: mayLoseAllData(set),
  };
}

const dataFirst = (a: Finding, b: Finding): number => Number(isAboutLostData(b)) - Number(isAboutLostData(a));

/** The change that a finding proposes: the place and the advice. */
const changeOf = ({ diagnostic: { advice, where } }: Finding): string | undefined =>
  advice === undefined || where === undefined ? undefined : `${where.file}:${where.line}:${where.column} ${advice}`;

/**
 * Groups the findings that one change fixes: those with the same reason and advice, and limits at the same line. Errors
 * come before limits.
 */
function byRemedy(failing: readonly Finding[]): (readonly Finding[])[] {
  const sorted = [...failing].sort(
    (a, b) => Number(a.diagnostic.severity !== 'error') - Number(b.diagnostic.severity !== 'error'),
  );
  const remedyOf = ({ diagnostic: { reason, advice, message, avoidable, where } }: Finding): string =>
    JSON.stringify(avoidable ? [where?.file, where?.line] : reason === undefined ? [message] : [reason, advice]);
  const leaderOf = (finding: Finding): Finding => sorted.find((other) => standsFor(other, finding)) ?? finding;
  return [...Map.groupBy(sorted, (finding) => remedyOf(leaderOf(finding))).values()];
}

/** Whether a refuted stated guarantee is about the same mistake as another finding. */
const standsFor = ({ diagnostic: stated }: Finding, { diagnostic: other }: Finding): boolean =>
  (stated.rule === 'stated/keeps-volumes' && other.rule === 'storage/kept') ||
  (stated.rule === 'stated/starts-from-nothing' && other.reason === stated.reason);

export const nameOf = ({ namespace, name }: Pick<SetReport, 'namespace' | 'name'>): string =>
  namespace === 'default' ? name : `${namespace}/${name}`;

export interface SetOptions extends FailureOptions {
  readonly earlierOf: EarlierOf;
  /** The sentence in place of a list that an earlier set has, too. */
  readonly sameList?: string;
}

/** A few lines about a set that passes, and the failures of one that does not. */
export function setText(set: SetReport, outcome: SetOutcome, options: SetOptions): string[] {
  const { palette, earlierOf, sameList } = options;
  const { status, failing, open, suggestions, accepted } = outcome;
  const paint = { PASSED: palette.good, FAILED: palette.bad, UNDECIDED: palette.doubtful }[status];
  const name = nameOf(set);
  const head = `${name}: ${status}, ${actionOf(outcome)}`;
  const at = `${place(set.where)}${set.where.construct === undefined ? '' : ` (construct ${set.where.construct})`}`;
  const spaces = presentWidth() - head.length - at.length;
  const gap = spaces < 2 ? '\n  ' : ' '.repeat(spaces);
  const suggested = (finding: Finding): string[] =>
    wrap(suggestionText(finding, earlierOf(finding), set), '  - ', '    ');
  const list = sameList === undefined ? listText([set], palette) : wrap(sameList, '  ');
  const isShort = keepsStated(set);
  const losses = worstLosses(set.losses).flatMap((sentence) => wrap(sentence, '  '));
  const shortList = (): string[] => [
    ...labelledText(statedLines([set]), palette),
    ...losses,
    ...labelledText(status === 'PASSED' ? remainingLines([set]) : [], palette),
    ...shortScope([set]).flatMap((sentence) => wrap(sentence, '  ', '    ')),
  ];
  const assured = status === 'PASSED' ? assurances([set]) : '';
  return [
    `${palette.strong(`${name}: `)}${paint(status)}` +
      `${head.slice(name.length + 2 + status.length)}${gap}${palette.faint(at)}`,
    ...suggestions.filter(isAboutLostData).flatMap(suggested),
    ...(status !== 'PASSED' ? [] : isShort ? shortList() : list),
    ...(assured === '' ? [] : wrap(assured, '  ')),
    ...failing.flatMap(([first, ...same]) => {
      const earlier = earlierOf(first);
      return earlier === undefined ? failure(first, same, options) : repeated(first, earlier, options);
    }),
    ...(!isShort ? losses : status === 'PASSED' ? [] : shortList()),
    ...undecidedOf(open).flatMap(({ names, why }) =>
      wrap(`undecided: ${names.join(', ')}: ${why}`, `  ${MARKS.undecided} `, '    '),
    ),
    ...suggestions.filter((finding) => !isAboutLostData(finding)).flatMap(suggested),
    ...accepted.flatMap((finding) =>
      wrap(`accepted: ${finding.diagnostic.message}, because ${finding.accepted}`, '  - ', '    '),
    ),
    ...(set.remarks ?? []).flatMap((remark) => wrap(remark, '  - ', '    ')),
  ];
}

function suggestionText({ diagnostic }: Finding, earlier: Earlier | undefined, set: SetReport): string {
  const { message, advice, where } = diagnostic;
  const ownAdvice = advice === undefined ? '' : `: ${advice}`;
  const help = earlier === undefined ? ownAdvice : `, as ${earlier.set === undefined ? 'above' : `for ${earlier.set}`}`;
  if (where === undefined) return `${message}${help}`;
  const { file, line } = editedAt(where);
  return `${message}${help} (${file === editedAt(set.where).file ? `line ${line}` : place(where)})`;
}

export function actionOf(outcome: SetOutcome): string {
  const { status, failing, suggestions } = outcome;
  if (failing.some(([{ label }]) => label === 'INVALID')) return 'the API server rejects it';
  if (status === 'FAILED') return `${counted(failing.length, 'thing')} to change`;
  if (status === 'UNDECIDED') return 'not everything could be decided';
  if (suggestions.length > 0) return counted(suggestions.length, 'suggestion');
  return outcome.mayLoseAllData ? 'but all data can be lost' : 'nothing to change';
}

/** The option that lets a bounded exploration go further. */
function lift({ exploration, internal }: BoundedCell): string {
  if (internal?.mostReplicas !== undefined) return `this search holds at most ${internal.mostReplicas} replicas`;
  switch (internal?.outOfMemory ? 'out of memory' : exploration.stopped) {
    case 'out of time':
      return 'give it more time with --timeout';
    case 'out of memory':
      return 'give it more memory with --max-memory';
    case 'interrupted':
      return 'run it to its end';
    default:
      return 'let it explore more with --max-states 4000000';
  }
}

/** Why something stayed open, and what is concerned: scenarios or guarantees. */
export function undecidedOf(open: readonly OpenCell[]): { readonly names: readonly string[]; readonly why: string }[] {
  const nameIn = ({ verdict, scenario, guarantee }: OpenCell): string => (verdict === 'BOUNDED' ? scenario : guarantee);
  return [...Map.groupBy(open, whyOpen)].map(([why, cells]) => ({ names: [...new Set(cells.map(nameIn))], why }));
}

function whyOpen(cell: OpenCell): string {
  if (cell.verdict === 'BOUNDED') {
    const proved = cell.internal?.provedReplicas;
    return `too many cases${proved === undefined ? '' : `, proved only for ${counted(proved, 'replica')}`}: ${lift(cell)}`;
  }
  return cell.verdict === 'NOT MODELLED' ? cell.claim : 'this never occurred, so nothing is proved about it';
}
