/** Goal: `plan` has the result of each trial, and each row of the table decides a trial. */
import { TRIALS, planOf, predicted } from './trials';
import type { Row } from '../../src/plan/tools/row';
import { TABLE } from '../../src/plan/tools/table';
import { planText } from '../../src/report/plan/text';

test.each(TRIALS)('$name', (trial) => {
  expect(predicted(trial)).toBe(trial.result);
});

const ROWS = (Object.values(TABLE) as Row[][]).flatMap((rows) => rows.map((row) => ({ id: row.id, row, rows })));

test.each(ROWS)('without the row $id, its trial has another plan', ({ id, row, rows }) => {
  const trial = TRIALS.find(({ name }) => name.split(',')[0].split(' and ').includes(id))!;
  const withRow = planText(planOf(trial));
  const at = rows.indexOf(row);
  rows.splice(at, 1);
  try {
    // Without the last row of a tool, there may be no plan at all.
    expect(() => expect(planText(planOf(trial))).toBe(withRow)).toThrow();
  } finally {
    rows.splice(at, 0, row);
  }
});
