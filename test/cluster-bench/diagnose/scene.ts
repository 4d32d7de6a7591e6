import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FaultyNodes } from './faulty-nodes';
import { Program } from './pod-faults';
import { installed } from '../../engines/shared/servers';
import { pause } from '../../nodes/processes';
import { Api } from '../api';
import { ControlPlane } from '../control-plane';
import { Volumes } from '../volumes';

/** Seconds until a wait fails. Controllers look at some things only once a minute. */
const TIMEOUT = 150;

/** A real control plane, on which many situations run at once. */
export interface Cluster {
  readonly api: Api;
  readonly nodes: FaultyNodes;
  readonly environment: NodeJS.ProcessEnv;
  readonly end: () => Promise<void>;
}

export async function startCluster(): Promise<Cluster> {
  const [programs, folder] = [join(installed('kubernetes-1.34'), 'programs', 'bin'), mkdtempSync(join(tmpdir(), 'control-plane-'))];
  const controlPlane = await ControlPlane.start(programs, folder);
  const { api } = controlPlane;
  const [nodes, volumes] = [new FaultyNodes(api, folder), new Volumes(api)];
  const failed = (error: Error): void => { nodes.fault ??= error; };
  await nodes.start();
  api.watch('/api/v1/persistentvolumeclaims', (change) => void volumes.seeClaim(change).catch(failed));
  api.watch('/api/v1/persistentvolumes', (change) => void volumes.seeVolume(change).catch(failed));
  await volumes.createClass();
  await api.create('/apis/storage.k8s.io/v1/storageclasses', classOf('manual'));
  for (const index of [0, 1, 2]) await nodes.add(`shared-${index}`, { pool: 'shared' });
  return {
    api,
    nodes,
    environment: { PATH: `${programs}:${process.env.PATH}`, KUBECONFIG: controlPlane.kubeconfig, HOME: folder },
    end: async () => {
      nodes.end();
      await controlPlane.end();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

export const classOf = (name: string): object =>
  ({ metadata: { name }, provisioner: 'kubernetes.io/no-provisioner', volumeBindingMode: 'WaitForFirstConsumer' });

/** How the workload `db` differs from a sound one with three pods. */
export interface Wanted {
  readonly kind?: 'StatefulSet' | 'Deployment' | 'DaemonSet' | 'Job';
  readonly metadata?: object;
  readonly spec?: object;
  readonly pod?: object;
  readonly container?: object;
  readonly claim?: object;
  readonly program?: Program;
}

export const isReady = ({ metadata, status }: any): boolean =>
  metadata.deletionTimestamp === undefined && (status.conditions ?? []).some(({ type, status: is }: any) => type === 'Ready' && is === 'True');

/** One situation: a namespace with the workload `db`, and nodes of its own if it changes any. */
export class Scene {
  public pool = 'shared';
  /** The workload as its owner has it in git. */
  public manifest: any;
  public readonly api: Api;
  public readonly nodes: FaultyNodes;

  constructor(private readonly cluster: Cluster, public readonly namespace: string) {
    ({ api: this.api, nodes: this.nodes } = cluster);
  }

  public async open(): Promise<void> {
    await this.api.create('/api/v1/namespaces', { metadata: { name: this.namespace } });
    await this.create('serviceaccounts', { metadata: { name: 'default' } });
  }

  /** Runs a command line in bash, and returns what it prints. It throws that if the command fails. */
  public async type(command: string, input = ''): Promise<string> {
    const shell = spawn('setpriv', ['--pdeathsig', 'TERM', '--', 'timeout', String(TIMEOUT), 'bash', '-c', command], { env: this.cluster.environment });
    const output = { stdout: '', stderr: '' };
    for (const stream of ['stdout', 'stderr'] as const) shell[stream].setEncoding('utf8').on('data', (part) => { output[stream] += part; });
    shell.stdin.on('error', () => undefined).end(input);
    const status = await new Promise((resolve, reject) => shell.on('error', reject).on('close', resolve));
    if (status !== 0) throw new Error(`${command}\n${output.stdout}${output.stderr}`);
    return output.stdout;
  }

  public kubectl(words: string, input?: string): Promise<string> {
    return this.type(`kubectl -n ${this.namespace} ${words}`, input);
  }

  /** @param resource of the core group */
  public create(resource: string, object: object): Promise<void> {
    return this.api.create(`/api/v1/namespaces/${this.namespace}/${resource}`, object);
  }

  public async ownNodes(...labels: readonly object[]): Promise<string[]> {
    this.pool = this.namespace;
    const names = labels.map((_, index) => `${this.namespace}-${index}`);
    for (const [index, name] of names.entries()) await this.nodes.add(name, { pool: this.pool, ...labels[index] });
    return names;
  }

  /** A volume of the class `manual`, for a claim of this namespace only. */
  public async volume(name: string, claim: string, source: object): Promise<void> {
    const spec = { capacity: { storage: '1Gi' }, accessModes: ['ReadWriteOnce'], storageClassName: 'manual', persistentVolumeReclaimPolicy: 'Retain' };
    await this.api.create('/api/v1/persistentvolumes', { metadata: { name }, spec: { ...spec, claimRef: { namespace: this.namespace, name: claim }, ...source } });
  }

  public podSpec({ pod, container }: Wanted = {}): object {
    const server = { name: 'server', image: 'registry.test/server:1', ports: [{ containerPort: 5432 }], readinessProbe: { tcpSocket: { port: 5432 } } };
    return { nodeSelector: { pool: this.pool }, containers: [{ ...server, ...container }], ...pod };
  }

  public async deploy(wanted: Wanted = {}): Promise<void> {
    const { kind = 'StatefulSet', metadata, spec, claim, program } = wanted;
    const labels = { app: 'db' };
    const template = { metadata: { labels, annotations: program && { 'bench/program': JSON.stringify(program) } }, spec: this.podSpec(wanted) };
    const data = { accessModes: ['ReadWriteOnce'], storageClassName: 'standard', resources: { requests: { storage: '1Gi' } }, ...claim };
    const own = {
      StatefulSet: { replicas: 3, serviceName: 'db', volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: data }] },
      Deployment: { replicas: 2 },
      DaemonSet: {},
      Job: { selector: undefined },
    }[kind];
    const apiVersion = kind === 'Job' ? 'batch/v1' : 'apps/v1';
    this.manifest = { apiVersion, kind, metadata: { name: 'db', ...metadata }, spec: { selector: { matchLabels: labels }, template, ...own, ...spec } };
    await this.api.create(this.collection, this.manifest);
  }

  /** Deploys, and waits until all pods are ready. */
  public async run(wanted?: Wanted): Promise<void> {
    await this.deploy(wanted);
    await this.settled();
  }

  /** A strategic merge patch of the workload's spec. */
  public change(spec: object): Promise<void> {
    return this.api.patch(`${this.collection}/db`, { spec });
  }

  public update(container: object, pod: object = {}): Promise<void> {
    return this.change({ template: { spec: { containers: [{ name: 'server', ...container }], ...pod } } });
  }

  public get pods(): any[] {
    return this.nodes.all('Pod', this.namespace).filter(({ metadata }) => metadata.labels?.app === 'db');
  }

  public nodeOf(pod: string): string {
    return this.nodes.find('Pod', pod, this.namespace).spec.nodeName;
  }

  /** The volume of each claim that has one. */
  public get volumes(): { readonly [claim: string]: string } {
    const bound = this.nodes.all('PersistentVolumeClaim', this.namespace).filter(({ spec }) => spec.volumeName !== undefined);
    return Object.fromEntries(bound.map(({ metadata, spec }) => [metadata.name, spec.volumeName]));
  }

  /** Waits until a pod, a claim or an event has this text. */
  public shows(text: RegExp): Promise<void> {
    return this.until(String(text), async () => {
      const { items } = await this.api.get(`/api/v1/namespaces/${this.namespace}/events`);
      return text.test(JSON.stringify([this.pods.map(({ status }) => status), this.nodes.all('PersistentVolumeClaim', this.namespace), items]));
    });
  }

  /** Waits until all pods are ready, and of the present template if the update strategy sees to that. */
  public settled(): Promise<void> {
    return this.until('settled', async () => {
      const { kind, metadata, spec, status } = await this.api.get(`${this.collection}/db`);
      const wanted = spec.replicas ?? status.desiredNumberScheduled ?? 1;
      const isHeld = kind === 'Job' || spec.updateStrategy?.type === 'OnDelete' || spec.updateStrategy?.rollingUpdate?.partition > 0;
      const isUpdated = isHeld || (status.updatedReplicas ?? status.updatedNumberScheduled ?? 0) === wanted;
      const isSeen = kind === 'Job' || status.observedGeneration === metadata.generation;
      const isCounted = (status.readyReplicas ?? status.numberReady ?? status.ready ?? 0) === wanted;
      return isSeen && isUpdated && isCounted && this.pods.length === wanted && this.pods.every(isReady);
    });
  }

  public async until(what: string, isSo: () => boolean | Promise<boolean>): Promise<void> {
    for (const end = Date.now() + TIMEOUT * 1000; !await isSo(); await pause(0.4)) {
      if (this.nodes.fault !== undefined) throw this.nodes.fault;
      if (Date.now() > end) throw new Error(`not ${what}:\n${await this.kubectl('get pods,pvc,events -o wide')}`);
    }
  }

  private get collection(): string {
    return `/apis/${this.manifest.apiVersion}/namespaces/${this.namespace}/${this.manifest.kind.toLowerCase()}s`;
  }
}
