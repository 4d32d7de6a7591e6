import { zookeeperImage } from './images';
import { Engine, StatefulDatabaseProps, ZookeeperOptions } from '../../../src';
import { pause } from '../../nodes/processes';
import { commandsOfRefusal } from '../../refusals/advice';
import { authority, withRenewal } from '../shared/authority';
import { renew } from '../shared/renewal';
import { runRestore, storeBackup, toStore } from '../shared/stored-backup';
import { synthesized } from '../shared/synthesized';
import { Subject, testCommonFailures, Trial, withNewTrial } from '../shared/trial';

const synthesize = (replicas: number, options: ZookeeperOptions = {}): any[] =>
  synthesized({ name: 'zk', engine: Engine.zookeeper(options), replicas });

/** Without a cache of addresses, because the name of a Service has the addresses of pods here, not a stable one. */
const client = (host: string): string =>
  `java -Dsun.net.inetaddr.ttl=0 -cp '/opt/zookeeper/*' org.apache.zookeeper.ZooKeeperMain -waitforconnection -server ${host}:2181`;

const SUBJECT: Subject = {
  server: 'ZooKeeper 3.9.3',
  set: 'zk',
  imageOf: zookeeperImage,
  synthesize,
  prepare: async (trial) => {
    await trial.ask(0, `${client('zk-client')} create /written`);
  },
  // Keep one client for many writes, because it takes seconds to start. A client whose session has expired does not
  // reconnect, so start a new one then.
  writer: `echo 0 > /tmp/number
while : > /tmp/over; do
  while [ ! -s /tmp/over ] && sleep 0.2; do
    number=$(($(cat /tmp/number) + 1))
    echo "$number" > /tmp/number
    echo "create /written/$number"
  done | ${client('zk-client')} 2>&1 | sed -un 's,^Created /written/,,p; /^Not connected/w /tmp/over'
done`,
  read: async (trial, ordinal) =>
    /^\[(.*)\]$/m
      .exec(await trial.ask(ordinal, `${client(`zk-${ordinal}.zk-headless`)} ls /written 2>&1`))![1]
      .split(', '),
  leader: async (trial) => {
    const modes = await Promise.all(
      [0, 1, 2].map((ordinal) => trial.ask(ordinal, 'printf srvr | nc -w 2 127.0.0.1 2181')),
    );
    return `zk-${modes.findIndex((mode) => mode.includes('Mode: leader'))}`;
  },
};

const PODS = ['zk-0', 'zk-1', 'zk-2'];

let trial: Trial;
beforeAll(() => {
  trial = new Trial(SUBJECT);
});
afterAll(() => trial.end());

testCommonFailures(() => trial);

test('the liveness probe of a sound server never fails, also on a busy node', async () => {
  const [{ livenessProbe }] = synthesize(3).find(({ kind }) => kind === 'StatefulSet').spec.template.spec.containers;
  const often = 'for _ in {1..500}; do "$@" || echo failed; done';
  const runs = await Promise.all(
    PODS.map((pod) =>
      trial.cluster.exec(pod, 'zookeeper', ['bash', '-c', often, '-', ...livenessProbe.exec.command], 600),
    ),
  );
  expect(runs.map(({ status, stdout }) => ({ status, stdout }))).toEqual(PODS.map(() => ({ status: 0, stdout: '' })));
});

test('no acknowledged writes are lost if all servers, and the volumes of one, are lost at once', async () => {
  await trial.survives('a loss of all and of the volumes of one', async () => {
    await Promise.all(
      [0, 1, 2].map(async (ordinal) => {
        await trial.cluster.delete(`zk-${ordinal}`, 0);
        if (ordinal === 1) for (const claim of ['data-zk-1', 'datalog-zk-1']) trial.cluster.loseClaim(claim);
      }),
    );
    await trial.cluster.settled('zk');
  });
});

test('an application can protect its nodes with the steps in the documentation', async () => {
  const run = (commands: string) => trial.ask(0, `printf '%s\\n' ${commands} | ${client('zk-client')} 2>&1 || true`);
  const [login, read] = ["'addauth digest shop:1234'", "'get /shop/orders'"];
  await run(`${login} "create /shop '' auth::cdrwa" 'create /shop/orders sold auth::cdrwa'`);
  expect(await run(`${login} ${read}`)).toMatch(/^sold$/m);
  expect(await run(read)).toContain('Insufficient permission');
  expect(await run("'create /shop/more'")).toContain('Insufficient permission');
});

const serves = async ({ cluster }: Trial, pod: string): Promise<boolean> =>
  (await cluster.exec(pod, 'zookeeper', ['sh', '-c', 'printf srvr | nc -w 2 127.0.0.1 2181'])).stdout.includes(
    'Mode: ',
  );

async function expectNode(other: Trial, node: string): Promise<void> {
  await other.cluster.settled('zk');
  for (const ordinal of [0, 1, 2])
    expect(await other.ask(ordinal, `${client('127.0.0.1')} ls / 2>&1 | grep '^\\[[a-z]'`)).toBe(
      `[${node}, zookeeper]`,
    );
}

function loseVolumes({ cluster }: Trial, pod: string): void {
  for (const claim of ['data', 'datalog']) cluster.loseClaim(`${claim}-${pod}`);
}

test('a server that lost its volumes does not help to elect one that was behind', () =>
  withNewTrial(SUBJECT, synthesize(3), async (other) => {
    const { cluster } = other;
    await cluster.until('zk-1 has joined', () => serves(other, 'zk-1'));
    await cluster.powerOff('zk-1');
    await other.ask(0, `${client('127.0.0.1')} create /kept`);
    await cluster.powerOff('zk-0', 'zk-2');
    loseVolumes(other, 'zk-0');
    cluster.bringBack('zk-0', 'zk-1');
    await cluster.until('both run', () => cluster.areReady('zk-0', 'zk-1'));
    await cluster.until(
      'zk-0 waits or serves',
      async () => cluster.pod('zk-0').log('zookeeper').includes('Refused (empty-voter)') || serves(other, 'zk-0'),
    );
    expect(await serves(other, 'zk-1')).toBe(false);
    cluster.bringBack('zk-2');
    await expectNode(other, 'kept');
  }));

test('after the loss of two of three volumes, the command in the log continues with the data of the third', () =>
  withNewTrial(SUBJECT, synthesize(3), async (other) => {
    const { cluster } = other;
    await other.ask(2, `${client('127.0.0.1')} create /kept`);
    await cluster.powerOff('zk-0', 'zk-1', 'zk-2');
    for (const pod of ['zk-0', 'zk-1']) loseVolumes(other, pod);
    cluster.bringBack('zk-0', 'zk-1', 'zk-2');
    await cluster.settled('zk');
    const [, vote] = await commandsOfRefusal(cluster, 'empty-voter', 'zk-0');
    // A server leaves these files if its leader goes away before it has the data.
    await other.ask(
      0,
      'mkdir -p "$ZOO_DATA_DIR/version-2" && cd "$ZOO_DATA_DIR/version-2" && printf %s -1 | tee currentEpoch acceptedEpoch',
    );
    await cluster.type(vote);
    await expectNode(other, 'kept');
  }));

test('a server that lost only its transaction log does not start, and the steps in its log replace it', () =>
  withNewTrial(SUBJECT, synthesize(3), async (other) => {
    const { cluster } = other;
    await other.ask(2, `${client('127.0.0.1')} create /kept`);
    await cluster.powerOff('zk-2');
    cluster.loseClaim('datalog-zk-2');
    cluster.bringBack('zk-2');
    await cluster.until(
      'it has started or refused',
      () => cluster.areReady('zk-2') || (cluster.pods.get('zk-2')?.restarts ?? 0) > 0,
    );
    expect(cluster.pod('zk-2').log('zookeeper')).toContain('delete the claims data-zk-2 and datalog-zk-2');
    await cluster.powerOff('zk-2');
    loseVolumes(other, 'zk-2');
    cluster.bringBack('zk-2');
    await expectNode(other, 'kept');
  }));

test('a restarted server is not ready before it has joined the others', () =>
  withNewTrial(SUBJECT, synthesize(3), async (other) => {
    const { cluster } = other;
    await cluster.until('zk-2 has joined', () => serves(other, 'zk-2'));
    await cluster.powerOff('zk-2');
    await cluster.until('the others have a leader', () => serves(other, 'zk-0'));
    // With a wrong port for elections, the server runs and cannot join.
    other.apply(JSON.parse(JSON.stringify(synthesize(3)).replaceAll(':3888;', ':3999;')));
    cluster.bringBack('zk-2');
    await other.ask(2, 'printf ruok | nc -w 2 127.0.0.1 2181 | grep imok');
    // Long enough for several probes.
    await pause(15);
    expect([cluster.areReady('zk-2'), await serves(other, 'zk-0'), await serves(other, 'zk-1')]).toEqual([
      false,
      true,
      true,
    ]);
  }));

test('a renewed certificate is in use without a restart, for clients and between servers', () => {
  const [certificate, renewed] = withRenewal('DNS:*.zk-headless, DNS:zk-client');
  const objects = synthesized({ name: 'zk', engine: Engine.zookeeper(), replicas: 3, tlsSecretName: 'certificate' });
  return withNewTrial({ ...SUBJECT, secrets: { certificate } }, objects, async (other) => {
    await other.ask(2, `${client('127.0.0.1')} create /kept`);
    await renew(other.cluster, renewed, PODS, [2281, 3888]);
    expect(PODS.map((pod) => other.cluster.pod(pod).restarts)).toEqual([0, 0, 0]);
    await other.cluster.delete('zk-1');
    await expectNode(other, 'kept');
  });
});

test.each([
  { version: '3.9', replicas: 3, tlsSecretName: 'certificate' },
  { version: '3.8', replicas: 1, tlsSecretName: undefined },
])(
  'a backup of $replicas with $version is restored from an object store with its ACLs and counters, and only to an empty ensemble',
  ({ version, ...rest }) => {
    const objects = (name: string, props: Partial<StatefulDatabaseProps>): any[] =>
      synthesized({ name, engine: Engine.zookeeper({ version }), clients: [], ...rest, ...props });
    const subject = { ...SUBJECT, secrets: { certificate: authority('DNS:*.zk-headless, DNS:*.again-headless') } };
    return withNewTrial(subject, objects('zk', { backup: toStore() }), async (other) => {
      const { cluster } = other;
      cluster.enforcesPolicies = true;
      const run = async (pod: string, ...commands: string[]): Promise<string> =>
        (
          await cluster.exec(
            pod,
            'zookeeper',
            ['sh', '-c', `printf '%s\\n' "$@" | ${client('127.0.0.1')} 2>&1`, 'sh', ...commands],
            120,
          )
        ).stdout;
      await run(
        'zk-0',
        'create /queue',
        'create -s /queue/job-',
        'delete /queue/job-0000000000',
        'addauth digest shop:1234',
        'create /shop sold auth::cdrwa',
      );
      const restore = await storeBackup(cluster, 'zk');
      await run('zk-0', 'create /later');

      cluster.apply(objects('zk', { restore }));
      expect(await runRestore(cluster, objects('zk', { restore }))).toMatch(/^1: .*zk has data/s);
      await cluster.settled('zk');
      expect(await run('zk-0', 'ls /')).toContain('[later, queue, shop, zookeeper]');

      const again = objects('again', { restore });
      cluster.apply(again);
      expect(await runRestore(cluster, again)).toMatch(/^0: .*Restored zk-/s);
      const last = `again-${rest.replicas - 1}`;
      expect(await run(last, 'ls /', 'get /shop')).toMatch(/\[queue, shop, zookeeper\].*Insufficient permission/s);
      expect(await run(last, 'addauth digest shop:1234', 'get /shop', 'create -s /queue/job-')).toMatch(
        /^sold$.*job-0000000001/ms,
      );

      await cluster.delete(last, 0);
      expect(await runRestore(cluster, again)).toMatch(/^0: .*is restored already/s);
      expect(await run(last, 'ls /queue')).toContain('[job-0000000001]');
    });
  },
);

test('a server that ran standalone keeps its data', () => {
  return withNewTrial(SUBJECT, synthesize(1, { configuration: { standaloneEnabled: 'true' } }), async (other) => {
    await other.ask(0, `${client('127.0.0.1')} create /kept`);
    await other.deploy(1);
    expect(await other.ask(0, `${client('127.0.0.1')} ls / 2>&1`)).toContain('[kept, zookeeper]');
    expect(await other.ask(0, 'printf srvr | nc -w 2 127.0.0.1 2181')).toContain('Mode: leader');
  });
});
