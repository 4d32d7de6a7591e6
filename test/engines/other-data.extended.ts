/** Goal: the search for another workload's data, in the cases that other-data.suite.ts has no server for. */
import { spawnSync } from 'node:child_process';
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { ENGINES } from '.';
import { engineOf } from './shared/descriptor';
import { synthesized, withScriptsInCommands } from './shared/synthesized';
import { Claim, Credentials, StatefulDatabaseProps } from '../../src';
import { script } from '../../src/constructs/scripts/script';

let volume: string;
beforeEach(() => chmodSync((volume = mkdtempSync(join(tmpdir(), 'volume-'))), 0o777));
afterEach(() => rmSync(volume, { recursive: true }));

function create(...files: string[]): void {
  for (const file of files) {
    mkdirSync(dirname(join(volume, file)), { recursive: true });
    writeFileSync(join(volume, file), '17\n');
  }
}

const source = (path: string): string => readFileSync(join(__dirname, '../../src/constructs', path), 'utf8');

/** The id of the refusal, or `starts`. Root would ignore the modes of directories. */
function outcomeOf(code: string, variables: object = {}): string {
  const parts = ['other-data.sh', 'refuse-other-data.sh'].map((name) => source(`toolkit/bootstrap/${name}`));
  const whole = ['refuse() { echo "$1"; }', ...parts, code, 'echo starts'].join('\n');
  const env = { PATH: '/usr/bin:/bin', DATA: volume, VOLUME: volume, ...variables };
  const uid = process.getuid!() || 65534;
  const { stdout, stderr } = spawnSync('sh', ['-euc', whole], { env, uid, cwd: volume, encoding: 'utf8' });
  return (stdout + stderr).trim();
}

const postgresql = (): string =>
  outcomeOf(
    `postgres() { echo 'postgres (PostgreSQL) 18.6'; }\n${source('engines/postgresql/server/refuse-other-data.sh')}`,
    { PGDATA: `${volume}/18/docker` },
  );

test.each([
  [[], 'starts'],
  [['notes.txt', 'lost+found/#12/PG_VERSION', '.snapshot/daily/PG_VERSION'], 'starts'],
  [['18/docker.new/PG_VERSION', '18/docker.restoring/data/PG_VERSION', 'kept/17/PG_VERSION'], 'starts'],
  [['former/data/PG_VERSION', '18/docker.outdated'], 'starts'],
  [['PG_VERSION'], 'other-data'],
  [['my data/*/pgdata/PG_VERSION'], 'other-data'],
  [['pgdata/PG_VERSION'], 'postgresql-other-release'],
])('PostgreSQL 18 beside %j: %s', (files, outcome) => {
  create(...files);
  expect(postgresql()).toBe(outcome);
});

test.each([
  ['data', 'other-data'],
  ['lost+found', 'starts'],
  ['#recycle', 'starts'],
])('an unreadable directory %s: %s', (name, outcome) => {
  mkdirSync(join(volume, name), { mode: 0 });
  expect(postgresql()).toBe(outcome);
});

const LOG = ['appendonlydir/appendonly.aof.manifest', 'appendonlydir/appendonly.aof.1.incr.aof'];

test.each([
  [['dump.rdb'], 0, 'yes', 'valkey-snapshot-only'],
  [['dump.rdb'], 0, 'no', 'starts'],
  [['dump.rdb', 'server.conf'], 1, 'yes', 'starts'],
  [['keys.rdb'], 0, 'no', 'other-data'],
  [['keys.rdb'], 0, "no --save '' --dbfilename keys.rdb", 'starts'],
  [['appendonly.aof'], 0, 'yes', 'starts'],
  [[...LOG, 'dump.rdb'], 0, 'yes', 'starts'],
  [LOG, 0, 'no', 'other-data'],
  [LOG, 10, 'yes', 'other-data'],
  [[...LOG, 'primary'], 1, 'yes', 'starts'],
])('Valkey beside %j on ordinal %d with appendonly %s: %s', (files, ordinal, settings, outcome) => {
  create(...files);
  const code = `${source('engines/valkey/other-data.sh')}\ncheck_other_data --appendonly ${settings}`;
  expect(outcomeOf(code, { POD_NAME: `db-${ordinal}`, lines_file: 'missing' })).toBe(outcome);
});

test.each([
  [[], '', 0],
  [['data/metadata/default.sql'], '', 1],
  [['data/metadata/default.sql'], 'yes', 0],
  [['data/metadata/default.sql', 'metadata/default.sql'], '', 0],
])('ClickHouse beside %j with its own path "%s" exits with %d', (files, hasOwnPath, expected) => {
  create(...files);
  const code = script('clickhouse/start.sh', { data_folder: volume, client_port: 1, has_own_path: hasOwnPath });
  const env = { PATH: process.env.PATH, POD_NAME: 'db-0' };
  const { status, stderr } = spawnSync('bash', ['-c', code, 'start', 'true'], { env, encoding: 'utf8' });
  expect([status, stderr.includes('(other-data)')]).toEqual([expected, expected === 1]);
});

describe.each([
  ['clickhouse', {}, 'metadata/default.sql', '/var/lib/clickhouse'],
  ['opensearch', { configuration: { 'plugins.security.disabled': 'true' } }, '_state/a', '/usr/share/opensearch/data'],
  [
    'elasticsearch',
    { configuration: { 'xpack.security.enabled': 'false' } },
    '_state/a',
    '/usr/share/elasticsearch/data',
  ],
])('%s without a start script', (name, options, file, mountPath) => {
  const engine = engineOf(
    ENGINES.find((each) => each.name === name)!,
    options,
  );
  const claim = Claim.existing('former');

  const objectsWith = (props: Partial<StatefulDatabaseProps>): any[] =>
    synthesized({
      name: 'db',
      engine,
      replicas: 1,
      mayStartEmpty: true,
      credentials: name === 'clickhouse' ? Credentials.fromSecretName('passwords') : undefined,
      ...props,
    });
  const serverOf = (objects: any[]) =>
    objects.find(({ kind }) => kind === 'StatefulSet').spec.template.spec.containers[0];

  test.each([
    [[], 0],
    [[`data/${file}`], 1],
    [[`data/${file}`, file], 0],
  ])('on an existing PVC with %j exits with %d', (files, expected) => {
    create(...files);
    const [shell, flag, code] = serverOf(withScriptsInCommands(objectsWith({ claim }))).command ?? [];
    expect([shell, flag]).toEqual(['bash', '-c']);
    const args = [flag, code.replace(mountPath, volume), 'start', 'true'];
    const { status, stderr } = spawnSync(shell, args, { env: { PATH: process.env.PATH }, encoding: 'utf8' });
    expect([status, stderr.includes('(other-data)')]).toEqual([expected, expected === 1]);
  });

  test('also searches a PVC of another name', () => {
    const objects = objectsWith({ claim, claimName: 'files' });
    expect(JSON.stringify(objects).includes('(other-data)')).toBe(true);
  });

  test.each([{}, { claim, image: 'example.com/own:9.9.9' }])('keeps its command with its own PVC or image', (props) => {
    expect(serverOf(objectsWith(props)).command?.[0]).toBe(name === 'clickhouse' ? 'clickhouse-server' : undefined);
  });
});
