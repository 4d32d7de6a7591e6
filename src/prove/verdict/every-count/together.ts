import * as f from '../../../cluster/fields';
import { type Layout, layoutOf } from '../../../cluster/layout';
import { type Model, modelOf } from '../../../cluster/model';
import type { Problem } from '../../../cluster/problem';
import { fieldOf } from '../../../cluster/row';
import { isConvergedRow } from '../../search/converged';
import { isAtRest } from '../../search/stuck';

const KINDS = f.FIELDS / f.STRIDE;

/** The fields that each ordinal has. */
const kindsOfOrdinals = ({ mask }: Layout): number[] =>
  Array.from({ length: KINDS }, (_, kind) => kind * f.STRIDE).filter((kind) => mask[kind + 1] !== 0);

/** The quiet state of one ordinal, with the fields of its set. */
interface Part {
  readonly row: Int32Array;
  /** Whether the ordinal is wanted, as a number. */
  readonly replicas: number;
  /** Whether it is below the partition, as a number. */
  readonly partition: number;
  readonly template: number;
  readonly current: number;
  /** Whether the ordinal's pod exists although it is not wanted. */
  readonly isCondemned: boolean;
}

function partOf(one: Layout, row: Int32Array): Part {
  const value = (field: number) => fieldOf(one, row, 0, field);
  const replicas = value(f.REPLICAS);
  return {
    row,
    replicas,
    partition: value(f.PARTITION),
    template: value(f.TEMPLATE),
    current: value(f.CURRENT_REVISION),
    isCondemned: replicas === 0 && value(f.phase(0)) !== f.ABSENT,
  };
}

/** Whether an ordinal in this state can be the next one of the same set: wanted ordinals come first. */
const canFollow = (next: Part, before: Part): boolean =>
  next.replicas <= before.replicas &&
  next.partition <= before.partition &&
  next.template === before.template &&
  next.current === before.current;

/** Combines the states of single ordinals into one row. */
function joined(one: Layout, several: Layout, kinds: readonly number[], parts: readonly Part[]): Int32Array {
  const row = new Int32Array(several.words);
  const put = (field: number, value: number) => {
    row[several.word[field]] |= (value & several.mask[field]) << several.shift[field];
  };
  put(
    f.REPLICAS,
    parts.reduce((sum, { replicas }) => sum + replicas, 0),
  );
  put(
    f.PARTITION,
    parts.reduce((sum, { partition }) => sum + partition, 0),
  );
  put(f.TEMPLATE, parts[0].template);
  put(f.CURRENT_REVISION, parts[0].current);
  parts.forEach((part, i) => kinds.forEach((kind) => put(kind + i, fieldOf(one, part.row, 0, kind))));
  return row;
}

/** The sets that can be stuck. */
export interface Stuck {
  readonly stuck: boolean;
  /** The same without scaling, that is without pods above the wanted number. */
  readonly stuckUnscaled: boolean;
}

/**
 * The stuck states of several ordinals (L2): each is quiet by itself, the sync that sees them together does nothing,
 * and the spec is not met.
 *
 * If a set is stuck, at most two ordinals are responsible under OrderedReady: the sync stops at the lowest unavailable
 * replica, which it would do without the others; or at the highest condemned pod, which is unhealthy and not the lowest
 * such one. Under Parallel it is the highest unavailable replica, above which all are updated; it is itself updated,
 * terminating or failed, or the sync would delete it. With a budget of maxUnavailable, as many unavailable replicas as
 * the budget. All other guards depend on one ordinal. So a stuck set of any size contains these ordinals in quiet
 * states, and they are stuck without the rest.
 *
 * All quiet states that agree on the spec are combined, even if no run combines them: a proof is sound, and a
 * counterexample is searched for separately.
 *
 * @param problem has one ordinal
 * @param together the most ordinals to combine
 * @param quiet the possible states of each, where a spec is wanted that can be met
 */
export function stuckSets(problem: Problem, together: number, quiet: readonly Int32Array[]): Stuck {
  const one = layoutOf(problem);
  const kinds = kindsOfOrdinals(layoutOf({ ...problem, slots: 2 }));
  const parts = quiet.map((row) => partOf(one, row));
  let stuck = false;
  /** Whether some combination is stuck without scaling. Of the others, only the first stuck one matters. */
  const extend = (model: Model, chosen: readonly Part[]): boolean => {
    if (chosen.length < model.problem.slots) {
      const last = chosen.at(-1);
      return parts.some((next) => (last === undefined || canFollow(next, last)) && extend(model, [...chosen, next]));
    }
    const isScaled = chosen.some(({ isCondemned }) => isCondemned);
    if (isScaled && stuck) return false;
    const row = joined(one, model.layout, kinds, chosen);
    if (isConvergedRow(model, row, 0) || !isAtRest(model, row)) return false;
    stuck = true;
    return !isScaled;
  };
  // Faults have stopped.
  const models = Array.from({ length: together }, (_, i) => modelOf({ ...problem, slots: i + 1, faults: 0 }));
  const stuckUnscaled = models.some((model) => extend(model, []));
  return { stuck, stuckUnscaled };
}
