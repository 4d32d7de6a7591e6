/** Goal: each start of an upgraded server names the file that pg_upgrade has written for its old extensions. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { sourceOf } from '../../../projenrc/scripts';
import { temporaryFolder } from '../../cli/fake';

const folder = temporaryFolder();
/** The last lines before Patroni starts. */
const [, LINES] = /then analyze & fi\n(.*?)exec sh/s.exec(sourceOf('engines/postgresql/upgrade/upgrade-patroni.sh'))!;

test.each([
  ['18', 'update_extensions.sql', true],
  ['17', 'update_extensions.sql', false],
  ['18', 'analyze', false],
])('release %s with the file %s', (release, file, isNamed) => {
  const kept = mkdtempSync(join(folder(), 'kept-'));
  writeFileSync(join(kept, file), '');
  const log = execFileSync('/bin/sh', ['-c', LINES], { env: { kept, release, NEW_RELEASE: '18' }, encoding: 'utf8' });
  expect(log.includes(`Run ${kept}/update_extensions.sql`)).toBe(isNamed);
});
