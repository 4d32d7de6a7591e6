/** Goal: the README's project gets a working test by following the manual, within the runner's default time limit. */
import { copyFileSync, writeFileSync } from 'fs';
import { basename, join } from 'path';
import { emptyFolder, pack } from './packed';
import { INSTALL_COMMANDS, typeIn } from './readme-project';
import { snippet } from '../docs/manual';
import { STANDBY_SURVIVES_DRAINS } from '../messages';

const tarball = pack();
const MAIN = snippet('README', 'import ').replace('const chart', 'export $&');

test.each([
  ['npx jest', snippet('how-to/prove-in-tests', 'jest')],
  ['npx vitest run', snippet('how-to/prove-in-tests', 'vitest')],
])('%s passes, and fails when an answer changes', (command, recipe) => {
  const folder = emptyFolder();
  const type = (lines: string): string => typeIn(folder, `set -e; unset CI GITHUB_ACTIONS; ${lines}`);
  copyFileSync(tarball, join(folder, basename(tarball)));
  writeFileSync(join(folder, 'main.ts'), MAIN);
  type([snippet('README', 'npm init'), INSTALL_COMMANDS.npm, 'npm run synth'].join('\n'));
  type(recipe);
  const oneServer = MAIN.replace('replicas: 3', 'replicas: 1');
  writeFileSync(join(folder, 'main.ts'), oneServer);
  expect(() => type(command)).toThrow('stated/survives');
  // Without that stated guarantee, the proof passes, and only the snapshot shows the change.
  writeFileSync(join(folder, 'main.ts'), oneServer.replace('db.require(Guarantee.survives(Outage.ZONE));', ''));
  expect(() => type(command)).toThrow(STANDBY_SURVIVES_DRAINS);
  type('echo {} > tsconfig.json; npx tsc main.ts --module node16 --ignoreConfig');
});
