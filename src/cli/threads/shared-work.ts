import { helpWhile, isLarge, newQueueMemory, openQueue } from './block-queue';
import type { Bounds, Helpers, HelpersTask } from './helpers';
import { finish, finished, isFree, PROOF_THREAD, type Reservations, reservationsFor, take } from './reservations';
import { once } from '../../manifest/once';
import { exploreShape, type OnProgress, type ShapeOutcome, type Stop } from '../../prove/question/explorer';
import type { Shape } from '../../prove/question/shape';
import type { OpenQueue } from '../../prove/search/shared-steps';
import type { Machine } from '../process/machine';

/** Milliseconds before helpers are started: a thread takes about 200 ms to start, so shorter runs gain nothing. */
const HELPERS_AFTER = 1000;
/** More would wait for the thread that inserts the states. */
const HELPERS_OF_A_SEARCH = 7;

/** The shapes of a run, divided among the proving thread and its helpers. The key of a shape is its `shapeText`. */
export interface SharedWork {
  /** Announces the shapes that helpers may explore. */
  readonly share: (shapes: ReadonlyMap<string, Shape>) => void;
  readonly explore: (key: string, shape: Shape, stop: Stop, onProgress?: OnProgress) => ShapeOutcome;
}

/**
 * Explores in this thread, and in long runs in helper threads too: each takes whole shapes, and when none is left,
 * helps with a large one. The report does not depend on which thread explores what, or in which order.
 *
 * @param workers the number of threads, this one included. By default one for each processor, once a run takes long
 */
export function sharedWork(bounds: Bounds, workers: number | undefined, machine: Machine): SharedWork {
  const begun = machine.now();
  const mostHelpers = (workers ?? machine.processors) - 1;
  let shapes: readonly Shape[] = [];
  let numbers: ReadonlyMap<string, number> = new Map();
  let reservations: Reservations = reservationsFor(0);
  let helpers: Helpers | undefined;
  /** Shapes that this thread explored while it waited for a helper. */
  const exploredMeanwhile = new Map<number, ShapeOutcome>();

  const queue = once(newQueueMemory);
  let started = 0;

  const mayStart = (): boolean =>
    machine.startHelpers !== undefined &&
    started < mostHelpers &&
    (workers !== undefined || machine.now() - begun >= HELPERS_AFTER);
  const start = (wanted: number, work: Pick<HelpersTask, 'shapes' | 'reservations'>): Helpers | undefined => {
    const count = Math.min(wanted, mostHelpers - started);
    if (count < 1) return undefined;
    started += count;
    return machine.startHelpers!({ helpers: count, ...work, queue: queue(), bounds });
  };
  const freeShapes = (): number => shapes.filter((_, shape) => isFree(reservations, shape)).length;
  const openForHelpers: OpenQueue = (search, states) => {
    if (!isLarge(states)) return undefined;
    if (mayStart()) {
      helpers ??= start(Math.max(freeShapes(), HELPERS_OF_A_SEARCH), { shapes, reservations });
      // Earlier, only one helper was started for each free shape.
      start(HELPERS_OF_A_SEARCH - started, { shapes: [], reservations: reservationsFor(0) });
    }
    return started === 0 ? undefined : openQueue(queue(), search);
  };

  /** Returns undefined if the helper has failed. */
  const waitForHelper = (shape: number, stop: Stop): ShapeOutcome | undefined => {
    for (;;) {
      const before = finished(reservations);
      const found = helpers?.outcomeOf(shape);
      if (found !== undefined || helpers === undefined || helpers.hasFailed(shape)) return found;
      const other = shapes.findIndex((_, each) => take(reservations, each, PROOF_THREAD));
      if (other < 0) {
        helpWhile(queue(), () => finished(reservations) === before);
      } else {
        exploredMeanwhile.set(other, exploreShape(shapes[other], stop, undefined, openForHelpers));
        finish(reservations, other, true);
      }
    }
  };

  return {
    share: (shared) => {
      shapes = [...shared.values()];
      numbers = new Map([...shared.keys()].map((key, number) => [key, number]));
      reservations = reservationsFor(shapes.length);
    },
    explore: (key, shape, stop, onProgress) => {
      if (mayStart()) helpers ??= start(freeShapes() - 1, { shapes, reservations });
      const number = numbers.get(key);
      if (number === undefined) return exploreShape(shape, stop, onProgress, openForHelpers);
      if (!take(reservations, number, PROOF_THREAD)) {
        const found = exploredMeanwhile.get(number) ?? waitForHelper(number, stop);
        if (found !== undefined) return found;
      }
      const explored = exploreShape(shape, stop, onProgress, openForHelpers);
      finish(reservations, number, true);
      return explored;
    },
  };
}
