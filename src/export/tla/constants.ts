import * as p from '../../cluster/problem';
import type { Problem } from '../../cluster/problem';

const READINESS = ['self', 'ordinal 0', 'predecessor', 'majority', 'peers', 'never', 'primary'];
const NAMES = ['published', 'when ready', 'never'];

/** The names of edits in StatefulSet.tla. It does not model the other kinds. */
export const EDITS: { readonly [kind: number]: string | undefined } = {
  [p.EDIT_REPLICAS]: 'replicas',
  [p.EDIT_TEMPLATE]: 'template',
  [p.EDIT_PARTITION]: 'partition',
  [p.EDIT_ON_DELETE]: 'OnDelete',
  [p.EDIT_WHEN_SCALED]: 'whenScaled',
  [p.EDIT_WHEN_DELETED]: 'whenDeleted',
  [p.EDIT_DELETE_POD]: 'delete pod',
  [p.EDIT_DELETE_ANY_POD]: 'delete any pod',
  [p.EDIT_DELETE_ALL_PODS]: 'delete all pods',
  [p.EDIT_DELETE_ANY_CLAIM]: 'delete any claim',
};

/** The values of the constants at the head of StatefulSet.tla. */
const valuesOf = (problem: Problem): { readonly [name: string]: boolean | number | string } => {
  const { slots, faults, edits, autoscalesFrom, autoscalesTo } = problem;
  const revisions = Array.from({ length: problem.templates }, (_, revision) => revision);
  return {
    Slots: slots,
    HasClaims: problem.claims > 0,
    Parallel: problem.parallel,
    OnDelete: problem.onDelete,
    NoRollingUpdateBlock: problem.noRollingUpdateBlock,
    MaxUnavailable: problem.maxUnavailable,
    MaxUnavailableIsPercent: problem.maxUnavailableIsPercent,
    MinReady: problem.minReady,
    NoGracePeriod: problem.noGracePeriod,
    WhenScaledDelete: problem.whenScaledDelete,
    WhenDeletedDelete: problem.whenDeletedDelete,
    OrderGuard: problem.orderGuard ?? false,
    OrderGuardYields: problem.orderGuardYields ?? false,
    Revisions: `0 .. ${problem.templates - 1}`,
    Broken: `{${revisions.filter((revision) => Math.floor(problem.brokenTemplates / 2 ** revision) % 2 === 1).join(', ')}}`,
    Readiness: `"${READINESS[problem.readiness]}"`,
    Peers: problem.peers,
    Names: `"${NAMES[problem.names]}"`,
    HealthIsAvailability: problem.healthIsAvailability,
    CollectorChecksVersion: problem.collectorChecksVersion,
    DeleteOfMissingPodIsDone: problem.deleteOfMissingPodIsDone,
    WaitsForOwnWrites: problem.waitsForOwnWrites,
    ReplacesUnavailableFirst: problem.replacesUnavailableFirst,
    CompletesEveryUpdate: problem.completesEveryUpdate,
    ScalesDownFirst: problem.scalesDownFirst,
    BudgetsFromPartition: problem.budgetsFromPartition,
    Settled: problem.settled,
    Young: problem.young && problem.minReady,
    InitialReplicas: problem.everyStart ? '0 .. Slots' : `{${problem.replicas}}`,
    InitialPartitions: problem.everyStart ? '0 .. Slots' : `{${problem.partition}}`,
    Edits:
      edits.length === 0
        ? '<<>>'
        : `<< ${edits.map(({ kind, argument }) => `<<"${EDITS[kind]}", ${argument}>>`).join(', ')} >>`,
    FreeEdits: problem.freeEdits,
    FreeCompletion: problem.freeEdits && problem.freeCompletion,
    AutoscaledReplicas: autoscalesTo === 0 ? '{}' : `${autoscalesFrom} .. ${autoscalesTo}`,
    Faults: faults < 0 ? 1 : faults,
    AnyFaults: faults < 0,
    StaleCaches: problem.staleCaches,
    WorkQueue: problem.workQueue,
    Leftovers: problem.leftovers,
  };
};

/** Replaces the values at the head of the module. A comment behind a value keeps its column. */
export function withConstants(module: string, problem: Problem): string {
  const values = valuesOf(problem);
  return module.replace(/^(\w+) == .*/gm, (line, name: string) => {
    if (!(name in values)) return line;
    const value = values[name];
    const definition = `${name} == ${typeof value === 'boolean' ? String(value).toUpperCase() : value}`;
    const comment = line.indexOf('\\*');
    return comment < 0 ? definition : `${definition.padEnd(comment - 1)} ${line.slice(comment).trim()}`;
  });
}
