import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Api, ApiObject, Change } from './api';
import { ControlPlane, startControlPlane } from './control-plane';
import { soundCondition } from './pod-faults';
import { Script, ScriptedNodes } from './scripted-nodes';
import { Volumes } from './volumes';
import type { Gates } from '../../src/kubernetes/gates';
import { conda, installed, installedBy } from '../engines/shared/servers';
import { pause, resultOf } from '../nodes/processes';

/** Seconds until a wait fails. Most waits end in a few seconds. */
const TIMEOUT = 60;

export interface Distribution {
  /** The folder with the programs of Kubernetes and etcd. @default those of 1.34 */
  readonly programs?: string;
  /** Whether each controller has its own ServiceAccount. @default false */
  readonly hasControllerAccounts?: boolean;
}

export const installKubernetes = (version?: string): string =>
  version === undefined
    ? installed('kubernetes-1.34')
    : installedBy(
        `kubernetes-${version}`,
        conda('/opt/kubernetes', `kubernetes-server=${version}`, `kubernetes-client=${version}`, 'etcd'),
      );

/** A real Kubernetes control plane, on which tests type what the product advises. Nodes, containers and disks are scripted. */
export class Bench {
  /**
   * Starts it with three nodes in three zones, on which each pod is ready unless its image has the tag `missing`.
   *
   * @param gates feature gates that differ from the defaults
   */
  public static async start(gates: Gates = {}): Promise<Bench> {
    const bench = await Bench.withoutNodes(soundCondition, gates);
    for (const [index, zone] of ['zone-a', 'zone-b', 'zone-c'].entries()) {
      const labels = { 'kubernetes.io/os': 'linux', 'topology.kubernetes.io/zone': zone };
      await bench.nodes.add(`node-${index}`, labels, { cpu: '16', memory: '64Gi', pods: '110' });
    }
    return bench;
  }

  public static async withoutNodes(script: Script, gates: Gates = {}, distribution: Distribution = {}): Promise<Bench> {
    const bench = new Bench(
      distribution.programs ?? join(installKubernetes(), 'programs', 'bin'),
      mkdtempSync(join(tmpdir(), 'control-plane-')),
    );
    try {
      await bench.start(script, gates, distribution);
      return bench;
    } catch (error) {
      await bench.end();
      throw error;
    }
  }

  public nodes!: ScriptedNodes;
  private controlPlane!: ControlPlane;
  /** By namespace. */
  private readonly seen = new Map<string, string[]>();
  private readonly ends: (() => unknown)[];

  private constructor(
    private readonly programs: string,
    private readonly folder: string,
  ) {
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
    return this.output(`exec 2>&1\n${commands}`, input, seconds);
  }

  /** The same, but it returns only the standard output. */
  public async output(commands: string, input: string, seconds: number): Promise<string> {
    const env = {
      PATH: `${this.programs}:${process.env.PATH}`,
      KUBECONFIG: this.controlPlane.kubeconfig,
      HOME: this.folder,
    };
    // `timeout` ends the whole command line, also when this process ends.
    const shell = spawn('setpriv', ['--pdeathsig', 'TERM', '--', 'timeout', String(seconds), 'bash', '-c', commands], {
      env,
    });
    const { status, stdout, stderr } = await resultOf(shell, seconds + 5, input);
    if (status !== 0) throw new Error(`${commands}\n${stdout}${stderr}`);
    return stdout;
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
      if (this.nodes.fault !== undefined) throw this.nodes.fault;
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
    return this.type(
      `kubectl get statefulset,pod,pvc -n ${namespace}; kubectl events -n ${namespace} --types=Warning | tail -n 5`,
    );
  }

  private async start(script: Script, gates: Gates, distribution: Distribution): Promise<void> {
    this.controlPlane = await startControlPlane(this.programs, this.folder, gates, distribution.hasControllerAccounts);
    this.ends.push(() => this.controlPlane.end());
    const { api, certificate } = this.controlPlane;
    this.nodes = new ScriptedNodes(api, certificate, script);
    this.ends.push(() => this.nodes.end());
    await this.nodes.start();
    const volumes = new Volumes(api);
    const watch = (path: string, see?: (change: Change) => Promise<void>): void =>
      api.watch(path, (change) => {
        this.note(change);
        see?.(change).catch((error) => {
          this.nodes.fault ??= error;
        });
      });
    watch('/api/v1/pods');
    watch('/api/v1/persistentvolumeclaims', (change) => volumes.seeClaim(change));
    watch('/api/v1/persistentvolumes', (change) => volumes.seeVolume(change));
    await volumes.createClass();
  }

  private note({
    type,
    object: {
      kind,
      metadata: { namespace = '', name },
    },
  }: Change): void {
    if (type === 'MODIFIED') return;
    this.seen.set(namespace, [
      ...(this.seen.get(namespace) ?? []),
      `${type === 'ADDED' ? 'created' : 'deleted'} ${kind} ${name}`,
    ]);
  }
}

/** The pods that a StatefulSet still has to create, replace or delete. */
function unsettled({ metadata: { name, generation }, spec, status }: ApiObject, pods: readonly ApiObject[]): string[] {
  if (status?.observedGeneration !== generation) return [name];
  const start: number = spec.ordinals?.start ?? 0;
  const partition: number = spec.updateStrategy.rollingUpdate?.partition ?? 0;
  const wanted = Array.from({ length: spec.replicas }, (_, index) => ({
    pod: `${name}-${start + index}`,
    isOld: index < partition,
  }));
  const waiting = wanted.flatMap(({ pod, isOld }) => {
    const found = pods.find(({ metadata }) => metadata.name === pod);
    const isCurrent = isOld || found?.metadata.labels?.['controller-revision-hash'] === status.updateRevision;
    return found !== undefined && isReady(found) && isCurrent ? [] : [pod];
  });
  const owned = pods.filter(({ metadata }) =>
    metadata.ownerReferences?.some((owner) => owner.kind === 'StatefulSet' && owner.name === name),
  );
  return [
    ...waiting,
    ...owned.flatMap(({ metadata }) => (wanted.some(({ pod }) => pod === metadata.name) ? [] : [metadata.name])),
  ];
}

export const isReady = ({ metadata, status }: ApiObject): boolean =>
  metadata.deletionTimestamp === undefined &&
  status.conditions?.some(({ type, status: is }: any) => type === 'Ready' && is === 'True');
