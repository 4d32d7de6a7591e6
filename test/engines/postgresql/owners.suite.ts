/** Goal: an update of the library leaves the roles, owners and rights that an administrator has changed by hand. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Cron, Size, Testing } from 'cdk8s';
import { postgresqlImage } from './images';
import { ask, CREDENTIALS } from './sql';
import * as present from '../../../src';
import { releasedLibrary } from '../../disasters/released-library';
import { ROOT } from '../../docs/manual';
import { blocksOf } from '../../docs/page';
import { Cluster } from '../../nodes/cluster';
import { backupClaim } from '../shared/synthesized';

const BY_HAND = `CREATE ROLE migrator LOGIN; CREATE ROLE tenant; GRANT tenant TO shop;
  ALTER ROLE shop CONNECTION LIMIT 20; ALTER ROLE shop SET statement_timeout = '9s'; ALTER ROLE shop IN DATABASE stock SET role = tenant;
  ALTER DATABASE stock OWNER TO postgres; ALTER DATABASE shop OWNER TO migrator; SET ROLE migrator;
  CREATE TABLE notes AS SELECT generate_series(1, 3) AS id; ALTER TABLE notes ENABLE ROW LEVEL SECURITY;
  CREATE POLICY first ON notes USING (id = 1); GRANT SELECT ON notes TO shop`;

const [FIND, REPAIR] = blocksOf(readFileSync(join(ROOT, 'CHANGELOG.md'), 'utf8'))
  .filter(({ language }) => language === 'sql')
  .map(({ text }) => text);
const claim = backupClaim();

let cluster: Cluster;

async function deploy(
  { Engine, StatefulDatabase }: typeof present,
  props: Partial<present.StatefulDatabaseProps> = {},
  user = 'shop',
): Promise<void> {
  const chart = Testing.chart();
  const databases = ['shop', 'stock'].map((name) => ({ name, user, credentialsSecretName: 'shop' }));
  const { workload } = new StatefulDatabase(chart, 'orders', {
    engine: Engine.postgresql({ version: '17', databases }),
    replicas: 1,
    storage: Size.gibibytes(1),
    credentialsSecretName: 'credentials',
    backup: { schedule: Cron.daily(), claim },
    ...props,
  });
  cluster.apply(Testing.synth(chart));
  await cluster.settled(workload.name);
}

const sql = (statement: string, pod = 'orders-0') => ask(cluster, pod, statement, 'shop');
const visibleRows = (pod?: string) => sql('SET ROLE shop; SELECT count(*) FROM notes', pod);
const ownerOfNotes = (pod?: string) => sql("SELECT tableowner FROM pg_tables WHERE tablename = 'notes'", pod);

/** All roles, owners, rights and settings, but for the library's records of what was declared. */
async function catalog(): Promise<string[]> {
  const { stdout } = await cluster.exec('orders-0', 'postgresql', [
    'pg_dumpall',
    '--schema-only',
    '--no-role-passwords',
  ]);
  const statements = stdout.split('\n').filter((line) => !/^(--|\\|SET |SELECT pg_catalog.set_config|$)/.test(line));
  return statements.filter((line) => !/cdk8s_stateful\.(owner|access)/.test(line));
}

beforeAll(async () => {
  cluster = new Cluster({
    imageOf: postgresqlImage,
    secrets: { credentials: CREDENTIALS, shop: { password: 'first' } },
  });
  await deploy(releasedLibrary('1.1.0'));
  await sql(BY_HAND);
  // 1.1.0 grants the role `backup` access to new databases only at its next start.
  await cluster.delete('orders-0');
  await cluster.settled('orders');
  expect(await cluster.run('orders-backup')).toMatchObject({ status: 0 });
});
afterAll(() => cluster.end());

test('the update from 1.1.0 leaves the catalog as it is, and adds no pod', async () => {
  const before = await catalog();
  expect(before).toContain('ALTER TABLE public.notes OWNER TO migrator;');
  await deploy(present);
  await cluster.until('the log names the owner', () =>
    cluster.pod('orders-0').log('postgresql').includes('shop belongs to migrator'),
  );
  expect(await catalog()).toEqual(before);
  expect([await visibleRows(), await sql(FIND)]).toEqual(['1', '']);
  expect([...cluster.pods.keys()]).toEqual(['orders-0']);
});

test('a new password comes into force without a restart', async () => {
  const { uid } = cluster.pod('orders-0').metadata;
  cluster.setSecret('shop', { password: 'second' });
  await cluster.untilSucceeds('it works', () =>
    cluster.exec('orders-0', 'postgresql', ['psql', 'host=127.0.0.1 user=shop password=second', '-c', '']),
  );
  expect(cluster.pod('orders-0')).toMatchObject({ metadata: { uid }, restarts: 0 });
});

test.each([
  ['same', 'shop', 'migrator'],
  ['other', 'keeper', 'keeper'],
])('restored for the %s declared owner, %s, the table belongs to %s', async (name, user, owner) => {
  const file = readdirSync(cluster.claim(claim.name)).find((each) => each.startsWith('orders-'))!;
  await deploy(present, { name, restore: { claim, file } }, user);
  expect(await cluster.run(`${name}-restore`)).toMatchObject({ status: 0 });
  await cluster.until(
    'the owner is applied',
    async () => (await sql("SELECT current_setting('cdk8s_stateful.owner', true)", `${name}-0`)) === user,
  );
  expect(await ownerOfNotes(`${name}-0`)).toBe(owner);
  expect(await cluster.run(`${name}-backup`)).toMatchObject({ status: 0 });
  cluster.kubectl(['delete', 'statefulset', name]);
});

test('the changelog finds and repairs what 1.2.0 has done, and the logins count as working', async () => {
  await deploy(releasedLibrary('1.2.0'));
  expect([await visibleRows(), await sql(FIND)]).toEqual(['3', 'shop|migrator']);
  await deploy(present, { accounts: {} });
  await sql(REPAIR);
  await cluster.delete('orders-0');
  cluster.kubectl(['rollout', 'restart', 'deployment/orders-accounts']);
  await cluster.settled('orders');
  expect([await visibleRows(), await sql(FIND)]).toEqual(['1', '']);
});

test('another declared owner takes nothing from one that was chosen by hand, until the statement of the log runs', async () => {
  await deploy(present, { accounts: {} }, 'keeper');
  expect(await ownerOfNotes()).toBe('migrator');
  await sql(/with all objects: (ALTER DATABASE shop .*)/.exec(cluster.pod('orders-0').log('postgresql'))![1]);
  await cluster.until('keeper has the table', async () => (await ownerOfNotes()) === 'keeper');
});
