/** The kubelets of one case. Nothing runs: a script says what each pod does next. */
import type { Client } from './client';
import { pause } from '../../test/nodes/processes';

/** `running` is not ready, `young` is ready but not for minReadySeconds yet, and `stopped` is for a terminating pod. */
export type State = 'running' | 'young' | 'ready' | 'failed' | 'stopped';

/** Returns undefined for a pod that stays as it is. */
export type Script = (pod: any) => State | undefined;

/** Seconds. A random delay lets each play have another order of events. */
const LONGEST_DELAY = 0.3;
/** Milliseconds. A pod stays young while the time of its readiness lies ahead, however slow the machine is. */
const YOUTH = 3_600_000;

export class Kubelets {
  /** By the UID of the pod. */
  private readonly reported = new Map<string, State>();
  private readonly busy = new Set<string>();

  constructor(
    private readonly client: Client,
    private readonly pods: () => any[],
    public script: Script,
  ) {}

  /** To be called after each change of a pod, and of anything that the script reads. */
  public tend(): void {
    for (const pod of this.pods()) {
      if (this.busy.has(pod.metadata.uid) || this.newStateOf(pod) === undefined) continue;
      this.client.inBackground(this.advance(pod.metadata.uid));
    }
  }

  /** Whether the containers of a pod have started, and have not stopped. */
  public runs({ metadata }: any): boolean {
    return ![undefined, 'failed', 'stopped'].includes(this.reported.get(metadata.uid));
  }

  private newStateOf(pod: any): State | undefined {
    const state = pod?.spec.nodeName ? this.script(pod) : undefined;
    return state === this.reported.get(pod?.metadata.uid) ? undefined : state;
  }

  private async advance(uid: string): Promise<void> {
    this.busy.add(uid);
    await pause(Math.random() * LONGEST_DELAY);
    const pod = this.pods().find(({ metadata }) => metadata.uid === uid);
    const state = this.newStateOf(pod);
    if (state !== undefined) await this.report(pod, state);
    this.busy.delete(uid);
    this.tend();
  }

  /** A kubelet reports that the containers have stopped before it removes the pod (status_manager.go:syncPod). */
  private async report({ metadata: { namespace, name, uid } }: any, state: State): Promise<void> {
    const path = `/api/v1/namespaces/${namespace}/pods/${name}`;
    const lastTransitionTime = new Date(Date.now() + (state === 'young' ? YOUTH : 0)).toISOString();
    const isReady = state === 'ready' || state === 'young';
    const conditions = [{ type: 'Ready', status: isReady ? 'True' : 'False', lastTransitionTime }];
    const status = { conditions, ...(state !== 'stopped' && { phase: state === 'failed' ? 'Failed' : 'Running' }) };
    this.reported.set(uid, state);
    await this.client.ask((api) => api.patch(`${path}/status`, { metadata: { uid }, status }));
    if (state === 'stopped') await this.client.ask((api) => api.delete(path, uid));
  }
}
