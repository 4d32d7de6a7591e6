/**
 * Goal: rotation and the choice of the newest backup, which all engines share, respect histories and owners. The
 * synthesized scripts of RabbitMQ run with a fake curl. test/drill has real servers.
 */
import { Credentials, InitialData } from '../../src';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { rabbitmq } from './rabbitmq/descriptor';
import { engineOf } from './shared/descriptor';
import { backedUp, backupClaim, synthesized, withScriptsInCommands } from './shared/synthesized';
import { taskContainer } from './shared/task-container';

const OBJECTS = synthesized({
  name: 'db',
  engine: engineOf(rabbitmq),
  replicas: 1,
  credentials: Credentials.fromSecretName('passwords'),
  ...backedUp(),
  initialData: InitialData.fromBackupsInClaim(backupClaim()),
});

const CURL = `#!/bin/sh
cat > /dev/null
for word; do if [ "$last" = --output ]; then echo definitions > "$word"; exit "$STATUS"; fi; last=$word; done
case $last in */internal_cluster_id) echo '{"value":"'"$MARKS"'"}' ;; esac`;

let claim: string;
let programs: string;
beforeEach(() => {
  claim = mkdtempSync(join(tmpdir(), 'claim-'));
  programs = mkdtempSync(join(tmpdir(), 'programs-'));
  writeFileSync(join(programs, 'curl'), CURL, { mode: 0o755 });
});
afterEach(() => [claim, programs].forEach((folder) => rmSync(folder, { recursive: true })));

function run(role: string, variables = {}): string {
  const { program, args, env } = taskContainer(withScriptsInCommands(OBJECTS), role);
  const own = {
    FOLDER: claim,
    PATH: `${programs}:${process.env.PATH}`,
    MARKS: 'a',
    STATUS: '0',
    POD_NAMESPACE: 'production',
    ...variables,
  };
  const { status, stdout, stderr } = spawnSync(program, args, { env: { ...env, ...own }, encoding: 'utf8' });
  return `${status}: ${stdout}${stderr}`;
}

/** The size of a file, its record, and its owners. */
type Backup = [size: number, record?: string, ...owners: string[]];
const A: Backup = [9, '9 new a'];
const B: Backup = [9, '9 new b'];
const PRODUCTION: Backup = [9, '9 new a', 'production'];
const STAGING: Backup = [9, '9 restored b', 'staging'];
const COPY: Backup = [9, '9 restored b'];
const fileOfDay = (day: number): string => `db-2020010${day}T000000Z.json`;

function store(backups: Backup[]): void {
  backups.forEach(([size, record, ...owners], index) => {
    const file = fileOfDay(index + 1);
    writeFileSync(join(claim, file), 'x'.repeat(size));
    if (record) writeFileSync(join(claim, `.${file}.history`), `${record}\n`);
    for (const owner of owners) writeFileSync(join(claim, `.${file}.owner-${owner}`), `${owner}\n`);
  });
}

test.each<[string, Backup[], object, number[]]>([
  ['deletes the oldest of its history', [A, A, A], {}, [3]],
  ['keeps another history', [B, B, B, A, A], {}, [1, 2, 3, 5]],
  ['keeps those of a clone in another namespace', [[9, '9 new a', 'staging'], PRODUCTION, A], {}, [1, 3]],
  ['follows marks that change over time', [B, [9, '9 new b a'], A], {}, [3]],
  ['keeps all recorded ones if its own history is unknown', [A, A, A], { MARKS: '' }, [1, 2, 3]],
  ['keeps the largest and the newest without a record', [[5], [50], [5], [5], A], {}, [2, 4, 5]],
  ['follows a lower keep before a dump that fails', [A, A, A], { KEEP: '1', STATUS: '1' }, [3]],
  ['keeps the last whole one', [A, A, [4, '9 new a']], { KEEP: '1', STATUS: '1' }, [2, 3]],
])('a backup %s', (_, backups, variables, days) => {
  store(backups);
  expect(run('backup', variables)).toMatch('STATUS' in variables ? /^1:/ : /^0:.*Wrote db-/s);
  expect(readdirSync(claim).filter((name) => /^db-2020|unfinished/.test(name))).toEqual(days.map(fileOfDay));
});

test("databases with the same claim do not delete each other's files, finished or not", () => {
  // The other name continues with a digit, like the date in the names of the files.
  const others = [
    '.unfinished-db-2-20200101T000000Z.json',
    ...[1, 2, 3].map((day) => `db-2${fileOfDay(day).slice(2)}`),
  ];
  for (const name of [...others, `.unfinished-${fileOfDay(1)}`]) {
    writeFileSync(join(claim, name), 'data');
    utimesSync(join(claim, name), 0, 0);
  }
  expect(run('backup', { KEEP: '1' })).toMatch(/^0:/);
  expect(readdirSync(claim).filter((name) => name.includes('-2020'))).toEqual(others);
});

test.each<[string, Backup[], RegExp]>([
  ['one history', [A, A], /Restoring db-20200102/],
  ['a server that started empty', [A, A, B, B], /^1:.*histories-differ.*db-20200104.*db-20200102/],
  ['a restored database', [A, [9, '9 restored b'], B], /Restoring db-20200103/],
  ['a restored database that started empty later', [[9, '9 restored a'], B], /^1:.*histories-differ/],
  ['an earlier release', [[8], [9], A], /Restoring db-20200103/],
  ['an earlier release, whose server started empty', [[900], [9], [9]], /^1:.*histories-differ/],
  ['nobody', [], /^1:.*There is no backup of db/],
])('the newest of the backups of %s', (_, backups, expected) => {
  store(backups);
  expect(run('restore')).toMatch(expected);
});

test('a backup names its owner, and rotation leaves no such file behind', () => {
  store([PRODUCTION]);
  const [, file] = /Wrote (\S+)\./.exec(run('backup', { KEEP: '1' }))!;
  expect(readdirSync(claim)).toEqual([`.${file}.history`, `.${file}.owner-production`, file]);
});

const FROM_PRODUCTION = { FROM_NAMESPACE: 'production' };
const IN_STAGING = { POD_NAMESPACE: 'staging' };
const OF_BOTH: Backup = [9, '9 new a', 'production', 'staging'];

test.each<[string, Backup[], object, number | string]>([
  ['staging has written last', [PRODUCTION, STAGING], {}, 'backup-owners-differ'],
  ['both write in turns', [PRODUCTION, STAGING, PRODUCTION], {}, 'backup-owners-differ'],
  ['only staging has this release', [A, STAGING], {}, 'backup-owners-differ'],
  ['only production has this release', [PRODUCTION, COPY], {}, 'backup-owners-differ'],
  ['production has no records', [[9], STAGING], {}, 'backup-owners-differ'],
  ['the copy has the marks of production', [A, [9, '9 restored a', 'staging']], {}, 'backup-owners-differ'],
  ['both have written the only file', [OF_BOTH], {}, 'backup-owners-differ'],
  ['neither has this release', [A, COPY, A, COPY], {}, 'backup-writers-alternate'],
  ['the user names the namespace', [PRODUCTION, STAGING, COPY, PRODUCTION, STAGING], FROM_PRODUCTION, 4],
  ['the user names a file', [A, COPY, A, STAGING], { FILE: fileOfDay(3) }, 3],
  ['the newest of that namespace may be overwritten', [PRODUCTION, OF_BOTH], FROM_PRODUCTION, 1],
  ['that namespace has started empty', [B, PRODUCTION, STAGING], FROM_PRODUCTION, 'backup-histories-differ'],
  ['that namespace has no backup', [A, STAGING], FROM_PRODUCTION, 'backup-missing'],
  ['staging copies the only owner, which has been updated', [[9], A, PRODUCTION], IN_STAGING, 3],
  ['the database has moved to this namespace', [PRODUCTION, STAGING], IN_STAGING, 2],
  ['it has moved, and started empty', [PRODUCTION, [9, '9 new b', 'staging']], IN_STAGING, 'backup-histories-differ'],
  ['a verification looks for its own', [PRODUCTION, STAGING], { ANY_HISTORY: 'yes' }, 1],
])('the choice among owners if %s', (_, backups, variables, dayOrRefusal) => {
  store(backups);
  const output = run('restore', variables);
  if (typeof dayOrRefusal === 'number') expect(output).toContain(`Restoring ${fileOfDay(dayOrRefusal)}`);
  else expect(output).toMatch(new RegExp(`^1:(?!.*Restoring).*${dayOrRefusal}`, 's'));
});
