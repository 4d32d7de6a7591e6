import { once } from 'node:events';
import { clientProgram } from './client-program';
import { Database } from './database';
import { Disaster } from './disaster';
import { spawnTied } from '../nodes/processes';

/** Returns the arguments of processes, and the lines in the logs of pods, in which a password stood during an action. */
async function leaksDuring({ secrets, cluster }: Database, action: () => Promise<void>): Promise<string[]> {
  const passwords = Object.values(secrets).flatMap((secret) => Object.values(secret));
  const watcher = spawnTied([clientProgram(), 'watch'], {
    env: { ...process.env, PASSWORDS: passwords.join(' ') },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const closed = once(watcher, 'close');
  let processes = '';
  watcher.stdout!.setEncoding('utf8').on('data', (text: string) => {
    processes += text;
  });
  try {
    await action();
  } finally {
    watcher.kill('SIGTERM');
  }
  expect(await closed).toEqual([0, null]);
  const logs = [...cluster.pods.values()].flatMap((pod) => pod.containerNames.map((name) => pod.log(name)));
  return [...new Set([processes, ...logs].flatMap((text) => text.split('\n')))].filter((line) =>
    passwords.some((password) => line.includes(password)),
  );
}

const leaksAtStart = new WeakMap<Database, string[]>();

/** Starts a database, and keeps its leaks for PASSWORDS. */
export async function startWatched(database: Database): Promise<void> {
  leaksAtStart.set(database, await leaksDuring(database, () => database.start()));
}

export const PASSWORDS: Disaster = {
  name: 'passwords in process lists and logs',
  cause: async ({ database }) =>
    expect([...leaksAtStart.get(database)!, ...(await leaksDuring(database, () => database.restart()))]).toEqual([]),
};
