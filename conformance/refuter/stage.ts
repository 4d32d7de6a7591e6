/** One case on a real control plane: its objects as watches report them, and what a user can do to them. */
import { Client } from './client';
import { Draft, HOST, imageOf } from './draft';
import { Kubelets, State } from './kubelets';
import type { Plane } from './plane';
import { Rest } from './rest';
import { createAll, readyNode, setUp, volumeToProvision } from './setup';
import type { Change } from '../../test/cluster-bench/api';
import { isReady } from '../../test/cluster-bench/bench';

export const BROKEN = 'broken';

export const isTerminating = (object: any): boolean => object.metadata.deletionTimestamp !== undefined;
export const hasNode = (pod: any): boolean => pod.spec.nodeName !== undefined;
const imageIn = ({ containers }: any): string => containers[0].image;

/** Milliseconds: DeletionTimeout in disruption.go, and the second that a timestamp leaves out. */
const DISRUPTION_TIMEOUT = 121_000;

/** A budget counts an evicted pod as down until its controller sees the pod terminate, or until that timeout. */
export const awaitsEvictedPod = ({ status }: any, now: number): boolean =>
  Object.values<string>(status?.disruptedPods ?? {}).some((since) => now - Date.parse(since) < DISRUPTION_TIMEOUT);

/** A case begins when these objects are in force. Otherwise, a play and a replay could meet different clusters. */
const IS_IN_FORCE: { readonly [kind: string]: (object: any) => boolean } = {
  Node: () => true,
  Pod: () => true,
  ResourceQuota: ({ status }) => status.used !== undefined,
  PersistentVolumeClaim: ({ status }) => status.phase === 'Bound',
};

export class Stage {
  public readonly client: Client;
  public readonly kubelets: Kubelets;
  /** Each gets a change, and the object as it was before. */
  public readonly watchers: ((change: Change, before: any) => void)[] = [];
  /** The StatefulSet as the last edit has left it. */
  public set: any;
  /** By kind and name. */
  private readonly objects = new Map<string, any>();
  private readonly rest: Rest;
  private wake?: () => void;

  constructor(
    plane: Plane,
    public readonly draft: Draft,
  ) {
    const isBusy = (): boolean =>
      this.all('PersistentVolumeClaim').some((claim) => volumeToProvision(draft, claim)) ||
      this.all('PodDisruptionBudget').some((budget) => awaitsEvictedPod(budget, Date.now()));
    this.rest = new Rest(() => plane.nextBeat(), isBusy);
    this.client = new Client(plane, this.rest);
    this.kubelets = new Kubelets(
      this.client,
      () => this.all('Pod'),
      (pod) => this.usualStateOf(pod),
    );
    plane.watchers.set(draft.name, (change) => this.see(change));
  }

  /** The pods of the StatefulSet, in the order of their ordinals. */
  public get pods(): any[] {
    return this.all('Pod')
      .filter((pod) => this.isOwn(pod))
      .sort((a, b) => this.slotOf(a) - this.slotOf(b));
  }

  public all(kind: string): any[] {
    return [...this.objects.values()].filter((object) => object.kind === kind);
  }

  public find(kind: string, name: string): any {
    return this.objects.get(`${kind} ${name}`);
  }

  /** Whether a pod or a PVC is of the StatefulSet. */
  public isOwn({ metadata }: any): boolean {
    return /db-\d+$/.test(metadata.name);
  }

  /** The ordinal of a pod or a PVC, counted from 0. */
  public slotOf({ metadata }: any): number {
    return Number(metadata.name.split('-').at(-1)) - (this.draft.set.spec.ordinals?.start ?? 0);
  }

  public isUpdated(pod: any): boolean {
    return imageIn(pod.spec) === imageIn(this.set.spec.template.spec);
  }

  /** What a pod does if nothing holds it up. A kubelet waits for readiness gates, and no controller sets them here. */
  public usualStateOf(pod: any, isUp: (pod: any) => boolean = () => true): State | undefined {
    if (isTerminating(pod)) return 'stopped';
    if (!this.isOwn(pod)) return 'ready';
    if (imageIn(pod.spec) === imageOf(BROKEN)) return undefined;
    const works = (each: any): boolean =>
      hasNode(each) && !isTerminating(each) && imageIn(each.spec) !== imageOf(BROKEN) && isUp(each);
    // A counterexample for every replica count can start with fewer members than the manifest has.
    const needed = Math.min(this.draft.majority, this.set?.spec.replicas ?? Infinity);
    const hasPeers = !this.draft.votes || this.pods.filter(works).length >= needed;
    return works(pod) && hasPeers && pod.spec.readinessGates === undefined ? 'ready' : 'running';
  }

  /** Only these pods are up during the work. The others have failed, or are slow to start. */
  public async withOnly(isUp: (pod: any) => boolean, work: () => Promise<unknown>): Promise<void> {
    const { script } = this.kubelets;
    this.kubelets.script = (pod) => this.usualStateOf(pod, isUp);
    await work();
    this.kubelets.script = script;
  }

  /** Returns once the watches show the objects, and the controller has counted the quotas. */
  public async setUp(): Promise<void> {
    await setUp(this.client, this.draft);
    const watched = this.draft.objects.filter(({ kind }) => kind in IS_IN_FORCE);
    const isSeen = ({ kind, metadata }: any): boolean => {
      const object = this.find(kind, metadata.name);
      return object !== undefined && IS_IN_FORCE[kind](object);
    };
    await this.until(() => watched.every(isSeen));
  }

  /** Asks after each change of the case, and returns false if the case comes to rest first. */
  public async reaches(isSo: () => boolean | Promise<boolean>): Promise<boolean> {
    for (;;) {
      const changed = new Promise<'change'>((resolve) => (this.wake = () => resolve('change')));
      this.kubelets.tend();
      if (await isSo()) return true;
      if ((await Promise.race([changed, this.rest.next()])) !== 'change') return false;
    }
  }

  /** For something that is sure to come. */
  public async until(isSo: () => boolean): Promise<void> {
    while (!isSo()) await new Promise<void>((resolve) => (this.wake = resolve));
  }

  public async rests(): Promise<void> {
    await this.reaches(() => false);
  }

  /** Whether the controller has seen the last edit, and so many available pods. */
  public counts(available: number): boolean {
    const { metadata, status } = this.find('StatefulSet', 'db') ?? {};
    return (
      metadata?.uid === this.set.metadata.uid &&
      status.observedGeneration === this.set.metadata.generation &&
      status.availableReplicas === available
    );
  }

  public isSettled(): boolean {
    const { replicas, updateStrategy } = this.set.spec;
    const partition = updateStrategy.type === 'OnDelete' ? replicas : (updateStrategy.rollingUpdate?.partition ?? 0);
    const isDone = (pod: any, index: number): boolean =>
      this.slotOf(pod) === index && isReady(pod) && (index < partition || this.isUpdated(pod));
    return this.pods.length === replicas && this.pods.every(isDone) && this.counts(replicas);
  }

  /** After a refused write, the controller backs off for longer than a rest takes. So an annotation wakes it once. */
  public async settles(): Promise<boolean> {
    if (await this.reaches(() => this.isSettled())) return true;
    const annotations = { 'example.com/woken': new Date().toISOString() };
    await this.patch(this.setPath, { metadata: { annotations } });
    return this.reaches(() => this.isSettled());
  }

  public async install(change: (spec: any) => unknown = () => undefined): Promise<void> {
    const set = structuredClone(this.draft.set);
    change(set.spec);
    await createAll(this.client, [set]);
    this.set = await this.client.ask((api) => api.get(this.setPath));
  }

  public uninstall(): Promise<void> {
    return this.client.ask((api) => api.deleteGracefully(this.setPath));
  }

  public async edit(spec: object): Promise<void> {
    await this.patch(this.setPath, { spec });
    this.set = await this.client.ask((api) => api.get(this.setPath));
  }

  /** Writes the StatefulSet and the budgets of other manifests. */
  public async apply({ name, set, others }: Draft): Promise<void> {
    for (const { kind, metadata, spec } of others) {
      if (kind !== 'PodDisruptionBudget') continue;
      await this.patch(`/apis/policy/v1/namespaces/${name}/poddisruptionbudgets/${metadata.name}`, { spec });
    }
    await this.edit(set.spec);
  }

  public setImage(image: string): Promise<void> {
    return this.edit({ template: { spec: { containers: [{ name: 'db', image }] } } });
  }

  public change(resource: 'pods' | 'persistentvolumeclaims', name: string, change: object): Promise<void> {
    return this.patch(`/api/v1/namespaces/${this.draft.name}/${resource}/${name}`, change);
  }

  public deletePod(name: string): Promise<void> {
    return this.client.ask((api) => api.deleteGracefully(`/api/v1/namespaces/${this.draft.name}/pods/${name}`));
  }

  /** Returns once the node controller has set or removed the taint of the cordon. */
  public async cordon(node: string, unschedulable: boolean): Promise<void> {
    await this.patch(`/api/v1/nodes/${node}`, { spec: { unschedulable } });
    const isTainted = (): boolean =>
      (this.find('Node', node).spec.taints ?? []).some(({ key }: any) => key === 'node.kubernetes.io/unschedulable');
    await this.until(() => isTainted() === unschedulable);
  }

  /** Adds a node like this node, with another name. */
  public async addSuccessorOf({ metadata, ...node }: any): Promise<void> {
    const name = `${metadata.name}-new`;
    const successor = { ...node, metadata: { name, labels: { ...metadata.labels, [HOST]: name } } };
    this.draft.nodes.push(successor);
    await createAll(this.client, [readyNode(successor)]);
    await this.until(() => this.find('Node', name) !== undefined);
  }

  public async deleteNode(name: string): Promise<void> {
    await this.client.ask((api) => api.deleteGracefully(`/api/v1/nodes/${name}`));
    await this.until(() => this.find('Node', name) === undefined);
  }

  /** Returns without an error if budgets refuse. */
  public async evict(name: string): Promise<void> {
    try {
      await this.client.ask((api) => api.evict(this.draft.name, name));
    } catch (error) {
      if (!String(error).includes('more than one PodDisruptionBudget')) throw error;
    }
  }

  /** Evicts as `kubectl drain` does, until the pods that were on the node are gone. The node stays cordoned. */
  public async drains(node: string): Promise<boolean> {
    await this.cordon(node, true);
    const uids = this.pods.filter(({ spec }) => spec.nodeName === node).map(({ metadata }) => metadata.uid);
    const left = (): any[] => this.pods.filter(({ metadata }) => uids.includes(metadata.uid));
    return this.reaches(async () => {
      for (const pod of left().filter((each) => !isTerminating(each))) await this.evict(pod.metadata.name);
      return left().length === 0;
    });
  }

  private get setPath(): string {
    return `/apis/apps/v1/namespaces/${this.draft.name}/statefulsets/db`;
  }

  private patch(path: string, change: object): Promise<void> {
    return this.client.ask((api) => api.patch(path, change));
  }

  private see(change: Change): void {
    const { type, object } = change;
    const key = `${object.kind} ${object.metadata.name}`;
    const before = this.objects.get(key);
    if (type === 'DELETED') this.objects.delete(key);
    else this.objects.set(key, object);
    const volume = object.kind === 'PersistentVolumeClaim' && volumeToProvision(this.draft, object);
    if (volume) this.client.inBackground(createAll(this.client, [volume]));
    for (const watcher of this.watchers) watcher(change, before);
    // The scheduler rewrites its message whenever a node of another case changes.
    if (type === 'MODIFIED' && object.kind === 'Pod' && !hasNode(object) && !isTerminating(object)) return;
    this.rest.noteChange();
    this.kubelets.tend();
    this.wake?.();
  }
}
