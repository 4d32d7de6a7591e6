import { SOUND, manifestsIn } from './rules/sound';
import { prove } from '../../src/prove';
import { OBSTACLES } from '../../src/prove/rules';

test.each([
  ['for the report and the exploration together', {}],
  ['even if only other guarantees are requested', { guarantees: ['boot/completes'] }],
])('a set is checked for obstacles once %s', (_name, options) => {
  const checks = OBSTACLES.map((rule) => jest.spyOn(rule, 'check'));
  prove(
    { manifests: manifestsIn(SOUND), diagnostics: [], files: 1, objects: 2 },
    { scenarios: ['bootstrap'], ...options },
  );
  expect(checks.map(({ mock }) => mock.calls.length)).toEqual(OBSTACLES.map(() => 1));
  jest.restoreAllMocks();
});
