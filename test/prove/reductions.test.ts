import { STORIES, outcomeOf } from './actors/stories';
import { APART, subjectIn, web } from './manifests';
import { programWith } from '../../conformance/mutants/program';
import { READY_MAJORITY, READY_SELF, type Problem } from '../../src/cluster/problem';
import { fewerNodes } from '../../src/prove/question/fewer';
import { GUARANTEES, monitorsFor } from '../../src/prove/question/guarantees';
import { SCENARIOS, problemOf } from '../../src/prove/question/scenarios';
import { check } from '../../src/prove/search';
import type { Subject } from '../../src/subject';
import { IS_THOROUGH, sampled } from '../breadth';

/** Goal: the smaller problems of scenarios have the same verdicts as the whole ones, with fewer nodes if all are equal, and fewer ordinals if no rule counts them. */
const IDS = GUARANTEES.map(({ id }) => id);
const KINDS: readonly (readonly [string, string])[] = [
  ['OrderedReady', ''],
  ['Parallel', 'podManagementPolicy: Parallel'],
];
const WITH_NODES = ['node-lost', 'drain-each-node', 'force-deletion', 'node-deleted', 'node-out-of-service'];

function verdictsOf(problem: Problem): string[] {
  const { exploration, violations, stuck, completes, exercised } = check(problem, monitorsFor(IDS), {
    maxStates: 2_000_000,
  });
  expect(exploration.frontier).toBe(0);
  return [
    ...[...violations.keys()].map((id) => `breaks ${id}`),
    ...[...stuck.keys()].map((cause) => `stuck by ${cause}`),
    ...[...exercised].map((id) => `tests ${id}`),
    `ends well: ${completes}`,
  ].sort();
}

const problemIn = (subject: Subject, name: string): Problem =>
  problemOf(
    subject,
    SCENARIOS.find((scenario) => scenario.name === name)!,
    1,
  );

describe.each(KINDS)('%s', (_, spec) => {
  const subject = subjectIn(web(spec));
  test.each(WITH_NODES)(
    '%s: the same verdicts with two nodes as with four, and with fewer ordinals as with three',
    (name) => {
      const reduced = problemIn(subject, name);
      const { problem } = subject;
      const whole = {
        ...reduced,
        placement: subject.placement,
        replicas: problem.replicas,
        slots: problem.slots,
        peers: problem.peers,
      };
      expect(reduced.placement).toEqual(fewerNodes(subject.placement, 2));
      expect(verdictsOf(reduced)).toEqual(verdictsOf(whole));
    },
  );

  test.each(['delete', 'delete-foreground', 'delete-and-recreate'])(
    '%s: the same verdicts with three ordinals as with four',
    (name) => {
      const reduced = problemIn(subjectIn(web(spec, { replicas: 4 })), name);
      expect(reduced.replicas).toBe(3);
      expect(verdictsOf(reduced)).toEqual(verdictsOf({ ...reduced, replicas: 4, slots: 4, peers: 4 }));
    },
  );

  test('claim-deleted: the same verdicts with five ordinals as with six', () => {
    const reduced = problemIn(subjectIn(web(spec, { replicas: 6 })), 'claim-deleted');
    expect(reduced.replicas).toBe(5);
    expect(verdictsOf(reduced)).toEqual(verdictsOf({ ...reduced, replicas: 6, slots: 6, peers: 6 }));
  });

  test.each(['standard', 'premium'])(
    'placement with anti-affinity and volumes of class %s: the same verdicts with five ordinals as with six',
    (storageClass) => {
      const zoned =
        '---\napiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {name: premium}\nprovisioner: ebs.csi.aws.com\nvolumeBindingMode: WaitForFirstConsumer\n';
      const six = subjectIn(web(spec, { replicas: 6, pod: APART }).replace('standard', storageClass) + zoned);
      const reduced = problemIn(six, 'placement');
      expect(reduced).toMatchObject({ replicas: 5, placement: { zones: [0, 0, 0, 0, 0, 0] } });
      expect(verdictsOf(reduced)).toEqual(
        verdictsOf({ ...reduced, placement: six.placement, replicas: 6, slots: 6, peers: 6 }),
      );
    },
  );

  test.each([
    ['maxUnavailable: 1', 1],
    ['minAvailable: 5', 1],
    ['minAvailable: 80%', 1],
    ['maxUnavailable: 0', 0],
  ])('drain-each-node with %s: the same verdicts with five ordinals as with six', (amount, most) => {
    const budget = `---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: b}\nspec: {${amount}, selector: {matchLabels: {app: nginx}}}\n`;
    const six = subjectIn(web(spec, { replicas: 6 }) + budget);
    const reduced = problemIn(six, 'drain-each-node');
    expect(reduced).toMatchObject({ replicas: 5, budgetAmount: most });
    const { budget: kind, budgetAmount } = six.problem;
    expect(verdictsOf(reduced)).toEqual(
      verdictsOf({ ...reduced, replicas: 6, slots: 6, peers: 6, budget: kind, budgetAmount }),
    );
  });
});

describe.each(KINDS)('%s, pods that wait for ordinal 0', (_, spec) => {
  const waiting = (replicas: number) =>
    subjectIn(web(spec, { replicas, annotations: 'cdk8s-stateful/readiness: ordinal-0' }));

  test.each([
    ['restart-all', 5, 6],
    ['rollback', 5, 6],
    ['claim-deleted', 5, 6],
    ['node-lost', 3, 5],
    ['drain-each-node', 3, 5],
    ['delete', 3, 4],
    ['delete-foreground', 3, 4],
    ['delete-and-recreate', 3, 4],
  ])('%s: the same verdicts with %i ordinals as with %i', (name, few, replicas) => {
    const reduced = problemIn(waiting(replicas), name);
    expect(reduced.replicas).toBe(few);
    expect(verdictsOf(reduced)).toEqual(verdictsOf({ ...reduced, replicas, slots: replicas, peers: replicas }));
  });
});

/** Members that are ready once a majority runs, by default in a Parallel set. */
const members = (
  replicas: number,
  spec = 'podManagementPolicy: Parallel',
  annotation = 'readiness: majority',
  more = '',
) =>
  subjectIn(
    web(spec, {
      replicas,
      annotations: `cdk8s-stateful/${annotation}`,
      service: 'clusterIP: None, publishNotReadyAddresses: true',
    }) + more,
  );

describe('members that need a majority', () => {
  test.each([
    ['bootstrap', 5, 6],
    ['restart-all', 5, 6],
    ['claim-deleted', 5, 6],
    ['node-lost', 3, 5],
    ['delete', 3, 4],
    ['delete-foreground', 3, 4],
    ['delete-and-recreate', 3, 4],
  ])('%s: the same verdicts with %i ordinals that are ready by themselves as with %i', (name, few, replicas) => {
    const reduced = problemIn(members(replicas), name);
    expect(reduced).toMatchObject({ replicas: few, readiness: READY_SELF });
    expect(verdictsOf(reduced)).toEqual(
      verdictsOf({ ...reduced, replicas, slots: replicas, peers: replicas, readiness: READY_MAJORITY }),
    );
  });

  test('drain-each-node with a budget that allows one eviction: the same verdicts with five members as with seven', () => {
    const budget =
      '---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: b}\nspec: {maxUnavailable: 1, selector: {matchLabels: {app: nginx}}}\n';
    const reduced = problemIn(members(7, undefined, undefined, budget), 'drain-each-node');
    expect(reduced).toMatchObject({ replicas: 5, readiness: READY_MAJORITY });
    expect(verdictsOf(reduced)).toEqual(verdictsOf({ ...reduced, replicas: 7, slots: 7, peers: 7 }));
  });
});

describe.each(KINDS)('%s, members that vote', (_, spec) => {
  test.each(
    sampled(1, ['readiness: ordinal-0, cdk8s-stateful/quorum: majority', 'readiness: majority', 'quorum: majority']),
  )(
    'rollback, %s: the same verdicts with seven members, of which three can be away, as with eight and nine',
    (annotation) => {
      const reduced = problemIn(members(9, spec, annotation), 'rollback');
      expect(reduced.replicas).toBe(7);
      const verdicts = verdictsOf(reduced);
      expect(verdicts).toContain('tests availability/quorum');
      for (const replicas of sampled(1, [8, 9]))
        expect(verdictsOf({ ...reduced, replicas, slots: replicas, peers: replicas })).toEqual(verdicts);
    },
  );
});

describe.each(KINDS)('%s, members of which the first three vote', (_, spec) => {
  const voting = (replicas: number, more = '') =>
    members(replicas, spec, 'readiness: majority, cdk8s-stateful/quorum: majority-of-first-3', more);

  test('rollback: the same verdicts with seven members as with eight and nine', () => {
    const reduced = problemIn(voting(30), 'rollback');
    expect(reduced).toMatchObject({ replicas: 7, voters: 3 });
    const verdicts = verdictsOf(reduced);
    expect(verdicts).toContain('tests availability/quorum');
    for (const replicas of sampled(1, [8, 9]))
      expect(verdictsOf({ ...reduced, replicas, slots: replicas, peers: replicas })).toEqual(verdicts);
  });
});

test.each([
  ['majority', 'PROVED'],
  ['majority-of-first-3', 'REFUTED'],
])('with five members that vote as %s, and a budget that allows two evictions, the quorum is %s', (votes, verdict) => {
  const budget =
    '---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: b}\nspec: {maxUnavailable: 2, selector: {matchLabels: {app: nginx}}}\n';
  const verdicts = verdictsOf(
    problemIn(members(5, undefined, `readiness: self, cdk8s-stateful/quorum: ${votes}`, budget), 'drain-each-node'),
  );
  expect(verdicts.includes('breaks availability/quorum')).toBe(verdict === 'REFUTED');
});

/** The outcome without its numbers of states and steps, which grow with the choice of nodes. */
const verdictOf = (outcome: string): string => outcome.replace(/^.*steps, (?=can|never)/, '');

if (IS_THOROUGH) {
  test('the stories have the same verdicts if interchangeable nodes are not merged', () => {
    const whole: typeof import('./actors/stories') = programWith('test/prove/actors/stories.ts', {
      rule: 'every node is a choice',
      file: 'src/cluster/scheduler.ts',
      right: '  if (problem.mergesNodes === 0 || isTouched(n)) return true;\n',
      wrong: '  if (n >= 0) return true;\n',
    });
    expect(whole.STORIES.map((story) => verdictOf(whole.outcomeOf(story)))).toEqual(
      STORIES.map((story) => verdictOf(outcomeOf(story))),
    );
  });
}
