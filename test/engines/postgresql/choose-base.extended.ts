/** Goal: a recovery takes the last base backup of the right owner before its target. The store is a fake listing. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Bucket, Engine, InitialData } from '../../../src';
import { temporaryFolder } from '../../cli/fake';
import { synthesized, withScriptsInCommands } from '../shared/synthesized';
import { taskContainer } from '../shared/task-container';

const folder = temporaryFolder();
const RCLONE = `#!/bin/sh
if [ "$2" = lsf ]; then echo "$LISTING"; else echo "Downloading $4"; exit 3; fi`;

/** Awk would take these system identifiers for equal numbers. */
const [A, B] = ['7600000000000000001', '7600000000000000002'];
type Base = [history: string, owner?: string];
const PRODUCTION: Base = [A, 'production'];
const STAGING: Base = [B, 'staging'];
const pathOf = ([history]: Base, day: number): string => `db-archive/${history}/base-2020010${day}T000000Z`;

/** Recovers to noon of a day or to the end, with one base backup at each midnight. */
function download(bases: Base[], day?: number, namespace?: string): string {
  const time = day === undefined ? undefined : `2020-01-0${day}T12:00:00.5Z`;
  const initialData = InitialData.fromArchive({
    bucket: Bucket.s3({ name: 'bucket', region: 'eu-central-1', secretName: 'store' }),
    name: 'db',
    namespace,
    time,
  });
  const engine = Engine.postgresql({ version: '17' });
  const objects = synthesized({ name: 'restored', engine, replicas: 1, initialData });
  const { program, args, env } = taskContainer(withScriptsInCommands(objects), 'restore', 'download');
  const files = bases.flatMap((base, index) => {
    const names = base[1] ? ['label', `owner-${base[1]}`] : ['label'];
    return names.map((name) => `${pathOf(base, index + 1)}/${name}`);
  });
  writeFileSync(join(folder(), 'rclone'), RCLONE, { mode: 0o755 });
  const own = {
    PATH: `${folder()}:${process.env.PATH}`,
    SCRATCH: join(folder(), 'scratch'),
    POD_NAMESPACE: 'production',
    KEY_FOLDER: '',
    LISTING: [...files, `db-archive/${A}/base-20200102T060000Z/base.tar.gz`].join('\n'),
  };
  const { stdout, stderr } = spawnSync(program, args, { env: { ...env, ...own }, encoding: 'utf8' });
  return stdout + stderr;
}

test.each<{ name: string; bases: Base[]; day: number; from?: string }>([
  { name: 'one owner, beside an unfinished upload', bases: [PRODUCTION, PRODUCTION, PRODUCTION], day: 2 },
  { name: 'another namespace that has been updated', bases: [[B], STAGING], day: 1 },
  { name: 'an upgrade before the update', bases: [[B], PRODUCTION], day: 1 },
  { name: 'the rollback of an upgrade', bases: [PRODUCTION, [B, 'production'], PRODUCTION], day: 3 },
  { name: 'a named owner', bases: [PRODUCTION, STAGING, PRODUCTION, STAGING], day: 2, from: 'staging' },
  { name: 'two clusters, when one has been moved away', bases: [[A], [A]], day: 2 },
])('takes the base backup of that day for $name', ({ bases, day, from }) => {
  expect(download(bases, day, from)).toContain(`Downloading store:bucket/${pathOf(bases[day - 1], day)}\n`);
});

test('passes over the later base backup of another owner', () => {
  expect(download([PRODUCTION, STAGING], 2, 'production')).toContain(pathOf(PRODUCTION, 1));
});

test('the end is that of the only history of the owner', () => {
  expect(download([PRODUCTION, PRODUCTION, STAGING], undefined, 'production')).toContain(pathOf(PRODUCTION, 2));
});

test.each<{ id: string; bases: Base[]; day?: number; from?: string }>([
  { id: 'archive-histories-differ', bases: [PRODUCTION, [B, 'production']] },
  { id: 'backup-owners-differ', bases: [PRODUCTION, STAGING], day: 2 },
  { id: 'backup-owners-differ', bases: [[A], STAGING], day: 2 },
  { id: 'archive-no-base-backup', bases: [], day: 1 },
  { id: 'archive-no-base-backup', bases: [STAGING, PRODUCTION], day: 1 },
  { id: 'archive-no-base-backup', bases: [PRODUCTION], day: 1, from: 'staging' },
  { id: 'archive-writers-alternate', bases: [[A], [B], [A], [B]], day: 2 },
  { id: 'archive-writers-alternate', bases: [PRODUCTION, [A, 'clone']], day: 2, from: 'production' },
])('refuses with $id: $bases', ({ id, bases, day, from }) => {
  const output = download(bases, day, from);
  expect(output).toContain(`Refused (${id})`);
  expect(output).not.toContain('Downloading');
});
