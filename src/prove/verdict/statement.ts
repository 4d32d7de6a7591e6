import type { Ends } from './every-count/ends';
import { plural, thousands } from '../../base/format';
import {
  CACHE,
  FAULT_CRASHED,
  FAULT_DELETED,
  FAULT_FAILED,
  FAULT_INTERRUPTED,
  FAULT_NODE_LOST,
  FAULT_REFUSED,
  FAULT_UNREADY,
  NODE_RETURNED,
} from '../../cluster/label';
import { EDIT_DRAIN_ANY_NODE } from '../../cluster/problem';
import type { Problem } from '../../cluster/problem';
import { kubernetesText } from '../../environment/kubernetes';
import type { Traits } from '../../subject/traits';
import type { Window } from '../question/window';
import type { Outcome } from '../search';

/** The names of faults, by their actors. */
const FAULT_NAMES: readonly (readonly [number, string])[] = [
  [FAULT_CRASHED, 'container crashed'],
  [FAULT_UNREADY, 'readiness lost'],
  [FAULT_FAILED, 'pod failed'],
  [FAULT_DELETED, 'pod deleted'],
  [FAULT_INTERRUPTED, 'sync interrupted'],
  [FAULT_REFUSED, 'write refused'],
  [FAULT_NODE_LOST, 'node lost'],
];

/** The witnesses of a scenario besides its guarantees, such as faults, a node that returned or a stale cache. */
export const witnessNames = ({ faults, nodeFaults, staleCaches }: Problem): readonly (readonly [number, string])[] => [
  ...(faults === 0 ? [] : FAULT_NAMES.filter(([actor]) => actor !== FAULT_NODE_LOST || nodeFaults)),
  ...(nodeFaults ? [[NODE_RETURNED, 'node returned'] as const] : []),
  ...(staleCaches ? [[CACHE, 'cache behind'] as const] : []),
];

/** Whether an actor took a step in the exploration. */
export const happened = (outcome: Pick<Outcome, 'actors'>, actor: number): boolean =>
  ((outcome.actors >>> actor) & 1) === 1;

/** Names only faults that occurred: a sync with a single write, for example, cannot be interrupted half-way. */
const namesOf = (outcome: Pick<Outcome, 'actors'>): string =>
  FAULT_NAMES.filter(([actor]) => happened(outcome, actor))
    .map(([, name]) => name)
    .join(', ');

function faultsOf(problem: Problem, outcome: Outcome): string {
  if (problem.faults === 0) return 'no fault';
  return `at most ${plural(problem.faults, 'fault')} among {${namesOf(outcome)}}`;
}

function extent({ exploration }: Outcome): string {
  const frontier =
    exploration.frontier === 0 ? 'frontier empty' : `${thousands(exploration.frontier)} states not expanded`;
  // The levels of a reduced search are not distances.
  return (
    `${thousands(exploration.states)} states` +
    `${exploration.reduced ? ' after reductions' : `, depth ${exploration.depth}`}, ${frontier}`
  );
}

const under = ({ kubernetes: { version, changed } }: Traits): string =>
  `Kubernetes ${kubernetesText(version, changed)}`;

const faultsAmong = (outcome: Pick<Outcome, 'actors'>): string => `faults among {${namesOf(outcome)}}`;

export const statementForEveryCount = (set: Traits, title: string, window: Window, outcome: Outcome): string =>
  `However many replicas, under ${under(set)}, with any number of scalings, partitions,` +
  ` template changes and ${faultsAmong(outcome)}, fresh caches${window.scope}: ` +
  `${title}. Window of ${plural(window.ordinals, 'ordinal')}, ${extent(outcome)}.`;

/** The same for guarantees about the end of runs, with the most steps that remain once users and faults stop. */
export const statementForEveryEnd = (
  set: Traits,
  title: string,
  changes: string,
  { rank, states, actors, together }: Ends,
  proved: boolean,
): string =>
  `However many replicas, under ${under(set)}, with any number of ${changes}${faultsAmong({ actors })},` +
  ` fresh caches, fair controllers and kubelets, a node for every pod: ${title}. ` +
  `Once users and faults stop, at most ${plural(rank, 'step')} for each ordinal that is wanted or has a pod: ` +
  `window of 1 ordinal, ${thousands(states)} states without a cycle of such steps,` +
  ` and ${proved ? `no ${together}` : together} ordinals that stay where the spec is not met.`;

/** The assumptions about caches, fairness and placement. */
const given = (set: Traits, { staleCaches, nodes }: Problem): string =>
  `${staleCaches ? 'stale caches' : 'fresh caches'}, fair controllers and kubelets,` +
  ` ${nodes ? set.clusterText : 'a node for every pod'}`;

function drainsIn({ edits }: Problem): string {
  const count = edits.filter(({ kind }) => kind === EDIT_DRAIN_ANY_NODE).length;
  return count === 0 ? '' : ` (${plural(count, 'drain')})`;
}

export function statementFor(set: Traits, problem: Problem, title: string, scenario: string, outcome: Outcome): string {
  const standFor =
    problem.replicas < set.replicas
      ? ` (they stand for ${set.replicas}: what happens to more also happens to these)`
      : '';
  return (
    `For ${plural(problem.replicas, 'replica')}${standFor} under ${under(set)},` +
    ` when ${scenario}${drainsIn(problem)}, with ${faultsOf(problem, outcome)}, ` +
    `${given(set, problem)}: ${title}. ${extent(outcome)}.`
  );
}
