import { existsSync, mkdirSync } from 'fs';
import { join } from 'path';
import * as explorer from '../../src/prove/question/explorer';
import { type Shape, shapeOf } from '../../src/prove/question/shape';
import { temporaryFolder } from '../cli/fake';
import { ORDINARY } from '../cluster/problems';

/**
 * Goal: a test suite explores each question once. Method: the matchers' explorer is loaded anew, as each test file loads it, and what it
 * explores itself is counted.
 */
const SMALL: Shape = shapeOf({ ...ORDINARY, slots: 2, faults: 1 }, ['order/create'], 10_000);
const folder = temporaryFolder();
const here = process.cwd();
const { env } = process;
afterEach(() => {
  process.chdir(here);
  process.env = env;
});

/** How many states a test file finds, and how often it explores for that, asked twice. */
function inNewFile(): { states: number; explored: number } {
  let found = { states: 0, explored: 0 };
  jest.isolateModules(() => {
    const loaded = jest.requireActual<typeof explorer>('../../src/prove/question/explorer');
    const explore = jest.spyOn(loaded, 'exploreShape');
    const { REMEMBERING } =
      jest.requireActual<typeof import('../../src/cache/remembering')>('../../src/cache/remembering');
    const [first, again] = [1, 2].map(() => REMEMBERING.explore(SMALL, () => undefined));
    expect(again).toBe(first);
    expect(REMEMBERING.recall!('a question', () => 'an answer')).toBe('an answer');
    found = { states: first.exploration.states, explored: explore.mock.calls.length };
  });
  return found;
}

test.each([
  ['the cache of the user', () => ({ XDG_CACHE_HOME: folder() }), () => join(folder(), 'cdk8s-stateful')],
  ['a directory of the job in CI', () => ({ CI: 'true' }), () => join(folder(), 'node_modules/.cache/cdk8s-stateful')],
])('a second test file takes it from %s', (_, variables, kept) => {
  mkdirSync(join(folder(), 'node_modules'));
  process.chdir(folder());
  process.env = { ...env, CI: '', ...variables() };
  const { states } = explorer.exploreShape(SMALL, () => undefined).outcome.exploration;
  expect(states).toBeGreaterThan(10);
  expect(inNewFile()).toEqual({ states, explored: 1 });
  expect(inNewFile()).toEqual({ states, explored: 0 });
  expect(existsSync(kept())).toBe(true);
});

test('without a folder, each file explores once', () => {
  process.chdir(folder());
  process.env = { ...env, CI: 'true' };
  expect([inNewFile(), inNewFile()].map(({ explored }) => explored)).toEqual([1, 1]);
});
