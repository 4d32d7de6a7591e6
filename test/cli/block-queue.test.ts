import { createHash } from 'crypto';
import { bootstrap, FULL_MODEL } from '../../benchmarks/problems';
import { type helpWhile, newQueueMemory, openQueue } from '../../src/cli/threads/block-queue';
import { breakQueue, type QueueMemory } from '../../src/cli/threads/queue-state';
import type { Problem } from '../../src/cluster/problem';
import { reduced } from '../../src/cluster/reductions';
import { GUARANTEES, monitorsFor } from '../../src/prove/question/guarantees';
import { SCENARIOS, problemOf } from '../../src/prove/question/scenarios';
import { IS_WHOLE } from '../../src/prove/search/block';
import { explore } from '../../src/prove/search/explore';
import type { BlockQueue, OpenQueue } from '../../src/prove/search/shared-steps';
import { sampled } from '../breadth';
import { subjectIn, web } from '../prove/manifests';

/**
 * Goal: a search that other threads help has the results of one that runs alone, also if it is bounded or a helper fails.
 * Method: each helper is a second copy of the modules, with its own kernel. threads.extended.ts has real threads.
 */

const MONITORS = monitorsFor(GUARANTEES.map(({ id }) => id));

const HELPERS = [0, 1].map(() => {
  let help!: typeof helpWhile;
  jest.isolateModules(() => {
    help = jest.requireActual('../../src/cli/threads/block-queue').helpWhile;
  });
  return help;
});

function resultOf(problem: Problem, maxStates: number, open?: OpenQueue) {
  let batches = 0;
  const stop = () => ++batches < 0;
  const { rows, edges, edgeStart, layout, ...rest } = explore(problem, MONITORS, {
    maxStates,
    keepEdges: true,
    stop,
    ...(open && { openQueue: open }),
  });
  const digests = [rows, edges, edgeStart].map((numbers) => createHash('sha256').update(numbers).digest('hex'));
  return { ...rest, digests, batches };
}

/** A queue that opens after the first batches. The helpers take turns with the searching thread. */
function helped(memory: QueueMemory) {
  const counts = { appended: 0, helped: 0 };
  const open: OpenQueue = (search, states) => {
    if (states < 5) return undefined;
    const queue = openQueue(memory, search)!;
    let [waiting, turn] = [0, 0];
    return {
      ...queue,
      append: (write) => queue.append(write) && Boolean(++counts.appended) && Boolean(++waiting),
      waitFor: (position, expand) => {
        // A helper learns the steps anew at each call, so it takes several blocks.
        if (turn++ % 12 === 0 && waiting > 0) {
          let left = Math.min(waiting, 4);
          counts.helped += left;
          waiting -= left;
          HELPERS[Math.floor(turn / 12) % 2](memory, () => left-- > 0);
        }
        return queue.waitFor(position, (block) => {
          waiting--;
          expand(block);
        });
      },
    };
  };
  return { open, counts };
}

const memory = newQueueMemory();

function compare(problem: Problem, maxStates: number) {
  const { open, counts } = helped(memory);
  const alone = resultOf(problem, maxStates);
  expect(resultOf(problem, maxStates, open)).toEqual(alone);
  return { ...alone, ...counts };
}

test('in every scenario of a set that loses data', () => {
  const subject = subjectIn(web('persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}'));
  const scenarios = SCENARIOS.filter(({ excludes }) => excludes?.(subject) === undefined);
  const chosen = [...sampled(3, scenarios), ...scenarios.filter(({ name }) => name === 'rescale-during-termination')];
  const results = chosen.map((scenario) => compare(problemOf(subject, scenario, 2), 30_000));
  expect(
    results.filter(({ helped: blocks, violations }) => blocks > 0 && violations.some((state) => state > 5)),
  ).not.toEqual([]);
});

test.each<[string, Problem, number]>([
  ['a whole graph', bootstrap(4, 2), Infinity],
  ['a graph that is explored budget by budget', reduced(bootstrap(4, 3), false)!, Infinity],
  ['a bounded search with nodes', reduced(FULL_MODEL, false)!, 20_000],
  ['batches that end early, because states have many steps', { ...bootstrap(12, -1), settled: true }, 100_000],
])('%s', (_, problem, maxStates) => {
  const { appended, helped: blocks } = compare(problem, maxStates);
  expect(blocks).toBeGreaterThan(4);
  expect(appended).toBeGreaterThan(blocks);
});

describe('the search goes on alone', () => {
  const problem = problemOf(
    subjectIn(web('')),
    SCENARIOS.find(({ name }) => name === 'roll-image')!,
    2,
  );

  /** A queue without helpers, with which something goes wrong when this many blocks are expanded. */
  const failing =
    (own: QueueMemory, blocks: number, fail: (block: Int32Array) => void): OpenQueue =>
    (search) => {
      const queue = openQueue(own, search)!;
      const waitFor: BlockQueue['waitFor'] = (position, expand) =>
        queue.waitFor(position, (block) => {
          expand(block);
          if (--blocks === 0) fail(block);
        });
      return { ...queue, waitFor };
    };

  test.each([1, 5])('after block %i is not whole', (blocks) => {
    const fail = jest.fn((block: Int32Array) => {
      block[IS_WHOLE] = 0;
    });
    expect(resultOf(problem, 20_000, failing(memory, blocks, fail))).toEqual(resultOf(problem, 20_000));
    expect(fail).toHaveBeenCalled();
  });

  test('after a thread has died, and no later search waits for it', () => {
    const own = newQueueMemory();
    expect(
      resultOf(
        problem,
        20_000,
        failing(own, 3, () => breakQueue(own)),
      ),
    ).toEqual(resultOf(problem, 20_000));
    expect(openQueue(own, { problem, guarantees: [] })).toBeUndefined();
  });
});

test('one search at a time has the queue', () => {
  const search = { problem: FULL_MODEL, guarantees: [] };
  const first = openQueue(memory, search)!;
  expect(openQueue(memory, search)).toBeUndefined();
  first.close();
  const second = openQueue(memory, search);
  expect(second).toBeDefined();
  second!.close();
});
