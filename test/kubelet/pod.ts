import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Container, ContainerProps, Result } from './container';
import { environmentOf, expand } from './environment';
import { Image } from './image';
import { Attachment, Network } from './sandbox';
import { folderOf, Store, subPathOf } from './volumes';

/**
 * Speed-up of waits that only delay a test: the intervals of probes until they succeed, and pauses between restarts. Timeouts, grace periods and the
 * intervals of liveness probes keep their length.
 */
const SPEED_UP = 5;

/** The cluster that a pod runs in. */
export interface PodCluster {
  readonly network: Network;
  readonly store: Store;
  readonly folder: string;
  readonly imageOf: (name: string) => Image;
  /** The address for the pod. By default, it gets a new one. */
  readonly address?: string;
}

export const pause = (seconds: number): Promise<void> => new Promise(resolve => setTimeout(resolve, seconds * 1000));

/** A pod on its node, run as the kubelet does it. */
export class Pod {
  public readonly address: string;
  /** Resolves when the pod has ended: after its deletion, or by itself if it is not restarted. */
  public readonly ended: Promise<Result | undefined>;
  public ready = false;
  /** Number of container restarts. */
  public restarts = 0;
  public stopping = false;

  private readonly folder: string;
  private readonly memory: string;
  private readonly network: Attachment;
  private readonly containers = new Map<string, Container>();
  private readonly logs = new Map<string, string[]>();
  private readonly readiness = new Map<string, boolean>();
  private runs = 0;
  private isFrozen = false;
  private hasLeft = false;

  constructor(public readonly name: string, public readonly metadata: any, public readonly spec: any, private readonly cluster: PodCluster) {
    this.folder = mkdtempSync(join(cluster.folder, `${name}-`));
    this.memory = mkdtempSync(join(cluster.folder, `${name}-memory-`));
    this.network = cluster.network.join(name, cluster.address);
    this.address = this.network.address;
    this.ended = this.run().finally(() => {
      this.hasLeft = true;
      this.network.leave();
      for (const folder of [this.memory, this.folder]) rmSync(folder, { recursive: true, force: true });
    });
  }

  /** Everything that a container has written, in all of its runs. */
  public log(name: string): string {
    return [...this.logs.get(name) ?? [], this.containers.get(name)?.log ?? ''].join('');
  }

  /** Init containers first. */
  public get containerNames(): string[] {
    return this.all().map(({ name }) => name);
  }

  public find(name: string): Container | undefined {
    return this.containers.get(name);
  }

  public container(name: string): Container {
    return this.find(name) ?? fail(`${this.name} has no container '${name}' yet`);
  }

  /**
   * Like `kubectl delete pod`: runs the preStop hook of each container, sends it the stop signal of its image, and kills
   * it after the grace period. A grace period of 0 stands for a power cut: nothing runs before the kill.
   */
  public async delete(grace: number = this.spec.terminationGracePeriodSeconds ?? 30): Promise<void> {
    this.stopping = true;
    this.ready = false;
    const deadline = setTimeout(() => this.containers.forEach(container => container.signal('SIGKILL')), grace * 1000);
    if (grace > 0) for (const spec of this.all()) void this.stop(spec, grace);
    await this.ended;
    clearTimeout(deadline);
  }

  /** The TCP ports at which the pod listens for other pods. */
  public listeningPorts(): number[] {
    const rows = ['tcp', 'tcp6'].flatMap(table => readFileSync(`/proc/${this.network.pid}/net/${table}`, 'utf8').split('\n')).map(row => row.trim().split(/\s+/));
    // 0A is the state LISTEN. The kernel writes 127.0.0.1 and ::1 with their bytes reversed.
    const addresses = rows.filter(row => row[3] === '0A' && !/(0100007F|01000000):/.test(row[1])).map(row => row[1]);
    return [...new Set(addresses.map(address => parseInt(address.split(':')[1], 16)))].sort((a, b) => a - b);
  }

  /** Runs another container in the pod until it ends, like `kubectl debug`. */
  public debug(spec: any): Promise<Result> {
    return new Container(this.propsOf(spec)).ended;
  }

  /** Drops all packets from and to other pods, without an error for the sender, or lets them pass again. */
  public setCutOff(isCutOff: boolean): void {
    if (!this.hasLeft) this.network.setCutOff(isCutOff);
  }

  /** The same for some addresses only. */
  public setUnreachable(addresses: readonly string[]): void {
    if (!this.hasLeft) this.network.setUnreachable(addresses);
  }

  public setFirewall(rules: string): void {
    if (!this.hasLeft) this.network.setFirewall(rules);
  }

  /**
   * Stops the containers together with their probes, as if the node froze, or lets them go on.
   *
   * @param program only the processes with this name
   */
  public setFrozen(isFrozen: boolean, program?: string): void {
    this.isFrozen = isFrozen;
    for (const container of this.containers.values()) container.signalAll(isFrozen ? 'SIGSTOP' : 'SIGCONT', program);
  }

  /** Updates the files of changed ConfigMaps and Secrets, as the kubelet does. */
  public refresh(kinds = ['configMap', 'secret', 'projected']): void {
    const { fsGroup } = this.spec.securityContext ?? {};
    for (const volume of this.spec.volumes ?? []) {
      if (kinds.some(kind => kind in volume)) folderOf(volume, { folder: this.folder, memory: this.memory, fsGroup }, this.cluster.store);
    }
  }

  /** Writes /etc/hosts as the kubelet does. It also has the names that the DNS of the cluster would resolve. */
  public resolve(hosts: string): void {
    const { subdomain, hostAliases = [] } = this.spec;
    const aliases = hostAliases.map(({ ip, hostnames }: any) => `${ip} ${hostnames.join(' ')}`);
    const own = [...subdomain ? [`${this.name}.${subdomain}.${this.metadata?.namespace ?? 'default'}.svc.cluster.local`] : [], this.name];
    if (existsSync(this.folder)) writeFileSync(this.hosts, ['127.0.0.1 localhost', `${this.address} ${own.join(' ')}`, ...aliases, hosts, ''].join('\n'));
  }

  private async stop(spec: any, grace: number): Promise<void> {
    const container = this.containers.get(spec.name);
    const hook = spec.lifecycle?.preStop?.exec?.command;
    if (hook) await container?.exec(hook, grace);
    container?.signal(this.cluster.imageOf(spec.image).stopSignal ?? 'SIGTERM');
  }

  private get hosts(): string {
    return join(this.folder, 'hosts');
  }

  private all(): any[] {
    return [...this.spec.initContainers ?? [], ...this.spec.containers];
  }

  private async run(): Promise<Result | undefined> {
    // Wait until the constructor has returned.
    await pause(0);
    for (const spec of this.spec.initContainers ?? []) {
      if (spec.restartPolicy === 'Always') {
        void this.runContainer(spec);
      } else {
        const result = await this.runContainer(spec, true);
        if (result?.status !== 0) return result;
      }
    }
    const results = await Promise.all(this.spec.containers.map((spec: any) => this.runContainer(spec)));
    return results.find(result => result?.status !== 0) ?? results[0];
  }

  /** Runs a container and restarts it, unless its restart policy or its role lets it end. */
  private async runContainer(spec: any, isInit = false): Promise<Result | undefined> {
    for (let tries = 0; !this.stopping; tries++) {
      const container = new Container(this.propsOf(spec));
      this.containers.set(spec.name, container);
      if (!isInit) void this.runProbes(spec, container);
      const result = await container.ended;
      this.logs.set(spec.name, [...this.logs.get(spec.name) ?? [], container.log]);
      container.log = '';
      this.setReady(spec.name, false);
      if (this.spec.restartPolicy === 'Never' || isInit && result.status === 0) return result;
      if (!this.stopping) {
        this.restarts++;
        await this.unlessStopping(Math.min(10 * 2 ** tries, 300) / SPEED_UP);
      }
    }
    return undefined;
  }

  private async unlessStopping(seconds: number): Promise<void> {
    for (let left = seconds; left > 0 && !this.stopping; left -= 0.1) await pause(0.1);
  }

  /** Runs the probes for one run of a container. */
  private async runProbes(spec: any, container: Container): Promise<void> {
    const { startupProbe, livenessProbe, readinessProbe } = spec;
    const running = () => !container.result && !this.stopping;
    const every = async (given: any, act: (isGood: boolean, inARow: number) => boolean): Promise<void> => {
      await this.unlessStopping((given.initialDelaySeconds ?? 0) / SPEED_UP);
      for (let inARow = 1, last: boolean | undefined; running();) {
        while (this.isFrozen && running()) await pause(0.1);
        const isGood = await probe(given, container, { address: this.address, pid: this.network.pid, ports: spec.ports ?? [] });
        inARow = isGood === last ? inARow + 1 : 1;
        last = isGood;
        if (!running() || act(isGood, inARow)) return;
        await this.unlessStopping((given.periodSeconds ?? 10) / (isGood || given === livenessProbe ? 1 : SPEED_UP));
      }
    };
    const thresholdOf = (given: any) => given.failureThreshold ?? 3;
    const restart = (given: any) => (isGood: boolean, inARow: number) => {
      if (isGood || inARow < thresholdOf(given)) return false;
      container.signal(this.cluster.imageOf(spec.image).stopSignal ?? 'SIGTERM');
      const grace = given.terminationGracePeriodSeconds ?? this.spec.terminationGracePeriodSeconds ?? 30;
      setTimeout(() => container.signal('SIGKILL'), grace * 1000).unref();
      return true;
    };
    if (startupProbe) await every(startupProbe, (isGood, inARow) => isGood || restart(startupProbe)(isGood, inARow));
    if (!running()) return;
    if (livenessProbe) void every(livenessProbe, restart(livenessProbe));
    if (!readinessProbe) {
      this.setReady(spec.name, true);
      return;
    }
    await every(readinessProbe, (isGood, inARow) => {
      if (isGood || inARow >= thresholdOf(readinessProbe)) this.setReady(spec.name, isGood);
      return false;
    });
  }

  private setReady(name: string, isReady: boolean): void {
    this.readiness.set(name, isReady);
    this.ready = !this.stopping && this.spec.containers.every((spec: any) => this.readiness.get(spec.name));
  }

  private propsOf(spec: any): ContainerProps {
    const { cluster: { store, imageOf }, hosts } = this;
    const image = imageOf(spec.image);
    const { fsGroup, supplementalGroups = [], ...own } = this.spec.securityContext ?? {};
    const context = { ...own, ...spec.securityContext };
    const environment = environmentOf(spec, { metadata: { ...this.metadata, name: this.name }, address: this.address, node: this.spec.nodeName }, store);
    // If the manifest has a command, the arguments of the image are ignored too.
    const command = [...spec.command ?? image.entrypoint ?? [], ...spec.args ?? (spec.command ? [] : image.command ?? [])];
    const place = { folder: this.folder, memory: this.memory, fsGroup };
    const folders = new Map<string, string>((this.spec.volumes ?? []).map((volume: any) => [volume.name, folderOf(volume, place, store)]));
    const folder = join(this.folder, `root-${++this.runs}`);
    mkdirSync(folder);
    return {
      image,
      command: command.map(word => expand(word, environment)),
      environment: { HOSTNAME: this.name, ...environment },
      mounts: (spec.volumeMounts ?? []).map(({ name, mountPath, subPath = '', readOnly = false }: any) =>
        ({ path: mountPath, folder: subPathOf(folders.get(name) ?? fail(`there is no volume '${name}'`), subPath), readOnly })),
      user: context.runAsUser ?? image.user ?? 0,
      group: context.runAsGroup ?? 0,
      groups: fsGroup === undefined ? supplementalGroups : [fsGroup, ...supplementalGroups],
      noNewPrivileges: context.allowPrivilegeEscalation === false,
      capabilities: context.capabilities?.drop?.includes('ALL') ? context.capabilities.add ?? [] : undefined,
      readOnlyRoot: context.readOnlyRootFilesystem === true,
      workingDirectory: spec.workingDir ?? '/',
      folder,
      hosts,
      pod: this.network.pid,
    };
  }
}

function fail(message: string): never {
  throw new Error(message);
}

interface Place { readonly address: string; readonly pid: number; readonly ports: readonly any[] }

/** Runs a probe once, and returns whether it succeeded. */
async function probe(given: any, container: Container, place: Place): Promise<boolean> {
  const timeout = given.timeoutSeconds ?? 1;
  if (given.exec) return (await container.exec(given.exec.command, timeout)).status === 0;
  const { port: named } = given.httpGet ?? given.tcpSocket ?? {};
  if (named === undefined) throw new Error(`the harness does not know the probe ${JSON.stringify(given)}`);
  const port = place.ports.find(({ name }) => name === named)?.containerPort ?? named;
  const inPod = ['nsenter', '-t', String(place.pid), '-n'];
  if (given.tcpSocket) return await exitCode([...inPod, 'timeout', String(timeout), 'bash', '-c', `exec 3<> /dev/tcp/${place.address}/${port}`]) === 0;
  // The kubelet accepts 200 to 399. `curl --fail` fails from 400 on, and responses below 200 never end a request.
  const url = `${(given.httpGet.scheme ?? 'http').toLowerCase()}://${place.address}:${port}${given.httpGet.path ?? '/'}`;
  return await exitCode([...inPod, 'curl', '--silent', '--output', '/dev/null', '--max-time', String(timeout), '--fail', '--insecure', url]) === 0;
}

function exitCode([program, ...args]: readonly string[]): Promise<number | null> {
  return new Promise(resolve => spawn(program, args, { stdio: 'ignore' }).on('close', resolve));
}
