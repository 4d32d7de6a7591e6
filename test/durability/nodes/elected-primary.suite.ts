/** The runs that the search finds for sets whose servers elect a primary, if a guard is missing. */
import { mysql, postgresql, valkey } from './clients';
import { Servers } from './servers';
import { FAILOVER } from '../../engines/postgresql/failover';
import { ask, endedAfter } from '../../engines/shared/drill';

const ALL = [0, 1, 2];

/** Stops db-0 before the others take one more write, scales to it alone, writes there, and scales up again. */
async function goOnAlone(servers: Servers, writeLast: () => Promise<void>): Promise<void> {
  await servers.deploy(3);
  await servers.write('first', ALL);
  servers.cluster.absent.add('db-0');
  await servers.cluster.delete('db-0');
  await writeLast();
  await servers.stop(1, 2);
  servers.apply(1);
  servers.start(...ALL);
  await servers.write('alone', [0]);
  await servers.write('still-alone', [0]);
  servers.apply(3);
}

test.concurrent.each([
  { name: 'Galera', client: mysql('mariadb', false) },
  { name: 'Group replication', client: mysql('mysql', false) },
])('$name: servers with writes that a single one lacked do not join it', ({ client }) =>
  endedAfter(new Servers(client), async (servers) => {
    await goOnAlone(servers, () => servers.write('last', [1, 2]));
    await servers.cluster.until(
      'db-1 joins or refuses',
      () => servers.cluster.areReady('db-1') || servers.lastRefusal(1)?.id === 'other-history',
    );
    expect(servers.cluster.areReady('db-1')).toBe(false);
    await Promise.all([servers.giveUp(1), servers.giveUp(2)]);
    await servers.expectWord('alone', ALL);
  }),
);

test.concurrent('Sentinel: servers with writes that a single one lacked set them aside, and follow it', () => {
  const client = valkey(true);
  return endedAfter(new Servers(client), async (servers) => {
    await goOnAlone(servers, async () => {
      await servers.cluster.until('the new primary takes a write', async () => {
        const results = await Promise.all([1, 2].map((ordinal) => servers.run(ordinal, client.write!('last'))));
        return results.some(({ status }) => status === 0);
      });
      await servers.expectWord('last', [1, 2]);
    });
    await servers.cluster.settled('db');
    await servers.expectWord('alone', ALL);
    expect(await servers.run(1, 'grep -rl last /data/set-aside')).toMatchObject({ status: 0 });
    // The Sentinels still elect a primary with their new epoch.
    await ask(servers.cluster, 'db-0', 'grep -x 3 /scripts/replicas');
    await servers.stop(0);
    await ask(servers.cluster, 'db-1', "grep '^sentinel monitor db db-[12]' /data/sentinel.conf");
  });
});

test.concurrent('Patroni: without its ConfigMaps, a standby that was behind waits for the others', () =>
  endedAfter(new Servers(postgresql(FAILOVER)), async (servers) => {
    await servers.deploy(3);
    await servers.write('first', ALL);
    await servers.stop(2);
    await servers.write('last', [0, 1]);
    await servers.stop(0, 1);
    await servers.cluster.type('kubectl delete configmap -l cdk8s-stateful/cluster=db');
    servers.start(2);
    await servers.staysClosed(2, 'members-silent');
    servers.start(0, 1);
    await servers.cluster.settled('db');
    await servers.expectWord('last', ALL);
  }));

test.concurrent('Sentinel: after a stop of all, neither an emptied server nor the last primary follows the one before', () =>
  endedAfter(new Servers(valkey(true)), async (servers) => {
    const { cluster } = servers;
    await servers.deploy(3);
    await servers.write('first', ALL);
    await ask(cluster, 'db-1', '[ "$(grep -c known- /data/sentinel.conf)" = 4 ]', 2);
    await servers.stop(0);
    const line = await ask(cluster, 'db-1', "grep -o '^sentinel monitor db db-[12]' /data/sentinel.conf", 2);
    const primary = Number(line.at(-1));
    await ask(cluster, `db-${primary}`, `grep '${line}' /data/sentinel.conf`, 2);
    await servers.write('last', [primary, 3 - primary]);
    await servers.stop(1, 2);
    cluster.loseClaim(`data-db-${3 - primary}`);
    servers.start(0, 3 - primary);
    await servers.refusal(0, 'no-successor');
    await ask(cluster, 'db-0', 'timeout 2 valkey-cli -h db-0.db-headless -p 26379 ping', 2);
    servers.start(primary);
    await ask(cluster, `db-${primary}`, 'valkey-cli ping', 2);
    expect((await servers.run(primary, 'cat /data/primary')).stdout).toBe(`db-${primary}.db-headless\n`);
    servers.start(...ALL);
    await servers.expectWord('last', ALL);
  }));

test.concurrent('Sentinel: an emptied server joins no primary while the third is silent, but by the override', () =>
  endedAfter(new Servers(valkey(true)), async (servers) => {
    await servers.deploy(3);
    await servers.write('first', ALL);
    // For db-0 and db-1, this is the same as an election that db-0 has missed.
    await servers.stop(1, 2);
    servers.cluster.loseClaim('data-db-1');
    servers.start(1);
    const commands = await servers.staysClosed(1, 'sentinels-silent');
    await servers.cluster.type(commands.at(-1)!);
    await servers.write('without', [0, 1]);
  }));

test.concurrent('Sentinel: a server that still takes itself for a primary can be elected', () =>
  endedAfter(new Servers(valkey(true)), async (servers) => {
    const { cluster } = servers;
    await servers.deploy(3);
    await servers.write('first', ALL);
    await ask(cluster, 'db-1', '[ "$(grep -c known- /data/sentinel.conf)" = 4 ]', 2);
    const cli = 'REDISCLI_AUTH=secret valkey-cli -e';
    await ask(cluster, 'db-2', `${cli} config set replica-priority 0`);
    await ask(cluster, 'db-1', `${cli} replicaof no one`);
    await servers.stop(0);
    await servers.write('last', [1, 2]);
  }));
