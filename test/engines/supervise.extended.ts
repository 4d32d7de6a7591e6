/** Goal: a supervised server gets its signal to stop, and its status is that of the container. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { sourceOf } from '../../projenrc/scripts';

describe.each(['sh', 'bash'])('supervise in %s', (shell) => {
  const supervising = (command: string): string[] => [
    '-c',
    `set -eu\n${sourceOf('toolkit/server/supervise.sh')}\nsupervise sh -c "$0"`,
    command,
  ];

  test.each([
    ['exit 0', 0],
    ['exit 3', 3],
    ['kill -9 $$', 137],
  ])('has the status of a server that ends with %s', (command, status) => {
    expect(spawnSync(shell, supervising(command)).status).toBe(status);
  });

  test('passes SIGTERM on, and waits until the server has stopped', async () => {
    const child = spawn(
      shell,
      supervising('trap "sleep 0.3; exit 7" TERM; sleep 0.5; echo started; while sleep 0.1; do :; done'),
    );
    await once(child.stdout, 'data');
    child.kill('SIGTERM');
    expect(await once(child, 'exit')).toEqual([7, null]);
  });
});
