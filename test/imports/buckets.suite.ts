/** Goal: dumps reach each kind of store and come back, with BusyBox and rclone, and only needless ones expire. */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { Server } from 'node:http';
import { join } from 'node:path';
import { Cron, Duration, Testing } from 'cdk8s';
import { Entries, loopbackAddress, Sandbox } from './sandbox';
import { MINIO_PROGRAMS, startAzurite, startFakeGcs, startMinio, Store } from './stores';
import { Backups, Bucket, BucketBackupOptions, Credentials, Engine, FromBackupsOptions, InitialData } from '../../src';
import * as kplus from '../../src/constructs/kplus';
import { snippet } from '../docs/manual';
import { installed } from '../engines/shared/servers';
import { synthesized } from '../engines/shared/synthesized';
import { pattern, RESTORED_ALREADY } from '../messages';

const programsOf = (name: 'rclone' | 'postgresql-on-host'): string => join(installed(name), 'programs/bin');
const sandbox = new Sandbox(['/tmp/busybox', programsOf('rclone'), programsOf('postgresql-on-host'), MINIO_PROGRAMS]);
const claim = (name: string) => kplus.PersistentVolumeClaim.fromClaimName(Testing.chart(), name, name);
const ENCRYPTED = { encryptionSecretName: 'encryption' };
const PASSPHRASE = { encryption: { passphrase: 'two\r\nlines\r\n' } };
const FORTNIGHT = { retention: Duration.days(14) };

const stores: { [name: string]: Store } = {};
let tokens: Server;
let path: string;
let tests = 0;

beforeAll(async () => {
  await sandbox.run('mkdir busybox; for each in $(busybox --list); do ln -s /usr/bin/busybox "busybox/$each"; done');
  stores.MinIO = await startMinio(sandbox);
  [stores['Azurite with a key'], stores['Azurite with tokens']] = await startAzurite(sandbox);
  [stores['fake-gcs-server'], tokens] = await startFakeGcs(sandbox);
});
beforeEach(async () => {
  path = `shop/it's ${++tests}`;
  await sandbox.run('rm -rf scratch/* scratch/.??* restored/* restored/.??*');
});
afterAll(async () => {
  tokens?.close();
  await sandbox.end();
});

const fileOfAge = (days: number): string =>
  `db-${new Date(Date.now() - days * 864e5).toISOString().slice(0, 10).replaceAll('-', '')}T000000Z.sql.gz`;

interface Run {
  readonly store?: Store;
  readonly use?: keyof Store['keys'];
  readonly entries?: Entries;
  readonly variables?: { readonly [name: string]: string };
}

function run(props: Partial<Parameters<typeof synthesized>[0]>, role: string, only: string[] | undefined, given: Run) {
  const { store = stores.MinIO, use = 'all' } = given;
  // With failover, pgBackRest writes to the bucket in place of dumps.
  const engine = Engine.postgresql({ version: '17', standalone: true });
  const objects = synthesized({
    name: 'db',
    engine,
    replicas: 1,
    credentials: Credentials.fromSecretName('passwords'),
    ...props,
  });
  const entries = { key: store.keys[use], ...PASSPHRASE, ...store.entries, ...given.entries };
  const variables = { POD_NAMESPACE: 'production', ...store.variables, ...given.variables };
  return sandbox.runJob(objects, role, { only, entries, variables });
}

/** Leaves a dump as the backup of an engine does. Its content is its name. */
function dump(days: number, record: string | null = 'new a', owner: string | null = 'production', folder = 'scratch') {
  const file = fileOfAge(days);
  sandbox.write(`${folder}/${file}`, file);
  if (record) sandbox.write(`${folder}/.${file}.history`, `${file.length} ${record}\n`);
  if (owner) sandbox.write(`${folder}/.${file}.owner-${owner}`, `${owner}\n`);
}

function upload(options: BucketBackupOptions = {}, given: Run = {}): Promise<string> {
  const bucket = (given.store ?? stores.MinIO).bucket(path);
  return run(
    { backups: Backups.toBucket(bucket, { scratchClaim: claim('scratch'), ...options }) },
    'backup',
    ['upload'],
    given,
  );
}

function download(options: FromBackupsOptions = {}, given: Run = {}): Promise<string> {
  const bucket = (given.store ?? stores.MinIO).bucket(path);
  const initialData = InitialData.fromBackups(bucket, { scratchClaim: claim('restored'), ...options });
  return run({ initialData }, 'restore', ['download'], { use: 'read', ...given });
}

const takeDownloaded = (): Promise<string> => sandbox.run('cat restored/db-*; rm -f restored/* restored/.??*');
const mirror = (folder: string): Promise<string> => sandbox.run(`mc mirror -q ${folder} "store/backups/${path}"`);
const listBucket = async (): Promise<string[]> =>
  (await sandbox.run(`mc find "store/backups/${path}" --print '{base}' | sort`)).split('\n');
const listDumps = async (): Promise<string[]> => (await listBucket()).filter((name) => !name.startsWith('.'));

test.each(['MinIO', 'Azurite with a key', 'Azurite with tokens', 'fake-gcs-server'])(
  '%s takes, returns and expires encrypted dumps, each with its own key',
  async (name) => {
    const store = stores[name];
    for (const days of [30, 20]) {
      dump(days);
      expect(await upload(ENCRYPTED, { store, use: 'write' })).toMatch(/^0: .*Uploaded db-\w+\.sql\.gz\.enc/s);
    }
    dump(0);
    expect(await upload({ ...ENCRYPTED, ...FORTNIGHT }, { store })).toMatch(`Deleted ${fileOfAge(30)}.`);
    expect(readdirSync(join(sandbox.folder, 'scratch'))).toEqual([]);
    expect(await download(ENCRYPTED, { store })).toMatch(/^0: /);
    expect(await takeDownloaded()).toBe(fileOfAge(0));
    expect(await download({ ...ENCRYPTED, file: fileOfAge(30) }, { store })).toMatch(/^1: .*backup-missing/s);
  },
);

test('the stored encrypted dump of release 1.4.0 is read', async () => {
  execFileSync('tar', ['-xf', join(__dirname, '../released/1.4.0/buckets/dump.tar'), '-C', sandbox.folder]);
  await mirror('stored');
  expect(await download(ENCRYPTED)).toMatch(/^0: /);
  expect(await takeDownloaded()).toBe('db-20270102T000000Z.sql.gz');
});

test('a key that cannot read also uploads a dump in several parts', async () => {
  await sandbox.run(`mkdir -p scratch; truncate -s 210M scratch/${fileOfAge(0)}`);
  expect(await upload({}, { use: 'write' })).toMatch(/^0: .*Uploaded/s);
});

test('the store has no plain text, and the command of the manual decrypts a dump', async () => {
  dump(0);
  await upload(ENCRYPTED);
  sandbox.write('by-hand/passphrase', PASSPHRASE.encryption.passphrase);
  const fetch = `cd by-hand; FILE=${fileOfAge(0)}; mc cat "store/backups/${path}/$FILE.enc" > "$FILE.enc"`;
  expect(await sandbox.run(`${fetch}; cat "$FILE.enc"`)).not.toContain('sql.gz');
  expect(await sandbox.run(`${fetch}; ${snippet('reference/backups', 'decrypt')}cat "$FILE"`)).toBe(fileOfAge(0));
});

test('a restore names the cause if the passphrase does not fit, and takes no older dump', async () => {
  dump(2);
  await upload();
  expect(await download(ENCRYPTED)).toMatch(/^1: .*backup-not-encrypted/s);
  dump(1);
  await upload(ENCRYPTED);
  expect(await download()).toMatch(/^1: .*backup-encrypted/s);
  expect(await download(ENCRYPTED, { entries: { encryption: { passphrase: 'other' } } })).toMatch(
    /^1: .*bad password/s,
  );
  expect(await download(ENCRYPTED, { entries: { encryption: {} } })).toMatch(
    /^1: .*encryptionSecretName.* passphrase /s,
  );
  expect(await download({ ...ENCRYPTED, file: `${fileOfAge(1)}.enc` })).toMatch(/^0: /);
  expect(await takeDownloaded()).toBe(fileOfAge(1));
});

test('expiry keeps the last dump before the retention, and those of other histories and owners', async () => {
  dump(90, null, null, 'earlier');
  dump(80, 'new b', 'production', 'earlier');
  dump(70, 'new a', 'staging', 'earlier');
  dump(60, 'restored a', 'production', 'earlier');
  dump(50, 'new a', null, 'earlier');
  await mirror('earlier');
  for (const days of [40, 15, 13]) dump(days);
  await upload();
  dump(0);
  expect(await upload({ ...ENCRYPTED, ...FORTNIGHT })).toMatch(/^0: .*There are 4\./s);
  expect(await listDumps()).toEqual([...[90, 80, 70, 60, 15, 13].map(fileOfAge), `${fileOfAge(0)}.enc`]);
  expect((await listBucket()).join()).not.toContain(fileOfAge(40));
});

test.each<[string, () => void]>([
  ['no new dump', () => {}],
  ['a server that started empty', () => dump(0, 'new b')],
  ['a dump of an unknown history', () => dump(0, 'new')],
])('nothing expires after %s', async (_, write) => {
  for (const days of [40, 30]) dump(days);
  await upload();
  write();
  expect(await upload(FORTNIGHT)).toMatch(/^0: /);
  expect(await listDumps()).toEqual(expect.arrayContaining([40, 30].map(fileOfAge)));
});

test('an expiry that fails, fails the Job until the key may delete', async () => {
  for (const days of [40, 30, 0]) dump(days);
  for (const _ of [1, 2])
    expect(await upload(FORTNIGHT, { use: 'write' })).toMatch(/^1: .*Uploaded.*backup-not-expired/s);
  expect(await upload(FORTNIGHT)).toMatch(/^0: .*Deleted/s);
});

test('histories and owners protect a restore, and its options choose', async () => {
  dump(4);
  dump(3);
  dump(2, 'new b');
  await upload();
  expect(await download()).toMatch(/^1: .*backup-histories-differ/s);
  const time = new Date(Date.now() - 3 * 864e5).toISOString();
  expect(await download({ time })).toMatch(/^0: /);
  expect(await takeDownloaded()).toBe(fileOfAge(3));
  expect(await download({ time: '2020-01-01T00:00:00Z' })).toMatch(
    /^1: .*Refused \(backup-missing\).* db .*2020-01-01T/s,
  );
  dump(1, 'restored c', 'staging');
  await upload({}, { variables: { POD_NAMESPACE: 'staging' } });
  expect(await download()).toMatch(/^1: .*backup-owners-differ/s);
  expect(await download({ namespace: 'staging' })).toMatch(/^0: /);
  expect(await takeDownloaded()).toBe(fileOfAge(1));
});

test('a dump that a copy has downloaded to its scratch claim does not become one of its backups', async () => {
  dump(1);
  await upload();
  const staging = { variables: { POD_NAMESPACE: 'staging' } };
  expect(await download({ file: fileOfAge(1), scratchClaim: claim('scratch') }, staging)).toMatch(/^0: /);
  path = `${path} of staging`;
  dump(0, 'restored b', 'staging');
  await upload({}, staging);
  expect(await listDumps()).toEqual([fileOfAge(0)]);
});

test("an upload fails if the user's engine has written a file with another name", async () => {
  const engine = Object.create(Engine.postgresql({ version: '17' }), { _isBuiltIn: { value: false } });
  const backups = Backups.toBucket(stores.MinIO.bucket(path), { scratchClaim: claim('scratch') });
  sandbox.write('scratch/latest.gz', 'data');
  expect(await run({ engine, backups }, 'backup', ['upload'], {})).toMatch(/^1: .*backup-not-written/);
  dump(0, null, null);
  expect(await run({ engine, backups }, 'backup', ['upload'], {})).toMatch(/^0: .*Uploaded/s);
});

test('a verification reads no record of an older dump', async () => {
  dump(90);
  dump(0);
  await upload();
  const Statement = [
    { Effect: 'Allow', Action: ['s3:ListBucket', 's3:GetObject'], Resource: ['arn:aws:s3:::back*'] },
    { Effect: 'Deny', Action: ['s3:GetObject'], Resource: [`arn:aws:s3:::backups/*${fileOfAge(90)}*`] },
  ];
  sandbox.write('read.json', JSON.stringify({ Version: '2012-10-17', Statement }));
  await sandbox.run('mc admin policy create store may-read read.json');
  const backups = Backups.toBucket(stores.MinIO.bucket(path), { verify: { schedule: Cron.weekly() } });
  expect(await run({ backups }, 'verify', ['download'], { use: 'read' })).toMatch(`${fileOfAge(0)}: Copied`);
  expect(await download()).toMatch(/^1: /);
});

test('an upload fails for a mistyped bucket, an unknown CA and a missing entry', async () => {
  dump(0);
  expect(await upload({}, { variables: { STORE: 'backusp' } })).toMatch(/^3: .*directory not found/s);
  expect(await sandbox.run('mc ls store')).not.toContain('backusp');
  const variables = { CA_FOLDER: '', RCLONE_LOW_LEVEL_RETRIES: '1' };
  expect(await upload({}, { variables })).toMatch(/^1: .*unknown authority/s);
  const key = { ACCESS_KEY_ID: 'all' };
  expect(await upload({}, { entries: { key } })).toMatch(/^1: .*entry-missing.*AWS_ACCESS_KEY_ID/s);
});

test('a token stays out of the log if Azure does not answer', async () => {
  dump(0);
  const variables = {
    RCLONE_CONFIG_STORE_ENDPOINT: `http://${loopbackAddress()}:9/shop`,
    RCLONE_LOW_LEVEL_RETRIES: '1',
  };
  const log = await upload({}, { store: stores['Azurite with tokens'], variables });
  expect(log).toMatch(/^1: .*connection refused/s);
  expect(log).not.toMatch(/sig=[^&"]{20}/);
});

describe('with PostgreSQL', () => {
  const host = loopbackAddress();
  const ask = (sql: string, database: string) =>
    sandbox.run(`psql -XAtq -h ${host} -U postgres ${database} -c "${sql}"`);
  const RELEASED = join(__dirname, '../released/1.3.0/backups/dumps');
  const [file] = readdirSync(RELEASED)
    .filter((name) => !name.startsWith('.'))
    .sort()
    .reverse();
  const start = (initialData: InitialData, entries: Entries = {}) => {
    const declared = [{ name: 'shop', credentialsSecretName: 'shop' }];
    return run({ declared, initialData }, 'restore', undefined, { use: 'read', entries, variables: { PGHOST: host } });
  };

  beforeAll(() =>
    sandbox.start(
      `initdb -D data -U postgres -E UTF8 --no-sync; echo 'host all all all trust' >> data/pg_hba.conf
      mkdir locales; ln -s /usr/lib/locale/C.utf8 locales/en_US.utf8
      LOCPATH=/tmp/locales exec postgres -D data -h ${host} -k '' -c fsync=off -c dynamic_shared_memory_type=mmap`,
      `pg_isready -h ${host}`,
    ),
  );

  test.each<[string, (bucket: Bucket) => InitialData]>([
    ['restored', (bucket) => InitialData.fromBackups(bucket, { name: 'orders' })],
    ['imported', (bucket) => InitialData.fromDump(bucket, file)],
  ])('a path that 1.3.0 has written is %s, and is not needed for a later run', async (_, from) => {
    for (const name of readdirSync(RELEASED)) sandbox.write(`released/${name}`, readFileSync(join(RELEASED, name)));
    await mirror('released');
    const initialData = from(stores.MinIO.bucket(path));
    expect(await start(initialData)).toMatch(new RegExp(`^0: .*(Restored|Imported) ${file}`, 's'));
    expect(await ask('TABLE items', 'shop')).toBe('1');
    expect(await start(initialData, { key: {} })).toMatch(pattern`^0: .*${RESTORED_ALREADY}`);
    await ask('DROP DATABASE shop', 'postgres');
    await ask('COMMENT ON DATABASE postgres IS NULL', 'postgres');
  });
});
