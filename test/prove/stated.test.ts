/** Goal: each stated guarantee catches its mutants, the printed change repairs them, and `verify` and `plan` agree. */
import { load } from 'js-yaml';
import { read } from './manifests';
import { ANNOTATION, manifests, PARALLEL, retention, rolling, statedIn, type Variant, verified } from './stating';
import { Guarantee, Operation } from '../../src';
import { overview } from '../../src/library/overview';
import { readStated, statedText } from '../../src/manifest/stated';
import { affectedBy } from '../../src/plan/report';
import { prove, ProveOptions, replayToken } from '../../src/prove';
import { text } from '../../src/report/prove/text';
import { verboseText } from '../../src/report/prove/verbose';
import { temporaryFolder } from '../cli/fake';
import { manifestsOf, orders } from '../connections/clients';
import { snippet } from '../docs/manual';
import { textOf } from '../guards/program';
import { planOf } from '../plan/manifests';

const folder = temporaryFolder();
const refutedIn = (yaml: string, options: ProveOptions = {}) =>
  prove(read(yaml), options).sets[0].cells.filter(
    ({ guarantee, verdict }) => guarantee.startsWith('stated/') && verdict === 'REFUTED',
  );

describe.each<[line: string, mutant: Variant, scenario: string, advice: string, repair: Variant, kubernetes?: string]>([
  [
    'starts in order',
    PARALLEL,
    'bootstrap',
    'write podManagementPolicy: OrderedReady',
    { podManagementPolicy: 'OrderedReady' },
  ],
  ['updates in order', rolling({ maxUnavailable: 2 }), 'roll-image', 'use the updateStrategy', rolling({}), '1.37'],
  [
    'updates in order',
    { ...PARALLEL, minReadySeconds: 5 },
    'roll-image',
    'remove minReadySeconds',
    { minReadySeconds: 0 },
    '1.33',
  ],
  ['scales down in order', { ...PARALLEL, votes: true }, 'scale-down', 'add guards', { guard: true }],
  ['scales down in order', { ...PARALLEL, replicas: 2 }, 'scale-down', 'add guards', { guard: true }],
  ['at least 2 ready during update', PARALLEL, 'roll-image', 'add guards', { guard: true }],
  ['at least 2 ready during update', PARALLEL, 'roll-image', 'write replicas: 5', { replicas: 5 }, '1.29'],
  ['at least 2 ready during scale-down', PARALLEL, 'scale-down', 'add guards', { guard: true }],
  ['at least 2 ready during drain', { budget: 2 }, 'drain-each-node', 'limit the PodDisruptionBudget', { budget: 1 }],
  [
    'at least 6 ready during drain',
    { replicas: 7, budget: 2 },
    'drain-each-node',
    'limit the PodDisruptionBudget',
    { budget: 1 },
  ],
  ['at least 3 ready during update', {}, 'roll-image', 'write replicas: 4', { replicas: 4 }],
  ['at least 2 ready during update', { range: [2, 4] }, 'roll-image', 'write minReplicas: 3', { range: [3, 4] }],
  ['keeps volumes', retention({ whenScaled: 'Delete' }), 'scale-down', 'write whenScaled: Retain', retention({})],
  [
    'keeps volumes',
    retention({ whenDeleted: 'Delete' }),
    'delete-and-recreate',
    'write whenDeleted: Retain',
    retention({}),
  ],
  ['updates at most 1', rolling({ partition: 1 }), 'roll-image', 'write partition: 2', rolling({ partition: 2 })],
  [
    'updates at most 1',
    { ...rolling({ partition: 2 }), range: [3, 4] },
    'roll-image',
    'write partition: 3',
    rolling({ partition: 3 }),
  ],
  ['starts from nothing', { votes: true }, 'bootstrap', 'write podManagementPolicy: Parallel', PARALLEL],
])('"%s" with %j', (line, mutant, scenario, advice, repair, kubernetes = '1.34') => {
  const [broken, repaired] = [mutant, { ...mutant, ...repair }].map((variant) => manifests(line, variant));

  test('is refuted by a run that its token repeats, and proved after the printed change', () => {
    const [cell] = refutedIn(broken, { kubernetes });
    expect([cell.scenario, cell.diagnostic!.advice]).toEqual([
      scenario,
      expect.stringMatching(`^${advice}.* is proved$`),
    ]);
    const replayed = replayToken(read(broken), { kubernetes, token: cell.counterexample!.token! });
    expect([replayed.sameProblem, replayed.gone]).toEqual([true, undefined]);
    const [first] = prove(read(repaired), { kubernetes }).sets[0].summary!.statements;
    expect(first).toMatchObject({ topic: 'stated', status: 'proved', text: line });
  });

  test('has certificates for both answers', () => {
    const answers = [broken, repaired].map((yaml) => verified(folder(), yaml, { kubernetes }));
    expect(answers).toEqual(
      ['REFUTED', 'PROVED'].map((verdict) => ({
        exitCode: 0,
        out: expect.stringContaining(`verified ${verdict} stated/`),
      })),
    );
  });
});

test.each<[string, Variant, RegExp]>([
  ['starts in order', { ...PARALLEL, votes: true }, /^no change .* would break "starts from nothing"/],
  ['at least 2 ready', { ...PARALLEL, votes: true, budget: 0 }, /^add a PodDisruptionBudget .*, and add guards/],
  ['updates in order', { updateStrategy: { type: 'OnDelete' } }, /^use the updateStrategy RollingUpdate/],
  ['keeps volume', {}, /^write one of these/],
])('"%s" with %j has the advice %s', (line, variant, advice) => {
  expect(refutedIn(manifests(line, variant))[0].diagnostic!.advice).toMatch(advice);
});

describe('the annotation', () => {
  const documented = (load(snippet('reference/guarantees/stated', 'annotation')) as any).metadata.annotations[
    ANNOTATION
  ];

  test('of the manual leads the list of a pass', () => {
    expect(text(prove(read(manifests(documented))))).toMatch(
      /PASSED.*\n.*✓ stated +at least 2 ready.*\n.*no spare pod\)\n.*keeps volumes.*\n.*updates in order\n/,
    );
  });

  test('of a database has the same lines, changes no pod, and shows in its snapshot', () => {
    const [before, after] = [false, true].map((states) =>
      manifestsOf((chart) => {
        const database = orders(chart, {});
        if (!states) return;
        database.require(Guarantee.atLeastReady(2), Guarantee.keepsVolumes());
        database.require(Guarantee.keepsVolumes(), Guarantee.updatesInOrder());
      }),
    );
    expect(after.find(({ kind }) => kind === 'StatefulSet').metadata.annotations[ANNOTATION]).toBe(documented.trim());
    expect(after.map(({ spec }) => spec)).toEqual(before.map(({ spec }) => spec));
    expect(overview(after, { complete: true })).not.toBe(overview(before, { complete: true }));
  });

  test('is read in other spellings', () => {
    const { stated, unknown } = readStated(
      '\ufeff- keepsVolumes()\r\n\r\n\tAt least 2 pods ready during drains and updates. # why',
    );
    expect([stated.map(statedText), unknown]).toEqual([['keeps volumes', 'at least 2 ready during update, drain'], []]);
  });

  test.each([
    'at least 0 ready',
    'at least -2 ready',
    'at least 1.5 ready',
    'at least ready',
    'at least 2 ready during',
    'at least 2 ready during update, lunch',
    'keeps volumes during update',
  ])('has no guarantee in "%s"', (line) => expect(readStated(line)).toEqual({ stated: [], unknown: [line] }));

  test('gets no line that cannot be checked', () => {
    expect(() => Guarantee.atLeastReady(1.5)).toThrow('whole number');
    expect(() => Guarantee.atLeastReady(2, { during: [] })).toThrow('Operation.UPDATE');
    expect(Guarantee.atLeastReady(2, { during: [Operation.UPDATE] }).text).toBe('at least 2 ready during update');
  });
});

describe('plan', () => {
  const READY = 'at least 2 ready';
  test.each<[string, string, string, string[]]>([
    ['fewer replicas', manifests(READY), manifests(READY, { replicas: 2 }), ['BREAKS']],
    ['a wider budget', manifests(READY), manifests(READY, { budget: 2 }), ['BREAKS']],
    ['a removed budget', manifests(READY), manifests(READY, { budget: 0 }), ['BREAKS']],
    ['a removed guard', manifests(READY, { ...PARALLEL, guard: true }), manifests(READY, PARALLEL), ['BREAKS']],
    ['a new StatefulSet that breaks it', '', manifests(READY, PARALLEL), ['BREAKS']],
    ['a removed guarantee', manifests(READY), manifests(''), ['WARNING']],
    ['a weaker guarantee', manifests(READY), manifests(`${READY} during update`), ['WARNING']],
    ['a stronger guarantee', manifests('at least 1 ready'), manifests(READY), ['CHANGES']],
    ['more replicas', manifests(READY), manifests(READY, { replicas: 4 }), []],
    ['a guarantee that was refuted before', manifests(READY, { budget: 2 }), manifests(READY, { budget: 3 }), []],
  ])('judges %s', (_, old, next, headlines) => {
    const found = statedIn(old, next);
    expect(found.map(({ headline }) => headline)).toEqual(headlines);
  });
});

describe('a named guarantee', () => {
  const VOTERS = read(manifests('', { ...PARALLEL, votes: true }));
  const DATABASE = read(textOf(manifestsOf((chart) => orders(chart, {}))));
  const QUORUM = { guarantees: ['availability/quorum'], scenarios: ['roll-image'] };
  const where = { file: 'cdk8s-stateful.yaml', line: 1, column: 1 };

  test.each<[object, number]>([
    [QUORUM, 1],
    [{ ...QUORUM, failOn: 'avoidable' }, 0],
    [{ ...QUORUM, severities: { 'availability/quorum': 'warning' } }, 0],
    [{ ...QUORUM, accept: [{ rule: 'availability/quorum', reason: 'updates are watched', where }] }, 0],
    [{ guarantees: ['identity/at-most-one'] }, 0],
    [{ guarantees: ['identity/at-most-one'], scenarios: ['force-deletion'] }, 1],
    [{ guarantees: ['order/create', 'storage/kept'] }, 1],
    [{ guarantees: ['availability/standby', 'storage/kept'] }, 3],
  ])('with %j, the exit code is %d', (options, exitCode) => {
    const report = prove(VOTERS, options);
    expect(report.exitCode).toBe(exitCode);
    expect(text(report, options).includes('PASSED')).toBe(exitCode === 0);
    expect(verboseText(report, options)).not.toContain('nothing is refuted');
  });

  test.each([undefined, 'limit'] as const)('a limit of every such database fails with failOn %s', (failOn) => {
    expect(prove(DATABASE, { guarantees: ['availability/standby'], failOn }).exitCode).toBe(1);
  });

  test.each([undefined, 'error'] as const)('the field that switches it off is named with failOn %s', (failOn) => {
    expect(text(prove(VOTERS, { guarantees: ['order/create'], failOn }))).toContain('podManagementPolicy is Parallel');
  });
});

test('with an autoscaler, the exception names the lowest size that was explored', () => {
  const yaml = manifests('at least 2 ready during scale-down', { replicas: 4, range: [3, 4] });
  const [tick] = prove(read(yaml), {}).sets[0].summary!.statements;
  expect(tick).toMatchObject({ guarantee: 'stated/at-least-ready', status: 'proved' });
  expect(tick.exceptions).toContain('a scale-down below 3 pods');
});

test('a scale-down is out of order only if the pod above stays, and a pod without a node goes at once', () => {
  const [{ counterexample }] = refutedIn(manifests('scales down in order', { ...PARALLEL, replicas: 2 }));
  const { pods } = counterexample!.timeline.steps.at(-1)!.after;
  expect(pods.find(({ name }) => name === 'db-3')?.status).toBe('Terminating');
});

describe.each<[line: string, mutant: Variant, advice: string, repair: Variant]>([
  [
    'at least 2 ready during update',
    { range: [2, 4] },
    'write minReplicaCount: 3 in its ScaledObject',
    { range: [3, 4] },
  ],
  [
    'at least 2 ready during scale-down',
    { range: [1, 4] },
    'write minReplicaCount: 3 in its ScaledObject',
    { range: [3, 4] },
  ],
  [
    'updates at most 1',
    { ...rolling({ partition: 2 }), range: [3, 4] },
    'write partition: 3',
    rolling({ partition: 3 }),
  ],
])('under KEDA, "%s" with %j', (line, mutant, advice, repair) => {
  const [broken, repaired] = [mutant, { ...mutant, ...repair }].map((variant) =>
    manifests(line, { ...variant, keda: true }),
  );

  test('is refuted by a run that its token repeats, and proved after the printed change', () => {
    const [cell] = refutedIn(broken);
    expect(cell.diagnostic!.advice).toBe(`${advice}. With that, it is proved`);
    const replayed = replayToken(read(broken), { token: cell.counterexample!.token! });
    expect([replayed.sameProblem, replayed.gone]).toEqual([true, undefined]);
    const [first] = prove(read(repaired), {}).sets[0].summary!.statements;
    expect(first).toMatchObject({ topic: 'stated', status: 'proved', text: line });
  });

  test('fails a plan that breaks it', () => {
    const rules = affectedBy(planOf(repaired, broken)).flatMap(({ consequences }) => consequences);
    expect(rules).toContainEqual(expect.objectContaining({ rule: 'stated', fails: true }));
  });

  test('has certificates for both answers', () => {
    expect([broken, repaired].map((yaml) => verified(folder(), yaml))).toEqual(
      ['REFUTED', 'PROVED'].map((verdict) => ({
        exitCode: 0,
        out: expect.stringContaining(`verified ${verdict} stated/`),
      })),
    );
  });
});
