/** Turns the cells of a set into the short list that a pass shows. */
import { type Clause, clausesFor } from './clauses';
import { limitsOf } from './limits';
import { switchedOff } from './switched-off';
import type { Subject } from '../../subject';
import type { RunQuery } from '../question';
import { SCENARIOS } from '../question/scenarios';
import type { Judged } from '../caveats/caveat';
import { type Cell, type SetReport, STATIC, type Statement, type Summary } from '../report';

export function summaryOf(
  subject: Subject,
  { cells, internal }: SetReport,
  query: RunQuery,
  judge: (clause: Clause, cells: readonly Cell[]) => Judged,
  stated: readonly Statement[] = [],
): Summary {
  const { notPromised } = internal!;
  const byGuarantee = Map.groupBy(cells, ({ guarantee }) => guarantee);
  const cellsOf = (guarantee: string): readonly Cell[] => byGuarantee.get(guarantee) ?? [];
  const isDeletionExplored = cellsOf('storage/kept').some(({ scenario }) => scenario === 'delete');
  return {
    statements: [
      ...stated,
      ...clausesFor(subject, isDeletionExplored).flatMap((clause) => {
        const own = cellsOf(clause.guarantee);
        return statementOf(clause, judge(clause, own), own) ?? [];
      }),
      ...switchedOff(subject, notPromised).filter(({ guarantee }) => query.guarantees.includes(guarantee)),
      ...limitsOf(subject, cells),
    ],
    states: statesOf(cells),
    faults: query.faults,
    ...(subject.guards.deletionProtection === 'on' && { deletionProtection: true }),
    ...(subject.cluster.hasGuardPolicies &&
      Object.values(subject.guards).includes('on') && { assumesGuardPolicies: true }),
    ...(!subject.hasKnownNodes && { assumesNodes: true }),
    ...(query.scenarios.length < SCENARIOS.length && { scenarios: query.scenarios }),
  };
}

function statementOf(clause: Clause, judged: Judged, cells: readonly Cell[]): Statement | undefined {
  const { topic, guarantee, text, named, detail } = clause;
  const internal = { general: text };
  if (judged.verdict === 'conditional') {
    const { condition } = judged;
    return { topic, status: 'unknown', guarantee, text: `${text}, only if ${condition}`, condition, internal };
  }
  if (judged.verdict === 'undecided' && judged.isShown) {
    const words = `"${text}" is not proved, because ${judged.why}`;
    return { topic, status: 'unknown', guarantee, text: words };
  }
  if (judged.verdict !== 'proved') return undefined;
  const { exceptions } = judged;
  return {
    topic,
    status: 'proved',
    guarantee,
    text: named ?? text,
    ...(detail && { detail }),
    ...(cells.every(({ scenario }) => scenario === STATIC) && { isRead: true }),
    ...(exceptions.length > 0 && { exceptions }),
    ...(named !== undefined && { internal }),
  };
}

/** The cells of one exploration all have its number of states. */
function statesOf(cells: readonly Cell[]): number {
  const explorations = new Map<string, number>();
  for (const { verdict, scenario, exploration } of cells) {
    if (verdict !== 'PROVED' || exploration === undefined) continue;
    explorations.set(`${scenario} ${exploration.states}`, exploration.states);
  }
  return [...explorations.values()].reduce((total, states) => total + states, 0);
}
