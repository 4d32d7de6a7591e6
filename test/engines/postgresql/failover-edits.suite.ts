/** Goal: a database with failover takes these edits by a rolling update, under writes. Each test goes on from the last. */
import { X509Certificate } from 'node:crypto';
import { Database, FAILOVER, OWN_IMAGE, startCluster } from './failover';
import { Zones } from '../../../src';
import { CURL_IMAGE } from '../../../src/constructs/engines/shared/curl-image';
import { Cluster } from '../../nodes/cluster';
import { withRenewal } from '../shared/authority';

const PGVECTOR = 'pgvector/pgvector:pg17-trixie';
const ZONE = 'topology.kubernetes.io/zone';
const SYNCHRONOUS = "SELECT application_name FROM pg_stat_replication WHERE sync_state = 'sync'";
const LOGICAL = { ...FAILOVER, parameters: { wal_level: 'logical' } };
const READ = "SELECT data FROM pg_logical_slot_get_changes('changes', NULL, NULL) WHERE data LIKE '%.news:%'";

let cluster: Cluster;
let orders: Database;
beforeAll(async () => {
  cluster = startCluster();
  cluster.load(OWN_IMAGE.failover.image, PGVECTOR, CURL_IMAGE);
  orders = new Database(cluster, 'orders');
  await orders.deploy(OWN_IMAGE);
  await orders.startWriters();
});
afterAll(() => cluster?.end());

const onPrimary = async (sql: string) => orders.ask(await orders.primary(), sql, 'shop');

/** Reads from the slot until each standby has a copy that outlasts a restart. */
async function copySlot(primary: string): Promise<void> {
  const isCopied = "SELECT synced AND NOT temporary FROM pg_replication_slots WHERE slot_name = 'changes'";
  for (const standby of orders.members.filter((member) => member !== primary)) {
    await orders.until(`${standby} has the slot`, async () => {
      await onPrimary(`SELECT pg_log_standby_snapshot(); ${READ}`);
      return (await orders.ask(standby, isCopied)) === 't';
    });
  }
}

test('from an image with Patroni to that of pgvector, which has no Python, and back', async () => {
  await orders.trial('failover.image is removed', () => orders.deploy(FAILOVER, { image: PGVECTOR }));
  const primary = await orders.primary();
  expect((await orders.exec(primary, ['find', '/usr', '-xdev', '-path', '*bin/python*'])).stdout).toBe('');
  const distance = "CREATE EXTENSION vector; SELECT '[0,0]'::vector <-> '[3,4]'; DROP EXTENSION vector";
  expect(await orders.ask(primary, distance)).toBe('5');
  await orders.trial('failover.image is added', () => orders.deploy(OWN_IMAGE));
});

test('a source without Patroni stops the rollout at its first pod, and says what to write', () =>
  orders.trial('patroniImage has no Patroni', async () => {
    await cluster.type('kubectl apply -f -', orders.manifests({ failover: { patroniImage: 'postgres:17-trixie' } }));
    const message = () => JSON.stringify(cluster.pods.get('orders-2')?.status ?? '');
    await orders.until('the pod says why', () => /no patroni on its PATH.*failover\.patroniImage/.test(message()));
    await cluster.type('kubectl apply -f - && kubectl delete pod orders-2', orders.manifests());
  }));

test('the synchronous standby is in another zone than the primary', async () => {
  const restoreZones = cluster.withoutNodeLabel(ZONE);
  const zoneOf = (member: string) => orders.pod(member).metadata.annotations['cdk8s-stateful/zone'];
  try {
    await cluster.type(`kubectl label nodes --all ${ZONE}=large`);
    await cluster.type(`kubectl label node ${orders.pod('orders-2').spec.nodeName} --overwrite ${ZONE}=small`);
    await orders.deploy(FAILOVER, { zones: Zones.fromNode() });
    const [apart] = orders.members.filter((member) => zoneOf(member) === 'small');
    for (const member of orders.members.filter((each) => each !== apart)) {
      await orders.until(`${member} is the primary`, async () => {
        await orders.exec(member, ['patronictl', 'failover', '--force', '--candidate', member]);
        return (await orders.primary()) === member;
      });
      // The standby in the zone of the primary gets the role meanwhile, and would keep it.
      await cluster.type(`kubectl delete pod ${apart}`);
      await orders.answer([member], SYNCHRONOUS, apart);
    }
  } finally {
    restoreZones();
  }
});

test('a logical slot follows the primary, and its reader misses no change', async () => {
  await orders.deploy(LOGICAL);
  await onPrimary('CREATE TABLE news (id int)');
  await onPrimary("SELECT pg_create_logical_replication_slot('changes', 'test_decoding', failover => true)");
  for (const round of [1, 2, 3]) {
    const primary = await orders.primary();
    await copySlot(primary);
    await orders.answer(
      [primary],
      `SELECT replace((${SYNCHRONOUS}), '-', '_') = current_setting('synchronized_standby_slots')`,
      't',
    );
    await onPrimary(`INSERT INTO news VALUES (${round})`);
    await cluster.type(`kubectl delete pod ${primary}`);
    await orders.replaced(primary);
    await orders.settled();
    expect(await onPrimary(READ)).toContain(`id[integer]:${round}`);
  }
});

test('without wal_level, a server with a slot does not start, and the steps of the manual remove the slot', async () => {
  await copySlot(await orders.primary());
  await orders.trial('wal_level is removed before the slots', async () => {
    await cluster.type('kubectl apply -f -', orders.manifests());
    const log = () => cluster.pods.get('orders-2')?.log('postgresql') ?? '';
    await orders.until('the server says why', () => log().includes('exists, but "wal_level" < "logical"'));
    await cluster.type('kubectl apply -f - && kubectl delete pod orders-2', orders.manifests(LOGICAL));
  });
  await onPrimary("SELECT pg_drop_replication_slot('changes')");
  await orders.answer(orders.members, "SELECT count(*) FROM pg_replication_slots WHERE slot_type = 'logical'", '0');
});

test('a certificate is added, and renewed without a restart', async () => {
  const [first, renewed] = withRenewal('DNS:*.orders-headless,DNS:orders-read-write');
  cluster.setSecret('certificate', first);
  // The writers do not encrypt, so this ends their work.
  await orders.deploy(FAILOVER, { tlsSecretName: 'certificate' });
  const primary = await orders.primary();
  const standbys = orders.members.filter((member) => member !== primary);
  await orders.answer(standbys, "SELECT conninfo ~ 'sslmode=verify-full' FROM pg_stat_wal_receiver", 't');
  // The same edit has taken logical replication away.
  await orders.answer(orders.members, 'SELECT count(*) FROM pg_replication_slots', '0');

  cluster.setSecret('certificate', renewed);
  const { serialNumber } = new X509Certificate(renewed['tls.crt']);
  for (const member of orders.members) {
    for (const port of ['5432 -starttls postgres', '8008']) {
      const command = `openssl s_client -connect localhost:${port} < /dev/null | openssl x509 -noout -serial`;
      const isRenewed = async () => (await orders.exec(member, ['sh', '-c', command])).stdout.includes(serialNumber);
      await orders.until(`${member} has the new certificate at ${port}`, isRenewed);
    }
    expect(orders.pod(member).restarts).toBe(0);
  }
});
