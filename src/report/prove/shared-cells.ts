/**
 * Format 1.1 of the JSON report, for large runs: the parts that sets of one kind share are written once. Every field of
 * format 1.0 is still there, with its type, and verdicts and findings are complete.
 */
import { nameOf } from './set-text';
import { stepsOf } from '../../prove/counterexample/lazy-counterexample';
import { type Cell, type Counterexample, MOST_CLAIMS, type Report, type SetReport } from '../../prove/report';
import type { Snapshot } from '../../prove/timeline';

/** The indices of a set in the report, and of one of its cells. */
type CellIndex = readonly [set: number, cell: number];

/** A proved cell whose `claim` and `witnesses` are the same as in an earlier cell. */
type SharedCell = Cell & { readonly sameAs?: CellIndex };

/** Returns a function that is given the sets of a report in their order, and shortens their cells. */
export function sharing(
  report: Pick<Report, 'kubernetes' | 'featureGates'>,
): (set: SetReport, at: number) => SharedCell[] {
  const proofs = new Map<string, { readonly index: CellIndex; readonly set: string }>();
  const tokens = new Set<string>();
  return (set, at) =>
    set.cells.map((cell, index): SharedCell => {
      if (cell.verdict === 'PROVED' && cell.exploration !== undefined) {
        const key = JSON.stringify([cell.claim, cell.witnesses.map(({ name, reached }) => [name, reached])]);
        const earlier = proofs.get(key);
        if (earlier === undefined) proofs.set(key, { index: [at, index], set: nameOf(set) });
        return earlier === undefined
          ? cell
          : { ...cell, claim: `As for ${earlier.set}.`, witnesses: [], sameAs: earlier.index };
      }
      // Runs that can fail a check stay, because `merge` shows them.
      if (cell.verdict !== 'REFUTED' || !cell.everySet || cell.isNamed || cell.counterexample.token === undefined)
        return cell;
      const { ending, stuck, kubectlSays, remedy, token } = cell.counterexample;
      const timeline = tokens.has(token) ? undefined : cell.counterexample.timeline;
      tokens.add(token);
      const isWritten =
        timeline !== undefined && timeline.steps.length > 0 && timeline.start.claims.length <= MOST_CLAIMS;
      const counterexample: Counterexample = {
        ending,
        stuck,
        kubectlSays,
        remedy,
        token,
        ...(isWritten
          ? { timeline }
          : {
              omittedSteps: stepsOf(cell.counterexample),
              timeline: {
                set: set.name,
                namespace: set.namespace,
                scenario: cell.scenario,
                kubernetes: report.kubernetes,
                featureGates: report.featureGates,
                start: { ...NOTHING, replicas: set.replicas },
                steps: [],
              },
            }),
      };
      return { ...cell, counterexample };
    });
}

const NOTHING: Snapshot = {
  replicas: 0,
  pods: [],
  claims: [],
  dns: [],
  leftovers: [],
  revisions: [],
  status: {
    replicas: 0,
    readyReplicas: 0,
    availableReplicas: 0,
    currentReplicas: 0,
    updatedReplicas: 0,
    currentRevision: '',
    updateRevision: '',
  },
};

/** Restores the proved cells of a report that was read. Undefined if one refers to a cell that is not there. */
export function withoutSharing(sets: readonly SetReport[]): SetReport[] | undefined {
  let isWhole = true;
  const restored = sets.map((set) => ({
    ...set,
    cells: set.cells.map((written: SharedCell): Cell => {
      const { sameAs, ...cell } = written;
      if (sameAs === undefined) return written;
      const earlier = sets[sameAs?.[0]]?.cells?.[sameAs[1]];
      isWhole &&= earlier !== undefined;
      return { ...cell, claim: earlier?.claim, witnesses: earlier?.witnesses };
    }),
  }));
  return isWhole ? restored : undefined;
}
