import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Size } from 'cdk8s';
import { makeFirstAReplica, scaleDownWithoutHandover, stopReplicasInTurn } from './sentinel';
import { VALKEY } from './target';
import { Access, Credentials, Engine } from '../../../src';
import { Cpu } from '../../../src/constructs/kplus';
import { combine } from '../../fixture/example';
import { Fixture, FixtureProps } from '../../fixture/fixture';
import { survives } from '../../fixture/judge';
import { ENCRYPTED } from '../../fixture/program';
import { readSecret } from '../../fixture/secrets';
import { PODS } from '../../fixture/target';
import { commandsOfRefusal } from '../../refusals/advice';
import { recordingArguments } from '../shared/arguments';
import { runTask } from '../shared/drill';
import { metrics, httpGet } from '../shared/exporter';
import {
  applyCopy,
  backUp,
  keepsEarlierWrites,
  outputOf,
  OWN_CREDENTIALS,
  replaceVolumes,
  withDatabase,
} from '../shared/steps';
import { backedUp } from '../shared/synthesized';
import { pattern, PROMOTED_WITHOUT_SWITCHOVER, RESTORED_ALREADY } from '../../messages';

const ODD_PASSWORDS: FixtureProps = {
  props: OWN_CREDENTIALS,
  secrets: {
    credentials: { password: 'a "pass\\word"\n' },
    application: { password: 'cucumber\'s $(POD_NAME) "\\é\n' },
  },
  declare: (servers) => {
    const options = { wholeServer: false, credentials: Credentials.fromSecretName('application') };
    servers.addDatabase('another', options);
    const orders = servers.addDatabase('orders', options);
    servers.addDatabase('stock', options).grant(orders.owner, Access.READ_WRITE);
    return orders;
  },
};

/** Runs the client in a server's pod as the administrator, and returns the answer. */
const ask = async (database: Fixture, server: string | number, command: string): Promise<string> =>
  outputOf(await database.run(server, `REDISCLI_AUTH="$(printf %s "$PASSWORD")" redis-cli --raw ${command}`));

const primary = async (database: Fixture): Promise<string> => (await database.roles())[0];

/** Shell functions of an application. They use only its environment variables. */
const LOGIN = `export REDISCLI_AUTH="$REDIS_PASSWORD"
sentinel() { redis-cli --raw -h "$REDIS_SENTINEL_HOST" -p "$REDIS_SENTINEL_PORT" --user "$REDIS_USERNAME" "$@"; }
primary() { redis-cli --raw -h "$REDIS_HOST" --user "$REDIS_USERNAME" "$@"; }
`;

test.each(['valkey/valkey:9.1', 'redis:8.0'])('in %s, an application can use only its own keys and channels', (image) =>
  withDatabase(VALKEY, combine(ODD_PASSWORDS, { props: { image } }), async (database) => {
    const { cluster } = database;
    const run = async (command: string) => outputOf(await database.asApplication(LOGIN + command));
    const write = (key: number) =>
      cluster.until('the application writes', async () => (await run(`primary set orders:${key} kept`)) === 'OK');
    const refused = (subject: string): RegExp => new RegExp(`NOPERM .*${subject}`);
    // kube-proxy refuses connections to a Service until it has learned of the ready pods.
    await cluster.until('the Service of the Sentinels answers', async () => (await run('sentinel ping')) === 'PONG');
    await write(1);
    expect(await run('primary set stock:1 3')).toBe('OK');
    expect(await run('primary publish "${REDIS_PREFIX}new" 1')).toBe('0');
    expect(await run('primary get another:1')).toMatch(refused('key'));
    expect(await run("primary eval \"return redis.call('get', 'another:1')\" 0")).toContain('access');
    expect(await run('primary publish another:new 1')).toMatch(refused('channel'));
    for (const command of ['flushall', 'config get requirepass', 'function flush', 'client list', 'shutdown'])
      expect(await run(`primary ${command}`)).toMatch(refused('command'));
    for (const command of ['set $REDIS_MASTER_NAME quorum 9', 'failover $REDIS_MASTER_NAME'])
      expect(await run(`sentinel sentinel ${command}`)).toMatch(refused('command'));
    expect(await run('REDISCLI_AUTH=wrong primary get "${REDIS_PREFIX}1"')).toContain('WRONGPASS');

    const [lost, other] = await database.roles();
    await run(
      `(exec > /tmp/events 2>&1; REDIS_SENTINEL_HOST=${other}.shop-headless sentinel subscribe +switch-master) &`,
    );
    await cluster.powerOff(lost);
    await cluster.until('the application is notified of a new primary', async () =>
      (await run('cat /tmp/events')).includes('+switch-master\nshop '),
    );
    await write(2);
    await cluster.until('the first key is read', async () => (await run('primary get orders:1')) === 'kept');
    cluster.bringBack(lost);
    await database.settled();

    for (const pod of PODS) {
      expect((await cluster.exec(pod, 'valkey', ['grep', '-r', 'cucumber', '/data'])).stdout).toBe('');
      expect(cluster.pod(pod).log('valkey') + cluster.pod(pod).log('sentinel')).not.toContain('cucumber');
    }
  }),
);

describe('at a CPU limit of 250m', () => {
  const resources = { cpu: { limit: Cpu.millis(250) }, memory: { limit: Size.mebibytes(VALKEY.memory) } };
  let database: Fixture;
  beforeAll(() => (database = new Fixture(VALKEY, { props: { resources } })).start());
  afterAll(() => database.end());

  const servers = () => PODS.map((name) => database.cluster.pod(name));

  test('replicas refuse writes', async () => {
    const [, replica] = await database.roles();
    expect(await ask(database, replica, 'set key other')).toContain('READONLY');
  });

  test('40 busy clients restart nothing, and orphans are reaped', async () => {
    const { cluster, runs } = database;
    const { password } = readSecret(cluster, 'shop-credentials');
    const load = `timeout 70 valkey-benchmark -h "$REDIS_HOST" -a ${password} -c 40 -P 10 -l -t lrange_600 > /dev/null`;
    await database.run(0, '(sleep 1; exit 2) > /dev/null 2>&1 &');
    expect(await database.asApplication(load, 100)).toMatchObject({ status: 124 });
    expect(database.runs).toEqual(runs);
    for (const pod of servers()) expect(pod.log('sentinel')).not.toContain('+odown');
    await database.ask(0, '[ -z "$(grep -l "^State:.Z" /proc/[0-9]*/status)" ]');
  });

  test('in a rolling restart, the primary hands over before the Sentinels miss it', async () => {
    const before = servers();
    await survives(database, 'rolling restart', () => database.restart());
    const logs = [...before, ...servers()].map((pod) => pod.log('sentinel')).join();
    expect(logs).toContain('user requested FAILOVER');
    expect(logs).not.toContain('+odown');
  });

  test('a replica gives up the address of a deleted pod, and then has its usual time limit again', async () => {
    const [leader, gone, replica] = await database.roles();
    const { address } = database.cluster.pod(gone);
    await database.cluster.delete(gone);
    await ask(database, replica, `replicaof ${address} 6379`);
    await database.cluster.until('it has given up', () =>
      database.cluster.pod(replica).log('valkey').includes('Timeout connecting'),
    );
    expect(await ask(database, replica, 'config get repl-timeout')).toBe('repl-timeout\n2');
    await ask(database, replica, `replicaof ${leader}.shop-headless 6379`);
    await database.cluster.until(
      'the limit is as before',
      async () => (await ask(database, replica, 'config get repl-timeout')) === 'repl-timeout\n60',
    );
    await database.settled();
  });

  test('a primary whose pod is replaced at once does not reopen beside its successor', async () => {
    const former = await primary(database);
    await survives(database, 'a primary that is replaced at once', () => database.cluster.delete(former, 0));
    expect(database.cluster.pod(former).log('valkey').includes('PRIMARY MODE enabled')).toBe(
      (await primary(database)) === former,
    );
  });

  test('a Sentinel starts although it has saved the primary in place of each replica', async () => {
    const pod = database.cluster.pod('shop-0');
    const damage = `s/^\\(sentinel known-replica shop\\) [^ ]*/\\1 ${await primary(database)}.shop-headless/`;
    pod.container('sentinel').signalAll('SIGSTOP');
    await database.ask(
      0,
      `sed -i '${damage}' /data/sentinel.conf && grep known-replica /data/sentinel.conf | uniq -d | grep .`,
    );
    await database.kill(pod.name, 'sentinel');
    await database.settled();
    expect((await ask(database, pod.name, '-p 26379 sentinel replicas shop')).match(/^shop-\d.*:6379$/gm)).toHaveLength(
      2,
    );
  });

  test('a primary that lost its volume is replaced, and then follows the new primary', async () => {
    const lost = await primary(database);
    await survives(database, 'a lost primary volume', () => replaceVolumes(database, lost));
    expect(await primary(database)).not.toBe(lost);
  });

  test('if the primary stays unreachable, the restarted replica with the last writes takes over', () =>
    survives(database, 'an unreachable primary while both replicas are down', async ({ recording }) => {
      const { cluster } = database;
      const [leader, behind, ahead] = await stopReplicasInTurn(database, () => recording.moreWrites());
      cluster.pod(leader).setCutOff(true);
      cluster.bringBack(behind, ahead);
      await recording.moreWrites();
      cluster.pod(leader).setCutOff(false);
      await database.settled();
      expect(await primary(database)).toBe(ahead);
    }));
});

test('servers are added with other settings, and without a majority, the command in the log promotes one', () =>
  withDatabase(VALKEY, {}, async (database) => {
    const { cluster } = database;
    const edit = { props: { replicas: 5 }, options: { configuration: { save: '3600 1 300 100' } } };
    // Keep the old primary away for two seconds, so that Sentinel replaces it.
    cluster.absence = 2;
    await survives(database, '3 to 5 servers and another setting', () => database.deploy(edit));
    cluster.absence = 0;
    expect(await ask(database, 1, 'config get save')).toBe('save\n3600 1 300 100');

    await survives(database, 'a loss of the majority', async ({ byHand }) => {
      const [old, kept, ...lost] = await database.roles();
      await cluster.powerOff(...lost);
      await cluster.delete(old, 0);
      const [promote] = await commandsOfRefusal(cluster, 'no-successor', old);
      byHand();
      await cluster.type(promote.replace('POD', kept));
      await cluster.until('it is promoted', async () => (await ask(database, kept, 'role')).startsWith('master'));
      cluster.bringBack(...lost);
    });
  }));

test('from three servers to one, a primary that leaves hands over, and the old claims join again', () =>
  withDatabase(VALKEY, {}, async (database) => {
    await makeFirstAReplica(database);
    // During the switchover, only a write that a replica has confirmed counts. The next event checks these writes too.
    const recording = await database.record({ isAlone: false });
    await database.deploy({ props: { replicas: 1 } });
    await database.stop(recording);
    await survives(database, 'restart of the only server', () => database.restart());
    await survives(database, '1 server to 3', () => database.deploy());
  }));

test('a replica that was left alone takes over after the command in its log', () =>
  withDatabase(VALKEY, {}, async (database) => {
    const { cluster } = database;
    await makeFirstAReplica(database);
    await keepsEarlierWrites(database, async () => cluster.type(await scaleDownWithoutHandover(database)));
    expect(cluster.pod('shop-0').log('valkey')).toContain(PROMOTED_WITHOUT_SWITCHOVER);
  }));

test('with certificates, the exporter works, and a backup is restored only once, with no password in arguments', () => {
  const recording = recordingArguments(VALKEY.imageOf('valkey/valkey:9.1'), 'valkey-cli', '/backups/arguments');
  const imageOf = (name: string) => (name === 'recording' ? recording : VALKEY.imageOf(name));
  const edit = combine(ODD_PASSWORDS, ENCRYPTED, { props: { ...backedUp(), metrics: true } });
  return withDatabase({ ...VALKEY, imageOf }, edit, async (database) => {
    const { cluster } = database;
    const tls = '--tls --cacert /certificates/ca.crt';
    const write = `${tls} -n 3 <<'END'\nset "a key" 3\nwait 2 60000\nEND`;
    expect(await ask(database, await primary(database), write)).toBe('OK\n2');
    expect(await ask(database, 0, 'ping')).not.toContain('PONG');
    expect(await database.ask(0, metrics(9121))).toMatch(/^redis_up 1$/m);

    const copy = applyCopy(database, await backUp(database));
    const recorded = copy.synthesize({ props: { image: 'recording' } });
    expect(await runTask(cluster, recorded, 'restore')).toMatch(/^0: .*Restored shop-/s);
    expect(await ask(copy, 0, `${tls} -n 3 get "a key"`)).toBe('3');
    const calls = readFileSync(join(database.cluster.claim('backups'), 'arguments'), 'utf8');
    expect(calls).toContain('migrate');
    expect(calls).not.toContain('pass\\word');
    expect(await runTask(cluster, copy.objects, 'restore')).toMatch(pattern`^0: .*${RESTORED_ALREADY}`);
    const missing = await cluster.run('again-restore', undefined, { FILE: 'none.rdb' });
    expect(missing).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(/Refused \(backup-missing\).*none\.rdb/),
    });
  });
});

test.each([
  { engine: Engine.valkey({ version: '9.1', sentinel: false }), name: 'Valkey 9.1' },
  { engine: Engine.redis({ version: '6.2', standalone: true }), name: 'Redis 6.2' },
])('the exporter of $name connects nowhere else, and its user reads no key and no password', ({ engine }) =>
  withDatabase(VALKEY, { props: { engine, replicas: 1, metrics: true } }, async (database) => {
    const { cluster } = database;
    const text = await database.ask(0, metrics(9121));
    for (const series of [
      'redis_up 1',
      'redis_max_clients',
      'redis_connected_clients',
      'redis_commands_processed_total',
    ])
      expect(text).toContain(`\n${series}`);
    expect(await database.ask(0, httpGet(9121, 'scrape?target=127.0.0.1:6379&check-keys=*'))).toMatch(/^HTTP\S+ 404/);

    const { stdout: environment } = await cluster.exec('shop-0', 'metrics', ['cat', '/proc/1/environ']);
    expect(environment).not.toContain(await database.ask(0, 'cat /accounts/admin/password'));
    const cli = '$(command -v valkey-cli || command -v redis-cli) --no-auth-warning';
    expect(await database.ask(0, `${cli} -a "$PASSWORD" acl log`)).toBe('');
    const login = `--user "$EXPORTER_USER" -a "$(cat "$EXPORTER_PASSWORD_FILE")"`;
    for (const command of ['get key', 'scan 0', 'config get requirepass', 'slowlog get', 'set key 1', 'acl list'])
      expect((await database.run(0, `${cli} ${login} ${command}`)).stdout).toContain('NOPERM');
  }),
);

test.each([
  { version: '6.2', write: 'set key 1', type: 'string' },
  { version: '8.8', write: 'flag.set key', type: 'test-flag' },
])('Redis $version starts, and its backup is restored with a key of the type $type', ({ version, write, type }) => {
  const props = { ...backedUp(), replicas: 1, engine: Engine.redis({ version, sentinel: false }) };
  return withDatabase(VALKEY, { props }, async (database) => {
    await ask(database, 0, write);
    const engine = Engine.redis({ version, standalone: true });
    const copy = applyCopy(database, await backUp(database), { props: { engine } });
    expect(await database.cluster.run('again-restore')).toMatchObject({ status: 0 });
    expect(await ask(copy, 0, 'type key')).toBe(type);
  });
});
