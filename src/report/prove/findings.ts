import { label, type Label, SEVERITY_LABEL } from './matrix';
import { failsOn, SEVERITIES } from '../../manifest/diagnostic';
import type { Diagnostic, FailOn } from '../../manifest/diagnostic';
import { perObject } from '../../manifest/per-object';
import { stepsOf } from '../../prove/counterexample/lazy-counterexample';
import {
  EVERY_COUNT,
  type Accepted,
  type Cell,
  type InvalidCell,
  type RefutedByRun,
  type RefutedCell,
  type SetReport,
} from '../../prove/report';
import { isAboutData } from '../../prove/verdict/pod-start';

/** One mistake, reported once, however many scenarios show it. */
export interface Finding extends Partial<Accepted> {
  readonly label: Label;
  readonly diagnostic: Diagnostic;
  /** The cell with the shortest counterexample, of a scenario if there is one. Absent if a static rule found it. */
  readonly cell?: RefutedByRun;
  /** The other scenarios that show the same. */
  readonly alsoIn: readonly string[];
}

/** The findings of a set, by rule and message. Several parts of a report need them, so they are computed once. */
export const findings = perObject((set: SetReport): readonly Finding[] => {
  const found = set.cells.flatMap((cell) => (cell.verdict === 'REFUTED' || cell.verdict === 'INVALID' ? [cell] : []));
  const groups = Map.groupBy(found, (cell) => {
    const { rule, message } = cell.diagnostic;
    return JSON.stringify([label(cell), rule, message]);
  });
  const fromCells = [...groups.values()].map((cells) => {
    const [cell, ...others] = [...cells].sort(
      (a, b) => Number(inWindow(a)) - Number(inWindow(b)) || runLength(a) - runLength(b),
    );
    return {
      label: label(cell),
      diagnostic: cell.diagnostic,
      ...(cell.verdict === 'REFUTED' && cell.counterexample !== undefined ? { cell } : {}),
      alsoIn: [...new Set(others.map((other) => other.scenario))],
      ...(cell.verdict === 'REFUTED' ? acceptanceOf(cell) : {}),
    };
  });
  const accepted = (set.accepted ?? []).map((diagnostic): Finding => ({
    label: 'ACCEPTED',
    diagnostic,
    alsoIn: [],
    ...acceptanceOf(diagnostic),
  }));
  return [...fromCells, ...set.diagnostics.map(findingOf), ...accepted];
});

const acceptanceOf = ({ accepted, acceptedAt }: Partial<Accepted>) => ({
  ...(accepted === undefined ? {} : { accepted }),
  ...(acceptedAt === undefined ? {} : { acceptedAt }),
});

/** Whether a finding fails the run, given the lowest severity that does. */
export function fails(finding: Finding, failOn: FailOn): boolean {
  if (finding.label === 'INVALID') return true;
  return finding.label !== 'ACCEPTED' && failsOn(failOn, finding.diagnostic);
}

/** Rules whose suggestions are about good form: by themselves, they cost neither data nor service. */
const FORMAL: readonly string[] = [
  'network/governing-service',
  'rollout/converges',
  'rollout/recovers',
  'rollout/admitted',
  'hygiene/resources',
  'hygiene/image-tag',
  'hygiene/literal-secret',
  'hygiene/readiness-probe',
  'hygiene/liveness-probe',
  'hygiene/recovery-time',
  'hygiene/anti-affinity',
  'hygiene/disruption-budget',
  'hygiene/claim-labels',
  'hygiene/overwritten-fields',
  'hygiene/storage-class',
];

export const isFormal = ({ diagnostic: { rule, severity } }: Finding): boolean =>
  FORMAL.includes(rule) && (severity === 'warning' || rule === 'hygiene/storage-class');

/** Findings about data that do not outlive their pod. Reports begin with them. */
export const isAboutLostData = ({ diagnostic }: Finding): boolean =>
  isAboutData(diagnostic) && diagnostic.severity !== 'question';

/** The finding for a diagnostic that has no cell, such as one of a static rule. */
export function findingOf(diagnostic: Diagnostic): Finding {
  return { label: SEVERITY_LABEL[diagnostic.severity], diagnostic, alsoIn: [] };
}

/** The rule of one of the worst findings. Leaves out `manifest/*`, findings about the input that no page explains. */
export function worstRule(all: readonly Diagnostic[]): string | undefined {
  const worst = SEVERITIES.find((severity) => all.some((diagnostic) => diagnostic.severity === severity));
  return all.find(({ severity, rule }) => severity === worst && !rule.startsWith('manifest/'))?.rule;
}

/** A window allows any edit and fault at any time, so its run is harder to follow than the run of a scenario. */
const inWindow = ({ scenario }: Cell): boolean => scenario === EVERY_COUNT;

const runLength = (cell: RefutedCell | InvalidCell): number =>
  cell.verdict === 'REFUTED' && cell.counterexample !== undefined ? stepsOf(cell.counterexample) : 0;
