/** Goal: what programs.suite.ts checks also holds with patches, placeholders, two stages and kustomize. */
import { PROGRAMS } from './comparison/programs';
import { compareWithReleases } from './comparison/releases';
import { VARIATIONS } from './comparison/synthesis';
import { Defaults } from '../../src';

const RUNS = [
  ...VARIATIONS.filter((variation) => variation !== 'as written').map((variation) => ({ variation })),
  { variation: 'patches' as const, defaults: Defaults.V1_3 },
];

beforeEach(() => jest.spyOn(process, 'emitWarning').mockImplementation());

test.each(PROGRAMS)('$name', (program) => {
  expect(compareWithReleases(program, RUNS)).toEqual([]);
});
