/** Goal: the decisions of a start under Sentinel, for the server db-0. The search has no five servers and no clocks. */
import { execFileSync } from 'node:child_process';
import { sourceOf } from '../../../projenrc/scripts';

/** Lines are written with semicolons, and hosts without their Service. */
function decide(name: string, ...args: (string | number)[]): string {
  const texts = args.map((each) => String(each).replaceAll('; ', '\n').replace(/db-\d/g, '$&.db-headless'));
  const code = `${sourceOf('valkey/decide.sh')}\ndecide_${name} "$@"`;
  return execFileSync('sh', ['-euc', code, 'sh', ...texts], { encoding: 'utf8' })
    .trim()
    .replaceAll('.db-headless', '');
}

const peers = (states: string): string =>
  states
    .split(' ')
    .map((state, index) => state && `db-${index + 1} ${state}`)
    .join('; ');

test.each([
  ['', '', 'bootstrap'],
  ['', 'waiting waiting', 'bootstrap'],
  ['', 'waiting silent', 'await-primary'],
  ['3 db-0 s_down,master db-1', 'eligible silent', 'await-successor'],
  ['3 db-1 master db-1', 'primary waiting', 'follow db-1'],
  ['3 db-1 master db-1', 'primary silent', 'await-sentinels db-2'],
  ['3 db-1 master db-1', 'primary silent waiting waiting', 'follow db-1'],
  ['3 db-1 master db-1', 'primary silent silent waiting', 'await-sentinels db-2 db-3'],
  ['4 db-2 master db-2; 3 db-1 master db-1', 'primary eligible', 'await-primary'],
  ['4 db-1 master db-1; 4 db-2 master db-2', 'eligible primary', 'follow db-2'],
])('an empty server with the views "%s" and the peers "%s": %s', (views, states, expected) => {
  expect(decide('join', 'db-0', views, peers(states), '')).toBe(expected);
});

test('only ordinal 0 bootstraps, and the override ignores silent servers', () => {
  expect(decide('join', 'db-1', '', 'db-0 waiting; db-2 waiting', '')).toBe('await-primary');
  expect(decide('join', 'db-0', '3 db-1 master db-1', peers('primary silent'), 'yes')).toBe('follow db-1');
});

const LATE = '3 db-0 s_down,o_down,master self; 3 db-0 s_down,master db-1';

test.each([
  ['4 db-0 master self; 4 db-1 master db-1', 'primary eligible', 'follow db-1'],
  ['3 db-0 master self; 3 db-0 master db-1', 'eligible silent', 'confirmed'],
  ['3 db-0 master self; 3 db-0 master db-1', 'eligible silent silent silent', 'wait'],
  ['3 db-0 master self; 3 db-0 master,silent db-1', 'ineligible silent', 'wait'],
  ['3 db-0 master self; 3 db-0 master db-1; 3 db-0 master,failover_in_progress db-2', 'eligible eligible', 'wait'],
  ['', 'ineligible waiting', 'confirmed'],
  [LATE, 'ineligible silent', 'confirmed'],
  [LATE, 'eligible silent', 'wait'],
])('the primary of epoch 3 with the views "%s" and the peers "%s": %s', (views, states, expected) => {
  expect(decide('rejoin', 'db-0', views, peers(states), 3)).toBe(expected);
});

// A Sentinel that still calls the address of the last pod reports no fault at first, and then replaces the primary.
test.each([
  ['a1', 100, 'confirmed'],
  ['a1', 3000, 'wait'],
  ['', 100, 'wait'],
])('a restarted primary whose Sentinel peer has the run id "%s" and %d ms of silence: %s', (id, silence, expected) => {
  const answer = `ip db-0 config-epoch 3 flags master runid '${id}' last-ok-ping-reply ${silence}`;
  const sentinel = `send_command() { case $* in *announce-ip) echo "$1" ;; *) printf '%s\\n' ${answer} ;; esac; }`;
  const code = `${sourceOf('valkey/observe.sh')}\n${sentinel}\nprimary_name=db\nview_of db-1`;
  const view = execFileSync('sh', ['-euc', code], { encoding: 'utf8' }).trim();
  expect(decide('rejoin', 'db-0', `3 db-0 master self; ${view}`, peers('eligible silent'), 3)).toBe(expected);
});

test.each([
  ['db-1 1000', 0, 'stand'],
  ['db-1 999; db-2 1001', 419, 'yield db-2'],
  ['db-2 1001', 420, 'stand'],
  ['db-1 ', 59, 'yield db-1'],
  ['db-1 ', 60, 'stand'],
])('a replica that last wrote at 1000, beside "%s", after %d seconds: %s', (writes, waited, expected) => {
  expect(decide('precedence', 1000, writes, waited, 300)).toBe(expected);
});

test.each([
  ['3 db-0 master self; 3 db-0 master db-1', 3, 'confirmed'],
  ['3 db-0 master self; 3 db-0 master db-1', 5, 'wait'],
  ['3 db-0 master self; 3 db-0 master db-1', 2, 'confirmed'],
  ['3 db-0 master self', 2, 'wait'],
  ['', 3, 'wait'],
  ['4 db-2 master db-2; 3 db-0 master self; 3 db-0 master db-1', 3, 'wait'],
  ['4 db-2 s_down,master db-2; 3 db-0 master self; 3 db-0 master db-1', 3, 'wait'],
  // Two Sentinels have taken only the epoch of the election.
  ['4 db-0 master self; 4 db-0 master db-1; 4 db-2 master db-2', 3, 'wait'],
  // A Sentinel names the former primary.
  ['4 db-0 master self; 4 db-0 master db-1; 4 db-1 s_down,master db-2', 3, 'confirmed'],
  ['4 db-0 master self; 4 db-0 master db-1; 3 db-2 master db-2', 3, 'confirmed'],
  ['3 db-0 master self; 3 db-0 master db-1; 3 db-0 master,failover_in_progress db-2', 3, 'wait'],
  ['3 db-0 master self; 3 db-0 s_down,master db-1', 3, 'wait'],
  ['3 db-0 master self; 3 db-0 master,silent db-1', 3, 'wait'],
  ['3 db-0 master self; 3 db-0 master,disconnected,silent,patient db-1', 3, 'confirmed'],
])('a fenced primary with the views "%s" of %d servers: %s', (views, servers, expected) => {
  expect(decide('confirmation', 'db-0', views, servers, 0)).toBe(expected);
});
