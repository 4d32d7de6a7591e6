/** The containers that copy backups, with rclone against its own S3 server on loopback. */
import { ChildProcess, spawn, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { installed } from './shared/servers';
import { backedUp, backupClaim, synthesized } from './shared/synthesized';
import { taskContainer } from './shared/task-container';
import { Credentials, Engine } from '../../src';
import { pattern } from '../messages';

const FILE = 'db-20260102T030000Z.rdb';
const PATH = `${installed('rclone-of-pods')}:${process.env.PATH}`;
const root = mkdtempSync(join(tmpdir(), 'store-'));
const [served, claim, empty] = ['served', 'claim', 'empty'].map((name) => join(root, name));
let server: ChildProcess;
let endpoint: string;

beforeAll(async () => {
  for (const folder of [join(served, 'bucket'), claim, empty]) mkdirSync(folder, { recursive: true });
  writeFileSync(join(claim, FILE), 'data');
  server = spawn('rclone', ['serve', 's3', '--config=', '--addr=127.0.0.1:0', '--auth-key=key,secret', served], {
    env: { PATH },
  });
  endpoint = await new Promise((resolve) =>
    server.stderr!.on('data', (text) => /http:\/\/[\d.:]+/.exec(text)?.forEach(resolve)),
  );
});
afterAll(() => {
  server.kill();
  rmSync(root, { recursive: true });
});

/** Runs a container with a Secret whose keys were written by `echo`. */
function run(role: 'backup' | 'restore', variables: object, more = {}): string {
  const objectStore = { path: 'bucket/a "b"/', secretName: 'store' };
  const objects = synthesized({
    name: 'db',
    engine: Engine.valkey({ version: '9.1' }),
    replicas: 3,
    credentials: Credentials.fromSecretName('passwords'),
    backup: { ...backedUp().backup!, objectStore },
    restore: { claim: backupClaim(), objectStore },
  });
  const container = taskContainer(objects, role, role === 'backup' ? 'upload' : 'download');
  const keys = {
    TYPE: 's3',
    PROVIDER: 'Rclone',
    ENDPOINT: endpoint,
    ACCESS_KEY_ID: 'key\n',
    SECRET_ACCESS_KEY: 'secret\r\n',
    ...more,
  };
  const env = {
    ...container.env,
    ...variables,
    PATH,
    TMPDIR: root,
    ...Object.fromEntries(Object.entries(keys).map(([key, value]) => [`RCLONE_CONFIG_STORE_${key}`, value])),
  };
  const { status, stderr } = spawnSync(container.program, container.args, { env, encoding: 'utf8' });
  return `${status}: ${stderr}`;
}

test('a backup reaches the store and comes back, although the keys end with a newline', () => {
  expect(run('backup', { FOLDER: claim })).toMatch(/^0:/);
  expect(run('restore', { FOLDER: empty, FILE })).toMatch(/^0:/);
  expect(readdirSync(empty)).toEqual([FILE]);
});

test('the download of a file that the store lacks fails, and lists the store', () => {
  expect(run('restore', { FOLDER: empty, FILE: 'none.rdb' })).toMatch(
    pattern`^1:.*Refused \(backup-missing\).*none\.rdb.*\n${FILE}\n$`,
  );
});

test('with NO_CHECK_BUCKET, an upload to a mistyped bucket fails', () => {
  expect(run('backup', { FOLDER: claim, STORE: 'bukcet' }, { NO_CHECK_BUCKET: 'true' })).toMatch(/^1:.*NoSuchBucket/s);
  expect(readdirSync(served)).toEqual(['bucket']);
});

test('without a file, the newest comes back, unless it is of another history', () => {
  const upload = (file: string, mark: string) => {
    writeFileSync(join(claim, file), 'data');
    writeFileSync(join(claim, `.${file}.history`), `4 new ${mark}\n`);
    expect(run('backup', { FOLDER: claim })).toMatch(/^0:/);
  };
  upload('db-20260103T030000Z.rdb', 'first');
  expect(run('restore', { FOLDER: empty })).toMatch(/^0:/);
  expect(readdirSync(empty)).toContain('db-20260103T030000Z.rdb');
  upload('db-20260104T030000Z.rdb', 'second');
  expect(run('restore', { FOLDER: empty })).toMatch(/^1:.*backup-histories-differ/s);
});
