/** Goal: the rounds of fence.sh, with a clock and a server that the test scripts. The search has no clocks. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const SCRIPTS = ['observe.sh', 'decide.sh', 'fence.sh']
  .map((name) => readFileSync(join(__dirname, '../../../src/constructs/engines/valkey', name), 'utf8'))
  .join('\n');

const SURROUNDINGS = `
me=db-0 replicas_file=replicas consent=consent unconfirmed=unconfirmed
time=100 role=master lags='0 0' max_lag=1 votes=3 answers=yes takes=yes
date() { echo "$time"; }
refuse() { :; }
clear_refusal() { :; }
view_of() { :; }
secret=old required_password=old
read_password() { echo "$secret"; }
use_password() { used=$1; }
first=0
first_epoch() { echo "$first"; }
query_all_views() { [ "\${used:-old}" = "$required_password" ] && for each in $(seq "$votes"); do echo "3 db-0 master $each"; done; }
send_command() {
  [ "$answers" = yes ] || return
  if [ "$#" -gt 2 ]; then [ "$takes" = yes ] && echo "$6" > setting && echo OK; return; fi
  printf '%s\\n' min-replicas-max-lag "$max_lag" min-replicas-to-write "$(cat setting)" "role:$role"
  for lag in $lags; do echo "slave0:ip=db-1,port=6379,state=online,offset=7,lag=$lag,type=replica"; done
}
rounds() { for _ in $(seq "$1"); do time=$((time + 1)); tend_fence > /dev/null; done; }
echo 3 > replicas; echo 1 > setting; begin_fence 1`;

/** Runs each step and then as many rounds as its number says. Returns min-replicas-to-write after each step. */
function settingsAfter(...steps: [step: string, rounds: number][]): string {
  const cwd = mkdtempSync(join(tmpdir(), 'fence-'));
  const lines = steps.map(
    ([step, rounds]) => `${step}; rounds ${rounds}; cat setting; ls unconfirmed 2> /dev/null || true`,
  );
  try {
    const output = execFileSync('sh', ['-uc', [SCRIPTS, SURROUNDINGS, ...lines].join('\n')], { cwd, encoding: 'utf8' });
    return output.trim().replaceAll('\n', ' ').replaceAll('1000001', 'closed');
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

test('one late answer closes no fence, and silent replicas do', () => {
  expect(settingsAfter(['lags=2', 1], ["lags='0 9'", 9], ["lags='3 3'", 1])).toBe('1 1 closed');
});

test('it opens when a replica is back, and the Sentinels have agreed without a break', () => {
  expect(
    settingsAfter(['lags= votes=1', 9], ['lags=0', 9], ['votes=2', 3], ['votes=1', 1], ['votes=2', 3], [':', 1]),
  ).toBe('closed closed closed closed closed 1');
  expect(settingsAfter(['lags=', 9], ['lags=0', 1])).toBe('closed 1');
});

test('Sentinels that have not heard of its history open it only if all of them agree', () => {
  expect(settingsAfter(['first=1000000 lags= votes=2', 1], ['lags=0', 9], ['votes=3', 4])).toBe('closed closed 1');
});

test('a primary that was paused is fenced, although its replicas look recent', () => {
  expect(settingsAfter([':', 1], ['time=$((time + 4))', 1], [':', 4], [':', 9])).toBe('1 closed 1 1');
  expect(settingsAfter(['answers=no', 4], ['answers=yes', 1])).toBe('1 closed');
});

test('a demoted server loses its fence, and has a moment for its first replica after a promotion', () => {
  expect(settingsAfter(['lags= votes=1', 1], ['role=slave', 1], ['role=master', 3], [':', 1])).toBe(
    'closed 1 1 closed',
  );
});

test('a command whose connection Sentinel closes is repeated', () => {
  expect(settingsAfter(['lags= takes=no votes=1', 1], ['lags=0 takes=yes', 1])).toBe('1 closed');
  expect(settingsAfter(['lags=', 1], ['role=slave takes=no', 3], ['takes=yes', 1])).toBe('closed closed 1');
});

test('it reaches Sentinels that have restarted with a new password', () => {
  expect(settingsAfter(['secret=new required_password=new lags=', 1], ['lags=0', 4])).toBe('closed 1');
});

test('a single server has no fence, and requires a replica again once it has one', () => {
  expect(settingsAfter(['lags= votes=1', 1], ['echo 1 > replicas', 9], ['echo 3 > replicas', 9], ['lags=0', 9])).toBe(
    'closed 0 0 1',
  );
});

test('the settings of a user, an administrator and a switchover stay', () => {
  expect(settingsAfter(['max_lag=10 lags=11', 1], ['lags=12', 1])).toBe('1 closed');
  expect(settingsAfter(['echo 2 > setting; lags=0', 1], ["lags='0 0'", 4])).toBe('1000002 2');
  expect(settingsAfter(['lags=', 1], ['echo 0 > setting', 9])).toBe('closed 0');
  expect(settingsAfter(['lags=', 9], ['lags=0; echo 1000 > setting', 9])).toBe('closed 1001000');
});

test('without a majority it reports its wait, and an administrator can confirm it once', () => {
  expect(
    settingsAfter(
      ['lags= votes=1', 1],
      ['time=200; lags=0', 1],
      ['time=244', 1],
      [':', 1],
      ['touch consent', 1],
      ['lags=', 1],
      ['lags=0', 9],
    ),
  ).toBe('closed closed closed closed unconfirmed 1 closed closed');
});
