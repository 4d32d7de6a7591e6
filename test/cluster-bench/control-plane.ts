import { ChildProcess } from 'node:child_process';
import { generateKeyPairSync, randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, openSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { Api } from './api';
import type { Gates } from '../../src/kubernetes/gates';
import { pause, spawnTied } from '../nodes/processes';

const USER = 'admin';

/** Seconds until the API server has to answer. */
const TIMEOUT = 120;

/** A real etcd, API server, controller manager and scheduler. They listen on 127.0.0.1 only, and write to one folder. */
export class ControlPlane {
  /**
   * @param programs the folder with the programs of Kubernetes and etcd
   * @param folder an empty folder, for data, certificates and logs
   */
  public static async start(programs: string, folder: string, gates: Gates = {}): Promise<ControlPlane> {
    const controlPlane = new ControlPlane(programs, folder);
    try {
      await controlPlane.start(gates);
      return controlPlane;
    } catch (error) {
      await controlPlane.end();
      throw error;
    }
  }

  public readonly kubeconfig: string;
  /** Defined after the start. */
  public api!: Api;
  private readonly processes = new Map<string, ChildProcess>();

  private constructor(private readonly programs: string, private readonly folder: string) {
    this.kubeconfig = join(folder, 'kubeconfig');
    mkdirSync(join(folder, 'logs'));
  }

  /** Nothing is worth keeping, so the processes are killed. */
  public async end(): Promise<void> {
    this.api?.end();
    await Promise.all([...this.processes.values()].map((process) => new Promise((resolve) => {
      if (process.exitCode !== null || process.signalCode !== null) resolve(undefined);
      else process.on('exit', resolve).kill('SIGKILL');
    })));
  }

  private async start(gates: Gates): Promise<void> {
    const { folder } = this;
    const features = Object.entries(gates).map(([name, isOn]) => `--feature-gates=${name}=${isOn}`);
    const [store, peers, port, controllers, scheduler] = await freePorts(5);
    const [storeUrl, peersUrl] = [store, peers].map((each) => `http://127.0.0.1:${each}`);
    this.run('etcd', [
      `--data-dir=${folder}/etcd`, '--unsafe-no-fsync', '--log-level=warn', `--listen-client-urls=${storeUrl}`, `--advertise-client-urls=${storeUrl}`,
      `--listen-peer-urls=${peersUrl}`, `--initial-advertise-peer-urls=${peersUrl}`, `--initial-cluster=default=${peersUrl}`,
    ]);
    const token = randomBytes(16).toString('hex');
    writeFileSync(join(folder, 'tokens.csv'), `${token},${USER},${USER},"system:masters"\n`, { mode: 0o600 });
    // The key that signs the tokens of service accounts.
    const key = join(folder, 'accounts.key');
    writeFileSync(key, generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ type: 'pkcs1', format: 'pem' }), { mode: 0o600 });
    this.run('kube-apiserver', [
      `--etcd-servers=${storeUrl}`, '--bind-address=127.0.0.1', '--advertise-address=127.0.0.1', `--secure-port=${port}`, `--cert-dir=${folder}`,
      '--endpoint-reconciler-type=none', `--token-auth-file=${folder}/tokens.csv`, '--authorization-mode=RBAC',
      '--service-cluster-ip-range=10.0.0.0/20', '--service-account-issuer=https://kubernetes.default.svc',
      `--service-account-key-file=${key}`, `--service-account-signing-key-file=${key}`, '--allow-privileged=true', ...features,
      // Watches stay open for at least this many seconds.
      '--min-request-timeout=86400',
    ]);
    // The API server makes its own certificate.
    const certificateFile = join(folder, 'apiserver.crt');
    await this.until('kube-apiserver', () => existsSync(certificateFile));
    this.api = new Api({ port, token, certificate: readFileSync(certificateFile, 'utf8') });
    await this.until('kube-apiserver', () => this.answers('/api/v1/namespaces/default'));
    // The controller manager ends unless the API server is healthy within 10 seconds.
    await this.until('kube-apiserver', () => this.answers('/healthz'));
    writeFileSync(this.kubeconfig, kubeconfigText(port, certificateFile, token), { mode: 0o600 });
    const common = [`--kubeconfig=${this.kubeconfig}`, '--leader-elect=false', '--bind-address=127.0.0.1', `--cert-dir=${folder}`, ...features];
    this.run('kube-controller-manager', [
      ...common, `--secure-port=${controllers}`, `--service-account-private-key-file=${key}`, `--root-ca-file=${certificateFile}`,
      '--kube-api-qps=200', '--kube-api-burst=400', '--pvclaimbinder-sync-period=2s',
    ]);
    this.run('kube-scheduler', [...common, `--secure-port=${scheduler}`]);
    await this.until('kube-controller-manager', () => this.answers('/api/v1/namespaces/default/serviceaccounts/default'));
  }

  private async answers(path: string): Promise<boolean> {
    return this.api.get(path).then(() => true, () => false);
  }

  private run(program: string, args: readonly string[]): void {
    const log = openSync(join(this.folder, 'logs', program), 'w');
    this.processes.set(program, spawnTied([join(this.programs, program), ...args], { stdio: ['ignore', log, log] }));
  }

  private async until(program: string, isReady: () => boolean | Promise<boolean>): Promise<void> {
    for (const end = Date.now() + TIMEOUT * 1000; !await isReady(); await pause(0.1)) {
      const ended = [...this.processes].find(([, { exitCode }]) => exitCode !== null);
      if (ended !== undefined || Date.now() > end) throw new Error(`${ended?.[0] ?? program} does not run:\n${this.logs()}`);
    }
  }

  private log(program: string): string {
    return readFileSync(join(this.folder, 'logs', program), 'utf8');
  }

  /** The last lines of each program. */
  public logs(): string {
    return readdirSync(join(this.folder, 'logs')).map((program) => [`${program}:`, ...this.log(program).trim().split('\n').slice(-5)].join('\n')).join('\n');
  }
}

/** Another process could take a port before it is used; the program then ends, and says so. */
export async function freePorts(count: number): Promise<number[]> {
  const servers = await Promise.all(Array.from({ length: count }, () => new Promise<ReturnType<typeof createServer>>((resolve, reject) => {
    const server = createServer().on('error', reject).listen(0, '127.0.0.1', () => resolve(server));
  })));
  const ports = servers.map((server) => (server.address() as AddressInfo).port);
  await Promise.all(servers.map((server) => new Promise((resolve) => server.close(resolve))));
  return ports;
}

const kubeconfigText = (port: number, certificate: string, token: string): string => JSON.stringify({
  'apiVersion': 'v1',
  'kind': 'Config',
  'clusters': [{ name: 'test', cluster: { 'server': `https://127.0.0.1:${port}`, 'certificate-authority': certificate } }],
  'users': [{ name: USER, user: { token } }],
  'contexts': [{ name: 'test', context: { cluster: 'test', user: USER } }],
  'current-context': 'test',
});
