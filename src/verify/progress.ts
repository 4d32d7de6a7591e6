import type { States } from './certificate';
import { isImpossible, isReached } from './ends';
import type { Values } from './steps';
import { actorOf, isFair, takerOf } from '../cluster/label';
import type { Problem } from '../cluster/problem';

/** The target of a step, with its label. */
export interface Taken {
  readonly to: number;
  readonly label: number;
}

type Ranked = Pick<Required<States>, 'ranks' | 'helpers'>;
const NO_HELPER = 0;

/**
 * The objection if the ranks and helpers at one state do not show that every fair run ends well.
 *
 * No fair step raises the rank. A state may have a helper: an actor that is enabled there and whose steps all lower the
 * rank. A fair step that keeps the rank keeps the helper too. So a run that never ends well keeps its rank from some
 * state on: either its helper waits forever, which is unfair, or there is no helper, and these states must be good
 * ends.
 */
export function progressFlaw(
  problem: Problem,
  { ranks, helpers }: Ranked,
  at: number,
  values: Values,
  taken: readonly Taken[],
): string | undefined {
  if (helpers[at] === NO_HELPER && !isReached(problem, values) && !isImpossible(problem, values)) {
    return `state ${at} is not a good end, and has no helper`;
  }
  const fair = taken
    .filter(({ label }) => isFair(actorOf(label)))
    .map(({ to, label }) => ({ to, helps: 1 + takerOf(label) === helpers[at] }));
  const isAllowed = fair.every(
    ({ to, helps }) => ranks[to] < ranks[at] || (ranks[to] === ranks[at] && helpers[to] === helpers[at] && !helps),
  );
  if (!isAllowed) return `a step from state ${at} leads to a state whose rank is too high`;
  return helpers[at] === NO_HELPER || fair.some(({ helps }) => helps)
    ? undefined
    : `the helper of state ${at} cannot act there`;
}
