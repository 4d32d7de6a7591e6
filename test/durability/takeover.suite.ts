/** Goal: no order of merges, reverts, late reads and a failover gives two primaries, or one that lacks a write. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

const STEPS = readFileSync(join(__dirname, '../../src/constructs/engines/postgresql/follower/takeover.py'), 'utf8');
const [MERGES, FAILOVERS] = ['4', process.env.FAULTS === '3' ? '2' : '1'];

const search = (input: string) =>
  JSON.parse(execFileSync('python3', [join(__dirname, 'takeover.py'), MERGES, FAILOVERS], { input, encoding: 'utf8' }));

test('a takeover and its revert keep each write, and end with the primary that the program names', () => {
  const { findings, takeovers } = search(STEPS);
  expect(findings).toEqual([]);
  expect(takeovers).toBeGreaterThan(0);
});

test.each([
  ['the follower has all WAL', " and peer['state']['position'] == own['position']", '', 'BEHIND'],
  ['the source has stopped', " and own['fenced_term'] == state['term']", '', 'BEHIND'],
  ['an offer is used once', " and theirs['term'] > state['term'] and 'position'", " and 'position'", 'TWO'],
  ['an offer can be given back', "if is_offered(state, own, peer) and 'asks' in theirs", 'if False', 'STUCK'],
])('the search notices if nothing checks that %s', (_, guard, instead, finding) => {
  expect(STEPS).toContain(guard);
  expect(search(STEPS.replace(guard, instead)).findings).toContain(finding);
});
