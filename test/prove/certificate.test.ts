import type * as Loops from './loops';
import { read, subjectIn, web } from './manifests';
import { programWith } from '../../conformance/mutants/program';
import type { Problem } from '../../src/cluster/problem';
import { type Proved, certificateOf, digestsOf, fieldsOf } from '../../src/prove/certificate';
import { numbers } from '../../src/prove/certificate/numbers';
import { SCENARIOS, problemOf } from '../../src/prove/question/scenarios';
import type { Answer } from '../../src/prove/verdict/decision';
import { verify } from '../../src/verify';
import { readCertificate } from '../../src/verify/certificate';
import { ORDINARY } from '../cluster/problems';
import { certify, sha256 } from '../verify/certify';

/** Goal: a certificate describes the manifests correctly. test/verify tests the checker of its proofs and runs. */

const secret = '---\napiVersion: v1\nkind: Secret\nmetadata: {name: password}\nstringData: {password: hunter2}\n';
const autoscaler = `---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec: {scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: web}, minReplicas: 2, maxReplicas: 5}
`;

describe('digests of objects', () => {
  const digests = (text: string) => digestsOf(read(text).manifests, sha256);
  const budget = (spec: string) =>
    `apiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: b}\nspec: ${spec}\n`;

  test('cover the kinds that proofs read, sorted by kind and name, without Secrets', () => {
    const [service, ...sets] = [
      ...web('', { name: 'b' }).split('---'),
      ...['a', 'c'].map((name) => web('', { name }).split('---')[1]),
    ];
    const objects = digests([service, ...sets].join('---') + secret);
    expect(objects.map(({ kind, namespace, name }) => `${kind} ${namespace}/${name}`)).toEqual([
      'Service default/nginx',
      'StatefulSet default/a',
      'StatefulSet default/b',
      'StatefulSet default/c',
    ]);
    for (const each of objects) expect(each.sha256).toMatch(/^[0-9a-f]{64}$/);
  });

  test('ignore the order of fields, and depend on every value and on the order of lists', () => {
    const expected = digests(
      budget(
        '{minAvailable: 1, selector: {matchExpressions: [{key: a, operator: Exists}, {key: b, operator: Exists}]}}',
      ),
    );
    expect(
      digests(
        budget(
          '{selector: {matchExpressions: [{operator: Exists, key: a}, {operator: Exists, key: b}]}, minAvailable: 1}',
        ),
      ),
    ).toEqual(expected);
    for (const other of [
      '{minAvailable: 2, selector: {matchExpressions: [{key: a, operator: Exists}, {key: b, operator: Exists}]}}',
      '{minAvailable: 1, selector: {matchExpressions: [{key: b, operator: Exists}, {key: a, operator: Exists}]}}',
      '{minAvailable: 1, selector: {matchExpressions: [{key: a, operator: Exists}]}}',
      '{minAvailable: 1, selector: null}',
    ])
      expect(digests(budget(other))).not.toEqual(expected);
  });
});

describe('the fields of a set in a certificate', () => {
  test('are copied from the manifest and its autoscaler', () => {
    const subject = subjectIn(
      web(
        `podManagementPolicy: Parallel
  minReadySeconds: 5
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 2, maxUnavailable: 30%}}
  persistentVolumeClaimRetentionPolicy: {whenScaled: Delete, whenDeleted: Retain}`,
        { pod: 'terminationGracePeriodSeconds: 60' },
      ) + autoscaler,
      { kubernetes: '1.35', featureGates: { MaxUnavailableStatefulSet: true } },
    );
    expect(fieldsOf(subject)).toEqual({
      replicas: 3,
      claimTemplates: 1,
      podManagementPolicy: 'Parallel',
      updateStrategy: 'RollingUpdate',
      partition: 2,
      maxUnavailable: '30%',
      minReadySeconds: 5,
      whenScaled: 'Delete',
      whenDeleted: 'Retain',
      terminationGracePeriodSeconds: 60,
      minReplicas: 2,
      maxReplicas: 5,
    });
  });

  test('are the defaults of the API server if the manifest omits them', () => {
    expect(fieldsOf(subjectIn(web('', { claims: false })))).toEqual({
      replicas: 3,
      claimTemplates: 0,
      podManagementPolicy: 'OrderedReady',
      updateStrategy: 'RollingUpdate',
      partition: 0,
      maxUnavailable: null,
      minReadySeconds: 0,
      whenScaled: 'Retain',
      whenDeleted: 'Retain',
      terminationGracePeriodSeconds: 30,
      minReplicas: null,
      maxReplicas: null,
    });
    expect(fieldsOf(subjectIn(web('updateStrategy: {type: OnDelete}')))).toMatchObject({
      updateStrategy: 'OnDelete',
      partition: null,
      maxUnavailable: null,
    });
    const withoutPolicy = { kubernetes: '1.30', featureGates: { StatefulSetAutoDeletePVC: false } };
    expect(fieldsOf(subjectIn(web(), withoutPolicy))).toMatchObject({ whenScaled: null, whenDeleted: null });
  });
});

test('numbers are written as variable-length integers, seven bits a byte, lowest first, and the buffer grows', () => {
  const { write, bytes } = numbers();
  [0, 127, 128, 300, -1].forEach(write);
  const written = [0, 0x7f, 0x80, 1, 0xac, 2, 0xff, 0xff, 0xff, 0xff, 0x0f];
  expect([...bytes()]).toEqual(written);
  for (let i = 0; i < 1000; i++) write(-1);
  expect(bytes()).toHaveLength(written.length + 5000);
  expect(new Set(bytes().slice(written.length))).toEqual(new Set([0xff, 0x0f]));
});

describe('a certificate', () => {
  const manifest = web('', { replicas: 1 });
  const [subject, other] = [subjectIn(manifest), subjectIn(manifest)];
  const report = { tool: { name: 'cdk8s-stateful', version: '0' }, kubernetes: '1.34.4', featureGates: {} } as const;
  const proved = (scenario: string): Answer => ({
    guarantee: 'rollout/converges',
    scenario,
    verdict: 'PROVED',
    problem: problemOf(
      subject,
      SCENARIOS.find(({ name }) => name === scenario)!,
      0,
    ),
  });
  const certificate = (answers: Proved['answers'], maxStates?: number) =>
    readCertificate(
      certificateOf({ report, answers, manifests: read(manifest).manifests, faults: 0 }, sha256, maxStates),
    );
  const [deleted, rolled] = ['pod-deleted', 'roll-image'].map(proved);

  test('writes the proof of a problem once, even if several claims refer to it', () => {
    const { sets, problems, proofs, claims } = certificate([
      { subject, answer: rolled },
      { subject, answer: deleted },
      { subject: other, answer: rolled },
    ]);
    expect([sets.length, problems, proofs.map(({ problem }) => problem)]).toEqual([
      2,
      [rolled.problem, deleted.problem],
      [0, 1],
    ]);
    expect(claims.map(({ set, scenario, proof }) => [set, scenario, proof])).toEqual([
      [0, 'roll-image', 0],
      [0, 'pod-deleted', 1],
      [1, 'roll-image', 0],
    ]);
  });

  test('passes the checker', () => {
    const input = read(web('persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}', { replicas: 3 }));
    const asked = {
      scenarios: ['bootstrap', 'bad-roll-then-fix', 'retention-changes'],
      guarantees: ['boot/completes', 'rollout/recovers', 'storage/kept'],
      faults: 0,
    };
    const { claims, otherwise } = verify(certify(input, asked), sha256, input.manifests);
    expect(otherwise).toEqual([]);
    expect(new Set(claims.map(({ verdict }) => verdict))).toEqual(new Set(['PROVED', 'REFUTED']));
    expect(claims.filter(({ found }) => found !== 'verified')).toEqual([]);
  });

  test('omits answers that are neither proved nor refuted', () => {
    const open = { ...rolled, verdict: 'BOUNDED' } as const;
    expect(certificate([{ subject, answer: open }])).toMatchObject({
      sets: [],
      problems: [],
      proofs: [],
      runs: [],
      claims: [],
    });
  });

  test('limits the number of states of all problems together', () => {
    const answers = [deleted, rolled].map((answer) => ({ subject, answer }));
    const states = certificate(answers).proofs.reduce((sum, proof) => sum + proof.states, 0);
    expect(certificate(answers, states).proofs).toHaveLength(2);
    for (const fewer of [states - 1, 5])
      expect(() => certificate(answers, fewer)).toThrow(
        `the proofs of this run have more than ${fewer} states, and no certificate is larger`,
      );
  });
});

describe('certificates of models with cycles, which the sound model does not have', () => {
  const TWO: Problem = { ...ORDINARY, slots: 2, replicas: 2, peers: 2, leftovers: false };
  const loopsWith = (rule: string, file: string, right: string, wrong: string): typeof Loops =>
    programWith('test/prove/loops.ts', { rule, file, right, wrong });
  /** Readiness probes that fail after they have succeeded. The failure is a step of this actor. */
  const flapping = (when: string, actor: string): typeof Loops => {
    const failing = (condition: string, by: string) =>
      `${condition}) { begin(); put(f.ready(i), 0); put(f.available(i), 0); wake(); end(label(${by}, i, 0));`;
    const right = failing(
      'problem.readiness === READY_MAJORITY && get(f.ready(i)) === 1 && !canBeReady(i, true)',
      'KUBELET_UNREADY',
    );
    return loopsWith(`${actor} ${when}`, 'src/cluster/kubelet.ts', right, failing(when, actor));
  };
  const always = flapping('get(f.ready(i)) === 1', 'KUBELET_READY');
  const again = [
    'revisionAt(i) !== found.update && get(f.viewDeleting(p)) === 0',
    'get(f.viewDeleting(p)) === 0',
  ] as const;

  test.each([
    ['two probes that succeed and fail in turn', flapping('get(f.ready(i)) === 1', 'KUBELET_UNREADY'), 4],
    ['two probes that change state for ever', always, 4],
    ['a pod that is replaced for ever', loopsWith('replaces all', 'src/cluster/statefulset.ts', ...again), 6],
  ])('prove a run without end by a cycle in which no actor is kept waiting: %s', (_, { loopsOf }, steps) => {
    const loop = { steps, written: [steps, 0], isRun: true, returnsToStart: true, waiting: [] };
    expect(loopsOf(TWO)).toEqual([loop, loop]);
  });

  test('prove that all runs can end well if each cycle can be left', () => {
    const flappingUntilOtherReady = flapping(
      'i === 0 && get(f.ready(i)) === 1 && get(f.ready(1)) === 0',
      'KUBELET_READY',
    );
    const created = { ...TWO, settled: false, parallel: true };
    expect(flappingUntilOtherReady.flawsIn(created)).toEqual({ hasCycle: true, flaws: [] });
    expect(always.flawsIn(created)).toBeUndefined();
    // The controller creates the other pod only in a moment in which this one is ready, so it may never do so.
    expect(flappingUntilOtherReady.flawsIn({ ...created, parallel: false })).toBeUndefined();
  });
});
