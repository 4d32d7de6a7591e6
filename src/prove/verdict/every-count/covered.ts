import { EDIT_CREATE_SET, EDIT_DELETE_SET, EDIT_DRAIN_ANY_NODE, EDIT_REPLICAS } from '../../../cluster/problem';
import type { EditKind, Problem } from '../../../cluster/problem';
import { GUARANTEES } from '../../question/guarantees';
import { windowOf } from '../../question/window';
import type { Decision } from '../decision';

/** Whether a guarantee is proved for every replica count, for the runs of a problem. */
export type ForEveryCount = (guarantee: string, problem: Problem) => boolean;

const CHANGES_SIZE: readonly EditKind[] = [EDIT_REPLICAS, EDIT_DRAIN_ANY_NODE, EDIT_DELETE_SET, EDIT_CREATE_SET];

/** Whether the number of members is constant, and no drain takes one. */
const keepsItsSize = ({ edits, autoscalesTo }: Problem): boolean =>
  autoscalesTo === 0 && edits.every(({ kind }) => !CHANGES_SIZE.includes(kind));

/**
 * The guarantees that the windows prove. A scenario that they cover need not be reported as BOUNDED if it has too many
 * states.
 */
export function provedForEveryCount(windowed: readonly Decision[]): ForEveryCount {
  const proved = new Set(windowed.filter(({ cell }) => cell.verdict === 'PROVED').map(({ cell }) => cell.guarantee));
  // With a counterexample as well, only a part is proved.
  for (const {
    cell: { verdict, guarantee },
  } of windowed)
    if (verdict === 'REFUTED') proved.delete(guarantee);
  const unscaled = new Set(
    windowed.flatMap((decision) => ('holdsUnscaled' in decision ? [decision.cell.guarantee] : [])),
  );
  return (id, problem) => {
    const guarantee = GUARANTEES.find((each) => each.id === id)!;
    if (!proved.has(id)) {
      return unscaled.has(id) && keepsItsSize(problem) && windowOf(guarantee)!.covers(problem);
    }
    return windowOf(guarantee)!.covers(problem) && (!guarantee.onlyProofs || keepsItsSize(problem));
  };
}
