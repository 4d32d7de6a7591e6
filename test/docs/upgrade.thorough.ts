import { ROWS, answers } from './upgrade-table';

/** Goal: the table has every answer that changes from one minor version to the next. */
const MINORS = Array.from({ length: 11 }, (_, n) => 28 + n);
const rolls = (fields: string): string => `updateStrategy: {rollingUpdate: {${fields}}}`;
const RETENTION = 'persistentVolumeClaimRetentionPolicy';
const FIELDS = [
  ['', 'podManagementPolicy: Parallel'],
  [
    '',
    rolls('partition: 1'),
    rolls('maxUnavailable: 2'),
    rolls('partition: 1, maxUnavailable: 2'),
    'updateStrategy: {type: OnDelete}',
  ],
  ['', 'minReadySeconds: 10'],
  ['', `${RETENTION}: {whenScaled: Delete}`, `${RETENTION}: {whenDeleted: Delete}`],
];
const SETS = FIELDS.reduce<readonly string[][]>(
  (sets, field) => sets.flatMap((set) => field.map((one) => [...set, one])),
  [[]],
).map((fields) => fields.filter((field) => field !== '').join('\n  '));

test('the table has all answers that change from version to version', () => {
  const changes = SETS.flatMap((spec) => {
    const versions = MINORS.map((minor) => answers(spec, minor));
    return versions.slice(1).flatMap((after, index) =>
      [...after].flatMap(([guarantee, then]) => {
        const before = versions[index].get(guarantee);
        return before === then ? [] : [`1.${MINORS[index + 1]} ${guarantee}: ${before}, then ${then}`];
      }),
    );
  });
  expect([...new Set(changes)].sort()).toEqual(
    [...new Set(ROWS.map((row) => `1.${row.minor} ${row.guarantee}: ${row.before}, then ${row.then}`))].sort(),
  );
});
