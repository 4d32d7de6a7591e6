import { Size } from 'cdk8s';
import { Store } from '../../continuous/store';
import { ZOOKEEPER } from './target';
import { combine, Edit } from '../../fixture/example';
import { Fixture } from '../../fixture/fixture';
import { ENCRYPTED } from '../../fixture/program';
import { PODS } from '../../fixture/target';
import { pause } from '../../nodes/processes';
import { commandsOfRefusal } from '../../refusals/advice';
import { withRenewal } from '../shared/authority';
import { runTask } from '../shared/drill';
import { renew } from '../shared/renewal';
import { applyCopy, askClient, replaceVolumes, shellQuote, withDatabase } from '../shared/steps';
import { storeBackup, toStore } from '../shared/stored-backup';
import { pattern, RESTORED_ALREADY } from '../../messages';

const CLIENT = 'zkCli.sh -waitforconnection -server 127.0.0.1:2181';

/** With memory for that client in the container of a server. */
const ROOMY: Edit = { props: { resources: { memory: { limit: Size.gibibytes(1) } } } };

describe('a running ensemble', () => {
  let database: Fixture;
  beforeAll(() => (database = new Fixture(ZOOKEEPER, ROOMY)).start());
  afterAll(() => database.end());

  test('the liveness probe of a sound server never fails, also on a busy node', async () => {
    const [{ livenessProbe }] = database.set.spec.template.spec.containers;
    const often = 'for _ in {1..500}; do "$@" || echo failed; done';
    const runs = await Promise.all(
      PODS.map((pod) =>
        database.cluster.exec(pod, 'zookeeper', ['bash', '-c', often, '-', ...livenessProbe.exec.command], 600),
      ),
    );
    expect(runs.map(({ status, stdout }) => ({ status, stdout }))).toEqual(PODS.map(() => ({ status: 0, stdout: '' })));
  });

  test('zkCli.sh logs in with what connect gives to a workload', async () => {
    const list = 'zkCli.sh -waitforconnection -server "$ZOOKEEPER_SERVERS" ls /zookeeper 2>&1';
    expect(await askClient(database, 'zookeeper:3.9', list)).toMatch(/^\[config, quota\]$/m);
  });

  test('an application can protect its nodes with the steps in the documentation', async () => {
    const run = (commands: string) => database.ask(0, `printf '%s\\n' ${commands} | ${CLIENT} 2>&1 || true`);
    const [login, read] = ["'addauth digest shop:1234'", "'get /shop/orders'"];
    await run(`${login} "create /shop '' auth::cdrwa" 'create /shop/orders sold auth::cdrwa'`);
    expect(await run(`${login} ${read}`)).toMatch(/^sold$/m);
    expect(await run(read)).toContain('Insufficient permission');
    expect(await run("'create /shop/more'")).toContain('Insufficient permission');
  });
});

const serves = async (database: Fixture, pod: string): Promise<boolean> =>
  (await database.run(pod, 'printf srvr | nc -w 2 127.0.0.1 2181')).stdout.includes('Mode: ');

async function expectNode(database: Fixture, node: string): Promise<void> {
  await database.settled();
  for (const ordinal of [0, 1, 2])
    expect(await database.ask(ordinal, `${CLIENT} ls / 2>&1 | grep '^\\[[a-z]'`)).toBe(`[${node}, zookeeper]`);
}

test('after the loss of two of three volumes, the command in the log continues with the data of the third', () =>
  withDatabase(ZOOKEEPER, ROOMY, async (database) => {
    const { cluster } = database;
    await database.ask(2, `${CLIENT} create /kept`);
    await cluster.powerOff(...PODS);
    for (const claim of ['data-shop-0', 'datalog-shop-0', 'data-shop-1', 'datalog-shop-1']) cluster.loseClaim(claim);
    cluster.bringBack(...PODS);
    await database.settled();
    const [, vote] = await commandsOfRefusal(cluster, 'empty-voter', 'shop-0');
    // A server leaves these files if its leader goes away before it has the data.
    await database.ask(
      0,
      'mkdir -p "$ZOO_DATA_DIR/version-2" && cd "$ZOO_DATA_DIR/version-2" && printf %s -1 | tee currentEpoch acceptedEpoch',
    );
    await cluster.type(vote);
    await expectNode(database, 'kept');
  }));

test('a server that lost only its transaction log does not start, and the steps in its log replace it', () =>
  withDatabase(ZOOKEEPER, ROOMY, async (database) => {
    const { cluster } = database;
    await database.ask(2, `${CLIENT} create /kept`);
    await cluster.powerOff('shop-2');
    cluster.loseClaim('datalog-shop-2');
    cluster.bringBack('shop-2');
    await cluster.until(
      'it has started or refused',
      () => cluster.areReady('shop-2') || (cluster.pods.get('shop-2')?.restarts ?? 0) > 0,
    );
    expect(cluster.pod('shop-2').log('zookeeper')).toMatch(
      /Refused \(zookeeper-log-lost\).*data-shop-2.*datalog-shop-2/s,
    );
    await replaceVolumes(database, 'shop-2');
    await expectNode(database, 'kept');
  }));

test('a restarted server is not ready before it has joined the others', () =>
  withDatabase(ZOOKEEPER, ROOMY, async (database) => {
    const { cluster } = database;
    await cluster.until('shop-2 has joined', () => serves(database, 'shop-2'));
    await cluster.powerOff('shop-2');
    await cluster.until('the others have a leader', () => serves(database, 'shop-0'));
    // With a wrong port for elections, the server runs and cannot join.
    database.apply(JSON.parse(JSON.stringify(database.objects).replaceAll(':3888;', ':3999;')));
    cluster.bringBack('shop-2');
    await database.ask(2, 'printf ruok | nc -w 2 127.0.0.1 2181 | grep imok');
    // Long enough for several probes.
    await pause(15);
    expect([cluster.areReady('shop-2'), await serves(database, 'shop-0'), await serves(database, 'shop-1')]).toEqual([
      false,
      true,
      true,
    ]);
  }));

test('a renewed certificate is in use without a restart, for clients and between servers', () => {
  const [certificate, renewed] = withRenewal('DNS:*.shop-headless, DNS:shop-client');
  return withDatabase(ZOOKEEPER, { ...combine(ROOMY, ENCRYPTED), secrets: { certificate } }, async (database) => {
    await database.ask(2, `${CLIENT} create /kept`);
    await renew(database.cluster, renewed, PODS, [2281, 3888]);
    expect(PODS.map((pod) => database.cluster.pod(pod).restarts)).toEqual([0, 0, 0]);
    await database.cluster.delete('shop-1');
    await expectNode(database, 'kept');
  });
});

test.each([
  { version: '3.9', replicas: 3, tlsSecretName: 'certificate' },
  { version: '3.8', replicas: 1, tlsSecretName: undefined },
])(
  'a backup of $replicas with $version is restored from an object store with its ACLs and counters, and only to an empty ensemble',
  ({ version, ...rest }) => {
    const edit = combine(ROOMY, { options: { version }, props: { ...rest, backups: toStore() } });
    return withDatabase(ZOOKEEPER, { ...edit, heldJob: 'restore' }, async (database) => {
      const { cluster } = database;
      cluster.enforcesPolicies = true;
      const run = async (pod: string, ...commands: string[]): Promise<string> =>
        (await database.run(pod, `printf '%s\\n' ${commands.map(shellQuote).join(' ')} | ${CLIENT} 2>&1`, 120)).stdout;
      await run(
        'shop-0',
        'create /queue',
        'create -s /queue/job-',
        'delete /queue/job-0000000000',
        'addauth digest shop:1234',
        'create /shop sold auth::cdrwa',
      );
      new Store(cluster);
      const initialData = await storeBackup(cluster, database.objects);
      await run('shop-0', 'create /later');

      database.apply({ props: { initialData } });
      expect(await runTask(cluster, database.objects, 'restore')).toMatch(/^1: .*Refused \(restore-target-has-data\)/s);
      await database.settled();
      expect(await run('shop-0', 'ls /')).toContain('[later, queue, shop, zookeeper]');

      const copy = applyCopy(database, initialData, { props: rest });
      expect(await runTask(cluster, copy.objects, 'restore')).toMatch(/^0: .*Restored shop-/s);
      const last = `again-${rest.replicas - 1}`;
      expect(await run(last, 'ls /', 'get /shop')).toMatch(/\[queue, shop, zookeeper\].*Insufficient permission/s);
      expect(await run(last, 'addauth digest shop:1234', 'get /shop', 'create -s /queue/job-')).toMatch(
        /^sold$.*job-0000000001/ms,
      );

      await cluster.delete(last, 0);
      expect(await runTask(cluster, copy.objects, 'restore')).toMatch(pattern`^0: .*${RESTORED_ALREADY}`);
      expect(await run(last, 'ls /queue')).toContain('[job-0000000001]');
    });
  },
);

test('a server that ran standalone keeps its data', () => {
  const standalone = { props: { replicas: 1 }, options: { configuration: { standaloneEnabled: 'true' } } };
  return withDatabase(ZOOKEEPER, combine(ROOMY, standalone), async (database) => {
    await database.ask(0, `${CLIENT} create /kept`);
    await database.deploy({ options: { configuration: undefined } });
    expect(await database.ask(0, `${CLIENT} ls / 2>&1`)).toContain('[kept, zookeeper]');
    expect(await database.ask(0, 'printf srvr | nc -w 2 127.0.0.1 2181')).toContain('Mode: leader');
  });
});
