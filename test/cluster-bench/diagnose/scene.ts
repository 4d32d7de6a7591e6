import { pause } from '../../nodes/processes';
import { Api } from '../api';
import { Bench, isReady } from '../bench';
import { conditionOf, Program } from '../pod-faults';
import { ScriptedNodes } from '../scripted-nodes';

/** Seconds until a wait fails. Controllers look at some things only once a minute. */
const TIMEOUT = 150;

/** A bench on which many situations run at once, and whose pods fail as pod-faults.ts says. */
export async function startBench(): Promise<Bench> {
  const bench = await Bench.withoutNodes(conditionOf);
  await bench.api.create('/apis/storage.k8s.io/v1/storageclasses', classOf('manual'));
  for (const index of [0, 1, 2]) await bench.nodes.add(`shared-${index}`, { pool: 'shared' });
  return bench;
}

export const classOf = (name: string): object => ({
  metadata: { name },
  provisioner: 'kubernetes.io/no-provisioner',
  volumeBindingMode: 'WaitForFirstConsumer',
});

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

/** One situation: a namespace with the workload `db`, and nodes of its own if it changes any. */
export class Scene {
  public pool = 'shared';
  /** The workload as its owner has it in git. */
  public manifest: any;
  public readonly api: Api;
  public readonly nodes: ScriptedNodes;

  constructor(
    private readonly bench: Bench,
    public readonly namespace: string,
  ) {
    ({ api: this.api, nodes: this.nodes } = bench);
  }

  public async open(): Promise<void> {
    await this.api.create('/api/v1/namespaces', { metadata: { name: this.namespace } });
    await this.create('serviceaccounts', { metadata: { name: 'default' } });
  }

  /** Runs a command line in bash, and returns what it prints. It throws that if the command fails. */
  public type(command: string, input = ''): Promise<string> {
    return this.bench.output(command, input, TIMEOUT);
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
    const spec = {
      capacity: { storage: '1Gi' },
      accessModes: ['ReadWriteOnce'],
      storageClassName: 'manual',
      persistentVolumeReclaimPolicy: 'Retain',
    };
    await this.api.create('/api/v1/persistentvolumes', {
      metadata: { name },
      spec: { ...spec, claimRef: { namespace: this.namespace, name: claim }, ...source },
    });
  }

  public podSpec({ pod, container }: Wanted = {}): object {
    const server = {
      name: 'server',
      image: 'registry.test/server:1',
      ports: [{ containerPort: 5432 }],
      readinessProbe: { tcpSocket: { port: 5432 } },
    };
    return { nodeSelector: { pool: this.pool }, containers: [{ ...server, ...container }], ...pod };
  }

  public async deploy(wanted: Wanted = {}): Promise<void> {
    const { kind = 'StatefulSet', metadata, spec, claim, program } = wanted;
    const labels = { app: 'db' };
    const template = {
      metadata: { labels, annotations: program && { 'bench/program': JSON.stringify(program) } },
      spec: this.podSpec(wanted),
    };
    const data = {
      accessModes: ['ReadWriteOnce'],
      storageClassName: 'standard',
      resources: { requests: { storage: '1Gi' } },
      ...claim,
    };
    const own = {
      StatefulSet: {
        replicas: 3,
        serviceName: 'db',
        volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: data }],
      },
      Deployment: { replicas: 2 },
      DaemonSet: {},
      Job: { selector: undefined },
    }[kind];
    const apiVersion = kind === 'Job' ? 'batch/v1' : 'apps/v1';
    this.manifest = {
      apiVersion,
      kind,
      metadata: { name: 'db', ...metadata },
      spec: { selector: { matchLabels: labels }, template, ...own, ...spec },
    };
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
    const bound = this.nodes
      .all('PersistentVolumeClaim', this.namespace)
      .filter(({ spec }) => spec.volumeName !== undefined);
    return Object.fromEntries(bound.map(({ metadata, spec }) => [metadata.name, spec.volumeName]));
  }

  /** Waits until a pod, a claim or an event has this text. */
  public shows(text: RegExp): Promise<void> {
    return this.until(String(text), async () => {
      const { items } = await this.api.get(`/api/v1/namespaces/${this.namespace}/events`);
      return text.test(
        JSON.stringify([
          this.pods.map(({ status }) => status),
          this.nodes.all('PersistentVolumeClaim', this.namespace),
          items,
        ]),
      );
    });
  }

  /** Waits until all pods are ready, and of the present template if the update strategy sees to that. */
  public settled(): Promise<void> {
    return this.until('settled', async () => {
      const { kind, metadata, spec, status } = await this.api.get(`${this.collection}/db`);
      const wanted = spec.replicas ?? status.desiredNumberScheduled ?? 1;
      const isHeld =
        kind === 'Job' || spec.updateStrategy?.type === 'OnDelete' || spec.updateStrategy?.rollingUpdate?.partition > 0;
      const isUpdated = isHeld || (status.updatedReplicas ?? status.updatedNumberScheduled ?? 0) === wanted;
      const isSeen = kind === 'Job' || status.observedGeneration === metadata.generation;
      const isCounted = (status.readyReplicas ?? status.numberReady ?? status.ready ?? 0) === wanted;
      return isSeen && isUpdated && isCounted && this.pods.length === wanted && this.pods.every(isReady);
    });
  }

  public async until(what: string, isSo: () => boolean | Promise<boolean>): Promise<void> {
    for (const end = Date.now() + TIMEOUT * 1000; !(await isSo()); await pause(0.4)) {
      if (this.nodes.fault !== undefined) throw this.nodes.fault;
      if (Date.now() > end) throw new Error(`not ${what}:\n${await this.kubectl('get pods,pvc,events -o wide')}`);
    }
  }

  private get collection(): string {
    return `/apis/${this.manifest.apiVersion}/namespaces/${this.namespace}/${this.manifest.kind.toLowerCase()}s`;
  }
}
