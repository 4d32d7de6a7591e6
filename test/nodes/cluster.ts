import { execFileSync, spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { mkdirSync, rmSync, statfsSync } from 'node:fs';
import { join } from 'node:path';
import { Claims, claimsOf } from './claims';
import { Image } from './image';
import { Namespace, newNamespaceName } from './namespace';
import { exec, Pod } from './pod';
import { COMMAND_NOT_FOUND, pause, Result } from './processes';
import { shortName } from '../../src/constructs/toolkit/images/default-image';

/** Seconds until a wait fails. This leaves time for a busy machine: set NODES_TIMEOUT to see a failure sooner. */
const TIMEOUT = Number(process.env.NODES_TIMEOUT ?? 900);
/** Keeps a deleted pod in the API, as a lost node does. Its StatefulSet cannot replace it until then. */
const FINALIZER = 'example.com/absent';

export type Secrets = { readonly [name: string]: { readonly [key: string]: string } };

export interface ClusterProps {
  /** The stand-in for an image that a pod names. A cluster of KUBECONFIG pulls the image instead. */
  readonly imageOf: (name: string) => Image;
  readonly secrets?: Secrets;
  /** From `newNamespaceName`, if certificates need it in advance. */
  readonly namespace?: string;
  /** Whether `powerOff` also loses what was not synced, and closes no connection. */
  readonly losesUnsynced?: boolean;
}

/** A namespace of its own in a real Kubernetes cluster, and the faults that tests cause there. */
export class Cluster {
  public readonly namespace: string;
  /** The release of Kubernetes. */
  public readonly version: string;
  /** The latest pod of each name, until it is deleted and has ended. */
  public readonly pods = new Map<string, Pod>();
  /** Seconds between the end of a deleted pod and its replacement, such as the time to attach its volume elsewhere. */
  public absence = 0;
  /** Names of pods that are not replaced when they are deleted. */
  public readonly absent = new Set<string>();
  /** Images that no node gets, so that their pull fails. */
  public readonly missingImages = new Set<string>();
  private readonly own: Namespace;
  private readonly claims: Claims;
  /** By uid, for as long as the API has them. */
  private readonly known = new Map<string, Pod>();
  /** Pods with the finalizer. `until` is set when they have ended. */
  private readonly held = new Map<Pod, { absence: number; until?: number }>();
  /** Addresses for the next pods of these names. */
  private readonly addresses = new Map<string, string>();
  private readonly routed = new Map<Pod, string>();
  private readonly sets = new Map<string, any>();
  private readonly tasks = new Map<string, any>();
  private readonly policies = new Map<string, any>();
  private readonly images = new Set<string>();
  private readonly timer: NodeJS.Timeout;
  private isEnforcing = false;
  /** The first error outside of a test's own calls. The next wait throws it. */
  private fault?: unknown;

  constructor(private readonly props: ClusterProps) {
    this.namespace = props.namespace ?? newNamespaceName();
    this.own = new Namespace(this.namespace);
    this.version = JSON.parse(this.kubectl(['get', '--raw', '/version'])).gitVersion;
    this.claims = new Claims(this.own);
    this.own.watch('/api/v1', 'pods', (pod, isGone) => this.guarded(() => this.see(pod, isGone)));
    this.own.watch('/apis/apps/v1', 'statefulsets', (set) => this.sets.set(set.metadata.name, set));
    this.timer = setInterval(() => this.guarded(() => this.holdAndRelease()), 100);
    this.send(Object.entries(props.secrets ?? {}).map(([name, values]) => secretOf(name, values)));
  }

  /** The images for which a stand-in runs. */
  public get standIns(): string[] {
    return [...this.images].sort();
  }

  /** Whether NetworkPolicies are enforced. Until then, `apply` keeps them back, as if the network plugin ignored them. */
  public set enforcesPolicies(isEnforcing: boolean) {
    this.isEnforcing = isEnforcing;
    if (isEnforcing && this.own.isLocal) this.own.machine.enforcePolicies();
    if (isEnforcing) this.send([...this.policies.values()]);
    else this.kubectl(['delete', 'networkpolicies', '--all']);
  }

  /** Like `kubectl apply`, but Jobs and CronJobs start only with `run`, and a claim that a pod names is created. */
  public apply(objects: readonly any[]): void {
    const sent = objects.flatMap((object) => {
      const {
        kind,
        metadata: { name },
        spec,
      } = object;
      if (kind === 'Job' || kind === 'CronJob') this.tasks.set(name, (spec.jobTemplate?.spec ?? spec).template);
      if (kind === 'NetworkPolicy') this.policies.set(name, object);
      if (kind === 'Job' || (kind === 'NetworkPolicy' && !this.isEnforcing) || (kind === 'Pod' && this.pods.has(name)))
        return [];
      return kind === 'CronJob' ? { ...object, spec: { ...spec, suspend: true } } : object;
    });
    const given = objects.filter(({ kind }) => kind === 'PersistentVolumeClaim').map(({ metadata }) => metadata.name);
    for (const { kind, spec } of sent.filter((each) => ['Pod', 'StatefulSet', 'Deployment'].includes(each.kind))) {
      const pod = spec.template?.spec ?? spec;
      if (kind === 'StatefulSet' && this.own.isLocal) this.ensureNodes(spec.replicas ?? 1);
      this.load(...imagesOf(pod));
      for (const claim of claimsOf(pod)) if (!given.includes(claim)) this.claims.ensure(claim);
    }
    this.send(sent);
  }

  /** A client-side `kubectl apply`, as in the README: Jobs start, and nothing is pruned. */
  public applyAsUser(items: readonly any[]): void {
    const images = [...JSON.stringify(items).matchAll(/"image":"([^"]+)"/g)].map(([, image]) => image);
    this.load(...images);
    this.kubectl(['apply', '--filename=-'], { apiVersion: 'v1', kind: 'List', items });
  }

  /** The pods whose names begin like this and that are not deleted, the latest last. */
  public podsNamed(prefix: string): Pod[] {
    return [...this.pods.values()].filter(({ name, stopping }) => name.startsWith(prefix) && !stopping);
  }

  /** Deletes the objects that only the old manifests have, except for those of the guards that tools keep. */
  public prune(old: readonly any[], present: readonly any[]): void {
    const kept = present.map(idOf);
    const isPrunable = ({ metadata }: any) =>
      metadata.annotations?.['argocd.argoproj.io/compare-options'] !== 'IgnoreExtraneous';
    const pruned = old
      .filter(isPrunable)
      .map(idOf)
      .filter((id) => !kept.includes(id));
    if (pruned.length > 0) this.kubectl(['delete', '--ignore-not-found', '--wait=false', ...pruned]);
  }

  /** Running pods get the new files within some seconds. */
  public setSecret(name: string, values: Secrets[string]): void {
    this.send([secretOf(name, values)]);
  }

  /** Puts stand-ins on the nodes. `apply` does that by itself; a pod from elsewhere would first fail to pull. */
  public load(...images: readonly string[]): void {
    for (const name of this.own.isLocal ? images : []) {
      if (this.missingImages.has(name)) continue;
      if (!this.images.has(name)) this.own.machine.load(name, this.props.imageOf(shortName(name)));
      this.images.add(name);
    }
  }

  /** Starts more nodes. `apply` does that for a set with more servers. */
  public ensureNodes(count: number): void {
    const { machine } = this.own;
    if (machine.nodes.length >= count) return;
    machine.ensureNodes(count);
    for (const name of this.images) machine.load(name, this.props.imageOf(shortName(name)));
    if (this.isEnforcing) machine.enforcePolicies();
  }

  /** Runs kubectl in the namespace. Returns what it prints, or throws its error. It blocks: use `type` for waits. */
  public kubectl(args: readonly string[], input?: object | string): string {
    return this.own.kubectl(args, input);
  }

  /** Runs a command line in bash, as a user of the namespace types it. Returns what it prints, or throws that. */
  public async type(commands: string, input = '', seconds = TIMEOUT): Promise<string> {
    const { status, stdout, stderr } = await this.own.bash(`exec 2>&1\n${commands}`, seconds, input);
    if (status !== 0) throw new Error(`${commands}\n${stdout}${stderr}`);
    return stdout;
  }

  /** Waits until the set has all of its pods and no others, and each is ready with the current template. */
  public async rolledOut(name: string): Promise<void> {
    const generation = Number(
      await this.type(`kubectl get statefulset ${name} --output=jsonpath={.metadata.generation}`),
    );
    await this.until(`${name} is rolled out`, () => {
      const { spec, status } = this.sets.get(name) ?? {};
      const pods = [...this.pods.values()].filter(({ metadata }) => metadata.ownerReferences?.[0].name === name);
      return (
        status?.observedGeneration >= generation &&
        pods.length === spec.replicas &&
        pods.every(
          ({ ready, metadata }) => ready && metadata.labels['controller-revision-hash'] === status.updateRevision,
        )
      );
    });
  }

  /** Also waits until its logins work, which is only after a restore that the program asks for. */
  public async settled(name: string): Promise<void> {
    await this.rolledOut(name);
    const accounts = (
      await this.type(`kubectl get deployment ${name}-accounts --ignore-not-found --output=name`)
    ).trim();
    if (accounts)
      await this.until(`the logins of ${name} work`, () =>
        this.type(`kubectl rollout status ${accounts} --timeout=10s`).then(
          () => true,
          () => false,
        ),
      );
  }

  public async until(description: string, condition: () => boolean | Promise<boolean>): Promise<void> {
    for (const end = Date.now() + TIMEOUT * 1000; !(await condition()); await pause(0.25)) {
      if (this.fault) throw this.fault;
      if (Date.now() > end) throw new Error(`not within ${TIMEOUT} seconds: ${description}\n${this.describe()}`);
    }
  }

  /**
   * Repeats a command until it succeeds, with `seconds` more between the attempts, and returns its output. A program that
   * the image lacks ends the wait at once.
   */
  public async untilSucceeds(description: string, attempt: () => Promise<Result>, seconds = 0.5): Promise<string> {
    let last: Result | undefined;
    await this.until(description, async () => {
      if (last) await pause(seconds);
      last = await attempt();
      if (last.status === COMMAND_NOT_FOUND) throw new Error(`a program is missing: ${description}`);
      return last.status === 0;
    }).catch((error) => {
      throw new Error(`${last?.stdout}${last?.stderr}\n${error.message}`);
    });
    return last!.stdout.trim();
  }

  public pod(name: string): Pod {
    const pod = this.pods.get(name);
    if (!pod) throw new Error(`there is no pod ${name}`);
    return pod;
  }

  public areReady(...names: readonly string[]): boolean {
    return names.every((name) => this.pods.get(name)?.ready);
  }

  /** Like `kubectl exec`. It waits for a pod that `apply` has just created, but not for a pod of a set. */
  public async exec(pod: string, container: string, command: readonly string[], seconds?: number): Promise<Result> {
    const isStarting = (found = this.pods.get(pod)) =>
      found?.status.phase === 'Pending' && !found.metadata.ownerReferences;
    await this.until(`${pod} has started`, () => !isStarting());
    return exec(this.own, pod, container, command, seconds);
  }

  /**
   * Runs the pod of a Job or CronJob, or of another template, and returns its result. `change` replaces values of
   * environment variables.
   */
  public async run(
    name: string,
    given: any = this.templateOf(name),
    change: { readonly [variable: string]: string } = {},
  ): Promise<Result> {
    const spec = structuredClone({ ...given.spec, restartPolicy: 'Never' });
    for (const { env = [] } of spec.containers)
      for (const variable of env) variable.value = change[variable.name] ?? variable.value;
    this.apply([{ kind: 'Pod', metadata: { ...given.metadata, name }, spec }]);
    const pod = this.pod(name);
    await this.until(`${name} has ended`, () => pod.hasEnded);
    const isSidecar = (each: string) =>
      spec.initContainers?.some((init: any) => init.name === each && init.restartPolicy === 'Always');
    const failed = pod.statuses.find(({ name: each, state }) => state.terminated?.exitCode && !isSidecar(each));
    const result = pod.resultOf(failed?.name ?? spec.containers[0].name);
    this.kubectl(['delete', 'pod', name, '--wait=false']);
    await this.until(`${name} is gone`, () => !this.known.has(pod.metadata.uid));
    return result;
  }

  /**
   * Like `kubectl delete pod`. It returns when the containers have ended, before the pod is replaced. With a grace period
   * of 0, they are killed without a signal to stop.
   */
  public async delete(name: string, grace?: number, absence = this.absence): Promise<void> {
    await this.deleteAll([this.pod(name)], grace, absence);
  }

  /** Kills pods at the same moment, as a power cut does. They stay away until `bringBack`. */
  public async powerOff(...names: readonly string[]): Promise<void> {
    for (const name of names) this.absent.add(name);
    const pods = names.map((name) => this.pod(name));
    if (this.props.losesUnsynced) {
      // First stop them all, which is quick. Then cut them off, or the kernel would close their connections.
      for (const pod of pods) pod.setFrozen(true);
      for (const pod of pods) pod.setCutOff(true);
      for (const claim of pods.flatMap(({ spec }) => claimsOf(spec))) this.claims.change('cut-power', claim);
    }
    await this.deleteAll(pods, 0, this.absence);
  }

  public bringBack(...names: readonly string[]): void {
    for (const name of names) this.absent.delete(name);
  }

  /**
   * Switches nodes off during some work. Unlike `powerOff`, it tells the control plane nothing: the pods stay in the API
   * and in their Services until the nodes count as lost. Pods of other namespaces are only cut off.
   */
  public async withoutNodes(nodes: readonly string[], work: () => Promise<unknown>): Promise<void> {
    const { machine } = this.own;
    const pods = [...this.pods.values()].filter(({ spec, hasEnded }) => nodes.includes(spec.nodeName) && !hasEnded);
    const setOff = (isOff: boolean): void => {
      for (const node of nodes) machine.setCutOff(node, isOff);
      for (const node of nodes) machine.setKubeletFrozen(node, isOff);
    };
    for (const pod of pods) pod.setFrozen(true);
    setOff(true);
    try {
      for (const claim of pods.flatMap(({ spec }) => claimsOf(spec))) this.claims.change('cut-power', claim);
      for (const pod of pods) pod.kill();
      await work();
    } finally {
      // Only a new pod mounts its volume again.
      this.kubectl(['delete', 'pod', ...pods.map(({ name }) => name), '--ignore-not-found', '--force', '--wait=false']);
      setOff(false);
    }
  }

  /** Stops the kubelet of a node, or lets it go on. Unlike `Pod.setKubeletFrozen`, this outlasts the node's pods. */
  public setKubeletFrozen(node: string, isFrozen: boolean): void {
    this.own.machine.setKubeletFrozen(node, isFrozen);
  }

  /** Gives the next pod of this name the address of a pod that is gone by then. */
  public chooseAddress(pod: string, address: string): void {
    this.own.machine.chooseAddress(this.namespace, pod, address);
    this.addresses.set(pod, address);
  }

  /** Takes a label from all nodes. Returns a function that gives it back. */
  public withoutNodeLabel(key: string): () => void {
    const values = this.own.machine.nodes.map((node) => [node, this.own.get('node', node).metadata.labels[key]]);
    this.kubectl(['label', 'nodes', '--all', `${key}-`]);
    return () =>
      values.forEach(([node, value]) => this.kubectl(['label', 'node', node, '--overwrite', `${key}=${value}`]));
  }

  /** Creates a claim with another size than its template has. Call it before a pod uses the claim. */
  public provision(name: string, mebibytes: number): void {
    this.claims.ensure(name, mebibytes);
  }

  /** Fills a volume until this share of it is free. Returns a function that frees the space, as if the volume grew. */
  public fillClaim(name: string, free: number): () => void {
    const { blocks, bsize } = statfsSync(this.claim(name));
    const blocksToFill = (): number => Math.floor(statfsSync(this.claim(name)).bavail - free * blocks);
    // No server looks into this folder. XFS lacks it.
    const folder = join(this.claim(name), 'lost+found');
    mkdirSync(folder, { recursive: true });
    const file = join(folder, `ballast-${randomUUID()}`);
    // XFS refuses a request for all of its free blocks, and a server may take some blocks in the meantime.
    let filled = 0;
    for (let step = blocksToFill(); step > 0; step = Math.min(step, blocksToFill())) {
      const { status } = spawnSync('fallocate', [`--offset=${filled * bsize}`, `--length=${step * bsize}`, file]);
      if (status === 0) filled += step;
      else step = Math.floor(step / 2);
    }
    if (blocksToFill() * bsize > 2 ** 20) throw new Error(`cannot fill ${name}: ${blocksToFill()} blocks are left`);
    return () => rmSync(file, { force: true });
  }

  /** Replaces the disk of a claim with an empty one. No pod may use it. */
  public loseClaim(name: string): void {
    this.claims.change('wipe', name);
  }

  public copyClaim(from: string, to: string): void {
    execFileSync('cp', ['--archive', '--no-target-directory', this.claim(from), this.claim(to)]);
  }

  /** The folder of a claim, for tests that inspect its files. A claim that does not exist is created. */
  public claim(name: string): string {
    return this.claims.folderOf(name);
  }

  public async end(): Promise<void> {
    clearInterval(this.timer);
    this.fault ??= new Error('the test has ended');
    for (const pod of this.held.keys()) this.setFinalizers(pod, []);
    if (this.own.isLocal) this.own.uncordonNodes();
    this.own.end();
    if (!this.own.isLocal) return;
    for (const pod of this.known.values()) {
      if (pod.spec.nodeName) pod.kill();
      pod.mend();
    }
    for (const address of this.routed.values()) this.own.machine.route(address);
  }

  /** The states of the pods with the ends of their logs, and the latest warnings. */
  public describe(): string {
    const warnings = this.kubectl(['events', '--types=Warning'])
      .split('\n')
      .slice(-12)
      .map((line) => line.slice(0, 400));
    return [
      ...[...this.pods.values()].flatMap((pod) => [
        `--- ${pod.name}${pod.ready ? '' : ' is not ready'}, restarted ${pod.restarts} times`,
        ...pod.containerNames.map((name) => `${name}: ${excerpt(pod.log(name))}`),
      ]),
      ...warnings,
    ].join('\n');
  }

  private send(objects: readonly any[]): void {
    if (objects.length === 0) return;
    const items = objects.map((object) => ({
      apiVersion: 'v1',
      ...object,
      metadata: { ...object.metadata, namespace: this.namespace },
    }));
    // No registry has the stand-ins. Kubernetes would ask one for each image without a tag.
    const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items }, (key, value) =>
      this.own.isLocal && /^(initC|c)ontainers$/.test(key)
        ? value?.map((container: any) => ({ ...container, imagePullPolicy: 'IfNotPresent' }))
        : value,
    );
    const applied = JSON.parse(
      this.kubectl(['apply', '--server-side', '--force-conflicts', '--filename=-', '--output=json'], list),
    );
    for (const object of applied.items ?? [applied]) if (object.kind === 'Pod') this.see(object, false);
  }

  private see(object: any, isGone: boolean): void {
    const { uid, name } = object.metadata;
    const pod = this.known.get(uid) ?? new Pod(object, this.own);
    pod.update(object, isGone);
    if (isGone) this.known.delete(uid);
    else this.known.set(uid, pod);
    if (!pod.stopping || !pod.hasEnded) this.pods.set(name, pod);
    else if (this.pods.get(name) === pod) this.pods.delete(name);
    this.load(...imagesOf(pod.spec));
    this.route(pod);
  }

  /** Routes a chosen address to the node of its pod, for as long as that runs. */
  private route(pod: Pod): void {
    const chosen = this.addresses.get(pod.name);
    if (chosen && pod.status.podIP === chosen && !pod.stopping) {
      this.own.machine.route(chosen, pod.spec.nodeName);
      this.own.machine.chooseAddress(this.namespace, pod.name);
      this.addresses.delete(pod.name);
      this.routed.set(pod, chosen);
    } else if (pod.hasEnded && this.routed.has(pod)) {
      this.own.machine.route(this.routed.get(pod)!);
      this.routed.delete(pod);
    }
  }

  private async deleteAll(pods: readonly Pod[], grace: number | undefined, absence: number): Promise<void> {
    for (const pod of pods) this.hold(pod, absence);
    const period = grace === undefined ? [] : [`--grace-period=${grace}`, ...(grace === 0 ? ['--force'] : [])];
    const killed = grace === 0 && this.own.isLocal ? pods.filter(({ spec }) => spec.nodeName) : [];
    // A stopped process cannot act on the signal of the kubelet.
    for (const pod of killed) pod.setFrozen(true);
    // During a rollout, a controller may have deleted a pod a moment ago.
    this.kubectl(['delete', 'pod', ...pods.map(({ name }) => name), '--ignore-not-found', '--wait=false', ...period]);
    for (const pod of killed) pod.kill();
    await this.until(`${pods.map(({ name }) => name).join(', ')} ended`, () =>
      pods.every((pod) => pod.stopping && pod.hasEnded),
    );
    await Promise.all(pods.map((pod) => pod.logsEnded()));
    await pause(absence);
    // The caller goes on before the next round of `holdAndRelease`, and may still replace the disk.
    for (const pod of pods) this.held.set(pod, { absence: 0 });
    // A pod without a controller can be applied again at once.
    if (pods.every(({ metadata }) => !metadata.ownerReferences)) this.holdAndRelease();
  }

  private hold(pod: Pod, absence: number): void {
    if (!this.held.has(pod) && !pod.stopping) this.setFinalizers(pod, [FINALIZER]);
    this.held.set(pod, { absence, until: Infinity });
  }

  private holdAndRelease(): void {
    for (const pod of this.pods.values()) {
      if (this.held.has(pod) || pod.stopping || (!this.absent.has(pod.name) && this.absence === 0)) continue;
      this.setFinalizers(pod, [FINALIZER]);
      this.held.set(pod, { absence: this.absence });
    }
    for (const [pod, hold] of this.held) {
      if (!pod.stopping || !pod.hasEnded) continue;
      hold.until ??= Date.now() + hold.absence * 1000;
      if (this.absent.has(pod.name) || Date.now() < hold.until) continue;
      this.held.delete(pod);
      this.setFinalizers(pod, []);
    }
  }

  private setFinalizers(pod: Pod, finalizers: readonly string[]): void {
    try {
      this.kubectl([
        'patch',
        'pod',
        pod.name,
        '--type=merge',
        '--patch',
        JSON.stringify({ metadata: { uid: pod.metadata.uid, finalizers } }),
      ]);
    } catch (error) {
      // Unless a controller has just deleted the pod.
      const found = this.own.get('pod', pod.name)?.metadata;
      if (found?.uid === pod.metadata.uid && !found.deletionTimestamp) throw error;
    }
  }

  private templateOf(name: string): any {
    const [, template] = [...this.tasks].find(([task]) => task.startsWith(name)) ?? [];
    if (!template) throw new Error(`there is no task ${name}`);
    return template;
  }

  private guarded(action: () => void): void {
    try {
      action();
    } catch (error) {
      this.fault ??= error;
    }
  }
}

const idOf = ({ kind, metadata }: any): string => `${kind}/${metadata.name}`;

const imagesOf = (spec: any): string[] =>
  [...(spec.initContainers ?? []), ...spec.containers].map(({ image }) => image);

const secretOf = (name: string, values: Secrets[string]): object => ({
  kind: 'Secret',
  metadata: { name },
  data: Object.fromEntries(Object.entries(values).map(([key, value]) => [key, Buffer.from(value).toString('base64')])),
});

/** The last errors in a log, and its end. */
function excerpt(log: string): string {
  const lines = log.split('\n');
  return [
    ...lines
      .slice(0, -15)
      .filter((each) => /ERROR|FATAL|\[error\]/.test(each))
      .slice(-10),
    ...lines.slice(-15),
  ].join('\n');
}
