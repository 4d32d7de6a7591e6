import { once } from 'node:events';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { claimsOf } from './claims';
import { readIfThere } from './machine';
import { Namespace } from './namespace';
import { pause, Result, resultOf } from './processes';

/** The address of the API server, as the nodes of this machine see it. */
export const API_SERVER = '10.99.0.1';

export interface Container {
  /** Like `kubectl exec`. */
  exec(command: readonly string[], seconds?: number): Promise<Result>;
  /** Sends a signal to the first process. */
  signal(signal: NodeJS.Signals): void;
  /** Sends a signal to all processes, or to those with the name `program`. */
  signalAll(signal: NodeJS.Signals, program?: string): void;
}

/** One pod, as the API server last reported it. A pod that replaces it is another `Pod`. */
export class Pod {
  /** The log of each run of a container, by the id of that run. */
  private readonly runs = new Map<string, { readonly name: string; text: string; readonly closed: Promise<unknown> }>();
  private readonly cuts = { isCutOff: false, addresses: [] as readonly string[], hasRules: false };
  private isGone = false;
  private hasFrozenKubelet = false;

  constructor(
    private object: any,
    private readonly namespace: Namespace,
  ) {}

  public get name(): string {
    return this.metadata.name;
  }

  public get metadata(): any {
    return this.object.metadata;
  }

  public get spec(): any {
    return this.object.spec;
  }

  public get status(): any {
    return this.object.status;
  }

  /** Waits until the pod has one. */
  public get address(): string {
    if (!this.status.podIP) {
      const args = ['wait', '--for=jsonpath={.status.podIP}', '--timeout=5m', '--output=json', `pod/${this.name}`];
      this.object = JSON.parse(this.namespace.kubectl(args));
    }
    return this.status.podIP;
  }

  public get stopping(): boolean {
    return this.isGone || this.metadata.deletionTimestamp !== undefined;
  }

  /** Whether no container runs, and none will. */
  public get hasEnded(): boolean {
    return this.isGone || ['Succeeded', 'Failed'].includes(this.status.phase) || (this.stopping && !this.spec.nodeName);
  }

  public get ready(): boolean {
    return (
      !this.stopping &&
      (this.status.conditions ?? []).some(({ type, status }: any) => type === 'Ready' && status === 'True')
    );
  }

  /** Number of container restarts. */
  public get restarts(): number {
    return this.statuses.reduce((sum, { restartCount }) => sum + restartCount, 0);
  }

  /** Init containers first. */
  public get containerNames(): string[] {
    return [...(this.spec.initContainers ?? []), ...this.spec.containers].map(({ name }) => name);
  }

  /** The states of init containers, containers and ephemeral containers. */
  public get statuses(): any[] {
    const { initContainerStatuses = [], containerStatuses = [], ephemeralContainerStatuses = [] } = this.status;
    return [...initContainerStatuses, ...containerStatuses, ...ephemeralContainerStatuses];
  }

  /** Takes the next report of the API server. */
  public update(object: any, isGone: boolean): void {
    this.object = object;
    this.isGone = isGone;
    for (const { name, containerID } of this.statuses)
      if (containerID && !this.runs.has(containerID)) this.follow(name, containerID);
    if (this.hasEnded) this.mend();
  }

  /** Everything that a container has written, in all of its runs. */
  public log(container: string): string {
    return [...this.runs.values()]
      .filter(({ name }) => name === container)
      .map(({ text }) => text)
      .join('');
  }

  /** Waits until the logs of a pod that has ended are whole. */
  public async logsEnded(): Promise<void> {
    await Promise.race([Promise.all([...this.runs.values()].map(({ closed }) => closed)), pause(10)]);
  }

  public hasStarted(container: string): boolean {
    return this.statuses.some(({ name, containerID }) => name === container && containerID);
  }

  public container(name: string): Container {
    const processes = (): number[] => {
      const id = this.statuses.find((status) => status.name === name)?.containerID;
      if (!id) throw new Error(`${this.name} has no container '${name}' yet`);
      return this.processes(id.split('//')[1]);
    };
    return {
      exec: (command, seconds) => exec(this.namespace, this.name, name, command, seconds),
      signal: (signal) => send(processes().slice(0, 1), signal),
      signalAll: (signal, program) => send(processes(), signal, program),
    };
  }

  /** The exit code and the output of a container that has ended. Other clusters may put all output in both streams. */
  public resultOf(container: string): Result {
    const path = `/api/v1/namespaces/${this.namespace.name}/pods/${this.name}/log?container=${container}`;
    const [stdout, stderr] = ['Stdout', 'Stderr'].map((stream) =>
      this.namespace.kubectl(['get', '--raw', `${path}&stream=${stream}`]),
    );
    const { exitCode, message = '' } = this.statuses.find(({ name }) => name === container).state.terminated;
    return { status: exitCode, stdout, stderr: stderr + message };
  }

  /** Runs an ephemeral container until it ends, like `kubectl debug`. Its image has to be on the nodes. */
  public async debug(spec: any): Promise<Result> {
    const name = `${spec.name}-${this.statuses.length}`;
    // An ephemeral container may have no subPath.
    const volumeMounts = spec.volumeMounts?.filter(({ subPath }: any) => !subPath);
    const patch = { spec: { ephemeralContainers: [{ ...spec, name, volumeMounts, imagePullPolicy: 'IfNotPresent' }] } };
    const before = this.statuses.length;
    this.namespace.kubectl([
      'patch',
      'pod',
      this.name,
      '--subresource=ephemeralcontainers',
      '--patch',
      JSON.stringify(patch),
    ]);
    const hasEnded = (): boolean =>
      this.statuses.length > before && this.statuses.find((each) => each.name === name)?.state.terminated;
    while (!hasEnded() && !this.hasEnded) await pause(0.25);
    return this.resultOf(name);
  }

  /** The TCP ports at which the pod listens for other pods. */
  public listeningPorts(): number[] {
    const [pid] = this.processes();
    const rows = ['tcp', 'tcp6']
      .flatMap((table) => readIfThere(`/proc/${pid}/net/${table}`).split('\n'))
      .map((row) => row.trim().split(/\s+/));
    // 0A is the state LISTEN. The kernel writes 127.0.0.1 and ::1 with their bytes reversed.
    const addresses = rows
      .filter((row) => row[3] === '0A' && !/(0100007F|01000000):/.test(row[1]))
      .map((row) => row[1]);
    return [...new Set(addresses.map((address) => parseInt(address.split(':')[1], 16)))].sort((a, b) => a - b);
  }

  /** Drops all packets of the pod but those of its kubelet, without an error for the sender, or lets them pass again. */
  public setCutOff(isCutOff: boolean): void {
    this.cuts.isCutOff = isCutOff;
    this.filter();
  }

  /** The same for some addresses only. */
  public setUnreachable(addresses: readonly string[]): void {
    this.cuts.addresses = addresses;
    this.filter();
  }

  /** Limits the rate at which the pod receives, such as to `80mbit`. Without a rate, it ends the limit. */
  public throttle(rate?: string): void {
    const queue = rate ? `tbf rate ${rate} burst 256kb latency 50ms` : 'pfifo';
    const link = `$(ip route show ${this.address} | cut -d ' ' -f 3)`;
    this.namespace.machine.onNode(this.spec.nodeName, `tc qdisc replace dev ${link} root ${queue}`);
  }

  /** See `Machine.setStalled`. The volume outlasts its claim during the work, because nobody could end the stall later. */
  public async withStalledVolume(work: () => Promise<unknown>): Promise<void> {
    const { volume, namespace } = this;
    const reclaim = (persistentVolumeReclaimPolicy: string): string =>
      namespace.kubectl([
        'patch',
        'pv',
        volume,
        '--patch',
        JSON.stringify({ spec: { persistentVolumeReclaimPolicy } }),
      ]);
    reclaim('Retain');
    namespace.machine.setStalled(volume, true);
    try {
      await work();
    } finally {
      namespace.machine.setStalled(volume, false);
      reclaim('Delete');
    }
  }

  /** During the work, the first container writes at most these bytes in a second to the pod's volume. */
  public async withSlowVolume(bytes: number, work: () => Promise<unknown>): Promise<void> {
    const [pid] = this.processes(
      this.status.containerStatuses
        .find(({ name }: any) => name === this.spec.containers[0].name)
        .containerID.split('//')[1],
    );
    const { volume } = this;
    this.namespace.machine.limitWrites(pid, volume, bytes);
    await work();
    this.namespace.machine.limitWrites(pid, volume, 0);
  }

  /** Stops the kubelet of the pod's node, with its probes, or lets it go on. */
  public setKubeletFrozen(isFrozen: boolean): void {
    this.namespace.machine.setKubeletFrozen(this.spec.nodeName, isFrozen);
    this.hasFrozenKubelet = isFrozen;
  }

  /** Lets all packets pass again, and the kubelet go on. */
  public mend(): void {
    if (this.hasFrozenKubelet) this.setKubeletFrozen(false);
    Object.assign(this.cuts, { isCutOff: false, addresses: [] });
    this.filter();
  }

  /** Stops all processes, or those with the name `program`, or lets them go on. The kubelet keeps probing. */
  public setFrozen(isFrozen: boolean, program?: string): void {
    send(this.processes(), isFrozen ? 'SIGSTOP' : 'SIGCONT', program);
  }

  /**
   * Lets a name lead to this address in the running pod, as a cache of DNS does that is out of date. Returns a function
   * that ends that.
   */
  public misdirect(host: string, address: string): () => void {
    const file = `${this.root()}/etc/hosts`;
    const line = `${address} ${host}\n`;
    appendFileSync(file, line);
    return () => writeFileSync(file, readFileSync(file, 'utf8').replace(line, ''));
  }

  /** Reads a file of the first container that runs, which needs no shell. */
  public readFile(path: string): string {
    return readIfThere(`${this.root()}${path}`);
  }

  public kill(): void {
    send(this.processes(), 'SIGKILL');
  }

  /** The volume of the pod's first claim. */
  private get volume(): string {
    return this.namespace.get('pvc', claimsOf(this.spec)[0]).spec.volumeName;
  }

  private root(): string {
    const { containerID } = this.statuses.find(({ state }) => state.running);
    return `/proc/${this.processes(containerID.split('//')[1])[0]}/root`;
  }

  private processes(container?: string): number[] {
    return this.namespace.machine.processesOf(this.spec.nodeName, this.metadata.uid, container);
  }

  private follow(name: string, id: string): void {
    const child = this.namespace.spawn(['logs', '--follow', this.name, `--container=${name}`]);
    const run = { name, text: '', closed: once(child, 'close') };
    child.stdout!.setEncoding('utf8').on('data', (text: string) => {
      run.text += text;
    });
    this.runs.set(id, run);
  }

  /** The node routes each packet of its pods, also those that stay on it. */
  private filter(): void {
    const { isCutOff, addresses, hasRules } = this.cuts;
    const peers = this.hasEnded ? [] : isCutOff ? ['0.0.0.0/0'] : addresses;
    if (peers.length === 0 && !hasRules) return;
    const table = `table ip pod-${this.metadata.uid}`;
    const rules = peers.flatMap((peer) => [
      `ip saddr ${this.address} ip daddr ${peer} drop`,
      `ip saddr ${peer} ip daddr ${this.address} drop`,
    ]);
    const chain = [`${table} { chain cuts { type filter hook forward priority -10`, ...rules, '}', '}'];
    this.namespace.machine.onNode(
      this.spec.nodeName,
      'cat | nft -f -',
      [table, `delete ${table}`, ...(peers.length > 0 ? chain : []), ''].join('\n'),
    );
    this.cuts.hasRules = peers.length > 0;
  }
}

/** Like `kubectl exec`, without the line that kubectl adds to the errors of the command. */
export async function exec(
  namespace: Namespace,
  pod: string,
  container: string,
  command: readonly string[],
  seconds = 60,
): Promise<Result> {
  const { status, stdout, stderr } = await resultOf(
    namespace.spawn(['exec', pod, `--container=${container}`, '--', ...command]),
    seconds,
  );
  const own = stderr.replace(/command terminated with exit code \d+\n$/, '');
  return { status: status === 0 || own !== stderr ? status : null, stdout, stderr: own };
}

function send(processes: readonly number[], signal: NodeJS.Signals, program?: string): void {
  for (const pid of processes) {
    try {
      if (program === undefined || readIfThere(`/proc/${pid}/comm`).trim() === program) process.kill(pid, signal);
    } catch {
      // The process has just ended.
    }
  }
}
