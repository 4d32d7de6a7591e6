/** Goal: each cut-off gives the answers of the search of all pods on all nodes, and is not used where it would not. */
import { APART, budgetOf, nodesOf, read, spreadBy, subjectIn, web } from './manifests';
import { MAX_SLOTS } from '../../src/cluster/fields';
import type { Problem } from '../../src/cluster/problem';
import { podsThatFit } from '../../src/environment/placement/capacity';
import { MAX_STATES, type ProveOptions, prove, replayToken } from '../../src/prove';
import { onFewerNodes } from '../../src/prove/question/cutoffs/nodes';
import { withFewerReplicas } from '../../src/prove/question/cutoffs/replicas';
import { monitorsFor, promisedOf } from '../../src/prove/question/guarantees';
import { SCENARIOS, type Scenario, problemOf } from '../../src/prove/question/scenarios';
import type { Shape } from '../../src/prove/question/shape';
import { type Cell, isOpen } from '../../src/prove/report';
import { check } from '../../src/prove/search';
import { UNSCHEDULABLE } from '../../src/prove/search/causes';
import { type Outcome, UNEXPLORED } from '../../src/prove/search/outcome';
import { undecidedOf } from '../../src/report/prove/set-text';
import type { Subject } from '../../src/subject';
import { sampled } from '../breadth';

const PARALLEL = 'podManagementPolicy: Parallel';
const ZONES = spreadBy();
const APART_IN_ZONES = `${APART}\n      ${ZONES}`;
const MAJORITY = 'cdk8s-stateful/readiness: majority';
const VOTERS = 'cdk8s-stateful/quorum: majority-of-first-3';
const service = 'clusterIP: None, publishNotReadyAddresses: true';
const ONE = budgetOf();

const named = (name: string): Scenario => SCENARIOS.find((scenario) => scenario.name === name)!;

/** The problem of a scenario with all pods, all nodes and the real budget. */
function whole(set: Subject, scenario: Scenario): Problem {
  const { replicas, peers, readiness, budget, budgetAmount, partition } = set.problem;
  const own = problemOf(set, scenario, 1);
  const slots = Math.max(own.slots, replicas);
  return { ...own, replicas, slots, peers, readiness, budget, budgetAmount, partition, placement: set.placement };
}

function answers(set: Subject, problem: Problem) {
  const monitors = monitorsFor(promisedOf(set).map(({ id }) => id));
  const { exploration, violations, stuck, exercised, completes } = check(problem, monitors, {
    maxStates: 3_000_000,
    reduces: false,
  });
  expect(exploration.frontier).toBe(0);
  return { violated: new Set(violations.keys()), stuck: new Set(stuck.keys()), exercised, completes };
}

describe('fewer replicas', () => {
  test.each(
    sampled(3, [
      [7, '', '', '1.34'],
      [8, PARALLEL, VOTERS, '1.38'],
      [7, `${PARALLEL}\n  updateStrategy: {rollingUpdate: {partition: 3}}`, '', '1.38'],
      [7, 'updateStrategy: {rollingUpdate: {partition: 6}}', '', '1.34'],
      [7, 'persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}', '', '1.34'],
      [6, `${PARALLEL}\n  persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}`, '', '1.38'],
      [6, `${PARALLEL}\n  minReadySeconds: 5`, '', '1.33'],
      [7, PARALLEL, 'cdk8s-stateful/readiness: ordinal-0', '1.35.0'],
      [8, PARALLEL, MAJORITY, '1.34'],
      [9, '', MAJORITY, '1.37'],
      [8, PARALLEL, 'cdk8s-stateful/readiness: peers-of-last-run', '1.37'],
      [6, 'updateStrategy: {type: Recreate}', '', '1.38'],
      [6, 'minReadySeconds: 5', '', '1.34'],
    ] as const),
  )(
    'stand for %i with "%s" and "%s" on %s',
    (replicas, spec, annotations, kubernetes) => {
      const set = subjectIn(web(spec, { replicas, annotations, service }), { kubernetes });
      const scenarios = SCENARIOS.filter((each) => !each.excludes?.(set) && withFewerReplicas(set, each, 1));
      expect(scenarios.length).toBeGreaterThan(9);
      for (const scenario of scenarios) {
        const [few, all] = [withFewerReplicas(set, scenario, 1)!, whole(set, scenario)];
        expect([scenario.name, answers(set, few)]).toEqual([scenario.name, answers(set, all)]);
      }
    },
    600_000,
  );

  test.each(sampled(1, ['1.37', '1.34', '1.38']))('stand for young pods behind the order guard on %s', (kubernetes) => {
    const plain = subjectIn(web(`${PARALLEL}\n  minReadySeconds: 10`, { replicas: 7 }), { kubernetes });
    const set = { ...plain, problem: { ...plain.problem, orderGuard: true } };
    for (const scenario of ['roll-image', 'bad-roll-then-fix', 'rollback', 'roll-young', 'canary'].map(named)) {
      const [few, all] = [withFewerReplicas(set, scenario, 1)!, whole(set, scenario)];
      expect([scenario.name, answers(set, few)]).toEqual([scenario.name, answers(set, all)]);
    }
  });

  test.each([
    ['updateStrategy: {type: RollingUpdate}', ''],
    ['updateStrategy: {rollingUpdate: {maxUnavailable: 10%}}', ''],
    ['updateStrategy: {type: Recreate}', MAJORITY],
    ['updateStrategy: {rollingUpdate: {partition: 3}}', VOTERS],
    ['', 'cdk8s-stateful/readiness: predecessor'],
  ])('do not stand for a rollout with "%s" and "%s"', (spec, annotations) => {
    const set = subjectIn(web(spec, { replicas: 30, annotations, service }), { kubernetes: '1.38' });
    expect(withFewerReplicas(set, named('roll-image'), 1)).toBeUndefined();
  });
});

describe('counting', () => {
  // Each cluster of three zones, each of which has one of these lists of nodes.
  const ROOMS = [[], [0], [1], [2], [1, 2], [5]];
  const clusters = ROOMS.flatMap((a, i) =>
    ROOMS.slice(i).flatMap((b) => [
      [a, b, [2, 2]],
      [a, b, [1, 1, 1]],
    ]),
  );

  test.each(
    sampled(2, [
      [ZONES, true],
      [spreadBy('maxSkew: 2, minDomains: 3'), false],
      [ZONES, false],
      [spreadBy('maxSkew: 2'), true],
      [APART_IN_ZONES, true],
      ['', true],
    ] as const),
  )(
    'agrees with the search of all placements: %s, PVCs: %s',
    (pod, claims) => {
      const fits = clusters.map((zones) => {
        const set = subjectIn(web('', { replicas: 6, pod, claims }) + nodesOf(zones));
        const { stuck, completes } = answers(set, { ...whole(set, named('placement')), faults: 2 });
        const isFitting = podsThatFit(set.capacity!) >= set.replicas;
        expect([zones, stuck.size === 0, completes]).toEqual([zones, isFitting, isFitting]);
        return isFitting;
      });
      expect(new Set(fits).size).toBe(2);
    },
    600_000,
  );
});

describe('fewer nodes', () => {
  const ROOMY = nodesOf([
    [3, 3],
    [3, 3],
  ]);
  const TIGHT = nodesOf([
    [9, 9],
    [9, 9],
    [9, 9],
  ]);

  test.each(
    sampled(3, [
      ['a spread', PARALLEL, { pod: ZONES }, ONE + ROOMY],
      ['members on all nodes', PARALLEL, { pod: APART_IN_ZONES, annotations: MAJORITY }, ONE + TIGHT],
      ['a budget that allows nothing', '', { pod: ZONES }, budgetOf('minAvailable: 6') + ROOMY],
      ['OrderedReady', '', { pod: ZONES }, ONE],
      ['no budget', '', { pod: ZONES }, ROOMY],
      ['no PVCs', PARALLEL, { pod: ZONES, claims: false }, budgetOf('maxUnavailable: 30%') + ROOMY],
      ['two members away', PARALLEL, { pod: ZONES, annotations: MAJORITY }, budgetOf('maxUnavailable: 2') + ROOMY],
      ['three voters', PARALLEL, { pod: APART_IN_ZONES, annotations: VOTERS }, ONE],
      [
        'three drains',
        PARALLEL,
        { pod: APART_IN_ZONES },
        nodesOf([
          [1, 1, 1],
          [1, 1, 1],
        ]),
      ],
      ['a spread over nodes', '', { pod: spreadBy('maxSkew: 1', 'kubernetes.io/hostname') }, ONE],
      [
        'a skew of two',
        '',
        { pod: spreadBy('maxSkew: 2') },
        ONE +
          nodesOf([
            [4, 4],
            [4, 4],
          ]),
      ],
    ] as const),
  )(
    'stand for all with %s',
    (_, spec, fields, others) => {
      const set = subjectIn(web(spec, { replicas: 6, service, ...fields }) + others);
      for (const scenario of ['placement', 'node-lost', 'drain-each-node'].map(named)) {
        const [few, all] = [onFewerNodes(set, scenario, 1)!, whole(set, scenario)];
        expect([scenario.name, answers(set, few)]).toEqual([scenario.name, answers(set, all)]);
      }
    },
    600_000,
  );

  test('do not stand for a zone that needs each of its nodes, where a drain never ends', () => {
    const set = subjectIn(
      web(PARALLEL, { replicas: 6, pod: ZONES }) +
        ONE +
        nodesOf([
          [3, 3],
          [3, 1],
        ]),
    );
    expect(onFewerNodes(set, named('drain-each-node'), 1)).toBeUndefined();
    expect(answers(set, whole(set, named('drain-each-node'))).stuck.size).toBe(1);
  });

  test('do not stand for drains of two zones under OrderedReady, where a pod waits for a later one', () => {
    const set = subjectIn(
      web('', { replicas: 7, pod: APART_IN_ZONES }) +
        nodesOf([
          [1, 1, 1, 1],
          [1, 1, 1],
        ]),
    );
    expect(onFewerNodes(set, named('drain-each-node'), 1)).toBeUndefined();
    const problem = whole(set, named('drain-each-node'));
    expect(answers(set, { ...problem, edits: problem.edits.slice(0, 2) }).stuck).toContain(UNSCHEDULABLE);
  });
});

describe('a large set', () => {
  const cellsOf = (text: string, options: ProveOptions): readonly Cell[] => prove(read(text), options).sets[0].cells;

  test.each(
    sampled(2, [
      ['', ZONES, ''],
      [PARALLEL, APART_IN_ZONES, VOTERS],
      [PARALLEL, '', MAJORITY],
    ]),
  )('of 1,000 replicas with "%s", "%s" and "%s" is decided, and its tokens replay', (spec, pod, annotations) => {
    const input = read(web(spec, { replicas: 1000, pod, annotations, service }) + ONE);
    const { exitCode, sets } = prove(input);
    expect(exitCode).toBe(0);
    const examples = sets[0].cells.flatMap(({ counterexample }) => counterexample ?? []);
    expect(examples).not.toEqual([]);
    for (const { token, timeline } of examples) {
      const { sameProblem, counterexample } = replayToken(input, { token: token! });
      expect([sameProblem, counterexample?.timeline]).toEqual([true, timeline]);
    }
  });

  test.each([
    [92, 'PROVED'],
    [93, 'REFUTED'],
  ])('of %i in zones of 30, 40 and 40 nodes is %s', (replicas, verdict) => {
    const nodes = nodesOf([30, 40, 40].map((count) => Array<number>(count).fill(110)));
    const text = web('', { replicas, pod: APART_IN_ZONES }) + nodes;
    expect(cellsOf(text, { scenarios: ['placement'], guarantees: ['placement/schedulable'] })).toMatchObject([
      { verdict },
    ]);
  });

  test('without a cut-off is BOUNDED, with the largest count that was proved', () => {
    const text = web('', { replicas: MAX_SLOTS, annotations: 'cdk8s-stateful/readiness: predecessor' });
    const cells = cellsOf(text, { scenarios: ['restart-all'], guarantees: ['boot/restarts'], maxStates: 1000 });
    expect(undecidedOf(cells.filter(isOpen))).toEqual([
      { names: ['restart-all'], why: expect.stringMatching(/proved only for \d replicas: .* at most 62 replicas/) },
    ]);
  });

  test('is not refuted because its budget would block the drains of a smaller one', () => {
    const text =
      web('', { replicas: 100, annotations: 'cdk8s-stateful/readiness: predecessor' }) + budgetOf('minAvailable: 99');
    const options = { scenarios: ['drain-each-node'], guarantees: ['availability/drainable'] };
    expect(cellsOf(text, options)).toMatchObject([{ verdict: 'BOUNDED' }]);
  });

  test('gets less work for each scenario after the first that is BOUNDED', () => {
    const limits: number[] = [];
    const explore = ({ problem, maxStates }: Shape): Outcome => {
      if (problem.replicas === 20) limits.push(maxStates);
      return UNEXPLORED;
    };
    const input = read(web('', { replicas: 20, annotations: 'cdk8s-stateful/readiness: predecessor' }));
    prove(input, { scenarios: ['bootstrap', 'restart-all'], explorer: { explore } });
    expect(limits).toEqual([MAX_STATES, expect.any(Number)]);
    expect(limits[1]).toBeLessThan(MAX_STATES / 4);
  });
});
