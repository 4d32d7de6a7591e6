/** Goal: `diagnose` names the cause of each incident, in the objects that real nodes had. */
import { readdirSync, readFileSync } from 'fs';
import { basename, join } from 'path';
import { gunzipSync } from 'zlib';
import { answerTo, Incident, incidentFile, INCIDENTS, WRONG } from './incidents';
import { diagnosisOf, diagnosisOfText, expectValid } from './live';

const read = (name: string): any[] => JSON.parse(gunzipSync(readFileSync(incidentFile(name))).toString());

test.each(readdirSync(join(__dirname, 'incidents')))('%s', (file) => {
  const name = basename(file, '.json.gz') as Incident;
  const objects = read(name);
  expect(answerTo(objects)).toMatch(INCIDENTS[name]);
  expect(answerTo(objects)).not.toMatch(WRONG);
  expectValid(diagnosisOf(objects));
  for (const pod of objects.filter(({ kind }) => kind === 'Pod')) expect(answerTo([pod])).not.toMatch(WRONG);
});

test('a pasted log shows a full volume', () => {
  const log = 'PANIC:  could not write to file "pg_wal/xlogtemp.31": No space left on device';
  expect(diagnosisOfText(log).workloads).toMatchObject([{ state: 'STUCK', what: expect.stringContaining('is full') }]);
});
