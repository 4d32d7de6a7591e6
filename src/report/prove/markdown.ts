import { assurances } from './assurances';
import { fileAndLine, inWords } from './finding';
import type { Finding } from './findings';
import { fails, findingOf } from './findings';
import { type ListLine, listLines, scopeOf } from './guarantee-list';
import { worstLosses } from './losses';
import { MARKS } from './marks';
import { repeatedLists } from './repeated-lists';
import { runbook } from './runbook';
import { type SameSet, sameSets } from './same-sets';
import { actionOf, nameOf, undecidedOf } from './set-text';
import { keepsStated, labelOf, remainingLines, shortScope, statedLines } from './stated-list';
import { summary, worstFirst } from './text';
import { EXIT } from '../../manifest/exit-code';
import type { Report, SetReport } from '../../prove/report';
import { comment, fenced, folded, plainText } from '../format/markdown';
import { PLAIN } from '../format/palette';
import { harmless } from '../format/safe';
import type { TextOptions } from '../format/text-options';
import { steps } from '../timeline/steps';
import { RECOVERY_POINTS_TITLE, UNCOVERED_TITLE, uncoveredClaimLines } from './volumes';

/** The report of `prove` as a comment on a pull request: what fails is open, the rest is folded. */
export function proveMarkdown(report: Report, options: Pick<TextOptions, 'failOn' | 'runbook'> = {}): string {
  const { failOn = 'avoidable' } = options;
  const shown = harmless(report);
  const answers = sameSets(shown.sets, failOn);
  const titles = new Map(distinctTitles(answers).map((title, index) => [answers[index], title]));
  const sameLists = repeatedLists(answers);
  const withoutSet = shown.diagnostics.map(findingOf).filter((finding) => fails(finding, failOn));
  const advice = options.runbook ? runbook(shown.sets) : [];
  const notes = shown.diagnostics
    .filter((diagnostic) => !fails(findingOf(diagnostic), failOn))
    .map((diagnostic) => `- ${plainText(inWords(diagnostic))}`);
  return comment({
    title: 'What these StatefulSets guarantee',
    heading: ['', 'StatefulSet', ''],
    rows: answers.map((answer) => [
      `**${answer.outcome.status}**`,
      plainText(titles.get(answer)!),
      plainText(actionOf(answer.outcome)),
    ]),
    sections: [
      ...withoutSet.map((finding) => [...findingText(finding), ''].join('\n')),
      // A comment that is too long loses its last sections.
      ...worstFirst(answers).flatMap((answer) => section(answer, titles.get(answer)!, sameLists.get(answer.set))),
      ...listed(RECOVERY_POINTS_TITLE, shown.recoveryPoints ?? []),
      ...listed(UNCOVERED_TITLE, uncoveredClaimLines(shown)),
      ...(notes.length === 0
        ? []
        : [folded('Not proved, and other findings', notes, shown.exitCode === EXIT.inconclusive)]),
      ...(advice.length === 0
        ? []
        : [folded('For your runbook: what no manifest avoids', fenced(advice.slice(1, -1)), false)]),
    ],
    end: summary(shown, failOn, PLAIN).map(plainText).join(' '),
  });
}

const listed = (title: string, lines: readonly string[]): string[] =>
  lines.length === 0
    ? []
    : [
        folded(
          title,
          lines.map((line) => `- ${plainText(line)}`),
          false,
        ),
      ];

/** Several answers for one name get the place of their first set. */
function distinctTitles(answers: readonly SameSet[]): string[] {
  const byName = Map.groupBy(answers, ({ set }) => nameOf(set));
  return answers.map(({ set, members }) => {
    const name = nameOf(set);
    if (byName.get(name)!.length === 1) return name;
    const more = members.length > 1 ? ` and ${members.length - 1} more` : '';
    return `${name} in ${set.unit ?? set.where.file}${more}`;
  });
}

function section({ set, outcome, units, others }: SameSet, title: string, sameList: string | undefined): string[] {
  const { status, failing, suggestions, accepted, open } = outcome;
  const lines = [
    ...(units.length === 0 ? [] : [`in ${plainText(units.join(', '))}`, '']),
    ...others.flatMap((other) => [
      plainText(`with a difference in ${other.units.join(', ')}: ${other.difference}`),
      '',
    ]),
    ...(status === 'PASSED' && !keepsStated(set) ? guaranteeLines(set, sameList) : []),
    ...failing.flatMap(([finding]) => findingText(finding)),
    ...(keepsStated(set) ? shortList(set, status === 'PASSED') : lossItems(set)),
    ...undecidedOf(open).map(({ names, why }) => `- **undecided:** ${plainText(`${names.join(', ')}: ${why}`)}`),
    ...suggestions.map(
      ({ diagnostic: { message, advice } }) =>
        `- ${plainText(advice === undefined ? message : `${message}: ${advice}`)}`,
    ),
    ...accepted.map(
      (finding) => `- **accepted:** ${plainText(`${finding.diagnostic.message}, because ${finding.accepted}`)}`,
    ),
  ];
  return lines.length === 0 ? [] : [folded(title, lines, status !== 'PASSED')];
}

const item = ({ meaning, text }: ListLine, label: string): string =>
  `- ${meaning === 'condition' ? '\\' : ''}${MARKS[meaning]} **${label}:** ${plainText(text)}`;

const lossItems = ({ losses }: SetReport): string[] =>
  worstLosses(losses).map((sentence) => `- ${plainText(sentence)}`);

const shortList = (set: SetReport, hasPassed: boolean): string[] => [
  ...statedLines([set]).map((line) => item(line, labelOf(line))),
  ...lossItems(set),
  ...(hasPassed ? remainingLines([set]) : []).map((line) => item(line, labelOf(line))),
  '',
  plainText([...shortScope([set]), hasPassed ? assurances([set]) : ''].join(' ').trim()),
  '',
];

function guaranteeLines(set: SetReport, sameList: string | undefined): string[] {
  const lines = sameList === undefined ? listLines([set]) : [];
  const items = lines.map((line) => item(line, line.topic));
  const scope = sameList === undefined ? scopeOf([set]) : [sameList];
  const below = [...scope, assurances([set])].join(' ').trim();
  return [...(items.length === 0 ? [] : [...items, '']), ...(below === '' ? [] : [plainText(below), ''])];
}

function findingText({ diagnostic: { rule, message, advice, reason, where }, cell }: Finding): string[] {
  const run = cell?.counterexample;
  const lines: string[] = [`- **${plainText(message)}**`];
  if (advice !== undefined) lines.push(`  - **instead:** ${plainText(advice)}`);
  if (where !== undefined) lines.push(`  - **at:** ${plainText(fileAndLine(where))}`);
  if (where?.construct !== undefined) lines.push(`  - **construct:** ${plainText(where.construct)}`);
  if (reason !== undefined) lines.push(`  - **why:** ${plainText(reason)}`);
  lines.push(`  - **rule:** ${plainText(rule)}`);
  if (run !== undefined) lines.push('', ...fenced(steps(run.timeline, PLAIN)).map((line) => `  ${line}`), '');
  return lines;
}
