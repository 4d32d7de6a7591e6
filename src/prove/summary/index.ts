/** Turns the cells of a set into the short list that a pass shows. */
import type { ConditionOf } from './conditions';
import { type Clause, clausesFor } from './clauses';
import { areProved, exceptionOf, STALE_CACHES, statesOf } from './evidence';
import { limitsOf } from './limits';
import { switchedOff } from './switched-off';
import { groupedBy, unique } from '../../manifest/grouped';
import type { Subject } from '../../subject';
import type { RunQuery } from '../question';
import { SCENARIOS } from '../question/scenarios';
import { type Cell, type SetReport, STATIC, type Statement, type Summary } from '../report';

export function summaryOf(
  subject: Subject,
  { cells, internal }: SetReport,
  query: RunQuery,
  conditionOf: ConditionOf,
  stated: readonly Statement[] = [],
): Summary {
  const { mayNotStart = false, mayLackRoom = false, data, notPromised } = internal!;
  const byGuarantee = groupedBy(cells, ({ guarantee }) => guarantee);
  const cellsOf = (guarantee: string): readonly Cell[] => byGuarantee.get(guarantee) ?? [];
  const clauses = clausesFor(subject, {
    start: mayNotStart,
    data: data !== 'no loss found' && data !== 'unknown program',
    service: !areProved(cellsOf('network/governing-service')),
    deletion: !cellsOf('storage/kept').some(({ scenario }) => scenario === 'delete'),
    room: mayLackRoom || cells.some(doubtsNewPods),
  });
  return {
    statements: [
      ...stated,
      ...clauses
        .flatMap((clause) => ifProved(clause, cellsOf(clause.guarantee)))
        .map((tick) => withCondition(tick, conditionOf(tick))),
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

export const doubtsNewPods = ({ guarantee, scenario, verdict }: Cell): boolean =>
  ['placement/schedulable', 'storage/binds'].includes(guarantee) &&
  ['placement', 'scale-up'].includes(scenario) &&
  verdict !== 'PROVED';

function ifProved(
  { topic, guarantee, scenarios, text, named, unless, detail, isNotInSnapshots }: Clause,
  cells: readonly Cell[],
): Statement[] {
  if (!areProved(cells.filter(({ scenario }) => scenarios?.includes(scenario) ?? true))) return [];
  // Each proof of order assumes fresh caches, also for a set to which the scenario with stale ones does not apply.
  const exceptions = topic === 'order' ? [STALE_CACHES] : unique(cells.flatMap((cell) => exceptionOf(cell) ?? []));
  if (unless !== undefined) exceptions.push(...unless);
  return [
    {
      topic,
      status: 'proved',
      guarantee,
      text: named ?? text,
      ...(detail && { detail }),
      ...(cells.every(({ scenario }) => scenario === STATIC) && { isRead: true }),
      ...(exceptions.length > 0 && { exceptions }),
      ...((named !== undefined || isNotInSnapshots) && { internal: { general: text, isNotInSnapshots } }),
    },
  ];
}

function withCondition(tick: Statement, condition: string | undefined): Statement {
  if (condition === undefined) return tick;
  const { topic, guarantee, text, internal } = tick;
  return {
    topic,
    status: 'unknown',
    guarantee,
    text: `${internal?.general ?? text}, only if ${condition}`,
    condition,
    internal: { ...internal, general: internal?.general ?? text },
  };
}
