/** Steps of `busy.suite.ts` that several engines share. */
import { Size } from 'cdk8s';
import { Disaster } from './disaster';
import { diagnosisOfText } from '../diagnose/live';
import { backUp } from '../engines/shared/steps';
import { backedUp } from '../engines/shared/synthesized';
import { combine, Edit } from '../fixture/example';
import { Fixture } from '../fixture/fixture';
import { liveObjects } from '../refusals/advice';

/** Logs follow the storage, so a few hundred MiB overrun them. */
export const small = (edit: Edit = {}): Edit => combine({ props: { storage: Size.gibibytes(1), ...backedUp() } }, edit);

export const serverLog = ({ cluster, target }: Fixture, pod: string): string =>
  cluster.pods.get(pod)?.log(target.descriptor.name) ?? '';

export async function withoutRestarts(database: Fixture, action: () => Promise<unknown>): Promise<void> {
  const { runs } = database;
  await action();
  await database.settled();
  expect(database.runs).toEqual(runs);
}

/** The sizes are those of `Client.import`. The backup has all of the data to read, while the import goes on. */
export const importsDuringBackup = (written: number, kept: number): Disaster => ({
  name: 'no server runs out of memory during an import and a backup',
  cause: ({ database }) =>
    withoutRestarts(database, async () => {
      await database.client.import(kept, kept);
      await Promise.all([database.client.import(written, kept), backUp(database)]);
    }),
});

/** @param copies the line in the replica's log which shows that it could not catch up */
export const fallsBehind = (mebibytes: number, copies: RegExp, purgePeriod = 10): Disaster => ({
  name: 'a replica misses more than the log holds, and returns by itself',
  cause: async ({ database, database: { cluster }, wait }) => {
    const replica = (await database.roles()).at(-1)!;
    const others = () => database.runs.filter((_, ordinal) => database.pods[ordinal] !== replica);
    const before = others();
    await cluster.powerOff(replica);
    await database.client.import(mebibytes);
    await wait(purgePeriod, purgePeriod);
    cluster.bringBack(replica);
    await cluster.until('it copies another server', () => copies.test(serverLog(database, replica)));
    await wait(5, 5);
    await database.settled();
    expect(others()).toEqual(before);
  },
});

/**
 * @param hold a shell command that keeps a connection of the application open
 * @param refused the error when none is left
 */
export const backsUpWithoutConnections = (count: number, hold: string, refused: string): Disaster => ({
  name: 'a backup succeeds while the application has all connections that it can get',
  cause: ({ database, database: { cluster } }) =>
    withoutRestarts(database, async () => {
      const session = `(until ${hold}; do sleep 5; done) >> /tmp/sessions 2>&1 < /dev/null`;
      await database.asApplication(`for _ in $(seq ${count}); do ${session} & sleep 0.05; done`);
      await cluster.untilSucceeds('none is left', () => database.asApplication(`grep -q '${refused}' /tmp/sessions`));
      await backUp(database);
      expect(cluster.areReady(...database.pods)).toBe(true);
      database.client.restart();
    }),
});

export const diagnosisOf = async ({ cluster }: Fixture): Promise<string> =>
  JSON.stringify(diagnosisOfText(await liveObjects(cluster)));

export const REPORTS_FULL_VOLUME: Disaster = {
  name: 'a server with a full volume is not ready, and diagnose says why',
  cause: async ({ database, database: { cluster } }) => {
    const [primary] = await database.roles();
    const grow = cluster.fillClaim(`data-${primary}`, 0.002);
    await cluster.until('it is not ready', () => !cluster.areReady(primary));
    expect(await diagnosisOf(database)).toContain('volume-full');
    grow();
  },
};
