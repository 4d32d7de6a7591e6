import { ask, execute } from './sql';
import { Fixture } from '../../fixture/fixture';
import { pause } from '../../nodes/processes';

/** Waits until each of these servers gives this answer in the database `shop`. */
export async function untilAnswer(
  { cluster }: Fixture,
  pods: string | readonly string[],
  sql: string,
  expected: string,
): Promise<void> {
  for (const pod of [pods].flat()) {
    await cluster.until(`${pod} answers ${expected} to ${sql}`, async () => {
      await pause(0.5);
      return (await execute(cluster, pod, sql, 'shop')).stdout.trim() === expected;
    });
  }
}

/** Waits until a fixed primary accepts connections, and this many standbys stream from it. */
export function untilStreaming(database: Fixture, standbys = database.pods.length - 1): Promise<void> {
  const sql =
    "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' AND application_name <> 'pg_basebackup'";
  return untilAnswer(database, database.pods[0], sql, String(standbys));
}

/** Waits until a primary of three servers has given its standbys up, so that its commits wait. */
export const untilNoStandby = (database: Fixture, primary: string): Promise<void> =>
  untilAnswer(database, primary, 'SHOW synchronous_standby_names', 'no_standby_is_synchronous');

export async function untilRelease(database: Fixture, major: string): Promise<void> {
  await untilAnswer(database, database.pods, "SELECT current_setting('server_version_num')::int / 10000", major);
  await database.settled();
}

/** Ends the current WAL segment, and waits until it is archived. */
export async function archiveWal(database: Fixture, primary: string): Promise<void> {
  const segment = await ask(database.cluster, primary, 'SELECT pg_walfile_name(pg_switch_wal())');
  await untilAnswer(database, primary, `SELECT last_archived_wal >= '${segment}' FROM pg_stat_archiver`, 't');
}

/** Waits until a pod whose name has this prefix logs a match, and returns that. */
export async function untilLogged(
  { cluster }: Fixture,
  prefix: string,
  container: string,
  pattern: RegExp,
): Promise<string> {
  const logs = () => cluster.podsNamed(prefix).map((pod) => pod.log(container));
  const find = () => pattern.exec(logs().join('\n'))?.[0];
  await cluster.until(`${prefix} logs ${pattern}`, () => find() !== undefined);
  return find()!;
}
