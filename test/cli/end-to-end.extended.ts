import { spawnSync } from 'child_process';
import { existsSync, mkdtempSync, openSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { compiledInto, ENVIRONMENT } from './compiled';
import { STATEFUL_SET, temporaryFolder } from './fake';

// Tests the process, its streams and its exit code. Everything else is tested without a process.

const program = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-'));
const COMMAND = [compiledInto(program)];
afterAll(() => rmSync(program, { recursive: true, force: true }));
const folder = temporaryFolder();

function cli(args: string[], options: { input?: string; environment?: Record<string, string> } = {}) {
  return spawnSync(process.execPath, [...COMMAND, ...args], {
    encoding: 'utf8',
    input: options.input,
    env: { ...ENVIRONMENT, ...options.environment },
  });
}

const MAJORITY = STATEFUL_SET.replace(
  '  name: web\n',
  '  name: web\n  annotations: { cdk8s-stateful/readiness: majority }\n',
);

test('a set that never boots fails with its counterexample and exit code 1, and without colours, as this is no terminal', () => {
  const ran = cli(['prove', '-', '--guarantee', 'boot/completes', '--scenario', 'bootstrap'], {
    input: MAJORITY,
    environment: { FORCE_COLOR: '1' },
  });
  expect({ status: ran.status, stderr: ran.stderr }).toEqual({ status: 1, stderr: '' });
  expect(ran.stdout).toContain('web: FAILED');
  expect(ran.stdout).toContain('Exit 1: change what is named above');
  expect(ran.stdout).not.toContain('\u001b');
});

test('the same input gives the same bytes, whatever the time zone, the language and the folder', () => {
  writeFileSync(join(folder(), 'web.yaml'), STATEFUL_SET);
  const args = ['prove', join(folder(), 'web.yaml'), '--scenario', 'bootstrap', '--output', 'json'];
  const [first, second] = [
    { TZ: 'UTC', LC_ALL: 'C' },
    { TZ: 'Asia/Tokyo', LC_ALL: 'de_DE.UTF-8' },
  ].map((environment) => cli(args, { environment }));
  expect(first.stdout).toBe(second.stdout);
  expect(JSON.parse(first.stdout)).toMatchObject({ formatVersion: '1.0', exitCode: first.status });
});

test('a scenario that does not apply to the set is a usage error', () => {
  const ran = cli(['replay', '-', '--scenario', 'restart-all'], {
    input: STATEFUL_SET.replace('replicas: 3', 'replicas: 0'),
  });
  expect({ status: ran.status, stdout: ran.stdout }).toEqual({ status: 2, stdout: '' });
  expect(ran.stderr).toBe('error: the scenario restart-all does not apply to web: replicas is 0\n');
});

test('a reader may close the pipe early', () => {
  const ran = spawnSync(
    'sh',
    ['-c', `"${process.execPath}" ${COMMAND.join(' ')} replay - --scenario roll-image | head -1`],
    {
      encoding: 'utf8',
      input: STATEFUL_SET,
      env: ENVIRONMENT,
    },
  );
  expect(ran.stdout).toBe('StatefulSet default/web, scenario roll-image, Kubernetes 1.34.4\n');
  expect(ran.stderr).toBe('');
});

(existsSync('/dev/full') ? test : test.skip)(
  'output that cannot be written is not taken for a verdict (skipped where there is no /dev/full)',
  () => {
    const ran = spawnSync(process.execPath, [...COMMAND, 'prove', '-', '--scenario', 'bootstrap'], {
      encoding: 'utf8',
      input: STATEFUL_SET,
      env: ENVIRONMENT,
      stdio: ['pipe', openSync('/dev/full', 'w'), 'pipe'],
    });
    expect({ status: ran.status, stderr: ran.stderr }).toEqual({
      status: 2,
      stderr: 'error: the output cannot be written: ENOSPC\n',
    });
  },
);
