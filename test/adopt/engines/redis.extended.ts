/** Goal: after a rollback, the replicas' claims of the first takeover do not count as newer than the primary's. */
import { execFileSync } from 'node:child_process';
import { sourceOf } from '../../../projenrc/scripts';
import { inlineScript } from '../../../src/adopt/steps/script';
import { temporaryFolder } from '../../cli/fake';

const folder = temporaryFolder();

function run(code: string): string {
  const env = { PATH: process.env.PATH, ORDINAL: '0', DATA: '.' };
  return execFileSync('sh', ['-c', code], { cwd: folder(), env, encoding: 'utf8' });
}

test('the move of a primary without Sentinel makes it newer than the replicas of an earlier takeover', () => {
  const earlier = Math.floor(Date.now() / 1000) - 60;
  const values = { settings: '', primary_host: 'db-0', has_sentinel: false, owner: '999:999' };
  run(`cd() { :; }; chown() { :; }; sync() { :; }\n${inlineScript('engines/redis/move.sh', values)}`);
  const note = run(`${sourceOf('valkey/history.sh')}\nread_history; echo "$own_time $own_gaps"`);
  const [time, gapStart, gapEnd] = note.trim().split(/[ -]/).map(Number);
  expect(time).toBeGreaterThan(earlier);
  // A replica whose time is within a gap sets its files aside.
  expect([gapStart < earlier, earlier < gapEnd]).toEqual([true, true]);
});
