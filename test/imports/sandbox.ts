/** Real servers and the containers of Jobs as processes on loopback, without Kubernetes. It needs root. */
import { ChildProcess, spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { CACHE } from '../engines/shared/servers';

type Variables = { readonly [name: string]: string };
export type Entries = { readonly [object: string]: { readonly [key: string]: string | Buffer } };

export interface JobInput {
  /** The Secrets and ConfigMaps that exist. */
  readonly entries?: Entries;
  /** They replace those of each container, such as the address of the servers. */
  readonly variables?: Variables;
  /** The containers to run. By default, all. */
  readonly only?: readonly string[];
}

/** The new /tmp would hide the installed programs of a clone in /tmp, so it gets their folder too. */
const ENTER = `root=$1 own=$2 cache=$3; shift 3
  case $root,$cache in /,/tmp/*) mkdir -p "$own\${cache#/tmp}"; mount --bind -o ro "$cache" "$own\${cache#/tmp}" ;; esac
  mount --rbind "$own" "$root/tmp"
  mount --rbind /dev "$root/dev"; mount -t proc proc "$root/proc"
  exec /usr/sbin/chroot --userspec=65534:65534 "$root" /usr/bin/env -C /tmp "$@"`;

/** An address of its own lets each server have its usual port. */
export const loopbackAddress = (): string => `127.${randomInt(1, 255)}.${randomInt(1, 255)}.${randomInt(1, 255)}`;

/** The group has the first process of a PID namespace, with which all others end. */
const kill = ({ pid }: ChildProcess): boolean => process.kill(-pid!, 'SIGKILL');

/** Runs programs as `nobody`, with a /tmp of their own. */
export class Sandbox {
  public readonly folder = mkdtempSync(join(tmpdir(), 'sandbox-'));
  private readonly running = new Set<ChildProcess>();
  private pods = 0;

  /**
   * @param programs the directories that come first on the PATH
   * @param root the file system
   */
  constructor(
    private readonly programs: readonly string[],
    private readonly root = '/',
    private readonly variables: Variables = {},
  ) {
    chmodSync(this.folder, 0o777);
  }

  /** Returns the output of a bash script, or throws it. */
  public async run(script: string): Promise<string> {
    const { status, output } = await this.exec(['bash', '-euo', 'pipefail', '-c', script]);
    if (status !== 0) throw new Error(`${script}\n${output}`);
    return output.trim();
  }

  /** Starts a server, and waits until the second script succeeds. */
  public async start(server: string, isReady: string): Promise<void> {
    let ended: string | undefined;
    void this.exec(['bash', '-ec', server]).then(({ output }) => (ended = output));
    while ((await this.exec(['bash', '-ec', `sleep 0.3; ${isReady}`])).status !== 0) {
      if (ended !== undefined) throw new Error(`${server}\n${ended}`);
    }
  }

  /** @param path below /tmp */
  public write(path: string, content: string | Buffer): void {
    this.makeFolder(dirname(path));
    writeFileSync(join(this.folder, path), content);
  }

  /** Returns the exit status of the first container that fails, or 0, and all output. A claim is /tmp/NAME. */
  public async runJob(objects: readonly any[], role: string, input: JobInput = {}): Promise<string> {
    const { spec } = objects.find(
      ({ kind, metadata }) => kind.endsWith('Job') && metadata.labels['app.kubernetes.io/name'] === role,
    );
    const { initContainers = [], containers, volumes } = (spec.jobTemplate?.spec ?? spec).template.spec;
    const pod = `pod-${++this.pods}`;
    const folders = new Map<string, string>(volumes.map((each: any) => [each.name, this.fill(pod, each, input)]));
    let log = '';
    for (const { name, command, env, volumeMounts } of [...initContainers, ...containers]) {
      if (input.only && !input.only.includes(name)) continue;
      const locate = (value: string): string => {
        const mount = volumeMounts.find(({ mountPath }: any) => `${value}/`.startsWith(`${mountPath}/`));
        return mount ? `/tmp/${folders.get(mount.name)}${value.slice(mount.mountPath.length)}` : value;
      };
      const own = env.map(({ name: key, value = 'secret' }: any) => [key, locate(value).replaceAll('$$', '$')]);
      const { status, output } = await this.exec(command, { ...Object.fromEntries(own), ...input.variables });
      log += output;
      if (status !== 0) return `${status}: ${log}`;
    }
    return `0: ${log}`;
  }

  /** Kills the process that was started last, and all of its children, as the loss of a node does. */
  public killLatest(): void {
    kill([...this.running].at(-1)!);
  }

  public async end(): Promise<void> {
    const ends = [...this.running].map((child) => new Promise((resolve) => child.on('close', resolve)));
    for (const child of this.running) kill(child);
    await Promise.all(ends);
    rmSync(this.folder, { recursive: true, maxRetries: 5 });
  }

  private fill(pod: string, volume: any, { entries = {} }: JobInput): string {
    const folder = volume.persistentVolumeClaim?.claimName ?? `${pod}/${volume.name}`;
    this.makeFolder(folder);
    const source = volume.secret ?? volume.configMap;
    if (source === undefined) return folder;
    const content = entries[source.secretName ?? source.name];
    if (content === undefined && !source.optional) throw new Error(`the pod would wait for ${volume.name}`);
    for (const [key, text] of Object.entries(content ?? {})) this.write(`${folder}/${key}`, text);
    return folder;
  }

  private makeFolder(path: string): void {
    mkdirSync(join(this.folder, path), { recursive: true });
    chmodSync(join(this.folder, path), 0o777);
  }

  private exec(command: readonly string[], given: Variables = {}): Promise<{ status: number | null; output: string }> {
    const PATH = [...this.programs, '/usr/sbin', '/usr/bin'].join(':');
    const variables = Object.entries({ PATH, HOME: '/tmp', ...this.variables, ...given }).map((each) => each.join('='));
    const isolation = ['--mount', '--ipc', '--pid', '--fork'];
    const args = [
      ...isolation,
      'sh',
      '-ec',
      ENTER,
      'sh',
      this.root,
      this.folder,
      CACHE,
      '-i',
      ...variables,
      ...command,
    ];
    const child = spawn('unshare', args, { detached: true, stdio: ['ignore', 'pipe', 'pipe'] });
    this.running.add(child);
    let output = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += text));
    return new Promise((resolve) =>
      child.on('close', (status) => {
        this.running.delete(child);
        resolve({ status, output });
      }),
    );
  }
}
