/** A StatefulSet with the live objects that its controller reads. */
import type { Revision } from './history';
import { revisionsOf } from './history';
import type { LivePod, LiveStatus, Owner } from './metadata';
import { controllerIn, isMemberName, livePod, liveStatus, ordinalIn, ownersOf, refersTo } from './metadata';
import type { LiveObjects } from './objects';
import { setStatus } from './status';
import type { Workload } from './workload';
import { workloadOf } from './workload';
import { revisionData, revisionName } from '../../admission/revision-name';
import { clusterOf } from '../../environment';
import type { Kubernetes } from '../../environment/kubernetes';
import { typed } from '../../manifest/api/typed';
import { same } from '../../manifest/compare';
import type { JsonObject } from '../../manifest/json';
import { metadataOf, objectName } from '../../manifest/metadata';
import { NO_OBJECTS } from '../../manifest/nearby';
import type { StatefulSet, ManifestObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { selects } from '../../manifest/selector';
import { rawPodTemplate, setSpec } from '../../manifest/workloads';
import { subjectOf } from '../../subject';
import type { Subject } from '../../subject';

export interface LiveSet {
  readonly subject: Subject;
  readonly object: JsonObject;
  readonly workload: Workload;
  readonly status: LiveStatus;
  /** Whether the controller has seen the present spec. */
  readonly isObserved: boolean;
  /** The revision of the spec. */
  readonly wantedRevision: string;
  /** Its revisions, the latest first. */
  readonly revisions: readonly Revision[];
  /** Pods that the set owns, and other pods that have a name which it needs. */
  readonly pods: readonly LivePod[];
  /** The same pods as full objects, by name. */
  readonly podObjects: ReadonlyMap<string, JsonObject>;
  readonly live: LiveObjects;
  /** Whether a ready pod has been so for minReadySeconds. */
  readonly isAvailable: (pod: LivePod) => boolean;
}

export const claimNameOf = (template: string, pod: string): string => `${template}-${pod}`;

/** A cluster with any number of nodes: whether a pod fits on one is read from the scheduler's events. */
export const ANY_CLUSTER = clusterOf(undefined, NO_OBJECTS);

/** Pods by their namespace and their name without its ordinal. */
const members = perObject((live: LiveObjects) =>
  Map.groupBy(live.ofKind('Pod'), ({ namespace, name }) => `${namespace} ${name.replace(/-\d+$/, '')}`),
);

export function liveSetOf(set: ManifestObject<StatefulSet>, live: LiveObjects, kubernetes: Kubernetes): LiveSet {
  const subject = subjectOf(set, kubernetes, live.manifests, ANY_CLUSTER);
  const identity = { subject, object: set.raw };
  const status = liveStatus(set.raw);
  const isObserved = status.observedGeneration >= (metadataOf(set.raw).generation ?? 0) && status.updateRevision !== '';
  const minReadySeconds = setSpec(set.raw).minReadySeconds ?? 0;
  const relevant = (members(live).get(`${set.namespace} ${set.name}`) ?? [])
    .map(({ raw }) => raw)
    .filter((pod) => isRelevant(identity, pod));
  const workload = workloadOf(
    live,
    set,
    set.at(),
    relevant.filter((pod) => isOurs(identity, livePod(pod))),
  );
  const revisions = revisionsOf(live, workload);
  return {
    ...identity,
    workload,
    status,
    isObserved,
    wantedRevision: isObserved ? status.updateRevision : revisionOfSpec(set.raw, revisions, kubernetes.version),
    revisions,
    pods: relevant.map(livePod),
    podObjects: new Map(relevant.map((pod) => [objectName(pod), pod])),
    live,
    isAvailable: ({ readySince = 0 }) => minReadySeconds === 0 || !(live.now - readySince < minReadySeconds),
  };
}

type SetIdentity = Pick<LiveSet, 'object' | 'subject'>;

export const isSet = ({ object }: SetIdentity, owner: Owner): boolean => refersTo(owner, object);

/** Whether the set owns the pod, or needs its name. */
function isRelevant(set: SetIdentity, pod: JsonObject): boolean {
  const { name, start, replicas } = set.subject;
  const ordinal = isMemberName(name, objectName(pod)) ? ordinalIn(objectName(pod)) : undefined;
  if (ordinal === undefined || objectName(pod) !== `${name}-${ordinal}`) return false;
  return (ordinal >= start && ordinal < start + replicas) || ownersOf(pod).some((owner) => isSet(set, owner));
}

/** Whether the set's controller owns the pod or will adopt it (stateful_set.go:getPodsForStatefulSet). */
export function isOurs(set: SetIdentity, { owners, labels }: LivePod): boolean {
  const controller = controllerIn(owners);
  return controller === undefined ? selects(set.subject.manifest.object.spec.selector, labels) : isSet(set, controller);
}

/** The revision of the present spec, which the controller has not reported yet: it will find this one or create it. */
function revisionOfSpec(set: JsonObject, revisions: readonly Revision[], version: string): string {
  const data = JSON.parse(revisionData(version, rawPodTemplate(set) ?? {})) as JsonObject;
  return (
    revisions.find((revision) => same(typed(revision.object, 'ControllerRevision').data, data))?.name ??
    revisionName(version, set, setStatus(set).collisionCount ?? 0)
  );
}

/**
 * Whether the status agrees with the pods. Then the controller has seen them and has nothing left to do
 * (stateful_set_utils.go:computeReplicaStatus counts the pods that a sync starts with).
 */
export function isStatusCurrent(set: LiveSet): boolean {
  const { status, isObserved, wantedRevision } = set;
  const pods = set.pods.filter((pod) => isOurs(set, pod));
  const count = (isCounted: (pod: LivePod) => boolean): number => pods.filter(isCounted).length;
  return (
    isObserved &&
    status.replicas === pods.length &&
    status.ready === count(({ phase, isReady }) => phase === 'Running' && isReady) &&
    status.updated === count(({ isTerminating, revision }) => !isTerminating && revision === wantedRevision)
  );
}
