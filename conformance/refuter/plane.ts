/** A new control plane with only the controllers that matter here, on which many cases run side by side. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Api, Change } from '../../test/cluster-bench/api';
import { ControlPlane, startControlPlane } from '../../test/cluster-bench/control-plane';

const CONTROLLERS = [
  'statefulset',
  'disruption',
  'garbagecollector',
  'nodelifecycle',
  'persistentvolume-binder',
  'pvc-protection',
  'resourcequota',
  'serviceaccount',
];
const WATCHED = [
  '/api/v1/pods',
  '/api/v1/persistentvolumeclaims',
  '/api/v1/resourcequotas',
  '/api/v1/nodes',
  '/apis/apps/v1/statefulsets',
  '/apis/policy/v1/poddisruptionbudgets',
];
const REQUESTS_PER_SECOND = 2000;
/** Events would be a quarter of all writes, and nothing reads them. No node is ever lost. */
const THRIFTY = {
  SERVER_FLAGS: [
    '--runtime-config=/v1/events=false,events.k8s.io/v1=false',
    '--enable-priority-and-fairness=false',
    '--disable-admission-plugins=TaintNodesByCondition',
  ].join(' '),
  MANAGER_FLAGS: [
    `--controllers=${CONTROLLERS.join(',')}`,
    `--kube-api-qps=${REQUESTS_PER_SECOND}`,
    `--kube-api-burst=${REQUESTS_PER_SECOND}`,
    '--pvclaimbinder-sync-period=30s',
    '--node-monitor-period=30m',
  ].join(' '),
  GOGC: '400',
  GOMAXPROCS: '1',
};
/** Minutes. */
const LONGEST_BEAT = 10;

/** All filters, and no score but the preferences of a pod. So a pod gets any node that it may have, or the one that a replay prefers. */
const schedulerSettings = (folder: string): object => ({
  apiVersion: 'kubescheduler.config.k8s.io/v1',
  kind: 'KubeSchedulerConfiguration',
  clientConnection: {
    kubeconfig: join(folder, 'pki/kubeconfig'),
    qps: REQUESTS_PER_SECOND,
    burst: REQUESTS_PER_SECOND,
  },
  leaderElection: { leaderElect: false },
  parallelism: 1,
  podMaxBackoffSeconds: 1,
  profiles: [
    {
      plugins: {
        postFilter: { disabled: [{ name: 'DefaultPreemption' }] },
        score: { disabled: [{ name: '*' }], enabled: [{ name: 'NodeAffinity' }] },
      },
    },
  ],
});

export class Plane {
  /** @param programs the folder with the programs of Kubernetes and etcd */
  public static async with<T>(programs: string, use: (plane: Plane) => Promise<T>): Promise<T> {
    const folder = mkdtempSync(join(tmpdir(), 'refuter-'));
    const settings = join(folder, 'scheduler.json');
    writeFileSync(settings, JSON.stringify(schedulerSettings(folder)));
    const variables = { ...THRIFTY, SCHEDULER_FLAGS: `--config=${settings}` };
    let running: ControlPlane | undefined;
    let plane: Plane | undefined;
    try {
      running = await startControlPlane(programs, folder, {}, false, variables);
      plane = new Plane(running.api);
      return await Promise.race([use(plane), plane.failure]);
    } finally {
      clearTimeout(plane?.watchdog);
      // The pulse still runs, and an API server that shuts down answers it with errors.
      plane?.watchers.clear();
      await running?.end();
      rmSync(folder, { recursive: true, force: true });
    }
  }

  /** By namespace. A Node belongs to the namespace in its label `pool`. */
  public readonly watchers = new Map<string, (change: Change) => void>();
  /** Ends all cases. */
  public fail!: (error: unknown) => void;
  public readonly failure = new Promise<never>((_, reject) => (this.fail = reject));
  private readonly waiting: (() => void)[] = [];
  private readonly watchdog = setTimeout(
    () => this.fail(new Error(`The control plane has not finished a pod in ${LONGEST_BEAT} minutes.`)),
    LONGEST_BEAT * 60_000,
  );

  private constructor(public readonly api: Api) {
    for (const path of WATCHED) api.watch(path, (change) => this.see(change));
  }

  /** See pulse.ts. */
  public beat(): void {
    this.watchdog.refresh();
    for (const resume of this.waiting.splice(0)) resume();
  }

  public nextBeat(): Promise<void> {
    return new Promise((resolve) => this.waiting.push(resolve));
  }

  private see(change: Change): void {
    if (change.object.kind === 'Status') return this.fail(new Error(`A watch has ended: ${JSON.stringify(change)}`));
    const { namespace, labels } = change.object.metadata;
    this.watchers.get(namespace ?? labels!.pool)?.(change);
  }
}
