import { readManifests } from '../src/manifest/read';
import { prove } from '../src/prove';
import type { Report, SetReport } from '../src/prove/report';

export interface File {
  readonly path: string;
  readonly text: string;
}

/** Proves YAML files together, as `cdk8s-stateful prove` does. StatefulSets that behave alike are explored once. */
export function proofOf(files: readonly File[]): Report {
  const encoder = new TextEncoder();
  const report = prove({
    ...readManifests(files.map(({ path, text }) => ({ path, bytes: encoder.encode(text) }))),
    files: files.length,
  });
  const wrong = report.diagnostics.find(({ severity }) => severity === 'error');
  if (wrong) throw new Error(`${wrong.where?.file ?? 'the examples'}: ${wrong.message}`);
  return report;
}

/** The policies of one app would guard the databases of all apps, so apps with policies are proved apart. */
export const proofsOfApps = (files: readonly File[]): Report[] =>
  [...Map.groupBy(files, ({ text }) => text.includes('kind: ValidatingAdmissionPolicy')).values()].map(proofOf);

/**
 * The rules that are refuted with this severity. Limits that no manifest of this kind can avoid are left out, unless `expected` names them.
 */
export function refutedRules(
  sets: readonly SetReport[],
  severity: 'error' | 'limit' | 'question' | 'warning',
  expected: readonly string[] = [],
): string[] {
  const refuted = sets
    .flatMap((set) => set.cells)
    .filter(
      (cell) =>
        cell.verdict === 'REFUTED' &&
        cell.severity === severity &&
        (!cell.everySet || expected.includes(cell.guarantee)),
    )
    .map((cell) => cell.guarantee);
  const remarks = sets
    .flatMap((set) => set.diagnostics)
    .filter((diagnostic) => diagnostic.severity === severity)
    .map((diagnostic) => diagnostic.rule);
  return [...new Set([...refuted, ...remarks])];
}

/**
 * The number of states explored for these sets. One exploration can answer several guarantees and several sets, and
 * counts once.
 */
export function statesOf(sets: readonly SetReport[]): number {
  const explorations = sets
    .flatMap((set) => set.cells)
    .flatMap(({ scenario, exploration }): [string, number][] =>
      exploration === undefined
        ? []
        : [[[scenario, exploration.states, exploration.transitions, exploration.depth].join(), exploration.states]],
    );
  return [...new Map(explorations).values()].reduce((sum, states) => sum + states, 0);
}
