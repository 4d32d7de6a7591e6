import { snippet, textOf } from './manual';
import { readClusterProfile } from '../../src/environment/profile';

/** Goal: the page on cluster profiles has a valid example, and every field. */
const reference = textOf('reference/cluster-profile');
const profile = snippet('reference/cluster-profile', 'profile');

test('the profile in the reference is valid', () => {
  expect(readClusterProfile({ path: 'cluster.yaml', bytes: new TextEncoder().encode(profile) })).toHaveProperty(
    'profile',
  );
});

/** The fields in the first column of the table below a heading. */
function fieldsUnder(heading: string): string[] {
  const section = reference.split(/^#+ /m).find((each) => each.startsWith(heading))!;
  return [...section.matchAll(/^\| (`[^|]+`) \|/gm)].flatMap(([, cell]) =>
    [...cell.matchAll(/`([^`]+)`/g)].map(([, field]) => field),
  );
}

/** For an unknown field, the reader's message lists all fields of that part. */
test.each([
  ['Fields', '?: 1'],
  ['nodes', 'nodes: [{name: a, ?: 1}]'],
  ['storageClasses', 'storageClasses: [{name: a, ?: 1}]'],
  ['volumes', 'volumes: [{name: a, ?: 1, capacity: 1, accessModes: []}]'],
])('the reference has every field: %s', (heading, text) => {
  const read = readClusterProfile({ path: 'cluster.yaml', bytes: new TextEncoder().encode(text.replace('?', 'xyz')) });
  const advice = 'mistakes' in read ? read.mistakes[0].advice : '';
  expect(fieldsUnder(heading).sort()).toEqual(
    /write one of (.*), or leave it out/
      .exec(advice ?? '')?.[1]
      .split(', ')
      .sort(),
  );
});
