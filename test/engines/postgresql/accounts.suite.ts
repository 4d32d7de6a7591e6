import { postgresql } from './descriptor';
import { postgresqlImage } from './images';
import { Access } from '../../../src';
import { AccountsSubject, AccountsTrial, SET, testAccounts, testUnderArgoCd } from '../shared/accounts';

const psql = (statement: string) => `psql -XAtqw -c "${statement}"`;

const SUBJECT: AccountsSubject = {
  descriptor: postgresql,
  imageOf: postgresqlImage,
  props: { image: 'pgvector/pgvector:pg17-trixie' },
  client: {
    create: psql('CREATE TABLE IF NOT EXISTS items (id serial)'),
    write: psql('INSERT INTO items DEFAULT VALUES'),
    count: psql('SELECT count(*) FROM items'),
    password: 'PGPASSWORD',
  },
  extension: { name: 'vector', use: psql("SELECT '[1,2]'::vector <-> '[2,3]'") },
};

const asSuperuser = async ({ cluster }: AccountsTrial, pod: string, statement: string) =>
  (await cluster.exec(pod, 'postgresql', ['psql', '-XAtq', '-U', 'postgres', '-c', statement])).stdout.trim();

function testRights(trial: AccountsTrial): void {
  test('the superuser cannot log in over the network until superuserAccess says so', async () => {
    const logIn = () =>
      trial.run('writer', psql('SELECT 1'), {
        PGUSER: 'postgres',
        PGPASSWORD: trial.secret(`${SET}-credentials`).password,
      });
    expect((await logIn()).stderr).toContain('pg_hba.conf rejects connection');
    trial.apply({ options: { superuserAccess: true } });
    await trial.cluster.untilSucceeds('the superuser logs in', logIn);
  });

  test('an extension that the image lacks is seen, and holds up nothing else', async () => {
    const { shop, more } = trial.program;
    trial.apply({
      shop: { ...shop, extensions: ['nowhere'] },
      more: (servers) => ({ ...more!(servers), odd: servers.addDatabase('a=b $(X) "ü\'').owner }),
    });
    const pod = () =>
      [...trial.cluster.pods.values()].find(({ name, stopping }) => name.startsWith(`${SET}-accounts`) && !stopping);
    await trial.cluster.until(
      'the check names it',
      () => pod()?.log('check').includes('The extension nowhere is missing.') ?? false,
    );
    await trial.cluster.type('kubectl rollout status deployment/odd');
    expect((await trial.run('odd', psql('SELECT current_database()'))).stdout).toBe('a=b $(X) "ü\'\n');
    expect(pod()!.ready).toBe(false);
    expect(trial.cluster.pod(`${SET}-0`).log('postgresql')).toContain('extension "nowhere" is not available');
    trial.apply({ shop, more });
  });

  test('the tables of a migration belong to the owner, lowered access is taken back, and a new owner gets all', async () => {
    const declare = (access: Access) =>
      trial.apply({ more: (servers) => ({ clerk: servers.database('shop').addRole('clerk', { access }) }) });
    declare(Access.OWNER);
    await trial.inForce();
    expect(await trial.run('clerk', psql('CREATE SCHEMA later; CREATE TABLE later.things (id int)'))).toMatchObject({
      status: 0,
    });
    declare(Access.READ_ONLY);
    await trial.inForce();
    expect(await trial.run('clerk', psql('TABLE later.things'))).toMatchObject({ status: 0 });
    expect((await trial.run('clerk', SUBJECT.client.write)).stderr).toContain('permission denied');
    trial.apply({ shop: { user: 'keeper' } });
    await trial.inForce();
    expect(
      (
        await trial.run(
          'writer',
          psql("SELECT DISTINCT tableowner FROM pg_tables WHERE tablename IN ('items', 'things')"),
        )
      ).stdout,
    ).toBe('keeper\n');
    expect(await asSuperuser(trial, `${SET}-0`, "SELECT count(*) FROM pg_database WHERE datname = 'stock'")).toBe('1');
    expect(trial.lines('failed')).toEqual([]);
  });
}

function testOwnFiles(trial: AccountsTrial): void {
  test('the password for replication changes', async () => {
    const { cluster } = trial;
    const passwords = { 'password': 'new: one', 'replication-password': 'new: a\\b' };
    const primary =
      trial.servers.find(({ metadata }) => metadata.labels['cdk8s-stateful/role'] === 'primary')?.name ?? `${SET}-0`;
    const restarts = trial.servers.map((each) => each.restarts);
    cluster.kubectl(['patch', 'secret', `${SET}-credentials`, '--patch', JSON.stringify({ stringData: passwords })]);
    await cluster.untilSucceeds('the primary has it', () =>
      trial.run('writer', psql('SELECT 1'), { PGUSER: 'replicator', PGPASSWORD: passwords['replication-password'] }),
    );
    const since = await asSuperuser(
      trial,
      primary,
      'SELECT now() FROM pg_stat_replication HAVING bool_and(pg_terminate_backend(pid))',
    );
    await cluster.until(
      'both standbys stream again',
      async () =>
        (await asSuperuser(
          trial,
          primary,
          `SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' AND backend_start > '${since}'`,
        )) === '2',
    );
    expect(trial.servers.map((each) => each.restarts)).toEqual(restarts);
  });

  test('the settings that follow the size of the claim change without a restart', async () => {
    const patch = { data: { 'sizes.conf': 'wal_keep_size = 200MB\nmax_wal_size = 300MB\n' } };
    const sizes = (pod: string) =>
      asSuperuser(trial, pod, "SELECT current_setting('wal_keep_size'), current_setting('max_wal_size')");
    expect(await sizes(`${SET}-1`)).toBe('102MB|102MB');
    trial.cluster.kubectl(['patch', 'configmap', `${SET}-configuration`, '--patch', JSON.stringify(patch)]);
    for (const { name } of trial.servers)
      await trial.cluster.until(`${name} has them`, async () => (await sizes(name)) === '200MB|300MB');
  });
}

function testPromotion(trial: AccountsTrial): void {
  test('a promoted standby keeps the new passwords', async () => {
    const primary = () =>
      trial.servers.find(({ metadata, stopping }) => !stopping && metadata.labels['cdk8s-stateful/role'] === 'primary');
    const old = primary()!;
    await trial.cluster.delete(old.name);
    await trial.cluster.until('another server is the primary', () => primary() !== undefined);
    await trial.cluster.settled(SET);
    expect(primary()!.name).not.toBe(old.name);
    await trial.cluster.untilSucceeds('the reader logs in', () =>
      trial.run('reports', SUBJECT.client.count, { PGPASSWORD: 'another one' }),
    );
    expect((await trial.run('reports', SUBJECT.client.count)).stderr).toContain('password authentication failed');
  });
}

describe('with standbys', () =>
  testAccounts({ ...SUBJECT, more: (trial) => [testOwnFiles, testRights].forEach((each) => each(trial)) }));

describe('with failover', () =>
  testAccounts({
    ...SUBJECT,
    options: { failover: {} },
    more: (trial) => [testOwnFiles, testPromotion].forEach((each) => each(trial)),
  }));

describe('standalone', () =>
  testAccounts({ ...SUBJECT, options: { standalone: true }, props: { ...SUBJECT.props, replicas: 1 } }));

testUnderArgoCd(SUBJECT);
