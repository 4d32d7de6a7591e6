import { read, web } from './manifests';
import { kubernetesText } from '../../src/environment/kubernetes';
import { RequestError, prove, replay } from '../../src/prove';
import type { Report } from '../../src/prove/report';

const PARALLEL = 'podManagementPolicy: Parallel';
const REFUSED = web().replace('image: nginx:1.21', 'image: ""');

/** The refuted guarantees with their severity. */
const refuted = ({ sets }: Report): string[] => [
  ...new Set(
    sets
      .flatMap(({ cells }) => cells)
      .filter(({ verdict }) => verdict === 'REFUTED')
      .map(({ guarantee, scenario, severity }) => `${guarantee} in ${scenario}: ${severity}`),
  ),
];

describe('the Kubernetes version', () => {
  test('is reported with its patch release and the changed feature gates', () => {
    const options = {
      kubernetes: 'v1.35.4',
      featureGates: { MaxUnavailableStatefulSet: true, StatefulSetSemanticRevisionComparison: true },
      scenarios: ['bootstrap'],
    };
    const report = prove(read(web()), options);
    expect(report).toMatchObject({ kubernetes: '1.35.4', featureGates: { MaxUnavailableStatefulSet: true } });
    expect(Object.keys(report.featureGates)).toEqual(['MaxUnavailableStatefulSet']);
    const claims = report.sets[0].cells
      .filter(({ exploration }) => exploration !== undefined)
      .map(({ claim }) => claim);
    expect(claims.length).toBeGreaterThan(0);
    for (const claim of claims) expect(claim).toContain('under Kubernetes 1.35.4 with MaxUnavailableStatefulSet=true,');
    expect(replay(read(web()), { ...options, scenario: 'bootstrap' })).toMatchObject({
      kubernetes: '1.35.4',
      featureGates: { MaxUnavailableStatefulSet: true },
    });
    expect(kubernetesText('1.36.3', { A: true, B: false })).toBe('1.36.3 with A=true, B=false');
  });

  test('is 1.34 by default, with one note that names the newest known version', () => {
    const report = prove(read(web()), { scenarios: ['bootstrap'] });
    expect(report).toMatchObject({
      kubernetes: '1.34.4',
      featureGates: {},
      notes: [
        expect.stringMatching(
          /^checked for Kubernetes 1\.34\.4; if your cluster has another version, name it with --kubernetes$/,
        ),
      ],
    });
    expect(prove(read(web()), { scenarios: ['bootstrap'], kubernetes: '1.34' }).notes).toBeUndefined();
  });

  test('is replaced by the nearest known one if it is unknown', () => {
    const of = (kubernetes: string) => {
      const {
        kubernetes: taken,
        notes = [],
        diagnostics,
      } = prove(read(web()), { scenarios: ['bootstrap'], kubernetes });
      return [taken, notes, diagnostics.map(({ rule, severity, message }) => `${severity} ${rule}: ${message}`)];
    };
    expect(of('1.36.9')).toEqual(['1.36.8', ['1.36.9 is checked as 1.36.8, the last known patch release'], []]);
    expect(of('1.38')).toEqual(['1.38.0', ['1.38 is checked as the release candidate 1.38.0-rc.0'], []]);
    expect(of('1.39')).toEqual([
      '1.38.0',
      [],
      ['warning cluster/version: Kubernetes 1.39 is newer than all known versions, so it is checked as 1.38.0'],
    ]);
  });

  test.each([
    ['1.28.12', ['1.28.13']],
    ['1.28.13', []],
    ['1.29.7', ['1.29.8']],
    ['1.30.3', ['1.30.4']],
    ['1.31.0', []],
  ])('%s has a note if it is checked as another patch release: %j', (kubernetes, modelled) => {
    const [{ notes }] = prove(read(web()), {
      scenarios: ['bootstrap'],
      guarantees: ['boot/completes'],
      kubernetes,
    }).sets;
    expect(notes.filter((note) => note.startsWith('the controller of'))).toEqual(
      modelled.map(
        (each) =>
          `the controller of Kubernetes ${kubernetes} replaces failed pods and sets the owners of PVCs slightly differently; the report is about ${each}`,
      ),
    );
  });

  test.each([
    [{ kubernetes: '1.28.16' }, 'unknown version of Kubernetes 1.28.16; known are 1.28.0 to 1.28.15, 1.29.0'],
    [{ kubernetes: '2.34' }, 'unknown version of Kubernetes 2.34; known are'],
    [
      { featureGates: { Nope: true } },
      'unrecognized feature gate: Nope; known are MaxUnavailableStatefulSet, PodIndexLabel,',
    ],
    [
      { kubernetes: '1.35', featureGates: { PodIndexLabel: true } },
      'unrecognized feature gate: PodIndexLabel, in Kubernetes 1.35.12; those that can be set there are MaxUnavailable',
    ],
    [
      { kubernetes: '1.33', featureGates: { StatefulSetAutoDeletePVC: false } },
      'cannot set feature gate StatefulSetAutoDeletePVC to false, feature is locked to true, in Kubernetes 1.33.13',
    ],
  ])('%j is refused with the known values', (options, message) => {
    expect(() => prove(read(web()), options)).toThrow(RequestError);
    expect(() => prove(read(web()), options)).toThrow(message);
    expect(() => replay(read(web()), { ...options, scenario: 'bootstrap' })).toThrow(message);
  });
});

// Each of these differences also appears in the recorded traces (test/conformance).
describe('behaviour that depends on the Kubernetes version', () => {
  const rolls = { scenarios: ['roll-image', 'bad-roll-then-fix'] };

  test('before 1.34, a rolling update of a Parallel set ignores minReadySeconds', () => {
    const slow = read(web(`minReadySeconds: 10\n  ${PARALLEL}`));
    const limits = [
      'order/update in every replica count: limit',
      'order/update in roll-image: limit',
      'order/update in bad-roll-then-fix: limit',
    ];
    expect(['1.33', '1.34'].map((kubernetes) => refuted(prove(slow, { ...rolls, kubernetes })))).toEqual([limits, []]);
    expect(refuted(prove(read(web(PARALLEL)), { ...rolls, kubernetes: '1.33' }))).toEqual([]);
  });

  test('with MaxUnavailableStatefulSet, the default in 1.35.0 to 1.35.3, a Parallel set does not recover from a bad image', () => {
    const refutedIn = (kubernetes: string, featureGates = {}) =>
      refuted(prove(read(web(PARALLEL)), { ...rolls, kubernetes, featureGates }));
    expect(['1.34', '1.35.3', '1.35.4'].map((kubernetes) => refutedIn(kubernetes))).toEqual([
      [],
      ['rollout/recovers in bad-roll-then-fix: limit'],
      [],
    ]);
    expect(refutedIn('1.35.3', { MaxUnavailableStatefulSet: false })).toEqual([]);
    expect(refutedIn('1.28', { MaxUnavailableStatefulSet: true })).toEqual([
      'rollout/recovers in bad-roll-then-fix: limit',
    ]);
  });

  test.each([
    [2, 'maxUnavailable lets 2 pods be replaced at once'],
    ['67%', 'maxUnavailable lets 2 pods be replaced at once'],
  ])('maxUnavailable %s: the order of updates is not guaranteed', (most, why) => {
    const featureGates = { MaxUnavailableStatefulSet: true };
    const [set] = prove(read(web(`updateStrategy: {rollingUpdate: {maxUnavailable: ${most}}}`)), {
      ...rolls,
      featureGates,
    }).sets;
    expect(set.notes).toContain(`order/update is not promised: ${why}`);
    expect(set.cells.some(({ guarantee }) => guarantee === 'order/update')).toBe(false);
    expect(set.verdict).toBe('PROVED');
  });

  test('a percentage for maxUnavailable is proved for these replicas only', () => {
    const [set] = prove(read(web('updateStrategy: {rollingUpdate: {maxUnavailable: 50%}}')), {
      ...rolls,
      featureGates: { MaxUnavailableStatefulSet: true },
    }).sets;
    expect(
      set.cells
        .filter(({ guarantee }) => guarantee === 'order/update')
        .map(({ scenario, verdict }) => `${scenario}: ${verdict}`),
    ).toEqual(['roll-image: PROVED', 'bad-roll-then-fix: PROVED']);
  });

  test('without its feature gate, a retention policy deletes no claims', () => {
    const text = read(web('persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}'));
    const refutedWith = (featureGates: { readonly [gate: string]: boolean }) =>
      refuted(prove(text, { kubernetes: '1.31', scenarios: ['rescale-during-termination'], featureGates }));
    expect([refutedWith({}).length, refutedWith({ StatefulSetAutoDeletePVC: false })]).toEqual([3, []]);
  });

  test('nothing is proved if the controller manager panics', () => {
    const reportFor = (kubernetes: string) =>
      prove(read(web('revisionHistoryLimit: -1')), { kubernetes, scenarios: ['bootstrap'] });
    const report = reportFor('1.28');
    expect(report.exitCode).toBe(1);
    expect(report.sets[0].diagnostics.map(({ rule }) => rule)).toContain('hygiene/history-limit');
    expect(report.sets[0].cells.filter(({ scenario }) => scenario !== 'static')).toEqual([]);
    expect(report.sets[0].notes).toContain('nothing is explored as long as hygiene/history-limit is refuted');
    expect(reportFor('1.29').exitCode).toBe(0);
  });
});

describe('a set that the API server refuses', () => {
  test('is INVALID and has no other findings', () => {
    const report = prove(read(REFUSED));
    expect(report).toMatchObject({ exitCode: 1, explored: 0, diagnostics: [] });
    expect(report.sets).toMatchObject([{ name: 'web', verdict: 'INVALID', replicas: 3, diagnostics: [], notes: [] }]);
    const message = 'StatefulSet.apps "web" is invalid: spec.template.spec.containers[0].image: Required value';
    const diagnostic = {
      rule: 'rollout/admitted',
      severity: 'error',
      message,
      where: { file: 'web.yaml', line: 21, column: 9 },
    };
    expect(report.sets[0].cells).toMatchObject([
      { guarantee: 'rollout/admitted', scenario: 'static', verdict: 'INVALID', diagnostic },
    ]);
  });

  test('is INVALID even if other guarantees are requested or failOn is error', () => {
    expect(prove(read(REFUSED), { guarantees: ['order/create'], failOn: 'error' })).toMatchObject({
      exitCode: 1,
      sets: [{ verdict: 'INVALID' }],
    });
  });

  test('does not keep other sets from being proved', () => {
    const other = web('', { name: 'other' }).replace(/^apiVersion: v1[^]*?---\n/m, '');
    const { sets, exitCode } = prove(read(`${REFUSED}---\n${other}`), { scenarios: ['bootstrap'] });
    expect([sets.map(({ name, verdict }) => [name, verdict]), exitCode]).toEqual([
      [
        ['other', 'PROVED'],
        ['web', 'INVALID'],
      ],
      1,
    ]);
  });

  test('can be accepted by a version that does not check it, which then refuses its pods', () => {
    const report = prove(read(REFUSED), { kubernetes: '1.33' });
    expect(report).toMatchObject({ exitCode: 1, explored: 0, sets: [{ verdict: 'REFUTED' }] });
    expect(
      report.sets[0].cells
        .filter(({ verdict }) => verdict === 'REFUTED')
        .map(({ guarantee, diagnostic }) => [guarantee, diagnostic?.message]),
    ).toEqual([
      [
        'rollout/admitted',
        'no pod of StatefulSet web can be created: Pod "web-0" is invalid: spec.containers[0].image: Required value',
      ],
    ]);
  });

  test('is reported in the same way if it has no containers', () => {
    const empty =
      'apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: web}\n' +
      'spec: {replicas: 2, selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {}}}';
    const {
      sets: [{ cells }],
    } = prove(read(empty), { kubernetes: '1.33' });
    expect(cells.find(({ guarantee }) => guarantee === 'rollout/admitted')?.diagnostic?.message).toBe(
      'no pod of StatefulSet web can be created: Pod "web-0" is invalid: spec.containers: Required value',
    );
  });

  test('cannot be replayed', () => {
    expect(() => replay(read(REFUSED), { scenario: 'bootstrap' })).toThrow(
      'Kubernetes 1.34.4 rejects it: StatefulSet.apps "web" is invalid: spec.template.spec',
    );
  });
});

test('another object that the API server refuses is reported and fails the run', () => {
  const report = prove(read(web().replace('clusterIP: None', 'clusterIP: none')), { scenarios: ['bootstrap'] });
  expect(report.diagnostics.map(({ rule, message }) => [rule, message])).toEqual([
    ['rollout/admitted', expect.stringContaining('Service "nginx" is invalid: spec.clusterIPs[0]')],
  ]);
  expect(report.exitCode).toBe(1);
});

test('a warning of the API server is reported with the set if rollout/admitted is requested', () => {
  const text = read(web('revisionHistoryLimit: -1'));
  const warning =
    'spec.revisionHistoryLimit: a negative value retains all historical revisions; a value >= 0 is recommended';
  const warningsFor = (options: object) =>
    prove(text, { scenarios: ['bootstrap'], ...options })
      .sets[0].diagnostics.filter(({ rule }) => rule === 'rollout/admitted')
      .map(({ message }) => message);
  expect([
    warningsFor({}),
    warningsFor({ guarantees: ['boot/completes'] }),
    warningsFor({ kubernetes: '1.32' }),
  ]).toEqual([[warning], [], []]);
});
