/** Runs copy-passwords.sh with BusyBox and curl, as in its image, against an API server on loopback. */
import { ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SecretsApi } from './secrets-api';
import { script } from '../../src/constructs/scripts/script';
import { pause } from '../nodes/processes';

/** Counts the seconds that the script sleeps, instead of waiting for them. */
const SLEEP = 'sleep() { echo "$1" >> slept; busybox usleep 10000; }\n';

let folder: string;
export let api: SecretsApi;
let child: ChildProcess;
export let log: string;

export const write = (file: string, text: string) => writeFileSync(join(folder, file), text);
const read = (file: string) => readFileSync(join(folder, file), 'utf8');
export const isReady = () => existsSync(join(folder, 'logins/ready'));
const secondsSlept = () =>
  read('slept')
    .split('\n')
    .reduce((sum, line) => sum + Number(line), 0);

export async function sleeps(seconds: number): Promise<void> {
  const end = secondsSlept() + seconds;
  await until(() => secondsSlept() >= end);
}

export async function until(condition: () => boolean): Promise<void> {
  for (let attempt = 0; !condition(); attempt++) {
    if (attempt > 3000) throw new Error(`not reached: ${condition}\n${log}`);
    await pause(0.02);
  }
}

export async function start(variables: { readonly [name: string]: string } = {}): Promise<void> {
  // The script runs outside of a container, so its folders are relative.
  const code = script('shared/copy-passwords.sh', { token_folder: 'token' }).replace(
    /(?<!\w)\/(logins|accounts|keys)\//g,
    '$1/',
  );
  const env = {
    PATH: `${folder}/bin:${process.env.PATH}`,
    KUBERNETES_SERVICE_HOST: '127.0.0.1',
    KUBERNETES_SERVICE_PORT: String(await api.listen()),
    SECRET: 'db-accounts',
    POOLER_SECRET: 'db-pooler-logins',
    LABELS: '{"cdk8s-stateful/passwords-of":"db"}',
    UNCHECKED: 'yes',
    ...variables,
  };
  child = spawn('busybox', ['sh', '-c', SLEEP + code], { cwd: folder, env, detached: true });
  child.stderr!.on('data', (chunk) => (log += chunk));
}

beforeEach(() => {
  log = '';
  folder = mkdtempSync(join(tmpdir(), 'passwords-'));
  for (const name of ['accounts', 'bin', 'keys', 'logins', 'token']) mkdirSync(join(folder, name));
  execFileSync('busybox', ['--install', '-s', join(folder, 'bin')]);
  const request =
    'req -x509 -newkey ed25519 -nodes -subj /CN=api -addext subjectAltName=IP:127.0.0.1 -keyout key -out token/ca.crt';
  execFileSync('openssl', request.split(' '), { cwd: folder, stdio: 'pipe' });
  write('token/token', 'token');
  write('token/namespace', 'shop');
  write('slept', '');
  api = new SecretsApi({ key: read('key'), cert: read('token/ca.crt') });
});

afterEach(async () => {
  process.kill(-child.pid!, 'SIGKILL');
  await once(child, 'exit');
  api.close();
  rmSync(folder, { recursive: true, maxRetries: 3 });
});
