import { read, web } from './manifests';
import { type Explorer, type RunOptions, exploreShape, prove, proveWithAnswers } from '../../src/prove';
import type { Shape } from '../../src/prove/question/shape';
import type { Progress } from '../../src/prove/verdict/explorations';

/** Goal: a run uses its input and options, and passes them on to the report. */

const ASKED = { scenarios: ['pod-deleted', 'roll-image'], guarantees: ['rollout/converges'], faults: 0 };
const [SERVICE, SET] = web('', { replicas: 1 }).split('---');
const named = (name: string, replicas = 1): string =>
  SET.replace('name: web', `name: ${name}`).replace('replicas: 1', `replicas: ${replicas}`);
const together = (...sets: readonly string[]): string => [SERVICE, ...sets].join('---');
const budget = (spec: string): string =>
  `\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: b}\nspec: ${spec}\n`;
/** A claim with an amount that the API server accepts with a warning. */
const CLAIM =
  '\napiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: c}\nspec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1500m}}}\n';

describe('a run', () => {
  test('reports the sets of each unit, and refused sets last', () => {
    const units = [
      {
        unit: 'staging',
        manifests: read(
          together(named('refused').replace('serviceName: nginx', 'podManagementPolicy: Sometimes'), named('a')),
        ).manifests,
      },
      { unit: 'prod', manifests: read(together(named('a'), budget('{minAvailable: -1}'), CLAIM)).manifests },
    ];
    const broken = { rule: 'manifest/yaml', severity: 'warning', message: 'said by the reader' } as const;
    const report = prove({ ...read(''), units, diagnostics: [broken], files: 2, passedOver: 1, objects: 5 }, ASKED);
    expect(report.sets.map(({ unit, name, verdict }) => [unit, name, verdict])).toEqual([
      ['staging', 'a', 'PROVED'],
      ['prod', 'a', 'PROVED'],
      ['staging', 'refused', 'INVALID'],
    ]);
    expect(report.diagnostics.map(({ rule, message }) => [rule, message])).toEqual([
      ['manifest/yaml', 'said by the reader'],
      ['rollout/admitted', expect.stringContaining('PodDisruptionBudget.policy "b" is invalid')],
      ['rollout/admitted', expect.stringContaining('fractional byte value "1500m" is invalid')],
    ]);
    expect(report).toMatchObject({ files: 2, passedOver: 1, objects: 5, exitCode: 1 });
  });

  test('proves nothing without a set', () => {
    expect(prove(read(SERVICE), ASKED)).toMatchObject({ sets: [], exitCode: 3 });
  });

  test('reports its progress, and stops on request', () => {
    const progress: Progress[] = [];
    const explore: Explorer['explore'] = (shape, stop, onProgress) => {
      onProgress?.(7);
      return exploreShape(shape, stop).outcome;
    };
    expect(
      prove(read(together(named('a'))), { ...ASKED, explorer: { explore }, onProgress: (each) => progress.push(each) })
        .exitCode,
    ).toBe(0);
    expect(progress).toContainEqual({ set: 'a', scenario: 'roll-image', states: 7 });
    const stopped = prove(read(together(named('a'))), { ...ASKED, stop: () => 'interrupted' });
    expect(stopped).toMatchObject({
      exitCode: 3,
      sets: [{ verdict: 'BOUNDED', cells: [{ exploration: { states: 0, stopped: 'interrupted' } }, {}] }],
    });
  });

  test('explores with the number of faults, the state limit and the reductions of its options', () => {
    const asked = (options: RunOptions) => {
      const shapes: Shape[] = [];
      const explore: Explorer['explore'] = (shape, stop) => {
        shapes.push(shape);
        return exploreShape(shape, stop).outcome;
      };
      const report = prove(read(together(named('a'))), {
        scenarios: ['roll-image'],
        guarantees: ['order/terminate'],
        kubernetes: '1.34',
        ...options,
        explorer: { explore },
      });
      expect(report).not.toHaveProperty('notes');
      return shapes.map(({ problem: { faults }, maxStates, reduces }) => [faults, maxStates, reduces]).at(-1);
    };
    expect(asked({})).toEqual([1, 1_000_000, true]);
    expect(asked({ faults: 0, maxStates: 500_000, reductions: false })).toEqual([0, 500_000, false]);
  });

  test('returns the answers behind its report, for a certificate', () => {
    const { report, answers } = proveWithAnswers(read(together(named('a'), named('b', 2))), ASKED);
    expect(
      answers.map(({ subject, answer: { scenario, verdict, problem } }) => [
        subject.name,
        scenario,
        verdict,
        problem.replicas,
      ]),
    ).toEqual([
      ['a', 'pod-deleted', 'PROVED', 1],
      ['a', 'roll-image', 'PROVED', 1],
      ['b', 'pod-deleted', 'PROVED', 2],
      ['b', 'roll-image', 'PROVED', 2],
    ]);
    expect(report.sets).toHaveLength(2);
  });
});

describe('a shard', () => {
  const RUN = { of: 2, run: 'digest' };
  const refused = named('refused').replace('serviceName: nginx', 'podManagementPolicy: Sometimes');
  const INPUT = read(together(named('a'), refused, named('b', 2), named('c'), named('d', 3)));

  function shard(number: number, options: RunOptions = {}) {
    const expected: Shape[][] = [];
    const explorer: Explorer = {
      explore: (shape, stop) => exploreShape(shape, stop).outcome,
      expect: (shapes) => {
        expected.push([...shapes]);
      },
    };
    const report = prove(INPUT, { ...ASKED, ...options, shard: { ...RUN, number }, explorer });
    return { ...report, expected: expected.map((shapes) => shapes.map(({ problem }) => problem.replicas)) };
  }

  test('proves only its sets, announces their shapes, and reports their places in the whole run', () => {
    const [first, second] = [1, 2].map((number) => shard(number));
    expect(first.sets.map(({ name }) => name)).toEqual(['a', 'c', 'd']);
    expect(second.sets.map(({ name }) => name)).toEqual(['b', 'refused']);
    expect([first.expected, second.expected]).toEqual([[[1, 1, 3, 3]], [[2, 2]]]);
    expect(first.shard).toMatchObject({ ...RUN, number: 1, failOn: 'avoidable', sets: 5, places: [0, 2, 3] });
    expect(second.shard).toMatchObject({ ...RUN, number: 2, places: [1, 4] });
    expect([first.exitCode, second.exitCode]).toEqual([0, 1]);
    // `merge` recognizes common shapes of shards by these names.
    const names = (report: typeof first): string[] => report.shard!.shapes.map(([name]) => name);
    expect(new Set([...names(first), ...names(second)]).size).toBe(6);
    for (const name of names(first)) expect(name).toMatch(/^[0-9a-f]{16}$/);
    expect(names(shard(1))).toEqual(names(first));
    expect(prove(INPUT, { ...ASKED, shard: { ...RUN, number: 1 } }).sets).toEqual(first.sets);
  });

  test('without sets has exit code 0, and passes unused acceptances on to the merge', () => {
    const where = { file: 'cdk8s-stateful.yaml', line: 1, column: 1 };
    const accept = [{ rule: 'hygiene/resources', reason: 'x', set: 'other', where }];
    const { shard: of, ...third } = prove(INPUT, { ...ASKED, accept, shard: { number: 9, of: 9, run: 'digest' } });
    expect(third).toMatchObject({ sets: [], diagnostics: [], exitCode: 0 });
    expect(of!.unused).toMatchObject([{ message: 'there is nothing to accept for hygiene/resources of other' }]);
  });
});
