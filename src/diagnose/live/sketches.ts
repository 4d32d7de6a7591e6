/** Pods and claims that the input shows only through events or as rows of a table, as far as these show them. */
import { selects } from '../../manifest/selector';
import type { LiveEvent, Named } from './events';
import { UNNAMED_POD, eventOf } from './events';
import { isMemberName, ownersOf } from './metadata';
import { hasEnded, isReady, liveContainers } from './pod';
import { podStatus } from './status';
import type { JsonObject } from '../../manifest/json';
import { metadataOf } from '../../manifest/metadata';
import type { WrittenManifests, WrittenObject } from '../../manifest/objects';
import { podSpec, setSpec } from '../../manifest/workloads';

/** Events that name no pod are about the one pod of the input that is not ready, if there is just one. */
function withNamedEvents(manifests: WrittenManifests): WrittenManifests {
  const unready = manifests.others.filter(({ kind, raw }) => kind === 'Pod' && !isReady(raw) && !hasEnded(raw));
  if (unready.length !== 1) return manifests;
  const [{ kind, name, namespace }] = unready;
  const others = manifests.others.map((other) =>
    other.kind === 'Event' && eventOf(other).about.name === UNNAMED_POD
      ? { ...other, namespace, raw: { ...other.raw, involvedObject: { kind, name } } }
      : other,
  );
  return { ...manifests, others };
}

export function withSketches(given: WrittenManifests): WrittenManifests {
  const manifests = withNamedEvents(given);
  const eventObjects = manifests.others.filter(({ kind }) => kind === 'Event');
  const pods = manifests.others.filter(({ kind }) => kind === 'Pod');
  const isRow = ({ kind, raw }: WrittenObject): boolean => kind === 'Pod' && podSpec(raw).containers.length === 0;
  if (pods.length > 0 && !pods.some(isRow)) return manifests;
  const events = Map.groupBy(
    eventObjects.map((source) => ({ source, ...eventOf(source) })).sort((a, b) => b.last - a.last),
    ({ about }) => `${about.kind} ${about.namespace} ${about.name}`,
  );
  const sketched = (kind: string, statusBy: (own: readonly LiveEvent[]) => JsonObject | undefined): WrittenObject[] =>
    [...events.values()].flatMap((own) => {
      const { source, about } = own[0];
      const { name, namespace } = about;
      const status = about.kind === kind ? statusBy(own) : undefined;
      const raw = { apiVersion: 'v1', kind, metadata: { name, namespace }, status };
      return status === undefined ? [] : [{ apiVersion: 'v1', kind, name, namespace, raw, at: () => source.at() }];
    });
  // A pod that has a node has its volumes.
  const placed = new Set(
    [...events.values()]
      .flat()
      .filter(
        ({ about, reason }) => about.kind === 'Pod' && !['FailedScheduling', 'NotTriggerScaleUp'].includes(reason),
      )
      .map(({ about }) => about.name),
  );
  const isBound = ({ name }: WrittenObject): boolean => podNamesIn(name).some((pod) => placed.has(pod));
  const claims =
    manifests.claims.length > 0
      ? manifests.claims
      : sketched('PersistentVolumeClaim', claimStatusFromEvents).filter((claim) => !isBound(claim));
  const claimsByPod = Map.groupBy(
    claims.flatMap(({ name, namespace }) => podNamesIn(name).map((pod) => ({ name, key: `${namespace} ${pod}` }))),
    ({ key }) => key,
  );
  const filled = (pod: WrittenObject): WrittenObject => {
    const own = claimsByPod.get(`${pod.namespace} ${pod.name}`) ?? [];
    const volumes = own.map(({ name }) => ({ persistentVolumeClaim: { claimName: name } }));
    const fromEvents = podStatusFromEvents(events.get(`Pod ${pod.namespace} ${pod.name}`) ?? []);
    const needsOwner = ownersOf(pod.raw).length === 0 && !isUnselected(pod, manifests);
    const metadata = { ...metadataOf(pod.raw), ...(needsOwner && ownedByName(pod.name)) };
    return {
      ...pod,
      raw: { ...pod.raw, metadata, spec: { volumes, ...podSpec(pod.raw) }, status: combineStatus(pod.raw, fromEvents) },
    };
  };
  const others = [...manifests.others, ...(pods.length === 0 ? sketched('Pod', podStatusFromEvents) : [])];
  return { ...manifests, claims, others: others.map((other) => (isRow(other) ? filled(other) : other)) };
}

/** Whether the row of a pod has labels, and the set of its name asks for others. That set cannot own it. */
function isUnselected({ name, namespace, raw }: WrittenObject, { statefulSets }: WrittenManifests): boolean {
  const { labels } = metadataOf(raw);
  if (labels === undefined) return false;
  const set = statefulSets.find((candidate) => candidate.namespace === namespace && isMemberName(candidate.name, name));
  const { selector } = setSpec(set?.raw);
  return selector !== undefined && !selects(selector, labels);
}

/** The names that the pod of a claim may have: a set calls the claim TEMPLATE-POD. */
const podNamesIn = (claim: string): string[] => [...claim.matchAll(/-/g)].map(({ index }) => claim.slice(index + 1));

/** A row says how a pod is now. Events add the container and its image, and tell a mount from an init container. */
function combineStatus(pod: JsonObject, fromEvents: JsonObject | undefined): JsonObject {
  const [row] = liveContainers(pod);
  const [event] = liveContainers({ status: fromEvents });
  if (row === undefined || event === undefined || isReady(pod)) return podStatus(pod);
  const isSame = row.reason.replace('ErrImagePull', 'ImagePullBackOff') === event.reason && row.ended === undefined;
  const isMount = row.isInit && row.reason === '' && event.reason === 'ContainerCreating';
  return isSame || isMount ? { ...podStatus(pod), initContainerStatuses: [], ...fromEvents } : podStatus(pod);
}

/** The letters of generated names (apimachinery, util/rand). */
const GENERATED = '[bcdfghjklmnpqrstvwxz2456789]';
const DEPLOYMENT_POD_NAME = new RegExp(`^(.+-(${GENERATED}{6,10}))-${GENERATED}{5}$`);

/** A guess: only the controllers of sets and Deployments give names by which they can be told. */
export function ownerByName(pod: string): Omit<Named, 'namespace'> | undefined {
  const replicaSet = DEPLOYMENT_POD_NAME.exec(pod)?.[1];
  const set = /^(.+)-\d{1,4}$/.exec(pod)?.[1];
  if (replicaSet !== undefined) return { kind: 'ReplicaSet', name: replicaSet };
  return set === undefined ? undefined : { kind: 'StatefulSet', name: set };
}

function ownedByName(pod: string): JsonObject {
  const owner = ownerByName(pod);
  const hash = DEPLOYMENT_POD_NAME.exec(pod)?.[2];
  return {
    ...(hash !== undefined && { labels: { 'pod-template-hash': hash } }),
    ...(owner && { ownerReferences: [{ ...owner, controller: true }] }),
  };
}

function claimStatusFromEvents(events: readonly LiveEvent[]): JsonObject | undefined {
  const has = (...reasons: readonly string[]): boolean => events.some(({ reason }) => reasons.includes(reason));
  const waits = has('ProvisioningFailed', 'FailedBinding', 'ExternalProvisioning') && !has('ProvisioningSucceeded');
  return waits ? { phase: 'Pending' } : undefined;
}

/** The reason why a container waits, by the reason and the message of the kubelet's event. The first match wins. */
const WAITING: readonly (readonly [event: RegExp, reason: string])[] = [
  [
    /^Failed(?:Mount|AttachVolume|MapVolume|CreatePodSandBox) |^VolumePermission|^NetworkNotReady /,
    'ContainerCreating',
  ],
  [/ErrImageNeverPull/, 'ErrImageNeverPull'],
  [/Failed to inspect image|ImageInspectError|short name mode/, 'ImageInspectError'],
  [/^InspectFailed |InvalidImageName/, 'InvalidImageName'],
  [/pull(?:ing)? image|ImagePull/, 'ImagePullBackOff'],
  [/^BackOff |failed \w+ probe, will be restarted/, 'CrashLoopBackOff'],
  [/^Failed Error: /, 'CreateContainerConfigError'],
];

const showsState = ({ reason, message }: LiveEvent): boolean =>
  ['FailedScheduling', 'Unhealthy', 'NodeNotReady'].includes(reason) ||
  WAITING.some(([pattern]) => pattern.test(`${reason} ${message}`));

/** Undefined if the events show no trouble, or if the pod has got past it. */
function podStatusFromEvents(events: readonly LiveEvent[]): JsonObject | undefined {
  const warning = events.find((event) => event.isWarning && showsState(event));
  if (warning === undefined) return undefined;
  const later = events.filter(({ last }) => last > warning.last).map(({ reason }) => reason);
  const withReadiness = (phase: string, state: JsonObject, image = ''): JsonObject => ({
    phase,
    conditions: [{ type: 'Ready', status: 'False' }],
    containerStatuses: [{ name: events.find(({ container }) => container !== '')?.container ?? '', image, state }],
  });
  if (warning.reason === 'FailedScheduling') {
    const isScheduled = events.some(({ reason, last }) => reason === 'Scheduled' && last >= warning.last);
    return isScheduled ? undefined : { phase: 'Pending' };
  }
  const kill =
    warning.reason === 'Unhealthy' ? events.find(({ message }) => /probe, will be restarted/.test(message)) : undefined;
  const { reason: of, message } = kill ?? warning;
  const reason = WAITING.find(([pattern]) => pattern.test(`${of} ${message}`))?.[1];
  if (reason === undefined) return withReadiness('Running', { running: {} });
  if (reason !== 'CrashLoopBackOff' && later.includes('Started')) return undefined;
  const image = events
    .map((event) =>
      /(?:pull|pulling|Container) image "([^"]+)"|but image name (\S+) returns/.exec(event.message)?.slice(1).join(''),
    )
    .find((each) => each);
  return withReadiness(reason === 'CrashLoopBackOff' ? 'Running' : 'Pending', { waiting: { reason, message } }, image);
}
