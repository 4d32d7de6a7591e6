import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { copiedPasswords } from './accounts';
import { Result } from './container';
import { Disk } from './disk';
import { Image } from './image';
import { firewallOf, hasLabels } from './network-policy';
import { pause, Pod } from './pod';
import { Network } from './sandbox';
import { copyClaim, loseClaim, Store } from './volumes';

/**
 * Seconds until a wait fails. Most waits end in a few seconds; this leaves time for a busy machine. Set KUBELET_TIMEOUT
 * to see a failure sooner.
 */
const TIMEOUT = Number(process.env.KUBELET_TIMEOUT ?? 900);

export interface ClusterProps {
  readonly imageOf: (name: string) => Image;
  readonly secrets?: Store['secrets'];
  /** Gives each claim a disk of this size. `powerOff` is then a real power cut: what was not synced is lost. */
  readonly diskMebibytes?: number;
  /** Makes this cluster another namespace in the network of a first one. */
  readonly beside?: { readonly cluster: Cluster; readonly namespace: string };
}

/**
 * A cluster on one machine that runs synthesized manifests unchanged: pods with names, addresses, volumes, users, probes and signals. Services have
 * no virtual addresses: the name of a Service resolves to the addresses of its pods.
 */
export class Cluster {
  public readonly pods = new Map<string, Pod>();
  /**
   * Seconds between the end of a deleted pod and its replacement, such as the time to attach its volume to another
   * node.
   */
  public absence = 0;
  /** Names of pods that are not recreated, because their volume is on a lost node. */
  public readonly absent = new Set<string>();
  /** Addresses for the next pods of these names, which pods that are gone have had. */
  public readonly addresses = new Map<string, string>();
  /** Whether the network plugin enforces NetworkPolicies. This takes nftables. */
  public enforcesPolicies = false;
  /** In memory, for speed. */
  private readonly folder = mkdtempSync('/dev/shm/cluster-');
  private readonly network: Network;
  private readonly disks = new Map<string, Disk>();
  private hosts = '';
  private readonly secrets: { [name: string]: { readonly [key: string]: string } };
  private readonly configMaps: { [name: string]: { readonly [key: string]: string } } = {};
  private readonly objects = new Map<string, any>();
  /** Folders of the claims that have a file system of their own. */
  private readonly mounted: string[] = [];
  private readonly control: Promise<void>;
  private ended = false;

  constructor(private readonly props: ClusterProps) {
    this.network = props.beside?.cluster.network ?? new Network();
    this.secrets = { ...props.secrets };
    mkdirSync(join(this.folder, 'claims'));
    this.control = this.reconcile();
  }

  /** Like `kubectl apply`. */
  public apply(objects: readonly any[]): void {
    for (const object of objects) {
      this.objects.set(`${object.kind}/${object.metadata.name}`, object);
      if (object.kind === 'ConfigMap') this.configMaps[object.metadata.name] = object.data;
    }
    Object.assign(this.secrets, copiedPasswords(this.store));
    for (const { kind, metadata, spec } of objects) {
      if (kind === 'Pod' && !this.pods.has(metadata.name)) this.start(metadata.name, metadata, spec);
    }
    for (const pod of this.pods.values()) pod.refresh();
  }

  /** Running pods see the change in their projected volumes at once, and in other volumes after the next `apply`. */
  public setSecret(name: string, values: { readonly [key: string]: string }): void {
    this.secrets[name] = values;
    Object.assign(this.secrets, copiedPasswords(this.store));
    for (const pod of this.pods.values()) pod.refresh(['projected']);
  }

  /** Waits like `kubectl rollout status`. */
  public async settled(set: string): Promise<void> {
    await this.until(`${set} is rolled out`, () => this.isRolledOut(this.objects.get(`StatefulSet/${set}`)));
  }

  public async until(description: string, condition: () => boolean | Promise<boolean>): Promise<void> {
    const end = Date.now() + TIMEOUT * 1000;
    while (!await condition()) {
      if (Date.now() > end) throw new Error(`not within ${TIMEOUT} seconds: ${description}\n${this.describe()}`);
      await pause(0.25);
    }
  }

  /** Repeats a command until it succeeds, with `seconds` more between the attempts, and returns its output. */
  public async untilSucceeds(description: string, attempt: () => Promise<Result>, seconds = 0): Promise<string> {
    let last: Result | undefined;
    await this.until(description, async () => {
      if (last) await pause(seconds);
      last = await attempt();
      return last.status === 0;
    }).catch(error => { throw new Error(`${last?.stderr ?? ''}\n${error.message}`); });
    return last!.stdout.trim();
  }

  public pod(name: string): Pod {
    const pod = this.pods.get(name);
    if (!pod) throw new Error(`there is no pod ${name}`);
    return pod;
  }

  /** Like `kubectl exec`. It also fails if the container does not exist yet. */
  public async exec(pod: string, container: string, command: readonly string[], timeout?: number): Promise<Result> {
    return await this.pods.get(pod)?.find(container)?.exec(command, timeout) ?? { status: null, stdout: '', stderr: `there is no container ${container} in ${pod}` };
  }

  /**
   * Runs the pod of a Job or CronJob, or of another template, and returns its result. `change` replaces values of
   * environment variables.
   */
  public async run(name: string, given: any = this.templateOf(name), change: { readonly [variable: string]: string } = {}): Promise<Result> {
    const spec = structuredClone({ ...given.spec, restartPolicy: 'Never' });
    for (const { env = [] } of spec.containers) for (const variable of env) variable.value = change[variable.name] ?? variable.value;
    const pod = this.start(name, given.metadata, spec);
    const result = await pod.ended;
    this.pods.delete(name);
    return result!;
  }

  /** Kills pods at the same moment, as a power cut does. They stay away until `bringBack`. */
  public async powerOff(...names: readonly string[]): Promise<void> {
    for (const name of names) this.absent.add(name);
    const pods = names.map(name => this.pod(name));
    if (this.props.diskMebibytes !== undefined) {
      // First stop them all, which is quick. Then cut them off, or the kernel would close their connections.
      for (const pod of pods) pod.setFrozen(true);
      for (const pod of pods) pod.setCutOff(true);
    }
    await Promise.all(names.map(name => this.delete(name, 0)));
    for (const claim of pods.flatMap(({ spec }) => claimsOf(spec))) this.disks.get(claim)?.cutPower();
  }

  public bringBack(...names: readonly string[]): void {
    for (const name of names) this.absent.delete(name);
  }

  public areReady(...names: readonly string[]): boolean {
    return names.every(name => this.pods.get(name)?.ready);
  }

  /** Gives a claim a volume that can fill up. Call it before a pod uses the claim. */
  public provision(name: string, mebibytes: number): void {
    const folder = this.claim(name);
    mkdirSync(folder);
    execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${mebibytes}m`, 'claim', folder]);
    this.mounted.push(folder);
  }

  public loseClaim(name: string): void {
    this.disks.get(name)?.remove();
    this.disks.delete(name);
    loseClaim(this.store, name);
  }

  public copyClaim(from: string, to: string): void {
    copyClaim(this.store, from, to);
  }

  /** The folder of a claim, for tests that inspect its files. */
  public claim(name: string): string {
    return join(this.folder, 'claims', name);
  }

  public async end(): Promise<void> {
    this.ended = true;
    await this.control;
    await Promise.all([...this.pods.values()].map(pod => pod.delete(0)));
    if (!this.props.beside) this.network.end();
    for (const disk of this.disks.values()) disk.remove();
    for (const folder of this.mounted) execFileSync('umount', ['--lazy', folder]);
    rmSync(this.folder, { recursive: true, force: true });
  }

  private get store(): Store {
    return { claims: join(this.folder, 'claims'), secrets: this.secrets, configMaps: this.configMaps };
  }

  private start(name: string, metadata: any, spec: any): Pod {
    const { network, store, folder, props: { imageOf, diskMebibytes, beside } } = this;
    for (const claim of claimsOf(spec)) {
      if (diskMebibytes !== undefined && !this.disks.has(claim)) this.disks.set(claim, new Disk(this.claim(claim), diskMebibytes));
    }
    const address = this.addresses.get(name);
    this.addresses.delete(name);
    const pod = new Pod(name, { ...metadata, namespace: beside?.namespace }, spec, { network, store, folder, imageOf, address });
    this.pods.set(name, pod);
    this.resolve();
    pod.resolve(this.hosts);
    return pod;
  }

  private templateOf(name: string): any {
    const task = [...this.objects.values()].find(({ kind, metadata }) => (kind === 'Job' || kind === 'CronJob') && metadata.name.startsWith(name));
    if (!task) throw new Error(`there is no task ${name}`);
    return (task.spec.jobTemplate?.spec ?? task.spec).template;
  }

  /** Runs the StatefulSet controller and the endpoints controller. */
  private async reconcile(): Promise<void> {
    while (!this.ended) {
      for (const object of [...this.objects.values()].filter(({ kind }) => kind === 'StatefulSet')) this.advance(object);
      this.resolve();
      await pause(0.05);
    }
  }

  private advance(set: any): void {
    const { spec, metadata: { name } } = set;
    const isParallel = spec.podManagementPolicy === 'Parallel';
    for (let ordinal = 0; ordinal < spec.replicas; ordinal++) {
      const pod = this.pods.get(`${name}-${ordinal}`);
      if (!pod && !this.absent.has(`${name}-${ordinal}`)) this.create(set, ordinal);
      if (!isParallel && (!pod || !pod.ready)) break;
    }
    const extra = this.podsOf(name).filter(pod => Number(pod.slice(name.length + 1)) >= spec.replicas).at(-1);
    if (extra) {
      void this.delete(extra);
      return;
    }
    for (let ordinal = spec.replicas - 1; ordinal >= 0; ordinal--) {
      const pod = this.pods.get(`${name}-${ordinal}`);
      if (!pod || pod.stopping) return;
      if (pod.metadata.revision !== revisionOf(set)) {
        void this.delete(pod.name);
        return;
      }
      if (!pod.ready) return;
    }
  }

  /** Names of a set's pods, sorted by ordinal. */
  private podsOf(set: string): string[] {
    const ordinalOf = (pod: string) => Number(pod.slice(set.length + 1));
    return [...this.pods.keys()].filter(pod => pod.startsWith(`${set}-`) && Number.isInteger(ordinalOf(pod))).sort((a, b) => ordinalOf(a) - ordinalOf(b));
  }

  private create({ metadata: { name }, spec }: any, ordinal: number): void {
    const pod = `${name}-${ordinal}`;
    const { metadata, spec: template } = spec.template;
    const claims = (spec.volumeClaimTemplates ?? [])
      .map(({ metadata: claim }: any) => ({ name: claim.name, persistentVolumeClaim: { claimName: `${claim.name}-${pod}` } }));
    const labels = { ...metadata.labels, 'statefulset.kubernetes.io/pod-name': pod, 'apps.kubernetes.io/pod-index': String(ordinal) };
    const volumes = [...template.volumes ?? [], ...claims];
    this.start(pod, { ...metadata, labels, revision: revisionOf({ spec }) }, { ...template, volumes, subdomain: spec.serviceName });
  }

  /** Like `kubectl delete pod`. */
  public async delete(name: string, grace?: number, absence = this.absence): Promise<void> {
    const pod = this.pod(name);
    if (pod.stopping) {
      await pod.ended;
      return;
    }
    await pod.delete(grace);
    await pause(absence);
    this.pods.delete(name);
  }

  private isRolledOut(set: any): boolean {
    const names = Array.from({ length: set.spec.replicas }, (_, ordinal) => `${set.metadata.name}-${ordinal}`);
    return this.podsOf(set.metadata.name).length <= names.length
      && names.every(name => this.pods.get(name)?.ready && this.pods.get(name)?.metadata.revision === revisionOf(set));
  }

  /** Updates the names that the DNS of the cluster resolves, and the firewalls, in all pods. */
  private resolve(): void {
    const policies = this.enforcesPolicies ? [...this.objects.values()].filter(({ kind }) => kind === 'NetworkPolicy') : [];
    for (const pod of this.pods.values()) pod.setFirewall(firewallOf(pod, policies, [...this.pods.values()]));
    const namespace = this.props.beside?.namespace;
    const lines = [...this.objects.values()].filter(({ kind, spec }) => kind === 'Service' && spec.selector).flatMap(({ metadata: { name }, spec }) => {
      const pods = [...this.pods.values()].filter(({ metadata, ready }) => (ready || spec.publishNotReadyAddresses)
        && hasLabels(metadata?.labels, spec.selector));
      return pods.flatMap(pod => [name, ...spec.clusterIP === 'None' ? [`${pod.name}.${name}`] : []].map(each => line(pod.address, each, namespace)));
    });
    const hosts = lines.join('\n');
    if (hosts === this.hosts) return;
    this.hosts = hosts;
    for (const pod of this.pods.values()) pod.resolve(hosts);
  }

  private describe(): string {
    return [...this.pods.values()].map(pod => [`--- ${pod.name}${pod.ready ? '' : ' is not ready'}, restarted ${pod.restarts} times`,
      ...pod.containerNames.map(name => `${name}: ${excerpt(pod.log(name))}`)].join('\n')).join('\n');
  }
}

/** The last errors in a log, and its end. */
function excerpt(log: string): string {
  const lines = log.split('\n');
  return [...lines.slice(0, -15).filter(each => /ERROR|FATAL|\[error\]/.test(each)).slice(-10), ...lines.slice(-15)].join('\n');
}

/** A line of /etc/hosts, with the names that a Service or pod has in its namespace. */
export function line(address: string, name: string, namespace = 'default'): string {
  return `${address} ${['', `.${namespace}`, `.${namespace}.svc`, `.${namespace}.svc.cluster.local`].map(ending => name + ending).join(' ')}`;
}

/** The names of the claims that a pod uses. */
export function claimsOf(spec: any): string[] {
  return (spec.volumes ?? []).flatMap(({ persistentVolumeClaim }: any) => persistentVolumeClaim?.claimName ?? []);
}

function revisionOf({ spec }: any): string {
  return JSON.stringify(spec.template);
}
