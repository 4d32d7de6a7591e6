import { spawn } from 'child_process';
import { existsSync, mkdirSync, readFileSync } from 'fs';
import { dirname, join } from 'path';
import { setTimeout } from 'timers/promises';
import { runCommands } from '../../src/input/cdk8s/run-command';
import { temporaryFolder } from '../cli/fake';

const folder = temporaryFolder();
const SRC = join(__dirname, '../../src/input');

/** On Linux, an ended process stays in the list until its parent asks for it, and some containers have none that does. */
const isRunning = (pid: number): boolean => {
  try {
    process.kill(pid, 0);
    return !existsSync('/proc/self/stat') || !readFileSync(`/proc/${pid}/stat`, 'utf8').includes(') Z ');
  } catch {
    return false;
  }
};

/** Waits until a condition holds. The time limit of the test is the only one. */
async function until(holds: () => boolean): Promise<void> {
  while (!holds()) await setTimeout(20);
}

test('Ctrl-C while an app runs ends the app and removes the temporary folder', async () => {
  const pidFile = join(folder(), 'pid');
  const script = `
    const { mkdirSync } = require('fs');
    const { inTemporaryFolder } = require('${SRC}/temporary-folder');
    const { runCommands } = require('${SRC}/cdk8s/run-command');
    inTemporaryFolder((temporary) => {
      mkdirSync(temporary + '/new');
      runCommands([{ command: 'sleep 600 & echo "$! $PWD" > ${pidFile}; wait', tree: temporary + '/new', folder: '.', env: {} }]);
    });`;
  const child = spawn(process.execPath, ['-r', 'ts-node/register/transpile-only', '-e', script], {
    cwd: SRC,
    stdio: 'ignore',
  });
  const ended = new Promise((resolve) => {
    child.once('exit', (_code, signal) => resolve(signal));
  });
  await until(() => existsSync(pidFile) && readFileSync(pidFile, 'utf8').endsWith('\n'));
  const [pid, tree] = readFileSync(pidFile, 'utf8').trim().split(' ');
  expect([isRunning(Number(pid)), existsSync(tree)]).toEqual([true, true]);
  child.kill('SIGINT');
  expect(await ended).toBe('SIGINT');
  await until(() => !existsSync(dirname(tree)) && !isRunning(Number(pid)));
});

test('at the time limit an app ends with all that it has started', async () => {
  const tree = join(folder(), 'new');
  mkdirSync(tree);
  expect(runCommands([{ command: 'sleep 600 & echo $! > pid; wait', tree, folder: '.', env: {} }], 3)[0]?.reason).toBe(
    'it took more than 3 s',
  );
  await until(() => !isRunning(Number(readFileSync(join(tree, 'pid'), 'utf8'))));
});

test.each([
  ['echo "main.ts(3,1): error TS2304: Cannot find name"; exit 2', 'main.ts(3,1): error TS2304: Cannot find name'],
  [
    'printf "Traceback:\\n  File $PWD/main.py\\nModuleNotFoundError: No module named x\\n" >&2; exit 1',
    'ModuleNotFoundError: No module named x',
  ],
  ['exit 4', 'it ended with exit code 4'],
  ['true', undefined],
])('the reason of: %s', (command, reason) => {
  const tree = join(folder(), 'new');
  mkdirSync(tree);
  expect(runCommands([{ command, tree, folder: '.', env: {} }])[0]?.reason).toBe(reason);
});

test('commands run at the same time', () => {
  const meeting = (own: string, other: string) => {
    const tree = join(folder(), own);
    mkdirSync(tree);
    return { command: `touch here; until [ -e ../${other}/here ]; do sleep 0.1; done`, tree, folder: '.', env: {} };
  };
  expect(runCommands([meeting('old', 'new'), meeting('new', 'old')], 50)).toEqual([undefined, undefined]);
});
