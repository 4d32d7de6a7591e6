/** Goal: what programs.suite.ts checks also holds with patches, placeholders, two stages and kustomize. */
import { PROGRAMS } from './comparison/programs';
import { compareWithLastRelease } from './comparison/releases';
import { VARIATIONS } from './comparison/synthesis';

beforeEach(() => jest.spyOn(process, 'emitWarning').mockImplementation());

test.each(PROGRAMS)('$name', (program) => {
  const others = VARIATIONS.filter((variation) => variation !== 'as written');
  expect(others.flatMap((variation) => compareWithLastRelease(program, variation))).toEqual([]);
});
