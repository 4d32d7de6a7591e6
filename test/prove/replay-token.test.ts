import { profile, read, web } from './manifests';
import * as l from '../../src/cluster/label';
import { GUARANTEES as RULES, type ProveOptions, RequestError, prove, replayToken } from '../../src/prove';
import { type PinnedRun, TOKEN_SCENARIOS, readToken, tokenOf } from '../../src/prove/counterexample/token';
import { GUARANTEES } from '../../src/prove/question/guarantees';
import { type Cell, EVERY_COUNT } from '../../src/prove/report';
import { versionedJson } from '../../src/report/json';
import { randomFrom } from '../cluster/problems';

/** Goal: a token reproduces its counterexample byte for byte. If the run is no longer a counterexample, the answer says why. Every well-formed token gets an answer. */
const { label } = l;
const DELETES = 'persistentVolumeClaimRetentionPolicy: {whenScaled: Delete, whenDeleted: Delete}';
const MAJORITY = { annotations: 'cdk8s-stateful/readiness: majority' };
const QUICK: ProveOptions = { maxStates: 30_000, failOn: 'limit' };

function refuted(text: string, options: ProveOptions = QUICK): Cell[] {
  return prove(read(text), options)
    .sets.flatMap(({ cells }) => cells)
    .filter(({ verdict }) => verdict === 'REFUTED');
}

/** The token of a counterexample to this guarantee in this scenario. */
function tokenIn(text: string, scenario: string, guarantee: string): string {
  return refuted(text, { ...QUICK, scenarios: [scenario], guarantees: [guarantee] }).find(
    (cell) => cell.scenario === scenario,
  )!.counterexample!.token!;
}

const FEWER = 'a StatefulSet that is explored with fewer replicas';
test.each<[string, string, ProveOptions]>([
  [
    'OrderedReady',
    web(),
    {
      ...QUICK,
      guarantees: ['rollout/recovers', 'rollout/converges', 'identity/at-most-one'],
      scenarios: ['bad-roll-then-fix', 'node-lost', 'force-deletion'],
    },
  ],
  [
    'Parallel with minReadySeconds, in 1.33',
    web('podManagementPolicy: Parallel\n  minReadySeconds: 5', { replicas: 2 }),
    { ...QUICK, kubernetes: '1.33', scenarios: ['bootstrap', 'roll-image'] },
  ],
  [
    'whenScaled and whenDeleted: Delete',
    web(DELETES),
    { ...QUICK, scenarios: ['rescale-during-termination', 'retention-changes', 'delete', 'claim-deleted'] },
  ],
  [
    'a majority that never forms',
    web('', MAJORITY),
    { ...QUICK, scenarios: ['bootstrap', 'restart-all', 'drain-each-node'] },
  ],
  ['stale caches', web(), { ...QUICK, scenarios: ['stale-caches'], guarantees: ['order/create'] }],
  ['stale caches, one replica', web(DELETES), { ...QUICK, scenarios: ['stale-caches'], guarantees: ['storage/kept'] }],
  [
    FEWER,
    web('', { replicas: 9 }),
    { maxStates: 2000, scenarios: ['bad-roll-then-fix'], guarantees: ['rollout/recovers'] },
  ],
])('the token of each explored counterexample reproduces it: %s', (name, text, options) => {
  const cells = refuted(text, options).filter(({ exploration }) => exploration !== undefined);
  expect(cells.some(({ counterexample }) => readToken(counterexample!.token!).replicas > 0)).toBe(name === FEWER);
  expect(cells.length).toBeGreaterThan(0);
  for (const { guarantee, scenario, counterexample } of cells) {
    const { kubernetes } = options;
    const replayed = replayToken(read(text), {
      token: counterexample!.token!,
      ...(kubernetes === undefined ? {} : { kubernetes }),
    });
    expect([guarantee, scenario, replayed.gone, replayed.sameProblem]).toEqual([guarantee, scenario, undefined, true]);
    expect(replayed.counterexample).toEqual(counterexample);
    expect(versionedJson(replayed.counterexample!.timeline)).toBe(versionedJson(counterexample!.timeline));
    expect(replayed.guarantee).toBe(guarantee);
  }
});

test('a counterexample for every replica count has a token', () => {
  const text = web('podManagementPolicy: Parallel\n  minReadySeconds: 5');
  const cells = refuted(text, { kubernetes: '1.33', scenarios: [], guarantees: ['order/update'] });
  expect(cells.map(({ scenario }) => scenario)).toEqual([EVERY_COUNT]);
  const [{ counterexample }] = cells;
  expect(readToken(counterexample!.token!)).toMatchObject({
    scenario: EVERY_COUNT,
    guarantee: 'order/update',
    faults: 0,
  });
  expect(replayToken(read(text), { token: counterexample!.token!, kubernetes: '1.33' }).counterexample).toEqual(
    counterexample,
  );
  expect(replayToken(read(text), { token: counterexample!.token!, kubernetes: '1.34' })).toMatchObject({
    gone: expect.stringContaining('the run of this token'),
  });
});

test('findings of static rules have no token', () => {
  const cells = refuted(web('', { serviceName: 'nobody' }), { scenarios: [] });
  expect(cells.map(({ guarantee, counterexample }) => [guarantee, counterexample?.token])).toEqual([
    ['network/governing-service', undefined],
  ]);
  const refused = refuted(web('', { pod: 'hostNetwork: 1' }), { scenarios: [], kubernetes: '1.30' });
  expect(refused.map(({ counterexample }) => counterexample?.token).filter((token) => token !== undefined)).toEqual([]);
});

describe('a token whose run is no longer a counterexample', () => {
  const token = tokenIn(web(DELETES), 'rescale-during-termination', 'storage/kept');
  const goneOf = (text: string, of = token) => replayToken(read(text), { token: of });

  test('names the first step that is not possible, with the steps before it', () => {
    const { gone, timeline, counterexample, sameProblem, ...request } = goneOf(web());
    expect(request).toEqual({
      guarantee: 'storage/kept',
      scenario: 'rescale-during-termination',
      faults: 0,
      namespace: 'default',
      set: 'web',
    });
    expect(gone).toBe(
      'the run of this token is no longer possible: step 4, garbage-collector: delete www-web-2: the owner is gone, cannot be taken',
    );
    expect(timeline!.steps.map(({ actor }) => actor)).toEqual(['user', 'statefulset-controller', 'kubelet', 'user']);
    expect([counterexample, sameProblem]).toEqual([undefined, false]);
  });

  test('names the guarantee that a possible run no longer breaks', () => {
    const stuck = tokenIn(web('', MAJORITY), 'bootstrap', 'boot/completes');
    const { gone, timeline } = goneOf(web(), stuck);
    expect(gone).toBe('the run of this token is still possible, but it no longer breaks boot/completes');
    expect(timeline!.steps).toHaveLength(readToken(stuck).labels.length);
  });

  test('names the guarantee if the run breaks no rule on its way', () => {
    const run = { ...ANY, scenario: 'pod-deleted', guarantee: 'order/create', labels: [] };
    expect(goneOf(web(), tokenOf(run)).gone).toBe(
      'the run of this token is still possible, but it no longer breaks order/create',
    );
  });

  test('names the reason if the guarantee or the scenario does not apply to the set', () => {
    expect(goneOf(web('', { claims: false }))).toMatchObject({ scenario: 'rescale-during-termination', set: 'web' });
    expect(goneOf(web('', { claims: false })).gone).toBe(
      'the run of this token breaks nothing here: storage/kept is not promised to this StatefulSet: there are no volumeClaimTemplates',
    );
    expect(goneOf(web(DELETES, { replicas: 0 })).gone).toBe(
      'the run of this token is no longer possible: the scenario rescale-during-termination does not apply to this StatefulSet: replicas is 0',
    );
  });

  test('reports that the set no longer has the start of the run', () => {
    expect(goneOf(web(DELETES), tokenOf({ ...readToken(token), start: 5 })).gone).toBe(
      'the run of this token is no longer possible: the StatefulSet does not start where it starts',
    );
  });
});

test('if several sets have the same name, the token selects the set that it was made for', () => {
  const token = tokenIn(web(DELETES), 'rescale-during-termination', 'storage/kept');
  const inside = (namespace: string, spec: string): string =>
    web(spec).replaceAll('metadata: {name: ', `metadata: {namespace: ${namespace}, name: `);
  const replayed = (...sets: string[]) => replayToken(read(sets.join('---')), { token, set: 'web' });
  expect(replayed(inside('a', ''), inside('b', DELETES))).toMatchObject({ namespace: 'b', sameProblem: true });
  // If no set has the run any more, the first is reported. If a changed set still has it, the user has to name the namespace.
  expect(replayed(inside('a', ''), inside('b', ''))).toMatchObject({
    namespace: 'a',
    sameProblem: false,
    gone: expect.any(String),
  });
  expect(() => replayed(inside('a', ''), inside('b', `${DELETES}\n  minReadySeconds: 5`))).toThrow(/a\/web.*b\/web/);
});

test('a run that is still possible after a change of the manifest gets a new token', () => {
  const token = tokenIn(web(DELETES), 'rescale-during-termination', 'storage/kept');
  const changed = read(web(`${DELETES}\n  minReadySeconds: 5`));
  const { counterexample, sameProblem, gone } = replayToken(changed, { token });
  expect([sameProblem, gone]).toEqual([false, undefined]);
  expect(counterexample!.token).not.toBe(token);
  expect(readToken(counterexample!.token!)).toEqual({
    ...readToken(token),
    digest: readToken(counterexample!.token!).digest,
  });
  expect(replayToken(changed, { token: counterexample!.token! }).sameProblem).toBe(true);
  // Names are not part of the problem.
  expect(replayToken(read(web(DELETES, { name: 'cache' })), { token }).sameProblem).toBe(true);
});

test.each<[string, () => unknown, string]>([
  ['a malformed token', () => replayToken(read(web()), { token: 'x' }), 'a token of this version begins with 1'],
  [
    'an unknown set',
    () => replayToken(read(web()), { token: tokenOf(ANY), set: 'db' }),
    'unknown StatefulSet db; known are default/web',
  ],
  [
    'a StatefulSet that the API server rejects',
    () => replayToken(read(web('minReadySeconds: -1')), { token: tokenOf(ANY) }),
    'Kubernetes 1.34.4 rejects it',
  ],
  [
    'more replicas than the model holds',
    () =>
      replayToken(read(web('', { replicas: 200, annotations: 'cdk8s-stateful/readiness: predecessor' })), {
        token: tokenOf(ANY),
      }),
    '200 replicas are more than the 62 that the model holds',
  ],
])('a request error names the mistake: %s', (_, attempt, message) => {
  expect(attempt).toThrow(RequestError);
  expect(attempt).toThrow(message);
});

const ANY: PinnedRun = {
  scenario: 'bootstrap',
  guarantee: 'boot/completes',
  faults: 1,
  replicas: 0,
  start: 0,
  asleep: false,
  digest: 0,
  labels: [],
};

describe('an impossible step is described by its intended effect', () => {
  const gone = (actor: number, object: number, choice: number, options = {}): string =>
    replayToken(read(web()), {
      token: tokenOf({ ...ANY, guarantee: 'order/create', labels: [label(actor, object, choice)] }),
      ...options,
    }).gone!;

  test.each([
    ['statefulset-controller: a sync that changes something', l.CONTROLLER, 0, 9],
    ['fault: a sync that is interrupted', l.FAULT_INTERRUPTED, 0, 9],
    ['fault: a sync of which a write is refused', l.FAULT_REFUSED, 0, 9],
    ['user: an edit that the scenario does not have', l.USER, 0, 0],
    ['scheduler: assign web-1 to node-1', l.SCHEDULER, 1, 2],
    ['kubelet: web-1 is ready', l.KUBELET_READY, 1, 0],
    ['an unknown actor: a step that this version does not know', 31, 0, 0],
  ])('%s', (words, actor, object, choice) => {
    expect(gone(actor, object, choice)).toBe(
      `the run of this token is no longer possible: step 0, ${words}, cannot be taken`,
    );
  });

  test('an edit that comes too early, by its command', () => {
    const run = { ...ANY, scenario: 'rollback', guarantee: 'order/create', labels: [label(l.USER, 1, 0)] };
    expect(replayToken(read(web()), { token: tokenOf(run) }).gone).toMatch(
      /step 0, user: (?!an edit that).*nginx.*, cannot be taken$/,
    );
  });

  test('a node, by its name or else its number', () => {
    const cluster = profile('nodes: [{name: blue}, {name: green}]');
    expect([gone(l.NODE_RETURNED, 1, 0, cluster), gone(l.NODE_RETURNED, 7, 0, cluster)]).toEqual([
      expect.stringContaining('node: green answers again'),
      expect.stringContaining('node: node 7 answers again'),
    ]);
  });
});

test('every well-formed token gets an answer', () => {
  const next = randomFrom(5);
  const inputs = [web(), web('podManagementPolicy: Parallel', MAJORITY), web(DELETES, { replicas: 1 })].map((text) =>
    read(text),
  );
  const outcomes = new Set<string>();
  for (let round = 0; round < 300; round++) {
    const labels = Array.from({ length: next(8) }, () =>
      label(next(32), next(3) === 0 ? next(256) : next(4), next(4) === 0 ? next(0x10000) : next(4)),
    );
    const run = {
      ...ANY,
      labels,
      scenario: TOKEN_SCENARIOS[next(TOKEN_SCENARIOS.length)],
      guarantee: GUARANTEES[next(GUARANTEES.length)].id,
      faults: next(20) === 0 ? 2 ** 28 - 2 : next(3) - 1,
      replicas: next(5) === 0 ? next(2 ** 20) : 0,
      start: next(5) === 0 ? next(2 ** 20) : 0,
    };
    const { gone = 'stands', sameProblem } = replayToken(inputs[next(inputs.length)], { token: tokenOf(run) });
    expect([sameProblem, typeof gone]).toEqual([false, 'string']);
    expect(gone).not.toMatch(/undefined|NaN/);
    outcomes.add(gone.replace(/:.*/, ''));
  }
  expect(outcomes.size).toBeGreaterThan(2);
});

test('a token can name every explored guarantee', () => {
  expect(
    RULES.filter(({ id }) => GUARANTEES.some((guarantee) => guarantee.id === id)).map(
      ({ id }) => readToken(tokenOf({ ...ANY, guarantee: id })).guarantee,
    ),
  ).toEqual(GUARANTEES.map(({ id }) => id));
});
