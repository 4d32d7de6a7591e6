import { difference } from './difference';
import { file } from './files';
import { APPS } from '../../examples/apps';
import { proofOf, refutedRules } from '../../examples/proof';

const NAMES = ['zookeeper', 'mysql-stateful', 'web', 'mysql'];

/** The rows of the table in a README: `| object | field, or "all of it" for a whole object | reason |`. */
function additionsIn(readme: string): string[] {
  const rows = [...readme.matchAll(/^\| `([^`]+)` \| (?:`([^`]+)`|all of it) \|/gm)];
  return rows.map(([, object, field]) => (field === undefined ? `+ ${object}` : `+ ${object} ${field}`));
}

test.each(NAMES)('%s: the synthesized manifest differs from by-hand.yaml only as its README lists', (name) => {
  const synthesized = APPS.find((example) => example.name === name)!.app.synthYaml() as string;
  expect(difference(file(`${name}/by-hand.yaml`).text, synthesized).sort()).toEqual(
    additionsIn(file(`${name}/README.md`).text).sort(),
  );
});

test('manifests written by hand are proved too, with warnings about what the constructs would add', () => {
  const sets = proofOf(NAMES.map((name) => file(`${name}/by-hand.yaml`))).sets;
  expect(sets.filter(({ verdict }) => verdict !== 'PROVED')).toEqual([]);
  expect(refutedRules(sets, 'error')).toEqual([]);
  expect(refutedRules(sets, 'limit')).toEqual([]);
  expect(refutedRules(sets, 'question')).toEqual([]);
  expect(refutedRules(sets, 'warning').sort()).toEqual([
    'availability/quorum',
    'hygiene/anti-affinity',
    'hygiene/disruption-budget',
    'hygiene/recovery-time',
  ]);
});
