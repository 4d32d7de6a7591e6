/** The StatefulSet `db` of one namespace on a real control plane, with a record of the controller's deletions. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { database, namespaceObject, textOf } from './program';
import type { Diagnosis } from '../../src/diagnose';
import type { Gates } from '../../src/kubernetes/gates';
import { Bench, Distribution, isReady } from '../cluster-bench/bench';
import { soundCondition } from '../cluster-bench/pod-faults';
import { diagnosisOfText } from '../diagnose/live';
import { pause } from '../nodes/processes';

const UNSTICK = join(__dirname, '../../docs/how-to/unstick-a-rollout.md');

/** The pods whose probe fails: by UID, or by namespace and name if a replacement fails too. */
const sick = new Set<string>();

export async function startBench(distribution: Distribution = {}, gates: Gates = {}): Promise<Bench> {
  const bench = await Bench.withoutNodes(
    (pod, around) =>
      sick.has(pod.metadata.uid) || sick.has(`${pod.metadata.namespace}/${pod.metadata.name}`)
        ? { stage: 'running' }
        : soundCondition(pod, around),
    gates,
    distribution,
  );
  await addNode(bench, 'node-0');
  return bench;
}

export const addNode = (bench: Bench, name: string): Promise<void> =>
  bench.nodes.add(name, { 'topology.kubernetes.io/zone': 'zone-a' }, { cpu: '64', memory: '64Gi', pods: '500' });

/** The API server compiles changed policies once in a second. */
export const RELOAD = 3;

/** Returns when the pods are ready, and the guards are in force. */
export async function deploy(bench: Bench, namespace: string, objects = database(namespace)): Promise<Stage> {
  const stage = new Stage(bench, namespace);
  await bench.apply(textOf([namespaceObject(namespace), ...objects]));
  await Promise.all([stage.settled(), pause(RELOAD)]);
  return stage;
}

export interface Deletion {
  readonly pod: string;
  /**
   * The longest time for which another pod had been down, in milliseconds. That time begins again when the pod is gone.
   * Undefined if all others were ready.
   */
  readonly otherWasDown?: number;
}

function stateOf(pod: any): string {
  if (pod === undefined) return 'gone';
  const readiness = isReady({ ...pod, metadata: {} }) ? 'ready' : 'unready';
  return pod.metadata.deletionTimestamp ? `terminating and ${readiness}` : readiness;
}

export class Stage {
  /** The deletions of ready pods, without evictions and without `deleteByHand`. */
  public readonly deletions: Deletion[] = [];
  /** Each change of a pod, with its time. */
  public readonly history: string[] = [];
  private readonly downSince = new Map<string, number>();
  private readonly byHand = new Set<string>();
  private pods = new Map<string, any>();
  private readonly watcher = (): void => this.look();

  constructor(
    public readonly bench: Bench,
    public readonly namespace: string,
  ) {
    bench.nodes.watchers.add(this.watcher);
    this.look();
  }

  public end(): void {
    this.bench.nodes.watchers.delete(this.watcher);
  }

  public kubectl(args: string): Promise<string> {
    return this.bench.type(`kubectl -n ${this.namespace} ${args}`);
  }

  public pod(ordinal: number): any {
    return this.pods.get(`db-${ordinal}`);
  }

  public get size(): number {
    return this.pods.size;
  }

  public edit(spec: object): Promise<void> {
    return this.bench.api.patch(`/apis/apps/v1/namespaces/${this.namespace}/statefulsets/db`, { spec });
  }

  public setImage(tag: string | number): Promise<void> {
    return this.edit({ template: { spec: { containers: [{ name: 'server', image: `example.com/server:${tag}` }] } } });
  }

  public setSick(ordinal: number, isSick: boolean): void {
    const uid = this.pod(ordinal)?.metadata.uid;
    if (isSick) sick.add(uid);
    else [uid, `${this.namespace}/db-${ordinal}`].forEach((key) => sick.delete(key));
  }

  /** Unlike `takeDown`, it also holds for each pod that replaces this pod. */
  public keepDown(ordinal: number): Promise<void> {
    sick.add(`${this.namespace}/db-${ordinal}`);
    return this.takeDown(ordinal);
  }

  public async takeDown(ordinal: number): Promise<void> {
    this.setSick(ordinal, true);
    await this.until(`db-${ordinal} is not ready`, () => !isReady(this.pod(ordinal)));
  }

  /** After its deletion, the pod stays ready until there is a ConfigMap `remedy`. */
  public async keepStopping(ordinal: number): Promise<void> {
    await this.kubectl(`annotate pod db-${ordinal} 'bench/program=${JSON.stringify({ hangs: true })}'`);
  }

  /** As after an eviction by its kubelet. */
  public async fail(ordinal: number): Promise<void> {
    const status = { phase: 'Failed', conditions: [{ type: 'Ready', status: 'False' }] };
    await this.bench.api.patch(`/api/v1/namespaces/${this.namespace}/pods/db-${ordinal}/status`, { status });
  }

  public async deleteByHand(ordinal: number): Promise<void> {
    this.byHand.add(this.pod(ordinal).metadata.uid);
    await this.kubectl(`delete pod db-${ordinal} --wait=false`);
  }

  /** Waits until the controller has been refused several times with such a message. */
  public refused(message: RegExp): Promise<void> {
    return this.until(`a refusal matches ${message}`, async () => {
      const { items } = await this.bench.api.get(
        `/api/v1/namespaces/${this.namespace}/events?fieldSelector=reason=FailedDelete`,
      );
      return items.some((event: any) => message.test(event.message) && event.count > 4);
    });
  }

  /** The answer to the manual's command. */
  public async diagnosis(): Promise<Diagnosis> {
    const [listing] = /^kubectl get \S+ -o yaml/m.exec(readFileSync(UNSTICK, 'utf8'))!;
    const live = await this.bench.type(`${listing} -n ${this.namespace}`);
    return diagnosisOfText(live, { clock: { now: Date.now() / 1000, isPiped: true } });
  }

  /** Types each command that `diagnose` prints for the StatefulSet, and returns its state. */
  public async followDiagnosis(): Promise<string> {
    const [{ state, steps }] = (await this.diagnosis()).sets;
    for (const command of steps.flatMap((step) => step.command ?? [])) await this.bench.type(command);
    return state;
  }

  public settled(): Promise<void> {
    return this.bench.settled(this.namespace);
  }

  public async until(what: string, isSo: () => boolean | Promise<boolean>): Promise<void> {
    for (const end = Date.now() + 60_000; !(await isSo()); await pause(0.2)) {
      if (Date.now() > end)
        throw new Error(
          `not so: ${what}\n${await this.kubectl('get pods')}${await this.kubectl('events --types=Warning')}`,
        );
    }
  }

  public note(event: string): void {
    this.history.push(`${new Date().toISOString().slice(14, -1)} ${event}`);
  }

  private look(): void {
    const before = this.pods;
    this.pods = new Map(this.bench.nodes.all('Pod', this.namespace).map((pod) => [pod.metadata.name, pod]));
    for (const name of new Set([...before.keys(), ...this.pods.keys()])) {
      const state = stateOf(this.pods.get(name));
      if (state !== stateOf(before.get(name))) this.note(`${name} is ${state}`);
      // A status that still counts this pod is no longer refused, and can be on its way.
      if (!this.pods.has(name)) this.downSince.set(name, Date.now());
    }
    for (const [name, pod] of this.pods) {
      const wasReady = before.has(name) && isReady(before.get(name));
      const isEvicted = pod.status.conditions?.some(({ type }: any) => type === 'DisruptionTarget');
      if (wasReady && pod.metadata.deletionTimestamp && !isEvicted && !this.byHand.has(pod.metadata.uid)) {
        // A missing pod above this one has been scaled away.
        const times = [...this.downSince].flatMap(([other, since]) =>
          other < name || this.pods.has(other) ? Date.now() - since : [],
        );
        this.deletions.push({ pod: name, otherWasDown: times.length > 0 ? Math.max(...times) : undefined });
      }
      if (isReady(pod)) this.downSince.delete(name);
      else if (!this.downSince.has(name)) this.downSince.set(name, Date.now());
    }
  }
}
