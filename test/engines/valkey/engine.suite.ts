import { STALLED_FOLLOWER, STALLED_LEADER } from '../../disasters/stalls';
import {
  awaitDirectReplicas,
  makeFirstAReplica,
  scaleDownWithoutHandover,
  stopReplicasInTurn,
  valkeyCommand,
  valkeyShell,
  viewOf,
} from './sentinel';
import { VALKEY } from './target';
import { Disaster } from '../../disasters/disaster';
import { testEngine } from '../../disasters/suite';
import { Fixture } from '../../fixture/fixture';
import { hostOf } from '../../fixture/target';
import { pause } from '../../nodes/processes';
import { commandsOfRefusal } from '../../refusals/advice';

const EMPTY_PRIMARY: Disaster = {
  name: 'the primary returns empty, and the restarted replica that is behind waits for the other one',
  cause: async ({ database, database: { cluster }, recording, wait }) => {
    const [primary, behind, ahead] = await stopReplicasInTurn(database, () => recording.moreWrites());
    await cluster.powerOff(primary);
    cluster.loseClaim(`data-${primary}`);
    cluster.bringBack(primary, behind);
    await cluster.until(
      'it has saved its files',
      () => !!cluster.pods.get(behind)?.log('valkey').includes('set-aside'),
    );
    // Much longer than it takes to set the priority.
    await wait(5, 5);
    expect(await database.ask(behind, valkeyCommand('config get replica-priority'))).toBe('replica-priority\n0');
    cluster.bringBack(ahead);
    await database.settled();
    expect((await database.roles())[0]).toBe(ahead);
  },
};

const LEFT_ALONE: Disaster = {
  name: 'a replica that a scale-down leaves alone says so, and serves when the others are back',
  cause: async ({ database }) => {
    await makeFirstAReplica(database);
    await scaleDownWithoutHandover(database);
    await database.deploy();
    await database.ask(0, 'test ! -s /dev/termination-log');
  },
};

/** Lets the Sentinels of these pods call an unused address, as after a restart of all pods. Returns the correction. */
async function misdirectSentinels(database: Fixture, primary: string, pods: readonly string[]): Promise<() => void> {
  const { cluster } = database;
  const unused = cluster.pod(primary).address.replace(/\d+$/, '254');
  const corrections = pods.map((pod) => cluster.pod(pod).misdirect(hostOf(primary), unused));
  // The Sentinels resolve the name again, while the replicas keep their connections.
  await database.ask(primary, valkeyCommand('client kill type normal'));
  return () => corrections.forEach((correct) => correct());
}

/** Waits until the Sentinel of a pod has had no answer for this long. It fails if that names another primary before. */
async function outlastSilence(database: Fixture, pod: string, primary: string, seconds: number): Promise<void> {
  await database.cluster.until(`it has had no answer for ${seconds} seconds`, async () => {
    await pause(2);
    expect(await viewOf(database, pod, 'ip')).toBe(hostOf(primary));
    return Number(await viewOf(database, pod, 'last-ok-ping-reply')) > seconds * 1000;
  });
}

/** The Sentinels also wait this long before they correct a replica that follows another server than the primary. */
async function setFailoverTimeout(database: Fixture, seconds: number): Promise<void> {
  const command = `${valkeyShell(`sentinel set failover-timeout ${seconds * 1000}`)} | grep -x OK`;
  for (const pod of database.pods) await database.ask(pod, command);
}

/** A replica that has missed a failover follows the former primary, until a Sentinel corrects it. */
const CHAINED_REPLICA: Disaster = {
  name: 'a replica that follows the other one does not count a primary with a stale address as down',
  workers: { pause: 10 },
  cause: async ({ database }) => {
    const [primary, direct, chained] = await awaitDirectReplicas(database);
    const follow = (pod: string) => database.ask(chained, valkeyCommand(`replicaof ${hostOf(pod)} 6379`));
    await setFailoverTimeout(database, 3600);
    await follow(direct);
    await database.ask(chained, valkeyShell('is_serving'));
    const correct = await misdirectSentinels(database, primary, [chained]);
    await outlastSilence(database, chained, primary, 8);
    expect(await viewOf(database, chained, 'flags')).not.toContain('s_down');
    correct();
    await follow(primary);
    await setFailoverTimeout(database, 30);
  },
};

/** Most of the clients write through the proxy. */
const STALE_ADDRESS: Disaster = {
  name: 'the Sentinels call a stale address of the primary, and replace it only when it fails',
  workers: { pause: 10 },
  cause: async ({ database, database: { cluster, pods }, recording }) => {
    const [primary, ...replicas] = await awaitDirectReplicas(database);
    const correct = await misdirectSentinels(database, primary, replicas);
    for (const pod of replicas) await outlastSilence(database, pod, primary, 35);
    await recording.moreWrites();
    await cluster.powerOff(primary);
    await recording.moreWrites();
    correct();
    cluster.bringBack(primary);
    for (const pod of pods) {
      await cluster.until(
        'its timeout is the usual one',
        async () => (await viewOf(database, pod, 'down-after-milliseconds')) === '30000',
      );
    }
  },
};

/** The replicas return to a primary whose Sentinels could be replacing it, for all that it knows. */
const UNCONFIRMED: Disaster = {
  name: 'a primary that gets its replicas back refuses writes until it is confirmed',
  cause: async ({ database, database: { cluster }, recording }) => {
    const [primary, ...replicas] = await awaitDirectReplicas(database);
    const write = valkeyCommand('set fenced 1');
    const signalSentinels = (signal: NodeJS.Signals) =>
      replicas.forEach((pod) => cluster.pod(pod).container('sentinel').signalAll(signal));
    signalSentinels('SIGSTOP');
    cluster.pod(primary).setUnreachable(replicas.map((pod) => cluster.pod(pod).address));
    await database.ask(primary, `${write} | grep NOREPLICAS`);
    await pause(5);
    cluster.pod(primary).setUnreachable([]);
    await database.ask(primary, `${valkeyCommand('info replication')} | grep -x min_slaves_good_slaves:2`);
    expect(await database.ask(primary, write)).toContain('NOREPLICAS');

    const [confirm] = await commandsOfRefusal(cluster, 'primary-unconfirmed', primary);
    await cluster.until('the primary is not ready', () => !cluster.areReady(primary));
    await cluster.type(confirm);
    await database.ask(primary, `${write} | grep -x OK`);
    signalSentinels('SIGCONT');
    await recording.moreWrites();
  },
};

testEngine(VALKEY, [
  STALLED_LEADER,
  STALLED_FOLLOWER,
  EMPTY_PRIMARY,
  LEFT_ALONE,
  CHAINED_REPLICA,
  STALE_ADDRESS,
  UNCONFIRMED,
]);
