/** The list of what was proved, for one set or several. Every format shows these lines. */
import { UNAVOIDABLE } from '../../prove/caveats/events';
import { MARKS, type Meaning } from './marks';
import { listed, titlesOf } from './titles';
import { inProse } from '../../base/format';
import { groupedByAll, unique } from '../../manifest/grouped';
import { type SetReport, type Statement, STATUSES, type Summary, type Topic, TOPICS } from '../../prove/report';
import { counted, wrap } from '../format/layout';
import type { Palette } from '../format/palette';
import { fullText, removalOf } from '../../prove/summary/limits';

export interface ListLine {
  readonly meaning: Exclude<Meaning, 'failed'>;
  readonly topic: Topic;
  readonly text: string;
}

const MEANINGS = { proved: 'proved', off: 'switched off', limit: 'limit', unknown: 'undecided' } as const;

/** Of a statement without a condition. */
export const meaningOf = ({ status, restsOnServers }: Statement): ListLine['meaning'] =>
  restsOnServers ? 'calculated' : MEANINGS[status];

/** The shard reports of 1.4.0 and earlier have no summary. */
export const statementsOf = ({ summary }: SetReport): readonly Statement[] => summary?.statements ?? [];

const generalText = ({ text, internal }: Statement): string => internal?.general ?? text;

/** Equal for sets whose lists differ only in the names and the number of pods. */
export const listKeyOf = (set: SetReport): string =>
  statementsOf(set)
    .map(
      (statement) =>
        `${generalText(statement)} ${statement.exceptions ?? ''} ${statement.detail ?? statement.condition ?? ''}`,
    )
    .concat(protectionOf([set]))
    .join('\n');

/** The proofs first, with one line for each topic. A stated guarantee and each other statement has a line of its own. */
export function listLines(sets: readonly SetReport[], isVerbose = false): ListLine[] {
  const statements = shownStatements(sets, isVerbose).filter(({ isRead }) => !isRead);
  return STATUSES.flatMap((status) => {
    const ofStatus = statements.filter((each) => each.status === status);
    const lines = TOPICS.flatMap((topic) => {
      const own = ofStatus.filter((each) => each.topic === topic);
      const isJoined = status === 'proved' && topic !== 'stated' && own.length > 0;
      // Neighbours with the same detail have it once, behind the last of them.
      const texts = own.map(({ text, detail }, at) =>
        detail === undefined || (isJoined && detail === own[at + 1]?.detail) ? text : `${text} (${detail})`,
      );
      return (isJoined ? [texts.join('; ')] : texts).map((text, at) => ({ meaning: meaningOf(own[at]), topic, text }));
    });
    return status === 'unknown' ? [...lines, ...conditionLines(sets)] : lines;
  });
}

/** One line for each condition, with all claims that need it. */
function conditionLines(sets: readonly SetReport[]): ListLine[] {
  const all = sets.flatMap((set) =>
    statementsOf(set)
      .filter(({ condition }) => condition !== undefined)
      .map((statement) => ({ set, statement })),
  );
  return [...Map.groupBy(all, ({ statement }) => statement.condition)].map(([condition, group]) => {
    const claims = unique(group.map(({ statement }) => generalText(statement)));
    const meant = unique(group.map(({ set }) => set));
    const names = meant.length === sets.length ? '' : ` (${listed(titlesOf(meant, sets), 2)})`;
    return {
      meaning: 'condition',
      topic: group[0].statement.topic,
      text: `${claims.join('; ')}${names}. That holds only if ${condition}`,
    };
  });
}

const withoutCondition = (set: SetReport): Statement[] =>
  statementsOf(set).filter(({ condition }) => condition === undefined);

const shownStatements = (sets: readonly SetReport[], isVerbose: boolean): Statement[] =>
  sets.length === 1
    ? withoutCondition(sets[0]).map((each) => ({
        ...each,
        text: isVerbose ? fullText(each) : each.text + removalOf(each),
      }))
    : sharedStatements(sets);

/** The assumptions of a stated guarantee can differ between StatefulSets. */
const sharedKeyOf = (statement: Statement): string =>
  `${generalText(statement)} ${statement.topic === 'stated' ? statement.detail : ''}`;

/** Each statement once. Unless it holds for all sets, an unstated proof counts its sets, and any other statement names them. */
function sharedStatements(sets: readonly SetReport[]): Statement[] {
  const all = sets.flatMap((set) => withoutCondition(set).map((statement) => ({ set, statement })));
  return [...Map.groupBy(all, ({ statement }) => sharedKeyOf(statement)).values()].map((group) => {
    const text = generalText(group[0].statement);
    // A list for several StatefulSets is long enough without the details of the order, but it keeps each guess.
    const guess = group.find((each) => each.statement.topic !== 'order' && each.statement.detail !== undefined);
    const statement = { ...group[0].statement, detail: guess?.statement.detail };
    const removal = group.every((each) => each.statement.removedBy === statement.removedBy) ? removalOf(statement) : '';
    if (group.length === sets.length) return { ...statement, text: text + removal };
    if (statement.status === 'proved' && statement.topic !== 'stated')
      return { ...statement, text: `${text} (${group.length} of ${sets.length})` };
    const meant = group.map(({ set }) => set);
    return { ...statement, text: `${text} (${listed(titlesOf(meant, sets), 2)})${removal}` };
  });
}

/** The bounds and the exceptions of the proofs, as sentences. None if nothing was explored. */
export function scopeOf(sets: readonly SetReport[], isVerbose = false): string[] {
  const read = shownStatements(sets, false).flatMap(({ isRead, text }) => (isRead ? text : []));
  const readLines = read.length === 0 ? [] : [`Read from the manifests: ${read.join('; ')}.`];
  const explored = sets.flatMap((set) => set.summary ?? []).filter(({ states }) => states > 0);
  const summary = explored.find(({ assumesNodes }) => assumesNodes) ?? explored.at(0);
  const proved = sets.flatMap(statementsOf).filter(({ status }) => status === 'proved');
  if (summary === undefined || proved.length === 0) return readLines;
  const where = sets.length === 1 ? `over ${counted(summary.states, 'state')} of a model` : 'in a model';
  return [
    `Proved ${where}, ${boundsOf(summary, proved)}.`,
    ...exceptionsOf(proved, isVerbose),
    ...(proved.some(({ restsOnServers }) => restsOnServers) ? [NO_PROOF] : []),
    ...readLines,
    ...protectionOf(sets),
    ...assumedPolicies(sets),
  ];
}

const NO_PROOF = `${MARKS.calculated} is no proof: it follows from the settings, the backups and the known behaviour of the servers.`;

export const assumedPolicies = (sets: readonly SetReport[]): string[] =>
  sets.some((set) => set.summary?.assumesGuardPolicies)
    ? ['From the cluster profile: the policies of the guards are installed.']
    : [];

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
function exceptionsOf(proved: readonly Statement[], isVerbose: boolean): string[] {
  const byEvent = groupedByAll(proved, ({ exceptions = [] }) => exceptions);
  const topicsOf = (event: string): string => unique(byEvent.get(event)!.map(({ topic }) => topic)).join(', ');
  const shown = [...byEvent.keys()].filter((event) => isVerbose || !UNAVOIDABLE.includes(event));
  const parts = [...Map.groupBy(shown, topicsOf)].map(([topics, events]) => `${events.join(', ')} (${topics})`);
  return [
    ...(parts.length === 0 ? [] : [`Exceptions: ${parts.join('; ')}.`]),
    ...(shown.length < byEvent.size ? [ASSUMED] : []),
  ];
}

const ASSUMED = 'Events that no manifest prevents, such as a node that stays offline, are left out: see --verbose.';

export const leadOf = ({ meaning, topic }: Omit<ListLine, 'text'>): string => `  ${MARKS[meaning]} ${topic.padEnd(10)}`;

export function paintedLines(lines: readonly ListLine[], palette: Palette, lead: (line: ListLine) => string): string[] {
  const { good, faint, doubtful } = palette;
  return lines.flatMap((line) => {
    const { meaning, text } = line;
    const paint = meaning === 'switched off' ? faint : ['proved', 'calculated'].includes(meaning) ? good : doubtful;
    const [first, ...rest] = wrap(text, lead(line));
    return [first.replace(MARKS[meaning], (mark) => paint(mark)), ...rest];
  });
}

export const listText = (sets: readonly SetReport[], palette: Palette, isVerbose = false): string[] => [
  ...paintedLines(listLines(sets, isVerbose), palette, leadOf),
  ...scopeOf(sets, isVerbose).flatMap((sentence) => wrap(sentence, '  ', '    ')),
];
