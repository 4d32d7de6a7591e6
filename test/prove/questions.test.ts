import { APART, profile, read, web } from './manifests';
import {
  EDIT_DRAIN_ANY_NODE,
  EDIT_REPLICAS,
  MAX_UNAVAILABLE,
  MIN_AVAILABLE,
  MIN_AVAILABLE_PERCENT,
  NO_BUDGET,
  READY_MAJORITY,
  READY_SELF,
  SEVERAL_BUDGETS,
  type Problem,
} from '../../src/cluster/problem';
import type { ProveOptions } from '../../src/prove';
import { fieldsOf } from '../../src/prove/certificate';
import { type RunQuery, firstQuestions, testedIn } from '../../src/prove/question';
import { exploredProblem } from '../../src/prove/question/explored-problem';
import { GUARANTEES } from '../../src/prove/question/guarantees';
import { SCENARIOS, mostModelledReplicas, partsOf, problemOf } from '../../src/prove/question/scenarios';
import { onlyTheseReplicas, exactProblem, windowOf, windowProblem } from '../../src/prove/question/window';
import { EVERY_COUNT } from '../../src/prove/report';
import type { Subject } from '../../src/subject';
import { chosenSubject } from '../../src/subject/chosen';
import type { Header } from '../../src/verify/certificate';
import { differences } from '../../src/verify/expected';

/**
 * Goal: each set is explored in the scenarios that apply to it, with the fewest replicas and nodes that represent all. reductions.test.ts tests that these
 * smaller problems have the same verdicts. This file tests when they are chosen.
 */
const PARALLEL = 'podManagementPolicy: Parallel';
const PUBLISHED = { service: 'clusterIP: None, publishNotReadyAddresses: true' };
const READY = (model: string) => ({ annotations: `cdk8s-stateful/readiness: ${model}` });
const VOTES = { annotations: 'cdk8s-stateful/quorum: majority' };
const SPREAD =
  'topologySpreadConstraints: [{maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: nginx}}}]';
const updating = (fields: string): string => `updateStrategy: {rollingUpdate: {${fields}}}`;
const budget = (spec: string, name = 'web'): string =>
  `---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: ${name}}\nspec: {${spec}, selector: {matchLabels: {app: nginx}}}\n`;

const subjectOf = (text: string, options: ProveOptions = {}): Subject => chosenSubject(read(text), options).subject;
const scenario = (name: string) => SCENARIOS.find((each) => each.name === name)!;
const explored = (subject: Subject, name: string, faults = 1): Problem => problemOf(subject, scenario(name), faults);
const nine = (spec = '', options: Parameters<typeof web>[1] = {}): string => web(spec, { replicas: 9, ...options });

interface Replicas {
  readonly [scenario: string]: number;
}
const FEW: Replicas = {
  'bootstrap': 5,
  'restart-all': 5,
  'delete': 3,
  'delete-foreground': 3,
  'delete-and-recreate': 3,
  'claim-deleted': 5,
  'node-lost': 3,
};
const ALL: Replicas = Object.fromEntries(Object.keys(FEW).map((name) => [name, 9]));

test.each<[string, string, Replicas]>([
  ['each pod is ready by itself', nine(), { ...FEW, 'drain-each-node': 3, 'rollback': 9, 'roll-image': 9 }],
  [
    'pods wait for ordinal 0',
    nine('', READY('ordinal-0')),
    { ...FEW, 'drain-each-node': 3, 'rollback': 5, 'roll-image': 9 },
  ],
  [
    'each pod waits for its predecessor',
    nine('', READY('predecessor')),
    { ...ALL, 'drain-each-node': 9, 'rollback': 9 },
  ],
  [
    'pods wait for a majority',
    nine('', { ...READY('majority'), ...PUBLISHED }),
    { ...ALL, 'drain-each-node': 9, 'rollback': 7 },
  ],
  [
    'Parallel pods wait for a majority',
    nine(PARALLEL, { ...READY('majority'), ...PUBLISHED }),
    { ...FEW, 'drain-each-node': 9, 'rollback': 7 },
  ],
  [
    'Parallel pods wait for a majority, and their names resolve only when they are ready',
    nine(PARALLEL, READY('majority')),
    { ...ALL, rollback: 9 },
  ],
  ['the members vote', nine('', VOTES), { ...FEW, 'drain-each-node': 9, 'rollback': 7 }],
  ['the members vote, and there is a partition', nine(updating('partition: 1'), VOTES), { rollback: 9 }],
  [
    'a topology spread counts pods on nodes',
    nine('', { pod: SPREAD }),
    { ...FEW, 'node-lost': 9, 'drain-each-node': 9 },
  ],
  ['there are five replicas', web('', { replicas: 5 }), { 'bootstrap': 5, 'delete': 3, 'claim-deleted': 5 }],
  [
    'there are two replicas',
    web('', { replicas: 2 }),
    { 'bootstrap': 2, 'delete': 2, 'node-lost': 2, 'force-deletion': 2 },
  ],
])('the explored replicas in each scenario if %s', (_, text, replicas) => {
  const subject = subjectOf(text);
  expect(Object.fromEntries(Object.keys(replicas).map((name) => [name, explored(subject, name).replicas]))).toEqual(
    replicas,
  );
});

test('all replicas are explored if a node has room for only some of them', () => {
  const clusterWith = (pods: number) =>
    profile(`nodes: [{name: node, count: 9}, {name: small, allocatable: {pods: ${pods}}}]`);
  const replicas = (pods: number): number => explored(subjectOf(nine(), clusterWith(pods)), 'node-lost').replicas;
  expect([replicas(110), replicas(3)]).toEqual([3, 9]);
});

test('Parallel members of a majority engine are modelled as ready by themselves', () => {
  const started = explored(subjectOf(nine(PARALLEL, { ...READY('majority'), ...PUBLISHED })), 'bootstrap');
  expect(started.readiness).toBe(READY_SELF);
  expect([started.slots, started.peers]).toEqual([5, 5]);
  expect(explored(subjectOf(web(PARALLEL, { ...READY('majority'), ...PUBLISHED })), 'bootstrap').readiness).toBe(
    READY_MAJORITY,
  );
});

test.each([
  [0, 5],
  [1, 7],
  [2, 9],
  [3, 11],
])(
  'with %i faults, a rollback is explored with %i replicas: each fault can remove another member',
  (faults, replicas) => {
    expect(explored(subjectOf(web('', { ...VOTES, replicas: 12 })), 'rollback', faults).replicas).toBe(replicas);
  },
);

test.each([
  ['2', 9],
  ['1', 7],
  ['12%', 9],
])('with maxUnavailable %s, a rollback is explored with %i replicas', (most, replicas) => {
  expect(
    explored(subjectOf(nine(updating(`maxUnavailable: ${most}`), VOTES), { kubernetes: '1.37' }), 'rollback').replicas,
  ).toBe(replicas);
});

test.each<[string, number, number, number]>([
  ['maxUnavailable: 1', 5, MAX_UNAVAILABLE, 1],
  ['maxUnavailable: 0', 5, MAX_UNAVAILABLE, 0],
  ['maxUnavailable: 2', 9, MAX_UNAVAILABLE, 2],
  ['maxUnavailable: 11%', 5, MAX_UNAVAILABLE, 1],
  ['minAvailable: 8', 5, MAX_UNAVAILABLE, 1],
  ['minAvailable: 7', 9, MIN_AVAILABLE, 7],
  ['minAvailable: 10', 9, MIN_AVAILABLE, 10],
  ['minAvailable: 80%', 5, MAX_UNAVAILABLE, 1],
  ['minAvailable: 70%', 9, MIN_AVAILABLE_PERCENT, 70],
])(
  'a budget that allows one eviction of nine pods is explored as the same budget of five: %s',
  (spec, replicas, kind, amount) => {
    expect(explored(subjectOf(nine() + budget(spec)), 'drain-each-node')).toMatchObject({
      replicas,
      slots: replicas,
      budget: kind,
      budgetAmount: amount,
    });
  },
);

test('without a budget or with several, fewer replicas are explored', () => {
  expect(
    explored(subjectOf(nine() + budget('maxUnavailable: 1') + budget('maxUnavailable: 1', 'two')), 'drain-each-node'),
  ).toMatchObject({ replicas: 5, budget: SEVERAL_BUDGETS });
  expect(explored(subjectOf(nine()), 'drain-each-node')).toMatchObject({ replicas: 3, budget: NO_BUDGET });
});

test('with a budget that allows one eviction, fewer members of a majority are explored, but all members of a chain', () => {
  const drained = (options: object) =>
    explored(subjectOf(nine('', options) + budget('minAvailable: 8')), 'drain-each-node');
  expect(drained({ ...READY('majority'), ...PUBLISHED })).toMatchObject({
    replicas: 5,
    budget: MAX_UNAVAILABLE,
    budgetAmount: 1,
  });
  expect(drained(READY('predecessor'))).toMatchObject({ replicas: 9, budget: MIN_AVAILABLE, budgetAmount: 8 });
});

describe('the explored nodes', () => {
  const nodes = (text: string, name: string, options: ProveOptions = {}, faults = 1): number =>
    explored(subjectOf(text, options), name, faults).placement.zones.length;

  test('are one more than can be lost or drained, if all are equal', () => {
    const names = ['placement', 'node-lost', 'drain-each-node', 'force-deletion'];
    expect(names.map((name) => nodes(nine(), name))).toEqual([1, 2, 2, 2]);
    // With three faults, all nodes that reach a volume can be lost.
    expect([0, 1, 2, 3].map((faults) => nodes(nine(), 'node-lost', {}, faults))).toEqual([2, 2, 3, 10]);
    expect(names.map((name) => nodes(nine('', { pod: SPREAD }), name))).toEqual([10, 10, 10, 10]);
    // The two nodes are equal, and reach the same volumes.
    expect(explored(subjectOf(nine()), 'node-lost').placement).toMatchObject({
      zones: [0, 0],
      eligible: 0b11,
      room: [64, 64],
      places: [0b11],
    });
  });

  const class_ = (fields = '') => `storageClasses: [{name: standard${fields}}]`;
  const NODES = 'nodes: [{name: node, count: 9}';
  test.each<[string, number, string, string?]>([
    ['all equal', 2, `${NODES}]`],
    ['of different sizes', 10, `${NODES}, {name: small, allocatable: {pods: 3}}]`],
    ['of which one is tainted', 10, `${NODES}, {name: tainted, taints: [{key: a, effect: NoSchedule}]}]`],
    [
      'without a provisioner for their volumes',
      9,
      `${NODES}]\n${class_(', provisioner: kubernetes.io/no-provisioner')}`,
    ],
    ['each with its own volumes', 9, `${NODES}]\n${class_(', topologyKeys: [kubernetes.io/hostname]')}`],
    [
      'all in a zone that one pod excludes others from',
      9,
      'nodes: [{name: node, count: 9, zone: east}]',
      APART.replace('kubernetes.io/hostname', 'topology.kubernetes.io/zone'),
    ],
  ])('of a lost node, with nodes %s: %i', (_, count, text, pod = '') =>
    expect(nodes(nine('', { pod }), 'node-lost', profile(text))).toBe(count),
  );

  test('are six if each takes one pod, unless a cluster profile describes them', () => {
    const five = subjectOf(web('', { pod: APART, replicas: 5 }));
    expect(explored(five, 'placement').placement).toEqual(five.placement);
    const apart = nine('', { pod: APART });
    expect([explored(subjectOf(apart), 'placement').replicas, nodes(apart, 'placement')]).toEqual([5, 6]);
    // The number of pods matters if volumes are provisioned before scheduling, or if a pod excludes others from its zone.
    const hasty = profile('storageClasses: [{name: standard, volumeBindingMode: Immediate}]');
    expect(explored(subjectOf(apart, hasty), 'placement').replicas).toBe(9);
    expect(
      explored(
        subjectOf(nine('', { pod: APART.replace('kubernetes.io/hostname', 'topology.kubernetes.io/zone') })),
        'placement',
      ).replicas,
    ).toBe(9);
    const described = profile('nodes: [{name: node, count: 10}]');
    expect([explored(subjectOf(apart, described), 'placement').replicas, nodes(apart, 'placement', described)]).toEqual(
      [9, 10],
    );
  });

  test.each<[string, string, number]>([
    ['can share a node', nine(), 1],
    ['are on separate nodes', nine('', { pod: APART }), 3],
    ['are on separate nodes, and there are two', web('', { pod: APART, replicas: 2 }), 2],
    ['are on separate nodes, with a budget', web('', { pod: APART }) + budget('maxUnavailable: 1'), 2],
    [
      'are on separate nodes, with a budget, and there are nine',
      nine('', { pod: APART }) + budget('maxUnavailable: 1'),
      1,
    ],
    [
      'vote, with a budget that allows the loss of a majority',
      web('', { ...VOTES, pod: APART }) + budget('maxUnavailable: 2'),
      2,
    ],
    [
      'vote, with a budget that allows the loss of a majority of five',
      web('', { ...VOTES, pod: APART, replicas: 5 }) + budget('maxUnavailable: 3'),
      3,
    ],
    [
      'vote, with a budget that protects a majority of five',
      web('', { ...VOTES, pod: APART, replicas: 5 }) + budget('maxUnavailable: 2'),
      1,
    ],
  ])('are drained one after another until a majority could be gone, if the pods %s', (_, text, drains) => {
    expect(explored(subjectOf(text), 'drain-each-node').edits.map(({ kind }) => kind)).toEqual(
      Array(drains).fill(EDIT_DRAIN_ANY_NODE),
    );
  });

  test('that are described in a profile are also tested with two more pods', () => {
    const partsWith = (count: number) =>
      partsOf(
        scenario('scale-up'),
        subjectOf(web('', { pod: APART }), profile(`nodes: [{name: node, count: ${count}}]`)),
      );
    const [, more] = partsWith(4);
    expect(more.converges).toBe('placement/schedulable');
    expect(problemOf(subjectOf(web('', { pod: APART })), more, 1)).toMatchObject({
      slots: 5,
      replicas: 5,
      faults: 0,
      nodes: true,
      onlyPlacing: true,
      settled: false,
    });
    expect(partsOf(scenario('scale-up'), subjectOf(web('', { pod: APART })))).toHaveLength(1);
    expect(partsOf(scenario('scale-up'), subjectOf(web(), profile('nodes: [{name: node, count: 4}]')))).toHaveLength(1);
    expect(
      partsOf(
        scenario('scale-up'),
        subjectOf(web(), profile('nodes: [{name: node, count: 4, allocatable: {pods: 1}}]')),
      ),
    ).toHaveLength(2);
  });
});

const AUTOSCALER = `---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec: {scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: web}, minReplicas: 2, maxReplicas: 9}
`;

/** The differences between a problem and the one that the checker of certificates, which was written independently, expects for this scenario. */
function unexpected(
  subject: Subject,
  name: string,
  problem: Problem,
  faults: number,
  verdict: 'PROVED' | 'REFUTED' = 'PROVED',
): string[] | undefined {
  const header = {
    kubernetes: subject.kubernetes.version,
    featureGates: {},
    faults,
    sets: [{ fields: fieldsOf(subject) }],
  } as unknown as Header;
  return differences(
    header,
    { set: 0, guarantee: '', scenario: name, verdict, proof: undefined, run: undefined, capacity: undefined },
    problem,
  );
}

test.each<[string, string, string?]>([
  ['an ordinary set', web()],
  ['one replica', web('', { replicas: 1 })],
  ['nine replicas', nine()],
  ['nine that wait for their peers', nine(PARALLEL, { ...READY('peers-of-last-run'), ...PUBLISHED })],
  ['Parallel with minReadySeconds', web(`${PARALLEL}\n  minReadySeconds: 5`), '1.37'],
  ['OnDelete', web('updateStrategy: {type: OnDelete}')],
  ['a partition', web(updating('partition: 2'))],
  ['a partition larger than the StatefulSet', web(updating('partition: 100'))],
  ['whenScaled: Delete', web('persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}')],
  ['whenDeleted: Delete', web('persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}')],
  ['members that vote', web(PARALLEL, { ...READY('majority'), ...PUBLISHED, replicas: 9 })],
  ['an autoscaler', web().replace('replicas: 3', '') + AUTOSCALER],
])('the checker of certificates expects the same problem for each scenario: %s', (_, text, kubernetes = '1.34') => {
  const subject = subjectOf(text, { kubernetes });
  const parts = SCENARIOS.flatMap((each) => partsOf(each, subject));
  const cases = parts.flatMap((part) => [0, 1, 2].map((faults) => ({ part, faults })));
  expect(parts.length).toBeGreaterThan(15);
  expect(
    cases.filter(
      ({ part, faults }) => unexpected(subject, part.name, problemOf(subject, part, faults), faults)?.length !== 0,
    ),
  ).toEqual([]);
  const windows = GUARANTEES.filter(
    ({ monitor, notPromised }) => monitor !== undefined && notPromised?.(subject) === undefined,
  );
  expect(
    windows.flatMap((each) => unexpected(subject, EVERY_COUNT, windowProblem(subject, windowOf(each)), 1)),
  ).toEqual([]);
  const exact = GUARANTEES.flatMap((each) => exactProblem(subject, each) ?? []);
  expect(exact.flatMap((problem) => unexpected(subject, EVERY_COUNT, problem, 1, 'REFUTED'))).toEqual([]);
});

test.each([
  [1, {}, 0],
  [2, {}, 0],
  [9, {}, 7],
  [9, VOTES, 7],
  [5, VOTES, 3],
  [4, VOTES, 3],
  [3, VOTES, 2],
])('a scale-down of %i replicas (%j) leaves %i', (replicas, options, left) => {
  expect(explored(subjectOf(web('', { ...options, replicas })), 'scale-down').edits).toEqual([
    { kind: EDIT_REPLICAS, argument: left },
  ]);
});

test.each([
  ['bootstrap', web('', { replicas: 0 }), 'replicas is 0'],
  ['scale-up', web('', { replicas: 0 }), undefined],
  ['scale-down', web('', { ...VOTES, replicas: 2 }), 'a majority needs all replicas'],
  ['scale-down', web('', { replicas: 2 }), undefined],
  ['retention-changes', web('', { ...VOTES, replicas: 2 }), 'a majority needs all replicas'],
  ['rescale-during-termination', web('', { ...VOTES, replicas: 2 }), 'a majority needs all replicas'],
  ['rescale-during-termination', web('', { replicas: 0 }), 'replicas is 0'],
  ['rescale-during-termination', web('', { replicas: 1 }), undefined],
  ['retention-changes', web('', { claims: false }), 'there are no volumeClaimTemplates'],
  ['claim-deleted', web('', { replicas: 0 }), 'replicas is 0'],
  ['roll-image', web('updateStrategy: {type: OnDelete}'), 'updateStrategy is OnDelete'],
  ['roll-young', web(), 'minReadySeconds is 0'],
  ['roll-young', web('minReadySeconds: 1'), undefined],
  ['autoscale', web(), 'no autoscaler drives it'],
])('%s is excluded with a reason if it does not apply to the set (%#)', (name, text, why) => {
  expect(scenario(name).excludes?.(subjectOf(text))).toBe(why);
});

test('roll-young concerns only sets that replace several young pods at once', () => {
  const concerns = (spec: string, kubernetes: string, featureGates = {}): boolean =>
    scenario('roll-young').concerns!(subjectOf(web(spec), { kubernetes, featureGates }));
  const young = `${PARALLEL}\n  minReadySeconds: 5`;
  expect([
    concerns(young, '1.37'),
    concerns(young, '1.36'),
    concerns('minReadySeconds: 5', '1.37'),
    concerns(PARALLEL, '1.37'),
  ]).toEqual([true, false, false, false]);
  expect(concerns(`${young}\n  updateStrategy: {type: OnDelete}`, '1.37')).toBe(false);
  expect(concerns(young, '1.37', { MaxUnavailableStatefulSet: false })).toBe(false);
});

test('a part of stale-caches can apply even if the other part does not', () => {
  const parts = (spec: string, replicas = 3): string[] =>
    partsOf(scenario('stale-caches'), subjectOf(web(spec, { replicas }))).map(({ title }) => title.split(' is ')[0]);
  expect([parts(''), parts('updateStrategy: {type: OnDelete}'), parts('', 0)]).toEqual([
    ['the StatefulSet', 'a replica'],
    ['a replica'],
    [],
  ]);
});

test('the model has room for two more replicas than a set can have', () => {
  expect(mostModelledReplicas(subjectOf(web()))).toBe(62);
  expect(mostModelledReplicas(subjectOf(web('', READY('peers-of-last-run'))))).toBe(28);
});

describe('a window for every replica count', () => {
  const guarantee = (id: string) => GUARANTEES.find((each) => each.id === id)!;
  const SCALED = [
    'bootstrap',
    'restart-all',
    'pod-deleted',
    'scale-up',
    'scale-down',
    'rescale-during-termination',
    'roll-image',
  ];
  const OF_STEPS = ['placement', ...SCALED, 'bad-roll-then-fix', 'rollback', 'canary', 'node-lost', 'drain-each-node'];

  test.each([
    [
      'order/create',
      [
        ...OF_STEPS,
        'delete',
        'delete-foreground',
        'delete-and-recreate',
        'orphan-and-readopt',
        'claim-deleted',
        'retention-changes',
      ],
    ],
    ['storage/kept', OF_STEPS],
    ['boot/completes', ['bootstrap', 'restart-all', 'pod-deleted']],
    ['rollout/converges', [...SCALED, 'rollback', 'canary']],
    ['rollout/recovers', [...SCALED, 'bad-roll-then-fix', 'rollback']],
  ])('for %s covers the scenarios %j', (id, names) => {
    const subject = subjectOf(web());
    const { covers } = windowOf(guarantee(id))!;
    const possible = SCENARIOS.filter(({ excludes }) => excludes?.(subject) === undefined).map(({ name }) => name);
    expect(possible.filter((name) => covers(explored(subject, name)))).toEqual(names);
  });

  const DELETES = 'persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}';
  const ASLEEP = 'the deletion of a PVC wakes no controller, and whenScaled is Delete';
  test.each<[string, string, string | undefined]>([
    ['rollout/converges', '', undefined],
    ['rollout/converges', DELETES, ASLEEP],
    ['boot/completes', DELETES, ASLEEP],
    ['order/create', DELETES, undefined],
    ['rollout/converges', updating('maxUnavailable: 4'), undefined],
    ['rollout/converges', updating('maxUnavailable: 5'), 'maxUnavailable is more than 4'],
    ['rollout/converges', updating('maxUnavailable: 50%'), 'maxUnavailable is a percentage of the replicas'],
    [
      'rollout/converges',
      'updateStrategy: {type: RollingUpdate}',
      'without a rollingUpdate block, a new pod is old below status.currentReplicas',
    ],
    ['rollout/recovers', updating('partition: 1'), 'there is a partition'],
    ['rollout/recovers', '', undefined],
    ['availability/quorum', updating('maxUnavailable: 1'), undefined],
    ['availability/quorum', updating('maxUnavailable: 2'), 'maxUnavailable is more than 1'],
    ['availability/quorum', updating('maxUnavailable: 1%'), 'maxUnavailable is a percentage of the replicas'],
    ['storage/binds', DELETES, undefined],
  ])('proves %s, or the reason is given: %j: %s', (id, spec, why) => {
    expect(onlyTheseReplicas(subjectOf(web(spec), { kubernetes: '1.37' }), guarantee(id))).toBe(why);
  });

  test('has an exact problem for counterexamples only if the parts that it omits cannot prevent them', () => {
    const exact = (id: string, spec = '') => exactProblem(subjectOf(web(spec)), guarantee(id));
    expect([exact('order/create', DELETES), exact('storage/binds')]).toEqual([undefined, undefined]);
    expect(exact('order/create')).toMatchObject({ replicas: 2, claims: 0, freeEdits: true, everyStart: true });
    expect(exact('storage/kept', DELETES)).toMatchObject({ replicas: 1, settled: true, everyStart: false });
    expect(exact('boot/completes')).toMatchObject({ replicas: 2, settled: false, freeEdits: false });
    expect(exact('rollout/recovers')).toMatchObject({
      replicas: 2,
      settled: true,
      templates: 2,
      brokenTemplates: 0b10,
    });
  });
});

const SHARED = `---\napiVersion: apps/v1\nkind: Deployment\nmetadata: {name: other}
spec: {selector: {matchLabels: {app: nginx}}, template: {metadata: {labels: {app: nginx}}, spec: {containers: [{name: a, image: 'a:1'}]}}}\n`;
const NO_CLAIMS = 'there are no volumeClaimTemplates';
const OF_OTHERS = 'its PodDisruptionBudget also counts pods of another workload';

/** Guarantees that do not apply to most sets, with the reasons. */
const OFTEN = {
  'network/peers': 'no pod needs another to become ready',
  'storage/released': 'whenDeleted is Retain',
  'availability/quorum': 'its members are not known to vote',
  'availability/standby': 'it is not known to have a standby that can take over',
};

test.each<[string, string, { readonly [guarantee: string]: string | undefined }]>([
  ['an ordinary set', web(), {}],
  [
    'a set without claims',
    web('', { claims: false }),
    {
      'storage/sticky': NO_CLAIMS,
      'storage/kept': NO_CLAIMS,
      'storage/single-writer': NO_CLAIMS,
      'storage/binds': NO_CLAIMS,
    },
  ],
  [
    'a Parallel StatefulSet',
    web(PARALLEL),
    { 'order/create': 'podManagementPolicy is Parallel', 'order/terminate': 'podManagementPolicy is Parallel' },
  ],
  [
    'a StatefulSet with ReadWriteMany volumes',
    web().replace('ReadWriteOnce', 'ReadWriteMany'),
    { 'storage/single-writer': 'its volumes may be mounted on many nodes' },
  ],
  [
    'a StatefulSet that updates two pods at once',
    web(updating('maxUnavailable: 67%')),
    { 'order/update': 'maxUnavailable lets 2 pods be replaced at once' },
  ],
  ['a StatefulSet that updates one pod at a time', web(updating('maxUnavailable: 66%')), {}],
  [
    'two members that vote',
    web('', { ...VOTES, replicas: 2 }),
    { 'availability/quorum': '2 members have no majority to spare' },
  ],
  ['three members that vote', web('', VOTES), { 'availability/quorum': undefined }],
  [
    'a set whose budget also counts other pods',
    web('', VOTES) + budget('maxUnavailable: 1') + SHARED,
    { 'availability/quorum': OF_OTHERS, 'availability/drainable': OF_OTHERS },
  ],
  [
    'a set whose pods wait for others',
    web(PARALLEL, READY('ordinal-0')),
    {
      'network/peers': undefined,
      'order/create': 'podManagementPolicy is Parallel',
      'order/terminate': 'podManagementPolicy is Parallel',
    },
  ],
])('the reasons why guarantees do not apply to %s', (_, text, more) => {
  const set = subjectOf(text, { kubernetes: '1.37' });
  expect(Object.fromEntries(GUARANTEES.map(({ id, notPromised }) => [id, notPromised?.(set)]))).toEqual({
    ...OFTEN,
    ...more,
  });
});

describe('the explored questions', () => {
  const QUERY: RunQuery = {
    scenarios: SCENARIOS.map(({ name }) => name),
    guarantees: GUARANTEES.map(({ id }) => id),
    faults: 1,
    maxStates: 1,
    reduces: true,
  };
  const asked = (query: Partial<RunQuery>): string[] =>
    firstQuestions(subjectOf(web()), { ...QUERY, ...query }).map(
      ({ scenario: name, guarantees }) => `${name}: ${guarantees.join(' ')}`,
    );

  test.each([
    ['boot/completes', ['bootstrap']],
    ['boot/restarts', ['restart-all']],
    ['rollout/recovers', ['bad-roll-then-fix']],
    ['availability/drainable', ['drain-each-node']],
    ['storage/binds', ['placement']],
    ['placement/schedulable', ['placement', 'force-deletion', 'node-deleted', 'node-out-of-service']],
    [
      'rollout/converges',
      [
        'pod-deleted',
        'scale-up',
        'scale-down',
        'rescale-during-termination',
        'roll-image',
        'rollback',
        'canary',
        'on-delete',
        'node-lost',
        'delete',
        'delete-foreground',
        'delete-and-recreate',
        'orphan-and-readopt',
        'claim-deleted',
        'retention-changes',
      ],
    ],
  ])('test %s only in scenarios that end with it', (id, names) => {
    expect(asked({ guarantees: [id] }).map((text) => text.split(':')[0])).toEqual(names);
    const subject = subjectOf(web());
    const tested = SCENARIOS.flatMap((each) => partsOf(each, subject)).filter(
      (each) => testedIn(each, subject, { ...QUERY, guarantees: [id] }).length > 0,
    );
    expect(tested.map(({ name }) => name)).toEqual(names);
  });

  test('test a guarantee only for sets that it applies to', () => {
    const scenariosOf = (id: string, text: string): string[] =>
      firstQuestions(subjectOf(text), { ...QUERY, guarantees: [id] }).map((each) => each.scenario);
    expect(scenariosOf('network/peers', web(PARALLEL, READY('majority')))).toEqual(['bootstrap', 'restart-all']);
    expect(scenariosOf('storage/released', web('persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}'))).toEqual(
      ['delete', 'delete-foreground'],
    );
  });

  test('are exported with their guarantees and, for a scenario, with the guarantee about its end', () => {
    const order = ['order/create', 'order/terminate', 'order/update'];
    expect(exploredProblem(read(web()), { scenario: EVERY_COUNT })).toMatchObject({
      guarantees: order,
      set: { replicas: 3 },
      problem: { replicas: 2 },
    });
    expect(exploredProblem(read(web()), { scenario: 'stale-caches' })).toEqual(
      expect.not.objectContaining({ converges: expect.anything() }),
    );
    expect(exploredProblem(read(web()), { scenario: 'stale-caches' }).guarantees).toEqual(order);
    expect(exploredProblem(read(web()), {})).toMatchObject({
      converges: 'boot/completes',
      problem: { faults: 1 },
      guarantees: expect.arrayContaining(['storage/kept']),
    });
  });

  test('have a window only if it is a proof', () => {
    const voting = subjectOf(web(updating('maxUnavailable: 2'), VOTES), { kubernetes: '1.37' });
    expect(
      firstQuestions(voting, { ...QUERY, scenarios: [], guarantees: ['availability/quorum', 'order/create'] }).map(
        ({ guarantees }) => guarantees,
      ),
    ).toEqual([['order/create']]);
  });

  test('test guarantees about steps in a window of each kind and in every relevant scenario', () => {
    const scenarios = ['placement', 'bootstrap', 'force-deletion', 'stale-caches'];
    expect(
      asked({
        scenarios,
        guarantees: [
          'storage/kept',
          'storage/sticky',
          'order/create',
          'storage/single-writer',
          'identity/at-most-one',
          'order/update',
        ],
      }),
    ).toEqual([
      `${EVERY_COUNT}: identity/at-most-one storage/sticky storage/kept storage/single-writer`,
      `${EVERY_COUNT}: order/create order/update`,
      'bootstrap: identity/at-most-one order/create order/update storage/sticky storage/kept storage/single-writer',
      'force-deletion: identity/at-most-one storage/single-writer',
      'stale-caches: order/create order/update',
      'stale-caches: identity/at-most-one storage/sticky storage/kept',
    ]);
  });
});
