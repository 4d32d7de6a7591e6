import type { Gates } from '../../kubernetes/gates';
import type { Sentence } from '../../manifest/diagnostic';
import type { Subject } from '../../subject';

/** One line of `kubectl get pods -w`, without AGE: the model has no clock. */
export interface PodLine {
  readonly name: string;
  /** Such as `0/1`. */
  readonly ready: string;
  /**
   * kubectl's STATUS column: `Pending`, `ContainerCreating`, `Running`, `Terminating`, `Completed`, `Error`,
   * `ErrImagePull` ...
   */
  readonly status: string;
  readonly restarts: number;
}

/** One event, in the wording of its component. */
export interface EventLine {
  readonly type: 'Normal' | 'Warning';
  readonly reason: string;
  /** Such as `statefulset/web` or `pod/web-0`. */
  readonly object: string;
  readonly message: string;
}

/** One line of `kubectl get pvc`. */
export interface ClaimLine {
  readonly name: string;
  /** `Pending`, `Bound` or `Terminating`. */
  readonly status: string;
  readonly capacity: string;
  readonly accessModes: string;
  readonly storageClass: string;
  /**
   * Whether the ordinal's process has written to it. Not part of kubectl's output: it shows whether data are kept or
   * lost.
   */
  readonly data: boolean;
}

/** A name with its addresses in the cluster's DNS. */
export interface DnsAnswer {
  /** Such as `web-0.nginx.default.svc.cluster.local`. */
  readonly name: string;
  /** Empty where the name does not exist (NXDOMAIN). */
  readonly addresses: readonly string[];
}

/** A pod after a step, for tables and diagrams. */
export interface PodState extends PodLine {
  readonly ordinal: number;
  /** The name of its ControllerRevision. */
  readonly revision: string;
  readonly image: string;
  /** The address of this incarnation. Empty before the pod has a node. */
  readonly address: string;
  /** Empty before it has one. Absent where the run does not model nodes. */
  readonly node?: string;
}

/** One line of `kubectl get nodes`. */
export interface NodeLine {
  readonly name: string;
  /** `Ready`, `NotReady`, and `SchedulingDisabled` for a cordoned node. */
  readonly status: string;
}

/** A process that still runs although its pod is deleted, which kubectl does not show. */
export interface Leftover {
  /** The pod's name. */
  readonly name: string;
  /** Absent where the run does not model nodes. */
  readonly node?: string;
}

/** Everything that concerns this set after a step. */
export interface Snapshot {
  readonly replicas: number;
  readonly partition?: number;
  readonly pods: readonly PodState[];
  readonly claims: readonly ClaimLine[];
  /** The names of the set's Services and pods. */
  readonly dns: readonly DnsAnswer[];
  /** Absent where the run does not model nodes. */
  readonly nodes?: readonly NodeLine[];
  readonly leftovers: readonly Leftover[];
  readonly status: {
    readonly replicas: number;
    readonly readyReplicas: number;
    readonly availableReplicas: number;
    readonly currentReplicas: number;
    readonly updatedReplicas: number;
    readonly currentRevision: string;
    readonly updateRevision: string;
  };
  readonly revisions: readonly { readonly name: string; readonly revision: number; readonly image: string }[];
}

/** The kinds of writes in a sync of the controller. */
export const VERBS = ['create', 'delete', 'adopt', 'update'] as const;
export type Verb = (typeof VERBS)[number];

/** One step of one actor. */
export interface TimelineStep {
  readonly index: number;
  /** `user`, `fault`, or a component such as `statefulset-controller`, `scheduler` and `kubelet`. */
  readonly actor: string;
  /** A short description, such as `create web-1`. */
  readonly action: Sentence;
  /** The user's command, such as `kubectl scale statefulset/web --replicas=2`. */
  readonly command?: string;
  /** The lines that `kubectl get pods -w` prints at this step. */
  readonly watch: readonly PodLine[];
  readonly events: readonly EventLine[];
  /** Claims that changed at this step. */
  readonly claims: readonly ClaimLine[];
  /** Names whose answer changed at this step. */
  readonly dns: readonly DnsAnswer[];
  /** The lines that `kubectl rollout status` prints at this step. */
  readonly rollout: readonly string[];
  /** The lines that `kubectl drain` prints at this step, if any. */
  readonly drain?: readonly string[];
  /**
   * Why this step matters, such as the violation in a counterexample, or the API server's answer to a rejected change.
   */
  readonly note?: Sentence;
  readonly after: Snapshot;
  /**
   * For texts only: see `INTERNAL` in report/json.ts. Present where the controller writes pods, claims or its status.
   */
  readonly internal?: { readonly verbs: readonly Verb[] };
}

/** A problem that keeps a set at rest from meeting its spec. */
export interface Trouble {
  /** Such as `pod/web-2` or `persistentvolumeclaim/www-web-0`. */
  readonly object: string;
  readonly problem: Sentence;
  /** Commands that show details. */
  readonly look: readonly string[];
  /** The command that solves it, where there is one. */
  readonly fix?: string;
}

/** A run of the model as a user would observe it. */
export interface Timeline {
  readonly set: string;
  readonly namespace: string;
  readonly scenario: string;
  readonly kubernetes: string;
  /** Feature gates that differ from their defaults. */
  readonly featureGates: Gates;
  /** A summary of the cluster, where the run models nodes. */
  readonly cluster?: string;
  readonly start: Snapshot;
  readonly steps: readonly TimelineStep[];
  /** Only for replays: a counterexample describes its own problem. */
  readonly troubles?: readonly Trouble[];
}

/** The timeline of a run, with its set, scenario and version. */
export function timelineOf(
  subject: Subject,
  scenario: string,
  start: Snapshot,
  steps: readonly TimelineStep[],
  troubles?: readonly Trouble[],
): Timeline {
  const { name, namespace, kubernetes } = subject;
  const run = {
    set: name,
    namespace,
    scenario,
    kubernetes: kubernetes.version,
    featureGates: kubernetes.changed,
    start,
    steps,
  };
  return troubles === undefined ? run : { ...run, troubles };
}
