import { evidenceLines } from './evidence';
import { testedStart } from './assurances';
import { longFinding, place, repeatedFinding, shortFinding, unavoidableLimits, warning } from './finding';
import { fails, findingOf, findings, type Finding, worstRule } from './findings';
import { listText, scopeOf } from './guarantee-list';
import { lossLines } from './losses';
import { type Label, matrix, SEVERITY_LABEL, shownRows } from './matrix';
import { outcomeOf } from './set-text';
import { keepsStated, labelledText, statedLines } from './stated-list';
import { kubernetesText } from '../../environment/kubernetes';
import { EXIT } from '../../manifest/exit-code';
import type { Report, SetReport } from '../../prove/report';
import { counted, wrap } from '../format/layout';
import { PLAIN, type Palette } from '../format/palette';
import { harmless, join } from '../format/safe';
import { exitColour, ONE_SHARD, replayOf, type TextOptions } from '../format/text-options';
import { recoveryPointsText, uncoveredClaimsText } from './volumes';

/** Explains the terms of this report. */
const WORDS =
  'Proved: every reachable state was explored, and none breaks it. A window of ordinals stands for every replica ' +
  'count; the frontier is what was found and not explored;' +
  ' vacuous means that the situation in question never occurred; ' +
  'a limit is what Kubernetes itself does not guarantee.';

/** Every guarantee, scenario and state count, with the counterexamples that fail the run. */
export function verboseText(report: Report, options: TextOptions = {}): string {
  const shown = harmless(report);
  const settings: Settings = {
    source: options.source ?? (() => undefined),
    palette: options.palette ?? PLAIN,
    failOn: options.failOn ?? 'avoidable',
    replay: (set) => replayOf(set, shown.sets, options.replay),
  };
  return join([
    ...shown.diagnostics.map(findingOf).flatMap((finding) => block(finding, undefined, settings)),
    ...shown.sets.flatMap((set) => setText(set, settings)),
    ...recoveryPointsText(shown),
    ...uncoveredClaimsText(shown, Infinity),
    ...more(shown),
    ...wrap(WORDS, ''),
    ...summary(shown, settings.palette),
  ]);
}

interface Settings extends Required<Pick<TextOptions, 'source' | 'palette' | 'failOn'>> {
  /** The command that replays a token of this set. */
  readonly replay: (set: SetReport) => string | undefined;
}

function setText(set: SetReport, settings: Settings): string[] {
  const all = findings(set);
  const long = all.filter((finding) => fails(finding, settings.failOn));
  const warnings = all.filter((finding) => finding.label === 'WARNING' && !long.includes(finding));
  const unavoidable = all.filter(
    (finding) => finding.label === 'LIMIT' && finding.cell?.everySet && !long.includes(finding),
  );
  const short = all.filter(
    (finding) => !long.includes(finding) && !warnings.includes(finding) && !unavoidable.includes(finding),
  );
  return [
    ...heading(set, settings.palette),
    ...(outcomeOf(set, settings.failOn).status === 'PASSED'
      ? paragraph([
          ...listText([set], settings.palette, true),
          ...testedStart([set]).flatMap((sentence) => wrap(sentence, '  ')),
        ])
      : paragraph(keepsStated(set) ? keptLines(set, settings.palette) : [])),
    ...matrix(set, settings.palette),
    '',
    ...evidenceLines(set.evidence),
    ...lossLines(set.losses),
    ...long.flatMap((finding, i) => {
      const earlier = long.slice(0, i).find((other) => sameCause(other, finding));
      return earlier ? paragraph(repeatedFinding(finding, earlier, settings.palette)) : block(finding, set, settings);
    }),
    ...together(short, wordsOf).flatMap((same) => paragraph(shortFinding(same, settings.palette))),
    ...paragraph(
      unavoidableLimits(
        together(unavoidable, ({ diagnostic }) => diagnostic.message),
        settings.palette,
      ),
    ),
    ...paragraph([
      ...warnings.flatMap((finding) => warning(finding.diagnostic, settings.palette)),
      ...set.notes.flatMap((note) => wrap(note, 'note: ')),
    ]),
  ];
}

/** The stated guarantees that a StatefulSet keeps, although it does not pass. */
const keptLines = (set: SetReport, palette: Palette): string[] => [
  ...labelledText(statedLines([set]), palette),
  ...scopeOf([set], true).flatMap((sentence) => wrap(sentence, '  ', '    ')),
];

function heading(set: SetReport, palette: Palette): string[] {
  const construct = set.where.construct === undefined ? '' : ` (construct ${set.where.construct})`;
  const lines: string[] = [
    `${palette.strong(`StatefulSet ${set.namespace}/${set.name}`)}  ${place(set.where)}${construct}`,
  ];
  if (set.unit !== undefined) {
    lines.push(
      ...wrap(
        set.aside === undefined
          ? `applied with ${set.unit}`
          : `in ${set.unit}: ${set.aside}, does not count for the exit code`,
        '  ',
      ),
    );
  }
  lines.push(
    ...wrap(`${counted(set.replicas, 'replica')}, ${set.podManagementPolicy}, readiness: ${set.readiness}`, '  '),
  );
  if (set.cluster !== undefined) lines.push(...wrap(`cluster: ${set.cluster}`, '  '));
  return lines;
}

/** Groups findings with the same text. */
const together = (all: readonly Finding[], words: (finding: Finding) => string): (readonly Finding[])[] => [
  ...Map.groupBy(all, words).values(),
];

const wordsOf = (finding: Finding): string =>
  shortFinding([{ ...finding, diagnostic: { ...finding.diagnostic, rule: '' } }], PLAIN).join('\n');

/** The command that explains the worst finding. Unreadable input has no page. */
function more({ diagnostics, sets }: Report): string[] {
  const inSets = sets.flatMap((set) => findings(set).map(({ diagnostic }) => diagnostic));
  const worst = worstRule([...diagnostics, ...inSets]);
  return worst === undefined ? [] : paragraph([`more about a finding: npx cdk8s-stateful explain ${worst}`]);
}

function sameCause({ diagnostic: a }: Finding, { diagnostic: b }: Finding): boolean {
  return a.reason !== undefined && a.reason === b.reason && a.advice === b.advice && a.severity === b.severity;
}

function block(finding: Finding, set: SetReport | undefined, settings: Settings): string[] {
  if (fails(finding, settings.failOn)) {
    return paragraph(longFinding(finding, set, settings.source, settings.palette, set && settings.replay(set)));
  }
  return paragraph(
    finding.label === 'WARNING'
      ? warning(finding.diagnostic, settings.palette)
      : shortFinding([finding], settings.palette),
  );
}

function paragraph(lines: readonly string[]): string[] {
  return lines.length > 0 ? [...lines, ''] : [];
}

const MEANING: { readonly [exitCode: number]: string } = {
  [EXIT.failed]: 'refuted: correct the manifest, or accept the finding with a reason',
  [EXIT.unreadable]: 'some input cannot be read, and was not checked',
  [EXIT.inconclusive]: 'inconclusive: bounded, vacuous, not modelled or not rendered means not proved',
};

/**
 * The labels in the order of the last line, with their words for one and for several. An error that belongs to no set
 * is not a guarantee, so it refutes nothing and is counted as an error.
 */
const COUNTED: readonly (readonly [Label | 'ERROR', string, string])[] = [
  ['ERROR', 'error', 'errors'],
  ['PROVED', 'proved', 'proved'],
  ['REFUTED', 'refuted', 'refuted'],
  ['INVALID', 'invalid', 'invalid'],
  ['BOUNDED', 'bounded', 'bounded'],
  ['VACUOUS', 'vacuous', 'vacuous'],
  ['NOT MODELLED', 'not modelled', 'not modelled'],
  ['QUESTION', 'question', 'questions'],
  ['LIMIT', 'limit', 'limits'],
  ['WARNING', 'warning', 'warnings'],
  ['ACCEPTED', 'accepted', 'accepted'],
];

/** The end of the report: the sets, the counts, and the meaning of the exit code. */
function summary(report: Report, palette: Palette): string[] {
  const labels: (Label | 'ERROR')[] = [
    ...report.sets.flatMap((set) => [
      ...shownRows(set).map((row) => row.label),
      ...set.diagnostics.map((diagnostic) => findingOf(diagnostic).label),
    ]),
    ...report.diagnostics.map(({ severity }) => (severity === 'error' ? 'ERROR' : SEVERITY_LABEL[severity])),
  ];
  const counts = COUNTED.flatMap(([label, one, many]) => {
    const count = labels.filter((each) => each === label).length;
    return count > 0 ? [counted(count, one, many)] : [];
  });
  const paint = exitColour(report.exitCode, palette);
  const lines: string[] = [
    ...wrap(
      [
        `${setsOf(report)} in ${counted(report.files, 'file')} (${counted(report.objects, 'object')}),` +
          ` Kubernetes ${kubernetesText(report.kubernetes, report.featureGates)}:`,
        `${counts.length > 0 ? counts.join(', ') : 'nothing to prove'};` +
          ` ${counted(report.explored, 'state')} explored${ofShapes(report)}.`,
      ].join(' '),
      '',
    ),
    ...(report.notes ?? []).flatMap((note) => wrap(`note: ${note}`, '  ')),
  ];
  if (report.passedOver !== undefined) {
    lines.push(`Skipped: ${counted(report.passedOver, 'file')} without a Kubernetes object.`);
  }
  lines.push(paint(`Exit ${report.exitCode}: ${meaning(report, labels)}.`));
  if (report.shard !== undefined) lines.push(ONE_SHARD);
  return lines;
}

/** The number of sets, or of those in this shard. */
function setsOf({ sets, shard }: Report): string {
  return shard === undefined
    ? counted(sets.length, 'StatefulSet')
    : `shard ${shard.number}/${shard.of}: ${sets.length} of ${counted(shard.sets, 'StatefulSet')}`;
}

/** The amount of work that the sets share, if there are several. */
function ofShapes({ sets, shapes, hits }: Report): string {
  return sets.length > 1 ? ` in ${counted(shapes, 'shape')}, which answer ${counted(shapes + hits, 'question')}` : '';
}

function meaning({ exitCode, sets }: Report, labels: readonly string[]): string {
  // A refused set cannot be accepted, so do not propose it.
  if (exitCode === EXIT.failed && labels.includes('INVALID') && !labels.includes('REFUTED')) {
    return 'the API server rejects it: correct the manifest';
  }
  if (exitCode !== EXIT.passed) return MEANING[exitCode] ?? 'unknown';
  if (!sets.some(({ cells }) => cells.some(({ verdict }) => verdict === 'PROVED'))) {
    const isRefuted = sets.some(({ cells }) => cells.some(({ verdict }) => verdict === 'REFUTED'));
    return isRefuted
      ? 'nothing is proved, and what is refuted above does not fail this run'
      : 'nothing is refuted, but nothing is proved either';
  }
  const hasExceptions = sets.some(({ cells }) => cells.some(({ everySet }) => everySet));
  return !hasExceptions && labels.every((label) => label === 'PROVED')
    ? 'proved'
    : 'proved, except for what is named above';
}
