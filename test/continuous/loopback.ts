/** A network namespace without a way out. It has rclone's S3 server, with a private CA, and the pods of a test. */
import { ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdirSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ProcessPod, Surroundings } from './process-pod';
import { Bucket } from '../../src';
import { authority } from '../engines/shared/authority';
import { installed } from '../engines/shared/servers';
import { Secrets } from '../nodes/cluster';
import { pause } from '../nodes/processes';

const TIMEOUT = Number(process.env.NODES_TIMEOUT ?? 300);

export const STORE = { name: 'backups', endpoint: 'https://store.test:9000', caConfigMapName: 'store-ca' };
export const BUCKET = Bucket.s3({ ...STORE, path: 'production', secretName: 'store' });

/** Secrets often end with the newline of their file. */
const SECRETS: Secrets = {
  'store': { AWS_ACCESS_KEY_ID: 'key\n', AWS_SECRET_ACCESS_KEY: 'secret\n' },
  'wrong-key': { AWS_ACCESS_KEY_ID: 'key', AWS_SECRET_ACCESS_KEY: 'wrong' },
  'passphrase': { passphrase: `it's "$(a) long one"\n` },
  'other-passphrase': { passphrase: 'another' },
};

export async function until(description: string, condition: () => boolean | Promise<boolean>): Promise<void> {
  for (const end = Date.now() + TIMEOUT * 1000; !(await condition()); await pause(0.2)) {
    if (Date.now() > end) throw new Error(`not within ${TIMEOUT} seconds: ${description}`);
  }
}

export class Loopback {
  public static async start(): Promise<Loopback> {
    const loopback = new Loopback();
    await once(loopback.holder.stdout!, 'data');
    await loopback.startStore();
    return loopback;
  }

  private readonly folder = mkdtempSync('/dev/shm/continuous-');
  private readonly holder = spawn('unshare', ['--net', 'sh', '-c', 'ip link set lo up && echo && exec cat']);
  private readonly certificate = authority('DNS:store.test,DNS:*.store.test');
  private readonly pods: ProcessPod[] = [];
  private readonly servers: ChildProcess[] = [];
  private store?: ChildProcess;
  private addresses = 1;
  private copy?: { readonly image: string; readonly done: Promise<void> };

  /** The folder that the store serves as the bucket. */
  public readonly bucket = join(this.folder, 'store', STORE.name);

  private constructor() {
    mkdirSync(this.bucket, { recursive: true });
    mkdirSync(join(this.folder, 'pgbackrest'));
    chmodSync(join(this.folder, 'pgbackrest'), 0o777);
    for (const [name, text] of Object.entries(this.certificate)) writeFileSync(join(this.folder, name), text);
  }

  /** The paths of the bucket's files that match, in order. */
  public files(pattern = /./): string[] {
    const paths = readdirSync(this.bucket, { recursive: true, encoding: 'utf8' }).map((each) =>
      join(this.bucket, each),
    );
    return paths.filter((path) => pattern.test(path) && statSync(path, { throwIfNoEntry: false })?.isFile()).sort();
  }

  public newAddress(): string {
    return `127.0.0.${++this.addresses}`;
  }

  /** Starts a pod in the image of its main container. The first pod with another image of pgBackRest copies that program, for all. */
  public async startPod(name: string, spec: any, own: Omit<Surroundings, 'network' | 'folder'>): Promise<ProcessPod> {
    const around = {
      ...own,
      network: this.network,
      folder: this.folder,
      hosts: `127.0.0.1 localhost store.test account.store.test\n${own.hosts}\n`,
      given: { ...SECRETS, 'store-ca': this.certificate, ...own.given },
    };
    const image = spec.initContainers?.find((each: any) => each.name === 'pgbackrest')?.image;
    if (image !== undefined && image !== this.copy?.image)
      this.copy = { image, done: this.copyPgbackrest(image, spec, around) };
    await this.copy?.done;
    const pod = await ProcessPod.start(name, spec, spec.containers[0].image, around);
    this.pods.push(pod);
    return pod;
  }

  public async startStore(): Promise<void> {
    // Tests change its files. For an ETag, it would read the whole file at each request.
    const options = ['--config=', '--addr=:9000', '--auth-key=key,secret', '--dir-cache-time=1ms', '--etag-hash='];
    const rclone = [join(installed('rclone'), 'programs/bin/rclone'), 'serve', 's3', ...options];
    const command = [`--net=${this.network}`, ...rclone, '--cert=tls.crt', '--key=tls.key', 'store'];
    this.store = spawn('nsenter', command, { cwd: this.folder, stdio: ['ignore', 'ignore', 'pipe'] });
    let log = '';
    this.store.stderr!.on('data', (text) => (log += text));
    await until('the store listens', () => log.includes('Starting s3 server'));
  }

  /** Starts a server with bash, beside the files of the certificate. Then repeats `setUp` until it succeeds. */
  public async serve(command: string, setUp: string): Promise<void> {
    const options = { cwd: this.folder, env: { PATH: process.env.PATH, HOME: this.folder }, stdio: 'ignore' } as const;
    const run = (script: string) => spawn('nsenter', [`--net=${this.network}`, 'bash', '-ec', script], options);
    this.servers.push(run(command));
    await until(setUp, async () => (await once(run(setUp), 'exit'))[0] === 0);
  }

  /** Connections are refused. */
  public async stopStore(): Promise<void> {
    const { store } = this;
    this.store = undefined;
    if (store?.kill('SIGKILL')) await once(store, 'exit');
  }

  /** Connections get no answer. */
  public freezeStore(): void {
    this.store!.kill('SIGSTOP');
  }

  public resumeStore(): void {
    this.store!.kill('SIGCONT');
  }

  public async end(): Promise<void> {
    for (const server of this.servers) server.kill('SIGKILL');
    await Promise.all([this.stopStore(), ...this.pods.map((pod) => pod.end())]);
    this.holder.stdin.end();
    rmSync(this.folder, { recursive: true });
  }

  private get network(): string {
    return `/proc/${this.holder.pid}/ns/net`;
  }

  private async copyPgbackrest(image: string, spec: any, around: Surroundings): Promise<void> {
    const pod = await ProcessPod.start('copy', spec, image, around);
    const { status, output } = await pod.run('pgbackrest');
    await pod.end();
    if (status !== 0) throw new Error(output);
  }
}
