import { readdirSync, statfsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Store } from '../../continuous/store';
import { NATS_CLIENT } from './images';
import { NATS } from './target';
import { snippet } from '../../docs/manual';
import { combine } from '../../fixture/example';
import { Fixture, FixtureProps } from '../../fixture/fixture';
import { survives } from '../../fixture/judge';
import { ENCRYPTED } from '../../fixture/program';
import { hostOf, PODS } from '../../fixture/target';
import { backupsIn, runTask } from '../shared/drill';
import { httpGet } from '../shared/exporter';
import { applyCopy, askClient, OWN_CREDENTIALS, withDatabase } from '../shared/steps';
import { toStore, storeBackup } from '../shared/stored-backup';
import { backupClaim } from '../shared/synthesized';
import { ACCOUNTS_UNDECLARED, pattern, RESTORED_ALREADY } from '../../messages';

const PASSWORDS = { 'password': 'a "pass\\word"', 'system-password': '1234' };
const DATABASES = [
  { name: 'shop', user: 'a clerk', credentialsSecretName: 'application' },
  { name: 'another', credentialsSecretName: 'application' },
];
const ODD_NAMES: FixtureProps = {
  props: OWN_CREDENTIALS,
  options: { databases: DATABASES },
  secrets: { credentials: PASSWORDS, application: { password: 'appli\\cation $(POD_NAME) "é\n' } },
};

/** Variables for the logins that `connect` does not give. */
const SHARED = `NATS_USER=application NATS_PASSWORD='${PASSWORDS.password}'`;
const SYSTEM = `NATS_USER=system NATS_PASSWORD=${PASSWORDS['system-password']}`;

/** Repeats a command of the application until it succeeds. `variables` replace those of `connect`. */
function ask(database: Fixture, command: string, variables = ''): Promise<string> {
  const trust = 'NATS_CA="$(ls /etc/*-authority/ca.crt 2> /dev/null)"';
  return askClient(
    database,
    NATS_CLIENT,
    `export HOME=/tmp PATH="$PATH:/opt/natscli" ${trust} ${variables}; ${command}`,
  );
}

const request = (subject: string, server = 'shop-client'): string =>
  `/request ${server} "$NATS_USER" "$NATS_PASSWORD" '${subject}' ''`;
const STREAM_NAMES = '$JS.API.STREAM.NAMES';
const ADD_ORDERS = `${snippet('reference/engines/nats', 'nats stream add')} --subjects=orders --defaults`;

async function readMonitoring(database: Fixture, page: string): Promise<any> {
  const response = await ask(database, httpGet(8222, page, hostOf('shop-0')));
  return JSON.parse(response.split('\r\n\r\n')[1]);
}

describe('with odd names and passwords', () => {
  let database: Fixture;
  beforeAll(() => (database = new Fixture(NATS, ODD_NAMES)).start());
  afterAll(() => database.end());

  test('an application has its own account, and cannot see streams of others', async () => {
    await ask(database, 'nats stream add KEPT --subjects=kept --replicas=3 --defaults');
    expect(await ask(database, request(STREAM_NAMES))).toContain('"KEPT"');
    expect(await ask(database, request(STREAM_NAMES), 'NATS_USER=another')).toContain('"streams":null');
    expect(await ask(database, `! ${request(STREAM_NAMES)} 2>&1`, 'NATS_PASSWORD=wrong')).toContain(
      'Authorization Violation',
    );
  });

  test('streams can be backed up and restored with the steps in the documentation', async () => {
    const steps = [
      ADD_ORDERS,
      'nats publish --jetstream orders first',
      `${snippet('reference/engines/nats', 'nats account backup')} /tmp/saved --force`,
      'nats stream rm ORDERS --force',
      `${snippet('reference/engines/nats', 'nats account restore')} /tmp/saved`,
    ];
    for (const step of steps) await ask(database, step, SHARED);
    expect(await ask(database, 'nats stream get ORDERS 1', SHARED)).toContain('first');
  });

  test('streams may use half of the memory limit, and nine tenths of the file system', async () => {
    const { config } = await readMonitoring(database, 'jsz');
    const { blocks, bsize } = statfsSync(database.cluster.claim('data-shop-0'));
    expect(config.max_memory).toBe((NATS.memory / 2) * 2 ** 20);
    expect(config.max_storage / (blocks * bsize)).toBeCloseTo(0.9, 3);
  });

  test('a server without a password of the cluster is refused at the cluster port', async () => {
    const command = [
      'nats-server',
      '--name=stranger',
      '--cluster_name=shop',
      '--cluster=nats://0.0.0.0:6222',
      '--routes=nats://shop-0.shop-headless:6222',
    ];
    database.cluster.apply([
      {
        kind: 'Pod',
        metadata: { name: 'stranger' },
        spec: { containers: [{ name: 'stranger', image: 'nats:2.14.7', command }] },
      },
    ]);
    const isMember = async (): Promise<boolean> =>
      (await readMonitoring(database, 'routez')).routes.some((route: any) => route.remote_name === 'stranger');
    const isRefused = (): boolean =>
      database.cluster.pod('stranger').log('stranger').includes('Authorization Violation');
    await database.cluster.until('the stranger has an answer', async () => isRefused() || isMember());
    expect([isRefused(), await isMember()]).toEqual([true, false]);
    expect(database.cluster.pod('shop-0').log('nats')).not.toMatch(/route:[\da-f]{64}/);
    await database.cluster.delete('stranger', 0);
  });

  test('a server tells its clients before it stops', async () => {
    const login = JSON.stringify({ protocol: 1, user: 'system', pass: PASSWORDS['system-password'] });
    const listen = `exec 3<> /dev/tcp/${hostOf('shop-1')}/4222; printf '%s\\r\\n' 'CONNECT ${login}' PING >&3; tee /tmp/heard <&3`;
    const heard = database.client.exec(NATS_CLIENT, ['bash', '-c', listen]);
    await ask(database, 'grep PONG /tmp/heard');
    await database.cluster.delete('shop-1');
    expect((await heard).stdout).toContain('"ldm":true');
    await database.settled();
  });

  test('servers can be added, and removed with the steps in the documentation', async () => {
    await survives(database, '3 to 5 servers', () => database.deploy({ props: { replicas: 5 } }));
    await survives(database, '5 to 3 servers', async () => {
      await database.deploy();
      for (const pod of ['shop-4', 'shop-3'])
        await ask(
          database,
          snippet('reference/engines/nats', 'nats server cluster peer-remove', { 'bus-4': pod }),
          SYSTEM,
        );
    });
  });
});

test('passwords can be changed with the steps in the documentation, and the log explains a single quote', () =>
  withDatabase(NATS, ODD_NAMES, async (database) => {
    const { cluster } = database;
    cluster.setSecret('application', { password: "it's" });
    await cluster.delete('shop-2');
    await cluster.until(
      'it is explained',
      () => !!cluster.pods.get('shop-2')?.log('nats').includes('WITHOUT_SINGLE_QUOTES'),
    );
    cluster.setSecret('application', { password: 'its' });
    await database.settled();
    await ask(database, request(STREAM_NAMES, hostOf('shop-2')), 'NATS_PASSWORD=its');

    const changed = { ...PASSWORDS, 'system-password': 'changed' };
    cluster.setSecret('credentials', { ...changed, 'route-password': PASSWORDS['system-password'] });
    await database.restart();
    cluster.setSecret('credentials', { ...changed, 'route-password': 'a/b#c d%' });
    await Promise.all(PODS.map((pod) => cluster.delete(pod)));
    await database.settled();
    const answer = await ask(database, request('$SYS.REQ.SERVER.PING'), 'NATS_USER=system NATS_PASSWORD=changed');
    expect(answer).toContain('"cluster":"shop"');
  }));

test('with certificates, connections must be encrypted, and the exporter works', () =>
  withDatabase(NATS, combine(ENCRYPTED, { props: { metrics: true } }), async (database) => {
    expect(await ask(database, "bash -c 'head -n 1 < /dev/tcp/shop-client/4222'")).toContain('"tls_required":true');
    expect(await ask(database, `${request(STREAM_NAMES)}; echo $?`)).toBe('1');
    expect(await ask(database, httpGet(7777, 'metrics', hostOf('shop-0')))).toMatch(
      /^gnatsd_varz_jetstream_stats_storage\b/m,
    );
  }));

test.each([
  ['without certificates', {}],
  ['with certificates', ENCRYPTED],
])('%s, a backup is restored from an object store, but only once', (_, encryption) =>
  withDatabase(
    NATS,
    combine(ODD_NAMES, encryption, { props: { backups: toStore(backupClaim()) } }),
    async (database) => {
      const { cluster } = database;
      new Store(cluster);
      await cluster.type('kubectl rollout status deployment/store');
      expect(await cluster.run('shop-backup')).toMatchObject({ status: 0 });
      await ask(database, ADD_ORDERS);
      await ask(database, 'nats consumer add ORDERS clerk --pull --defaults');
      await ask(database, 'nats publish --jetstream orders first');
      await ask(database, 'nats stream add CACHE --subjects=cache --storage=memory --defaults');
      await ask(database, 'nats kv add settings && nats kv put settings colour blue', SHARED);
      writeFileSync(join(cluster.claim('backups'), 'shop-2-20260102T030000Z.tar'), 'of another database');
      const initialData = await storeBackup(cluster, database.objects);
      expect(backupsIn(cluster)).toEqual([]);
      expect(readdirSync(cluster.claim('backups'))).toContain('shop-2-20260102T030000Z.tar');

      expect(await runTask(cluster, database.synthesize({ props: { initialData } }), 'restore')).toMatch(
        /^1: .*Refused \(restore-target-has-data\)/s,
      );
      const copy = applyCopy(database, initialData, { props: { replicas: 3 }, options: { databases: [] } });
      await copy.settled();
      expect(await runTask(cluster, copy.objects, 'restore')).toMatch(pattern`^1: .*${ACCOUNTS_UNDECLARED} shop\.`);
      await copy.deploy({ options: { databases: DATABASES } });
      expect(await runTask(cluster, copy.objects, 'restore')).toMatch(/^0: .*Restored shop-/s);
      expect(await ask(copy, 'nats consumer next ORDERS clerk --raw')).toBe('first');
      expect(await ask(copy, 'nats kv get settings colour --raw', SHARED)).toBe('blue');
      expect(await runTask(cluster, copy.objects, 'restore')).toMatch(pattern`^0: .*${RESTORED_ALREADY}`);
    },
  ),
);
