/** Goal: what a PostgreSQL without failover can do also works with it, and after a failover. */
import { Cron, Testing } from 'cdk8s';
import { Database, FAILOVER, startCluster } from './failover';
import * as kplus from '../../../src/constructs/kplus';
import { detailsOf } from '../../cluster-bench/trial';
import { snippet } from '../../docs/manual';
import { Cluster } from '../../nodes/cluster';
import { pause } from '../../nodes/processes';
import { planOf } from '../../plan/manifests';
import { authority } from '../shared/authority';
import { metrics } from '../shared/exporter';

// The first run installs the servers.
jest.setTimeout(900_000);

let cluster: Cluster;
beforeEach(() => {
  cluster = startCluster();
});
afterEach(() => cluster?.end());

const database = (name: string): Database => new Database(cluster, name);
const apply = (manifests: string): Promise<string> => cluster.type('kubectl apply -f -', manifests);

test('the steps of `plan` give a running database failover, under writes', async () => {
  const shop = database('moved');
  const old = shop.manifests({});
  await shop.deploy({});
  await shop.startWriters();
  const written = shop.manifests();
  await expect(cluster.type('kubectl apply --dry-run=server -f -', written)).rejects.toThrow('is invalid');
  const commands = detailsOf(planOf(old, written)).flatMap((each) => each.commands ?? []);
  const merge = commands.findIndex((line) => line.startsWith('# merge'));
  await shop.trial('failover is added, with the steps of `plan`', async () => {
    await cluster.type(['set -e', ...commands.slice(0, merge)].join('\n'));
    await apply(written);
    await cluster.type(commands.slice(merge).join('\n'));
  });
  // The standbys have kept their data.
  for (const member of shop.members)
    expect(shop.pod(member).log('postgresql')).not.toContain('replica has been created');
});

test('a rolling update to failover stops at the first standby, and the command in its log ends it', async () => {
  const shop = database('rolled');
  await shop.deploy({});
  await shop.startWriters();
  await shop.trial('failover is added by a rolling update', async () => {
    await cluster.type('kubectl delete statefulset rolled --cascade=orphan');
    await apply(shop.manifests());
    const advice = (): string | undefined => /kubectl .*/.exec(cluster.pods.get('rolled-2')?.log('prepare') ?? '')?.[0];
    await shop.until('the standby waits', () => advice() !== undefined);
    await pause(20);
    // The Service already selects Patroni's label, so clients cannot write. But the old primary is the only one.
    expect(await shop.ask('rolled-0', 'SELECT pg_is_in_recovery()')).toBe('f');
    expect(shop.pod('rolled-2').hasStarted('postgresql')).toBe(false);
    await cluster.type(advice()!);
  });
});

test('with certificates and metrics, an update changes parameters and adds a database', async () => {
  const certificate = authority('DNS:*.safe-headless,DNS:safe-read-write,DNS:localhost');
  cluster.setSecret('certificate', certificate);
  const shop = database('safe');
  const props = { tlsSecretName: 'certificate', metrics: true, replicas: 2 };
  await shop.deploy(FAILOVER, props);
  await shop.startWriters(certificate);
  const databases = ['shop', 'news'].map((name) => ({ name, credentialsSecretName: 'shop' }));
  await shop.trial('an update of two servers with certificates', () =>
    shop.deploy({ ...FAILOVER, databases, parameters: { max_connections: '150', work_mem: '8MB' } }, props),
  );
  const sql = "SELECT current_setting('max_connections'), current_setting('work_mem'), current_setting('ssl')";
  for (const member of shop.members) expect(await shop.ask(member, sql, 'news')).toBe('150|8MB|on');
  const primary = await shop.primary();
  expect((await shop.exec(primary, ['sh', '-c', metrics(9187)])).stdout).toContain('\npg_up 1\n');
  expect(
    await shop.exec(primary, snippet('reference/engines/postgresql', 'patronictl switchover').split(' ')),
  ).toMatchObject({ stdout: expect.stringContaining('Successfully') });
});

test('after a failover, a backup is restored, and the archive is replayed through both timelines', async () => {
  const spec = { accessModes: ['ReadWriteMany'], resources: { requests: { storage: '1Gi' } } };
  await apply(JSON.stringify({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'backups' }, spec }));
  const claim = kplus.PersistentVolumeClaim.fromClaimName(Testing.chart(), 'backups', 'backups');
  const shop = database('kept');
  await shop.deploy({ ...FAILOVER, archive: claim }, { backup: { schedule: Cron.annually(), claim }, replicas: 2 });
  const backUp = async (job: string): Promise<string> => {
    await cluster.type(`kubectl create job ${job} --from "$(kubectl get cronjob -o name)"`);
    const pod = () => [...cluster.pods.values()].find(({ name }) => name.startsWith(`${job}-`));
    await shop.until(
      'the backup is written',
      () => pod()?.log(pod()!.spec.containers[0].name).includes('Copied the files') ?? false,
    );
    await shop.until('its pod has ended', () => pod()!.hasEnded);
    return /kept-\S+\.sql\.gz/.exec(pod()!.log(pod()!.spec.containers[0].name))![0];
  };
  const first = await shop.primary();
  await shop.ask(first, 'CREATE TABLE t (id int); INSERT INTO t VALUES (1)', 'shop');
  await backUp('before');
  // The primary cannot archive this segment any more, so the standby has to.
  await shop.exec(first, [
    'sh',
    '-c',
    'for each in /proc/[0-9]*; do if grep -qa "postgres: .*archive[r]" $each/cmdline; then kill -STOP ${each#/proc/}; fi; done',
  ]);
  await shop.ask(first, 'INSERT INTO t VALUES (2)', 'shop');
  await shop.ask(first, 'SELECT pg_switch_wal()');
  await shop.ask(first, 'INSERT INTO t VALUES (3)', 'shop');
  shop.powerOff(first);
  const second = await shop.replaced(first);
  await shop.until(
    'the new primary writes',
    async () => (await shop.execute(second, 'INSERT INTO t VALUES (4)', 'shop')).status === 0,
  );
  const segment = await shop.ask(second, 'SELECT pg_walfile_name(pg_switch_wal())');
  await shop.until(
    'it is archived',
    async () => (await shop.ask(second, `SELECT last_archived_wal >= '${segment}' FROM pg_stat_archiver`)) === 't',
  );
  const rows = async (target: Database): Promise<string> =>
    (
      await target.execute(
        target.members[0],
        "SELECT string_agg(id::text, '' ORDER BY id) FROM t WHERE NOT pg_is_in_recovery()",
        'shop',
      )
    ).stdout;

  const replayed = database('replayed');
  await replayed.deploy({ archive: claim }, { replicas: 1 });
  expect(await replayed.exec('replayed-0', ['sh', '/etc/postgresql-configuration/recover.sh', 'kept'])).toMatchObject({
    stderr: '',
  });
  await replayed.until('the archive is replayed', async () => (await rows(replayed)) === '1234\n');

  const file = await backUp('after');
  const restored = database('restored');
  await restored.deploy(FAILOVER, { restore: { claim, file }, replicas: 1 });
  await restored.until('the backup is restored', async () => (await rows(restored)) === '1234\n');
  await shop.powerOn(first);
});

test('without its volume and the store, the first server copies the others instead of beginning anew', async () => {
  const shop = database('lost');
  await shop.deploy();
  await shop.startWriters();
  await shop.trial('the volume of ordinal 0 and all ConfigMaps of Patroni are lost', async () => {
    shop.powerOff(...shop.members);
    await cluster.type(
      'kubectl delete configmap -l cdk8s-stateful/cluster=lost; kubectl delete --wait=false pvc/data-lost-0 pod/lost-0',
    );
    await shop.powerOn('lost-0');
    await shop.until(
      'it waits',
      () => cluster.pods.get('lost-0')?.log('prepare').includes('Refused (members-silent)') ?? false,
    );
    await pause(10);
    await shop.powerOn('lost-1', 'lost-2');
  });
});

test('a primary that was alone is replaced only by hand', async () => {
  const shop = database('alone');
  await shop.deploy(FAILOVER, { replicas: 2 });
  const primary = await shop.primary();
  const standby = shop.members.find((member) => member !== primary)!;
  shop.powerOff(standby);
  await shop.until(
    'the primary goes on alone',
    async () => (await shop.ask(primary, 'SHOW synchronous_standby_names')) === '',
  );
  shop.powerOff(primary);
  await shop.powerOn(standby);
  await shop.until('the standby refuses to take over', () =>
    shop.pod(standby).log('postgresql').includes('not the healthiest node'),
  );
  expect(await shop.ask(standby, 'SELECT pg_is_in_recovery()')).toBe('t');
  // Its replacement has to stay pending, as it does while the node of its volume is off.
  await cluster.type(`kubectl cordon -l kubernetes.io/hostname; kubectl delete pod ${primary} --force`);
  expect(
    await shop.exec(
      standby,
      snippet('reference/engines/postgresql', 'patronictl failover', { 'orders-1': standby }).split(' '),
    ),
  ).toMatchObject({ status: 0 });
  expect(await shop.replaced(primary)).toBe(standby);
  await cluster.type('kubectl uncordon -l kubernetes.io/hostname');
  await shop.settled();
  const reinit = snippet('reference/engines/postgresql', 'patronictl reinit', {
    'orders-2': primary,
    'orders': 'alone',
  }).split(' ');
  expect(await shop.exec(standby, reinit)).toMatchObject({ stdout: expect.stringContaining('Success') });
  await shop.until('it is copied anew', () => shop.pod(primary).log('postgresql').includes('replica has been created'));
  expect(
    (await shop.exec(primary, snippet('reference/engines/postgresql', 'patronictl list').split(' '))).stdout,
  ).toMatch(new RegExp(`${standby} .*Leader`));
});

test('a database whose claims were all deleted begins anew with the command in its log', async () => {
  const shop = database('again');
  await shop.deploy(FAILOVER, { replicas: 2 });
  await shop.remove();
  await apply(shop.manifests(FAILOVER, { replicas: 2 }));
  const advice = (): string | undefined =>
    /kubectl .* delete .*/.exec(cluster.pods.get('again-0')?.log('prepare') ?? '')?.[0];
  await shop.until('it waits', () => advice() !== undefined);
  await cluster.type(advice()!);
  await shop.settled();
  expect(await shop.ask('again-0', 'SELECT pg_is_in_recovery()', 'shop')).toBe('f');
});

test('Patroni keeps the slot of a subscriber, and standbys have a time limit for their connection', async () => {
  const shop = database('slots');
  await shop.deploy({ ...FAILOVER, parameters: { wal_level: 'logical' } }, { replicas: 2 });
  const primary = await shop.primary();
  await shop.ask(primary, "SELECT pg_create_logical_replication_slot('changes', 'pgoutput')", 'shop');
  const rounds = (): number => shop.pod(primary).log('postgresql').split('the leader with the lock').length;
  const before = rounds();
  await shop.until('Patroni has looked twice', () => rounds() > before + 1);
  expect(await shop.ask(primary, "SELECT slot_name FROM pg_replication_slots WHERE slot_type = 'logical'")).toBe(
    'changes',
  );
  const standby = shop.members.find((member) => member !== primary)!;
  expect(await shop.ask(standby, 'SELECT conninfo FROM pg_stat_wal_receiver')).toContain('tcp_user_timeout=5000');
});
