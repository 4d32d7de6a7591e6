import { APART, profile, read, subjectIn, web } from './manifests';
import {
  NAMES_NEVER,
  NAMES_PUBLISHED,
  type Names,
  READY_MAJORITY,
  READY_NEVER,
  type ReadinessModel,
} from '../../src/cluster/problem';
import { type RunOptions, prove } from '../../src/prove';
import type { RunQuery } from '../../src/prove/question';
import { EXPLORER, type Explorer } from '../../src/prove/question/explorer';
import { GUARANTEES } from '../../src/prove/question/guarantees';
import { SCENARIOS } from '../../src/prove/question/scenarios';
import type { Exploration } from '../../src/prove/report';
import type { Outcome } from '../../src/prove/search';
import { decide, neverStarts } from '../../src/prove/verdict';
import { explorationsBy } from '../../src/prove/verdict/explorations';
import { kindsOf } from '../../src/prove/verdict/kinds';
import { exploreScenario } from '../../src/prove/verdict/explored';
import { scenarioCells } from '../../src/prove/verdict/scenario-cells';
import { SetExplorer } from '../../src/prove/verdict/set-explorer';
import { outcomeOf as statusOf } from '../../src/report/prove/set-text';
import type { Subject } from '../../src/subject';

/** Goal: the decisions that follow from an outcome. Method: outcomes written by hand instead of explorations. */

const QUERY: RunQuery = {
  scenarios: SCENARIOS.map(({ name }) => name),
  guarantees: GUARANTEES.map(({ id }) => id),
  faults: 0,
  maxStates: 1000,
  reduces: true,
};
const scenarioNamed = (name: string) => SCENARIOS.find((scenario) => scenario.name === name)!;

const COMPLETE: Exploration = { states: 500, transitions: 900, depth: 9, frontier: 0 };
const CUT: Exploration = { ...COMPLETE, states: 1000, frontier: 70 };
const RUN = { first: new Int32Array(1), steps: [] };
const outcome = (exploration: Exploration, changed: Partial<Outcome> = {}): Outcome => ({
  exploration,
  actors: 0,
  exercised: new Set(),
  violations: new Map(),
  stuck: new Map(),
  asleep: false,
  completes: true,
  ...changed,
});

/** Each pod waits for its predecessor, so a proof for fewer replicas does not cover more. */
const CHAIN = subjectIn(
  web('podManagementPolicy: Parallel', { replicas: 6, annotations: 'cdk8s-stateful/readiness: predecessor' }),
);
const VOTERS = subjectIn(
  web('podManagementPolicy: Parallel', { replicas: 6, annotations: 'cdk8s-stateful/quorum: majority' }),
);

describe('a scenario for a set of six replicas', () => {
  /** The replica counts that were explored, the one that decides, and the limit in the report. */
  function explored(outcomeOf: (replicas: number) => Outcome, { set = CHAIN, scenario = 'bootstrap' } = {}) {
    const asked: number[] = [];
    const explore = ({ problem: { replicas } }: { problem: { replicas: number } }) => {
      asked.push(replicas);
      return outcomeOf(replicas);
    };
    const explorer = new SetExplorer(
      QUERY,
      set,
      explorationsBy({ explore }, () => undefined),
    );
    const {
      set: { replicas },
      bounded,
    } = exploreScenario(set, scenarioNamed(scenario), explorer);
    return { asked, replicas, bounded, isForOneSet: explorer.isForOneSet };
  }
  const upTo =
    (most: number, beyond = outcome(CUT)) =>
    (replicas: number) =>
      replicas <= most ? outcome(COMPLETE) : beyond;

  test('is explored once if all states fit', () => {
    expect(explored(upTo(6))).toEqual({ asked: [6], replicas: 6, bounded: undefined, isForOneSet: false });
  });

  test('with too many states is decided by the largest replica count that can be explored completely', () => {
    const bounded = 'replicas were explored, within the budget of 1,000 states a scenario';
    expect(explored(upTo(3))).toEqual({
      asked: [6, 1, 2, 3, 4],
      replicas: 3,
      bounded: `3 of 6 ${bounded}`,
      isForOneSet: true,
    });
    expect(explored(upTo(5))).toMatchObject({ asked: [6, 1, 2, 3, 4, 5], replicas: 5, bounded: `5 of 6 ${bounded}` });
    expect(explored(upTo(0))).toMatchObject({ asked: [6, 1], replicas: 1, bounded: `1 of 6 ${bounded}` });
  });

  test('with too many states is also decided by a violation among the explored states', () => {
    const violated = outcome(CUT, { violations: new Map([['order/update', RUN]]) });
    expect(explored(upTo(3, violated))).toMatchObject({ asked: [6, 1, 2, 3, 4], replicas: 6, bounded: undefined });
    expect(explored((replicas) => (replicas === 4 ? violated : upTo(3)(replicas)))).toMatchObject({
      asked: [6, 1, 2, 3, 4],
      replicas: 4,
      bounded: expect.stringMatching(/^4 of 6/),
    });
  });

  test('is not explored with fewer replicas after the run was stopped', () => {
    for (const stopped of ['interrupted', 'out of time'] as const) {
      const over = outcome({ ...CUT, stopped });
      expect(explored(() => over)).toMatchObject({ asked: [6], bounded: undefined });
      expect(explored((replicas) => (replicas === 2 ? over : upTo(1)(replicas)))).toMatchObject({
        asked: [6, 1, 2],
        replicas: 2,
        bounded: `${stopped} at 1,000 states of 2 of 6 replicas`,
      });
    }
  });

  test('names memory as the limit', () => {
    expect(explored(upTo(2, outcome({ ...CUT, stopped: 'out of memory' })))).toMatchObject({
      asked: [6, 1, 2, 3],
      bounded: '2 of 6 replicas were explored, within the memory that the run may take',
    });
  });

  test('is not explored with replica counts that it does not apply to', () => {
    // Four of six voters are a majority.
    expect(explored(upTo(5), { set: VOTERS, scenario: 'scale-down' })).toMatchObject({ asked: [6, 5], replicas: 5 });
    expect(explored(upTo(2), { scenario: 'scale-up' })).toMatchObject({ asked: [6, 1, 2, 3], replicas: 2 });
  });
});

describe('an outcome without a violation', () => {
  /** The verdict on each requested guarantee. */
  function verdicts(name: string, guarantees: readonly string[], found: Outcome, bounded?: string): string[] {
    const explorer = new SetExplorer(
      { ...QUERY, guarantees },
      CHAIN,
      explorationsBy({ explore: () => found }, () => undefined),
    );
    const explored = {
      ...exploreScenario(CHAIN, scenarioNamed(name), explorer),
      outcome: found,
      ...(bounded === undefined ? {} : { bounded }),
    };
    return scenarioCells(scenarioNamed(name), explored, CHAIN, explorer).map(
      ({
        cell: {
          guarantee,
          verdict,
          witnesses: [{ reached }],
        },
      }) => `${guarantee} ${verdict}${reached ? '' : ', not tested'}`,
    );
  }
  const tested = { exercised: new Set(['order/update']) };

  test('proves guarantees about steps only if they were exercised', () => {
    const guarantees = ['order/update', 'storage/kept'];
    expect(verdicts('roll-image', guarantees, outcome(COMPLETE, tested))).toEqual(['order/update PROVED']);
    expect(verdicts('roll-image', guarantees, outcome(CUT, tested))).toEqual([
      'order/update BOUNDED',
      'storage/kept BOUNDED, not tested',
    ]);
    expect(verdicts('roll-image', guarantees, outcome(COMPLETE, tested), 'fewer were explored')).toEqual([
      'order/update BOUNDED',
    ]);
  });

  test('proves guarantees about the end of runs if a run ends well', () => {
    const guarantees = ['boot/completes', 'network/peers', 'rollout/converges'];
    expect(verdicts('bootstrap', guarantees, outcome(COMPLETE))).toEqual([
      'network/peers PROVED',
      'boot/completes PROVED',
    ]);
    // The members never needed each other's names, so network/peers is not proved.
    expect(verdicts('bootstrap', guarantees, outcome(COMPLETE, { completes: false }))).toEqual([
      'boot/completes VACUOUS, not tested',
    ]);
    expect(verdicts('bootstrap', guarantees, outcome(CUT, { completes: false }))).toEqual([
      'boot/completes BOUNDED, not tested',
    ]);
  });

  test('does not prove a guarantee in scenarios that can only refute it', () => {
    const guarantees = ['placement/schedulable'];
    expect(verdicts('placement', guarantees, outcome(COMPLETE))).toEqual(['placement/schedulable PROVED']);
    expect(verdicts('node-deleted', guarantees, outcome(COMPLETE))).toEqual([]);
  });
});

describe('a set', () => {
  /** The decisions about a set, the number of explorations and the notes. */
  function decided(set: Subject, query: Partial<RunQuery>, explore: Explorer['explore'] = () => outcome(COMPLETE)) {
    const explorer = new SetExplorer(
      { ...QUERY, maxStates: 100_000, ...query },
      set,
      explorationsBy({ explore }, () => undefined),
    );
    const { decisions, notes } = decide(set, explorer);
    return {
      decisions,
      notes,
      questions: explorer.questions,
      texts: decisions.map(({ cell: { guarantee, scenario, verdict } }) => `${guarantee} in ${scenario}: ${verdict}`),
    };
  }
  const exercising =
    (guarantee: string, exploration = COMPLETE) =>
    () =>
      outcome(exploration, { exercised: new Set([guarantee]) });

  test('has notes about scenarios that do not apply, also about those for special sets if they are requested', () => {
    const onDelete = subjectIn(web('updateStrategy: {type: OnDelete}'));
    const WHY = 'updateStrategy is OnDelete';
    expect(decided(onDelete, {}).notes).toEqual([
      ...['roll-image', 'bad-roll-then-fix', 'rollback', 'canary'].map((name) => `${name} is left out: ${WHY}`),
      `stale-caches leaves out order/create, order/terminate, order/update: ${WHY}`,
    ]);
    expect(decided(onDelete, { scenarios: ['autoscale', 'roll-image'] }).notes).toEqual([
      `roll-image is left out: ${WHY}`,
      'autoscale is left out: no autoscaler drives it',
    ]);
  });

  test('has notes about guarantees that do not apply, or that are proved for its replicas only', () => {
    const restrictions = (spec: string, guarantees: readonly string[]) =>
      kindsOf(
        { ...QUERY, guarantees },
        explorationsBy(EXPLORER, () => undefined),
      ).restrictions(subjectIn(web(spec)));
    expect(restrictions('podManagementPolicy: Parallel', ['order/create', 'order/update', 'storage/released'])).toEqual(
      [
        'order/create is not promised: podManagementPolicy is Parallel',
        'storage/released is not promised: whenDeleted is Retain',
      ],
    );
    expect(
      restrictions('updateStrategy: {type: RollingUpdate}', ['order/create', 'boot/completes', 'rollout/recovers']),
    ).toEqual([
      'boot/completes, rollout/recovers: not for every replica count, because without a rollingUpdate block, a new pod is old below status.currentReplicas',
    ]);
  });

  test('has notes about an unknown readiness annotation and about the checked patch release', () => {
    const { notes, remarks } = prove(read(web('', { annotations: 'cdk8s-stateful/readiness: quorum' })), {
      guarantees: ['hygiene/resources'],
      kubernetes: '1.30.1',
    }).sets[0];
    const unknown =
      'the annotation cdk8s-stateful/readiness is quorum, which is none of self, ordinal-0, predecessor, peers-of-last-run, majority: it is not used';
    expect(remarks).toEqual([unknown]);
    expect(notes).toEqual([expect.stringMatching(/Kubernetes 1.30.1 .* the report is about 1.30.4$/), unknown]);
    expect(prove(read(web()), { guarantees: ['hygiene/resources'] }).sets[0]).toMatchObject({ notes: [] });
  });

  test('that the API server rejects has only this finding', () => {
    const [
      {
        cells: [{ diagnostic, ...cell }, ...cells],
        ...set
      },
    ] = prove(read(web('podManagementPolicy: Sometimes', { replicas: 2 }))).sets;
    expect(diagnostic).toMatchObject({
      rule: 'rollout/admitted',
      message: expect.stringContaining('Invalid value: "Sometimes"'),
    });
    expect(cell).toEqual({
      guarantee: 'rollout/admitted',
      scenario: 'static',
      verdict: 'INVALID',
      claim: 'Kubernetes 1.34.4 takes the StatefulSet.',
      severity: 'error',
      witnesses: [],
    });
    expect(cells).toEqual([]);
    expect(set).toEqual({
      name: 'web',
      namespace: 'default',
      where: { file: 'web.yaml', line: 7, column: 1 },
      replicas: 2,
      podManagementPolicy: 'Sometimes',
      readiness: 'not looked at',
      verdict: 'INVALID',
      diagnostics: [],
      notes: [],
    });
    const [empty] = prove(
      read('apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: web}\nspec: {replicas: many}\n'),
    ).sets;
    expect(empty).toMatchObject({ replicas: 1, podManagementPolicy: 'OrderedReady', verdict: 'INVALID' });
  });

  test('of up to five replicas is explored in addition to a proof for every replica count', () => {
    const query = { guarantees: ['order/create'], scenarios: ['bootstrap', 'stale-caches'] };
    const of = (replicas: number) => decided(subjectIn(web('', { replicas })), query, exercising('order/create'));
    const everywhere = [
      'order/create in every replica count: PROVED',
      'order/create in bootstrap: PROVED',
      'order/create in stale-caches: PROVED',
    ];
    expect(of(5)).toMatchObject({ questions: 3, texts: everywhere });
    // The proof for every replica count does not cover stale caches.
    expect(of(6)).toMatchObject({ questions: 2, texts: everywhere.filter((each) => !each.includes('bootstrap')) });
  });

  test('with a proof for every replica count needs no scenario with too many states', () => {
    const textsFor = (exploration: Exploration) =>
      decided(
        subjectIn(web('', { replicas: 1 })),
        { guarantees: ['order/create'], scenarios: ['pod-deleted'] },
        ({ problem }) => outcome(problem.everyStart ? exploration : CUT, { exercised: new Set(['order/create']) }),
      ).texts;
    expect(textsFor(COMPLETE)).toEqual(['order/create in every replica count: PROVED']);
    expect(textsFor(CUT)).toEqual([
      'order/create in every replica count: BOUNDED',
      'order/create in pod-deleted: BOUNDED',
    ]);
  });

  test('has an additional exploration of its placement if runs have to end well and not every node takes every pod', () => {
    const questions = (pod: string, guarantees: readonly string[], scenarios: readonly string[]) =>
      decided(subjectIn(web('', { pod })), { guarantees, scenarios }).questions;
    const [DRAINABLE, SCHEDULABLE] = ['availability/drainable', 'placement/schedulable'];
    expect(questions('', [DRAINABLE], ['drain-each-node'])).toBe(1);
    expect(questions(APART, [DRAINABLE], ['drain-each-node'])).toBe(2);
    expect(questions(APART, [DRAINABLE], ['placement', 'drain-each-node'])).toBe(2);
    expect(questions(APART, [DRAINABLE, SCHEDULABLE], ['placement', 'drain-each-node'])).toBe(2);
    expect(questions(APART, ['storage/sticky'], ['drain-each-node'])).toBe(2);
  });

  test('with more replicas than the model holds is decided by its cut-off', () => {
    const of = (replicas: number) =>
      decided(subjectIn(web('', { replicas })), { guarantees: ['placement/schedulable'], scenarios: ['placement'] });
    expect(of(62).texts).toEqual(['placement/schedulable in placement: PROVED']);
    expect(of(63).texts).toEqual(of(62).texts);
  });

  test('has no proof for every replica count if the window exercises nothing, and is BOUNDED if the exploration is incomplete', () => {
    const query = { guarantees: ['order/create'], scenarios: [] };
    const ordered = subjectIn(web());
    expect(decided(ordered, query).texts).toEqual([]);
    expect(decided(ordered, query, exercising('order/create', CUT)).texts).toEqual([
      'order/create in every replica count: BOUNDED',
    ]);
    expect(decided(ordered, query, exercising('order/create')).decisions).toMatchObject([
      {
        cell: {
          verdict: 'PROVED',
          severity: 'error',
          exploration: { ...COMPLETE, window: 2 },
          witnesses: [{ name: 'order/create', reached: true }],
        },
      },
    ]);
  });

  test('is refuted for every replica count only if the exact problem has the violation, too', () => {
    const faultsIn = (spec: string): number[] => {
      const asked: number[] = [];
      const { texts } = decided(
        subjectIn(web(spec)),
        { guarantees: ['order/create'], scenarios: [] },
        ({ problem: { faults } }) => {
          asked.push(faults);
          return outcome(COMPLETE, asked.length === 1 ? { violations: new Map([['order/create', RUN]]) } : {});
        },
      );
      expect(texts).toEqual([]);
      return asked;
    };
    // Any number of faults in the window, then as few as possible in the exact problem, and any number again.
    expect(faultsIn('')).toEqual([-1, 0, 1, 2, -1]);
    expect(faultsIn('persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}')).toEqual([-1]);
  });

  test('is refuted for every replica count by a run with as few faults as possible', () => {
    const faultsIn = (guarantee: string, set: Subject, query = {}) =>
      decided(set, { guarantees: [guarantee], ...query }, EXPLORER.explore).decisions.flatMap((each) =>
        'refutation' in each && each.cell.scenario === 'every replica count'
          ? [[each.refutation.faults, each.holdsUnscaled]]
          : [],
      );
    const withoutGrace = subjectIn(web('', { pod: 'terminationGracePeriodSeconds: 0' }));
    expect(faultsIn('identity/at-most-one', withoutGrace, { scenarios: [] })).toEqual([[0, undefined]]);
    // Two pods above the wanted number have to fail.
    const ordered = subjectIn(web('', { replicas: 1 }));
    expect(faultsIn('rollout/converges', ordered)).toEqual([[2, true]]);
    expect(faultsIn('rollout/recovers', ordered)).toEqual([[0, undefined]]);
    const noBlock = subjectIn(
      web('podManagementPolicy: Parallel\n  updateStrategy: {type: RollingUpdate}', { replicas: 1 }),
    );
    const inScenario = (set: Subject, guarantee: string, scenario: string) =>
      decided(set, { guarantees: [guarantee], scenarios: [scenario], faults: 2 }, EXPLORER.explore).decisions.flatMap(
        (each) => ('refutation' in each ? [each.refutation.faults] : []),
      );
    expect(inScenario(ordered, 'rollout/recovers', 'bad-roll-then-fix')).toEqual([0]);
    expect(inScenario(noBlock, 'rollout/converges', 'roll-image')).toEqual([1]);
    // The run may need events of other scenarios.
    expect(faultsIn('rollout/recovers', ordered, { scenarios: ['bad-roll-then-fix'] })).toEqual([]);
  });

  test('never starts if a pod cannot be scheduled or waits for something impossible', () => {
    const cell = { verdict: 'REFUTED', guarantee: 'boot/completes', scenario: 'bootstrap' } as const;
    const starts = (changed: object, model: ReadinessModel = READY_MAJORITY, names: Names = NAMES_PUBLISHED): boolean =>
      !neverStarts(
        { ...cell, ...changed },
        { readiness: { model, peersByName: true }, problem: { ...CHAIN.problem, names } },
      );
    expect([starts({}), starts({}, READY_NEVER), starts({ guarantee: 'boot/restarts' }, READY_NEVER)]).toEqual([
      true,
      false,
      true,
    ]);
    expect([
      starts({ guarantee: 'network/peers' }),
      starts({ guarantee: 'network/peers' }, READY_MAJORITY, NAMES_NEVER),
    ]).toEqual([true, false]);
    expect([starts({ scenario: 'placement' }), starts({ scenario: 'placement', verdict: 'BOUNDED' })]).toEqual([
      false,
      true,
    ]);
  });
});

describe('a report', () => {
  const reportOn = (text: string, options: RunOptions, found = outcome(COMPLETE)) =>
    prove(read(text), { ...options, explorer: { explore: () => found } });
  const vacuousIn = (options: RunOptions): string[] =>
    reportOn(web(), options).sets[0].cells.flatMap(({ guarantee, verdict }) =>
      verdict === 'VACUOUS' ? [guarantee] : [],
    );

  test('has VACUOUS cells for guarantees that no scenario exercised, unless the selected scenarios explain it', () => {
    const ofSteps = [
      'identity/at-most-one',
      'order/create',
      'order/terminate',
      'order/update',
      'storage/sticky',
      'storage/kept',
      'storage/single-writer',
    ];
    expect(vacuousIn({})).toEqual(ofSteps);
    expect(vacuousIn({ scenarios: ['roll-image'] })).toEqual([]);
    expect(
      vacuousIn({ scenarios: ['roll-image'], guarantees: ['order/update', 'rollout/converges', 'rollout/recovers'] }),
    ).toEqual(['order/update', 'rollout/recovers']);
    // If no pod can be scheduled, no other guarantee is exercised.
    const unplaced = {
      ...profile('nodes: [{name: a}]\nstorageClasses: []\n'),
      guarantees: ['boot/completes', 'storage/kept'],
    };
    expect(prove(read(web()), unplaced).sets[0].cells.map(({ guarantee, scenario }) => [guarantee, scenario])).toEqual([
      ['boot/completes', 'every replica count'],
      ['storage/binds', 'placement'],
    ]);
  });

  test('has the worst verdict of a set, and counts problems of one shape as one exploration', () => {
    const asked = {
      scenarios: ['roll-image', 'bad-roll-then-fix'],
      guarantees: ['order/update', 'rollout/recovers', 'rollout/converges'],
    };
    expect(reportOn(web(), asked).sets[0].verdict).toBe('VACUOUS');
    expect(
      reportOn(web(), { ...asked, guarantees: [...asked.guarantees, 'boot/completes'] }, outcome(CUT)).sets[0].verdict,
    ).toBe('BOUNDED');
    expect(
      reportOn(web('', { replicas: 63 }), { guarantees: ['order/create', 'placement/schedulable'] }, outcome(CUT))
        .sets[0].verdict,
    ).toBe('BOUNDED');
    const disturbed = `${web()}---\napiVersion: v1\nkind: Pod\nmetadata: {name: web-0}\n`;
    expect(reportOn(disturbed, { ...asked, guarantees: ['rollout/converges', 'identity/undisturbed'] })).toMatchObject({
      exitCode: 1,
      sets: [{ verdict: 'REFUTED' }],
    });
    const tested = outcome(COMPLETE, { exercised: new Set(['order/update']) });
    expect(reportOn(web(), asked, tested)).toMatchObject({
      explored: 1500,
      shapes: 3,
      hits: 0,
      exitCode: 0,
      sets: [{ verdict: 'PROVED' }],
    });
    const [service, set] = web().split('---');
    const two = [service, set, set.replace('name: web', 'name: other')].join('---');
    expect(reportOn(two, { ...asked, guarantees: ['rollout/recovers'] })).toMatchObject({
      sets: [{ verdict: 'PROVED' }, { verdict: 'PROVED' }],
      shapes: 1,
      hits: 1,
    });
  });

  test('passes if only hygiene rules are requested, and is undecided if no requested guarantee applies', () => {
    const answered = (...guarantees: readonly string[]) => {
      const report = prove(read(web('', { pod: 'terminationGracePeriodSeconds: 60' })), { guarantees });
      return [report.exitCode, statusOf(report.sets[0], 'avoidable').status];
    };
    expect(answered('hygiene/literal-secret')).toEqual([0, 'PASSED']);
    expect(answered('hygiene/resources')).toEqual([0, 'PASSED']);
    for (const guarantees of [[], ['network/peers'], ['network/peers', 'hygiene/resources']])
      expect(answered(...guarantees)).toEqual([3, 'UNDECIDED']);
  });

  test('has only the failed precondition of exploring, unless it is accepted or made a warning', () => {
    const rule = 'hygiene/history-limit';
    const verdictOn = (options: RunOptions = {}) => {
      const {
        exitCode,
        explored,
        sets: [{ verdict, notes }],
      } = reportOn(web('revisionHistoryLimit: -1'), {
        kubernetes: '1.28',
        scenarios: ['bootstrap'],
        guarantees: ['boot/completes', rule],
        ...options,
      });
      return { exitCode, explored, verdict, notes };
    };
    expect(verdictOn()).toEqual({
      exitCode: 1,
      explored: 0,
      verdict: 'REFUTED',
      notes: [`nothing is explored as long as ${rule} is refuted`],
    });
    const explored = { exitCode: 0, explored: 500, verdict: 'PROVED', notes: [] };
    expect(
      verdictOn({ accept: [{ rule, reason: 'it is patched', where: { file: 's.yaml', line: 1, column: 1 } }] }),
    ).toEqual(explored);
    expect(verdictOn({ severities: { [rule]: 'warning' } })).toEqual(explored);
  });
});
