import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Size } from 'cdk8s';
import { Credentials, Engine, StatefulDatabaseProps } from '../../../src';
import { expand } from '../../../src/subject/names/expand';
import { authority } from '../shared/authority';
import { installed } from '../shared/servers';
import { chooseSpeed } from '../shared/speed';
import { synthesized } from '../shared/synthesized';

/**
 * Tests the synthesized configuration with chdb, which is ClickHouse's engine without the server and reads the same
 * files.
 */
const PROGRAM = `import sys
from chdb import session
connection = session.Session(sys.argv[1] + '/data?config-file=' + sys.argv[1] + '/config.xml')
for query in sys.argv[2:]: print(connection.query(query), end='')`;

const synthesize = (props: Partial<StatefulDatabaseProps> = {}): any[] =>
  synthesized({
    name: 'shop',
    engine: Engine.clickhouse({
      version: '25.8',
      configuration: { 'merge_tree.max_parts_in_total': '7000', 'merge_tree.parts_to_throw_insert': '600' },
    }),
    replicas: 5,
    credentials: Credentials.fromSecretName('shop'),
    resources: { memory: { limit: Size.gibibytes(4) } },
    ...props,
  });

let folder: string;
/** Optional keys of the Secret. */
let moreKeys: { [key: string]: string };
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'clickhouse-'));
  moreKeys = {};
});
afterEach(() => rmSync(folder, { recursive: true }));

/**
 * Runs queries with the files and variables of a server, and returns the lines of the output. The engine logs in
 * without a password.
 */
function ask(objects: any[], name: string, password: string, ...queries: string[]): string[] {
  const {
    spec: {
      containers: [container],
      volumes,
    },
  } = objects.find(({ kind }) => kind === 'StatefulSet').spec.template;
  const configMaps = Object.fromEntries(
    objects.filter(({ kind }) => kind === 'ConfigMap').map(({ metadata, data }) => [metadata.name, data]),
  );
  const here = (text: string): string =>
    text
      .replaceAll('/etc/clickhouse-server', folder)
      .replaceAll('/etc/clickhouse-members', `${folder}/members`)
      .replaceAll('>/certificates/', `>${folder}/certificates/`);
  for (const { name: volume, mountPath } of container.volumeMounts) {
    const files = configMaps[volumes.find((each: any) => each.name === volume)?.configMap?.name] ?? {};
    for (const [file, text] of Object.entries<string>(files)) {
      mkdirSync(here(mountPath), { recursive: true });
      writeFileSync(join(here(mountPath), file), here(text));
    }
  }
  // Replaces the image's own configuration:
  // https://github.com/ClickHouse/ClickHouse/blob/master/programs/server/config.xml
  writeFileSync(
    join(folder, 'config.xml'),
    `<clickhouse>
    <path>${folder}/data/</path>
    <interserver_http_port>9009</interserver_http_port>
    <keeper_map_path_prefix>/maps</keeper_map_path_prefix>
    <remote_servers><default><shard><replica><host>localhost</host><port>9000</port></replica></shard></default></remote_servers>
    <user_directories><users_xml><path>users.xml</path></users_xml></user_directories>
  </clickhouse>`,
  );
  const secrets: any = {
    shop: { 'password': password, 'interserver-password': 'a "b\\c\'', ...moreKeys },
    clerk: { password },
  };
  const environment: { [variable: string]: string } = {};
  for (const { name: variable, value, valueFrom } of container.env) {
    const key = valueFrom?.secretKeyRef;
    // As for the kubelet, a value can refer only to the variables before it.
    if (value !== undefined) environment[variable] = expand(value, (other) => environment[other]);
    else environment[variable] = key ? secrets[key.name][key.key] : name;
  }
  const output = execFileSync('python3', ['-c', PROGRAM, folder, ...queries], {
    env: { PATH: process.env.PATH, PYTHONPATH: installed('chdb'), ...environment, MEMBER: here(environment.MEMBER) },
    encoding: 'utf8',
    stdio: 'pipe',
    // An insert into a replicated table that is not refused never ends.
    timeout: 300_000,
    killSignal: 'SIGKILL',
  });
  return output.trim().split('\n');
}

test.each(['shop-0', 'shop-4'])(
  'the configuration of %s has its own name, the other servers and the settings',
  (name) => {
    expect(
      ask(
        synthesize(),
        name,
        '',
        `
    SELECT getMacro('shard'), getMacro('replica')`,
        `
    SELECT cluster, host_name, port FROM system.clusters`,
        `
    SELECT name, value FROM system.merge_tree_settings WHERE changed ORDER BY name`,
        `
    SELECT value FROM system.server_settings WHERE name IN ('default_replica_path', 'interserver_http_host', 'max_server_memory_usage') ORDER BY name`,
      ),
    ).toEqual([
      `"1","${name}"`,
      ...[0, 1, 2, 3, 4].map((ordinal) => `"shop","shop-${ordinal}.shop-headless",9000`),
      '"fsync_after_insert","1"',
      '"fsync_part_directory","1"',
      '"max_parts_in_total","7000"',
      '"parts_to_throw_insert","600"',
      '"/clickhouse/tables/{shard}/{database}/{table}"',
      `"${name}.shop-headless"`,
      String(3 * 1024 ** 3).replace(/.*/, '"$&"'),
    ]);
  },
);

test('a login without the password fails', () => {
  expect(() => ask(synthesize(), 'shop-0', 'secret', 'SELECT 1')).toThrow('Authentication failed');
});

describe('applications', () => {
  const strange = 'a `b` \\ & <c> $(HOME) $$';
  const databases = [
    { name: 'stock', user: 'clerk', credentialsSecretName: 'clerk' },
    { name: strange, user: 'clerk', credentialsSecretName: 'clerk' },
  ];
  const objects = synthesize({ engine: Engine.clickhouse({ version: '25.8', databases }) });
  const rewritten = (...changes: [string, string][]): any[] =>
    JSON.parse(changes.reduce((text, [from, to]) => text.replaceAll(from, to), JSON.stringify(objects)));

  test('a user has all rights in its own databases, and none elsewhere', () => {
    const { data } = objects.find(({ kind, data: files }) => kind === 'ConfigMap' && files['databases.xml']);
    const scripts = [...data['databases.xml'].matchAll(/<query>(.*?)<\/query>/g)].map(([, query]) =>
      query.replaceAll('&lt;', '<').replaceAll('&amp;', '&'),
    );
    expect(
      ask(
        objects,
        'shop-0',
        '',
        ...scripts,
        ...scripts,
        'CREATE DATABASE other',
        'CREATE TABLE other.t (a int) ENGINE = MergeTree ORDER BY a',
        "SELECT database FROM system.grants WHERE user_name = 'clerk' AND access_type = 'CLUSTER'",
      ),
    ).toEqual(['\\N']);

    // The engine always logs in as `default`, so give the application's user that name.
    const asClerk = rewritten(['default>', 'administrator>'], ['clerk>', 'default>']);
    const does = (...queries: string[]) => ask(asClerk, 'shop-0', '', ...queries);
    expect(
      does(
        'SHOW DATABASES',
        'CREATE TABLE stock.t (a int) ENGINE = MergeTree ORDER BY a',
        'INSERT INTO stock.t VALUES (7)',
        'ALTER TABLE stock.t ADD COLUMN b int DEFAULT a + 1',
        'CREATE VIEW stock.v AS SELECT b FROM stock.t',
        'SELECT * FROM stock.v',
        'DROP TABLE stock.v',
        'TRUNCATE TABLE stock.t',
        'OPTIMIZE TABLE stock.t',
        'DROP DATABASE stock',
        'CREATE DATABASE stock',
        "SELECT database, name FROM system.tables WHERE database != 'system'",
      ),
    ).toEqual([`"${strange}"`, '"stock"', '8']);
    const refused = [
      'SELECT * FROM other.t',
      'CREATE DATABASE mine',
      'SELECT * FROM system.users',
      "SELECT * FROM file('x', LineAsString)",
      'CREATE USER stock',
    ];
    for (const query of refused) expect(() => does(query)).toThrow('Not enough privileges');
  });

  test('a password may contain any characters', () => {
    const password = 'a<b>&amp;c"\'\\ $(HOME) $$ ü';
    // Passwords cannot be queried, so put the same text into a field that can.
    const shown = rewritten(
      ['<clerk><password>', '<clerk><no_password/><default_database>'],
      ['</password><grants>', '</default_database><grants>'],
      ['<password from_env=\\"CLICKHOUSE_PASSWORD\\"/>', '<no_password/>'],
    );
    expect(ask(shown, 'shop-0', password, "SELECT default_database FROM system.users WHERE name = 'clerk'")).toEqual([
      `"${password.replace('"', '""')}"`,
    ]);
  });
});

/** Serves the current folder over HTTPS to clients with a certificate, as Keeper asks for one, and prints its port. */
const HTTPS = `import http.server, ssl
server = http.server.HTTPServer(('127.0.0.1', 0), http.server.SimpleHTTPRequestHandler)
context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain('certificates/tls.crt', 'certificates/tls.key')
context.load_verify_locations('certificates/ca.crt')
context.verify_mode = ssl.CERT_REQUIRED
server.socket = context.wrap_socket(server.socket, server_side=True)
print(server.server_port, flush=True)
server.serve_forever()`;

test('with certificates, a server shows its own, and trusts only servers with one from the same authority', async () => {
  const objects = synthesize({ tlsSecretName: 'certificate' });
  mkdirSync(join(folder, 'certificates'));
  writeFileSync(join(folder, 'answer'), 'answered');
  for (const [name, text] of Object.entries(authority('DNS:localhost')))
    writeFileSync(join(folder, 'certificates', name), text);
  const other = spawn('python3', ['-c', HTTPS], { cwd: folder, stdio: ['ignore', 'pipe', 'ignore'] });
  try {
    const port = await new Promise<number>((resolve) => other.stdout.once('data', (text) => resolve(Number(text))));
    const asks = () =>
      ask(
        objects,
        'shop-0',
        '',
        `SELECT * FROM url('https://localhost:${port}/answer', LineAsString) SETTINGS http_max_tries = 1`,
        'SELECT DISTINCT port FROM system.clusters',
      );
    expect(asks()).toEqual(['"answered"', '9441']);
    writeFileSync(join(folder, 'certificates/ca.crt'), authority('DNS:localhost')['ca.crt']);
    expect(asks).toThrow('certificate verify failed');
  } finally {
    other.kill();
  }
});

/** Runs a check beside a ZooKeeper, which stands in for Keeper. */
async function withKeeper(check: (port: number) => void): Promise<void> {
  const port = await new Promise<number>((resolve) => {
    const probe = createServer().listen(0, '127.0.0.1', () => {
      const { port: free } = probe.address() as AddressInfo;
      probe.close(() => resolve(free));
    });
  });
  writeFileSync(
    join(folder, 'zoo.cfg'),
    `dataDir=${folder}/zookeeper\nclientPortAddress=127.0.0.1\nclientPort=${port}\nadmin.enableServer=false\n`,
  );
  const keeper = spawn(
    'java',
    ['-cp', `${installed('zookeeper')}/*`, 'org.apache.zookeeper.server.ZooKeeperServerMain', join(folder, 'zoo.cfg')],
    { stdio: 'ignore' },
  );
  try {
    execFileSync('timeout', ['120', 'bash', '-c', `until : < /dev/tcp/127.0.0.1/${port}; do sleep 1; done`], {
      stdio: 'ignore',
    });
    check(port);
  } finally {
    keeper.kill();
  }
}

const usingKeeper = (objects: any[], port: number): any[] =>
  JSON.parse(
    JSON.stringify(objects).replace(/shop-\d\.shop-headless<\/host><port>9181/g, `127.0.0.1</host><port>${port}`),
  );

test('with keeper-identity, a client without it cannot change what the servers keep in Keeper', () =>
  withKeeper((port) => {
    const objects = usingKeeper(synthesize({ replicas: 1 }), port);
    const write = (key: number) => {
      rmSync(join(folder, 'data'), { recursive: true, force: true });
      return ask(
        objects,
        'shop-0',
        '',
        "CREATE TABLE t (a int) ENGINE = KeeperMap('/t') PRIMARY KEY a",
        `INSERT INTO t VALUES (${key})`,
        'SELECT a FROM t ORDER BY a',
      );
    };
    moreKeys = { 'keeper-identity': 'servers:secret' };
    expect([write(1), write(2)]).toEqual([['1'], ['1', '2']]);
    moreKeys = {};
    expect(() => write(3)).toThrow('Not authenticated');
  }));

// The embedded engine registers the replicas of a table, but does not start them. So it completes no insert into one.
test.each([0, 1])('with async_insert = %d, an insert needs two of three replicas', (isAsynchronous) =>
  withKeeper((port) => {
    const create = (name: string) =>
      `CREATE TABLE d.${name} (n int) ENGINE = ReplicatedMergeTree('/t', '${name}') ORDER BY n`;
    const queries = [
      'CREATE DATABASE d',
      ...['a', 'b', 'c'].map(create),
      `INSERT INTO d.a SETTINGS async_insert = ${isAsynchronous} VALUES (7)`,
    ];
    const objects = usingKeeper(synthesize({ replicas: 3 }), port);
    expect(() => ask(objects, 'shop-0', '', ...queries)).toThrow('requested quorum (2/3). (TOO_FEW_LIVE_REPLICAS)');
  }),
);

test.each([
  [1, {}, '0'],
  [2, {}, '0'],
  [3, {}, 'auto'],
  [3, chooseSpeed('clickhouse'), '0'],
])(
  '%d servers with %j have the insert_quorum %s, and a table without replicas takes inserts',
  (replicas, options, quorum) => {
    const objects = synthesize({ replicas, engine: Engine.clickhouse({ version: '25.8', ...options }) });
    const queries = [
      "SELECT value FROM system.settings WHERE name = 'insert_quorum'",
      'CREATE TABLE t (n int) ENGINE = MergeTree ORDER BY n',
      'INSERT INTO t VALUES (7)',
      'SELECT n FROM t',
    ];
    expect(ask(objects, 'shop-0', '', ...queries)).toEqual([`"${quorum}"`, '7']);
  },
);
