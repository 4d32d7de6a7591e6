/** What Patroni keeps in labels and annotations: patroni/dcs/kubernetes.py. */
import { latestTime } from './clock';
import type { LiveObjects } from './objects';
import { isReady } from './pod';
import { secondsIn } from './time';
import type { Workload } from './workload';
import { fieldAt, type JsonObject, objectOrEmpty } from '../../manifest/json';
import { annotationOf, labelsOf, objectName } from '../../manifest/metadata';
import { perObject } from '../../manifest/per-object';
import { isOn } from '../../prove/losses/forms';

/** The labels of constructs/engines/postgresql/failover/patroni.ts. */
const PATRONI_SCOPE = 'cdk8s-stateful/cluster';
export const PATRONI_ROLE = 'cdk8s-stateful/role';

export const isPatroniPod = (pod: JsonObject): boolean => PATRONI_SCOPE in labelsOf(pod);
export const isPatroniPrimary = (pod: JsonObject): boolean => labelsOf(pod)[PATRONI_ROLE] === 'primary';

export const hasPatroni = ({ kind, pods }: Workload): boolean =>
  kind === 'StatefulSet' && pods.length > 0 && pods.every(isPatroniPod);

function objectIn(annotation = ''): JsonObject {
  try {
    return objectOrEmpty(JSON.parse(annotation));
  } catch {
    return {};
  }
}

/** The last report of a member about itself. It stays when the member stops. */
export const memberStatus = (pod: JsonObject): JsonObject => objectIn(annotationOf(pod, 'status'));

const storeOf = (live: LiveObjects, { name, namespace }: Workload, key: string): JsonObject | undefined =>
  live.find('ConfigMap', `${name}-${key}`, namespace);

const dynamicConfiguration = (live: LiveObjects, workload: Workload): JsonObject =>
  objectIn(annotationOf(storeOf(live, workload, 'config') ?? {}, 'config'));

/** The standbys for which each commit waits. Undefined if the input lacks the ConfigMap that names them. */
export function synchronousStandbys(live: LiveObjects, workload: Workload): string[] | undefined {
  const sync = storeOf(live, workload, 'sync');
  return sync && (annotationOf(sync, 'sync_standby') ?? '').split(',').filter(Boolean);
}

const latestTimeOfNodes = perObject((live: LiveObjects): number =>
  latestTime(live.ofKind('Node').map(({ raw }) => raw)),
);

/** Only the times of the nodes and pods count, because the input can be older than the clock of its reader. */
export const timeOfInput = (live: LiveObjects, workload: Workload): number =>
  Math.max(latestTimeOfNodes(live), latestTime([...workload.pods]));

/** The age of the lock of a ready primary, or 0. */
export function secondsWithoutRenewal(live: LiveObjects, workload: Workload): number {
  const lock = storeOf(live, workload, 'leader') ?? {};
  const holder = workload.pods.find((pod) => objectName(pod) === annotationOf(lock, 'leader'));
  if (holder === undefined || !isReady(holder) || !isPatroniPrimary(holder)) return 0;
  return timeOfInput(live, workload) - secondsIn(annotationOf(lock, 'renewTime')) || 0;
}

/** Whether the servers follow another database, whatever the manifests say. */
export const isStandbyCluster = (live: LiveObjects, workload: Workload): boolean =>
  dynamicConfiguration(live, workload).standby_cluster !== undefined;

/** The parameters of PostgreSQL in the dynamic configuration, which `patronictl edit-config` changes. */
export function storedParameters(live: LiveObjects, workload: Workload): JsonObject {
  const config = dynamicConfiguration(live, workload);
  return objectOrEmpty(fieldAt(config, ['postgresql', 'parameters']));
}

/**
 * Whether commits wait while no standby is synchronous. Undefined if the input lacks the dynamic configuration, or if
 * synchronous replication is off there, as it is in a follower.
 */
export function isStrict(live: LiveObjects, workload: Workload): boolean | undefined {
  const config = dynamicConfiguration(live, workload);
  const commit = String(storedParameters(live, workload).synchronous_commit ?? 'on');
  const isSynchronous = isOn(config.synchronous_mode) && (isOn(commit) || commit.startsWith('remote_'));
  return isSynchronous && config.standby_cluster === undefined ? isOn(config.synchronous_mode_strict) : undefined;
}

/** Whether somebody has run `patronictl pause`. An upgrade pauses Patroni too, and ends that by itself. */
export function isPausedByHand(live: LiveObjects, workload: Workload, mayUpgrade: boolean): boolean {
  const config = storeOf(live, workload, 'config');
  if (config === undefined) return !mayUpgrade && workload.pods.some((pod) => memberStatus(pod).pause === true);
  return objectIn(annotationOf(config, 'config')).pause === true && !annotationOf(config, 'cdk8s-stateful/upgrader');
}
