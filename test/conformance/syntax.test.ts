import { readFileSync, readdirSync } from 'fs';
import { join, resolve } from 'path';
import { TRIALS } from '../../conformance/mutants/list';
import { mutated } from '../../conformance/mutants/program';
import { Program, tokensOf } from '../../conformance/mutants/syntax';
import { MUTANTS as ACTORS } from '../prove/actors/mutants';

/**
 * Goal: a mutant replaces exactly the code of its rule, whatever the layout, comments and names.
 */
const RULE = 'if (isBroken(pod)) return ERROR;';
const FILE = `
import { isBroken } from './pods';
function first(pod: number): number {
  if (isBroken(pod)) return ERROR;
  return GO;
}
function second(pod: number): number {
  if (isBroken(pod)) return GO;
  return ERROR;
}`;

/** The code without layout and comments. */
const plain = (code: string): string => code.replace(/\s+/g, ' ');

test.each([
  ['line breaks', FILE.replace('return ERROR;\n  return GO;', '\n    return ERROR;\n  return GO;')],
  ['comments', FILE.replace('(pod)) return ERROR', '(pod) /* or gone */) // as upstream does\n    return ERROR')],
  ['a name of the function', FILE.replace('first(pod', 'first(place').replace('isBroken(pod)', 'isBroken(place)')],
  ['a name of the file', FILE.replaceAll('isBroken', 'hasFailed')],
])('%s make no difference', (_, file) => {
  expect(file).not.toBe(FILE);
  const broken = new Program(file).replace(RULE, 'if (isBroken(pod)) return EXIT;');
  expect(plain(broken)).toMatch(/\((pod|place): number\): number \{ if \((isBroken|hasFailed)\(\1\)\) return EXIT;/);
  expect(plain(broken)).toContain('return GO; return ERROR;');
});

test.each([
  ['quotes', 'tell(\'a "pod"\');', 'tell("a \\"pod\\"");'],
  ['commas before a closing bracket', 'tell([1, 2], 3);', 'tell([\n  1,\n  2,\n], 3);'],
  ['such commas, where the rule has them', 'tell([1,\n2,\n],);', 'tell([1, 2]);'],
  ['comments in a template', 'tell(`${a}/${{ b }.b}/`);', 'tell(`${a /* first */}/${{ b }.b}/`);'],
  ['slashes', 'tell(a / b, /[/"]/g.test(c) / 2);', 'tell(a/b, /[/"]/g.test(c)/2);'],
])('%s make no difference either', (_, right, file) => {
  const broken = new Program(`before();\n${file}\nafter();`).replace(right, 'broken();');
  expect(broken.split(/\s+/)).toEqual(['before();', 'broken();', 'after();']);
});

test.each([
  ['is not there', 'if (isBroken(pod)) return EXIT + 1;', 0],
  ['is there twice', 'if (isBroken(pod)) return', 2],
  // One of the names could be a new one, but the old one is still in use.
  ['has its names exchanged', 'if (pod(isBroken)) return ERROR;', 0],
  ['has one name for two things', 'function first(pod: pod): pod {', 0],
  ['is the same but for its names in two places', 'function third(pod: number): number {', 2],
  ['is there only as a text', '"if (isBroken(pod)) return ERROR;"', 0],
])('what %s is refused', (_, right, places) => {
  expect(() => new Program(FILE).replace(right, '')).toThrow(`stands in ${places} places, not in one: ${right}`);
});

test('half a token is refused', () => {
  const half = "import { isBroken } from './po";
  expect(() => new Program(FILE).replace(half, '')).toThrow('This code does not consist of whole tokens');
});

describe('every mutant', () => {
  const actors = ACTORS.map(([rule, mutant]) => ({ ...mutant, rule, file: `src/${mutant.file}` }));
  const all = [...TRIALS.flatMap(({ mutants }) => mutants), ...actors];

  test('has its place', () => {
    const faultOf = (mutant: (typeof all)[number]): string => {
      try {
        return mutated(mutant) === '' ? mutant.rule : '';
      } catch (error) {
        return (error as Error).message;
      }
    };
    expect(all.map(faultOf).filter((fault) => fault !== '')).toEqual([]);
  });

  // A mutant with an undefined name would fail for any rule.
  test('puts in only names that the sources have', () => {
    const src = resolve(__dirname, '..', '..', 'src');
    const namesIn = (code: string): string[] =>
      tokensOf(code)
        .filter(({ isName }) => isName)
        .map(({ text }) => text);
    const files = readdirSync(src, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.ts'));
    const names = new Set(files.flatMap((file) => namesIn(readFileSync(join(src, file), 'utf8'))));
    expect(all.flatMap(({ wrong }) => namesIn(wrong)).filter((name) => !names.has(name))).toEqual([]);
  });
});
