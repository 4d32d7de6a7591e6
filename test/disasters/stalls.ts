/** Volumes that take no more writes, and return no error. */
import { Disaster, DisasterScene } from './disaster';
import { diagnosisOf, serverLog } from './limits';

/**
 * The others go on, the pod is not ready, and the cause is reported.
 *
 * @param repair what a person does before the volume answers again
 */
export function outlastStall(
  { database, recording, wait }: DisasterScene,
  name: string,
  repair?: () => Promise<void>,
): Promise<void> {
  const { cluster } = database;
  return cluster.pod(name).withStalledVolume(async () => {
    await cluster.until(`${name} is not ready`, () => !cluster.areReady(name));
    await wait(5, 5);
    await recording.moreWrites();
    const isAnnotated = database.target.descriptor.name === 'postgresql';
    // Only PostgreSQL can annotate its pod. The events of probes come each five minutes, once a start has caused many.
    const report = async () => (isAnnotated ? diagnosisOf(database) : serverLog(database, name));
    await cluster.until('the stall is reported', async () => {
      await wait(2, 2);
      return (await report()).includes('volume-stalled');
    });
    expect(JSON.parse(await diagnosisOf(database)).exitCode).not.toBe(0);
    await repair?.();
  });
}

export const STALLED_LEADER: Disaster = {
  name: 'the volume of the leader stalls',
  cause: async (scene) => outlastStall(scene, (await scene.database.roles())[0]),
};

export const STALLED_FOLLOWER: Disaster = {
  name: 'the volume of a follower stalls',
  cause: async (scene) => outlastStall(scene, (await scene.database.roles())[1]),
};
