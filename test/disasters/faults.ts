/** Failures of machines and of the network. They can follow each other in any order. */
import { Disaster, DisasterScene } from './disaster';
import { Fixture } from '../fixture/fixture';
import { recovers, Scene } from '../fixture/judge';
import { withLongReaders, withSlowLinks, withSlowReplay } from '../fixture/slow';
import { PODS } from '../fixture/target';
import { claimsOf } from '../nodes/claims';
import { Pod } from '../nodes/pod';

async function podsByRole(database: Fixture): Promise<Pod[]> {
  const names = await database.roles();
  return names.map((name) => database.cluster.pod(name));
}

async function cutPower({ database: { cluster }, wait }: DisasterScene, ...pods: string[]): Promise<void> {
  await cluster.powerOff(...pods);
  await wait(2, 15);
  cluster.bringBack(...pods);
}

/** Keeps a fault until writes are answered in spite of it, and for a while longer. */
async function outlast({ recording, wait }: DisasterScene): Promise<void> {
  await wait(5, 8);
  await recording.moreWrites();
  await wait(5, 20);
}

/** Takes the steps of the engine's page at most once, if it has any and the database does not recover by itself. */
export async function recoverMajority({ database, recording, byHand }: Scene): Promise<void> {
  const { afterLostMajority } = database.target;
  if (!afterLostMajority) return;
  await database.cluster.until('the database recovers, or the steps of its page apply', async () => {
    if (await recovers(database, recording)) return true;
    const wasNeeded = await afterLostMajority(database);
    if (wasNeeded) byHand();
    return wasNeeded;
  });
}

export const SLOW_LINKS: Disaster = {
  name: 'the leader loses power while the others lag behind slow links',
  cause: async ({ database, database: { cluster }, recording, wait }) => {
    const [leader, ...others] = await podsByRole(database);
    await withSlowLinks(others, async () => {
      await wait(10, 10);
      await cluster.powerOff(leader.name);
    });
    await recording.moreWrites();
    cluster.bringBack(leader.name);
  },
};

export const SLOW_REPLAY: Disaster = {
  name: 'the pod of the leader is deleted while the others replay slowly',
  cause: async ({ database, wait }) => {
    const [leader, ...others] = await podsByRole(database);
    await withSlowReplay(others, async () => {
      await wait(10, 10);
      await database.cluster.delete(leader.name);
    });
  },
};

export const LONG_READERS: Disaster = {
  name: 'each server has a long reader',
  cause: ({ database, database: { cluster, client, runs }, recording, wait }) =>
    withLongReaders(cluster, client, PODS, async () => {
      await wait(15, 15);
      await recording.moreWrites();
      expect({ isReady: cluster.areReady(...PODS), runs: database.runs }).toEqual({ isReady: true, runs });
    }),
};

export const LOST_VOLUME: Disaster = {
  name: 'a volume is lost while another server is behind',
  cause: async ({ database, database: { cluster, target }, recording, wait, byHand }) => {
    const [leader, emptied, behind] = await database.roles();
    const claims = claimsOf(cluster.pod(emptied).spec);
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
};

/** The faults of each `engine.suite.ts`. */
export const COMMON: readonly Disaster[] = [
  LONG_READERS,
  SLOW_LINKS,
  SLOW_REPLAY,
  {
    name: 'the container of the leader runs out of memory',
    cause: async ({ database }) => database.kill((await database.roles())[0]),
  },
  { name: 'all lose power', cause: (scene) => cutPower(scene, ...PODS) },
  LOST_VOLUME,
];

/** The faults of each `disasters.suite.ts`. */
export const FURTHER: readonly Disaster[] = [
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
      const { cluster } = scene.database;
      const [leader, follower] = await scene.database.roles();
      cluster.absent.add(follower);
      await cluster.delete(follower);
      await scene.recording.moreWrites();
      await cutPower(scene, leader);
      cluster.bringBack(follower);
      await recoverMajority(scene);
    },
  },
  {
    name: 'the leader is cut off from the others, but not from clients',
    cause: async (scene) => {
      const [leader, ...others] = await podsByRole(scene.database);
      leader.setUnreachable(others.map(({ address }) => address));
      for (const other of others) other.setUnreachable([leader.address]);
      await outlast(scene);
      for (const pod of [leader, ...others]) pod.setUnreachable([]);
    },
  },
  {
    name: 'a follower is cut off from everybody',
    cause: async ({ database, wait }) => {
      const [, follower] = await podsByRole(database);
      follower.setCutOff(true);
      await wait(60, 90);
      follower.setCutOff(false);
    },
  },
  {
    name: 'the leader is paused and resumed',
    cause: async (scene) => {
      const [leader] = await podsByRole(scene.database);
      leader.setFrozen(true);
      await outlast(scene);
      leader.setFrozen(false);
    },
  },
];

/** Files that servers write only once, such as a copy of another server, may not be on the disk yet. */
export const FIRST_MINUTE: Disaster = {
  name: 'all lose power right after their first start',
  startsWith: 'the example',
  cause: (scene) => cutPower(scene, ...PODS),
};
