/** Goal: each script of `adopt` is valid with its values. ShellCheck reports a value that is missing or unused. */
import { adopted, setIn } from './adopted';
import { RELEASES, rendering } from './releases';
import { OWNER_MARKS } from '../../src/adopt/release/owner';
import * as script from '../../src/adopt/steps/script';
import { SCRIPT_CODE } from '../../src/adopt/steps/script-code';
import { checkJavaScript, checkShell } from '../engines/shared/checkers';

/** The path of each text that `adopt` writes for the releases of the tests, and for each kind of owner. */
const paths = new Map<string, keyof typeof SCRIPT_CODE>();

beforeAll(() => {
  const spies = [jest.spyOn(script, 'scriptFile'), jest.spyOn(script, 'inlineScript')];
  for (const name of Object.keys(RELEASES)) adopted(rendering(name));
  for (const mark of [undefined, ...OWNER_MARKS]) {
    const objects = rendering('postgresql-default');
    const { metadata } = setIn(objects);
    // A live set without a mark has no owner.
    metadata.uid = 'live';
    if (mark) metadata[mark.field] = { ...metadata[mark.field], [mark.key]: 'shop' };
    adopted(objects);
  }
  for (const { mock } of spies) mock.calls.forEach(([path], index) => paths.set(mock.results[index].value, path));
});

test('each script is written for some release', () => {
  expect(new Set(paths.values())).toEqual(new Set(Object.keys(SCRIPT_CODE)));
});

test('ShellCheck finds nothing', () => {
  const scripts = [...paths].filter(([, path]) => path.endsWith('.sh'));
  const texts = scripts.map(([text, path]) =>
    text.startsWith('#!') ? text : `${SCRIPT_CODE[path].split('\n')[0]}\n${text}`,
  );
  const [withoutValues, ...findings] = checkShell([SCRIPT_CODE['engines/postgresql/move.sh'], ...texts]);
  expect(withoutValues.join()).toContain('SC2154 folder');
  const lines = scripts.flatMap(([, path], index) => findings[index].map((finding) => `${path}: ${finding}`));
  expect([...new Set(lines)]).toEqual([]);
});

test('oxlint finds nothing in the JavaScript for MongoDB', () => {
  const documents = SCRIPT_CODE['engines/mongodb/checks.sh'].matchAll(/<< 'END'[^\n]*\n(.*?\n)END\n/gs);
  const [login, ...programs] = [...documents].map(([, code]) => code);
  expect(programs).toHaveLength(3);
  expect(programs.flatMap((program) => checkJavaScript(login + program))).toEqual([]);
});
