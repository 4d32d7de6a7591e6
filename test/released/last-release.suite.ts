/** Goal: the changelog names what an update restarts, and a timeline is the same in each release of the scripts. */
import { synthesizeSample, withRestarts } from './comparison/restarts';
import { read } from '../../projenrc/files';
import * as present from '../../src';
import { timeline } from '../../src/jest';
import { postgresql } from '../engines/postgresql/descriptor';

test.each(['bootstrap', 'rollback'])('the timeline of %s has no hash', (scenario) => {
  const text = timeline(synthesizeSample(present, { descriptor: postgresql, mode: { options: {} } }), scenario);
  expect(text).toContain('create revision');
  expect(text).not.toMatch(/db-[4-9bcdf]{6,}/);
});

test('the changelog has the table of `npm run generate -- restarts`', () => {
  expect(read('CHANGELOG.md')).toBe(withRestarts(read('CHANGELOG.md')));
});
