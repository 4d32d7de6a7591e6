import { Run } from './record';
import { cellOf } from '../../projenrc/record-tables';

const run = (more: Partial<Run>): Run => ({
  date: '',
  commit: '',
  table: 'disasters',
  server: '',
  event: '',
  load: 1,
  cores: 2,
  ...more,
});

test.each<[string, Partial<Run>[]]>([
  ['not run', []],
  ['2 of 2, 4 s, by hand', [{ pause: 9 }, { pause: 4.2, isByHand: true }]],
  ['**1 of 2**, 4 s', [{ error: 'lost', pause: 140 }, { pause: 4 }]],
  ['**0 of 1**', [{ error: 'not within 900 seconds' }]],
])('a cell counts failed runs: %s', (cell, runs) => expect(cellOf(runs.map(run))).toBe(cell));

test.each<[string, Partial<Run>[]]>([
  ['2 of 2', [{ manifests: 'earlier' }, { manifests: 'present' }]],
  ['1 of 1, outdated', [{ manifests: 'earlier' }]],
  ['**1 of 2**, outdated', [{ manifests: 'earlier' }, { manifests: 'present', error: 'lost' }]],
])('a cell is outdated unless a run has passed with the present manifests: %s', (cell, runs) =>
  expect(cellOf(runs.map(run), 'present')).toBe(cell),
);
