import { changed, findings } from './sound';

const rule = 'hygiene/partition';
const from = (start: number, partition: number) =>
  changed([
    '  replicas: 3\n',
    `  replicas: 3\n  ordinals: {start: ${start}}\n  updateStrategy: {rollingUpdate: {partition: ${partition}}}\n`,
  ]);

describe(rule, () => {
  it.each([
    [1, 3],
    [2, 4],
    [5, 5],
    [5, 7],
  ])('reports ordinals from %i with partition %i, because none of the three pods is updated', (start, partition) => {
    expect(findings(from(start, partition))).toEqual([
      `${rule} warning 7:36 partition ${partition} of StatefulSet db keeps all 3 pods at the old revision, db-${partition} too`,
    ]);
  });

  it.each([
    [0, 3],
    [0, 7],
    [1, 4],
    [5, 3],
  ])('reports ordinals from %i with partition %i, because no ordinal reaches it', (start, partition) => {
    expect(findings(from(start, partition))).toEqual([
      `${rule} warning 7:36 partition ${partition} of StatefulSet db keeps all 3 pods at the old revision`,
    ]);
  });

  it.each([
    [0, 2],
    [1, 0],
    [1, 2],
    [2, 2],
  ])('accepts ordinals from %i with partition %i', (start, partition) => {
    expect(findings(from(start, partition))).toEqual([]);
  });
});
