import { patroniRoles } from './replication';
import { ask } from './sql';
import { POSTGRESQL } from './target';
import { Access } from '../../../src';
import { readSecret } from '../../fixture/secrets';
import { PODS } from '../../fixture/target';
import {
  Application,
  changeCredentials,
  merge,
  programOf,
  ROTATED,
  runAs,
  testAccounts,
  testUnderArgoCd,
  undisturbed,
} from '../shared/accounts';

const psql = (statement: string) => `psql -XAtqw -c "${statement}"`;

const APPLICATION: Application = {
  create: psql('CREATE TABLE IF NOT EXISTS items (id serial)'),
  write: psql('INSERT INTO items DEFAULT VALUES'),
  count: psql('SELECT count(*) FROM items'),
  password: 'PGPASSWORD',
  extension: {
    name: 'vector',
    image: 'pgvector/pgvector:pg17-trixie',
    use: psql("SELECT '[1,2]'::vector <-> '[2,3]'"),
  },
};

describe('with kubectl', () =>
  testAccounts(POSTGRESQL, APPLICATION, {
    'the password for replication changes': async (database) => {
      const { cluster, runs } = database;
      const [primary] = await patroniRoles(database);
      const login = { PGUSER: 'replicator', PGPASSWORD: 'new: a\\b' };
      changeCredentials(database, { 'password': 'new: one', 'replication-password': login.PGPASSWORD });
      const identify = `${psql('IDENTIFY_SYSTEM')} -d replication=true`;
      await cluster.untilSucceeds('the primary has it', () => runAs(database, 'writer', identify, login));
      const disconnect = 'SELECT now() FROM pg_stat_replication HAVING bool_and(pg_terminate_backend(pid))';
      const since = await ask(cluster, primary, disconnect);
      const streaming = `SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' AND backend_start > '${since}'`;
      await cluster.until('both standbys stream again', async () => (await ask(cluster, primary, streaming)) === '2');
      expect(database.runs).toEqual(runs);
    },

    'the settings that follow the size of the PVC change without a restart': async ({ cluster }) => {
      const patch = { data: { 'sizes.conf': 'wal_keep_size = 200MB\nmax_wal_size = 300MB\n' } };
      const sizes = (pod: string) =>
        ask(cluster, pod, "SELECT current_setting('wal_keep_size'), current_setting('max_wal_size')");
      expect(await sizes('shop-1')).toBe('1GB|1GB');
      cluster.kubectl(['patch', 'configmap', 'shop-configuration', '--patch', JSON.stringify(patch)]);
      for (const pod of PODS) await cluster.until(`${pod} has them`, async () => (await sizes(pod)) === '200MB|300MB');
    },

    'the superuser cannot log in over the network until superuserAccess says so': async (database) => {
      const login = { PGUSER: 'postgres', PGPASSWORD: readSecret(database.cluster, 'shop-credentials').password };
      const logIn = () => runAs(database, 'writer', psql('SELECT 1'), login);
      expect((await logIn()).stderr).toContain('pg_hba.conf rejects connection');
      await merge(database, { options: { superuserAccess: true } });
      await database.cluster.untilSucceeds('the superuser logs in', logIn);
    },

    'an extension that the image lacks is seen, and holds up nothing else': async (database) => {
      const { cluster } = database;
      const [primary] = await patroniRoles(database);
      const odd = 'a=b $(X) "ü\'';
      const shop = { ...ROTATED.shop, extensions: ['nowhere'] };
      database.apply(programOf(APPLICATION, { ...ROTATED, shop, databases: { odd } }));
      const findCheck = () =>
        cluster
          .podsNamed('shop-accounts')
          .find((pod) => pod.log('check').includes('The extension nowhere is missing.'));
      await cluster.until('the check names it', () => findCheck() !== undefined);
      await cluster.type('kubectl rollout status deployment/odd');
      expect((await runAs(database, 'odd', psql('SELECT current_database()'))).stdout).toBe(`${odd}\n`);
      expect(findCheck()!.ready).toBe(false);
      expect(cluster.pod(primary).log('postgresql')).toContain('extension "nowhere" is not available');
      await merge(database);
    },

    'the tables of a migration belong to the owner, lowered access is taken back, and a new owner gets all': (
      database,
    ) =>
      undisturbed(database, async () => {
        const asClerk = (statement: string) => runAs(database, 'clerk', psql(statement));
        await merge(database, programOf(APPLICATION, { ...ROTATED, clerk: Access.OWNER }));
        expect(await asClerk('CREATE SCHEMA later; CREATE TABLE later.things (id int)')).toMatchObject({ status: 0 });
        await merge(database, programOf(APPLICATION, { ...ROTATED, clerk: Access.READ_ONLY }));
        expect(await asClerk('TABLE later.things')).toMatchObject({ status: 0 });
        expect((await asClerk('INSERT INTO items DEFAULT VALUES')).stderr).toContain('permission denied');
        await merge(database, programOf(APPLICATION, { shop: { user: 'keeper' }, clerk: Access.READ_ONLY }));
        const owners = psql("SELECT DISTINCT tableowner FROM pg_tables WHERE tablename IN ('items', 'things')");
        expect((await runAs(database, 'writer', owners)).stdout).toBe('keeper\n');
        // A database that is no longer declared stays.
        expect(await ask(database.cluster, 'shop-0', 'SELECT 1', 'stock')).toBe('1');
      }),

    'a promoted standby keeps the new passwords': async (database) => {
      const [old] = await patroniRoles(database);
      await database.cluster.delete(old);
      await database.settled();
      expect((await patroniRoles(database))[0]).not.toBe(old);
      const read = (variables = {}) => runAs(database, 'reports', APPLICATION.count, variables);
      await database.cluster.untilSucceeds('the reader logs in', () => read({ PGPASSWORD: 'another one' }));
      expect((await read()).stderr).toContain('password authentication failed');
    },
  }));

testUnderArgoCd(POSTGRESQL, APPLICATION);
