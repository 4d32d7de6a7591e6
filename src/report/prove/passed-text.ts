/** The sets of a repository that pass, in a few lines: a check is only read if it is short while all is well. */
import { assurances } from './assurances';
import { fileAndLine } from './finding';
import { type Finding, isAboutLostData, isFormal } from './findings';
import { listText } from './guarantee-list';
import { worstLosses } from './losses';
import type { SameSet } from './same-sets';
import { keepsStated, labelledText, remainingLines, shortScope, statedLines } from './stated-list';
import { listed, titlesOf } from './titles';
import { groupedByAll } from '../../manifest/grouped';
import type { SetReport } from '../../prove/report';
import { wrap } from '../format/layout';
import type { Palette } from '../format/palette';

interface OfSet {
  readonly finding: Finding;
  readonly set: SetReport;
}

interface PassedOptions {
  readonly statesFormal: boolean;
  /** The StatefulSets that are reported elsewhere, and can have the same names. */
  readonly others: readonly SetReport[];
}

/** One paragraph for the StatefulSets with stated guarantees, and one for the rest. */
export function passedText(answers: readonly SameSet[], palette: Palette, options: PassedOptions): string[] {
  const groups = [true, false].map((isStated) => answers.filter(({ set }) => keepsStated(set) === isStated));
  return groups.flatMap((group, at) => {
    const others = [...options.others, ...groups[1 - at].flatMap(({ members }) => members.map(({ set }) => set))];
    return group.length === 0 ? [] : paragraph(group, palette, { ...options, others });
  });
}

/** Names the sets, states one suggestion of each serious rule, and names or states the formal rules. */
function paragraph(answers: readonly SameSet[], palette: Palette, { statesFormal, others }: PassedOptions): string[] {
  const all = answers.flatMap(({ members }) => members);
  const sets = all.map(({ set }) => set);
  const suggestions = all.flatMap(({ set, outcome }) => outcome.suggestions.map((finding) => ({ finding, set })));
  const rules = [...Map.groupBy(suggestions, ({ finding }) => finding.diagnostic.rule)];
  const formal = rules.filter(([, found]) => !statesFormal && found.every(({ finding }) => isFormal(finding)));
  const aboutData = rules.filter(([, found]) => found.some(({ finding }) => isAboutLostData(finding)));
  const accepted = all.flatMap(({ outcome }) =>
    outcome.accepted.map((finding) => `accepted: ${finding.diagnostic.message}, because ${finding.accepted}`),
  );
  const common = assurances(sets);
  const isShort = keepsStated(sets[0]);
  const headings = new Set(answers.map(({ set }) => set.name));
  const named = sets.filter(({ name }) => headings.has(name));
  const [head, ...names] = wrap(listed(titlesOf(named, others)), 'PASSED: ', '  ');
  return [
    head.replace('PASSED', palette.good),
    ...names,
    ...aboutData.flatMap(([, found]) => wrap(suggestionText(found, sets), '  - ', '    ')),
    ...(isShort ? shortList(sets, palette) : listText(sets, palette)),
    ...(common === '' ? [] : wrap(common, '  ')),
    ...(isShort ? [] : lossesText(sets)),
    ...[
      ...rules
        .filter((rule) => ![...formal, ...aboutData].includes(rule))
        .map(([, found]) => suggestionText(found, sets)),
      ...new Set(accepted),
      ...remarksText(sets),
      ...(formal.length === 0 ? [] : [`smaller suggestions, in --verbose: ${formal.map(([rule]) => rule).join(', ')}`]),
    ].flatMap((line) => wrap(line, '  - ', '    ')),
    '',
  ];
}

const shortList = (sets: readonly SetReport[], palette: Palette): string[] => [
  ...labelledText(statedLines(sets), palette),
  ...lossesText(sets),
  ...labelledText(remainingLines(sets), palette),
  ...shortScope(sets).flatMap((sentence) => wrap(sentence, '  ', '    ')),
];

/** The worst loss of each database, once for all that have it. */
function lossesText(sets: readonly SetReport[]): string[] {
  const databases = sets.filter(({ losses }) => losses !== undefined);
  const groups = Map.groupBy(databases, ({ losses }) => worstLosses(losses)[0]);
  return [...groups].flatMap(([sentence, same]) => wrap(aboutSome(sentence, same, sets), '  ', '    '));
}

function remarksText(sets: readonly SetReport[]): string[] {
  const groups = groupedByAll(sets, ({ remarks = [] }) => remarks);
  return [...groups].map(([remark, same]) => aboutSome(remark, same, sets));
}

const aboutSome = (sentence: string, meant: readonly SetReport[], all: readonly SetReport[]): string =>
  `${listed(titlesOf(meant, all), 2)}: ${sentence}`;

function suggestionText(found: readonly OfSet[], all: readonly SetReport[]): string {
  const first = found.find(({ finding }) => !isFormal(finding)) ?? found[0];
  const { message, advice, where } = first.finding.diagnostic;
  const meant = found.map(({ set }) => set);
  const titles = titlesOf(meant, all);
  const title = titles[found.indexOf(first)];
  const others = titles.filter((other) => other !== title);
  return [
    title === first.set.name ? message : `${title}: ${message}`,
    advice === undefined ? '' : `: ${advice}`,
    where === undefined ? '' : ` (${fileAndLine(where)})`,
    others.length === 0 ? '' : `; the same rule for ${listed(others, isAboutLostData(first.finding) ? Infinity : 2)}`,
  ].join('');
}
