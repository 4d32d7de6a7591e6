import { certify, sha256 } from './certify';
import { programWith } from '../../conformance/mutants/program';
import * as writer from '../../src/prove/certificate';
import { SCENARIOS, problemOf } from '../../src/prove/question/scenarios';
import * as checker from '../../src/verify';
import { readCertificate } from '../../src/verify/certificate';
import { read, subjectIn, web } from '../prove/manifests';
import {
  IMPOSSIBLE_STEP,
  NO_GOOD_END,
  pattern,
  START_MISSING,
  STATES_UNREACHABLE,
  STEP_BREAKS_GUARANTEE,
  SUCCESSOR_MISSING,
} from '../messages';

/**
 * Goal: the checker refuses proofs of a prover with a bug. With the same bug in its own steps, it sees that the guarantee is violated, which shows that its
 * properties can fail.
 */

/** A certificate that claims one guarantee in one scenario as PROVED, with all states that this writer finds. */
function proved(
  { certificateOf }: Pick<typeof writer, 'certificateOf'>,
  manifest: string,
  scenario: string,
  guarantee: string,
): Uint8Array {
  const subject = subjectIn(manifest);
  const problem = problemOf(
    subject,
    SCENARIOS.find(({ name }) => name === scenario)!,
    1,
  );
  const report = {
    tool: { name: 'cdk8s-stateful', version: '0' },
    kubernetes: subject.kubernetes.version,
    featureGates: {},
  } as const;
  return certificateOf(
    {
      report,
      answers: [{ subject, answer: { guarantee, scenario, verdict: 'PROVED', problem } }],
      manifests: read(manifest).manifests,
      faults: 1,
    },
    sha256,
  );
}

const whyOf = ({ verify }: Pick<typeof checker, 'verify'>, content: Uint8Array): string | undefined => {
  const [{ found, why }] = verify(content, sha256).claims;
  return found === 'verified' ? undefined : `${found}: ${why}`;
};

const UNPROVED = `not verified: ${NO_GOOD_END}`;
const NOT_ITS_STATES = pattern`^wrong: (.* \d+ ${SUCCESSOR_MISSING}|${START_MISSING}|\d+ ${STATES_UNREACHABLE})$`;

const CONTROLLER = 'src/cluster/statefulset.ts';
const MISTAKES: [
  name: string,
  file: string,
  right: string,
  wrong: string,
  guarantee: string,
  scenario: string,
  manifest?: string,
][] = [
  [
    'creates pods without waiting for readiness',
    CONTROLLER,
    'if (monotonic && !healthy(p)) return EXIT;',
    'if (monotonic && get(f.viewPhase(p)) < f.SCHEDULED) return EXIT;',
    'order/create',
    'bootstrap',
  ],
  [
    'updates without waiting for the pods above',
    CONTROLLER,
    '    if (!healthy(p)) return GO;\n',
    '',
    'order/update',
    'roll-image',
    web('podManagementPolicy: Parallel'),
  ],
  [
    'ignores the partition when it creates',
    CONTROLLER,
    'return i < get(f.VIEW_PARTITION) ? found.current : found.update;',
    'return found.update;',
    'order/update',
    'canary',
  ],
  [
    'scales down without waiting for the pod above to be gone',
    CONTROLLER,
    'return monotonic ? EXIT : GO;\n  if (monotonic && !isSteady(p)',
    'return GO;\n  if (monotonic && !isSteady(p)',
    'order/terminate',
    'scale-down',
  ],
  [
    'deletes claims on scale-down whatever the policy says',
    'src/cluster/apiserver.ts',
    '    put(f.deleting(p), 1);\n',
    '    put(f.deleting(p), 1);\n    if (p >= now(f.REPLICAS)) for (let k = 0; k < problem.claims; k++) removeClaim(p * problem.claims + k);\n',
    'storage/kept',
    'scale-down',
  ],
  [
    'removes a pod while its process runs',
    'src/cluster/apiserver.ts',
    '} else if (problem.noGracePeriod) {',
    '} else if (problem.slots > 0) {',
    'identity/at-most-one',
    'restart-all',
  ],
  [
    'starts pods whose claims are not bound',
    'src/cluster/scheduler.ts',
    'if (!claimsAreBound(i)) return;',
    '',
    'storage/sticky',
    'bootstrap',
  ],
  [
    'never replaces failed pods',
    CONTROLLER,
    'if (get(f.viewDeleting(p)) === 0) {\n      if (!mayWrite()) return CUT;',
    'if (i < 0) {\n      if (!mayWrite()) return CUT;',
    'boot/completes',
    'bootstrap',
  ],
];

test.each(MISTAKES)(
  'the checker refuses a proof of a reconciler that %s',
  (rule, file, right, wrong, guarantee, scenario, manifest = web()) => {
    const mutant = { rule, file, right, wrong };
    const content = proved(programWith('src/prove/certificate/index.ts', mutant), manifest, scenario, guarantee);
    const isEnd = guarantee === 'boot/completes';
    // If failed pods stay, the states are the same, but some of them are never left.
    expect(whyOf(checker, content)).toEqual(isEnd ? UNPROVED : expect.stringMatching(NOT_ITS_STATES));
    expect(whyOf(programWith('src/verify/index.ts', mutant), content)).toBe(
      isEnd ? UNPROVED : `wrong: ${STEP_BREAKS_GUARANTEE}`,
    );
    expect(whyOf(checker, proved(writer, manifest, scenario, guarantee))).toBeUndefined();
  },
);

test.each([
  ['storage/single-writer', 'force-deletion', web()],
  [
    'availability/quorum',
    'roll-image',
    web('podManagementPolicy: Parallel', { annotations: 'cdk8s-stateful/readiness: majority' }),
  ],
  [
    'availability/standby',
    'roll-image',
    web('podManagementPolicy: Parallel', { annotations: 'cdk8s-stateful/readiness: peers-of-last-run' }),
  ],
])(
  'the checker finds the violation if a limit of Kubernetes is called proved: %s in %s',
  (guarantee, scenario, manifest) => {
    expect(whyOf(checker, proved(writer, manifest, scenario, guarantee))).toBe(`wrong: ${STEP_BREAKS_GUARANTEE}`);
  },
);

test('the checker refuses a proof of an explorer that loses every hundredth state', () => {
  const right = "import { explore } from '../search/explore';";
  const wrong = `import { explore as sound } from '../search/explore';
    const explore: typeof sound = (...asked) => {
      const search = sound(...asked);
      const { words } = search.layout;
      const rows = search.rows.slice(0, search.states * words).filter((_, at) => Math.trunc(at / words) % 100 !== 99);
      return { ...search, rows, states: rows.length / words, edges: new Int32Array(0), edgeStart: new Int32Array(rows.length / words + 1) };
    };`;
  const forgetful = programWith('src/prove/certificate/index.ts', {
    rule: 'loses states',
    file: 'src/prove/certificate/index.ts',
    right,
    wrong,
  });
  expect(whyOf(checker, proved(forgetful, web(), 'bootstrap', 'order/create'))).toMatch(
    pattern`^wrong: .* \d+ ${SUCCESSOR_MISSING}$`,
  );
});

test('the checker refuses a refutation of a reconciler with a bug', () => {
  const mutant = { rule: MISTAKES[0][0], file: MISTAKES[0][1], right: MISTAKES[0][2], wrong: MISTAKES[0][3] };
  const broken = {
    proveWithAnswers: programWith('src/prove/index.ts', mutant).proveWithAnswers,
    certificateOf: programWith('src/prove/certificate/index.ts', mutant).certificateOf,
  };
  const content = certify(read(web()), { scenarios: ['bootstrap'], guarantees: ['order/create'] }, undefined, broken);
  const claims = checker.verify(content, sha256).claims;
  expect(claims.map(({ verdict }) => verdict)).toContain('REFUTED');
  expect(claims.map(({ found, why }) => `${found}: ${why}`)).toEqual(
    claims.map(() => expect.stringMatching(pattern`^wrong: ${IMPOSSIBLE_STEP} \d+$`)),
  );
});

test('only a checker with the same bug accepts a run that never ends because of the bug', () => {
  const right = 'if (revisionAt(i) !== found.update && get(f.viewDeleting(p)) === 0) return deleteOutdated(i);';
  const mutant = {
    rule: 'replaces the last pod again and again',
    file: CONTROLLER,
    right,
    wrong: 'if (get(f.viewDeleting(p)) === 0) return deleteOutdated(i);',
  };
  const broken = {
    proveWithAnswers: programWith('src/prove/index.ts', mutant).proveWithAnswers,
    certificateOf: programWith('src/prove/certificate/index.ts', mutant).certificateOf,
  };
  const content = certify(
    read(web()),
    { scenarios: ['bootstrap'], guarantees: ['boot/completes'], faults: 0 },
    undefined,
    broken,
  );
  const resultsOf = ({ verify }: Pick<typeof checker, 'verify'>): string[] =>
    verify(content, sha256).claims.map(({ verdict, found, why }) => `${verdict} ${found}: ${why}`);
  expect(readCertificate(content).runs.map(({ loop }) => loop)).toEqual([expect.any(Number)]);
  expect(readCertificate(content).runs[0].loop).toBeGreaterThan(1);
  expect(resultsOf(programWith('src/verify/index.ts', mutant))).toEqual(['REFUTED verified: undefined']);
  expect(resultsOf(checker)).toEqual([expect.stringMatching(pattern`^REFUTED wrong: ${IMPOSSIBLE_STEP} \d+$`)]);
});
