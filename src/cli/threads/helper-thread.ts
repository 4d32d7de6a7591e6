import { helpWhile, isLarge, openQueue } from './block-queue';
import type { HelperData } from './data';
import type { Explored } from './helpers';
import { finish, take } from './reservations';
import { exploreShape } from '../../prove/question/explorer';
import { outcomeText } from '../../prove/search/outcome';
import type { OpenQueue } from '../../prove/search/shared-steps';
import { stopAt } from '../flags/bounds';
import { now } from '../process/machine';

/** Runs a helper thread: explores free shapes and sends their outcomes, then helps with large searches. */
export function helpToProve({ thread, shapes, reservations, queue, bounds, port, interrupted }: HelperData): void {
  const stop = stopAt(bounds, {
    now,
    memoryUsed: process.memoryUsage.rss,
    interrupted: () => Atomics.load(interrupted, 0) !== 0,
  });
  const open: OpenQueue = (search, states) => (isLarge(states) ? openQueue(queue, search) : undefined);

  shapes.forEach((shape, number) => {
    if (!take(reservations, number, thread)) return;
    let ok = false;
    try {
      const { outcome, whole } = exploreShape(shape, stop, undefined, open);
      const explored: Explored = { shape: number, outcome: outcomeText(outcome), whole };
      port.postMessage(explored);
      ok = true;
    } finally {
      // The proving thread explores the shape again, and reports the error if it recurs.
      finish(reservations, number, ok);
    }
  });
  helpWhile(queue, () => true);
}
