/** Goal: an edit of a running PostgreSQL works as `plan` says, and loses no acknowledged write. */
import { Size, Yaml } from 'cdk8s';
import { Database } from './cluster';
import { detailsOf } from '../../cluster-bench/trial';
import { snippet } from '../../docs/manual';
import { planOf } from '../../plan/manifests';
import { authority } from '../shared/authority';
import { endedAfter } from '../shared/drill';

/** Release 17 has neither this setting nor this library. */
const parameters = { io_workers: '2', shared_preload_libraries: 'pg_stat_statements, pg_overexplain' };
const UPGRADE = { version: '18', upgradeFrom: { version: '17' }, parameters };
const TWO = { replicas: 2, storage: Size.gibibytes(1) };
const RELEASE = "SELECT current_setting('server_version_num')::int / 10000";

const withDatabase = (check: (orders: Database) => Promise<void>) => async (): Promise<void> => {
  const orders = new Database('17.10-trixie');
  await endedAfter(orders.cluster, () => orders.deploy({}, TWO).then(() => check(orders)));
};

const withoutClient = (objects: any[]): any[] => objects.filter(({ kind }) => kind !== 'Pod');
const planFrom = (old: any[], written: any[]) =>
  planOf(Yaml.stringify(...withoutClient(old)), Yaml.stringify(...withoutClient(written)));

async function haveRelease(orders: Database, release: number): Promise<void> {
  for (const ordinal of [0, 1]) await orders.answers(ordinal, RELEASE, String(release));
  await orders.streams(1);
  await orders.cluster.settled('orders');
}

const awaitUpgrade = (orders: Database) =>
  orders.cluster.run('awaits', orders.objects(UPGRADE, TWO).find(({ kind }) => kind === 'Job').spec.template);

/** The pod of the client stays as it is. */
const merge = ({ cluster }: Database, objects: any[]): void => cluster.apply(withoutClient(objects));

test.concurrent(
  'one merge upgrades to the next release, and one command goes back',
  withDatabase(async (orders) => {
    await orders.client('CREATE TABLE before AS SELECT generate_series(1, 1000) AS number');
    expect(
      planFrom(orders.objects({}, TWO), orders.objects(UPGRADE, TWO)).sets[0].consequences.filter(({ fails }) => fails),
    ).toEqual([]);
    await orders.survives('an upgrade to 18', async () => {
      merge(orders, orders.objects(UPGRADE, TWO));
      await haveRelease(orders, 18);
    });
    expect(await awaitUpgrade(orders)).toMatchObject({ status: 0 });
    await orders.answers(1, 'SHOW io_workers', '2');
    await orders.answers(1, 'SELECT count(*) FROM before', '1000', 'shop');
    await orders.answers(
      0,
      "SELECT last_analyze IS NOT NULL FROM pg_stat_user_tables WHERE relname = 'before'",
      't',
      'shop',
    );

    const [advice] = detailsOf(planFrom(orders.objects(UPGRADE, TWO), orders.objects({}, TWO))).filter(
      ({ label }) => label === 'first',
    );
    expect(advice.commands).toContain(snippet('reference/engines/postgresql', 'rollback'));
    await orders.cluster.type(advice.commands!.join('\n'));
    await haveRelease(orders, 17);
    merge(orders, orders.objects({}, TWO));
    await orders.cluster.settled('orders');
    expect(await orders.client('INSERT INTO before VALUES (0)')).toMatchObject({ status: 0 });
    await orders.answers(1, 'SELECT count(*) FROM before', '1001', 'shop');
  }),
);

test.concurrent(
  'after a failed check the old release goes on, and the next try needs no merge',
  withDatabase(async (orders) => {
    const { cluster } = orders;
    await orders.client('CREATE TABLE odd (name regproc)');
    merge(orders, orders.objects(UPGRADE, TWO));
    await cluster.settled('orders');
    await haveRelease(orders, 17);
    expect(await awaitUpgrade(orders)).toMatchObject({
      status: 1,
      stderr: expect.stringContaining(`kubectl -n ${cluster.namespace} logs orders-0 -c upgrade`),
    });
    expect(await cluster.type(snippet('reference/engines/postgresql', 'kubectl logs'))).toContain('public.odd.name');

    await orders.client('DROP TABLE odd');
    await cluster.type('kubectl delete pod orders-0');
    await haveRelease(orders, 18);
    merge(orders, orders.objects({ version: '18' }, TWO));
    await cluster.settled('orders');
    await haveRelease(orders, 18);
    expect(await orders.client('CREATE TABLE later ()')).toMatchObject({ status: 0 });
  }),
);

test.concurrent(
  'a standby that was scaled away during an upgrade copies the primary',
  withDatabase(async (orders) => {
    await orders.client('CREATE TABLE kept AS SELECT 42');
    merge(orders, orders.objects(UPGRADE, { ...TWO, replicas: 1 }));
    await orders.answers(0, RELEASE, '18');
    merge(orders, orders.objects({ version: '18' }, TWO));
    await haveRelease(orders, 18);
    await orders.answers(1, 'SELECT * FROM kept', '42', 'shop');
  }),
);

test.concurrent(
  'the steps of `plan` add a certificate',
  withDatabase(async (orders) => {
    const encrypted = { ...TWO, tlsSecretName: 'certificate' };
    orders.cluster.setSecret(
      'certificate',
      authority('DNS:*.orders-headless,DNS:orders-0.orders-headless,DNS:orders-read-write'),
    );
    const steps = detailsOf(planFrom(orders.objects({}, TWO), orders.objects({}, encrypted))).flatMap(
      ({ commands }) => commands ?? [],
    );
    await orders.survives('a certificate is added', async () => {
      merge(orders, orders.objects({}, encrypted));
      await orders.cluster.type(steps.join('\n'));
      await orders.cluster.settled('orders');
    });
    await orders.streams(1);
    expect(await orders.ask(0, 'SELECT ssl FROM pg_stat_ssl JOIN pg_stat_replication USING (pid)')).toBe('t');
  }),
);

test('old programs of another system keep running after a failed check, and then upgrade', async () => {
  // Debian 12 has ICU 72 and OpenLDAP 2.5, which Debian 13 lacks.
  const orders = new Database('15');
  const { cluster } = orders;
  await endedAfter(cluster, async () => {
    await orders.deploy({}, TWO);
    await orders.client('CREATE TABLE odd (name regproc); CREATE TABLE kept AS SELECT 42');
    merge(orders, orders.objects({ version: '17', upgradeFrom: { version: '15' } }, TWO));
    await cluster.settled('orders');
    await haveRelease(orders, 15);
    expect(await orders.client('DROP TABLE odd')).toMatchObject({ status: 0 });
    await cluster.type('kubectl delete pod orders-0');
    await haveRelease(orders, 17);
    await orders.answers(1, 'SELECT * FROM kept', '42', 'shop');
  });
});
