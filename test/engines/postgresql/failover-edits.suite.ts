/** Goal: a database with failover takes these edits by a rolling update, under writes. Each test goes on from the last. */
import { X509Certificate } from 'node:crypto';
import { onFourNodes, successorOf, survivesWithPatroni } from './failover';
import { ask, CREDENTIALS } from './sql';
import { untilAnswer, untilLogged } from './waits';
import { Credentials, Zones } from '../../../src';
import { Fixture } from '../../fixture/fixture';
import { ENCRYPTED } from '../../fixture/program';
import { renewCertificate } from '../../fixture/secrets';
import { PODS } from '../../fixture/target';
import { Cluster } from '../../nodes/cluster';
import { NO_PATRONI, pattern } from '../../messages';

const OWN_IMAGE = { options: { failover: { image: 'example.com/patroni:17' } } };
const PGVECTOR = { props: { image: 'pgvector/pgvector:pg17-trixie' } };
const LOGICAL = { options: { parameters: { wal_level: 'logical' } } };
const ZONE = 'topology.kubernetes.io/zone';
const SYNCHRONOUS = "SELECT application_name FROM pg_stat_replication WHERE sync_state = 'sync'";
const READ = "SELECT data FROM pg_logical_slot_get_changes('changes', NULL, NULL) WHERE data LIKE '%.news:%'";

let database: Fixture;
let cluster: Cluster;
beforeAll(() => {
  // Patroni has to quote these passwords in its own files.
  database = onFourNodes({ secrets: { odd: CREDENTIALS }, props: { credentials: Credentials.fromSecretName('odd') } });
  cluster = database.cluster;
  return database.start(OWN_IMAGE);
});
afterAll(() => database?.end());

const onPrimary = async (sql: string) => ask(cluster, (await database.roles())[0], sql, 'shop');

/** Reads from the slot until each standby has a copy that outlasts a restart. */
async function copySlot(): Promise<void> {
  const isCopied = "SELECT synced AND NOT temporary FROM pg_replication_slots WHERE slot_name = 'changes'";
  for (const standby of (await database.roles()).slice(1)) {
    await cluster.until(`${standby} has the slot`, async () => {
      await onPrimary(`SELECT pg_log_standby_snapshot(); ${READ}`);
      return (await ask(cluster, standby, isCopied)) === 't';
    });
  }
}

test('from an image with Patroni to that of pgvector, which has no Python, and back', async () => {
  await survivesWithPatroni(database, 'failover.image is removed', () => database.deploy(PGVECTOR));
  expect((await database.run(0, "find /usr -xdev -path '*bin/python*'")).stdout).toBe('');
  const distance = "CREATE EXTENSION vector; SELECT '[0,0]'::vector <-> '[3,4]'; DROP EXTENSION vector";
  expect(await onPrimary(distance)).toBe('5');
  await survivesWithPatroni(database, 'failover.image is added', () => database.deploy(OWN_IMAGE));
});

test('a source without Patroni stops the rollout at its first pod, and says what to write', () =>
  survivesWithPatroni(database, 'patroniImage has no Patroni', async () => {
    database.apply({ options: { failover: { patroniImage: 'postgres:17-trixie' } } });
    const message = () => JSON.stringify(cluster.pods.get('shop-2')?.status ?? '');
    await cluster.until('the pod says why', () => pattern`${NO_PATRONI}.*failover\.patroniImage`.test(message()));
    database.apply();
    await cluster.type('kubectl delete pod shop-2 --ignore-not-found');
  }));

test('the synchronous standby is in another zone than the primary', async () => {
  const restoreZones = cluster.withoutNodeLabel(ZONE);
  try {
    await cluster.type(`kubectl label nodes --all ${ZONE}=large`);
    await cluster.type(`kubectl label node ${cluster.pod('shop-2').spec.nodeName} --overwrite ${ZONE}=small`);
    // Without a spare node, each server returns to its own.
    const nodes = PODS.map((pod) => cluster.pod(pod).spec.nodeName);
    cluster.kubectl(['cordon', `--selector=kubernetes.io/hostname notin (${nodes.join()})`]);
    await database.deploy({ props: { zones: Zones.fromNode() } });
    for (const pod of ['shop-0', 'shop-1']) {
      await cluster.until(`${pod} is the primary`, async () => {
        await database.run(pod, `patronictl failover --force --candidate ${pod}`);
        return (await database.roles())[0] === pod;
      });
      // The standby in the zone of the primary gets the role meanwhile, and would keep it.
      await cluster.type('kubectl delete pod shop-2');
      await untilAnswer(database, pod, SYNCHRONOUS, 'shop-2');
    }
  } finally {
    cluster.kubectl(['uncordon', '--selector=kubernetes.io/hostname']);
    restoreZones();
  }
});

test('a setting that Patroni manages is raised', async () => {
  await database.deploy({ options: { parameters: { max_connections: '150' } } });
  await untilAnswer(database, PODS, 'SHOW max_connections', '150');
});

test('Patroni keeps the slot of a subscriber, and standbys have a timeout for their connection', async () => {
  await database.deploy(LOGICAL);
  const [primary, standby] = await database.roles();
  await onPrimary("SELECT pg_create_logical_replication_slot('plain', 'pgoutput')");
  const rounds = (): number => cluster.pod(primary).log('postgresql').split('the leader with the lock').length;
  const before = rounds();
  await cluster.until('Patroni has looked twice', () => rounds() > before + 1);
  // This fails if the slot is gone.
  await onPrimary("SELECT pg_drop_replication_slot('plain')");
  expect(await ask(cluster, standby, 'SELECT conninfo FROM pg_stat_wal_receiver')).toContain('tcp_user_timeout=5000');
});

test('a logical slot follows the primary, and its reader misses no change', async () => {
  await database.deploy(LOGICAL);
  await onPrimary('CREATE TABLE news (id int)');
  await onPrimary("SELECT pg_create_logical_replication_slot('changes', 'test_decoding', failover => true)");
  const awaitsStandby = `SELECT replace((${SYNCHRONOUS}), '-', '_') = current_setting('synchronized_standby_slots')`;
  for (const round of [1, 2, 3]) {
    await survivesWithPatroni(database, 'a primary with a logical slot is deleted', async (primary) => {
      await copySlot();
      await untilAnswer(database, primary, awaitsStandby, 't');
      await onPrimary(`INSERT INTO news VALUES (${round})`);
      await cluster.type(`kubectl delete pod ${primary}`);
      await successorOf(database, primary);
    });
    expect(await onPrimary(READ)).toContain(`id[integer]:${round}`);
  }
});

test('without wal_level, a server with a slot does not start, and the steps of the manual remove the slot', async () => {
  await survivesWithPatroni(database, 'wal_level is removed before the slots', async () => {
    await copySlot();
    database.apply();
    await untilLogged(database, 'shop-2', 'postgresql', /exists, but "wal_level" < "logical"/);
    database.apply(LOGICAL);
    await cluster.type('kubectl delete pod shop-2 --ignore-not-found');
  });
  await onPrimary("SELECT pg_drop_replication_slot('changes')");
  await untilAnswer(database, PODS, "SELECT count(*) FROM pg_replication_slots WHERE slot_type = 'logical'", '0');
});

test('standbys verify an added certificate, and Patroni loads its renewal without a restart', async () => {
  await database.deploy(ENCRYPTED);
  const [, ...standbys] = await database.roles();
  await untilAnswer(database, standbys, "SELECT conninfo ~ 'sslmode=verify-full' FROM pg_stat_wal_receiver", 't');
  // The same edit has taken logical replication away.
  await untilAnswer(database, PODS, 'SELECT count(xmin) FROM pg_replication_slots', '0');

  const { runs, objects } = database;
  const certificate = objects.find(({ kind }) => kind === 'Certificate');
  const { serialNumber } = new X509Certificate(renewCertificate(cluster, certificate)['tls.crt']);
  const show = 'openssl s_client -connect localhost:8008 < /dev/null | openssl x509 -noout -serial';
  for (const pod of PODS) await database.ask(pod, `${show} | grep ${serialNumber}`);
  expect(database.runs).toEqual(runs);
});
