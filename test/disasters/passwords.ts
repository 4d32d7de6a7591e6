import { once } from 'node:events';
import { clientProgram } from './client-program';
import { Database, secretsOf } from './database';
import { spawnTied } from '../kubelet/sandbox';

/** Returns the arguments of processes, and the lines in the logs of pods, in which a password stood during an action. */
export async function leaksDuring({ target, cluster }: Database, action: () => Promise<void>): Promise<string[]> {
  const passwords = Object.values(secretsOf(target, 'default')).flatMap(secret => Object.values(secret));
  const watcher = spawnTied([clientProgram(), 'watch'], { env: { ...process.env, PASSWORDS: passwords.join(' ') }, stdio: ['ignore', 'pipe', 'inherit'] });
  const closed = once(watcher, 'close');
  let processes = '';
  watcher.stdout!.setEncoding('utf8').on('data', (text: string) => { processes += text; });
  try {
    await action();
  } finally {
    watcher.kill('SIGTERM');
  }
  expect(await closed).toEqual([0, null]);
  const logs = [...cluster.pods.values()].flatMap(pod => pod.containerNames.map(name => pod.log(name)));
  return [...new Set([processes, ...logs].flatMap(text => text.split('\n')))].filter(line => passwords.some(password => line.includes(password)));
}
