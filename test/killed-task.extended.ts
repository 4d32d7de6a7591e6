/** Goal: a check whose process is killed, as when memory runs out, does not pass. */
import { spawnSync } from 'child_process';
import { writeFileSync } from 'fs';
import { join } from 'path';
import { temporaryFolder } from './cli/fake';
import { ROOT } from '../projenrc/files';

const folder = temporaryFolder();

/** Kills the program of a task before it begins. */
const KILLER = `if (/ts-node|projenrc|jsii/.test(process.argv[1])) {
  require('fs').writeSync(1, 'killed');
  process.kill(process.pid, 'SIGKILL');
}`;

test.each(['suite', 'check', 'generate', 'compile', 'start', 'test'])('a killed `npm run %s` fails', (task) => {
  const killer = join(folder(), 'killer.js');
  writeFileSync(killer, KILLER);
  const env = { ...process.env, NODE_OPTIONS: `--require "${killer}"` };
  const { status, stdout } = spawnSync('node_modules/.bin/projen', [task], { cwd: ROOT, env, encoding: 'utf8' });
  expect({ status, stdout }).toEqual({ status: 1, stdout: 'killed' });
});
