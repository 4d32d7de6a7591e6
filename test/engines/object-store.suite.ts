/** The containers that copy backups, with rclone against its own S3 server on loopback. */
import { ChildProcess, spawn, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Testing } from 'cdk8s';
import { installed } from './shared/servers';
import { download, Transfer, upload } from '../../src/constructs/object-store';

const FILE = 'db-20260102T030000Z.rdb';
const PATH = `${join(installed('rclone'), 'programs/bin')}:${process.env.PATH}`;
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
function run({ command }: Transfer, more = {}): string {
  const keys = {
    TYPE: 's3',
    PROVIDER: 'Rclone',
    ENDPOINT: endpoint,
    ACCESS_KEY_ID: 'key\n',
    SECRET_ACCESS_KEY: 'secret\r\n',
    ...more,
  };
  const env = {
    PATH,
    ...Object.fromEntries(Object.entries(keys).map(([key, value]) => [`RCLONE_CONFIG_STORE_${key}`, value])),
  };
  const { status, stderr } = spawnSync(command![0], command!.slice(1), { env, encoding: 'utf8' });
  return `${status}: ${stderr}`;
}
const store = (path = 'bucket/a "b"/') => ({ path, secretName: 'store' });

test('a backup reaches the store and comes back, although the keys end with a newline', () => {
  expect(run(upload(Testing.chart(), store(), claim, 'db'))).toMatch(/^0:/);
  expect(run(download(Testing.chart(), store(), empty, FILE))).toMatch(/^0:/);
  expect(readdirSync(empty)).toEqual([FILE]);
});

test('the download of a file that the store lacks fails, and lists the store', () => {
  expect(run(download(Testing.chart(), store(), empty, 'none.rdb'))).toMatch(
    new RegExp(`^1:.*The store has no backup none.rdb.*\n${FILE}\n$`, 's'),
  );
});

test('with NO_CHECK_BUCKET, an upload to a mistyped bucket fails', () => {
  expect(run(upload(Testing.chart(), store('bukcet'), claim, 'db'), { NO_CHECK_BUCKET: 'true' })).toMatch(
    /^1:.*NoSuchBucket/s,
  );
  expect(readdirSync(served)).toEqual(['bucket']);
});
