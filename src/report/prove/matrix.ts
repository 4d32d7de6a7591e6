import { thousands } from '../../base/format';
import { unique } from '../../manifest/grouped';
import { perObject } from '../../manifest/per-object';
import { EVERY_COUNT, STATIC, type Cell, type SetReport, type Verdict } from '../../prove/report';
import { areProved, exceptionOf } from '../../prove/caveats/events';
import { counted, wrap } from '../format/layout';
import type { Palette } from '../format/palette';

/** The heading of a guarantee's row. A refutation that does not fail the run by itself is headed by its severity. */
export type Label = Verdict | 'LIMIT' | 'QUESTION' | 'WARNING' | 'ACCEPTED';

/** A guarantee gets the label of its worst scenario, the first in this list. */
const WORST_FIRST: readonly Label[] = [
  'REFUTED',
  'INVALID',
  'BOUNDED',
  'VACUOUS',
  'NOT MODELLED',
  'QUESTION',
  'LIMIT',
  'WARNING',
  'ACCEPTED',
  'PROVED',
];

export const SEVERITY_LABEL = { error: 'REFUTED', limit: 'LIMIT', question: 'QUESTION', warning: 'WARNING' } as const;

export function label(cell: Cell): Label {
  if (cell.verdict !== 'REFUTED') return cell.verdict;
  return cell.accepted === undefined ? SEVERITY_LABEL[cell.severity] : 'ACCEPTED';
}

function worstOf(cells: readonly Cell[]): Label {
  const labels = new Set(cells.map(label));
  return labels.size === 1 ? [...labels][0] : WORST_FIRST.find((each) => labels.has(each))!;
}

/** A guarantee with its answers. */
interface Row {
  readonly guarantee: string;
  readonly label: Label;
  readonly cells: readonly Cell[];
}

/**
 * The cells of each guarantee, in the order in which the guarantees first appear. The matrix and the summary need them,
 * so they are computed once.
 */
export const byGuarantee = perObject((set: SetReport): readonly Row[] =>
  [...Map.groupBy(set.cells, ({ guarantee }) => guarantee)].map(([guarantee, cells]) => ({
    guarantee,
    cells,
    label: worstOf(cells),
  })),
);

/** The same for a reader, to whom a proof with exceptions is a proof. */
export const shownRows = (set: SetReport): Row[] =>
  byGuarantee(set).map((row) => (row.label === 'LIMIT' && areProved(row.cells) ? { ...row, label: 'PROVED' } : row));

/** Whether only hygiene rules were asked. Reports of 1.0.0 lack the field: there, a set with findings but no cells. */
export const isOnlyHygiene = ({ onlyHygiene, cells, diagnostics }: SetReport): boolean =>
  onlyHygiene ?? (cells.length === 0 && diagnostics.length > 0);

/** One line for each guarantee, the worst first. Those proved without exploration share the last line. */
export function matrix(set: SetReport, palette: Palette): string[] {
  if (isOnlyHygiene(set)) return [];
  if (set.cells.length === 0) {
    return [palette.doubtful('  none of the selected guarantees applies to this StatefulSet, so nothing is proved')];
  }
  const rows = shownRows(set).sort((a, b) => WORST_FIRST.indexOf(a.label) - WORST_FIRST.indexOf(b.label));
  const read = rows.filter((row) => row.label === 'PROVED' && row.cells.every((cell) => cell.scenario === STATIC));
  const labelWidth = Math.max(0, ...rows.map((row) => row.label.length));
  const nameWidth = Math.max(0, ...rows.filter((row) => !read.includes(row)).map((row) => row.guarantee.length));
  const line = (head: Label, name: string, text: string) => {
    const lead = `  ${head.padEnd(labelWidth)}  ${name}`;
    const [first, ...rest] = wrap(text, `${lead}  `);
    return [`  ${colour(head, palette)(head)}${first.slice(2 + head.length)}`, ...rest];
  };
  return [
    ...rows
      .filter((row) => !read.includes(row))
      .flatMap((row) => line(row.label, row.guarantee.padEnd(nameWidth), rowWords(row.label, row.cells))),
    ...(read.length > 0 ? line('PROVED', 'by reading', read.map((row) => row.guarantee).join(', ')) : []),
    ...evidence(set).map(palette.faint),
  ];
}

export function colour(head: Label, palette: Palette): (text: string) => string {
  if (head === 'PROVED') return palette.good;
  return head === 'REFUTED' || head === 'INVALID' ? palette.bad : palette.doubtful;
}

const REFUTED: readonly Label[] = ['REFUTED', 'LIMIT'];

function rowWords(worst: Label, cells: readonly Cell[]): string {
  if (worst === 'PROVED') {
    const proved = provedWords(cells.filter(({ verdict }) => verdict === 'PROVED'));
    const exceptions = unique(cells.flatMap((cell) => exceptionOf(cell) ?? []));
    return exceptions.length === 0 ? proved : `${proved}, except with ${exceptions.join(' or ')}`;
  }
  const others = cells.filter((cell) => label(cell) !== worst);
  return [
    whyNotProved(
      worst,
      cells.filter((cell) => label(cell) === worst),
    ),
    // A guarantee can be proved for every replica count except for certain runs, and refuted in those.
    ...others
      .filter((cell) => cell.scenario === EVERY_COUNT)
      .map((cell) => `${REFUTED.includes(worst) ? 'otherwise ' : ''}${label(cell).toLowerCase()} for ${EVERY_COUNT}`),
    ...WORST_FIRST.flatMap((each) => {
      const count = others.filter((cell) => cell.scenario !== EVERY_COUNT && label(cell) === each).length;
      return count > 0 ? [`${each.toLowerCase()} in ${counted(count, 'other scenario')}`] : [];
    }),
  ].join('; ');
}

function whyNotProved(worst: Label, cells: readonly Cell[]): string {
  switch (worst) {
    case 'BOUNDED':
      return byReason(cells, boundedReason);
    case 'VACUOUS':
      return byReason(cells, vacuousReason);
    case 'INVALID':
      return 'the API server rejects the StatefulSet';
    case 'NOT MODELLED':
      return [...new Set(cells.map((cell) => cell.claim))].join('; ');
    case 'ACCEPTED':
      return [...new Set(cells.map((cell) => `accepted: ${cell.accepted}`))].join('; ');
    case 'QUESTION':
      return 'open: the files given do not decide it';
    default:
      return (
        `${worst === 'REFUTED' ? '' : 'refuted '}` +
        `${cells.every((cell) => cell.scenario === STATIC) ? 'by reading' : `in ${scenarioNames(cells)}`}`
      );
  }
}

/** How many scenarios are named before the others are only counted. */
const NAMED = 3;

function scenarioNames(cells: readonly Cell[]): string {
  const names = cells
    .slice(0, NAMED)
    .map((cell) => cell.scenario)
    .join(', ');
  return cells.length > NAMED ? `${names} and ${cells.length - NAMED} more` : names;
}

/** Groups the scenarios with the same reason. */
function byReason(cells: readonly Cell[], reason: (cell: Cell) => string): string {
  const groups = new Map<string, Cell[]>();
  for (const cell of cells) groups.set(reason(cell), [...(groups.get(reason(cell)) ?? []), cell]);
  return [...groups].map(([words, same]) => `${scenarioNames(same)}: ${words}, not a proof`).join('; ');
}

function boundedReason({ bounded, exploration }: Cell): string {
  if (bounded !== undefined) return bounded;
  if (exploration && exploration.frontier > 0) {
    return (
      `${exploration.stopped ?? 'stopped'} at ${counted(exploration.states, 'state')} with` +
      ` ${thousands(exploration.frontier)} not expanded`
    );
  }
  return 'explored in part';
}

function vacuousReason(cell: Cell): string {
  const missing = cell.witnesses.filter((witness) => !witness.reached).map((witness) => withoutKind(witness.name));
  return missing.length > 0 ? `never seen: ${missing.join(', ')}` : 'the situation that it is about never occurred';
}

function provedWords(cells: readonly Cell[]): string {
  const every = cells.filter((cell) => cell.scenario === EVERY_COUNT);
  const inScenarios = cells.filter((cell) => cell.scenario !== EVERY_COUNT && cell.scenario !== STATIC);
  const concrete = inScenarios.filter(({ exploration }) => exploration !== undefined);
  const byCounting = new Set(inScenarios.flatMap(({ exploration, scenario }) => (exploration ? [] : scenario))).size;
  const states = concrete.reduce((total, cell) => total + (cell.exploration?.states ?? 0), 0);
  const frontier = frontierOf(cells);
  return [
    ...every.map(
      ({ exploration }) =>
        `${EVERY_COUNT} (${exploration?.window === undefined ? '' : `window ${exploration.window}, `}` +
        `${counted(exploration?.states ?? 0, 'state')})`,
    ),
    ...(concrete.length > 0 ? [`${counted(concrete.length, 'scenario')} (${counted(states, 'state')})`] : []),
    ...(byCounting > 0 ? [`${counted(byCounting, 'scenario')} by counting`] : []),
    // A proof with a frontier would be a contradiction, so the report must show it.
    ...(frontier > 0 ? [`frontier ${thousands(frontier)}`] : []),
  ].join(', ');
}

/** Bounded exploration leaves a frontier, so the text claims an empty one only for the guarantees that are proved. */
function frontierWords(set: SetReport, proved: readonly Cell[]): string {
  if (frontierOf(proved) > 0) return 'not every frontier empty';
  return set.cells.some(({ verdict }) => verdict === 'BOUNDED' || verdict === 'NOT MODELLED')
    ? 'the frontier is empty where PROVED stands'
    : 'every frontier empty';
}

function frontierOf(cells: readonly Cell[]): number {
  return cells.reduce((total, cell) => total + (cell.exploration?.frontier ?? 0), 0);
}

/** The evidence for the proofs: nothing is left to explore, and the situations in question did occur. */
function evidence(set: SetReport): string[] {
  const proved = set.cells.filter((cell) => cell.verdict === 'PROVED' && cell.exploration !== undefined);
  if (proved.length === 0) return [];
  const guarantees = new Set(set.cells.map(({ guarantee }) => guarantee));
  const happened = new Set<string>();
  const never = new Set<string>();
  for (const { witnesses } of proved) {
    for (const { name, reached } of witnesses) if (!guarantees.has(name)) (reached ? happened : never).add(name);
  }
  for (const name of happened) never.delete(name);
  return wrap(
    [
      frontierWords(set, proved),
      ...(happened.size > 0 ? [`seen on the way: ${[...happened].map(withoutKind).join(', ')}`] : []),
      ...(never.size > 0 ? [`never seen: ${[...never].map(withoutKind).join(', ')}`] : []),
    ].join('; '),
    '  ',
  );
}

/** `pod failed` for `fault: pod failed`. */
function withoutKind(witness: string): string {
  return witness.replace(/^fault: /, '');
}
