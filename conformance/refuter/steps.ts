/** Reads the steps of a counterexample for a replay. */
import type { Operation } from './witness';
import type { Snapshot, Timeline, TimelineStep } from '../../src/prove/timeline';
import {
  CHECK_OWNER,
  IS_READY,
  LOSES_QUORUM,
  LOSES_READINESS,
  pattern,
  SYNC_STOPS,
  WRITE_REFUSED,
} from '../../test/messages';

export interface Move {
  readonly step: TimelineStep;
  /** The changes of a step are the difference between this and its `after`. */
  readonly before: Snapshot;
  /** The pod that this fault makes unready, if that pod is ready again before the next sync. */
  readonly flapping?: string;
}

const CONTROLLER = 'statefulset-controller';
const LOSS_OF_READINESS = pattern`^(\S+) (?:${LOSES_READINESS}|${LOSES_QUORUM})$`;
const READINESS = pattern`^(\S+)${IS_READY}$`;

const podsChangedBy = ({ step, before }: Move): string[] =>
  step.after.pods
    .filter((pod) => !before.pods.some((old) => JSON.stringify(old) === JSON.stringify(pod)))
    .map(({ name }) => name);

/**
 * The model lets a fault come between a change and the sync that it causes. The real controller does not wait, so the
 * fault moves before the steps since the last sync, as far as these leave its pod alone. A loss of readiness that ends
 * before the next sync becomes one move, because no sync may see it.
 */
export function inRealOrder({ start, steps }: Pick<Timeline, 'start' | 'steps'>): Move[] {
  const moves: Move[] = [];
  for (const [index, step] of steps.entries()) {
    const move = { step, before: steps[index - 1]?.after ?? start };
    const isInTheWay = (earlier: Move): boolean =>
      earlier.step.actor === CONTROLLER || podsChangedBy(earlier).some((pod) => podsChangedBy(move).includes(pod));
    const last = moves.map(isInTheWay).lastIndexOf(true);
    const [, flapping] = READINESS.exec(step.action) ?? [];
    if (flapping && flapping === LOSS_OF_READINESS.exec(moves[last]?.step.action ?? '')?.[1])
      moves[last] = { ...moves[last], flapping };
    else moves.splice(step.actor === 'fault' ? last + 1 : moves.length, 0, move);
  }
  return moves;
}

/** No client can make a cache lag, interrupt a sync, or stop the garbage collector between its look and its deletion. */
export function isSteerable({ actor, action }: TimelineStep): boolean {
  return actor !== 'cache' && ![SYNC_STOPS, WRITE_REFUSED, CHECK_OWNER].some((words) => action.startsWith(words));
}

/** The operation that a step begins. */
export function operationOf({ command = '', after }: TimelineStep, before: Snapshot): Operation | undefined {
  if (command.startsWith('kubectl drain')) return 'drain';
  if (command.startsWith('kubectl delete statefulset')) return 'deletion';
  if (command.startsWith('kubectl set image')) return 'update';
  if (after.replicas < before.replicas) return 'scale-down';
  return after.replicas > before.replicas || command.startsWith('kubectl delete pods') ? 'start' : undefined;
}
