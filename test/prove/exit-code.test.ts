import type { Diagnostic, FailOn } from '../../src/manifest/diagnostic';
import { ADMITTED, NOT_RENDERED, REMOVED_API } from '../../src/manifest/findings';
import { readManifests } from '../../src/manifest/read';
import { prove } from '../../src/prove';
import type { Cell } from '../../src/prove/report';
import { exitCodeOf } from '../../src/prove/verdict/exit-code';
import { cell, set } from '../report/fixture';

const finding = (changed: Partial<Diagnostic> = {}): Diagnostic => ({
  rule: 'hygiene/x',
  severity: 'error',
  message: 'it is wrong',
  ...changed,
});
const answer = (changed: Partial<Cell>): Cell => cell('order/create', 'bootstrap', changed);
const exitOf = (cells: Cell[], failOn: FailOn = 'avoidable', diagnostics: Diagnostic[] = []) =>
  exitCodeOf(diagnostics, [set({ cells })], failOn);
const PROVED = answer({});

test.each<[string, Partial<Cell>, FailOn, number]>([
  ['proved', {}, 'avoidable', 0],
  ['refuted', { verdict: 'REFUTED' }, 'avoidable', 1],
  ['refuted and accepted', { verdict: 'REFUTED', accepted: 'we know' }, 'avoidable', 0],
  ['refuted, as for every set of its kind', { verdict: 'REFUTED', everySet: true }, 'warning', 0],
  ['a limit', { verdict: 'REFUTED', severity: 'limit' }, 'avoidable', 0],
  ['a limit, with failOn: limit', { verdict: 'REFUTED', severity: 'limit' }, 'limit', 1],
  [
    'a limit that the manifest can avoid',
    { verdict: 'REFUTED', severity: 'limit', diagnostic: finding({ severity: 'limit', avoidable: true }) },
    'avoidable',
    1,
  ],
  [
    'a finding that is milder than its guarantee',
    { verdict: 'REFUTED', diagnostic: finding({ severity: 'warning' }) },
    'error',
    0,
  ],
  ['invalid', { verdict: 'INVALID' }, 'error', 1],
  ['bounded', { verdict: 'BOUNDED' }, 'avoidable', 3],
  ['vacuous', { verdict: 'VACUOUS' }, 'avoidable', 3],
  ['not modelled', { verdict: 'NOT MODELLED' }, 'avoidable', 3],
])('the exit code for a cell that is %s', (_, changed, failOn, exitCode) => {
  expect(exitOf([PROVED, answer(changed)], failOn)).toBe(exitCode);
});

test.each<[string, Diagnostic[], FailOn, number]>([
  ['input that cannot be read', [finding({ rule: 'manifest/yaml' })], 'avoidable', 2],
  ['an object that the API server rejects', [finding({ rule: ADMITTED })], 'avoidable', 1],
  ['an object of a removed API', [finding({ rule: REMOVED_API })], 'avoidable', 1],
  ['a warning', [finding({ severity: 'warning' })], 'avoidable', 0],
  ['a warning, with failOn: warning', [finding({ severity: 'warning' })], 'warning', 1],
  ['input that was not rendered', [finding({ rule: NOT_RENDERED, severity: 'warning' })], 'error', 3],
])('the exit code for %s beside a proved set', (_, diagnostics, failOn, exitCode) => {
  expect(exitOf([PROVED], failOn, diagnostics)).toBe(exitCode);
});

test('the worst result decides, and without any cell nothing is proved', () => {
  const [refuted, open] = [answer({ verdict: 'REFUTED' }), answer({ verdict: 'BOUNDED' })];
  expect(exitOf([open, refuted])).toBe(1);
  expect(exitOf([refuted], 'avoidable', [finding()])).toBe(2);
  expect(exitCodeOf([], [set({ cells: [PROVED] }), set({ cells: [open] })], 'avoidable')).toBe(3);
  expect(exitOf([])).toBe(3);
  // Without a set, nothing is left open.
  expect(exitCodeOf([], [], 'avoidable')).toBe(0);
  // If only hygiene rules are requested, there are no cells.
  expect(exitCodeOf([], [set({ cells: [], onlyHygiene: true })], 'avoidable')).toBe(0);
  expect(exitCodeOf([], [set({ cells: [PROVED], diagnostics: [finding()] })], 'avoidable')).toBe(1);
});

test('input without a set is inconclusive, unless it may be empty as a repository may', () => {
  const input = { ...readManifests([]), files: 0 };
  expect([prove(input).exitCode, prove({ ...input, mayBeEmpty: true }).exitCode]).toEqual([3, 0]);
});
