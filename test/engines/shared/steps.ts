/** Steps that the suites of several engines take with a `Fixture`. */
import { endedAfter } from './drill';
import { fromFile } from './synthesized';
import { Credentials, InitialData } from '../../../src';
import { combine, Edit } from '../../fixture/example';
import { Fixture, FixtureProps, Target } from '../../fixture/fixture';
import { judge } from '../../fixture/judge';
import { claimsOf } from '../../nodes/claims';
import { Result } from '../../nodes/processes';

/** The servers take their passwords from the Secret `credentials`, which a test can fill. */
export const OWN_CREDENTIALS = { credentials: Credentials.fromSecretName('credentials') };

export const outputOf = ({ stdout, stderr }: Result): string => (stdout + stderr).trim();

export const shellQuote = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;

/** Starts a database for one check. */
export function withDatabase(
  target: Target,
  props: FixtureProps,
  check: (database: Fixture) => Promise<void>,
): Promise<void> {
  return endedAfter(new Fixture(target, props), async (database) => {
    await database.start();
    await check(database);
  });
}

/** Repeats a shell command in a client's pod with this image until it succeeds, and returns its output. */
export const askClient = ({ cluster, client }: Fixture, image: string, command: string): Promise<string> =>
  cluster.untilSucceeds(`${command} succeeds`, () => client.exec(image, ['sh', '-c', command], 300));

/** Like `survives`, but no client writes during the event, because it gives up a server with its latest writes. */
export async function keepsEarlierWrites(database: Fixture, cause: () => Promise<unknown>): Promise<void> {
  await database.stop(await database.record());
  await cause();
  expect(await judge(database, await database.record())).toMatchObject({ lost: [], foreign: [] });
}

/** Kills servers at the same moment, and lets them return with empty volumes. */
export async function replaceVolumes({ cluster }: Fixture, ...pods: string[]): Promise<void> {
  const claims = pods.flatMap((pod) => claimsOf(cluster.pod(pod).spec));
  await cluster.powerOff(...pods);
  for (const claim of claims) cluster.loseClaim(claim);
  cluster.bringBack(...pods);
}

/** Runs the backup, and returns the name of its file. */
export async function backUp({ cluster, name }: Fixture): Promise<string> {
  const result = await cluster.run(`${name}-backup`);
  expect(result).toMatchObject({ status: 0, stdout: expect.stringContaining(`Wrote ${name}-`) });
  return /^Wrote (.*)\.$/m.exec(result.stdout)![1];
}

/**
 * Applies the program of a database again in its namespace, by default as `again` with one server. Only `cluster.run`
 * starts the Job of the restore, and the logins may wait for that.
 *
 * @param from a string is the name of a dump in the PVC
 */
export function applyCopy({ target, props, cluster }: Fixture, from: InitialData | string, edit: Edit = {}): Fixture {
  const initialData = typeof from === 'string' ? fromFile(from) : from;
  const program = combine(props, { props: { name: 'again', replicas: 1, backups: undefined, initialData } }, edit);
  const copy = new Fixture(target, { ...program, cluster, heldJob: 'restore' });
  copy.apply();
  return copy;
}
