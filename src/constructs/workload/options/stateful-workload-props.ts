import { ApiObjectMetadata, Duration } from 'cdk8s';
import { AntiAffinity } from './anti-affinity';
import { DisruptionBudget } from './disruption-budget';
import { GoverningService } from './governing-service';
import { KubernetesVersion } from './kubernetes-version';
import { ReadinessModel } from './readiness-model';
import { TopologySpreadConstraint } from './topology-spread';
import { UpdateStrategy } from './update-strategy';
import { Backups } from '../../bucket/backups';
import { InitialData } from '../../bucket/initial-data';
import * as kplus from '../../kplus';
import { PersistentVolumeClaimRetentionPolicy } from '../../storage/claim-retention';
import { Guards } from './guards';

/**
 * Properties of a StatefulWorkload.
 *
 * Three properties of cdk8s-plus pods have only one possible value here: `restartPolicy` is Always, and the controller
 * sets `dns.hostname` and `dns.subdomain`. With `hostNetwork`, `dns.policy` is by default
 * `CLUSTER_FIRST_WITH_HOST_NET`, because with `CLUSTER_FIRST` such pods cannot resolve the names of the others.
 */
export interface StatefulWorkloadProps extends kplus.AbstractPodProps {
  /**
   * The name of the StatefulSet. The names of its pods, PVCs and hosts begin with it. At most 52 lower-case letters,
   * digits and hyphens.
   *
   * If you change it, you get a new StatefulSet with new, empty PVCs. So it never depends on the place of the construct
   * in the tree.
   *
   * @default - the id of the construct in lower case, without path and hash
   */
  readonly name?: string;

  /**
   * The labels by which the StatefulSet, its Service and its PodDisruptionBudget select the pods. They cannot be
   * changed once the StatefulSet exists.
   *
   * @default - `app.kubernetes.io/name` and `app.kubernetes.io/instance`, both with the name of the StatefulSet
   */
  readonly matchLabels?: { [key: string]: string };

  /**
   * Labels and annotations of the pods, in addition to `matchLabels`.
   *
   * @default - none
   */
  readonly podMetadata?: ApiObjectMetadata;

  /**
   * The number of pods. At least 0. Leave it out if an autoscaler sets it, or every deployment resets it.
   *
   * @default - left to the API server: 1 for a new StatefulSet, unchanged for an existing one
   */
  readonly replicas?: number;

  /**
   * The headless Service that gives the pods their DNS names.
   *
   * @default GoverningService.create()
   */
  readonly service?: GoverningService;

  /**
   * Whether pods are created and deleted one after the other or all at once. Cannot be changed once the StatefulSet
   * exists.
   *
   * @default - left to the API server: OrderedReady
   */
  readonly podManagementPolicy?: kplus.PodManagementPolicy;

  /**
   * The order and pace in which pods are replaced when the pod template changes.
   *
   * @default - left to the API server: RollingUpdate over all pods
   */
  readonly updateStrategy?: UpdateStrategy;

  /**
   * The time for which a pod must be ready before it counts as available, in whole seconds. Rolling updates and an
   * ordered start wait that long for each pod.
   *
   * @default - left to the API server: 0 seconds
   */
  readonly minReady?: Duration;

  /**
   * The number of old revisions to keep for rollbacks. At least 0.
   *
   * @default - left to the API server: 10
   */
  readonly revisionHistoryLimit?: number;

  /**
   * The ordinal of the first pod. At least 0.
   *
   * @default - left to the API server: 0
   */
  readonly ordinalsStart?: number;

  /**
   * When the PVCs of removed pods are deleted.
   *
   * @default - left to the API server: never
   */
  readonly persistentVolumeClaimRetentionPolicy?: PersistentVolumeClaimRetentionPolicy;

  /**
   * Whether two replicas may share a node or another topology domain. For other placement rules use
   * `workload.scheduling`: `tolerate`, `attract`, `colocate`.
   *
   * @default AntiAffinity.PREFERRED
   */
  readonly antiAffinity?: AntiAffinity;

  /**
   * Spreads the replicas evenly, for example over zones. At most one constraint for each topology and
   * `whenUnsatisfiable`.
   *
   * @default - none
   */
  readonly topologySpreadConstraints?: TopologySpreadConstraint[];

  /**
   * The PriorityClass of the pods. If nodes are full, pods with a lower priority are evicted to make room.
   *
   * @default - the default class of the cluster; without one, priority 0
   * @see https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/
   */
  readonly priorityClassName?: string;

  /**
   * The names of existing Secrets with the credentials for private registries, besides the Secret of
   * `dockerRegistryAuth`.
   *
   * @default - the pull secrets of the service account
   */
  readonly imagePullSecretNames?: string[];

  /**
   * The RuntimeClass of the pods, for example to isolate containers in virtual machines.
   *
   * @default - the runtime of the node
   * @see https://kubernetes.io/docs/concepts/containers/runtime-class/
   */
  readonly runtimeClassName?: string;

  /**
   * The scheduler that places the pods.
   *
   * @default - left to the API server: default-scheduler
   */
  readonly schedulerName?: string;

  /**
   * Whether the containers of a pod can see and signal each other's processes.
   *
   * @default - left to the API server: false
   */
  readonly shareProcessNamespace?: boolean;

  /**
   * Whether containers get environment variables for every Service of the namespace. Some servers mistake them for
   * their configuration, and they become outdated when a Service changes.
   *
   * @default false
   */
  readonly enableServiceLinks?: boolean;

  /**
   * Additional conditions for the pod to be ready, which a controller outside of the pod sets.
   *
   * @default - none
   * @see https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-readiness-gate
   */
  readonly readinessGates?: string[];

  /**
   * The seccomp profile, which limits the system calls of all containers without a profile of their own. The restricted
   * Pod Security Standard requires `SeccompProfileType.RUNTIME_DEFAULT`.
   *
   * @default - the profile of the node
   */
  readonly seccompProfile?: kplus.SeccompProfile;

  /**
   * Additional groups of the processes, besides `securityContext.group`. Each at least 0.
   *
   * @default - the groups of the image
   */
  readonly supplementalGroups?: number[];

  /**
   * The clients that may connect to the replicas, on all ports. A NetworkPolicy blocks everybody else except the
   * replicas themselves; outgoing connections are not limited. Needs a network plug-in that enforces NetworkPolicies.
   * Cannot be combined with `isolate`, which also blocks DNS and connections between the replicas. For a workload that
   * is not from cdk8s-plus, write `Peer.of(deployment)`. The workloads of `connect` need no entry.
   *
   * @default - everybody may connect, without a NetworkPolicy
   * @see https://kubernetes.io/docs/concepts/services-networking/network-policies/
   */
  readonly clients?: kplus.INetworkPolicyPeer[];

  /**
   * The number of replicas that may be unavailable during a drain or another voluntary disruption.
   *
   * @default - at most 1 unavailable; no PodDisruptionBudget for a StatefulSet of at most one replica
   */
  readonly disruptionBudget?: DisruptionBudget;

  /**
   * The pods that a replica needs in order to become ready. It is information for `prove` and changes nothing in the
   * cluster.
   *
   * @default - derived from the images and their probes
   */
  readonly readinessModel?: ReadinessModel;

  /**
   * Lets the API server enforce the order of updates and scale-downs, and refuse to delete the PVCs.
   *
   * @default - no guards
   */
  readonly guards?: Guards;

  /**
   * The backups of the PVCs, such as `Backups.toBucket(bucket, { command: ['snapshot', '/backup'] })`. They add
   * containers to the pods.
   *
   * @default - no backups: the data are lost with their volumes
   * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/reference/volume-backups.md
   */
  readonly backups?: Backups;

  /**
   * The backups that each pod restores into its empty PVCs before the server starts: `InitialData.fromBackups(bucket)`.
   *
   * @default - the PVCs start empty
   */
  readonly initialData?: InitialData;

  /**
   * The version of the cluster. Properties that this version would silently drop are refused.
   *
   * @default - unknown: no property is refused because of the version
   */
  readonly kubernetes?: KubernetesVersion;
}
