/** The list of what was proved, for one set or several. Every format shows these lines. */
import { listed, titlesOf } from './titles';
import { inProse } from '../../base/format';
import { groupedBy, groupedByAll, unique } from '../../manifest/grouped';
import {
  type SetReport,
  type Statement,
  type Status,
  STATUSES,
  type Summary,
  type Topic,
  TOPICS,
} from '../../prove/report';
import { counted, wrap } from '../format/layout';
import type { Palette } from '../format/palette';
import { fullText, removalOf } from '../../prove/summary/limits';

export interface ListLine {
  readonly status: Status;
  readonly topic: Topic;
  readonly text: string;
}

export const MARKS: { readonly [status in Status]: string } = { proved: '✓', off: '○', limit: '!', unknown: '?' };

/** The shard reports of 1.4.0 and earlier have no summary. */
const statementsOf = ({ summary }: SetReport): readonly Statement[] => summary?.statements ?? [];

const generalText = ({ text, internal }: Statement): string => internal?.general ?? text;

/** Equal for sets whose lists differ only in the names and the number of pods. */
export const listKeyOf = (set: SetReport): string =>
  statementsOf(set)
    .map((statement) => `${generalText(statement)} ${statement.exceptions ?? ''} ${statement.measured ?? ''}`)
    .concat(protectionOf([set]))
    .join('\n');

/** The proofs first, with one line for each topic. A stated guarantee and each other statement has a line of its own. */
export function listLines(sets: readonly SetReport[]): ListLine[] {
  const statements =
    sets.length === 1
      ? statementsOf(sets[0]).map((each) => ({ ...each, text: fullText(each) }))
      : sharedStatements(sets);
  return STATUSES.flatMap((status) =>
    TOPICS.flatMap((topic) => {
      const texts = statements.filter((each) => each.status === status && each.topic === topic).map(({ text }) => text);
      const lines = status === 'proved' && topic !== 'stated' && texts.length > 0 ? [texts.join('; ')] : texts;
      return lines.map((text) => ({ status, topic, text }));
    }),
  );
}

/** Each statement once. Unless it holds for all sets, a proof counts its sets, and any other statement names them. */
function sharedStatements(sets: readonly SetReport[]): ListLine[] {
  const all = sets.flatMap((set) => statementsOf(set).map((statement) => ({ set, statement })));
  return [...groupedBy(all, ({ statement }) => generalText(statement))].map(([text, group]) => {
    const [{ statement }] = group;
    const removal = group.every((each) => each.statement.removedBy === statement.removedBy) ? removalOf(statement) : '';
    if (group.length === sets.length) return { ...statement, text: text + removal };
    if (statement.status === 'proved') return { ...statement, text: `${text} (${group.length} of ${sets.length})` };
    const meant = group.map(({ set }) => set);
    return { ...statement, text: `${text} (${listed(titlesOf(meant, sets), 2)})${removal}` };
  });
}

/** The bounds and the exceptions of the proofs, as sentences. None if nothing was explored. */
export function scopeOf(sets: readonly SetReport[]): string[] {
  const explored = sets.flatMap((set) => set.summary ?? []).filter(({ states }) => states > 0);
  const summary = explored.find(({ assumesNodes }) => assumesNodes) ?? explored.at(0);
  const proved = sets.flatMap(statementsOf).filter(({ status }) => status === 'proved');
  if (summary === undefined || proved.length === 0) return [];
  const where = sets.length === 1 ? `over ${counted(summary.states, 'state')} of a model` : 'in a model';
  return [`Proved ${where}, ${boundsOf(summary, proved)}.`, ...exceptionsOf(proved), ...protectionOf(sets)];
}

export function protectionOf(sets: readonly SetReport[]): string[] {
  const count = sets.filter(({ summary }) => summary?.deletionProtection).length;
  if (count === 0) return [];
  const share = count === sets.length ? '' : ` (${count} of ${sets.length})`;
  return [`Deletion protection${share}: the API server refuses to delete the PVCs and their namespace.`];
}

export function boundsOf({ faults, assumesNodes, scenarios }: Summary, proved: readonly Statement[]): string {
  const drains = proved.some(({ topic }) => topic === 'drain') ? ' (none in a drain)' : '';
  const needsNodes = proved.some(({ topic }) => ['start', 'rollout', 'drain'].includes(topic));
  const nodes = assumesNodes && needsNodes ? 'enough nodes and ' : '';
  const bounds = `with ${nodes}${faults === 0 ? 'no fault' : `up to ${counted(faults, 'fault')}${drains}`}`;
  return scenarios === undefined ? bounds : `${bounds}, only in ${inProse(scenarios)}`;
}

/** Such as `Exceptions: a pod replaced by force (identity, storage).` */
function exceptionsOf(proved: readonly Statement[]): string[] {
  const byEvent = groupedByAll(proved, ({ exceptions = [] }) => exceptions);
  const topicsOf = (event: string): string => unique(byEvent.get(event)!.map(({ topic }) => topic)).join(', ');
  const parts = [...groupedBy([...byEvent.keys()], topicsOf)].map(
    ([topics, events]) => `${events.join(', ')} (${topics})`,
  );
  return parts.length === 0 ? [] : [`Exceptions: ${parts.join('; ')}.`];
}

export const leadOf = ({ status, topic }: ListLine): string => `  ${MARKS[status]} ${topic.padEnd(10)}`;

export function listText(sets: readonly SetReport[], { good, faint, doubtful }: Palette): string[] {
  const paints = { proved: good, off: faint, limit: doubtful, unknown: doubtful };
  const lines = listLines(sets).flatMap((line) => {
    const [first, ...rest] = wrap(line.text, leadOf(line));
    return [first.replace(MARKS[line.status], (mark) => paints[line.status](mark)), ...rest];
  });
  return [...lines, ...scopeOf(sets).flatMap((sentence) => wrap(sentence, '  ', '    '))];
}
