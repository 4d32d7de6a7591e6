import { read, web } from './manifests';
import { MAX_STATES, RequestError, prove, replay } from '../../src/prove';
import { SCENARIOS } from '../../src/prove/question/scenarios';
import type { Cell, Report } from '../../src/prove/report';

const reports = new Map<string, Report>();
/** Proves a manifest once for all tests that read its report. */
function reportOn(manifest: string, options = {}): Report {
  const key = JSON.stringify([manifest, options]);
  const report = reports.get(key) ?? prove(read(manifest), options);
  reports.set(key, report);
  return report;
}

const cellsOf = (manifest: string, options = {}): readonly Cell[] => reportOn(manifest, options).sets[0].cells;
const textOfCell = ({ guarantee, scenario, severity }: Cell): string => `${guarantee} in ${scenario}: ${severity}`;
/** The refuted cells, without those that every set has. */
const refutedIn = (manifest: string, options = {}) =>
  cellsOf(manifest, options)
    .filter(({ verdict, everySet }) => verdict === 'REFUTED' && everySet !== true)
    .map(textOfCell);

const PARALLEL = 'podManagementPolicy: Parallel';
const MAJORITY = {
  annotations: 'cdk8s-stateful/readiness: majority',
  service: 'clusterIP: None, publishNotReadyAddresses: true',
};
/** Each pod waits for its predecessor, so a proof for fewer replicas does not cover more. */
const CHAIN = { ...MAJORITY, annotations: 'cdk8s-stateful/readiness: predecessor' };
const WHEN_SCALED_DELETE = 'persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}';

/** Limits of Kubernetes itself. Every set has them, and they fail no run. */
const OF_EVERY_SET = [
  'rollout/converges in node-lost: limit',
  'identity/at-most-one in force-deletion: limit',
  'storage/single-writer in force-deletion: limit',
  'identity/at-most-one in node-deleted: limit',
  'storage/single-writer in node-deleted: limit',
  'identity/at-most-one in node-out-of-service: limit',
  'storage/single-writer in node-out-of-service: limit',
  'rollout/converges in claim-deleted: limit',
];
const OF_ORDERED_SETS = [
  'rollout/converges in every replica count: limit',
  'rollout/recovers in every replica count: limit',
  'rollout/recovers in bad-roll-then-fix: limit',
  ...OF_EVERY_SET,
  'order/create in stale-caches: limit',
  'order/terminate in stale-caches: limit',
  'order/update in stale-caches: limit',
];

describe('verdicts', () => {
  test('an ordinary set has only the limits that every set has, which fail a run only if their scenario or guarantee is requested', () => {
    expect(refutedIn(web())).toEqual([]);
    expect(
      cellsOf(web())
        .filter(({ everySet }) => everySet)
        .map(textOfCell),
    ).toEqual(OF_ORDERED_SETS);
    expect(reportOn(web())).toMatchObject({ exitCode: 0, sets: [{ verdict: 'PROVED' }] });
    const exitOf = (options: object): number => prove(read(web()), { failOn: 'limit', ...options }).exitCode;
    expect([
      exitOf({}),
      exitOf({ scenarios: ['bad-roll-then-fix'] }),
      exitOf({ guarantees: ['rollout/recovers'] }),
    ]).toEqual([0, 1, 1]);
  });

  test('under Parallel a set recovers from a bad image, and order is not guaranteed', () => {
    const [set] = reportOn(web(PARALLEL)).sets;
    expect(set.cells.filter(({ verdict }) => verdict !== 'PROVED').map(textOfCell)).toEqual([
      ...OF_EVERY_SET,
      'order/update in stale-caches: limit',
    ]);
    expect(set.cells.some(({ guarantee }) => guarantee === 'order/create' || guarantee === 'order/terminate')).toBe(
      false,
    );
    expect(set.notes).toContain('order/create is not promised: podManagementPolicy is Parallel');
  });

  test('an engine that needs a majority starts under Parallel, but not under OrderedReady', () => {
    // It never starts, and it does not recover from a lost quorum.
    const broken = new Set(refutedIn(web('', MAJORITY)).map((line) => line.replace(/ in .*:/, ':')));
    expect([...broken].sort()).toEqual([
      'availability/drainable: error',
      'availability/quorum: warning',
      'boot/completes: error',
      'boot/restarts: error',
      'rollout/converges: error',
    ]);
    expect(reportOn(web('', MAJORITY)).exitCode).toBe(1);
    // Without a budget, drains can remove the majority. The controller itself never protects the quorum of a Parallel set.
    const left = refutedIn(web(PARALLEL, MAJORITY));
    expect(left.filter((line) => line.endsWith('warning'))).toEqual([
      'availability/quorum in drain-each-node: warning',
    ]);
    expect(left.filter((line) => !line.startsWith('availability/quorum'))).toEqual([]);
  });

  test('whenScaled: Delete loses data when the set is scaled up during termination, and the set then waits for an event', () => {
    expect(refutedIn(web(WHEN_SCALED_DELETE))).toEqual([
      'storage/kept in every replica count: limit',
      'storage/kept in rescale-during-termination: limit',
      'rollout/converges in rescale-during-termination: limit',
      'storage/kept in retention-changes: limit',
      'storage/kept in stale-caches: limit',
    ]);
    const asleep = cellsOf(web(WHEN_SCALED_DELETE)).find(
      ({ guarantee, verdict }) => guarantee === 'rollout/converges' && verdict === 'REFUTED',
    );
    expect(asleep?.counterexample?.ending).toBe(
      'web-2 is missing until the StatefulSet is touched or resynced (12 to 24 hours)',
    );
  });

  test('with terminationGracePeriodSeconds 0, two processes of an ordinal can run at once', () => {
    const found = new Set(
      refutedIn(web('', { pod: 'terminationGracePeriodSeconds: 0' })).map((line) => line.split(' ')[0]),
    );
    expect([...found].sort()).toEqual(['identity/at-most-one', 'storage/single-writer']);
  });

  test('under Parallel without a rollingUpdate block a pod can be created and deleted for ever, as in the real 1.34.4', () => {
    const manifest = web(`${PARALLEL}\n  updateStrategy: {type: RollingUpdate}`);
    expect(refutedIn(manifest)).toContain('rollout/converges in roll-image: limit');
    expect(
      refutedIn(web(`${PARALLEL}\n  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}`)),
    ).toEqual([]);
  });

  test('a pod that needs a quorum loses its readiness with the quorum', () => {
    const manifest = web('', { ...MAJORITY, replicas: 2 });
    const [cell] = cellsOf(manifest, { faults: 0, scenarios: ['roll-image'], guarantees: ['rollout/converges'] });
    expect(cell.verdict).toBe('REFUTED');
    expect(cell.counterexample?.timeline.steps.map(({ action }) => action)).toContain(
      'web-0 has lost its quorum and is not ready any more',
    );
    expect(
      cellsOf(web(PARALLEL, { ...MAJORITY, replicas: 2 }), {
        faults: 0,
        scenarios: ['roll-image'],
        guarantees: ['rollout/converges'],
      })[0].verdict,
    ).toBe('PROVED');
  });

  test('the scale-down of an engine that needs all its pods for a majority is left out', () => {
    const [set] = prove(read(web(PARALLEL, { ...MAJORITY, replicas: 2 }))).sets;
    // With two pods, one broken pod loses the quorum, and the update then waits for ever.
    expect(
      set.cells.filter(({ verdict, everySet }) => verdict === 'REFUTED' && everySet !== true).map(textOfCell),
    ).toEqual(['rollout/recovers in bad-roll-then-fix: limit']);
    expect(set.notes).toContain('scale-down is left out: a majority needs all replicas');
  });

  test('two unhealthy pods above the wanted number block a scale-down under OrderedReady, which is a limit', () => {
    const cells = cellsOf(web('', { replicas: 4 }), {
      faults: 2,
      scenarios: ['scale-down'],
      guarantees: ['rollout/converges'],
    });
    expect(cells.find(({ scenario }) => scenario === 'scale-down')).toMatchObject({
      verdict: 'REFUTED',
      severity: 'limit',
      diagnostic: { message: 'two unhealthy pods above the wanted number block the scale-down of web' },
    });
  });

  test('a partition larger than the set updates no pod', () => {
    expect(refutedIn(web('updateStrategy: {rollingUpdate: {partition: 100}}'))).toEqual([]);
    expect(
      replay(read(web('updateStrategy: {rollingUpdate: {partition: 100}}')), { scenario: 'roll-image' }).start
        .partition,
    ).toBe(3);
  });

  test('a standby that waits for ordinal 0 starts and restarts', () => {
    expect(refutedIn(web('', { annotations: 'cdk8s-stateful/readiness: ordinal-0' }))).toEqual([]);
  });

  test('minReadySeconds, OnDelete, a partition and ordinals.start change no verdict', () => {
    expect(refutedIn(web('minReadySeconds: 10'))).toEqual([]);
    expect(refutedIn(web('updateStrategy: {type: OnDelete}'))).toEqual([]);
    expect(refutedIn(web('updateStrategy: {rollingUpdate: {partition: 2}}'))).toEqual([]);
    expect(refutedIn(web('ordinals: {start: 5}'))).toEqual([]);
  });

  test('sets of one replica, of no replicas and without claims have no refuted guarantees', () => {
    expect(refutedIn(web('', { replicas: 1 }))).toEqual([]);
    expect(refutedIn(web('', { replicas: 0 }))).toEqual([]);
    expect(refutedIn(web('', { claims: false }))).toEqual([]);
    expect(cellsOf(web('', { claims: false })).some(({ guarantee }) => guarantee.startsWith('storage/'))).toBe(false);
  });
});

describe('proofs for every replica count', () => {
  test('the ordering guarantees are proved in a window of two ordinals', () => {
    const asked = { scenarios: ['bootstrap'], guarantees: ['order/create', 'order/terminate', 'order/update'] };
    const ordering = (manifest: string) =>
      cellsOf(manifest, asked)
        .filter(({ scenario }) => scenario === 'every replica count')
        .map(({ guarantee, verdict, exploration }) => [guarantee, verdict, exploration?.window]);
    const all = [
      ['order/create', 'PROVED', 2],
      ['order/terminate', 'PROVED', 2],
      ['order/update', 'PROVED', 2],
    ];
    expect(ordering(web())).toEqual(all);
    expect(ordering(web('', { replicas: 40 }))).toEqual(all);
    expect(ordering(web('minReadySeconds: 10'))).toEqual(all);
    expect(ordering(web(PARALLEL))).toEqual([['order/update', 'PROVED', 2]]);
  });

  test('sets of three to five replicas have the same verdicts as the window', () => {
    for (const replicas of [3, 4, 5]) {
      const cells = cellsOf(web('', { replicas }), { guarantees: ['order/create', 'order/terminate', 'order/update'] });
      expect(cells.filter(({ verdict, everySet }) => verdict !== 'PROVED' && everySet !== true)).toEqual([]);
      expect(cells.length).toBeGreaterThan(3);
    }
  });
});

describe('limits of a proof', () => {
  test('with too many states the verdict is BOUNDED, and the claim names the explored part', () => {
    const report = prove(read(web(PARALLEL, MAJORITY)), {
      maxStates: 100,
      scenarios: ['bootstrap'],
      guarantees: ['boot/completes'],
    });
    expect(report.exitCode).toBe(3);
    expect(report.sets[0].cells).toMatchObject([{ verdict: 'BOUNDED' }]);
    expect(report.sets[0].cells[0].claim).toContain(
      '1 of 3 replicas were explored, within the budget of 100 states a scenario.',
    );
  });

  test('with too many replicas the verdict is BOUNDED, with the number of replicas that were explored', () => {
    const ofNine = { maxStates: 50_000, scenarios: ['bootstrap'], guarantees: ['boot/completes'] };
    const [cell] = cellsOf(web(PARALLEL, { ...CHAIN, replicas: 9 }), ofNine);
    expect(cell).toMatchObject({
      verdict: 'BOUNDED',
      bounded: '5 of 9 replicas were explored, within the budget of 50,000 states a scenario',
    });
    // Six replicas have more than 50,000 states, so five are the most that fit.
    expect(cellsOf(web(PARALLEL, { ...CHAIN, replicas: 6 }), ofNine)).toMatchObject([
      { verdict: 'BOUNDED', bounded: expect.stringContaining('5 of 6') },
    ]);
    expect(cellsOf(web(PARALLEL, { ...CHAIN, replicas: 5 }), ofNine)).toMatchObject([{ verdict: 'PROVED' }]);
    // Proofs for every replica count do not need these states.
    expect(cellsOf(web(PARALLEL, { replicas: 9 }), ofNine)).toMatchObject([
      { verdict: 'PROVED', scenario: 'every replica count' },
    ]);
  });

  test('at least as many replicas are explored as a scenario needs', () => {
    const cells = cellsOf(web(PARALLEL, { ...MAJORITY, replicas: 9 }), {
      maxStates: 100,
      scenarios: ['scale-down'],
    }).filter(({ scenario }) => scenario === 'scale-down');
    expect(cells.length).toBeGreaterThan(0);
    // The scenario keeps five of nine voters.
    for (const { bounded, exploration } of cells)
      expect([bounded ?? 'own', exploration!.frontier > 0]).toEqual([expect.stringMatching(/^own$|^[6-8] of 9/), true]);
  });

  test('guarantees that do not apply to the set do not reduce the explored replicas', () => {
    const ofNine = { maxStates: 50_000, scenarios: ['bootstrap'] };
    const nine = web(PARALLEL, { ...CHAIN, replicas: 9 });
    const completes = cellsOf(nine, ofNine).filter(
      ({ guarantee, scenario }) => guarantee === 'boot/completes' && scenario === 'bootstrap',
    );
    expect(completes).toMatchObject([{ bounded: expect.stringMatching(/^[1-8] of 9 replicas were explored/) }]);
    expect(completes).toEqual(cellsOf(nine, { ...ofNine, guarantees: ['boot/completes'] }));
  });

  test('proofs for every replica count hold for more replicas than a row can hold', () => {
    const options = { guarantees: ['order/create'], scenarios: ['roll-image'] };
    expect(cellsOf(web('updateStrategy: {type: RollingUpdate}', { replicas: 63 }), options)).toMatchObject([
      { verdict: 'PROVED', scenario: 'every replica count' },
    ]);
  });

  test('a guarantee that was requested by name and that no scenario tests is VACUOUS', () => {
    const report = prove(read(web()), {
      scenarios: ['bootstrap'],
      guarantees: ['identity/at-most-one', 'rollout/recovers'],
    });
    expect(report.sets[0].cells.map(({ guarantee, scenario, verdict }) => [guarantee, scenario, verdict])).toEqual([
      ['identity/at-most-one', 'every replica count', 'PROVED'],
      ['identity/at-most-one', 'bootstrap', 'PROVED'],
      ['rollout/recovers', 'all', 'VACUOUS'],
    ]);
    expect(report.exitCode).toBe(3);
  });

  test('the claim for every replica count names its faults and caches', () => {
    const [cell] = cellsOf(web(), { guarantees: ['order/create'] });
    expect(cell.claim).toContain(
      'faults among {container crashed, readiness lost, pod failed, pod deleted, sync interrupted}, fresh caches: a pod is created only while all pods with lower ordinals are running',
    );
  });

  test('a run that explores nothing has exit code 3', () => {
    expect(
      prove(read(web('', { replicas: 0 })), { scenarios: ['restart-all'], guarantees: ['boot/restarts'] }).exitCode,
    ).toBe(3);
  });

  test('each PROVED cell has exercised its guarantee, and every fault in its claim has occurred', () => {
    const cells = cellsOf(web()).filter(({ verdict, scenario }) => verdict === 'PROVED' && scenario !== 'static');
    const seen = new Set<string>();
    for (const { witnesses, claim } of cells) {
      expect(witnesses[0].reached).toBe(true);
      for (const { name, reached } of witnesses.slice(1)) {
        // These two are witnesses, but not faults in the claim: a node returns by itself, and caches lag without a fault.
        if (!['fault: node returned', 'fault: cache behind'].includes(name))
          expect(claim.includes(name.replace('fault: ', ''))).toBe(reached);
        if (reached) seen.add(name);
      }
    }
    expect([...seen].sort()).toEqual([
      'fault: cache behind',
      'fault: container crashed',
      'fault: node returned',
      'fault: pod deleted',
      'fault: pod failed',
      'fault: readiness lost',
      'fault: sync interrupted',
      'fault: write refused',
    ]);
  });
});

describe('requests', () => {
  test('with a misspelt name are errors', () => {
    expect(() => prove(read(web()), { scenarios: ['boot'] })).toThrow(RequestError);
    expect(() => prove(read(web()), { guarantees: ['order'] })).toThrow(
      'unknown guarantee order; known are identity/at-most-one',
    );
    for (const faults of [-1, 0.5, NaN, 101])
      expect(() => prove(read(web()), { faults })).toThrow(
        `faults is a whole number from 0 to 100, not ${faults}: each fault multiplies the number of states`,
      );
    expect(() => replay(read(web()), { scenario: 'boot' })).toThrow(
      'unknown scenario boot; known are placement, bootstrap',
    );
    expect(() => replay(read(web()), { scenario: 'bootstrap', set: 'db' })).toThrow(
      'unknown StatefulSet db; known are default/web',
    );
    expect(() => replay(read(web('updateStrategy: {type: OnDelete}')), { scenario: 'canary' })).toThrow(
      'does not apply to web: updateStrategy is OnDelete',
    );
  });

  test('an accepted finding stays in the report and fails no run, and an unused acceptance has a note', () => {
    const accept =
      'cdk8s-stateful/accept: "boot/completes: the operator forces the first boot\\norder/create: never happens"';
    const [set] = prove(read(web('', { annotations: `${MAJORITY.annotations}, ${accept}` })), {
      guarantees: ['boot/completes', 'order/create'],
    }).sets;
    expect(set.cells.find(({ guarantee }) => guarantee === 'boot/completes')).toMatchObject({
      verdict: 'REFUTED',
      accepted: 'the operator forces the first boot',
    });
    expect(set.notes).toContain('nothing was found to accept for order/create: never happens');
    expect(
      prove(read(web('', { annotations: `${MAJORITY.annotations}, ${accept}` })), {
        guarantees: ['boot/completes', 'order/create'],
      }).exitCode,
    ).toBe(0);
  });

  test('every scenario can be replayed, with a note at steps that break a guarantee', () => {
    const noted = SCENARIOS.filter(({ concerns }) => concerns === undefined).filter(({ name }) => {
      const { steps } = replay(read(web()), { scenario: name });
      expect(steps.length).toBeGreaterThan(0);
      return steps.some(({ note }) => note !== undefined);
    });
    // The notes of the three deletions say that their order is not guaranteed.
    expect(noted.map(({ name }) => name)).toEqual([
      'bad-roll-then-fix',
      'delete',
      'delete-foreground',
      'delete-and-recreate',
    ]);
  });

  test('the same input gives the same report', () => {
    expect(JSON.stringify(prove(read(web(WHEN_SCALED_DELETE))))).toBe(
      JSON.stringify(reportOn(web(WHEN_SCALED_DELETE))),
    );
    expect(MAX_STATES).toBeGreaterThan(100_000);
  });
});
