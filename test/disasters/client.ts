import { dirname } from 'node:path';
import { clientProgram } from './client-program';
import { answersEachKind, Call, writesThroughService } from './history';
import { Cluster } from '../nodes/cluster';
import { Image } from '../nodes/image';
import { Pod } from '../nodes/pod';
import { pause, Result } from '../nodes/processes';

/** See `Config` in client/main.go. */
export interface ClientConfig {
  readonly engine: string;
  readonly set: string;
  readonly host: string;
  readonly port: number;
  readonly user?: string;
  readonly password?: string;
  readonly database?: string;
  readonly certificate?: { readonly [file: string]: string };
  readonly serverName?: string;
  readonly history?: number;
  readonly hosts?: readonly string[];
  readonly seed?: number;
  readonly pause?: number;
  readonly padding?: number;
  readonly unlocked?: boolean;
}

type Command = 'prepare' | 'elements' | 'leader' | 'take' | 'served';

/** The name of the client's image and container. */
export const CLIENT = 'client';
/** The NetworkPolicy admits pods with these labels. */
export const CLIENT_LABELS = { app: 'application' };

export const clientImage = (): Image => ({ users: {}, folders: { '/opt/client': dirname(clientProgram()) } });

function startPod(cluster: Cluster, name: string, labels: object, container: object, more: object = {}): Pod {
  // With a request, it gets processor time beside busy servers.
  const containers = [{ name: CLIENT, image: CLIENT, resources: { requests: { cpu: '500m' } }, ...container }];
  cluster.apply([{ kind: 'Pod', metadata: { name, labels }, spec: { restartPolicy: 'Never', containers, ...more } }]);
  return cluster.pod(name);
}

/** A pod in which the client runs single commands. */
export class Client {
  constructor(
    private readonly cluster: Cluster,
    private readonly config: ClientConfig,
    public readonly name = CLIENT,
    labels: object = CLIENT_LABELS,
  ) {
    startPod(cluster, name, labels, { command: ['sleep', 'infinity'] });
  }

  public run(command: Command, change: Partial<ClientConfig> = {}): Promise<Result> {
    return this.cluster.exec(this.name, CLIENT, [
      'env',
      `CLIENT=${JSON.stringify({ ...this.config, ...change })}`,
      '/opt/client/client',
      command,
    ]);
  }

  /** Repeats a command until it succeeds, and returns what it prints. */
  public async ask<T>(command: Command, change: Partial<ClientConfig> = {}): Promise<T> {
    return JSON.parse(
      (await this.cluster.untilSucceeds(`the client's ${command} succeeds`, () => this.run(command, change), 1)) ||
        'null',
    );
  }
}

/** A pod whose workers call the database, and the calls that have ended so far. */
export class Recording {
  private readonly pod: Pod;
  private readonly parsed: Call[] = [];
  private offset = 0;

  /** @param more fields of the pod's spec */
  constructor(
    private readonly cluster: Cluster,
    config: ClientConfig,
    more: object = {},
  ) {
    // Kubernetes would replace $(NAME) in a value.
    const env = [{ name: 'CLIENT', value: JSON.stringify(config).replaceAll('$', '$$$$') }];
    this.pod = startPod(
      cluster,
      `workers-${config.history}`,
      CLIENT_LABELS,
      { command: ['/opt/client/client', 'record'], env },
      more,
    );
  }

  public get calls(): readonly Call[] {
    const log = this.pod.log(CLIENT);
    const end = log.lastIndexOf('\n') + 1;
    // Drivers log between the calls.
    for (const line of log.slice(this.offset, end).split('\n'))
      if (line.startsWith('{"worker"')) this.parsed.push(JSON.parse(line));
    this.offset = end;
    return this.parsed;
  }

  /** Waits until the Service has answered more writes. */
  public async moreWrites(count: number): Promise<void> {
    const before = writesThroughService(this.calls).length;
    await this.cluster
      .until(`${count} more writes are answered`, () => writesThroughService(this.calls).length >= before + count)
      .catch((error) => {
        throw new Error(
          `last error of a call: ${this.calls.filter((call) => call.error).at(-1)?.error}\n${error.message}`,
        );
      });
  }

  /** The same, but it gives up after some seconds, and returns whether they were answered. */
  public async hasMoreWrites(count: number, seconds: number): Promise<boolean> {
    const before = writesThroughService(this.calls).length;
    for (const end = Date.now() + seconds * 1000; Date.now() < end; await pause(0.25)) {
      if (writesThroughService(this.calls).length >= before + count) return true;
    }
    return false;
  }

  /** Waits until the Service has answered each kind of write again. A search index can be stuck while another works. */
  public async eachKindOfWrite(): Promise<void> {
    const start = this.calls.length;
    await this.cluster.until('each kind of write is answered', () => answersEachKind(this.calls, start));
  }

  /** Waits until a register has been read. The registers can be lost while the elements are not. */
  public async anotherRead(): Promise<void> {
    const before = this.calls.length;
    await this.cluster.until('a register is read', () =>
      this.calls.slice(before).some(({ kind, outcome }) => kind === 'read' && outcome === 'answered'),
    );
  }

  /** Lets the calls that are under way end, and returns the history. */
  public async end(): Promise<readonly Call[]> {
    await this.cluster.delete(this.pod.name);
    return this.calls;
  }
}
