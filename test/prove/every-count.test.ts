import { subjectIn, web } from './manifests';
import type { RunQuery } from '../../src/prove/question';
import { EXPLORER } from '../../src/prove/question/explorer';
import { GUARANTEES } from '../../src/prove/question/guarantees';
import { SCENARIOS, problemOf } from '../../src/prove/question/scenarios';
import { type EndsWindow, endsProblem } from '../../src/prove/question/window';
import type { Cell } from '../../src/prove/report';
import type { Decision } from '../../src/prove/verdict/decision';
import { provedForEveryCount } from '../../src/prove/verdict/every-count/covered';
import { endsOf } from '../../src/prove/verdict/every-count/ends';
import { endsCells } from '../../src/prove/verdict/every-count/ends-cells';
import { explorationsBy } from '../../src/prove/verdict/explorations';
import { SetExplorer } from '../../src/prove/verdict/set-explorer';

/** Goal: the conclusions for every replica count. every-count.thorough.ts compares them with single counts. */

const ORDERED = subjectIn(web());

describe('endsOf, which examines how all runs end,', () => {
  const endsIn = (window: EndsWindow, spec = '', maxStates = 10_000) =>
    endsOf(endsProblem(subjectIn(web(spec)), window), 2, maxStates, (_, make) => make());

  test.each<[string, string, EndsWindow, boolean, boolean]>([
    ['finds no stuck end when a StatefulSet is created', '', 'boot', false, false],
    ['finds that two failed surplus pods stop an ordered set', '', 'converges', true, false],
    ['finds that a broken pod stops an ordered set, also without scaling', '', 'recovers', true, true],
    ['finds that a broken pod stays under OnDelete', 'updateStrategy: {type: OnDelete}', 'recovers', true, true],
    ['finds no stuck end of a Parallel StatefulSet', 'podManagementPolicy: Parallel', 'recovers', false, false],
  ])('%s', (_, spec, window, stuck, stuckUnscaled) => {
    expect(endsIn(window, spec)).toMatchObject({ stuck, stuckUnscaled, together: 2 });
  });

  test('returns undefined if one ordinal has more states than the limit', () => {
    const { states } = endsIn('boot')!;
    expect(endsIn('boot', '', states)).toMatchObject({ states });
    expect(endsIn('boot', '', states - 1)).toBeUndefined();
  });

  test('stores its result as text by the problem, and reads it the second time', () => {
    const texts = new Map<string, string>();
    const recall = (key: string, make: () => string): string => {
      texts.set(key, make());
      return texts.get(key)!;
    };
    const ends = (together: number, maxStates: number) =>
      endsOf(endsProblem(ORDERED, 'boot'), together, maxStates, recall);
    const first = ends(2, 77);
    expect(ends(2, 77)).toBe(first);
    expect([...texts.values()]).toEqual([JSON.stringify(first)]);
    ends(3, 77);
    expect(ends(2, 7)).toBeUndefined();
    expect([...texts.values()].slice(1)).toEqual([JSON.stringify({ ...first, together: 3 }), 'null']);
  });
});

describe('a proof that runs end well', () => {
  const PARALLEL = 'podManagementPolicy: Parallel';
  const scenarios = SCENARIOS.map(({ name }) => name);
  function cellsOf(query: Partial<RunQuery>, set = subjectIn(web(PARALLEL))): readonly Partial<Cell>[] {
    const all = { scenarios, guarantees: GUARANTEES.map(({ id }) => id), faults: 1, maxStates: 10_000, reduces: true };
    return endsCells(
      set,
      new SetExplorer(
        { ...all, ...query },
        set,
        explorationsBy(EXPLORER, () => undefined),
      ),
    ).map(({ cell }) => cell);
  }

  test('names the events that may happen any number of times', () => {
    const cells = cellsOf({});
    const FAULTS = 'faults among {container crashed, readiness lost, pod failed, pod deleted, sync interrupted}';
    expect(
      cells.map(({ guarantee, claim }) => [guarantee, /with any number of (.*), fresh caches/.exec(claim!)![1]]),
    ).toEqual([
      ['boot/completes', FAULTS],
      ['boot/restarts', FAULTS],
      ['rollout/converges', `scalings, partitions, template changes and ${FAULTS}`],
      ['rollout/recovers', `scalings, template changes, also to broken ones, and ${FAULTS}`],
    ]);
    const { rank, states, transitions } = endsOf(endsProblem(subjectIn(web(PARALLEL)), 'boot'), 2, 10_000, (_, make) =>
      make(),
    )!;
    expect(cells[0]).toMatchObject({
      scenario: 'every replica count',
      verdict: 'PROVED',
      severity: 'error',
      exploration: { states, transitions, depth: rank, frontier: 0, window: 2 },
      witnesses: [{ name: 'boot/completes', reached: true }],
    });
  });

  test('needs a requested scenario that ends this way and applies to the set', () => {
    const provedIn = (names: readonly string[], replicas = 3) =>
      cellsOf({ scenarios: names }, subjectIn(web(PARALLEL, { replicas }))).map(({ guarantee }) => guarantee);
    expect(provedIn(['bootstrap', 'scale-up'])).toEqual(['boot/completes', 'rollout/converges']);
    expect(provedIn(['bootstrap', 'scale-up'], 0)).toEqual(['rollout/converges']);
    expect(cellsOf({ guarantees: ['boot/restarts'] })).toHaveLength(1);
    expect(cellsOf({ maxStates: 10 })).toEqual([]);
  });
});

describe('provedForEveryCount', () => {
  const decided = (guarantee: string, verdict: Cell['verdict'], more: object = {}): Decision =>
    ({ cell: { guarantee, verdict } as Decision['cell'], ...more }) as Decision;
  const problemIn = (name: string) =>
    problemOf(
      ORDERED,
      SCENARIOS.find((scenario) => scenario.name === name)!,
      1,
    );
  const coveredOf = (guarantee: string, ...decisions: readonly Decision[]): string[] =>
    ['roll-image', 'scale-down', 'drain-each-node', 'stale-caches', 'delete'].filter((name) =>
      provedForEveryCount(decisions)(guarantee, problemIn(name)),
    );

  test('returns the guarantees that the window proved, in the scenarios that it covers', () => {
    expect(coveredOf('order/create', decided('order/create', 'PROVED'))).toEqual([
      'roll-image',
      'scale-down',
      'drain-each-node',
      'delete',
    ]);
    expect(coveredOf('storage/kept', decided('storage/kept', 'PROVED'))).toEqual([
      'roll-image',
      'scale-down',
      'drain-each-node',
    ]);
    expect(coveredOf('order/create', decided('order/update', 'PROVED'), decided('order/create', 'BOUNDED'))).toEqual(
      [],
    );
    expect(coveredOf('storage/kept', decided('storage/kept', 'PROVED'), decided('storage/kept', 'REFUTED'))).toEqual(
      [],
    );
  });

  test('returns only scenarios with a constant number of replicas if only scaling violates the guarantee', () => {
    expect(coveredOf('rollout/converges', decided('rollout/converges', 'REFUTED', { holdsUnscaled: true }))).toEqual([
      'roll-image',
    ]);
    expect(coveredOf('rollout/converges', decided('rollout/converges', 'REFUTED'))).toEqual([]);
  });

  test('returns only scenarios with a constant number of members for a quorum', () => {
    expect(coveredOf('availability/quorum', decided('availability/quorum', 'PROVED'))).toEqual(['roll-image']);
  });
});
