import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Size } from 'cdk8s';
import { Store } from '../../continuous/store';
import { storeBackup, toStore } from '../shared/stored-backup';
import { cassandraImage } from './images';
import { CassandraOptions, Credentials, Engine, StatefulDatabaseProps, Zones, InitialData } from '../../../src';
import { Cluster } from '../../nodes/cluster';
import { frozenObjects } from '../../released/frozen';
import { withRenewal } from '../shared/authority';
import {
  ask,
  backupsIn,
  deploy,
  expectKnownHistory,
  inNamespace,
  inOwnZones,
  runTask,
  stop,
  withCluster,
} from '../shared/drill';
import { renew, withOpenssl } from '../shared/renewal';
import { backedUp, backupClaim, synthesized, fromFile } from '../shared/synthesized';
import { AGENT_SILENT, pattern, RACK_STAYS, RANGES_REPAIRED, RESTORED_ALREADY } from '../../messages';

const [FIRST, RENEWED] = withRenewal(
  'DNS:*.orders-headless, DNS:orders-client, DNS:*.again-headless, DNS:again-client, DNS:localhost',
);
const PROPS = {
  imageOf: cassandraImage,
  secrets: { orders: { password: "it's a pass\\word é" }, application: { password: 'other' }, certificate: FIRST },
};

const synthesize = (
  replicas: number,
  props: Partial<StatefulDatabaseProps> = {},
  options: Partial<CassandraOptions> = {},
): any[] =>
  synthesized({
    name: 'orders',
    engine: Engine.cassandra({ version: '5.0', ...options }),
    replicas,
    credentials: Credentials.fromSecretName('orders'),
    resources: { memory: { limit: Size.mebibytes(1366) } },
    ...props,
  });

/** Runs CQL as the administrator, and returns the output without its padding. */
async function cql(cluster: Cluster, pod: string, text: string): Promise<string> {
  const command = `SSL_CERTFILE=/certificates/ca.crt cqlsh \${CERTIFICATES:+--ssl} --request-timeout=120 -u cassandra -p "$PASSWORD" localhost <<'END'\n${text}\nEND`;
  return (await ask(cluster, pod, command)).replace(/ +/g, '');
}

const keyspace = (name: string, copies: number): string =>
  `CREATE KEYSPACE IF NOT EXISTS ${name} WITH replication = {'class': 'NetworkTopologyStrategy', 'replication_factor': ${copies}};`;

const ROWS = Array.from(
  { length: 40 },
  (_, number) =>
    `INSERT INTO "Shop".items (id, name, size) VALUES (${number}, 'item ${number}', ${number}) USING TTL 90000 AND TIMESTAMP 4711;`,
);

/** One copy of each row, so that every server has rows that the other lacks. */
const CONTENT = `${keyspace('"Shop"', 1)} ${keyspace('stock', 2)}
CREATE TYPE "Shop".place (town text);
CREATE TABLE "Shop".items (id int PRIMARY KEY, name text, size int, old text, place frozen<place>);
CREATE INDEX ON "Shop".items (name);
CREATE CUSTOM INDEX ON "Shop".items (size) USING 'StorageAttachedIndex';
CREATE MATERIALIZED VIEW "Shop".by_name AS SELECT id, name FROM "Shop".items WHERE name IS NOT NULL AND id IS NOT NULL PRIMARY KEY (name, id);
CREATE TABLE stock.counts (id int PRIMARY KEY, number counter);
CREATE TABLE stock.missed (id int PRIMARY KEY);
CONSISTENCY ALL;
${ROWS.join('\n')}
UPDATE "Shop".items SET old = 'dropped', place = {town: 'Bern'} WHERE id = 7;
DELETE FROM "Shop".items WHERE id = 8;
UPDATE stock.counts SET number = number + 5 WHERE id = 1;`;

const QUERIES = `SELECT count(*) FROM "Shop".items;
SELECT id, place, writetime(name) FROM "Shop".items WHERE name = 'item 7';
SELECT id FROM "Shop".items WHERE size = 9;
SELECT id FROM "Shop".by_name WHERE name = 'item 11';
SELECT number FROM stock.counts;`;

describe('two servers with certificates, in two zones', () => {
  const options = {
    configuration: { materialized_views_enabled: 'true' },
    databases: [{ name: 'stock', credentialsSecretName: 'application' }],
  };
  const sealed = { tlsSecretName: 'certificate' };
  let cluster: Cluster;
  let objects: any[];

  beforeAll(async () => {
    cluster = new Cluster(PROPS);
    new Store(cluster);
    objects = inOwnZones(synthesize(2, { ...sealed, zones: Zones.fromPodLabel(), ...backedUp() }, options));
    await deploy(cluster, objects);
  });
  afterAll(() => cluster.end());

  test('each server is in the rack of its zone, and the cluster has the name of its namespace', async () => {
    for (const pod of ['orders-0', 'orders-1'])
      expect(await cql(cluster, pod, 'SELECT cluster_name, rack FROM system.local;')).toContain(
        `orders.${cluster.namespace}|zone-of-${pod}`,
      );
  });

  test('a cluster without tables writes no backup', async () => {
    expect(await runTask(cluster, objects, 'backup')).toMatch(/^0: /);
    expect(backupsIn(cluster)).toEqual([]);
    await cql(cluster, 'orders-0', CONTENT);
  });

  test('the agent refuses a request without the password', async () => {
    for (const path of ['snapshot', 'restored']) {
      const request = `GET /${path} HTTP/1.0\\r\\nAuthorization: guessed\\r\\n\\r\\n`;
      const command = `printf '${request}' | openssl s_client -quiet -connect orders-0.orders-headless:7010 | grep '^HTTP/'`;
      expect(await cluster.untilSucceeds('it answers', () => withOpenssl(cluster, command))).toMatch(
        /^HTTP\/1\.\d 401 /,
      );
    }
  });

  test('servers take a renewed certificate without a restart', async () => {
    const pods = ['orders-0', 'orders-1'];
    const restarts = () => pods.map((pod) => cluster.pod(pod).restarts);
    const before = restarts();
    await renew(cluster, RENEWED, pods, [9042, 7000, 7010]);
    expect(restarts()).toEqual(before);
  });

  test('the scheduled repair brings a server the rows that it lacks, and fails while a server is away', async () => {
    await cql(cluster, 'orders-0', 'CONSISTENCY ALL; INSERT INTO stock.missed (id) VALUES (1);');
    await ask(cluster, 'orders-1', 'nodetool drain');
    await cluster.powerOff('orders-1');
    execFileSync('sh', ['-c', 'rm data/stock/missed-*/*-big-* && rm -f commitlog/*'], {
      cwd: cluster.claim('data-orders-1'),
    });
    expect(await runTask(cluster, objects, 'repair')).toMatch(pattern`^1: .*orders-1 ${AGENT_SILENT}`);
    cluster.bringBack('orders-1');
    await cluster.settled('orders');
    const files = async () =>
      Number(
        await ask(
          cluster,
          'orders-1',
          'nodetool flush stock && ls /var/lib/cassandra/data/stock/missed-*/ | grep Data.db | wc -l',
        ),
      );
    expect(await files()).toBe(0);
    expect(await runTask(cluster, objects, 'repair')).toBe(
      `0: ${RANGES_REPAIRED} orders-0.\n${RANGES_REPAIRED} orders-1.`,
    );
    expect(await files()).toBeGreaterThan(0);
  });

  test('a backup is restored from an object store to a cluster with other tokens, and only to an empty one', async () => {
    await ask(cluster, 'orders-0', 'nodetool flush');
    await cql(cluster, 'orders-0', 'DROP MATERIALIZED VIEW "Shop".by_name; ALTER TABLE "Shop".items DROP old;');
    await cql(cluster, 'orders-0', /CREATE MATERIALIZED.*/.exec(CONTENT)![0]);
    const hasAll = (pod: string) =>
      cluster.until(`${pod} has all rows`, async () =>
        /\n39\n.*\n7\|{town:'Bern'}\|4711\n.*\n9\n.*\n11\n.*\n5\n/s.test(await cql(cluster, pod, QUERIES)),
      );
    await hasAll('orders-0');
    expect(await runTask(cluster, objects, 'backup')).toMatch(/^0: /);
    const [file] = backupsIn(cluster);
    expectKnownHistory(cluster, file);
    expect(await ask(cluster, 'orders-1', 'find /var/lib/cassandra -name scheduled-backup')).toBe('');

    const restoring = (name: string, initialData: InitialData) =>
      synthesize(
        2,
        {
          name,
          ...sealed,
          initialData,
        },
        options,
      );
    writeFileSync(
      join(cluster.claim('backups'), 'cut.tar'),
      readFileSync(join(cluster.claim('backups'), file)).subarray(0, 20480),
    );
    expect(await runTask(cluster, restoring('orders', fromFile('cut.tar')), 'restore')).toMatch(
      /^1: .*Refused \(backup-damaged\).*cut\.tar/,
    );
    const stored = await storeBackup(cluster, synthesize(2, { ...sealed, backups: toStore(backupClaim()) }, options));
    cluster.loseClaim('backups');
    expect(await runTask(cluster, restoring('orders', stored), 'restore')).toMatch(
      /^1: .*Refused \(restore-target-has-data\)/s,
    );
    await stop(cluster, objects);

    const again = restoring('again', stored);
    await deploy(cluster, again);
    expect(await runTask(cluster, again, 'restore')).toMatch(new RegExp(`^0: .*Restored ${file}`, 's'));
    await hasAll('again-1');
    expect(await cql(cluster, 'again-0', 'SELECT ttl(name) FROM "Shop".items WHERE id = 1;')).toMatch(/\n8\d{4}\n/);
    expect(await runTask(cluster, again, 'restore')).toMatch(pattern`^0: .*${RESTORED_ALREADY}`);

    // As after a Job that was interrupted.
    writeFileSync(join(cluster.claim('data-again-0'), 'restored'), `${file}, not all`);
    expect(await runTask(cluster, again, 'restore')).toMatch(new RegExp(`^0: .*Restored ${file}`, 's'));
    await hasAll('again-0');
  });
});

test('a server of the same name in another namespace is not accepted as a member', () =>
  withCluster(PROPS, async (cluster) => {
    const staging = inNamespace('staging', synthesize(1));
    await deploy(cluster, staging);
    await stop(cluster, staging);
    cluster.copyClaim('data-orders-0', 'data-orders-1');
    cluster.loseClaim('data-orders-0');

    // The server of staging finds that of production among its seeds, as it does at the stale address of a peer.
    const production = inNamespace('production', synthesize(1));
    await deploy(cluster, production);
    const set = production.find(({ kind }) => kind === 'StatefulSet');
    await deploy(cluster, [{ ...set, spec: { ...set.spec, replicas: 2 } }]);
    const peers = () => ask(cluster, 'orders-0', 'nodetool status | grep -c "^[UD][NJ]"');
    await cluster.until(
      'the stranger is refused, or is a member',
      async () => cluster.pod('orders-0').log('cassandra').includes('ClusterName mismatch') || (await peers()) !== '1',
    );
    expect(await peers()).toBe('1');
  }));

test('a cluster of release 1.0.0 keeps its name and rack, which a new server takes too', () =>
  withCluster(PROPS, async (cluster) => {
    await deploy(cluster, frozenObjects(join(__dirname, 'testdata/released-1.0.0.yaml.gz')));
    await cql(
      cluster,
      'orders-0',
      `${keyspace('shop', 1)} CREATE TABLE IF NOT EXISTS shop.t (a int PRIMARY KEY); INSERT INTO shop.t (a) VALUES (7);`,
    );
    // The new server joins first, while the old one still runs without an agent.
    await deploy(cluster, inOwnZones(synthesize(2, { zones: Zones.fromPodLabel() })));
    for (const pod of ['orders-0', 'orders-1']) {
      expect(await cql(cluster, pod, 'SELECT cluster_name, rack FROM system.local; SELECT a FROM shop.t;')).toMatch(
        /\norders\|rack1\n.*\n7\n/s,
      );
      expect(cluster.pod(pod).log('cassandra')).toContain(RACK_STAYS);
    }
  }));
