/** Goal: no field of the API is silently ignored by a tick. */
import { readFileSync } from 'fs';
import { allStructs } from '../../src/manifest/api/schema';
import { isStated } from '../../src/manifest/stated';
import { GUARANTEES } from '../../src/prove';
import { FIELDS } from '../../src/prove/caveats/conditions/fields';

/** Our schema has all fields of the admitted kinds, up to the newest release. For other kinds, it has only what is read. */
const DECLARATIONS = readFileSync(require.resolve('cdk8s-plus-28/lib/imports/k8s').replace(/js$/, 'd.ts'), 'utf8');

test.each(Object.keys(FIELDS))('each field of %s has one row', (struct) => {
  const declared = [
    ...DECLARATIONS.matchAll(new RegExp(`@schema io\\.k8s\\.api\\.\\w+\\.v1\\.${struct}#(\\w+)`, 'g')),
  ].map(([, name]) => name);
  const fields = new Set([...[...allStructs().get(struct)!.values()].map(({ name }) => name), ...declared]);
  // The autoscaler of v1 is converted to v2.
  fields.delete('targetCPUUtilizationPercentage');
  expect(FIELDS[struct].flatMap((row) => row.fields).sort()).toEqual([...fields].sort());
});

test('a field that is not modelled has a reason or a condition, about guarantees that exist', () => {
  const rows = Object.values(FIELDS).flat();
  expect(
    rows.filter(({ status, reason, conditions }) => status !== 'modelled' && !reason && conditions.length === 0),
  ).toEqual([]);
  const ids = rows.flatMap(({ conditions }) =>
    conditions.flatMap(({ claims }) => claims.map((claim) => claim.split(' ').at(-1)!)),
  );
  expect(ids.filter((id) => !isStated(id) && !GUARANTEES.some((known) => known.id === id))).toEqual([]);
});
