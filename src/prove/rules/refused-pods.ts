import { POD } from './pods';
import { admit } from '../../admission/admit';
import { claimsOfPod, podOf } from '../../admission/derived-objects';
import type { WrongField } from '../../admission/field';
import { minorOf } from '../../admission/profile';
import { ownPodsOf } from '../../environment/placement';
import type { Diagnostic } from '../../manifest/diagnostic';
import { setFieldSteps } from '../../manifest/field-path';
import { ADMITTED } from '../../manifest/findings';
import { SIDECARS_SINCE } from '../../manifest/growth';
import { objectName } from '../../manifest/metadata';
import { perObject } from '../../manifest/per-object';
import { type Subject, podName } from '../../subject';
import { isGrowthSidecar } from '../../subject/growth';
import { type ClaimLine, type EventLine, type Snapshot, type Timeline, timelineOf } from '../timeline';
import { aggregated, claimEvent, podEvent } from '../timeline/event-texts';
import { revisionOf } from '../timeline/names';

/**
 * The first attempt to create the first pod. All others fail in the same way, because the pods of a set differ only in
 * their ordinals.
 */
interface Attempt {
  /** Why the pod cannot be created, as in its event. */
  readonly error: string;
  readonly causes: readonly WrongField[];
  /** The path of the offending field in the manifest. */
  readonly path: readonly string[];
  readonly events: readonly EventLine[];
  /** The claims that are created although the pod is not. */
  readonly claims: readonly string[];
}

export interface RefusedPods {
  readonly diagnostic: Diagnostic;
  readonly causes: readonly WrongField[];
  /** The creation of the set. Absent if it has no replicas. */
  readonly timeline?: Timeline;
}

/**
 * Up to 1.33 the API server does not validate the templates of a set, and no version rejects a name that is too long
 * for the labels of its pods. It then rejects each pod; the controller retries forever, and only events show it.
 */
export function refusedPods(subject: Subject): RefusedPods | undefined {
  const failed = tryToCreate(subject);
  if (failed === undefined) return undefined;
  return {
    diagnostic: diagnosticOf(subject, failed),
    causes: failed.causes,
    ...(subject.replicas === 0 ? {} : { timeline: timelineFrom(subject, failed) }),
  };
}

/** Whether the API server rejects the pods of the old version for all the same fields. */
export function wereRefusedBefore(before: Subject | undefined, { causes }: RefusedPods): boolean {
  // A new container or variable changes the indexes.
  const fieldOf = ({ field }: WrongField): string => field.replace(/\[\d+\]/g, '');
  const oldFields = before && tryToCreate(before)?.causes.map(fieldOf);
  return oldFields !== undefined && causes.every((cause) => oldFields.includes(fieldOf(cause)));
}

/**
 * Claims first, then the pod (stateful_pod_control.go:CreateStatefulPod, createPersistentVolumeClaims). Cached, because
 * two rules need it.
 */
const tryToCreate = perObject((subject: Subject): Attempt | undefined => {
  const { manifest, profile, start } = subject;
  const { version, gates } = subject.kubernetes;
  const set = manifest.object;
  const pod = podName(subject, 0);
  const asked = claimsOfPod(set, start).map((claim, index) => {
    const { message, causes } = admit(version, 'PersistentVolumeClaim', claim, undefined, { gates });
    return {
      name: objectName(claim),
      message,
      causes,
      path: setFieldSteps(`spec.volumeClaimTemplates[${index}].${causes[0]?.field ?? ''}`, []),
    };
  });
  const events = asked.map(({ name, message }) => claimEvent(subject, 'create', name, pod, message));
  const claims = asked.filter(({ message }) => message === undefined).map(({ name }) => name);
  const refused = asked.filter(({ message }) => message !== undefined);
  if (refused.length > 0) {
    const error = aggregated(refused.map(({ name, message }) => `failed to create PVC ${name}: ${message}`));
    const causes = refused.flatMap((claim) => claim.causes);
    return {
      error,
      causes,
      path: refused[0].path,
      claims,
      events: [...events, podEvent(subject, 'create', pod, error)],
    };
  }
  if (isAccepted(subject)) return undefined;
  const made = podOf(set, start, revisionOf(subject, subject.image), profile.labelsPodIndex);
  const { message: error, causes } = admit(version, 'Pod', made, undefined, { gates });
  if (error === undefined) return undefined;
  return {
    error,
    causes,
    path: fieldInSet(causes[0].field, subject),
    claims,
    events: [...events, podEvent(subject, 'create', pod, error)],
  };
});

/** The most characters of a label value. */
const MAX_LABEL = 63;
/** A dash, and a hash of 32 bits in decimal. */
const MAX_REVISION_SUFFIX = 11;
const MAX_NAME = MAX_LABEL - MAX_REVISION_SUFFIX;

const SHORTER_NAME =
  `write a metadata.name of at most ${MAX_NAME} characters, also if cdk8s or a chart generates the name:` +
  ' a label of each pod has the name and a hash. Another name gives the pods other PVCs';

/**
 * Whether the pod is accepted with every revision. It was already admitted with a short one
 * (subject/placement/index.ts), so that a longer one can only exceed the limit.
 */
const isAccepted = ({ manifest, kubernetes, name }: Subject): boolean =>
  ownPodsOf(manifest, kubernetes).accepted && name.length + MAX_REVISION_SUFFIX <= MAX_LABEL;

/**
 * The field of the set that a field of its pod comes from. The set's own labels are already valid, so the rest comes
 * from its name.
 */
function fieldInSet(field: string, { claims }: Subject): string[] {
  if (field === 'spec.subdomain') return ['spec', 'serviceName'];
  if (field === 'spec.hostname' || /^metadata\.(?!finalizers)/.test(field)) return ['metadata', 'name'];
  return setFieldSteps(
    `spec.template.${field}`,
    claims.map(({ name }) => name),
  );
}

function adviceFor({ name, manifest, kubernetes }: Subject, path: readonly string[]): string {
  if (path.join('.') === 'metadata.name' && name.length > MAX_NAME) return SHORTER_NAME;
  const [field, index] = path.slice(POD.length);
  const { initContainers = [] } = manifest.object.spec.template.spec;
  const isOfGrowth = field === 'initContainers' && Number(index) === initContainers.findIndex(isGrowthSidecar);
  if (isOfGrowth && minorOf(kubernetes.version) < SIDECARS_SINCE)
    return `leave maxStorage out, or upgrade the cluster: its sidecar needs Kubernetes 1.${SIDECARS_SINCE}`;
  return 'change the field as the API server says';
}

function diagnosticOf(subject: Subject, { error, path }: Attempt): Diagnostic {
  const {
    name,
    manifest,
    kubernetes: { version },
  } = subject;
  return {
    rule: ADMITTED,
    severity: 'error',
    message: `no pod of StatefulSet ${name} can be created: ${error}`,
    reason:
      `Kubernetes ${version} takes the StatefulSet and refuses its pods; the controller tries again for ever,` +
      ' and only events show it',
    advice: adviceFor(subject, path),
    where: manifest.at(...path),
  };
}

/** The creation of the set, up to the first attempt to create a pod. */
function timelineFrom(subject: Subject, { events, claims }: Attempt): Timeline {
  const revision = revisionOf(subject, subject.image);
  const counts = { replicas: 0, readyReplicas: 0, availableReplicas: 0, currentReplicas: 0, updatedReplicas: 0 };
  const start: Snapshot = {
    replicas: subject.replicas,
    partition: subject.partition,
    pods: [],
    claims: [],
    dns: [],
    leftovers: [],
    status: { ...counts, currentRevision: revision, updateRevision: revision },
    revisions: [],
  };
  const waiting = { status: 'Pending', capacity: '', accessModes: '', data: false };
  const made = subject.claims
    .map(({ name, storageClass }): ClaimLine => ({ name: `${name}-${podName(subject, 0)}`, storageClass, ...waiting }))
    .filter(({ name }) => claims.includes(name));
  return timelineOf(subject, 'bootstrap', start, [
    {
      index: 0,
      actor: 'statefulset-controller',
      action: [...claims.map((claim) => `create ${claim}`), `cannot create ${podName(subject, 0)}`].join(', '),
      watch: [],
      events,
      claims: made,
      dns: [],
      rollout: subject.onDelete ? [] : [`Waiting for ${subject.replicas} pods to be ready...`],
      note: 'every try fails like this one',
      after: { ...start, claims: made, revisions: [{ name: revision, revision: 1, image: subject.image }] },
    },
  ]);
}
