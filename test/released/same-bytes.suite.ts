/** Goal: a refactoring changes no byte. With BEFORE=COMMIT, all programs are compared with that commit. */
import { FEATURE_PROGRAMS } from './comparison/feature-programs';
import { outputOf } from './comparison/output';
import { PROGRAMS } from './comparison/programs';
import { varied } from './comparison/synthesis';
import * as present from '../../src';
import { libraryAt, releasedLibrary } from '../disasters/released-library';

const { BEFORE } = process.env;

if (BEFORE) {
  const [before, after] = [libraryAt(BEFORE), present].map((library) => varied(library, 'as written'));

  test.each([...PROGRAMS, ...FEATURE_PROGRAMS])('$name', (program) => {
    expect(outputOf(program, after)).toBe(outputOf(program, before));
  });
}

test.each(FEATURE_PROGRAMS.filter(({ name }) => name.startsWith('postgresql, default,')))(
  'the comparison gets objects, and no error, from $name',
  (program) => {
    // Continuous backups need no scratch PVC.
    expect(outputOf(program, present)).toMatch(/"kind": "StatefulSet"|has a scratchClaim/);
  },
);

test('the comparison finds the lines of a script that 1.4.0 has reworded', () => {
  const program = PROGRAMS.find(({ name }) => name === 'cassandra, default, plain')!;
  const outputWith = (release: '1.3.0' | '1.4.0'): string => outputOf(program, releasedLibrary(release));
  const earlier = outputWith('1.3.0');
  expect(outputWith('1.3.0')).toBe(earlier);
  expect(outputWith('1.4.0')).not.toBe(earlier);
});
