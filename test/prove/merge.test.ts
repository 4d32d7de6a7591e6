import { RequestError } from '../../src/base/request';
import type { Diagnostic } from '../../src/manifest/diagnostic';
import { shapeOf } from '../../src/prove/question/shape';
import type { Report, ShardReport } from '../../src/prove/report';
import { merge, isInShard } from '../../src/prove/verdict/shards';
import { ORDINARY } from '../cluster/problems';
import { cell, report, set } from '../report/fixture';

/** Goal: the reports of all shards merge into the report of the whole run, and other combinations are refused. test/cli/many-sets.test.ts tests the command. */

const warning = (message: string): Diagnostic => ({ rule: 'settings/accept', severity: 'warning', message });

/** The report of one of two shards: the first has the sets 0 and 2, the second set 1. Both have explored one common shape. */
function shard(number: 1 | 2, changed: Partial<ShardReport> = {}, whole: Partial<Report> = {}): Report {
  const places = number === 1 ? [0, 2] : [1];
  return report({
    sets: places.map((place) => set({ name: `set-${place}` })),
    hits: 3,
    shard: {
      number,
      of: 2,
      run: 'digest',
      failOn: 'avoidable',
      sets: 3,
      places,
      shapes: [
        ['common', 100],
        [`of ${number}`, number],
      ],
      ...changed,
    },
    ...whole,
  });
}

describe('merged shards', () => {
  test('have all sets in their order and count each shape once', () => {
    const merged = merge([shard(2), shard(1)]);
    expect(merged.sets.map(({ name }) => name)).toEqual(['set-0', 'set-1', 'set-2']);
    // The common shape counts as a hit of the second shard.
    expect(merged).toMatchObject({ explored: 103, shapes: 3, hits: 7, exitCode: 0 });
    expect(merged).not.toHaveProperty('shard');
  });

  test('fail if the cells of one shard fail the run under its --fail-on', () => {
    const limit = [cell('storage/kept', 'scale-up', { verdict: 'REFUTED', severity: 'limit' })];
    const merged = (failOn: ShardReport['failOn']) =>
      merge([shard(1, { failOn }), shard(2, { failOn }, { sets: [set({ cells: limit })] })]).exitCode;
    expect([merged('avoidable'), merged('limit')]).toEqual([0, 1]);
  });

  test('warn about acceptances that no shard needed, after the warnings that all shards have', () => {
    const diagnostics = [warning('said by each')];
    const merged = (...unused: [Diagnostic[] | undefined, Diagnostic[] | undefined]) =>
      merge([
        shard(1, { unused: unused[0] }, { diagnostics }),
        shard(2, { unused: unused[1] }, { diagnostics }),
      ]).diagnostics.map(({ message }) => message);
    expect(merged([warning('a'), warning('b')], [warning('b'), warning('c')])).toEqual(['said by each', 'b']);
    expect(merged([warning('a')], undefined)).toEqual(['said by each']);
    expect(merged(undefined, [warning('a')])).toEqual(['said by each']);
  });

  const DIFFERENT = 'shard 2/2 is from another run than shard 1/2: its';
  const ALIKE = 'prove all shards with the same files, options and version';
  test.each<[string, readonly Report[], string]>([
    ['no report', [], 'there is no report to merge'],
    [
      'a whole run',
      [shard(1), report()],
      'a report is not from a shard: it was made without --shard, and needs no merge',
    ],
    ['one of two', [shard(2)], 'the report of shard 1/2 is missing, and with it the results of its StatefulSets'],
    [
      'some of four',
      [shard(2, { of: 4 })],
      'the report of shard 1/4, 3/4, 4/4 is missing, and with it the results of its StatefulSets',
    ],
    [
      'one of them twice',
      [shard(1), shard(2), shard(2)],
      'shard 2/2 is there twice: name the report of each shard once',
    ],
    [
      'other files or options',
      [shard(1), shard(2, { run: 'other' })],
      `${DIFFERENT} files or its options differ: ${ALIKE}`,
    ],
    ['another number of sets', [shard(1), shard(2, { sets: 4 })], `${DIFFERENT} files or its options differ: ${ALIKE}`],
    [
      'another version of the tool',
      [shard(1), shard(2, {}, { tool: { name: 'cdk8s-stateful', version: '9.9.9' } })],
      `${DIFFERENT} version of this tool is 9.9.9, and not 0.0.0: ${ALIKE}`,
    ],
    [
      'another version of Kubernetes',
      [shard(1), shard(2, {}, { kubernetes: '1.33.13' })],
      `${DIFFERENT} version of Kubernetes is 1.33.13, and not 1.34.4: ${ALIKE}`,
    ],
    [
      'another number of shards',
      [shard(1), shard(2, { of: 3 })],
      `${DIFFERENT.replace('2/2', '2/3')} number of shards is 3, and not 2: ${ALIKE}`,
    ],
    [
      'another --fail-on',
      [shard(1), shard(2, { failOn: 'limit' })],
      `${DIFFERENT} --fail-on is limit, and not avoidable: ${ALIKE}`,
    ],
    [
      'another number of files',
      [shard(1), shard(2, {}, { files: 2 })],
      `${DIFFERENT} number of files is 2, and not 1: ${ALIKE}`,
    ],
    [
      'a missing set',
      [shard(1, { places: [0] }, { sets: [set()] }), shard(2)],
      'the run has 3 StatefulSets, and the reports do not have each of them once: one of them has been changed',
    ],
    [
      'a set twice',
      [shard(1), shard(2, { places: [2] })],
      'the run has 3 StatefulSets, and the reports do not have each of them once: one of them has been changed',
    ],
  ])('are refused with %s', (_, reports, message) => {
    expect(() => merge(reports)).toThrow(new RequestError(message));
  });
});

describe('the assignment of sets to shards', () => {
  const shape = (replicas: number) => shapeOf({ ...ORDINARY, replicas }, [], 100);
  const [one, two, three] = [1, 2, 3].map(shape);
  const shardsOf = (of: number, expected: Parameters<typeof isInShard>[1]): number[] =>
    expected.map((_, at) =>
      Array.from({ length: of }, (__, i) => i + 1).find((number) => isInShard({ number, of, run: '' }, expected)(at))!,
    );

  test('is in turn, except that sets with the same first shape go to the same shard', () => {
    expect(shardsOf(2, [[one], [two], [three], [one], [shape(1)], []])).toEqual([1, 2, 1, 1, 1, 2]);
    expect(shardsOf(3, [[one], [two], [one, two], [two, one], [one], [one, two]])).toEqual([1, 2, 3, 1, 1, 3]);
    expect(shardsOf(1, [[one], [two]])).toEqual([1, 1]);
  });
});
