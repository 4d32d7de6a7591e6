import { Api, ApiObject, Change } from './api';
import { pause } from '../nodes/processes';

/** Containers that run. */
export interface RunningPod {
  readonly ready: boolean;
  /** The phase of a pod that is not restarted, as soon as it has ended. */
  readonly phase?: 'Succeeded' | 'Failed';
  /** Resolves when all containers have ended. */
  delete(grace?: number): Promise<void>;
}

/** Seconds between two looks at the containers. */
const PERIOD = 0.1;

const POD_CONDITIONS = ['Initialized', 'PodReadyToStartContainers', 'ContainersReady', 'Ready'];

/** A kubelet for all nodes: it has the pods run, and reports them to the API server. */
export class Kubelet {
  private readonly pods = new Map<string, ApiObject>();
  private started = 0;
  private isEnded = false;

  constructor(private readonly api: Api, private readonly run: (pod: ApiObject) => RunningPod) {}

  /** Resolves when a new pod is gone. */
  public async see({ type, object }: Change): Promise<void> {
    // A watch still delivers what the API server sent before it was stopped.
    if (this.isEnded) return;
    const { uid } = object.metadata;
    const isNew = !this.pods.has(uid);
    if (type === 'DELETED') this.pods.delete(uid);
    else if (object.spec.nodeName !== undefined) this.pods.set(uid, object);
    if (isNew && this.pods.has(uid)) await this.live(uid);
  }

  public end(): void {
    this.isEnded = true;
    this.pods.clear();
  }

  /** From the binding to a node until the pod is gone. */
  private async live(uid: string): Promise<void> {
    const address = `10.244.${Math.floor(++this.started / 250)}.${this.started % 250 + 1}`;
    const first = this.pods.get(uid)!;
    const running = this.run(first);
    const path = `/api/v1/namespaces/${first.metadata.namespace}/pods/${first.metadata.name}`;
    let reported: boolean | undefined;
    for (let pod = this.pods.get(uid); pod !== undefined; pod = this.pods.get(uid)) {
      if (pod.metadata.deletionTimestamp !== undefined) {
        await running.delete(pod.spec.terminationGracePeriodSeconds);
        await this.api.delete(path, uid);
      } else if (running.phase !== undefined) {
        if (pod.status.phase !== running.phase) await this.api.patch(`${path}/status`, { metadata: { uid }, status: endOf(pod, running.phase) });
      } else if (running.ready !== reported) {
        reported = running.ready;
        await this.api.patch(`${path}/status`, { metadata: { uid }, status: statusOf(pod, address, reported) });
      }
      await pause(PERIOD);
    }
  }
}

function endOf({ spec }: ApiObject, phase: string): object {
  const state = { running: null, waiting: null, terminated: { exitCode: phase === 'Succeeded' ? 0 : 1 } };
  return {
    phase,
    conditions: ['ContainersReady', 'Ready'].map((type) => ({ type, status: 'False', reason: 'PodCompleted' })),
    containerStatuses: spec.containers.map(({ name, image }: any) => ({ name, image, imageID: '', ready: false, restartCount: 0, state })),
  };
}

function statusOf({ spec }: ApiObject, address: string, isReady: boolean): object {
  const now = new Date().toISOString();
  const state = isReady ? { running: { startedAt: now } } : { waiting: { reason: 'ImagePullBackOff' } };
  return {
    phase: isReady ? 'Running' : 'Pending',
    podIP: address,
    podIPs: [{ ip: address }],
    startTime: now,
    conditions: POD_CONDITIONS.map((type) => ({ type, status: isReady || !type.endsWith('Ready') ? 'True' : 'False', lastTransitionTime: now })),
    containerStatuses: spec.containers.map(({ name, image }: any) =>
      ({ name, image, imageID: '', ready: isReady, started: isReady, restartCount: 0, state })),
  };
}
