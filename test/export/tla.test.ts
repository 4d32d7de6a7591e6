import { readFileSync } from 'fs';
import { join } from 'path';
import { GUARANTEES, PROBLEMS } from './tla-problems';
import { CASCADE_BACKGROUND, EDIT_DELETE_SET, EDIT_DRAIN_ANY_NODE } from '../../src/cluster/problem';
import type { Problem } from '../../src/cluster/problem';
import { ALL_REDUCTIONS } from '../../src/cluster/reductions';
import type { Exportable } from '../../src/export/exporter';
import { tla } from '../../src/export/tla';
import { withConstants } from '../../src/export/tla/constants';
import { MODULE as EMBEDDED } from '../../src/export/tla/module-code';
import { ORDINARY } from '../cluster/problems';

/**
 * Goal: an exported module is StatefulSet.tla with the constants of the problem, and it covers the problem or is refused. tla.suite.ts checks with TLC that the model
 * is right.
 */
const exportable = (problem: Problem, change: Partial<Exportable> = {}): Exportable => ({
  title: 'a set',
  problem,
  set: problem,
  guarantees: GUARANTEES,
  converges: 'rollout/converges',
  version: '1.2.3',
  name: 'Model',
  ...change,
});
const exported = (problem: Problem, change: Partial<Exportable> = {}) => tla(exportable(problem, change)).text;

const SOURCES = join(__dirname, '../../src/export/tla');
const MODULE = readFileSync(join(SOURCES, 'StatefulSet.tla'), 'utf8');

test('module-code.ts has the text of StatefulSet.tla', () => {
  expect(EMBEDDED).toBe(MODULE);
});

test('StatefulSet.tla and StatefulSet.cfg are the export of a rolling update', () => {
  const [, roll] = PROBLEMS.find(([name]) => name === 'Roll')!;
  const { text, beside } = tla(exportable(roll, { name: 'StatefulSet' }));
  expect(text.replace(/^\\\* a set\.\n.*\n\\\*\n/m, '')).toBe(MODULE);
  expect(beside).toEqual({ ending: '.cfg', text: readFileSync(join(SOURCES, 'StatefulSet.cfg'), 'utf8') });
});

test('every constant gets its value from the problem', () => {
  const [, constants] = MODULE.split(/^-{70,}$/m);
  const unset = constants.replace(/^(\w+ ==) .*?( *\\\*.*)?$/gm, '$1 UNSET$2');
  expect(unset.match(/UNSET/g)!.length).toBeGreaterThan(30);
  for (const [, problem] of PROBLEMS) expect(withConstants(unset, problem)).not.toMatch(/UNSET|undefined|NaN|\[object/);
});

/** The module without comments and strings. */
const CODE = MODULE.replace(/\\\*.*$/gm, '').replace(/"[^"\n]*"/g, '""');
const DEFINED = [...CODE.matchAll(/^([A-Z]\w*)(?:\([^()]*\))? ==/gm)].map(([, name]) => name);
const LANGUAGE = [
  'MODULE',
  'EXTENDS',
  'VARIABLES',
  'RECURSIVE',
  'LET',
  'IN',
  'IF',
  'THEN',
  'ELSE',
  'CASE',
  'EXCEPT',
  'CHOOSE',
  'DOMAIN',
  'SUBSET',
  'UNCHANGED',
  'TRUE',
  'FALSE',
  'BOOLEAN',
  'Integers',
  'Sequences',
  'FiniteSets',
  'Append',
  'Len',
  'Head',
  'Tail',
  'Cardinality',
  'StatefulSet',
  'A',
  'E',
  'S',
  'WF_vars',
];

test('every operator is defined, once', () => {
  const used = new Set([...CODE.matchAll(/\b[A-Z]\w*/g)].map(([name]) => name));
  expect([...used].filter((name) => !DEFINED.includes(name) && !LANGUAGE.includes(name))).toEqual([]);
  expect(DEFINED.filter((name, n) => DEFINED.indexOf(name) !== n)).toEqual([]);
});

test('every property of a configuration is defined', () => {
  const asked = [
    ...tla(exportable(ORDINARY)).beside!.text.matchAll(/^(?:SPECIFICATION|INVARIANT|PROPERTY) (\w+)$/gm),
  ].map(([, name]) => name);
  expect(asked).toHaveLength(GUARANTEES.length + 3);
  expect(asked.filter((name) => !DEFINED.includes(name))).toEqual([]);
});

test('it is ASCII, and its lines are short', () => {
  expect(MODULE).toMatch(/^[\n\x20-\x7e]*$/);
  expect(MODULE.split('\n').filter((line) => line.length > 120 || /\s$/.test(line))).toEqual([]);
});

test('a title cannot leave its comment', () => {
  const text = exported(ORDINARY, { title: 'a \u00e9\u2028set\nNext == FALSE' });
  expect(text).toContain('\\* a ??set?Next == FALSE.\n');
  expect(text.match(/^Next ==/gm)).toHaveLength(1);
});

test('guarantees without a property are named at the top', () => {
  const { text, beside } = tla(exportable(ORDINARY, { guarantees: ['order/create', 'availability/quorum'] }));
  expect(text).toContain('\\* Not checked here: availability/quorum.\n');
  expect(beside!.text.match(/^PROPERTY .*$/gm)).toEqual(['PROPERTY OrderCreate', 'PROPERTY Converges']);
});

test('convergence is checked only if the scenario has a final state', () => {
  const { converges, ...endless } = exportable(ORDINARY);
  expect(converges).toBeDefined();
  for (const each of [endless, exportable({ ...ORDINARY, everyStart: true })])
    expect(tla(each).beside!.text).not.toContain('Converges');
});

test.each<[string, Partial<Problem>, string]>([
  ['nodes', { nodes: true }, 'nodes are part of the state'],
  ['a drain', { nodes: true, edits: [{ kind: EDIT_DRAIN_ANY_NODE, argument: 0 }] }, 'nodes are part of the state'],
  ['nothing but placing', { onlyPlacing: true }, 'nodes are part of the state'],
  ['a set that is deleted', { edits: [{ kind: EDIT_DELETE_SET, argument: CASCADE_BACKGROUND }] }, 'the set is deleted'],
  ['several claims', { claims: 2 }, 'several claims'],
  ['revisions', { revisions: true }, 'revisions'],
  ['reductions', { reductions: ALL_REDUCTIONS }, 'reductions take states together'],
])('%s: refused, because something would be left out', (_, change, words) => {
  expect(() => exported({ ...ORDINARY, ...change })).toThrow(words);
});

test.each(['Model', 'a_1', '1a', '_x'])('a module can be called %s', (name) =>
  expect(exported(ORDINARY, { name })).toContain(` MODULE ${name} `),
);

test.each(['', 'my-set', 'a b', '12', '_', 'WF_x', 'IF', 'Naturals', 'Integers', 'm\u00e4h'])(
  'a module cannot be called %p',
  (name) => {
    expect(() => exported(ORDINARY, { name })).toThrow('not a valid name');
  },
);
