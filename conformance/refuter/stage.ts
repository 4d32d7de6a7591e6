/** One case on a real control plane: its pods as a watch reports them, and what a user can do to them. */
import { Draft, imageOf, READINESS } from './draft';
import { Bench, isReady } from '../../test/cluster-bench/bench';
import { Condition } from '../../test/cluster-bench/pod-faults';
import { pause } from '../../test/nodes/processes';

/** Seconds without a change of a pod, after which an operation is stuck. The scheduler backs off for up to ten. */
const STUCK = 20;
export const BROKEN = 'broken';

export const ordinalOf = (pod: any): number => Number(pod.metadata.name.slice('db-'.length));
const hasTag = (pod: any, tag: string): boolean => pod.spec.containers[0].image === imageOf(tag);

export class Stage {
  public onCreation?: (pod: any) => void;
  /** Called when a ready pod begins to terminate. */
  public onStop?: (pod: any) => void;
  /** The UID of a pod whose server is down. */
  public failed?: string;
  private readonly byName = new Map<string, any>();
  private changedAt = 0;
  private replicas: number;
  private tag = '1';

  constructor(
    private readonly bench: Bench,
    public readonly draft: Draft,
  ) {
    this.replicas = draft.replicas;
  }

  public get pods(): any[] {
    return [...this.byName.values()].sort((a, b) => ordinalOf(a) - ordinalOf(b));
  }

  public get claims(): string[] {
    return this.bench.nodes
      .all('PersistentVolumeClaim', this.draft.name)
      .flatMap(({ metadata }) => (metadata.deletionTimestamp ? [] : [metadata.uid]));
  }

  public isUpdated(pod: any): boolean {
    return hasTag(pod, this.tag);
  }

  public see(type: string, pod: any): void {
    const { name, deletionTimestamp } = pod.metadata;
    if (!name.startsWith('db-')) return;
    const before = this.byName.get(name);
    // The scheduler rewrites its message whenever a node of another case changes.
    if (type !== 'MODIFIED' || pod.spec.nodeName) this.changedAt = Date.now();
    if (type === 'DELETED') this.byName.delete(name);
    else this.byName.set(name, pod);
    if (type === 'ADDED') this.onCreation?.(pod);
    else if (deletionTimestamp && isReady(before)) this.onStop?.(pod);
  }

  /** What the kubelet reports. */
  public conditionOf(pod: any): Condition {
    const works = (each: any): boolean =>
      each.spec.nodeName &&
      !each.metadata.deletionTimestamp &&
      each.metadata.uid !== this.failed &&
      !hasTag(each, BROKEN);
    const votes = this.draft.set.metadata.annotations[READINESS] === 'majority' && this.byName.has(pod.metadata.name);
    const hasPeers = !votes || this.pods.filter(works).length >= this.draft.majority;
    return { stage: works(pod) && hasPeers ? 'ready' : 'running' };
  }

  /** Returns false once no pod has changed for these seconds. */
  public async reaches(isSo: () => boolean | Promise<boolean>, seconds = STUCK): Promise<boolean> {
    for (this.changedAt = Date.now(); !(await isSo()); await pause(0.5)) {
      if (this.bench.nodes.fault) throw this.bench.nodes.fault;
      if (Date.now() - this.changedAt > seconds * 1000) return false;
    }
    return true;
  }

  public settles(seconds?: number): Promise<boolean> {
    const partition = this.draft.set.spec.updateStrategy?.rollingUpdate.partition ?? 0;
    const isDone = (pod: any, index: number): boolean =>
      ordinalOf(pod) === index && isReady(pod) && (index < partition || this.isUpdated(pod));
    return this.reaches(
      () => this.pods.length === this.replicas && this.pods.every(isDone) && this.counts(this.replicas),
      seconds,
    );
  }

  /** Whether the controller has seen that so many pods are available. Ticks except its stale caches. */
  public async counts(available: number): Promise<boolean> {
    return (await this.bench.api.get(`${this.sets}/db`)).status.availableReplicas === available;
  }

  public async install(tag: string): Promise<void> {
    [this.tag, this.replicas] = [tag, this.draft.replicas];
    const set = structuredClone(this.draft.set);
    set.spec.template.spec.containers[0].image = imageOf(tag);
    await this.bench.api.create(this.sets, set);
  }

  public async uninstall(): Promise<void> {
    const { metadata } = await this.bench.api.get(`${this.sets}/db`);
    await this.bench.api.delete(`${this.sets}/db`, metadata.uid);
  }

  public setImage(tag: string): Promise<void> {
    this.tag = tag;
    const template = { spec: { containers: [{ name: 'db', image: imageOf(tag) }] } };
    return this.bench.api.patch(`${this.sets}/db`, { spec: { template } });
  }

  public scale(replicas: number): Promise<void> {
    this.replicas = replicas;
    return this.bench.api.patch(`${this.sets}/db`, { spec: { replicas } });
  }

  public async stopAll(): Promise<void> {
    const names = this.pods.map(({ metadata }) => metadata.name).join(' ');
    await this.bench.type(`kubectl -n ${this.draft.name} delete pod ${names} --wait=false`);
    await this.reaches(() => !this.pods.some(isReady));
  }

  public cordon(node: string, unschedulable: boolean): Promise<void> {
    return this.bench.api.patch(`/api/v1/nodes/${node}`, { spec: { unschedulable } });
  }

  /** Returns without an error if budgets refuse. */
  public async evict(pod: any): Promise<void> {
    try {
      await this.bench.api.evict(this.draft.name, pod.metadata.name);
    } catch (error) {
      if (!String(error).includes('more than one PodDisruptionBudget')) throw error;
    }
  }

  private get sets(): string {
    return `/apis/apps/v1/namespaces/${this.draft.name}/statefulsets`;
  }
}
