/**
 * Small problems that stand for the scenarios of a set of any size. Only proofs use them: replays and exports have the
 * scenario's own problem. test/prove/cutoffs.test.ts compares the two, and src/verify/cutoffs.ts checks the conditions.
 */
import { onFewerNodes } from './nodes';
import { MOST_EXPLORED, withFewerReplicas } from './replicas';
import type { Problem } from '../../../cluster/problem';
import { type Subject, subjectWith } from '../../../subject';
import type { Traits } from '../../../subject/traits';
import { isUnrestricted } from '../fewer';
import { type Scenario, mostModelledReplicas, problemOf } from '../scenarios';

/** The smaller problem, if the scenario has one for this set and its own is not small already. */
export function cutoffOf(set: Traits, scenario: Scenario, faults: number): Problem | undefined {
  if (scenario.isExact) return undefined;
  if (set.replicas <= MOST_EXPLORED)
    return isUnrestricted(set.placement) ? undefined : onFewerNodes(set, scenario, faults);
  const { nodes, replicas } = problemOf(set, scenario, faults);
  if (nodes) return onFewerNodes(set, scenario, faults);
  return replicas < set.replicas ? undefined : withFewerReplicas(set, scenario, faults);
}

/** The set of which a run is told. A cut-off of replicas is a smaller set, with another highest ordinal. */
export function subjectOfCutoff(subject: Subject, scenario: Scenario, faults: number): Subject {
  const cutoff = cutoffOf(subject, scenario, faults);
  return cutoff === undefined || cutoff.nodes ? subject : subjectWith(subject, cutoff.replicas);
}

/** Whether the model holds the problem of a scenario. */
export function isModelled(set: Traits, scenario: Scenario, faults: number): boolean {
  const most = mostModelledReplicas(set);
  if (set.replicas <= most || cutoffOf(set, scenario, faults) !== undefined) return true;
  const { slots, nodes } = problemOf(set, scenario, faults);
  // A placement does not say whether a node has room for more pods than the model holds.
  return slots <= most && !(nodes && set.hasKnownNodes && scenario.converges !== undefined);
}
