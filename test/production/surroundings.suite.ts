/** Goal: neither the pooler, nor the bucket, nor a stopped standby keeps the production example from its next write. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { shareSite, untilDiagnosed } from './site';
import { measureFailover } from './proxy';
import { ask, execute } from '../engines/postgresql/sql';
import { untilAnswer } from '../engines/postgresql/waits';
import { readSecret } from '../fixture/secrets';
import { pause } from '../nodes/processes';
import { advisedCommands } from '../refusals/advice';
import { application, deploy, edited, EXAMPLE, expectNextWrite, rolesOf } from '../runbooks/production';

/** Nothing listens at this proxy, and pgBackRest uses none. */
const WITH_PROXY = `for (const { env } of [...orders.workload.initContainers, ...orders.workload.containers]) {
  env.addVariable('HTTPS_PROXY', EnvValue.fromValue('http://127.0.0.1:1'));
}`;
const SMALL = edited(EXAMPLE, 'gibibytes(10)', 'gibibytes(1)');
const PROGRAM = `${edited(SMALL, "version: '17'", "$&, parameters: { max_slot_wal_keep_size: '-1' }")}
  orders.addPooler({ parameters: { default_pool_size: '10' } });${WITH_PROXY}${application()}`;

const site = shareSite(PROGRAM);
const rows: number[] = [];
beforeAll(() => expectNextWrite(site(), rows));
afterEach(() => expectNextWrite(site(), rows));

const asApi = (script: string, seconds?: number) =>
  site().cluster.exec(site().cluster.podsNamed('api-').at(-1)!.name, 'main', ['sh', '-c', script], seconds);
const endSegment = (primary: string) =>
  execute(site().cluster, primary, "SELECT pg_logical_emit_message(false, '', ''), pg_switch_wal()");

test("the exporter lacks Patroni's token", async () => {
  const list = (container: string) =>
    site().cluster.exec('orders-0', container, ['ls', '/var/run/secrets/kubernetes.io/serviceaccount']);
  expect(await list('postgresql')).toMatchObject({ stdout: 'ca.crt\nnamespace\ntoken\n' });
  expect(await list('metrics')).toMatchObject({ status: 0, stdout: '' });
});

test('a new path gets a backup, and the exporter has the series of the alert', async () => {
  const { cluster } = site();
  const { primary } = await rolesOf(site());
  const log = () => cluster.pod(primary).log('postgresql');
  const { length } = log();
  await deploy(site(), edited(PROGRAM, "path: 'production'", "path: 'moved'"));
  await cluster.until('a full backup has ended', () => log().includes('full backup size', length));
  const { rules } = site().objects.find(({ kind }) => kind === 'PrometheusRule').spec.groups[0];
  const { expr } = rules.find(({ alert }: any) => alert === 'DatabaseNotRestorable');
  const [, series, label] = /(\w+)\{.*(application_name=".*?")/.exec(expr)!;
  const scrape = `wget -Y off -qO- http://127.0.0.1:9187/metrics | grep '^${series}{.*${label}.* 1$'`;
  await cluster.untilSucceeds('the series is 1', () => cluster.exec(primary, 'metrics', ['sh', '-c', scrape]), 3);
});

test('a client of the pooler may pause while it reads a large result', async () => {
  const copy = "COPY (SELECT repeat('x', 1000) FROM generate_series(1, 50000)) TO STDOUT";
  expect(await asApi(`psql "$DATABASE_URL" -c "${copy}" | { sleep 30; wc -l; }`, 120)).toMatchObject({
    stdout: '50000\n',
  });
});

test('the pooler follows a failover, although its pools are full of connections to a primary that has vanished', async () => {
  const { cluster } = site();
  const { primary } = await rolesOf(site());
  // These sessions have sent a statement without an answer, or send the next one after the loss.
  await asApi(`printf '%s\\n' 'BEGIN;' 'SELECT pg_sleep(1);' '\\sleep 1 s' 'END;' > /dev/shm/work
    pgbench -n -c 60 -T 60 -f /dev/shm/work "$DATABASE_URL" > /dev/null 2>&1 &`);
  await untilAnswer(site(), primary, "SELECT count(*) FROM pg_stat_activity WHERE application_name = 'pgbench'", '20');
  const writeTo = (address: string) => `psql "$DATABASE_URL&hostaddr=${address}" -c 'SELECT txid_current()'`;
  const service = await cluster.type('kubectl get service orders-read-write --output=jsonpath={.spec.clusterIP}');
  const proxied = cluster.podsNamed('orders-pooler-').map(({ address }) => writeTo(address));
  await measureFailover(cluster.pod(primary), asApi, writeTo(service), proxied);
});

test('the slot of a standby that stays away is dropped, although max_slot_wal_keep_size is -1', async () => {
  const { cluster } = site();
  const { primary, other } = await rolesOf(site());
  await cluster.powerOff(other);
  const first = await ask(cluster, primary, 'SELECT pg_walfile_name(pg_current_wal_lsn())');
  // 400 MiB are more than a third of the volume.
  for (let segments = 0; segments < 25; segments++) await endSegment(primary);
  await untilAnswer(site(), primary, `CHECKPOINT; SELECT count(*) FROM pg_ls_waldir() WHERE name = '${first}'`, '0');
  cluster.bringBack(other);
  await rolesOf(site());
});

test('after a wrong key has filled all volumes, a valid one is enough', async () => {
  const { cluster, pods } = site();
  await rolesOf(site());
  const haveReserves = () => pods.every((pod) => existsSync(join(cluster.claim(`data-${pod}`), 'wal-reserve')));
  await cluster.until('each server has its reserve', haveReserves);
  const key = readSecret(cluster, 'store');
  cluster.setSecret('store', { ...key, AWS_SECRET_ACCESS_KEY: 'wrong' });
  // A server whose volume fills while its key still works gives up its reserve.
  for (const pod of pods) {
    await cluster.untilSucceeds(`${pod} has the wrong key`, () =>
      cluster.exec(pod, 'postgresql', ['grep', '-rx', 'wrong', '/etc/backups-keys']),
    );
  }
  for (const pod of pods) cluster.fillClaim(`data-${pod}`, 0.2);
  let failedRounds = 0;
  await cluster.until('no server takes writes any more', async () => {
    const results = await Promise.all(pods.map(endSegment));
    failedRounds = results.some(({ status }) => status === 0) ? 0 : failedRounds + 1;
    if (failedRounds > 0) await pause(5);
    return failedRounds > 12;
  });
  expect(haveReserves()).toBe(true);
  await untilDiagnosed(site(), 'has WAL that the bucket has not taken');
  const readLog = (await advisedCommands(cluster)).find((command) => command.includes('logs '));
  expect(await cluster.type(readLog!)).toContain('403');
  cluster.setSecret('store', key);
  await expectNextWrite(site(), rows);
  await rolesOf(site());
  await cluster.until('nothing is reported', () =>
    pods.every((pod) => !cluster.pod(pod).metadata.annotations['cdk8s-stateful/refusal']),
  );
  expect(await cluster.run('orders-verify')).toMatchObject({ status: 0, stdout: expect.stringContaining('Verified') });
});
