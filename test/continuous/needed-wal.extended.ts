/** Goal: the check of the bucket asks for exactly the files that PostgreSQL's recovery reads. */
import { spawnSync } from 'node:child_process';
import { sourceOf } from '../../projenrc/scripts';

/** Writes out names such as `1.0.FF`: timeline, folder and segment. */
const long = (names: string) => names.replace(/([\dA-F]+)(?:\.(?=[\dA-F]))?/g, (_, part) => part.padStart(8, '0'));
const TWO_FAILOVERS = '1\t0/50000A0\tno recovery target specified\n\n9\t0/7000000\tno recovery target specified\n';

test.each([
  ['one timeline', '1.0.2 1.0.3 1.0.5 1', '', 16, '1.0.2 1.0.3 1.0.4'],
  ['the next folder', '1.9.FE 1.9.FE 1.A.1 1', '', 16, '1.9.FE 1.9.FF 1.A.0'],
  ['larger segments', '1.0.3F 1.0.3F 1.1.1 1', '', 64, '1.0.3F 1.1.0'],
  ['an archiver that is behind the backup', '1.0.7 1.0.8 1.0.3 1', '', 16, '1.0.7 1.0.8'],
  ['two failovers', '1.0.4 1.0.4 A.0.8 A', TWO_FAILOVERS, 16, '9.history A.history 1.0.4 9.0.5 9.0.6 A.0.7'],
  ['a backup between them', '9.0.6 9.0.6 A.0.7 A', TWO_FAILOVERS, 16, 'A.history 9.0.6'],
  ['a backup that ended after the fork', '1.0.4 1.0.5 A.0.8 A', TWO_FAILOVERS, 16, ''],
  ['a backup of another branch', '2.0.6 2.0.6 A.0.8 A', TWO_FAILOVERS, 16, ''],
])('%s', (_, args, input, mebibytes, expected) => {
  const script = `${sourceOf('postgresql/continuous/needed-wal.sh')}\nneeded_wal ${long(args)} ${mebibytes * 2 ** 20}`;
  const { status, stdout } = spawnSync('sh', ['-c', script], { input, encoding: 'utf8' });
  expect([status, stdout.trim().replaceAll('\n', ' ')]).toEqual([expected === '' ? 1 : 0, long(expected)]);
});
