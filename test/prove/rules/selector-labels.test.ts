import { changed, findingsOf } from './sound';

const selecting = (label: string) =>
  findingsOf(
    'hygiene/selector-labels',
    changed(
      ['matchLabels: {app: db}}\n  template', `matchLabels: {app: db, ${label}}}\n  template`],
      ['tier: data', label],
    ),
  );

it.each([
  'chart: db-24.1.0',
  'helm.sh/chart: db-1.2',
  'app.kubernetes.io/version: "16"',
  'version: v1.4.1',
  'appVersion: "2.1"',
  'app.kubernetes.io/instance: db-v1.0.0',
])('reports %s', (label) => {
  expect(selecting(label)).toEqual([
    `warning the selector of StatefulSet db has a version in ${label.split(':')[0]}, which the next release changes`,
  ]);
});

it.each(['version: v1', 'chart: db', 'release: stable', 'address: 10.0.0.1', 'shard: "1.2"'])('accepts %s', (label) =>
  expect(selecting(label)).toEqual([]),
);

it('accepts a version among the labels of the pods', () => {
  expect(findingsOf('hygiene/selector-labels', changed(['tier: data', 'chart: db-24.1.0']))).toEqual([]);
});
