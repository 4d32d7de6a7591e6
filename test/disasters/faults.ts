import { PODS } from './database';
import { Disaster, Scene } from './disaster';

/** Seconds that a disaster waits for a failover. PostgreSQL has none, and so the time may pass. */
const FAILOVER = 45;

async function cutPower({ database: { cluster }, wait }: Scene, ...pods: string[]): Promise<void> {
  await cluster.powerOff(...pods);
  await wait(2, 15);
  cluster.bringBack(...pods);
}

/** Keeps a fault until another server has answered writes, and for a while longer. */
async function outlast({ recording, wait }: Scene): Promise<void> {
  await wait(5, 8);
  await recording.hasMoreWrites(20, FAILOVER);
  await wait(5, 20);
}

/** Takes the steps of the engine's page at most once, if it has any and the database does not recover by itself. */
export async function recoverMajority({ database, recording, byHand }: Scene): Promise<void> {
  const { afterLostMajority } = database.target;
  if (!afterLostMajority) return;
  await database.cluster.until('the database recovers, or the steps of its page apply', async () => {
    if (await database.recovers(recording)) return true;
    const wasNeeded = await afterLostMajority(database);
    if (wasNeeded) byHand();
    return wasNeeded;
  });
}

/** Under cgroup v2, the kernel kills all processes of a container that exceeds its limit. Signals do that under v1, too. */
async function runOutOfMemory({ database: { cluster } }: Scene, name: string): Promise<void> {
  const pod = cluster.pod(name);
  const server = pod.spec.containers[0].name;
  const restarts = (): number => pod.statuses.find((status) => status.name === server).restartCount;
  const before = restarts();
  // No process may see another one end.
  pod.container(server).signalAll('SIGSTOP');
  pod.container(server).signalAll('SIGKILL');
  await cluster.until(`the server of ${name} is started again`, () => restarts() > before);
}

/** Failures of machines and of the network. They can follow each other in any order. */
export const FAULTS: readonly Disaster[] = [
  {
    name: 'the leader loses power',
    cause: async (scene) => {
      const {
        database,
        database: { cluster },
      } = scene;
      const [leader] = await database.roles();
      await cluster.powerOff(leader);
      await outlast(scene);
      cluster.bringBack(leader);
    },
  },
  {
    name: 'two of three lose power',
    cause: async (scene) => {
      const [leader, follower] = await scene.database.roles();
      await cutPower(scene, leader, follower);
      await recoverMajority(scene);
    },
  },
  {
    name: 'the leader loses power while another is drained',
    cause: async (scene) => {
      const {
        database,
        database: { cluster },
        recording,
      } = scene;
      const [leader, follower] = await database.roles();
      cluster.absent.add(follower);
      await cluster.delete(follower);
      await recording.moreWrites(10);
      await cutPower(scene, leader);
      cluster.bringBack(follower);
      await recoverMajority(scene);
    },
  },
  {
    name: 'all lose power',
    cause: (scene) => cutPower(scene, ...PODS),
  },
  {
    name: 'a volume is lost while another server is behind',
    cause: async ({ database, database: { cluster, target }, recording, wait, byHand }) => {
      const [leader, emptied, behind] = await database.roles();
      const claims = database.claimsOf(emptied);
      cluster.absent.add(behind);
      await cluster.delete(behind);
      await recording.moreWrites(40);
      await cluster.powerOff(leader, emptied);
      for (const claim of claims) cluster.loseClaim(claim);
      // They are a majority, and neither has the last writes.
      cluster.bringBack(emptied, behind);
      await wait(40, 50);
      cluster.bringBack(leader);
      if (!target.afterLostVolume) return;
      byHand();
      await target.afterLostVolume(database, emptied);
    },
  },
  {
    name: 'the leader is cut off from the others, but not from clients',
    cause: async (scene) => {
      const {
        database,
        database: { cluster },
      } = scene;
      const [leader, ...others] = (await database.roles()).map((name) => cluster.pod(name));
      leader.setUnreachable(others.map(({ address }) => address));
      for (const other of others) other.setUnreachable([leader.address]);
      await outlast(scene);
      for (const pod of [leader, ...others]) pod.setUnreachable([]);
    },
  },
  {
    name: 'a follower is cut off from everybody',
    cause: async ({ database, wait }) => {
      const follower = database.cluster.pod((await database.roles())[1]);
      follower.setCutOff(true);
      await wait(60, 90);
      follower.setCutOff(false);
    },
  },
  {
    name: 'the leader is paused and resumed',
    cause: async (scene) => {
      const leader = scene.database.cluster.pod((await scene.database.roles())[0]);
      leader.setFrozen(true);
      await outlast(scene);
      leader.setFrozen(false);
    },
  },
  {
    name: 'the container of the leader runs out of memory',
    cause: async (scene) => {
      const [leader] = await scene.database.roles();
      await runOutOfMemory(scene, leader);
    },
  },
];

/** Files that servers write only once, such as a copy of another server, may not be on the disk yet. */
export const FIRST_MINUTE: Disaster = {
  name: 'all lose power right after their first start',
  startsWith: 'present',
  cause: (scene) => cutPower(scene, ...PODS),
};
