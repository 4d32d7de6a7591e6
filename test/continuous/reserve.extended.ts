/** Goal: a server frees its reserve only after the bucket has taken its WAL, also if Patroni has deleted the status files. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { sourceOf } from '../../projenrc/scripts';
import { temporaryFolder } from '../cli/fake';

const folder = temporaryFolder();
const segment = (timeline: number, number: number): string =>
  [timeline, 0, number].map((part) => part.toString(16).toUpperCase().padStart(8, '0')).join('');
const REDO = segment(2, 11);
const UNARCHIVED = /^unarchived_wal\(\) \{[^]*?^\}/m.exec(sourceOf('postgresql/continuous/own-history.sh'))![0];

function uploadOldest(files: readonly string[], storeWorks: boolean) {
  const wal = join(folder(), 'pg_wal');
  mkdirSync(join(wal, 'archive_status'), { recursive: true });
  for (const name of files) writeFileSync(join(wal, name), '');
  const script = `${sourceOf('postgresql/continuous/reserve.sh')}
    ${UNARCHIVED}
    use_own_history() { history=own; }
    pg_controldata() { echo "Latest checkpoint's REDO WAL file:    ${REDO}"; }
    last_wal_file() { ${storeWorks}; }
    upload() { ${storeWorks} && echo "\${1##*/}"; }
    upload_oldest`;
  const { status, stdout } = spawnSync('sh', ['-c', script], {
    env: { ...process.env, PGDATA: folder() },
    encoding: 'utf8',
  });
  const ready = readdirSync(join(wal, 'archive_status')).filter((name) => name.endsWith('.ready'));
  return { mayFree: status === 0, uploaded: stdout.split('\n').filter(Boolean), ready: ready.sort() };
}

const COMPLETE = [segment(2, 9), segment(2, 10)];
/** An unfinished segment of an earlier timeline, an archived segment, the present segment and a recycled segment. */
const OTHERS = [segment(1, 8), segment(2, 8), `archive_status/${segment(2, 8)}.done`, REDO, segment(2, 12)];

test('complete segments without a status file are uploaded, and no others', () =>
  expect(uploadOldest([...COMPLETE, ...OTHERS], true)).toEqual({ mayFree: true, uploaded: COMPLETE, ready: [] }));

test('they keep the reserve while the store fails, and wait for the archiver again', () =>
  expect(uploadOldest([...COMPLETE, ...OTHERS], false)).toEqual({
    mayFree: false,
    uploaded: [],
    ready: COMPLETE.map((name) => `${name}.ready`),
  }));

test.each([true, false])('without waiting WAL, the answer of the store decides: %s', (storeWorks) =>
  expect(uploadOldest(OTHERS, storeWorks)).toEqual({ mayFree: storeWorks, uploaded: [], ready: [] }),
);
