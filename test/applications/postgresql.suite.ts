/** Goal: Miniflux, Gitea and Synapse work with their recipes alone. Each test builds on those before it. */
import { Chart, Testing } from 'cdk8s';
import { PASSWORD, USER } from './images';
import { BROKEN, outcomeOfSeeds, SEEDS, TEXT } from './seeds';
import { Site } from './site';
import { Backups, Engine, InitialData, RoleAttribute, StatefulDatabase } from '../../src';
import { addDeployment, addServers, chartFor } from '../application/charts';
import { snippet } from '../docs/manual';
import { ask, execute } from '../engines/postgresql/sql';
import { backupClaim } from '../engines/shared/synthesized';
import { IDLE } from '../fixture/client';

const RECIPES = [
  snippet('how-to/run-an-application', 'postgresql'),
  snippet('how-to/run-an-application', 'miniflux'),
  snippet('how-to/run-an-application', 'gitea'),
  snippet('how-to/run-an-application', 'synapse'),
];
const engine = Engine.postgresql({ version: '17', parameters: { wal_level: 'logical' } });
const LOGIN = ['--user', `${USER}:${PASSWORD}`];
const MATRIX = '/_matrix/client/v3';

let site: Site;
let files = SEEDS;
let matrix: { login: string[]; room: string };
const written: string[] = [];

/** A further database, and a workload that takes its login as a chart does. */
function more(servers: StatefulDatabase, chart: Chart): void {
  const attributes = [RoleAttribute.REPLICATION];
  const seeded = servers.addDatabase('seeded', { locale: 'sv-SE', publications: ['All "rows"'], attributes });
  seeded.addSqlMigration({ files });
  seeded.addConnectionSecret('chart', {
    keys: {
      host: 'PGHOST',
      database: 'PGDATABASE',
      user: 'PGUSER',
      password: 'PGPASSWORD',
      sslMode: 'MODE',
      url: 'URL',
    },
    urlScheme: 'postgres',
    urlParameters: { application_name: 'a&b $(c)' },
    caFile: '/etc/ca.crt',
  });
  const envFrom = [{ secretRef: { name: 'chart' } }];
  addDeployment(chart, 'chart', { containers: [{ name: 'chart', image: engine.image, command: IDLE, envFrom }] });
}

const send = async (application: string, path: string, body: object, ...options: string[]): Promise<any> =>
  JSON.parse(await site.request(application, path, '--json', JSON.stringify(body), ...options));

/** Each application stores the word, and shows all words so far. */
async function expectWrites(word: string): Promise<void> {
  const [labels, room] = ['/api/v1/orgs/team/labels', `${MATRIX}/rooms/${matrix.room}`];
  await send('miniflux', '/v1/categories', { title: word }, ...LOGIN);
  await send('gitea', labels, { name: word, color: '#00aabb' }, ...LOGIN);
  await send(
    'synapse',
    `${room}/send/m.room.message/${word}`,
    { msgtype: 'm.text', body: word },
    '-XPUT',
    ...matrix.login,
  );
  written.push(word);
  const answers = [
    await site.request('miniflux', '/v1/categories', ...LOGIN),
    await site.request('gitea', labels, ...LOGIN),
    await site.request('synapse', `${room}/messages?dir=b`, ...matrix.login),
  ];
  for (const answer of answers) for (const each of written) expect(answer).toContain(`"${each}"`);
}

async function findPrimary(): Promise<string> {
  for (const pod of ['db-0', 'db-1', 'db-2']) {
    if ((await execute(site.cluster, pod, 'SELECT pg_is_in_recovery()')).stdout === 'f\n') return pod;
  }
  throw new Error('no server is primary');
}

const asChart = async (...statements: string[]): Promise<string> =>
  (await site.shell('chart', 'psql -XAtq "$@"', ...statements.map((each) => `--command=${each}`))).stdout.trim();

beforeAll(() => {
  site = new Site(RECIPES, { props: { engine, backups: Backups.toClaim(backupClaim()) }, password: {}, more });
  site.cluster.claim('backups');
});
afterAll(() => site.cluster.end());

test('they install themselves, and write', async () => {
  site.apply();
  await site.cluster.settled('db');
  await send('gitea', '/api/v1/orgs', { username: 'team' }, ...LOGIN);
  const account = await send('synapse', `${MATRIX}/register`, { password: PASSWORD, auth: { type: 'm.login.dummy' } });
  const login = ['--oauth2-bearer', account.access_token];
  matrix = { login, room: (await send('synapse', `${MATRIX}/createRoom`, {}, ...login)).room_id };
  await expectWrites('installed');
  const encrypted = `SELECT usename, bool_and(ssl) FROM pg_stat_ssl JOIN pg_stat_activity USING (pid)
    WHERE usename IN ('gitea', 'miniflux', 'synapse') GROUP BY 1 ORDER BY 1`;
  const { stdout } = await execute(site.cluster, await findPrimary(), encrypted);
  expect(stdout.trim().split('\n')).toEqual(['gitea|t', 'miniflux|t', 'synapse|t']);
});

test('a chart logs in with its own keys, and with its own URL', async () => {
  const { stdout } = await site.shell('chart', 'echo "$MODE"; psql -XAt "$URL" -c "SHOW application_name"');
  expect(stdout).toBe('disable\na&b $(c)\n');
  expect(await asChart('SELECT session_user')).toBe('seeded');
});

test('SQL files run in order, and one that fails leaves nothing', async () => {
  expect(await outcomeOfSeeds(site, site.apply())).toBe('0: Running 2-table.sql.\nRunning 10-rows.sql.\n');
  files = { ...SEEDS, ...BROKEN };
  const objects = site.apply();
  files = { ...SEEDS, '11-more.sql': 'COMMIT; CREATE INDEX CONCURRENTLY ON words (word);' };
  expect(await outcomeOfSeeds(site, objects)).toMatch(/^1: .*11-more.sql.*:2: ERROR: .*"absent"/s);
  expect(await asChart('SELECT word FROM words')).toBe(TEXT);
});

test('the owner reads changes through the publication', async () => {
  const output = await asChart(
    "SELECT 'slot' FROM pg_create_logical_replication_slot('reader', 'pgoutput', true)",
    'UPDATE words SET id = 7',
    `SELECT string_agg(chr(get_byte(data, 0)), '') FROM pg_logical_slot_get_binary_changes('reader', NULL, NULL,
      'proto_version', '1', 'publication_names', '"All ""rows"""')`,
  );
  // Begin, relation, update, commit.
  expect(output).toBe('slot\nBRUC');
  const keyless = ['CREATE TABLE keyless AS SELECT 1', 'DELETE FROM keyless'];
  expect(await asChart(...keyless)).toContain('does not have a replica identity');
  expect(await asChart('ALTER TABLE keyless REPLICA IDENTITY FULL', 'DELETE FROM keyless')).toBe('');
  expect(await asChart('CREATE PUBLICATION own FOR ALL TABLES')).toContain(
    'must be superuser to create FOR ALL TABLES',
  );
});

test('they write after TLS is turned on', async () => {
  site.turnTlsOn();
  await site.cluster.settled('db');
  await expectWrites('encrypted');
  expect((await site.shell('chart', 'PGSSLMODE=disable psql -c ""')).stdout).toMatch(
    /no pg_hba.conf entry.*no encryption/,
  );
});

test('the corrected SQL file has run, and no other again', async () => {
  await site.cluster.until(
    'it is recorded',
    async () => (await asChart('SELECT count(*) FROM cdk8s_stateful.migrations')) === '3',
  );
  expect(await asChart('SELECT id FROM words')).toBe('7');
});

test('they write after a failover', async () => {
  const primary = await findPrimary();
  await site.cluster.powerOff(primary);
  await expectWrites('promoted');
  site.cluster.bringBack(primary);
});

test('they write after a rotation', async () => {
  site.rotate();
  await site.cluster.settled('db');
  await expectWrites('rotated');
  await site.cluster.type('kubectl rollout restart deployment/chart');
  expect((await site.shell('chart', 'echo "$MODE"; psql -XAtc "SELECT session_user"')).stdout).toBe(
    'verify-full\nseeded_v2\n',
  );
});

test('a restored dump has the locales, the publication and the record of the files', async () => {
  const { cluster } = site;
  await cluster.type(
    'kubectl create job dump --from=cronjob/db-backup; kubectl wait job/dump --for=condition=complete --timeout=-1s',
  );
  const chart = chartFor(cluster);
  const copy = addServers(chart, 'copy', engine, {
    initialData: InitialData.fromBackupsInClaim(backupClaim(), { name: 'db' }),
  });
  copy.addDatabase('synapse', { locale: 'C' });
  copy.addDatabase('gitea', { locale: 'C' });
  cluster.applyAsUser(Testing.synth(chart));
  const hasLogged = (text: string) => cluster.podsNamed('copy-accounts').some((pod) => pod.log('check').includes(text));
  await cluster.until('the right locale passes', () => hasLogged('The login synapse works'));
  await cluster.until('the wrong one is named', () => hasLogged('has the locale en_US.utf8, and cannot change to C'));
  const query =
    "SELECT 'ä' > 'z', 'a' < 'B', pubname, puballtables, (SELECT count(*) FROM cdk8s_stateful.migrations) FROM pg_publication";
  expect(await ask(cluster, 'copy-0', query, 'seeded')).toBe('t|t|All "rows"|t|3');
});
