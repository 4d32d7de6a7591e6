import { ChildProcess, ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { Image } from './image';
import { spawnTied } from './sandbox';

export interface Result { readonly status: number | null; readonly stdout: string; readonly stderr: string }

export interface Mount { readonly path: string; readonly folder: string; readonly readOnly: boolean }

/** A container as defined by its manifest and its image together. */
export interface ContainerProps {
  readonly image: Image;
  readonly command: readonly string[];
  readonly environment: { readonly [name: string]: string };
  readonly mounts: readonly Mount[];
  readonly user: number;
  readonly group: number;
  readonly groups: readonly number[];
  readonly noNewPrivileges: boolean;
  /** The capabilities that are added after all are dropped. Undefined if none are dropped. */
  readonly capabilities?: readonly string[];
  readonly readOnlyRoot: boolean;
  readonly workingDirectory: string;
  /** An empty folder on this machine, for the root file system. */
  readonly folder: string;
  /** The pod's /etc/hosts, which names the other pods. */
  readonly hosts: string;
  /** Process whose network, host name and shared memory the container joins. */
  readonly pod: number;
}

/** One run of a container: its process 1, with its own root file system and process namespace. */
export class Container {
  public readonly ended: Promise<Result>;
  public result?: Result;
  /** Everything that it has written to stdout and stderr. */
  public log = '';
  private readonly process: ChildProcess;
  private first?: number;

  constructor(private readonly props: ContainerProps) {
    mkdirSync(props.folder, { recursive: true });
    this.process = spawnTied(['nsenter', '-t', String(props.pod), '-n', '-u', '-i', 'unshare', '--mount', '--pid', '--fork', '--kill-child=KILL', 'sh', '-ec', rootOf(props)],
      { stdio: ['ignore', 'pipe', 'pipe'] });
    this.ended = outcome(this.process, text => { this.log += text; }).then(result => this.result = result);
  }

  /** The process id of the container's process 1 on this machine. */
  private get pid(): number | undefined {
    if (this.first === undefined) {
      try {
        const [child] = readFileSync(`/proc/${this.process.pid}/task/${this.process.pid}/children`, 'utf8').split(' ');
        if (child !== '') this.first = Number(child);
      } catch {
        // The process has ended.
      }
    }
    return this.first;
  }

  public signal(signal: NodeJS.Signals): void {
    if (this.result) return;
    const { pid } = this;
    try {
      if (pid !== undefined) process.kill(pid, signal);
    } catch {
      // The process has just ended.
    }
    // This also works before process 1 exists.
    if (signal === 'SIGKILL') this.process.kill(signal);
  }

  /**
   * Sends a signal to process 1 and all of its descendants. With SIGSTOP, the container freezes.
   *
   * @param program only to the processes with this name
   */
  public signalAll(signal: NodeJS.Signals, program?: string): void {
    const send = (pid: number): void => {
      try {
        if (program === undefined || readFileSync(`/proc/${pid}/comm`, 'utf8').trim() === program) process.kill(pid, signal);
        const children = readdirSync(`/proc/${pid}/task`).flatMap(task => readFileSync(`/proc/${pid}/task/${task}/children`, 'utf8').match(/\d+/g) ?? []);
        for (const child of children) send(Number(child));
      } catch {
        // The process has just ended.
      }
    };
    if (!this.result && this.pid !== undefined) send(this.pid);
  }

  /** Starts a command in the container, with pipes for its three streams. Undefined if the container is not running. */
  public enter(command: readonly string[]): ChildProcessWithoutNullStreams | undefined {
    if (this.result || this.pid === undefined) return undefined;
    return spawn('nsenter', ['-t', String(this.pid), '-m', '-p', '-n', '-u', '-i', '-r', '-w', ...asUser(this.props, command)]);
  }

  /** Runs a command in the container, like `kubectl exec` or a probe. */
  public async exec(command: readonly string[], timeout = 60): Promise<Result> {
    const child = this.enter(command);
    if (child === undefined) return { status: null, stdout: '', stderr: 'the container is not running' };
    child.stdin.destroy();
    let timeoutMessage = '';
    const timer = setTimeout(() => {
      timeoutMessage = `killed, because it did not end within ${timeout} seconds`;
      child.kill('SIGKILL');
      // Its child processes may live on and keep the streams open, so close them.
      for (const stream of [child.stdout, child.stderr]) stream.destroy();
    }, timeout * 1000);
    const result = await outcome(child, () => undefined);
    clearTimeout(timer);
    return { ...result, stderr: result.stderr + timeoutMessage };
  }
}

function outcome(child: ChildProcess, onText: (text: string) => void): Promise<Result> {
  const texts = { stdout: '', stderr: '' };
  for (const stream of ['stdout', 'stderr'] as const) {
    child[stream]!.setEncoding('utf8').on('data', (text: string) => {
      texts[stream] += text;
      onText(text);
    });
  }
  return new Promise(resolve => child.on('close', (code, signal) => resolve({ status: code ?? (signal ? 128 : null), ...texts })));
}

/**
 * Prefixes a command so that root switches to the container's user, without the privileges that the security context
 * removes.
 */
function asUser(props: ContainerProps, command: readonly string[]): string[] {
  const environment = { PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin', HOME: '/', ...props.image.environment, ...props.environment };
  return ['env', '-i', ...Object.entries(environment).map(([name, value]) => `${name}=${value}`),
    // The kernel clears the parent-death signal when the user changes, so set it again.
    '/usr/bin/setpriv', '--pdeathsig=KILL', `--reuid=${props.user}`, `--regid=${props.group}`, props.groups.length ? `--groups=${props.groups.join()}` : '--clear-groups',
    '--inh-caps=-all', ...props.capabilities ? [`--bounding-set=${['-all', ...props.capabilities.map((name) => `+${name.toLowerCase()}`)].join()}`] : [], ...props.noNewPrivileges ? ['--no-new-privs'] : [], ...command];
}

/** A shell script that builds the root file system and then becomes process 1 of the container. */
function rootOf(props: ContainerProps): string {
  const { image } = props;
  // Every Linux distribution has `nobody`.
  const users = Object.entries({ nobody: 65534, ...image.users });
  const bind = ({ path, folder, readOnly }: Mount) => [
    // With a subPath, the source may be a file.
    `if [ -d ${quote(folder)} ]; then mkdir -p .${path}; else mkdir -p .${dirname(path)}; touch .${path}; fi`, `mount --bind ${quote(folder)} .${path}`, ...readOnly ? [`mount -o remount,bind,ro .${path}`] : [],
  ];
  return [
    `mount -t tmpfs -o mode=755 tmpfs ${quote(props.folder)}`,
    `cd ${quote(props.folder)}`,
    'mkdir usr etc proc sys dev dev/shm run var root home; mkdir -m 1777 tmp; ln -s ../run var/run; ln -s ../tmp var/tmp',
    `system=${quote(image.system ?? '')}`,
    // Changes under /usr are lost when the container ends.
    'mkdir -p .usr/new .usr/work; mount -t overlay -o "lowerdir=$system/usr,upperdir=.usr/new,workdir=.usr/work" overlay usr',
    'for each in bin sbin lib lib32 lib64; do if [ -L "$system/$each" ]; then cp -P "$system/$each" .; fi; done',
    'for each in ld.so.cache ld.so.conf ld.so.conf.d alternatives localtime ssl; do cp -r "$system/etc/$each" etc/ 2> /dev/null || true; done',
    `printf %s ${quote(['root:x:0:0::/root:/bin/sh', ...users.map(([name, id]) => `${name}:x:${id}:${id}::/:/bin/sh`), ''].join('\n'))} > etc/passwd`,
    `printf %s ${quote(['root:x:0:', ...users.map(([name, id]) => `${name}:x:${id}:`), ''].join('\n'))} > etc/group`,
    "printf 'passwd: files\\ngroup: files\\nhosts: files\\n' > etc/nsswitch.conf",
    // Return all addresses of a Service name, as DNS does, instead of the first one only.
    "echo 'multi on' > etc/host.conf",
    `touch etc/hosts; mount --bind ${quote(props.hosts)} etc/hosts`,
    'for each in null zero full random urandom; do touch dev/$each; mount --bind /dev/$each dev/$each; done',
    'ln -s /proc/self/fd dev/fd; ln -s /proc/self/fd/1 dev/stdout; ln -s /proc/self/fd/2 dev/stderr',
    // Container runtimes use this size.
    'mount -t tmpfs -o mode=1777,size=64m tmpfs dev/shm',
    'mount -t proc proc proc; mount -t sysfs -o ro sysfs sys',
    ...Object.entries(image.folders ?? {}).flatMap(([path, folder]) => bind({ path, folder, readOnly: true })),
    ...image.build ? [`chroot . /bin/sh -ec ${quote(image.build)}`] : [],
    // Mount parent folders first: a volume may be mounted inside another one.
    ...[...props.mounts].sort((a, b) => a.path.length - b.path.length).flatMap(bind),
    ...props.readOnlyRoot ? ['mount -o remount,bind,ro usr; mount -o remount,bind,ro .'] : [],
    `exec chroot . /usr/bin/env -C ${quote(props.workingDirectory)} ${asUser(props, props.command).map(quote).join(' ')}`,
  ].join('\n');
}

function quote(text: string): string {
  return `'${text.replaceAll("'", "'\\''")}'`;
}
