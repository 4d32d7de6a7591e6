import { guardedProblem, guardsOf, hasBudgetPolicy, type GuardStates } from './guards';
import type { Inherited } from './inherited';
import { findsPeers, type Names, namesOf } from './names';
import type { ClaimTemplate } from './pods';
import { quorumOf, Readiness, readinessOf, votersOf } from './readiness';
import type { Running } from './running';
import { budgetIn, namesIn, ownServicesIn, surroundingsOf } from './surroundings';
import type { Traits } from './traits';
import { ANYWHERE } from '../cluster/placement';
import { NAMES_NEVER, NAMES_PUBLISHED, type Problem } from '../cluster/problem';
import { type Profile, profileOf, stepSwitchesOf } from '../cluster/profile';
import { PLAIN } from '../cluster/reductions';
import { type Cluster, clusterOf } from '../environment';
import type { Kubernetes } from '../environment/kubernetes';
import { type Placed, placementOf } from '../environment/placement';
import { classNameOf } from '../manifest/claims';
import { NO_OBJECTS } from '../manifest/nearby';
import type {
  HorizontalPodAutoscaler,
  ManifestObject,
  Manifests,
  PodDisruptionBudget,
  Service,
  StatefulSet,
} from '../manifest/objects';
import { type Scaling, scalingOf } from '../manifest/scaling';
import { hasReplicasField } from '../manifest/workloads';

/**
 * One StatefulSet as the subject of a proof: the fields that decide its behaviour, the possible places of its pods and
 * volumes, and the names for the report.
 */
export interface Subject extends Placed, Traits {
  readonly manifest: ManifestObject<StatefulSet>;
  /** The behaviour of its Kubernetes version. */
  readonly profile: Profile;
  readonly name: string;
  readonly namespace: string;
  /** The first ordinal. */
  readonly start: number;
  readonly readiness: Readiness;
  /** The names that its pods use and that do not resolve. */
  readonly names: Names;
  readonly claims: readonly ClaimTemplate[];
  readonly container: string;
  readonly image: string;
  readonly containers: number;
  /** The Services in its namespace. */
  readonly services: readonly ManifestObject<Service>[];
  /** The budgets that select its pods. */
  readonly budgets: readonly ManifestObject<PodDisruptionBudget>[];
  /** Whether a budget allows no eviction while a CronJob has a pod. The model has no such pods. */
  readonly isBlockedByCronJob: boolean;
  readonly autoscaler?: ManifestObject<HorizontalPodAutoscaler>;
  /** The autoscaler of any kind, with its range. */
  readonly scaling?: Scaling;
  readonly cluster: Cluster;
  readonly guards: GuardStates;
  /** Whether the order guard lets an update go before a drain. With minReadySeconds, it does not. */
  readonly isBudgetHeld: boolean;
  /** Present for a running StatefulSet, whose pods count where they are. */
  readonly running?: Running;
  /** Present for the StatefulSet that a change leaves, with its old pods and volumes. */
  readonly inherited?: Inherited;
}

/** Abbreviations in kubectl's order (apis/core/v1/helper/helpers.go:GetAccessModesAsString). */
const ACCESS_MODES: { readonly [mode: string]: string } = {
  ReadWriteOnce: 'RWO',
  ReadOnlyMany: 'ROX',
  ReadWriteMany: 'RWX',
  ReadWriteOncePod: 'RWOP',
};

export function subjectOf(
  set: ManifestObject<StatefulSet>,
  kubernetes: Kubernetes,
  manifests: Manifests = NO_OBJECTS,
  cluster: Cluster = clusterOf(undefined, manifests),
): Subject {
  const { spec } = set.object;
  const surroundings = surroundingsOf(set, manifests);
  const { services, budgets, autoscaler, sharesBudget } = surroundings;
  const profile = profileOf(kubernetes.version, kubernetes.gates);
  const readiness = readinessOf(set, manifests);
  const names = namesOf({ set, manifests });
  const quorum = quorumOf(set, readiness);
  const scaling = scalingOf(set, manifests);
  // Without replicas in the manifest, an autoscaler decides the size.
  const replicas = scaling === undefined || hasReplicasField(set.raw) ? spec.replicas : scaling.minReplicas;
  const problem = problemOf(set, replicas, readiness, { ...surroundings, names }, kubernetes);
  const guards = guardsOf(set, kubernetes, manifests, cluster);
  const [container] = spec.template.spec.containers;
  return {
    manifest: set,
    kubernetes,
    profile,
    name: set.name,
    namespace: set.namespace,
    start: spec.ordinals?.start ?? 0,
    replicas,
    parallel: problem.parallel,
    onDelete: problem.onDelete,
    partition: problem.partition,
    readiness,
    names,
    quorum,
    claims: claimTemplatesOf(spec),
    container: container?.name ?? '',
    image: container?.image ?? '',
    containers: spec.template.spec.containers.length,
    services,
    budgets,
    sharesBudget,
    isBlockedByCronJob: surroundings.isBlockedByCronJob,
    autoscaler,
    scaling,
    autoscales: scaling,
    cluster,
    ...placementOf(set, kubernetes, cluster, replicas),
    guards,
    isBudgetHeld: guards.order === 'on' && !problem.minReady && hasBudgetPolicy(set, manifests, cluster),
    problem: guardedProblem(problem, guards, set, manifests),
  };
}

const claimTemplatesOf = ({ volumeClaimTemplates = [] }: StatefulSet['spec']): ClaimTemplate[] =>
  volumeClaimTemplates.map(({ metadata, spec }) => ({
    name: metadata.name ?? '',
    capacity: String(spec.resources?.requests?.storage ?? ''),
    accessModes: Object.keys(ACCESS_MODES)
      .filter((mode) => spec.accessModes?.includes(mode))
      .map((mode) => ACCESS_MODES[mode])
      .join(','),
    storageClass: classNameOf({ metadata, spec }) ?? '',
  }));

/** The set without edits and faults, which each scenario adds. */
function problemOf(
  set: ManifestObject<StatefulSet>,
  replicas: number,
  readiness: Readiness,
  { services, budgets, names }: Pick<Subject, 'services' | 'budgets' | 'names'>,
  { version, gates }: Kubernetes,
): Problem {
  const { spec } = set.object;
  // Certificates have this switch behind the budget.
  const { collectorChecksVersion, ...switches } = stepSwitchesOf(version, gates);
  const { type, rollingUpdate } = spec.updateStrategy;
  const claims = spec.volumeClaimTemplates?.length ?? 0;
  const whenScaledDelete = spec.persistentVolumeClaimRetentionPolicy?.whenScaled === 'Delete' && claims > 0;
  return {
    slots: replicas,
    // All claims of an ordinal are created, owned and deleted together, and a pod waits for all of them, so one stands
    // for all. Guarantees are about single claims, and the others could only delay a pod, which the scheduler may do
    // anyway.
    claims: Math.min(1, claims),
    parallel: spec.podManagementPolicy === 'Parallel',
    onDelete: type === 'OnDelete',
    recreates: type === 'Recreate',
    noRollingUpdateBlock: type === 'RollingUpdate' && rollingUpdate === undefined,
    replicas,
    partition: rollingUpdate?.partition ?? 0,
    minReady: (spec.minReadySeconds ?? 0) > 0,
    whenScaledDelete,
    whenDeletedDelete: spec.persistentVolumeClaimRetentionPolicy?.whenDeleted === 'Delete' && claims > 0,
    noGracePeriod: spec.template.spec.terminationGracePeriodSeconds === 0,
    readiness: readiness.model,
    peers: replicas,
    voters: votersOf(set.object),
    templates: 1,
    brokenTemplates: 0,
    edits: [],
    freeEdits: false,
    freeCompletion: false,
    faults: 0,
    staleCaches: false,
    staleClaims: false,
    settled: true,
    young: false,
    everyStart: false,
    workQueue: whenScaledDelete,
    leftovers: true,
    ...switches,
    ...maxUnavailableOf(set.object, profileOf(version, gates)),
    revisionHistoryLimit: 10,
    nodes: false,
    onlyPlacing: false,
    nodeFaults: false,
    placement: ANYWHERE,
    names: readiness.peersByName ? peerNamesIn(set, services, names) : NAMES_PUBLISHED,
    ...budgetIn(budgets),
    autoscalesFrom: 0,
    autoscalesTo: 0,
    collectorChecksVersion,
    revisions: false,
    reductions: PLAIN,
  };
}

/** Services for single pods can stand in for a governing Service that gives no names. */
function peerNamesIn(set: ManifestObject<StatefulSet>, services: Subject['services'], names: Names): Problem['names'] {
  if (!findsPeers(names)) return NAMES_NEVER;
  const governed = namesIn(set, services);
  return governed === NAMES_NEVER && !names.usesGoverning ? (ownServicesIn(set, services) ?? governed) : governed;
}

/** A count or a percentage, by default 1 (stateful_set_utils.go:getStatefulSetMaxUnavailable). */
function maxUnavailableOf(
  { spec }: StatefulSet,
  { honorsMaxUnavailable }: Profile,
): Pick<Problem, 'maxUnavailable' | 'maxUnavailableIsPercent'> {
  const amount = spec.updateStrategy.rollingUpdate?.maxUnavailable ?? 1;
  if (!honorsMaxUnavailable) return { maxUnavailable: 0, maxUnavailableIsPercent: false };
  return { maxUnavailable: Number.parseInt(String(amount), 10), maxUnavailableIsPercent: typeof amount === 'string' };
}

export const podName = (subject: Subject, slot: number): string => `${subject.name}-${subject.start + slot}`;

/** The same set with another number of replicas. */
export const subjectWith = (subject: Subject, replicas: number): Subject => ({
  ...subject,
  replicas,
  partition: Math.min(subject.partition, replicas),
  ...placementOf(subject.manifest, subject.kubernetes, subject.cluster, replicas),
  problem: {
    ...subject.problem,
    slots: replicas,
    replicas,
    peers: replicas,
    partition: Math.min(subject.problem.partition, replicas),
  },
});
