import { Server, ServerOptions, createServer } from 'node:https';
import { AddressInfo } from 'node:net';
import { Api } from './api';
import { Condition, Event, Surroundings, programOf } from './pod-faults';
import { pause } from '../nodes/processes';

const PATHS = {
  Pod: '/api/v1/pods',
  Node: '/api/v1/nodes',
  Secret: '/api/v1/secrets',
  ConfigMap: '/api/v1/configmaps',
  PersistentVolumeClaim: '/api/v1/persistentvolumeclaims',
  PersistentVolume: '/api/v1/persistentvolumes',
  VolumeAttachment: '/apis/storage.k8s.io/v1/volumeattachments',
};
const LEASES = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases';

/** Seconds between two looks at a pod. A pod takes that long to start. */
const PERIOD = 0.5;
const STOP_SECONDS = 1.5;

const now = (): string => new Date().toISOString();

/** Says what a kubelet would report of a pod: see pod-faults.ts. */
export type Script = (pod: any, around: Surroundings) => Condition;

/** The kubelets of all nodes, and the attacher of a CSI driver. Nothing runs on them. */
export class ScriptedNodes {
  /** The first error of a kubelet. */
  public fault?: Error;
  /** Called at each change of a pod. */
  public readonly watchers = new Set<() => void>();
  /** By kind, then by `namespace/name`. */
  private readonly objects = new Map(Object.keys(PATHS).map((kind) => [kind, new Map<string, any>()]));
  /** The image that has written to each volume. */
  private readonly writers = new Map<string, string>();
  private readonly switchedOff = new Set<string>();
  private readonly logs: Server;
  private pods = 0;
  private isEnded = false;

  /** @param certificate that of the API server will do for a kubelet too */
  constructor(
    private readonly api: Api,
    certificate: ServerOptions,
    private readonly script: Script,
  ) {
    this.logs = createServer(certificate, (request, answer) => {
      answer.writeHead(this.hasLog(request.url!) ? 200 : 400).end('a line of the log\n');
    });
  }

  public async start(): Promise<void> {
    await new Promise<void>((resolve) => this.logs.listen(0, '127.0.0.1', resolve));
    for (const [kind, path] of Object.entries(PATHS)) {
      this.api.watch(path, ({ type, object }) => {
        const key = `${object.metadata.namespace ?? ''}/${object.metadata.name}`;
        if (type === 'DELETED') this.objects.get(kind)!.delete(key);
        else this.objects.get(kind)!.set(key, object);
        if (kind === 'Pod') this.watchers.forEach((watcher) => watcher());
        if (kind === 'Pod' && type === 'ADDED') this.run(this.live(object));
        if (kind === 'VolumeAttachment' && type === 'ADDED') {
          this.run(this.api.patch(`${path}/${object.metadata.name}/status`, { status: { attached: true } }));
        }
      });
    }
  }

  public end(): void {
    this.isEnded = true;
    this.logs.close().closeAllConnections();
  }

  public all(kind: keyof typeof PATHS, namespace = ''): any[] {
    return [...this.objects.get(kind)!.values()].filter(({ metadata }) => (metadata.namespace ?? '') === namespace);
  }

  public find(kind: string, name: string, namespace = ''): any {
    return this.objects.get(kind)!.get(`${namespace}/${name}`);
  }

  public async add(name: string, labels: object, room = { cpu: '4', memory: '8Gi', pods: '250' }): Promise<void> {
    const annotations = { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' };
    const all = { 'kubernetes.io/hostname': name, 'kubernetes.io/arch': 'amd64', ...labels };
    await this.api.create(PATHS.Node, { apiVersion: 'v1', kind: 'Node', metadata: { name, labels: all, annotations } });
    // The lease lasts, so that a test decides when a node is lost, and need not wait for the controller to notice.
    await this.api.create(LEASES, { metadata: { name }, spec: { holderIdentity: name } });
    await this.report(name, {
      capacity: room,
      allocatable: room,
      conditions: [
        { type: 'Ready', status: 'True', reason: 'KubeletReady', lastHeartbeatTime: now(), lastTransitionTime: now() },
      ],
      addresses: [{ type: 'InternalIP', address: '127.0.0.1' }],
      daemonEndpoints: { kubeletEndpoint: { Port: (this.logs.address() as AddressInfo).port } },
    });
    this.run(this.renew(name));
  }

  public async report(node: string, status: object): Promise<void> {
    await this.api.patch(`${PATHS.Node}/${node}/status`, { status });
  }

  /** Writes what the node controller writes after 50 seconds without a sign of life. */
  public async switchOff(node: string): Promise<void> {
    this.switchedOff.add(node);
    const message = 'Kubelet stopped posting node status.';
    await this.report(node, {
      conditions: [
        { type: 'Ready', status: 'Unknown', reason: 'NodeStatusUnknown', message, lastTransitionTime: now() },
      ],
    });
    const pods = [...this.objects.get('Pod')!.values()].filter(({ spec }) => spec.nodeName === node);
    for (const {
      metadata: { namespace, name },
    } of pods) {
      await this.api.patch(`/api/v1/namespaces/${namespace}/pods/${name}/status`, {
        status: { conditions: [{ type: 'Ready', status: 'False', lastTransitionTime: now() }] },
      });
    }
  }

  public isOff(node: string): boolean {
    return this.switchedOff.has(node);
  }

  private run(work: Promise<void>): void {
    work.catch((error) => {
      this.fault ??= error;
    });
  }

  private async renew(name: string): Promise<void> {
    for (let waited = 0; !this.isEnded; waited++, await pause(1)) {
      if (waited % 15 === 0)
        await this.api.patch(`${LEASES}/${name}`, { spec: { renewTime: now().replace('Z', '000Z') } });
    }
  }

  /** kubelet.go:validateContainerLogStatus */
  private hasLog(url: string): boolean {
    const [, namespace, name, container] = /containerLogs\/(.+)\/(.+)\/([^?]+)/.exec(url) ?? [];
    const { initContainerStatuses = [], containerStatuses = [] } = this.find('Pod', name, namespace)?.status ?? {};
    const status = [...initContainerStatuses, ...containerStatuses].find((each) => each.name === container);
    return Boolean(status?.lastState.terminated || (!url.includes('previous=true') && status && !status.state.waiting));
  }

  private async live({ metadata: { namespace, name, uid } }: any): Promise<void> {
    const path = `/api/v1/namespaces/${namespace}/pods/${name}`;
    const current = (): any => [this.find('Pod', name, namespace)].find((pod) => pod?.metadata.uid === uid);
    const find = (kind: string, wanted: string): any => this.find(kind, wanted, namespace);
    const podIP = `10.244.${Math.floor(++this.pods / 250)}.${(this.pods % 250) + 1}`;
    let reported = '';
    for (await pause(PERIOD); current() !== undefined && !this.isEnded; await pause(PERIOD)) {
      const pod = current();
      const node = this.find('Node', pod.spec.nodeName);
      if (node === undefined || this.isOff(pod.spec.nodeName)) continue;
      if (pod.metadata.deletionTimestamp !== undefined) {
        // `kubectl delete` waits for ever if the pod is replaced between its first look and its watch.
        await pause(STOP_SECONDS);
        if (programOf(pod).hangs && !find('ConfigMap', 'remedy')) continue;
        // A kubelet reports that the containers have stopped before it removes the pod (status_manager.go:syncPod).
        const conditions = [{ type: 'Ready', status: 'False', lastTransitionTime: now() }];
        if (current() !== undefined)
          await this.api.patch(`${path}/status`, { metadata: { uid }, status: { conditions } });
        await this.api.delete(path, uid);
        continue;
      }
      const claim = find(
        'PersistentVolumeClaim',
        pod.spec.volumes?.find((each: any) => each.persistentVolumeClaim)?.persistentVolumeClaim.claimName,
      );
      const volume = claim?.spec.volumeName;
      const isAttached =
        this.find('PersistentVolume', volume)?.spec.csi === undefined ||
        this.all('VolumeAttachment').some(
          ({ spec, status }) =>
            spec.source.persistentVolumeName === volume && spec.nodeName === pod.spec.nodeName && status?.attached,
        );
      const condition = this.script(pod, { node, find, isAttached, writer: this.writers.get(volume) });
      if (JSON.stringify(condition) === reported) continue;
      if (condition.stage === 'ready' && volume !== undefined) this.writers.set(volume, pod.spec.containers[0].image);
      if (reported === '' && claim?.status.conditions) {
        await this.api.patch(`/api/v1/namespaces/${namespace}/persistentvolumeclaims/${claim.metadata.name}/status`, {
          status: { conditions: null },
        });
      }
      reported = JSON.stringify(condition);
      for (const event of condition.events ?? []) await this.record(pod, event);
      await this.api.patch(`${path}/status`, { metadata: { uid }, status: { podIP, ...statusOf(pod, condition) } });
    }
  }

  private async record({ metadata: { namespace, name, uid } }: any, [type, reason, message]: Event): Promise<void> {
    await this.api.create(`/api/v1/namespaces/${namespace}/events`, {
      metadata: { generateName: `${name}.` },
      involvedObject: { apiVersion: 'v1', kind: 'Pod', namespace, name, uid },
      source: { component: 'kubelet' },
      type,
      reason,
      message,
      firstTimestamp: now(),
      lastTimestamp: now(),
    });
  }
}

function statusOf({ spec, status }: any, { stage, waiting, crash }: Condition): object {
  const ready = stage === 'ready';
  const running = { running: status.containerStatuses?.[0].state.running ?? { startedAt: now() } };
  const ended = (fields: object): object => ({ terminated: { ...fields, startedAt: now(), finishedAt: now() } });
  const statusWith =
    (state: object, more: object) =>
    ({ name, image }: any) => ({ name, image, imageID: '', restartCount: 0, ready, state, ...more });
  const state = stage === 'init' ? { waiting: { reason: 'PodInitializing' } } : waiting ? { waiting } : running;
  const before = status.conditions?.find(({ type }: any) => type === 'Ready');
  const isSame = before?.status === (ready ? 'True' : 'False');
  return {
    phase: stage === 'created' || stage === 'init' ? 'Pending' : 'Running',
    startTime: status.startTime ?? now(),
    conditions: [
      {
        type: 'Ready',
        status: ready ? 'True' : 'False',
        lastTransitionTime: isSame ? before.lastTransitionTime : now(),
      },
    ],
    initContainerStatuses: spec.initContainers?.map(
      statusWith(stage === 'init' ? running : ended({ exitCode: 0, reason: 'Completed' }), {}),
    ),
    containerStatuses: spec.containers.map(
      statusWith(state, crash ? { restartCount: 7, lastState: ended(crash) } : {}),
    ),
  };
}
