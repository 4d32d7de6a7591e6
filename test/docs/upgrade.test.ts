import { ROWS, answers } from './upgrade-table';

test('the table has rows', () => expect(ROWS.length).toBeGreaterThan(0));

// upgrade.thorough.ts compares the whole table.
test.each(ROWS.slice(0, 2))(
  '1.$minor changes $guarantee in $scenario',
  ({ minor, spec, guarantee, scenario, before, then }) => {
    const found = [minor - 1, minor].map((version) =>
      answers(spec, version, { guarantees: [guarantee], scenarios: [scenario] }).get(guarantee),
    );
    expect(found).toEqual([before, then]);
  },
);
