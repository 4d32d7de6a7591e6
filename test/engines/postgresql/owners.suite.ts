/** Goal: an update of the library leaves the roles, owners and rights that an administrator has changed by hand. */
import { readdirSync } from 'node:fs';
import { Cron } from 'cdk8s';
import { STANDALONE } from './variants';
import { ask } from './sql';
import { POSTGRESQL } from './target';
import { untilAnswer, untilLogged } from './waits';
import { Backups, InitialData } from '../../../src';
import { releasedLibrary } from '../../disasters/released-library';
import { snippet } from '../../docs/manual';
import { combine, Edit } from '../../fixture/example';
import { Fixture } from '../../fixture/fixture';
import { ownSecrets } from '../../fixture/program';
import { Cluster } from '../../nodes/cluster';
import { backupClaim } from '../shared/synthesized';
import { HAND_OVER_WITH, OWNER_STAYS, pattern } from '../../messages';

const BY_HAND = `CREATE ROLE migrator LOGIN; CREATE ROLE tenant; GRANT tenant TO shop;
  ALTER ROLE shop CONNECTION LIMIT 20; ALTER ROLE shop SET statement_timeout = '9s'; ALTER ROLE shop IN DATABASE stock SET role = tenant;
  ALTER DATABASE stock OWNER TO postgres; ALTER DATABASE shop OWNER TO migrator; SET ROLE migrator;
  CREATE TABLE notes AS SELECT generate_series(1, 3) AS id; ALTER TABLE notes ENABLE ROW LEVEL SECURITY;
  CREATE POLICY first ON notes USING (id = 1); GRANT SELECT ON notes TO shop`;

const FIND = snippet('how-to/update-the-library', 'SELECT datname');
const REPAIR = snippet('how-to/update-the-library', 'BEGIN');
const claim = backupClaim();

const ownedBy = (user: string): Edit => ({
  options: { databases: ['shop', 'stock'].map((name) => ({ name, user, credentialsSecretName: 'application' })) },
});
const PROGRAM = combine(ownSecrets(POSTGRESQL), ownedBy('shop'), STANDALONE, {
  props: { backups: Backups.toClaim(claim) },
});

const withRelease = (release: '1.1.0' | '1.2.0'): Edit => ({
  library: releasedLibrary(release),
  props: { backups: undefined, backup: { claim, schedule: Cron.daily() } } as any,
});

let database: Fixture;
let cluster: Cluster;

const sql = (statement: string, pod = 'shop-0') => ask(cluster, pod, statement, 'shop');
const visibleRows = (pod?: string) => sql('SET ROLE shop; SELECT count(*) FROM notes', pod);
const ownerOfNotes = (pod?: string) => sql("SELECT tableowner FROM pg_tables WHERE tablename = 'notes'", pod);

/** All roles, owners, rights and settings, but for the library's records of what was declared. */
async function catalog(): Promise<string[]> {
  const { stdout } = await cluster.exec('shop-0', 'postgresql', ['pg_dumpall', '--schema-only', '--no-role-passwords']);
  const statements = stdout.split('\n').filter((line) => !/^(--|\\|SET |SELECT pg_catalog.set_config|$)/.test(line));
  return statements.filter((line) => !/cdk8s_stateful\.(owner|access)/.test(line));
}

beforeAll(async () => {
  database = new Fixture(POSTGRESQL, PROGRAM);
  cluster = database.cluster;
  await database.deploy(withRelease('1.1.0'));
  await sql(BY_HAND);
  // 1.1.0 grants the role `backup` access to new databases only at its next start.
  await cluster.delete('shop-0');
  await database.settled();
  expect(await cluster.run('shop-backup')).toMatchObject({ status: 0 });
});
afterAll(() => database?.end());

test('the update from 1.1.0 leaves the catalog as it is', async () => {
  const before = await catalog();
  expect(before).toContain('ALTER TABLE public.notes OWNER TO migrator;');
  await database.deploy();
  await untilLogged(database, 'shop-0', 'postgresql', pattern`shop ${OWNER_STAYS} migrator`);
  expect(await catalog()).toEqual(before);
  expect([await visibleRows(), await sql(FIND)]).toEqual(['1', '']);
});

test('a new password comes into force without a restart', async () => {
  const { uid } = cluster.pod('shop-0').metadata;
  cluster.setSecret('application', { password: 'second' });
  await cluster.untilSucceeds('it works', () =>
    cluster.exec('shop-0', 'postgresql', ['psql', 'host=127.0.0.1 user=shop password=second', '-c', '']),
  );
  expect(cluster.pod('shop-0')).toMatchObject({ metadata: { uid }, restarts: 0 });
});

test.each([
  ['same', 'shop', 'migrator'],
  ['other', 'keeper', 'keeper'],
])('restored for the %s declared owner, %s, the table belongs to %s', async (name, user, owner) => {
  const file = readdirSync(cluster.claim(claim.name)).find((each) => each.startsWith('shop-'))!;
  const edit = combine(PROGRAM, ownedBy(user), {
    props: { name, initialData: InitialData.fromBackupsInClaim(claim, { file }) },
  });
  await new Fixture(POSTGRESQL, { ...edit, cluster, heldJob: 'restore' }).start();
  expect(await cluster.run(`${name}-restore`)).toMatchObject({ status: 0 });
  await untilAnswer(database, `${name}-0`, 'SHOW cdk8s_stateful.owner', user);
  expect(await ownerOfNotes(`${name}-0`)).toBe(owner);
  expect(await cluster.run(`${name}-backup`)).toMatchObject({ status: 0 });
  cluster.kubectl(['delete', 'statefulset', name]);
});

test('the manual finds and repairs what 1.2.0 has done, and the logins count as working', async () => {
  await database.deploy(withRelease('1.2.0'));
  expect([await visibleRows(), await sql(FIND)]).toEqual(['3', 'shop|migrator']);
  await database.deploy();
  await sql(REPAIR);
  await cluster.delete('shop-0');
  cluster.kubectl(['rollout', 'restart', 'deployment/shop-accounts']);
  await database.settled();
  expect([await visibleRows(), await sql(FIND)]).toEqual(['1', '']);
});

test('another declared owner takes nothing from one that was chosen by hand, until the statement of the log runs', async () => {
  await database.deploy(ownedBy('keeper'));
  expect(await ownerOfNotes()).toBe('migrator');
  await sql(pattern`${HAND_OVER_WITH} (ALTER DATABASE shop [^\n]*)`.exec(cluster.pod('shop-0').log('postgresql'))![1]);
  await cluster.until('keeper has the table', async () => (await ownerOfNotes()) === 'keeper');
});
