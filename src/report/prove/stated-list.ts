/** The short list of StatefulSets with stated guarantees. It needs no legend: a word follows each mark. */
import { assumedPolicies, type ListLine, listLines, paintedLines, statementsOf } from './guarantee-list';
import { MARKS } from './marks';
import { inProse } from '../../base/format';
import { EARLIER_PLACEMENTS, UNAVOIDABLE } from '../../prove/caveats/events';
import { type SetReport, type Statement, type Topic, TOPICS } from '../../prove/report';
import { counted } from '../format/layout';
import type { Palette } from '../format/palette';

const isProved = ({ status }: Statement): boolean => status === 'proved';
const isStated = ({ topic }: { readonly topic: Topic }): boolean => topic === 'stated';

/** A run that names other guarantees checks no stated guarantee, and keeps the whole list. */
export const keepsStated = (set: SetReport): boolean => statementsOf(set).filter(isStated).some(isProved);

/** One line for each stated guarantee that holds. */
export const statedLines = (sets: readonly SetReport[]): ListLine[] =>
  listLines(sets.map(withOwnExceptions))
    .filter((line) => isStated(line) && (line.meaning === 'proved' || line.meaning === 'calculated'))
    .map((line) => (line.meaning === 'calculated' ? { ...line, text: `${line.text}. ${NO_PROOF}` } : line));

/** An exception that follows from these manifests stands beside its guarantee, unless it has a line as a limit. */
function withOwnExceptions(set: SetReport): SetReport {
  const all = statementsOf(set);
  const isOwn = (event: string): boolean =>
    !UNAVOIDABLE.includes(event) && !EARLIER_PLACEMENTS.includes(event) && !all.some(({ text }) => text === event);
  const statements = all.filter(isStated).map((statement) => {
    const own = statement.exceptions?.filter(isOwn) ?? [];
    const parts = [statement.detail, own.length > 0 && `except with ${own.join(', or ')}`].filter(Boolean);
    return parts.length === 0 ? statement : { ...statement, detail: parts.join('; ') };
  });
  return { ...set, summary: set.summary && { ...set.summary, statements } };
}

const NO_PROOF = 'It is calculated, not proved';

/** The lines that ask for attention, and then one line for all other proofs. */
export function remainingLines(sets: readonly SetReport[]): ListLine[] {
  const needsAttention = ({ meaning, topic }: ListLine): boolean =>
    meaning === 'switched off' ? topic === 'storage' : meaning !== 'proved' && meaning !== 'calculated';
  return [...listLines(sets).filter(needsAttention), ...otherProofs(sets)];
}

const SUBJECTS: { readonly [topic in Topic]?: string } = { start: 'starts', rollout: 'rollouts', drain: 'drains' };

function otherProofs(sets: readonly SetReport[]): ListLine[] {
  const all = sets.flatMap(statementsOf).filter((each) => isProved(each) && !isStated(each));
  if (all.length === 0) return [];
  const topics = TOPICS.filter((topic) => all.some((each) => each.topic === topic));
  const about = inProse(topics.map((topic) => SUBJECTS[topic] ?? topic));
  const inAll = sets.length > 1 ? ` of these ${sets.length} StatefulSets` : '';
  const guess = all.find(({ topic, detail }) => topic === 'start' && detail !== undefined)?.detail;
  const isShown = guess === undefined || statedLines(sets).some(({ text }) => text.includes(guess));
  const text = `${counted(all.length, 'more guarantee')}${inAll}, about ${about}${isShown ? '' : ` (${guess})`}`;
  return [{ meaning: 'proved', topic: topics[0], text }];
}

export const shortScope = (sets: readonly SetReport[]): string[] => [
  `Each ${MARKS.proved} is proved in a model of Kubernetes, with the bounds and exceptions that --verbose lists.`,
  ...assumedPolicies(sets),
];

const LABELS = { 'condition': 'condition', 'switched off': 'off', 'limit': 'limit', 'undecided': 'unknown' } as const;

export function labelOf({ meaning, topic }: ListLine): string {
  if (meaning === 'proved' || meaning === 'calculated') return topic === 'stated' ? topic : 'others';
  return LABELS[meaning];
}

export const labelledText = (lines: readonly ListLine[], palette: Palette): string[] =>
  paintedLines(lines, palette, (line) => `  ${MARKS[line.meaning]} ${labelOf(line).padEnd(10)}`);
