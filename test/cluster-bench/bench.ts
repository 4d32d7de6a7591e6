import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Api, ApiObject, Change } from './api';
import { ControlPlane } from './control-plane';
import { Kubelet, RunningPod } from './kubelet';
import { registerNodes } from './nodes';
import { Volumes } from './volumes';
import type { Gates } from '../../src/kubernetes/gates';
import { installed } from '../engines/shared/servers';
import { pause } from '../nodes/processes';

/** Seconds until a wait fails. Most waits end in a few seconds. */
const TIMEOUT = 60;

/**
 * A real Kubernetes control plane, on which tests type what the product advises. Nodes, containers and disks are fake:
 * a pod is ready as soon as its images can be pulled.
 */
export class Bench {
  /**
   * @param gates feature gates that differ from the defaults
   */
  public static async start(gates: Gates = {}): Promise<Bench> {
    const bench = new Bench(join(installed('kubernetes-1.34'), 'programs', 'bin'), mkdtempSync(join(tmpdir(), 'control-plane-')));
    try {
      await bench.start(gates);
      return bench;
    } catch (error) {
      await bench.end();
      throw error;
    }
  }

  /** Images that cannot be pulled. */
  public readonly missingImages = new Set<string>();
  private controlPlane!: ControlPlane;
  /** The first error of a kubelet or of the storage driver. */
  private fault?: Error;
  /** By namespace. */
  private readonly seen = new Map<string, string[]>();
  private readonly ends: (() => unknown)[];

  private constructor(private readonly programs: string, private readonly folder: string) {
    this.ends = [() => rmSync(folder, { recursive: true, force: true })];
  }

  public get api(): Api {
    return this.controlPlane.api;
  }

  public get kubeconfig(): string {
    return this.controlPlane.kubeconfig;
  }

  public async end(): Promise<void> {
    for (const end of this.ends.splice(0).reverse()) await end();
  }

  /**
   * Runs a command line in bash, with kubectl on the PATH, as a user of the cluster types it. Returns what it prints, or
   * throws that if it fails.
   */
  public async type(commands: string, input = '', seconds = TIMEOUT): Promise<string> {
    const environment = { PATH: `${this.programs}:${process.env.PATH}`, KUBECONFIG: this.controlPlane.kubeconfig, HOME: this.folder };
    // `timeout` ends the whole command line, also when this process ends.
    const shell = spawn('setpriv', ['--pdeathsig', 'TERM', '--', 'timeout', String(seconds), 'bash', '-c', commands], { env: environment });
    let output = '';
    for (const stream of [shell.stdout, shell.stderr]) stream.setEncoding('utf8').on('data', (part) => { output += part; });
    shell.stdin.on('error', () => undefined).end(input);
    const status = await new Promise((resolve, reject) => shell.on('error', reject).on('close', resolve));
    if (status !== 0) throw new Error(`${commands}\n${output}`);
    return output;
  }

  public async apply(manifests: string): Promise<string> {
    return this.type('kubectl apply -f -', manifests);
  }

  /** Waits until each pod of the StatefulSets in a namespace is ready, and made from the current template. */
  public async settled(namespace: string): Promise<void> {
    const open = async (): Promise<string[]> => {
      const sets: ApiObject[] = (await this.api.get(`/apis/apps/v1/namespaces/${namespace}/statefulsets`)).items;
      const pods: ApiObject[] = (await this.api.get(`/api/v1/namespaces/${namespace}/pods`)).items;
      return sets.flatMap((set) => unsettled(set, pods));
    };
    for (const end = Date.now() + TIMEOUT * 1000; ; await pause(0.2)) {
      if (this.fault !== undefined) throw this.fault;
      const left = await open();
      if (left.length === 0) return;
      if (Date.now() > end) {
        throw new Error(`not settled after ${TIMEOUT} seconds: ${left.join(', ')}\n${await this.describe(namespace)}`);
      }
    }
  }

  /** The objects created and deleted in a namespace since the last call, in order, such as `created Pod db-0`. */
  public changes(namespace: string): string[] {
    const changes = this.seen.get(namespace) ?? [];
    this.seen.delete(namespace);
    return changes;
  }

  /** The volume of each claim in a namespace, which keeps its data as long as it is the same. */
  public async volumes(namespace: string): Promise<{ readonly [claim: string]: string }> {
    const { items } = await this.api.get(`/api/v1/namespaces/${namespace}/persistentvolumeclaims`);
    return Object.fromEntries(items.map(({ metadata, spec }: ApiObject) => [metadata.name, spec.volumeName]));
  }

  /** For the message of a wait that fails. */
  private async describe(namespace: string): Promise<string> {
    return this.type(`kubectl get statefulset,pod,pvc -n ${namespace}; kubectl events -n ${namespace} --types=Warning | tail -n 5`);
  }

  private async start(gates: Gates): Promise<void> {
    this.controlPlane = await ControlPlane.start(this.programs, this.folder, gates);
    this.ends.push(() => this.controlPlane.end());
    const { api } = this;
    const kubelet = new Kubelet(api, (pod) => this.fakePod(pod));
    this.ends.push(() => kubelet.end());
    const volumes = new Volumes(api);
    const watch = (path: string, see: (change: Change) => Promise<void>): void => api.watch(path, (change) => {
      this.note(change);
      see(change).catch((error) => { this.fault ??= error; });
    });
    watch('/api/v1/pods', (change) => kubelet.see(change));
    watch('/api/v1/persistentvolumeclaims', (change) => volumes.seeClaim(change));
    watch('/api/v1/persistentvolumes', (change) => volumes.seeVolume(change));
    await volumes.createClass();
    const nodes = await registerNodes(api);
    this.ends.push(() => nodes.end());
  }

  private fakePod({ spec }: ApiObject): RunningPod {
    const { missingImages } = this;
    return {
      get ready() { return !spec.containers.some(({ image }: any) => missingImages.has(image)); },
      // kubectl delete waits for ever if a new pod has the name before it has begun to watch the old one.
      delete: () => pause(1),
    };
  }

  private note({ type, object: { kind, metadata: { namespace = '', name } } }: Change): void {
    if (type === 'MODIFIED') return;
    this.seen.set(namespace, [...this.seen.get(namespace) ?? [], `${type === 'ADDED' ? 'created' : 'deleted'} ${kind} ${name}`]);
  }
}

/** The pods that a StatefulSet still has to create, replace or delete. */
function unsettled({ metadata: { name, generation }, spec, status }: ApiObject, pods: readonly ApiObject[]): string[] {
  if (status?.observedGeneration !== generation) return [name];
  const start: number = spec.ordinals?.start ?? 0;
  const partition: number = spec.updateStrategy.rollingUpdate?.partition ?? 0;
  const wanted = Array.from({ length: spec.replicas }, (_, index) => ({ pod: `${name}-${start + index}`, isOld: index < partition }));
  const waiting = wanted.flatMap(({ pod, isOld }) => {
    const found = pods.find(({ metadata }) => metadata.name === pod);
    const isCurrent = isOld || found?.metadata.labels?.['controller-revision-hash'] === status.updateRevision;
    return found !== undefined && isReady(found) && isCurrent ? [] : [pod];
  });
  const owned = pods.filter(({ metadata }) => metadata.ownerReferences?.some((owner) => owner.kind === 'StatefulSet' && owner.name === name));
  return [...waiting, ...owned.flatMap(({ metadata }) => wanted.some(({ pod }) => pod === metadata.name) ? [] : [metadata.name])];
}

const isReady = ({ metadata, status }: ApiObject): boolean =>
  metadata.deletionTimestamp === undefined && status.conditions?.some(({ type, status: is }: any) => type === 'Ready' && is === 'True');
