/** Goal: a JavaScript program learns of a misspelt property, which would leave a database without what it asks for. */
import { warningsOf } from '../constructs/warnings';
import { database } from '../growth/program';

const SIZE = 'Size.gibibytes(200)';

test.each([
  ['maxstorage', 'maxStorage', SIZE],
  ['max_storage', 'maxStorage', SIZE],
  ['maxStoarge', 'maxStorage', SIZE],
  ['guard', 'guards', '{ deletionProtection: true, installedPolicies: true }'],
  ['storageClasName', 'storageClassName', "'fast'"],
])('%s gets a warning that names %s, which then has an effect', (written, meant, value) => {
  expect(warningsOf(() => database([`${written}: ${value}`]))).toContain(
    `there is no property ${written}: it has no effect. Write ${meant}`,
  );
  expect(database([`${written}: ${value}`])).toEqual(database([]));
  expect(warningsOf(() => database([`${meant}: ${value}`]))).not.toContain('no property');
  expect(database([`${meant}: ${value}`])).not.toEqual(database([]));
});

test.each(["team: 'shop'", "claimSize: 'large'", 'replica: true', 'guard: undefined'])(
  'the property %s of a subclass gets no warning',
  (property) => expect(warningsOf(() => database([property]))).not.toContain('no property'),
);
