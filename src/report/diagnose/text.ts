import { thousands } from '../../base/format';
import { namesText } from '../../diagnose/causes/advice';
import { STATES } from '../../diagnose/report';
import type {
  Diagnosis,
  Evidence,
  PromiseCheck,
  PromiseVerdict,
  RepairStep,
  SetChange,
  SetDiagnosis,
  WorkloadDiagnosis,
  State,
} from '../../diagnose/report';
import { EXIT, type ReportExitCode } from '../../manifest/exit-code';
import { presentWidth, wrap } from '../format/layout';
import { PLAIN, type Palette } from '../format/palette';
import { harmless, join } from '../format/safe';
import { exitColour } from '../format/text-options';
import { warning } from '../prove/finding';

/** The width of the first column of a set. Labels below are shorter, so that commands have room. */
const COLUMN = 8;

/** The diagnosis as text: for each set its state, the reasons, the evidence and the repair. */
export function diagnosisText(diagnosis: Diagnosis, palette: Palette = PLAIN): string {
  const shown = harmless(diagnosis);
  const sets = worstFirst(entriesOf(shown)).filter(isShown);
  const spaces = new Set(entriesOf(shown).map(({ namespace }) => namespace));
  const blocks = [
    ...shown.diagnostics.map((diagnostic) => warning(diagnostic, palette)),
    ...sets.map((set) => setLines(set, spaces.size > 1, palette)),
  ];
  const end = [...assumptions(shown), ...diagnosisSummary(shown, palette)];
  return join([...blocks.flatMap((lines) => [...lines, '']), ...end]);
}

/** A set, or another workload with its kind. */
export type Entry = Omit<SetDiagnosis, 'proof'> & Partial<Pick<WorkloadDiagnosis, 'kind' | 'partOf'>>;

export const entriesOf = ({ sets, workloads }: Diagnosis): Entry[] => [...sets, ...workloads];

/** `db` for a set, and `deployment/web` for other kinds. */
function titleOf({ kind, namespace, name, partOf }: Entry, hasNamespace: boolean): string {
  if (!kind) return hasNamespace && kind === undefined ? `${namespace}/${name}` : name;
  return `${kind.toLowerCase()}/${name}${partOf === undefined ? '' : ` of ${partOf}`}${hasNamespace ? ` in ${namespace}` : ''}`;
}

export const fullTitleOf = (entry: Entry): string => titleOf(entry, entry.namespace !== 'default');

export const worstFirst = (sets: readonly Entry[]): Entry[] =>
  STATES.flatMap((state) => sets.filter((set) => set.state === state));

/** Whether the user has to act. */
export const isBad = ({ state }: Entry): boolean => state === 'LOSES' || state === 'STUCK';

/** Settled sets are only counted, unless they promise something, something was unhealthy, or `--then` changes them. */
export const isShown = ({ state, then, why, evidence, promises }: Entry): boolean =>
  state !== 'SETTLED' || why.length + evidence.length > 0 || then !== undefined || promises !== undefined;

function setLines(set: Entry, hasNamespace: boolean, palette: Palette): string[] {
  const { state, what, then, why, evidence, steps } = set;
  const title = titleOf(set, hasNamespace);
  const start = `${state}${' '.repeat(Math.max(2, COLUMN - state.length - 1))}${title}  `;
  // The first line is read, and searched for, alone.
  const first = `${start}${what}`;
  const paint = isBad(set) ? palette.bad : palette.strong;
  return [
    `${paint(state)}${first.slice(state.length)}`,
    ...(then === undefined ? [] : changeLines(then)),
    ...why.flatMap((line) => wrap(line, '  why  ')),
    ...evidence.flatMap((each) => wrap(evidenceText(each), '  saw  ')),
    ...stepLines(steps, palette),
    ...(set.promises ?? []).flatMap((promise) => promiseLines(promise, palette)),
  ];
}

export const MARKS: { readonly [verdict in PromiseVerdict]: string } = { holds: '✓', broken: '✗', unknown: '?' };

export const promiseText = ({ id, promise, verdict, why }: PromiseCheck): string => {
  const [yes, no] = id.startsWith('guard/') ? [' is in force', ' is not in force'] : ['', ' does not hold'];
  return `${promise}${{ holds: yes, broken: no, unknown: '' }[verdict]}: ${why}`;
};

function promiseLines(promise: PromiseCheck, palette: Palette): string[] {
  const mark = MARKS[promise.verdict];
  const paint = { holds: palette.good, broken: palette.bad, unknown: palette.doubtful }[promise.verdict];
  const [first, ...rest] = wrap(promiseText(promise), `  ${mark}    `);
  return [first.replace(mark, paint(mark)), ...rest, ...stepLines(promise.steps, palette)];
}

export const evidenceText = ({ object, reason, message }: Evidence): string =>
  `${object} ${reason}${message === '' ? '' : `: ${message}`}`;

/** The change that `--then` applied. */
function changeLines({ changes, refused }: SetChange): string[] {
  const changed = changes.length === 0 ? 'nothing changes' : changes.join(', ');
  return [...wrap(changed, '  new  '), ...refused.flatMap((message) => wrap(`refused: ${message}`, '       '))];
}

export interface RepairLine {
  readonly text: string;
  readonly isCommand: boolean;
  readonly cost?: string;
}

/** The lines of a repair: commands with their costs, and preconditions or missing objects in words. */
export const repairLines = (steps: readonly RepairStep[]): RepairLine[] =>
  steps.flatMap(({ command, missing, first, cost }) => [
    ...(first === undefined ? [] : [{ text: first, isCommand: false }]),
    ...(command === undefined ? [] : [{ text: command, isCommand: true, cost }]),
    ...(missing === undefined ? [] : [{ text: missing, isCommand: false }]),
  ]);

/** Commands are not wrapped, so that they can be copied. Their costs are comments of the shell. */
function stepLines(steps: readonly RepairStep[], palette: Palette): string[] {
  const all = repairLines(steps);
  const label = all.some(({ isCommand }) => isCommand) ? 'run' : 'fix';
  return all.flatMap(({ text, isCommand, cost }, index) => {
    const number = all.length === 1 ? '' : `${index + 1}. `;
    const start = `  ${index === 0 ? label : '   '}  ${number}`;
    const comment = `${' '.repeat(start.length)}# `;
    const costs = cost === undefined ? [] : wrap(cost, comment, comment).map((line) => palette.faint(line));
    return isCommand ? [`${start}${text}`, ...costs] : wrap(text, start);
  });
}

const COUNTED: readonly (readonly [words: string, state: State])[] = [
  ['about to lose data', 'LOSES'],
  ['stuck', 'STUCK'],
  ['undecided', 'UNDECIDED'],
  ['held back', 'HELD'],
  ['in progress', 'MOVES'],
  ['settled', 'SETTLED'],
];

const MEANING: { readonly [exitCode in Exclude<ReportExitCode, typeof EXIT.failed | typeof EXIT.passed>]: string } = {
  [EXIT.unreadable]: 'there is input that cannot be read',
  [EXIT.inconclusive]: 'undecided, the input does not show enough',
};

const assumptions = ({ missing }: Diagnosis): string[] =>
  missing.flatMap(({ assumed, command }) => [
    ...wrap(`Assumed: ${assumed}. To check, add the output of:`, ''),
    `  ${command}`,
  ]);

function countsText(title: string, entries: readonly Entry[]): string {
  const counts = COUNTED.map(
    ([words, state]) => [words, entries.filter((entry) => entry.state === state).length] as const,
  );
  const nonZero = counts.filter(([, count]) => count > 0).map(([words, count]) => `${thousands(count)} ${words}`);
  return `${title}: ${nonZero.join(', ') || 'none'}.`;
}

/** A database counts once, with the worst state of its set, Deployments and Jobs. */
function withStatesOfParts({ sets, workloads }: Diagnosis): Entry[] {
  const parts = Map.groupBy(workloads, ({ namespace, partOf = '' }) => `${namespace}/${partOf}`);
  return sets.map((set) => worstFirst([set, ...(parts.get(`${set.namespace}/${set.name}`) ?? [])])[0]);
}

export function diagnosisSummary(diagnosis: Diagnosis, palette: Palette): string[] {
  const { sets, exitCode } = diagnosis;
  const workloads = diagnosis.workloads.filter(({ partOf }) => partOf === undefined);
  const paint = exitColour(exitCode, palette);
  const meaning = meaningOf(diagnosis);
  const line = [
    ...(sets.length > 0 || workloads.length === 0 ? [countsText('StatefulSets', withStatesOfParts(diagnosis))] : []),
    ...(workloads.length > 0 ? [countsText(sets.length > 0 ? 'Other workloads' : 'Workloads', workloads)] : []),
    ...promiseCounts(entriesOf(diagnosis)),
  ].join('  ');
  const end = `Exit ${exitCode}: ${meaning}.`;
  const isLong = line.length + end.length + 2 > presentWidth();
  return [
    ...unreadText(diagnosis).flatMap((each) => wrap(each, '')),
    ...proofText(sets).flatMap((proof) => wrap(proof, '').map(palette.faint)),
    ...(isLong ? [line, paint(end)] : [`${line}  ${paint(end)}`]),
  ];
}

export const promisesIn = (sets: readonly Entry[], wanted: PromiseVerdict): PromiseCheck[] =>
  sets.flatMap(({ promises = [] }) => promises).filter(({ verdict }) => verdict === wanted);

function promiseCounts(sets: readonly Entry[]): string[] {
  const words = { broken: 'broken', unknown: 'not shown', holds: 'kept' } as const;
  const counts = (['broken', 'unknown', 'holds'] as const).flatMap((verdict) => {
    const { length } = promisesIn(sets, verdict);
    return length === 0 ? [] : `${thousands(length)} ${words[verdict]}`;
  });
  return counts.length === 0 ? [] : [`Promises: ${counts.join(', ')}.`];
}

const unreadText = ({ unread }: Diagnosis): string[] =>
  unread.map(({ where: { file, line }, lines }) => {
    if (lines === 1) return `Not understood: line ${line} of ${file}. It has no word of a warning or an error.`;
    return (
      `Not understood: ${thousands(lines)} lines of ${file}, from line ${line} on. ` +
      'None has a word of a warning or an error.'
    );
  });

function meaningOf(diagnosis: Diagnosis): string {
  const { exitCode } = diagnosis;
  if (exitCode === EXIT.passed) return passedText(diagnosis);
  return exitCode === EXIT.failed ? failureText(diagnosis) : MEANING[exitCode];
}

/** Says no more than the input has shown: claims say nothing about pods, and a line that was not read may. */
function passedText({ sets, workloads, unread }: Diagnosis): string {
  const hasPods = sets.length > 0 || workloads.some(({ kind }) => kind !== 'PersistentVolumeClaim');
  if (!hasPods) return `${workloads.length > 0 ? 'the PVCs are bound, and ' : ''}the input shows no pod`;
  return unread.length > 0
    ? 'no workload is stuck as far as the input was understood'
    : 'nothing is stuck in these objects. They do not show whether clients get answers';
}

function failureText(diagnosis: Diagnosis): string {
  const [worst] = worstFirst(entriesOf(diagnosis));
  if (worst === undefined || !isBad(worst))
    return promisesIn(entriesOf(diagnosis), 'broken').length > 0
      ? 'a promise does not hold'
      : 'the API server rejects the new manifests';
  const noun = worst.kind === undefined ? 'a StatefulSet' : 'a workload';
  const subject = worst.partOf === undefined ? noun : `a part of ${worst.partOf}`;
  return `${subject} is ${worst.state === 'LOSES' ? 'about to lose data' : 'stuck'}`;
}

/** Names the sets, because it must not seem to speak of the steps of others. */
function proofText(sets: readonly SetDiagnosis[]): string[] {
  const solved = sets.filter(({ state, proof }) => state === 'STUCK' && proof.repairs).map(({ name }) => name);
  if (solved.length === 0) return [];
  return [`Proved for ${namesText(solved)}: after these steps all pods become ready, in every order of events.`];
}
