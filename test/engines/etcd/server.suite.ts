import { askEtcd } from './etcdctl';
import { ETCD } from './target';
import { snippet } from '../../docs/manual';
import { Fixture } from '../../fixture/fixture';
import { survives } from '../../fixture/judge';
import { withDatabase } from '../shared/steps';

const ask = ({ cluster }: Fixture, command: string): Promise<string> => askEtcd(cluster, 'shop-0', command);

test('servers are added and removed with the steps in the documentation, without a restart of the others', () =>
  withDatabase(ETCD, {}, async (database) => {
    const { runs } = database;
    const added = ['shop-3', 'shop-4'];
    const idOf = (pod: string) => ask(database, `etcdctl member list | grep -F //${pod}. | grep -o '^[0-9a-f]*'`);
    await survives(database, '3 to 5 servers', async () => {
      database.apply({ props: { replicas: 5 } });
      for (const pod of added)
        await ask(
          database,
          snippet('reference/engines/etcd', 'etcdctl member add', { 'locks-3': pod, 'locks': 'shop' }),
        );
      for (const pod of added)
        await ask(database, snippet('reference/engines/etcd', 'etcdctl member promote', { ID: await idOf(pod) }));
    });
    await survives(database, '5 to 3 servers', async () => {
      for (const pod of added)
        await ask(database, snippet('reference/engines/etcd', 'etcdctl member remove', { ID: await idOf(pod) }));
      await database.deploy();
    });
    expect(database.runs).toEqual(runs);
  }));

test('users for applications can be created with the steps in the documentation, and can access only their own keys', () =>
  withDatabase(ETCD, { props: { tls: false } }, async (database) => {
    await ask(
      database,
      `etcdctl role add shop
    etcdctl role grant-permission shop readwrite shop/ --prefix
    etcdctl user add shop:1234
    etcdctl user grant-role shop shop
    etcdctl user add root:4321
    etcdctl user grant-role root root
    ${snippet('reference/engines/etcd', 'etcdctl auth')}`,
    );
    const answer = (command: string) => ask(database, `etcdctl ${command} 2>&1 || true`);
    expect(await answer('--user=shop:1234 put shop/orders 1')).toContain('OK');
    for (const command of ['--user=shop:1234 put stock/orders 1', '--user=shop:1234 user add more:1'])
      expect(await answer(command)).toContain('permission denied');
    expect(await answer('get shop/orders')).toContain('user name is empty');
    expect(await answer('--user=shop:4321 get shop/orders')).toContain('authentication failed');
    await database.restart();
  }));

test('with users, a certificate alone gives no access, and the HTTP gateway refuses the certificate of clients', () =>
  withDatabase(ETCD, {}, async (database) => {
    await database.client.ask('elements');
    await ask(
      database,
      `etcdctl user add root:4321
    etcdctl user grant-role root root
    ${snippet('reference/engines/etcd', 'etcdctl auth')}`,
    );
    expect(await database.client.run('elements')).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('CommonName of client'),
    });
    expect(await ask(database, 'etcdctl get key 2>&1 || true')).toContain('permission denied');
    expect(await ask(database, 'etcdctl --user=root:4321 put key 1')).toBe('OK');
  }));

test('a cluster that has reached its quota takes writes again after the steps in the documentation', () =>
  withDatabase(ETCD, { options: { configuration: { 'quota-backend-bytes': '16000000' } } }, async (database) => {
    expect(
      await ask(database, 'while head -c 500000 /dev/zero | tr "\\0" x | etcdctl put large 2>&1; do :; done'),
    ).toContain('database space exceeded');
    const revision = /^"Revision" : (\d+)/m.exec(
      await ask(database, snippet('reference/engines/etcd', 'etcdctl endpoint')),
    )![1];
    await ask(database, snippet('reference/engines/etcd', 'etcdctl compact', { REVISION: revision }));
    await ask(database, snippet('reference/engines/etcd', 'etcdctl defrag'));
    await ask(database, snippet('reference/engines/etcd', 'etcdctl alarm'));
    expect(await ask(database, 'etcdctl put small 1')).toBe('OK');
  }));
