import { readFileSync } from 'fs';
import { join } from 'path';
import { certify, sha256, written } from './certify';
import { EDIT } from '../../src/cluster/fields';
import { modelOf } from '../../src/cluster/model';
import type { Problem } from '../../src/cluster/problem';
import { fieldOf } from '../../src/cluster/row';
import { GUARANTEES } from '../../src/prove';
import { certificateOf } from '../../src/prove/certificate';
import { SCENARIOS, problemOf } from '../../src/prove/question/scenarios';
import { explore } from '../../src/prove/search/explore';
import { type Run, runTo } from '../../src/prove/search/run';
import type { Answer } from '../../src/prove/verdict/decision';
import { type Verification, verify } from '../../src/verify';
import { type Certificate, readCertificate } from '../../src/verify/certificate';
import { stepsFrom } from '../../src/verify/steps';
import { sampled } from '../breadth';
import { APART, read, subjectIn, web } from '../prove/manifests';

/** Goal: the checker, which is independent of the prover, verifies correct certificates and finds every forgery. */

const MANIFEST = web('persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}', { replicas: 2 });
const INPUT = read(MANIFEST);
const OPTIONS = {
  scenarios: ['bootstrap', 'rescale-during-termination', 'bad-roll-then-fix'],
  guarantees: ['storage/kept', 'boot/completes', 'rollout/recovers'],
};
/** Without the guarantees of the window of two ordinals, which is large and has a test of its own. */
const SMALL = GUARANTEES.map(({ id }) => id).filter((id) => !id.startsWith('order/') && id !== 'availability/quorum');
/** All answers claimed as PROVED. Without faults, the problem of a refutation equals that of its scenario. */
const PROVED = certify(INPUT, { ...OPTIONS, faults: 0 }, ({ run: _, ...answer }) => ({ ...answer, verdict: 'PROVED' }));
const CONTENT = certify(INPUT, OPTIONS);
const GENUINE = readCertificate(CONTENT);

const check = (certificate: Certificate): Verification => verify(written(certificate), sha256, INPUT.manifests);
const objections = ({ claims }: Verification): string[] => [
  ...new Set(claims.filter(({ found }) => found !== 'verified').map(({ found, why }) => `${found}: ${why}`)),
];
const claimOf = (guarantee: string, verdict = 'PROVED') =>
  GENUINE.claims.findIndex((claim) => claim.guarantee === guarantee && claim.verdict === verdict);

/** The certificate with one element of one list changed. */
const changed = <Key extends 'claims' | 'states' | 'proofs' | 'behaviours' | 'runs' | 'problems' | 'sets'>(
  certificate: Certificate,
  key: Key,
  index: number,
  change: (element: Certificate[Key][number]) => object,
): Certificate => ({
  ...certificate,
  [key]: certificate[key].map((element, at) => (at === index ? { ...element, ...change(element) } : element)),
});

describe('a certificate', () => {
  test('of a set in which only the first pod votes is verified', () => {
    const annotations = 'cdk8s-stateful/quorum: majority-of-first-1, cdk8s-stateful/readiness: majority';
    const pair = web('podManagementPolicy: Parallel', { replicas: 2, annotations });
    const found = verify(
      certify(read(pair), { scenarios: ['scale-down', 'retention-changes'], guarantees: ['storage/kept'] }),
      sha256,
    );
    expect(found.certificate.problems.map(({ voters }) => voters)).toContain(1);
    expect(objections(found)).toEqual([]);
  });

  test('of the last standby is verified, where it stays and where it goes', () => {
    const annotations = 'cdk8s-stateful/readiness: peers-of-last-run';
    const service = 'clusterIP: None, publishNotReadyAddresses: true';
    const input = read(web('podManagementPolicy: Parallel', { annotations, service }));
    const claims = [0, 1].flatMap((faults) => {
      const options = { faults, scenarios: ['roll-image'], guarantees: ['availability/standby'] };
      return verify(certify(input, options), sha256).claims;
    });
    expect(claims.map(({ verdict, found }) => `${verdict} ${found}`)).toEqual(['PROVED verified', 'REFUTED verified']);
  });

  test('is verified', () => {
    const found = verify(CONTENT, sha256, INPUT.manifests);
    expect(objections(found)).toEqual([]);
    expect(found.otherwise).toEqual([]);
    expect(found.exitCode).toBe(0);
    expect(found.claims.map(({ guarantee, scenario, verdict }) => `${verdict} ${guarantee} ${scenario}`)).toEqual([
      'PROVED storage/kept bootstrap',
      'PROVED boot/completes bootstrap',
      'PROVED storage/kept bad-roll-then-fix',
      'REFUTED storage/kept every replica count',
      'REFUTED storage/kept rescale-during-termination',
      'REFUTED rollout/recovers bad-roll-then-fix',
    ]);
  });

  test('has the same bytes for the same run', () => {
    expect(sha256(certify(INPUT, OPTIONS))).toBe(sha256(CONTENT));
    expect(sha256(certify(read(MANIFEST, 'another/path.yaml'), OPTIONS))).toBe(sha256(CONTENT));
  });

  test.each(sampled(2, ['quorum-ordered', 'rescale-deletes', 'bad-image-ordered', 'no-governing-service']))(
    'for examples/refuted/%s is verified',
    (name) => {
      const input = read(readFileSync(join(__dirname, '../../examples/refuted', name, 'broken.yaml'), 'utf8'));
      const found = verify(certify(input, { guarantees: SMALL }), sha256, input.manifests);
      expect(objections(found)).toEqual([]);
      expect(found.exitCode).toBe(0);
      expect(found.claims.length).toBeGreaterThan(30);
    },
  );
});

describe('a certificate for seven replicas, which are proved with fewer, is verified', () => {
  const budget =
    '---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: b}\nspec: {maxUnavailable: 1, selector: {matchLabels: {app: nginx}}}\n';
  test.each(
    sampled(2, [
      ['readiness: self', APART, ['placement']],
      ['readiness: majority', '', ['rollback', 'drain-each-node']],
      ['readiness: self', '', ['drain-each-node', 'claim-deleted']],
      ['readiness: ordinal-0', '', ['bootstrap', 'restart-all', 'rollback', 'claim-deleted', 'drain-each-node']],
    ]),
  )('%s %s', (annotation, pod, scenarios) => {
    const input = read(
      web('', {
        replicas: 7,
        pod,
        annotations: `cdk8s-stateful/${annotation}`,
        service: 'clusterIP: None, publishNotReadyAddresses: true',
      }) + budget,
    );
    const found = verify(certify(input, { scenarios, guarantees: SMALL, faults: 0 }), sha256, input.manifests);
    expect(objections(found)).toEqual([]);
    expect(new Set(found.claims.map(({ scenario }) => scenario))).toEqual(
      new Set([...scenarios, 'every replica count']),
    );
  });
});

test('a certificate for an OnDelete set is verified, also for every replica count', () => {
  const input = read(web('updateStrategy: {type: OnDelete}', { replicas: 2, claims: false }));
  const found = verify(
    certify(input, {
      scenarios: ['bootstrap', 'on-delete'],
      guarantees: ['order/create', 'order/terminate', 'order/update'],
    }),
    sha256,
    input.manifests,
  );
  expect(objections(found)).toEqual([]);
  expect(found.exitCode).toBe(0);
  expect(
    found.claims
      .filter(({ scenario }) => scenario === 'every replica count')
      .map(({ verdict, guarantee }) => `${verdict} ${guarantee}`),
  ).toEqual(['PROVED order/create', 'PROVED order/terminate', 'PROVED order/update']);
});

describe('a refutation with fewer replicas than the set has', () => {
  const OWN = 5;
  /** Certifies with a state limit that allows only fewer replicas to be explored completely. */
  const certified = (
    scenario: string,
    { replicas = OWN, spec = 'podManagementPolicy: Parallel', maxStates = 2000 } = {},
  ) => {
    const input = read(web(spec, { replicas }));
    const content = certify(input, { scenarios: [scenario], guarantees: ['rollout/converges'], maxStates });
    const certificate = readCertificate(content);
    const at = certificate.claims.findIndex(
      ({ verdict, scenario: name }) => verdict === 'REFUTED' && name === scenario,
    );
    return { certificate, at, found: verify(content, sha256, input.manifests) };
  };
  const withFields = (certificate: Certificate, fields: Partial<Certificate['sets'][number]['fields']>): Certificate =>
    changed(certificate, 'sets', 0, (set) => ({ fields: { ...set.fields, ...fields } }));
  const resultOf = (certificate: Certificate, at: number): string => {
    const { found, why } = verify(written(certificate), sha256).claims[at];
    return `${found}: ${why}`;
  };
  const partition = (at: number): string => `updateStrategy: {rollingUpdate: {partition: ${at}}}`;

  test.each([
    ['claim-deleted', {}],
    ['claim-deleted', { spec: partition(2) }],
    ['claim-deleted', { spec: partition(9) }],
    [
      'delete-and-recreate',
      {
        spec: `${partition(9)}\n  persistentVolumeClaimRetentionPolicy: {whenScaled: Delete, whenDeleted: Delete}`,
        maxStates: 400,
      },
    ],
  ])('is verified, and the result names its replicas: %s, %j', (scenario, how) => {
    const { certificate, at, found } = certified(scenario, how);
    expect(objections(found)).toEqual([]);
    expect(found.exitCode).toBe(0);
    const { replicas } = certificate.problems[certificate.runs[found.claims[at].run!].problem];
    expect(replicas).toBeLessThan(OWN);
    expect(found.claims[at].replicas).toBe(replicas);
  });

  test('has no replicas in the result if the run has all replicas of the set', () => {
    const { at, found } = certified('claim-deleted', { replicas: 1 });
    expect(found.claims[at]).toMatchObject({ found: 'verified' });
    expect(found.claims[at]).not.toHaveProperty('replicas');
  });

  test('is wrong for a set with even fewer replicas or other fields', () => {
    const { certificate, at } = certified('claim-deleted');
    expect(resultOf(certificate, at)).toBe('verified: undefined');
    expect(resultOf(withFields(certificate, { replicas: 0 }), at)).toBe(
      'wrong: its problem is not the problem of the manifest in this scenario: slots, replicas, peers',
    );
    expect(resultOf(withFields(certificate, { podManagementPolicy: 'OrderedReady' }), at)).toBe(
      'wrong: its problem is not the problem of the manifest in this scenario: parallel',
    );
  });

  test('is wrong if the number of peers differs from the replicas', () => {
    const { certificate, at } = certified('claim-deleted');
    const { problem } = certificate.runs[certificate.claims[at].run!];
    expect(
      resultOf(
        changed(certificate, 'problems', problem, ({ peers }) => ({ peers: peers + 1 })),
        at,
      ),
    ).toBe('wrong: its problem is not the problem of the manifest in this scenario: peers');
  });
});

describe('the checker finds', () => {
  const proof = GENUINE.claims[claimOf('boot/completes')].proof!;
  const { states: count } = GENUINE.proofs[proof];
  const words = GENUINE.states[proof].rows.length / count;
  const without = (values: Int32Array, index: number, size: number): Int32Array =>
    values.filter((_, at) => Math.trunc(at / size) !== index);
  const withoutState = (index: number): Certificate =>
    changed(
      changed(GENUINE, 'proofs', proof, () => ({ states: count - 1 })),
      'states',
      proof,
      ({ rows, ranks, helpers }) => ({
        rows: without(rows, index, words),
        ranks: without(ranks!, index, 1),
        helpers: without(helpers!, index, 1),
      }),
    );

  test('a missing state', () => {
    for (const index of [0, 1, Math.floor(count / 2), count - 1]) {
      expect(objections(check(withoutState(index)))).toEqual([
        expect.stringMatching(
          /^wrong: (a step from state \d+ leads to a state that is missing|a state that the problem starts from is missing)$/,
        ),
      ]);
    }
  });

  test('an additional state', () => {
    const { rows, ranks, helpers } = GENUINE.states[proof];
    const added = changed(
      changed(GENUINE, 'proofs', proof, () => ({ states: count + 1 })),
      'states',
      proof,
      () => ({
        rows: Int32Array.from([
          ...rows,
          ...rows.subarray(-words).map((word, k) => (k === words - 1 ? word + 1 : word)),
        ]),
        ranks: Int32Array.from([...ranks!, 0]),
        helpers: Int32Array.from([...helpers!, 0]),
      }),
    );
    expect(objections(check(added))).toEqual(['wrong: 1 of its states cannot be reached']);
  });

  test('a duplicate state', () => {
    const twice = changed(GENUINE, 'states', proof, ({ rows }) => ({
      rows: Int32Array.from([...rows.subarray(0, words), ...rows.subarray(0, words), ...rows.subarray(2 * words)]),
    }));
    expect(objections(check(twice))).toEqual(['wrong: state 1 is not above the one before it']);
  });

  test('a violated guarantee that is claimed as PROVED, with all states of its problem', () => {
    const found = verify(PROVED, sha256);
    expect(
      found.claims
        .filter(({ guarantee, scenario }) => guarantee === 'storage/kept' && scenario === 'rescale-during-termination')
        .map(({ why }) => why),
    ).toEqual(['a step breaks it']);
    expect(found.exitCode).toBe(1);
  });

  test('a stuck end that is claimed as PROVED: not verified without ranks, and wrong with ranks', () => {
    const forged = readCertificate(PROVED);
    const recovers = forged.claims.find(({ guarantee }) => guarantee === 'rollout/recovers')!.proof!;
    const resultsOf = (certificate: Certificate): string[] =>
      check(certificate)
        .claims.filter(({ guarantee }) => guarantee === 'rollout/recovers')
        .map(({ found, why }) => `${found}: ${why}`);
    expect(resultsOf(forged)).toEqual(['not verified: it does not show that runs come to a good end']);
    const states = forged.proofs[recovers].states;
    const ranked = (helper: number): Certificate =>
      changed(
        changed(forged, 'proofs', recovers, () => ({ progress: true })),
        'states',
        recovers,
        () => ({
          ranks: new Int32Array(states),
          helpers: new Int32Array(states).fill(helper),
        }),
      );
    expect(resultsOf(ranked(0))).toEqual([
      expect.stringMatching(/^wrong: state \d+ is not a good end, and has no helper$/),
    ]);
    // Helper 2 is the controller.
    expect(resultsOf(ranked(2))).toEqual([
      expect.stringMatching(
        /^wrong: (a step from state \d+ leads to a state whose rank is too high|the helper of state \d+ cannot act there)$/,
      ),
    ]);
  });

  test('a changed rank or helper', () => {
    const { ranks, helpers } = GENUINE.states[proof];
    const highest = ranks!.indexOf(Math.max(...ranks!));
    const lowered = changed(GENUINE, 'states', proof, () => ({
      ranks: ranks!.map((rank, state) => (state === highest ? 0 : rank)),
    }));
    expect(objections(check(lowered))).toEqual([
      expect.stringMatching(/^wrong: a step from state \d+ leads to a state whose rank is too high$/),
    ]);
    const helped = changed(GENUINE, 'states', proof, () => ({
      helpers: helpers!.map((helper, state) => (state === highest ? 0 : helper)),
    }));
    expect(objections(check(helped))).toEqual([
      expect.stringMatching(/^wrong: state \d+ is not a good end, and has no helper$/),
    ]);
    const unable = changed(GENUINE, 'states', proof, () => ({
      helpers: helpers!.map((helper, state) => (state === highest ? 0xff : helper)),
    }));
    expect(objections(check(unable))).toEqual([
      expect.stringMatching(/^wrong: the helper of state \d+ cannot act there$/),
    ]);
  });

  test.each([
    [
      'a missing step',
      (run: Certificate['behaviours'][number]) => ({ steps: run.steps.filter((_, step) => step !== 1) }),
      -1,
    ],
    [
      'a changed label',
      (run) => ({ steps: run.steps.map((step, at) => (at === 1 ? { ...step, label: step.label + 0x100 } : step)) }),
      0,
    ],
    [
      'a changed state',
      (run) => ({
        steps: run.steps.map((step, at) => (at === 1 ? { ...step, row: step.row.map((word) => word + 1) } : step)),
      }),
      0,
    ],
    ['another first state', (run) => ({ first: run.first.map((word) => word + 1) }), 0],
    ['a missing last step', (run) => ({ steps: run.steps.slice(0, -1) }), -1],
  ] as [string, (run: Certificate['behaviours'][number]) => object, number][])('%s in each run', (_, change, more) => {
    for (const number of GENUINE.runs.keys()) {
      const forged = changed(changed(GENUINE, 'behaviours', number, change), 'runs', number, ({ steps }) => ({
        steps: steps + more,
      }));
      const found = check(forged).claims.filter(({ run }) => run === number);
      expect(found.map(({ found: what }) => what)).toEqual(['wrong']);
      expect(found[0].why).toMatch(
        /^the model cannot take its step \d+$|^its (first state is not an initial state of the problem|last step breaks nothing|last state .*)$|^the run can leave its last state$/,
      );
    }
  });

  test('a loop that does not return to its start', () => {
    const { run: number } = GENUINE.claims[claimOf('rollout/recovers', 'REFUTED')];
    const { steps } = GENUINE.behaviours[number!];
    // The loop is the last step of the run: it leaves a state that is not a good end yet, and its actor is the only one that can act there.
    const forged = changed(
      changed(GENUINE, 'behaviours', number!, () => ({ steps: steps.slice(0, -1), loop: steps.slice(-1) })),
      'runs',
      number!,
      () => ({ steps: steps.length - 1, loop: 1 }),
    );
    expect(
      check(forged)
        .claims.filter(({ run }) => run === number)
        .map(({ why }) => why),
    ).toEqual(['the run can leave its last state']);
  });

  test('a run to a good end, or to an end without a promise, that is claimed as REFUTED', () => {
    /** A run to a state without further steps, after this number of edits. */
    const runToEnd = (problem: Problem, edit: number): Run => {
      const search = explore(problem, [], { maxStates: 10_000, keepEdges: true });
      const { states, edgeStart, layout, rows } = search;
      const isOver = (state: number): boolean =>
        edgeStart[state] === edgeStart[state + 1] && fieldOf(layout, rows, state * layout.words, EDIT) === edit;
      return runTo(search, Array.from({ length: states }, (_, state) => state).find(isOver)!);
    };
    const calledRefuted = (scenario: string, guarantee: string, edit: number): Uint8Array =>
      certify(INPUT, { scenarios: [scenario], guarantees: [guarantee], faults: 0 }, (answer) => ({
        ...answer,
        verdict: 'REFUTED',
        run: runToEnd(answer.problem, edit),
      }));
    for (const forged of [
      calledRefuted('bootstrap', 'boot/completes', 0),
      calledRefuted('bad-roll-then-fix', 'rollout/recovers', 1),
    ]) {
      expect(objections(verify(forged, sha256))).toEqual(['wrong: its last state is a good end']);
    }
  });

  test('a loop in a run whose last step should violate the guarantee', () => {
    const { run: number } = GENUINE.claims[claimOf('storage/kept', 'REFUTED')];
    const { problem, loop } = GENUINE.runs[number!];
    const { steps } = GENUINE.behaviours[number!];
    const [next] = stepsFrom(modelOf(GENUINE.problems[problem]), steps.at(-1)!.row);
    const forged = changed(
      changed(GENUINE, 'behaviours', number!, () => ({ loop: [next] })),
      'runs',
      number!,
      () => ({ loop: loop + 1 }),
    );
    expect(
      check(forged)
        .claims.filter(({ run }) => run === number)
        .map(({ why }) => why),
    ).toEqual(['it has no last step']);
  });

  test('a proof for fewer or more replicas than the set has', () => {
    for (const replicas of [1, 3]) {
      const forged = changed(GENUINE, 'sets', 0, ({ fields }) => ({ fields: { ...fields, replicas } }));
      const found = check(forged).claims.filter(
        ({ verdict, scenario }) => verdict === 'PROVED' && scenario !== 'every replica count',
      );
      expect(found.map(({ why }) => why)).toEqual(
        found.map(() => 'its problem is not the problem of the manifest in this scenario: slots, replicas, peers'),
      );
      expect(found.length).toBeGreaterThan(2);
    }
  });

  test('a refutation for more replicas than the set has', () => {
    const refuted = GENUINE.claims.findIndex(
      ({ verdict, scenario }) => verdict === 'REFUTED' && scenario === 'bad-roll-then-fix',
    );
    const of = (replicas: number) =>
      check(changed(GENUINE, 'sets', 0, ({ fields }) => ({ fields: { ...fields, replicas } }))).claims[refuted];
    expect(of(1).why).toBe('its problem is not the problem of the manifest in this scenario: slots, replicas, peers');
    expect(of(0).why).toBe('its problem is not the problem of the manifest in this scenario: slots, replicas, peers');
    expect(of(2)).toMatchObject({ found: 'verified' });
    // The set has three replicas, and the run is that of the same manifest with two.
    expect(of(3)).toMatchObject({ found: 'verified', replicas: 2 });
  });

  test('a claim with a proof and a run', () => {
    const [proved, refuted] = [claimOf('storage/kept'), claimOf('storage/kept', 'REFUTED')];
    expect(objections(check(changed(GENUINE, 'claims', proved, () => ({ run: 0 }))))).toEqual([
      'wrong: the certificate has no evidence that it is PROVED',
    ]);
    expect(objections(check(changed(GENUINE, 'claims', refuted, () => ({ proof: 0 }))))).toEqual([
      'wrong: the certificate has no evidence that it is REFUTED',
    ]);
  });

  test('a problem with fewer faults or edits than its scenario', () => {
    const harmless = certify(INPUT, OPTIONS, (answer) =>
      answer.verdict === 'PROVED' && answer.scenario === 'bootstrap'
        ? { ...answer, problem: { ...answer.problem, faults: 0 } }
        : answer,
    );
    expect(objections(verify(harmless, sha256))).toEqual([
      'wrong: its problem is not the problem of the manifest in this scenario: faults',
    ]);
    const unedited = certify(INPUT, OPTIONS, (answer) =>
      answer.verdict === 'PROVED' && answer.scenario === 'bad-roll-then-fix'
        ? { ...answer, problem: { ...answer.problem, edits: [], templates: 1 } }
        : answer,
    );
    expect(objections(verify(unedited, sha256))).toContain(
      'wrong: its problem is not the problem of the manifest in this scenario: templates, edits',
    );
  });

  test('a different manifest', () => {
    const other = read(MANIFEST.replace('whenScaled: Delete', 'whenScaled: Retain'));
    const found = verify(CONTENT, sha256, other.manifests);
    expect(found.otherwise).toEqual([
      'StatefulSet default/web has changed',
      'whenScaled of StatefulSet default/web is Retain, and the certificate says Delete',
    ]);
    expect(found.exitCode).toBe(1);
    expect(
      objections(check(changed(GENUINE, 'sets', 0, ({ fields }) => ({ fields: { ...fields, whenScaled: 'Retain' } })))),
    ).toEqual(
      expect.arrayContaining([
        expect.stringMatching(
          /^wrong: its problem is not the problem of the manifest in this scenario: whenScaledDelete/,
        ),
      ]),
    );
  });

  test('a missing or additional manifest', () => {
    const service = MANIFEST.slice(0, MANIFEST.indexOf('---'));
    expect(verify(CONTENT, sha256, read(MANIFEST.slice(service.length)).manifests).otherwise).toEqual([
      'Service default/nginx is missing',
    ]);
    expect(
      verify(CONTENT, sha256, read(`${MANIFEST}---${service.replace('nginx', 'other')}`).manifests).otherwise,
    ).toEqual(['Service default/other is not in the certificate']);
  });

  test('a claim that refers to the evidence of another', () => {
    const proved = claimOf('storage/kept');
    expect(objections(check(changed(GENUINE, 'claims', proved, () => ({ scenario: 'roll-image' }))))).toEqual([
      'wrong: its problem is not the problem of the manifest in this scenario: settled, templates, edits',
    ]);
    expect(objections(check(changed(GENUINE, 'claims', proved, () => ({ verdict: 'REFUTED' }))))).toEqual([
      'wrong: the certificate has no evidence that it is REFUTED',
    ]);
    expect(objections(check(changed(GENUINE, 'claims', proved, () => ({ proof: undefined }))))).toEqual([
      'wrong: the certificate has no evidence that it is PROVED',
    ]);
    expect(
      objections(
        check(changed(GENUINE, 'claims', claimOf('storage/kept', 'REFUTED'), () => ({ guarantee: 'order/create' }))),
      ),
    ).toEqual(['wrong: its last step breaks nothing']);
  });

  test('a guarantee that no step exercises', () => {
    const vacuous = certify(
      INPUT,
      { ...OPTIONS, scenarios: ['bootstrap'], guarantees: ['boot/completes'] },
      (answer) => ({ ...answer, guarantee: 'order/terminate' }),
    );
    expect(objections(verify(vacuous, sha256))).toEqual(['wrong: no step tests it']);
  });
});

test('a proof is wrong if the user can never do what its scenario says, because no run reaches the good end', () => {
  const manifest = web('', { claims: false });
  const subject = subjectIn(manifest);
  const report = { tool: { name: 'cdk8s-stateful', version: '0' }, kubernetes: '1.34.4', featureGates: {} } as const;
  const resultsOf = (name: string): string[] => {
    const problem = problemOf(
      subject,
      SCENARIOS.find((scenario) => scenario.name === name)!,
      0,
    );
    const answer: Answer = { guarantee: 'rollout/converges', scenario: name, verdict: 'PROVED', problem };
    return objections(
      verify(
        certificateOf(
          { report, answers: [{ subject, answer }], manifests: read(manifest).manifests, faults: 0 },
          sha256,
        ),
        sha256,
      ),
    );
  };
  expect(resultsOf('pod-deleted')).toEqual([]);
  // There is no claim to delete.
  expect(resultsOf('claim-deleted')).toEqual(['wrong: no run comes to a good end']);
});

test('a claim with an unknown guarantee or scenario is not verified, and the exit code is 3', () => {
  for (const unknown of [{ guarantee: 'order/invented' }, { scenario: 'invented' }]) {
    const found = check(changed(GENUINE, 'claims', claimOf('boot/completes'), () => unknown));
    expect(objections(found)).toEqual([`not verified: this checker does not know the ${Object.keys(unknown)[0]}`]);
    expect(found.exitCode).toBe(3);
  }
  const wrongToo = changed(
    changed(GENUINE, 'claims', claimOf('boot/completes'), () => ({ guarantee: 'order/invented' })),
    'claims',
    claimOf('storage/kept'),
    () => ({ proof: undefined }),
  );
  expect(check(wrongToo).exitCode).toBe(1);
});
