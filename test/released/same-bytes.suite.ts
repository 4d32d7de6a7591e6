/** Goal: a refactoring changes no byte. With BEFORE=COMMIT, all programs are compared with that commit. */
import { FEATURE_PROGRAMS } from './comparison/feature-programs';
import { outputOf } from './comparison/output';
import { PROGRAMS } from './comparison/programs';
import { Library, varied } from './comparison/synthesis';
import * as present from '../../src';
import { libraryAt, releasedLibrary } from '../disasters/released-library';

const { BEFORE } = process.env;

const withDefaults = (library: Library, defaults: present.Defaults): Library =>
  varied({ version: '', library }, 'as written', defaults);

if (BEFORE) {
  const before = libraryAt(BEFORE);

  test.each(PROGRAMS)('as written: $name', (program) => {
    expect(outputOf(program, present)).toBe(outputOf(program, before));
  });

  describe.each(Object.values(before.Defaults))('defaults %s:', (defaults) => {
    test.each([...PROGRAMS, ...FEATURE_PROGRAMS])('$name', (program) => {
      expect(outputOf(program, withDefaults(present, defaults))).toBe(
        outputOf(program, withDefaults(before, defaults)),
      );
    });
  });
}

test.each(FEATURE_PROGRAMS.filter(({ name }) => name.startsWith('postgresql, default,')))(
  'the comparison gets objects, and no error, from $name',
  (program) => {
    expect(outputOf(program, withDefaults(present, present.Defaults.V1_3))).toContain('"kind": "StatefulSet"');
  },
);

test('the comparison finds the lines of a script that 1.4.0 has reworded', () => {
  const program = PROGRAMS.find(({ name }) => name === 'cassandra, default, plain')!;
  const outputWith = (release: '1.3.0' | '1.4.0'): string =>
    outputOf(program, withDefaults(releasedLibrary(release), present.Defaults.V1_2));
  const earlier = outputWith('1.3.0');
  expect(outputWith('1.3.0')).toBe(earlier);
  expect(outputWith('1.4.0')).not.toBe(earlier);
});
