import { profile, read, subjectIn, web } from './manifests';
import { type Values, stateWith } from './state';
import * as f from '../../src/cluster/fields';
import { EDIT_DELETE_ANY_CLAIM, EDIT_REPLICAS } from '../../src/cluster/problem';
import type { Problem } from '../../src/cluster/problem';
import { type ProveOptions, prove } from '../../src/prove';
import { explanationOf } from '../../src/prove/counterexample';
import { otherWaysOf } from '../../src/prove/counterexample/lazy-counterexample';
import { GUARANTEES } from '../../src/prove/question/guarantees';
import { SCENARIOS } from '../../src/prove/question/scenarios';
import type { Counterexample } from '../../src/prove/report';
import { type Cause, CLAIM_GONE, WAITS } from '../../src/prove/search/causes';
import { ORDINARY } from '../cluster/problems';

/** Goal: a counterexample ends with the message that kubectl would repeat, and has the alternatives to each step. Method: sets of two pods. */

const DELETES = 'persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}';
const two = (spec = '', options = {}): string => web(spec, { replicas: 2, ...options });
const budget = (name: string, amount: string): string =>
  `---\n{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: ${name}}, spec: {${amount}, selector: {matchLabels: {app: nginx}}}}\n`;

function counterexample(text: string, scenario: string, guarantee: string, options: ProveOptions = {}): Counterexample {
  const { cells } = prove(read(text), { scenarios: [scenario], guarantees: [guarantee], ...options }).sets[0];
  return cells.filter(({ verdict }) => verdict === 'REFUTED').at(-1)!.counterexample!;
}

test.each<[string, string, string, string, ProveOptions, string]>([
  [
    'a pod waits for others that are not created',
    two('', { annotations: 'cdk8s-stateful/readiness: majority' }),
    'bootstrap',
    'boot/completes',
    {},
    'Waiting for 2 pods to be ready...',
  ],
  [
    'a pod keeps an image that cannot be pulled',
    two(),
    'bad-roll-then-fix',
    'rollout/recovers',
    {},
    'Waiting for 1 pods to be ready...',
  ],
  [
    'a pod is missing',
    two(DELETES),
    'rescale-during-termination',
    'rollout/converges',
    {},
    'Waiting for 1 pods to be ready...',
  ],
  ['a pod stays on a lost node', two(), 'node-lost', 'rollout/converges', {}, 'Waiting for 1 pods to be ready...'],
  [
    'a PVC has a missing storage class',
    two(),
    'bootstrap',
    'storage/binds',
    profile('nodes: [{name: a}]\nstorageClasses: []'),
    'storageclass.storage.k8s.io "standard" not found',
  ],
  [
    'a budget allows no eviction',
    two() + budget('web', 'minAvailable: 2'),
    'drain-each-node',
    'availability/drainable',
    {},
    'error when evicting pods/"web-0" -n "default" (will retry after 5s): Cannot evict pod as it would violate the pod\'s disruption budget.',
  ],
])('if %s, the counterexample has the message of kubectl', (_, text, scenario, guarantee, options, line) => {
  expect(counterexample(text, scenario, guarantee, options)).toMatchObject({ stuck: true, kubectlSays: line });
});

describe('a run whose last step violates a guarantee', () => {
  const lost = counterexample(two(DELETES), 'rescale-during-termination', 'storage/kept');

  test('ends with that step and has no message of kubectl', () => {
    expect(lost).toMatchObject({
      stuck: false,
      ending: 'the PVC of web-1 is deleted with its data, although web-1 is needed again',
    });
    expect(lost.kubectlSays).toBeUndefined();
    expect(lost.timeline.steps.at(-1)).toMatchObject({
      action: 'delete www-web-1: the owner is gone',
      note: lost.ending,
    });
  });

  test('has the alternatives in every state, including the first and the last', () => {
    const ways = otherWaysOf(lost).map((each) => each.map(({ actor, words }) => `${actor}: ${words}`));
    const scalesUp = 'user: kubectl scale statefulset/web --replicas=2';
    const nothing = 'statefulset-controller: sync without a change';
    expect(ways).toEqual([
      [],
      [scalesUp],
      [nothing, scalesUp],
      [nothing, 'garbage-collector: delete www-web-1: the owner is gone'],
      [nothing],
      [nothing, 'claim-protection: www-web-1 is gone: no pod uses it'],
    ]);
  });
});

test("alternatives are listed once, and a lost node is not a user's command", () => {
  const ways = otherWaysOf(counterexample(two(), 'node-lost', 'rollout/converges'));
  expect(ways.map((each) => each.map(({ actor, words }) => `${actor}: ${words}`))).toEqual([
    ['fault: node-1 does not answer any more'],
    ['node: node-0 answers again'],
    ['node: node-0 answers again'],
    ['node: node-0 answers again'],
  ]);
});

describe('the explanation of a stuck run depends on its last state', () => {
  const subject = subjectIn(web());
  const problem: Problem = {
    ...ORDINARY,
    edits: [
      { kind: EDIT_REPLICAS, argument: 1 },
      { kind: EDIT_DELETE_ANY_CLAIM, argument: 0 },
    ],
  };
  const [guarantee, scenario] = [
    GUARANTEES.find(({ id }) => id === 'rollout/converges')!,
    SCENARIOS.find(({ name }) => name === 'scale-down')!,
  ];
  const explained = (cause: Cause, values: Values) => {
    const run = { first: stateWith(problem, values).row, steps: [] };
    return explanationOf(subject, { guarantee, problem, run, scenario, faults: 0, cause, asleep: false });
  };

  test.each<[string, string, Values]>([
    [
      'two surplus pods are unhealthy',
      'two unhealthy pods above the wanted number block the scale-down of web',
      [
        [f.REPLICAS, 1],
        [f.ready(1), 0],
        [f.ready(2), 0],
      ],
    ],
    [
      'one of two unhealthy surplus pods is gone',
      'web does not become what its spec asks for',
      [
        [f.REPLICAS, 1],
        [f.ready(1), 0],
        [f.ready(2), 0],
        [f.phase(2), f.ABSENT],
      ],
    ],
    [
      'one of two surplus pods is healthy',
      'web does not become what its spec asks for',
      [
        [f.REPLICAS, 1],
        [f.ready(1), 0],
      ],
    ],
    [
      'one of two unhealthy pods is wanted',
      'web does not become what its spec asks for',
      [
        [f.REPLICAS, 2],
        [f.ready(1), 0],
        [f.ready(2), 0],
      ],
    ],
  ])('%s', (_, message, values) => {
    expect(explained(WAITS, values).message).toContain(message);
  });

  test('names the lowest pod that is wanted and unhealthy', () => {
    const remedies = [[1, 2], [2], [0, 1]].map(
      (unhealthy) =>
        explained(
          CLAIM_GONE,
          unhealthy.map((i) => [f.ready(i), 0]),
        ).remedy,
    );
    expect(remedies).toEqual(['kubectl delete pod web-1', 'kubectl delete pod web-2', 'kubectl delete pod web-0']);
    expect(
      explained(CLAIM_GONE, [
        [f.REPLICAS, 1],
        [f.ready(1), 0],
      ]).remedy,
    ).toBe('kubectl delete pod web-0');
  });
});
