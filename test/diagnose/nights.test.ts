/**
 * Goal: each outage of a real PostgreSQL keeps the repair that has ended it. The suites test/runbooks/diagnose-*.suite.ts
 * have caused the outages, recorded the objects, and typed these commands.
 */
import { diagnosisOf, expectValid } from './live';
import { commandsOf, promisedObjects, verdictsOf } from './promised';
import { diagnosisText } from '../../src/report/diagnose/text';

const ZONE = 'survives the loss of a zone';

function diagnosed(name: string, edit: (objects: any[]) => unknown = () => {}) {
  const objects = promisedObjects(name);
  edit(objects);
  const diagnosis = diagnosisOf(objects);
  expectValid(diagnosis);
  const text = diagnosisText(diagnosis).replace(/\s+/g, ' ');
  return { exitCode: diagnosis.exitCode, verdicts: verdictsOf(diagnosis), commands: commandsOf(diagnosis), text };
}

test('the production example keeps each promise', () => {
  const { exitCode, verdicts, commands } = diagnosed('production');
  expect([exitCode, Object.values(verdicts), commands]).toEqual([0, Array(5).fill('holds'), []]);
});

test.each([
  ['no-synchronous-standby', /no ready standby is synchronous/, /patronictl list$/],
  ['patroni-paused', /STUCK orders has a paused Patroni/, /patronictl resume$/],
  ['patroni-paused-without-primary', /paused Patroni.*has no primary/, /exec orders-1 .* patronictl resume$/],
  ['headless-service-deleted', /lacks its headless Service orders-headless/, /"clusterIP":"None".*kubectl apply/],
  ['standby-damaged', /last error: could not open directory "pg_notify"/, /patronictl reinit orders orders-0/],
  ['standby-volume-lost', /whose volume is in a zone or on a node where/, /delete pvc data-orders-0/],
])('%s', (name, cause, repair) => {
  const { exitCode, text, commands } = diagnosed(name);
  expect(exitCode).toBe(1);
  expect(text).toMatch(cause);
  expect(commands).toContainEqual(expect.stringMatching(repair));
});

test('of volumes in one zone, only those of the standbys are replaced, one at a time', () => {
  const { verdicts, commands } = diagnosed('standbys-in-one-zone');
  expect(verdicts[ZONE]).toBe('broken');
  expect(commands.map((each) => /delete pvc \S+|wait pod\/\S+/.exec(each)?.[0])).toEqual([
    'delete pvc data-orders-1',
    'wait pod/orders-1',
    'delete pvc data-orders-2',
    'wait pod/orders-2',
  ]);
});

test('a label that was added to the selector of the primary is removed', () => {
  const { text, commands } = diagnosed('production', (objects) => {
    objects.find(({ metadata }) => metadata.name === 'orders-read-write').spec.selector.tier = 'database';
  });
  expect(text).toMatch(/^STUCK orders takes no writes, because the Service orders-read-write does not select/);
  expect(text).not.toContain('no primary');
  expect(commands).toEqual([expect.stringContaining('{"spec":{"selector":{"tier":null}}}')]);
});
