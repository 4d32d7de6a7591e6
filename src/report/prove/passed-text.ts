/** The sets of a repository that pass, in a few lines: a check is only read if it is short while all is well. */
import { assurances } from './assurances';
import { type Finding, isAboutLostData, isFormal } from './findings';
import { worstLosses } from './losses';
import type { SameSet } from './same-sets';
import { nameOf } from './set-text';
import { groupedBy } from '../../manifest/grouped';
import type { SetReport } from '../../prove/report';
import { counted, wrap } from '../format/layout';
import type { Palette } from '../format/palette';

/** How many names a list has. The others are counted. */
const NAMED = 6;

function listed(names: readonly string[], most = NAMED): string {
  const all = [...new Set(names)];
  return `${all.slice(0, most).join(', ')}${all.length > most ? ` and ${counted(all.length - most, 'other')}` : ''}`;
}

interface OfSet {
  readonly finding: Finding;
  readonly set: string;
}

/** Names the sets, states one suggestion of each serious rule, and names or states the formal rules. */
export function passedText(
  answers: readonly SameSet[],
  palette: Palette,
  { statesFormal }: { readonly statesFormal: boolean },
): string[] {
  const all = answers.flatMap(({ members }) => members);
  const suggestions = all.flatMap(({ set, outcome }) =>
    outcome.suggestions.map((finding) => ({ finding, set: set.name })),
  );
  const rules = [...groupedBy(suggestions, ({ finding }) => finding.diagnostic.rule)];
  const formal = rules.filter(([, found]) => !statesFormal && found.every(({ finding }) => isFormal(finding)));
  const aboutData = rules.filter(([, found]) => found.some(({ finding }) => isAboutLostData(finding)));
  const accepted = all.flatMap(({ outcome }) =>
    outcome.accepted.map((finding) => `accepted: ${finding.diagnostic.message}, because ${finding.accepted}`),
  );
  const remarks = groupedBy(
    all.flatMap(({ set }) => (set.remarks ?? []).map((text) => ({ text, set }))),
    ({ text }) => text,
  );
  const common = assurances(all.map(({ set }) => set));
  const [head, ...names] = wrap(listed(answers.map(({ set }) => set.name)), 'PASSED: ', '  ');
  return [
    head.replace('PASSED', palette.good),
    ...names,
    ...aboutData.flatMap(([, found]) => wrap(suggestionText(found), '  - ', '    ')),
    ...(common === '' ? [] : wrap(common, '  ')),
    ...lossesText(all.map(({ set }) => set)),
    ...[
      ...rules.filter((rule) => ![...formal, ...aboutData].includes(rule)).map(([, found]) => suggestionText(found)),
      ...new Set(accepted),
      ...[...remarks].map(
        ([text, found]) =>
          `${listed(
            found.map(({ set }) => nameOf(set)),
            2,
          )}: ${text}`,
      ),
      ...(formal.length === 0 ? [] : [`smaller suggestions, in --verbose: ${formal.map(([rule]) => rule).join(', ')}`]),
    ].flatMap((line) => wrap(line, '  - ', '    ')),
    '',
  ];
}

/** The worst loss of each database, once for all that have it. */
function lossesText(sets: readonly SetReport[]): string[] {
  const databases = sets.filter(({ losses }) => losses !== undefined);
  const titleOf = (set: SetReport): string => (set.unit === undefined ? nameOf(set) : `${set.name} in ${set.unit}`);
  const groups = groupedBy(databases, ({ losses }) => worstLosses(losses)[0]);
  return [...groups].flatMap(([sentence, same]) => wrap(`${listed(same.map(titleOf), 2)}: ${sentence}`, '  ', '    '));
}

function suggestionText(found: readonly OfSet[]): string {
  const first = found.find(({ finding }) => !isFormal(finding)) ?? found[0];
  const { message, advice, where } = first.finding.diagnostic;
  const others = found.map(({ set }) => set).filter((set) => set !== first.set);
  return [
    message,
    advice === undefined ? '' : `: ${advice}`,
    where === undefined ? '' : ` (${where.file}:${where.line})`,
    others.length === 0 ? '' : `; the same rule for ${listed(others, isAboutLostData(first.finding) ? Infinity : 2)}`,
  ].join('');
}
