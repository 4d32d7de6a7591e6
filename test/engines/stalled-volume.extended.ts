/** Goal: a write that waits makes a stalled volume only after its rounds, and only while the device completes nothing. */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '../cli/fake';

const folder = temporaryFolder();
const SOURCE = readFileSync(join(__dirname, '../../src/constructs/toolkit/server/stalled-volume.sh'), 'utf8');

/**
 * The rounds in which the volume counts as stalled. A FIFO without a reader stands for the volume.
 *
 * @param writes a shell expression for the device's completed writes in `$round`. Without it, there is no device
 */
function stalledRounds(shell: string[], writes?: string): string {
  writeFileSync(join(folder(), 'mountinfo'), `1 0 8:0 / / rw\n2 1 8:16 / ${folder()} rw\n3 1 8:32 / ${folder()}x rw\n`);
  const script = `${SOURCE.replaceAll(/\/proc(\/self)?|\/dev\/shm/g, folder())}
    refuse() { refusal=$1; }; clear_refusal() { :; }
    rm -f file; mkfifo file; begin_stall_checks "$PWD/file"
    for round in $(seq 0 12); do
      echo "8 0 sda 0 0 0 0 $round${writes ? `\n8 16 sdb 0 0 0 0 $((${writes}))` : ''}" > diskstats
      if is_volume_stalled; then printf '%s ' "$round"; fi
    done
    cat volume-stalled 2> /dev/null; cat file > /dev/null; wait
    rm file; is_volume_stalled; wait; ls volume-stalled 2> /dev/null || echo over`;
  return execFileSync(shell[0], [...shell.slice(1), '-c', script], { cwd: folder(), encoding: 'utf8' });
}

describe.each([[['dash']], [['bash']], [['busybox', 'sh']]])('%j', (shell) => {
  test.each([
    ['completes nothing', '7', '8 9 10 11 12 volume-stalled\nover\n'],
    ['completes a write in each fifth round', 'round / 5', 'over\n'],
    ['has no figures', undefined, '11 12 volume-stalled\nover\n'],
  ])('a device that %s', (_, writes, expected) => {
    expect(stalledRounds(shell, writes)).toBe(expected);
  });
});
