import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { Database } from './cluster';
import { RELEASES } from './images';
import { metrics } from '../shared/exporter';

// Runs real PostgreSQL servers from synthesized manifests.
const LARGER = {
  max_connections: '200',
  max_worker_processes: '16',
  max_wal_senders: '12',
  max_prepared_transactions: '20',
  max_locks_per_transaction: '128',
};
const SYNCHRONOUS = { synchronous_standby_names: 'ANY 1 (*)' };

describe.each(RELEASES)('PostgreSQL %s', (release) => {
  let orders: Database;
  beforeAll(() => {
    orders = new Database(release);
  });
  afterAll(() => orders.cluster.end());

  test('starts with two standbys that replicate from the primary', async () => {
    await orders.deploy({}, { metrics: true });
    await orders.ask(0, 'CREATE TABLE orders (id int); INSERT INTO orders VALUES (1), (2)');
    await orders.streams(2);
    for (const standby of [1, 2]) await orders.answers(standby, 'SELECT count(*) FROM orders', '2');
    expect((await orders.execute(1, 'INSERT INTO orders VALUES (3)')).stderr).toContain(
      'cannot execute INSERT in a read-only transaction',
    );
  });

  test('an application can use its database with its environment, and logins of other roles are limited', async () => {
    expect(await orders.client('CREATE TABLE mine (id int); SELECT current_user, current_database()')).toMatchObject({
      status: 0,
      stdout: 'shop|shop\n',
    });
    expect((await orders.client('SELECT 1', { PGPASSWORD: 'wrong' })).stderr).toContain(
      'password authentication failed',
    );
    expect((await orders.client('SELECT 1', { PGUSER: 'postgres', PGPASSWORD: "super user's" })).stderr).toContain(
      'pg_hba.conf rejects connection',
    );
    expect((await orders.client('SELECT 1', { PGUSER: 'exporter', PGPASSWORD: '' })).status).not.toBe(0);
    expect(
      (await orders.client('CREATE TABLE more (id int)', { PGUSER: 'backup', PGPASSWORD: "super user's" })).stderr,
    ).toContain('read-only');
  });

  test('the exporter reads the state of each server, but cannot read data', async () => {
    const seen = await Promise.all(
      [0, 1, 2].map(
        async (ordinal) =>
          (await orders.cluster.exec(`orders-${ordinal}`, 'postgresql', ['sh', '-c', metrics(9187)])).stdout,
      ),
    );
    for (const text of seen) expect(text).toMatch(/^pg_up 1$/m);
    expect(seen.map((text) => /^pg_replication_is_replica (\d)$/m.exec(text)?.[1])).toEqual(['0', '1', '1']);
    for (const ordinal of [0, 1, 2])
      expect(orders.cluster.pod(`orders-${ordinal}`).log('metrics')).not.toMatch(/level=ERROR/);
    expect((await orders.execute(0, 'SET ROLE exporter; SELECT * FROM orders')).stderr).toContain('permission denied');
  });

  test('settings can be raised and lowered again without losing acknowledged writes', async () => {
    await orders.survives('two rolling updates', async () => {
      await orders.deploy({ parameters: LARGER });
      expect(await orders.ask(0, 'SHOW max_connections')).toBe('200');
      await orders.deploy();
      expect(await orders.ask(0, 'SHOW max_connections')).toBe('100');
    });
    await orders.streams(2);
  });

  test('a standby that is too far behind copies the primary by itself', async () => {
    const { cluster } = orders;
    await orders.deploy({ parameters: { wal_keep_size: '32MB' } });
    await orders.deploy({ parameters: { wal_keep_size: '32MB' } }, { replicas: 2 });
    await orders.ask(0, 'INSERT INTO orders VALUES (3)');
    for (let round = 0; round < 8; round++) {
      await orders.ask(
        0,
        'CREATE TABLE big AS SELECT repeat(md5(i::text), 50) FROM generate_series(1, 10000) i; DROP TABLE big',
      );
      // Wait for the other standby, so that only orders-2 falls behind.
      await orders.answers(0, 'SELECT flush_lsn = pg_current_wal_flush_lsn() FROM pg_stat_replication', 't');
    }
    await orders.ask(0, 'CHECKPOINT');
    orders.apply({ parameters: { wal_keep_size: '32MB' } });
    await cluster.settled('orders');
    expect(cluster.pod('orders-2').log('postgresql')).toContain('This standby cannot catch up with orders-0');
    await orders.deploy();
    await orders.answers(2, 'SELECT count(*) FROM orders', '3');
    await orders.ask(0, 'DELETE FROM orders WHERE id = 3');
  });

  test('all pods return with their data if they are lost at once', async () => {
    await Promise.all([0, 1, 2].map((ordinal) => orders.cluster.delete(`orders-${ordinal}`, 0)));
    await orders.cluster.settled('orders');
    await orders.streams(2);
    expect(await orders.ask(0, 'SELECT count(*) FROM orders')).toBe('2');
  });

  test('no acknowledged writes are lost if the primary is killed', async () => {
    await orders.survives('kill -9 of the leader', async () => {
      orders.cluster.pod('orders-0').container('postgresql').signal('SIGKILL');
      await orders.cluster.until('it is started again', () => orders.cluster.pod('orders-0').restarts > 0);
      await orders.cluster.settled('orders');
    });
    await orders.streams(2);
  });

  test('a standby that lost its volume copies the primary', async () => {
    await Promise.all([orders.cluster.delete('orders-2').then(() => orders.cluster.loseClaim('data-orders-2'))]);
    await orders.cluster.settled('orders');
    await orders.answers(2, 'SELECT count(*) FROM orders', '2');
  });

  test('a primary that lost its volume refuses writes until a user runs take-over.sh, which restores all acknowledged writes', async () => {
    await orders.deploy({ parameters: SYNCHRONOUS });
    await orders.survives('a lost volume of the primary', async () => {
      await orders.cluster.delete('orders-0', 0);
      orders.cluster.loseClaim('data-orders-0');
      await orders.cluster.until(
        'the log names take-over.sh',
        () => orders.cluster.pods.get('orders-0')?.log('postgresql').includes('(primary-behind)') ?? false,
      );
      await orders.cluster.until('it is not ready', () => !orders.cluster.pod('orders-0').ready);
      expect((await orders.client('SELECT 1')).stderr).toMatch(/Connection refused|could not translate/);
      for (const standby of [1, 2]) expect(await orders.ask(standby, 'SELECT count(*) FROM orders')).toBe('2');
      const [, script] = /-- sh (\S+take-over\.sh)/.exec(orders.cluster.pod('orders-0').log('postgresql'))!;
      const result = await orders.cluster.exec('orders-0', 'postgresql', ['sh', script]);
      expect(result).toMatchObject({ status: 0, stdout: expect.stringMatching(/Copying orders-[12], which has most/) });
      await orders.cluster.settled('orders');
    });
    await orders.streams(2);
  });

  test('a primary that lost its volume while all servers were stopped refuses writes too', async () => {
    await orders.deploy({}, { replicas: 0 });
    orders.cluster.loseClaim('data-orders-0');
    orders.apply();
    await orders.cluster.until(
      'the log names take-over.sh',
      () => orders.cluster.pods.get('orders-0')?.log('postgresql').includes('(primary-behind)') ?? false,
    );
    expect((await orders.client('SELECT 1')).stderr).toMatch(/Connection refused|could not translate/);
    expect(existsSync(join(orders.cluster.claim('data-orders-1'), 'lost+found'))).toBe(true);
    await orders.cluster.until('all standbys are there', () => !orders.cluster.pod('orders-0').ready);
    await orders.cluster.exec('orders-0', 'postgresql', ['sh', '/etc/postgresql-configuration/take-over.sh']);
    await orders.cluster.settled('orders');
    expect(await orders.ask(0, 'SELECT count(*) FROM orders')).toBe('2');
    await orders.streams(2);
  });
});
