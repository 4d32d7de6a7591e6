import { type Gates, isOnByDefault } from '../kubernetes/gates';
import { type Version, isSince, versionIn } from '../kubernetes/version';

/**
 * Differences between the StatefulSet controllers and kubelets of Kubernetes 1.28 to 1.38, as switches. Each is
 * declared once, with its upstream source and the versions in which it is on; false is the older behaviour. File names
 * are below pkg/controller/statefulset unless stated otherwise. Differences between the API servers are in
 * admission/profile.ts.
 */

/** Whether a feature gate is on in the version at hand. */
type IsOn = (gate: string) => boolean;

/**
 * Switches that explorations read. Everything else follows from this list: the fields of `Problem`, the constants of
 * the step functions (`problem.NAME === 1`), the schema of certificates and the problems of tests.
 */
const stepSwitches = ({ minor }: Version, isOn: IsOn) => ({
  /**
   * From 1.34, a pod that is ready but not yet for minReadySeconds counts as not ready: for the first unhealthy pod,
   * for what a rollout waits for, and against maxUnavailable. Before, only readiness counted there
   * (stateful_set_utils.go: isUnavailable replaced isHealthy).
   */
  healthIsAvailability: minor >= 34,
  /**
   * From 1.36, deleting a pod that is already gone succeeds; before, it failed the sync outside rollouts
   * (stateful_pod_control.go:DeleteStatefulPod).
   */
  deleteOfMissingPodIsDone: minor >= 36,
  /**
   * From 1.36, a sync does nothing while a cache does not show yet what this controller wrote to pods, claims or the
   * set's status (stateful_set.go:sync, ../util/consistency; gate StaleControllerConsistencyStatefulSet). Deletions,
   * releases of pods and revisions do not count.
   */
  waitsForOwnWrites: minor >= 36 && isOn('StaleControllerConsistencyStatefulSet'),
  /**
   * From 1.37, a Parallel set with maxUnavailable first replaces all outdated pods that are unavailable, even beyond
   * maxUnavailable; before, they only used it up
   * (stateful_set_control.go:updateStatefulSetAfterInvariantEstablished).
   */
  replacesUnavailableFirst: minor >= 37,
  /**
   * From 1.37, an update can complete under every strategy; before, never under OnDelete
   * (stateful_set_utils.go: completeUpdate replaced completeRollingUpdate).
   */
  completesEveryUpdate: minor >= 37,
  /**
   * From 1.38, a Parallel set deletes the pods above its replicas before it creates missing ones, so a refused creation
   * no longer blocks a scale-down (stateful_set_control.go:updateStatefulSet, processCondemnedPods).
   */
  scalesDownFirst: minor >= 38,
  /**
   * From 1.38, only pods from the partition on count against maxUnavailable, and a percentage is of these; before, all
   * replicas (stateful_set_control.go:updateStatefulSetAfterInvariantEstablished).
   */
  budgetsFromPartition: minor >= 38,
  /**
   * From 1.34, the garbage collector deletes an object only if it has not changed since the collector looked at it;
   * before, also if its owner reference was removed in between (../garbagecollector/operations.go:deleteObject).
   */
  collectorChecksVersion: minor >= 34,
});

/** Switches that only syncs on wide rows read: recordings contain what they are about, explorations do not. */
function recordedSwitches(version: Version, isOn: IsOn) {
  const { minor, patch } = version;
  return {
    /**
     * From 1.34, the controller claims the pods that the set owns before it looks at orphans, because they come from an
     * index; before, it took all pods of the namespace in one list (stateful_set.go:getPodsForStatefulSet,
     * ../controller_utils.go:FilterPodsByOwner). So it releases pods before it adopts any, and if an orphan `web-01`
     * has the same ordinal as its own `web-1`, the orphan takes the place.
     */
    listsOwnPodsFirst: minor >= 34,
    /** From 1.38, a pod with a leading zero, such as `web-01`, is no member (stateful_set_utils.go:isMemberOf). */
    needsRegularNames: minor >= 38,
    /**
     * Whether spec.persistentVolumeClaimRetentionPolicy is honored: gate StatefulSetAutoDeletePVC, which can be turned
     * off before 1.32.
     */
    honorsRetentionPolicy: minor >= 32 || isOn('StatefulSetAutoDeletePVC'),
    /**
     * A negative revisionHistoryLimit panics the sync, and with it the controller manager
     * (stateful_set_control.go:truncateHistory). Fixed by https://github.com/kubernetes/kubernetes/pull/129301 and
     * picked for 1.32.1, 1.31.5, 1.30.9 and 1.29.13, but not for 1.28.
     */
    negativeHistoryLimitPanics: minor === 28 || patch < (PANIC_FIXED.get(minor) ?? 0),
    /**
     * If the bytes of the latest revision differ from the template, their meaning is compared, so that an upgrade to
     * 1.34 starts no rollout (stateful_set_control.go:getStatefulSetRevisions, gate
     * StatefulSetSemanticRevisionComparison, from 1.34.2).
     */
    comparesRevisionsByMeaning: isOn('StatefulSetSemanticRevisionComparison'),
    /**
     * From 1.35.1, a set with minReadySeconds is synced again when its next pod becomes available, and only while ready
     * and available differ; before, after the whole of minReadySeconds, as long as any replica is unavailable
     * (stateful_set.go:syncStatefulSet, https://github.com/kubernetes/kubernetes/pull/135428).
     */
    looksAgainWhenAvailable: isSince(version, 35, 1),
  };
}

/** Switches for fields of the spec that a gate turns off, and for the words of events. No step function reads them. */
const otherSwitches = ({ minor }: Version, isOn: IsOn) => ({
  /**
   * Whether spec.updateStrategy.rollingUpdate.maxUnavailable is honored: gate MaxUnavailableStatefulSet, on by default
   * in 1.35.0 to 1.35.3 and from 1.37.
   */
  honorsMaxUnavailable: isOn('MaxUnavailableStatefulSet'),
  /**
   * Whether spec.ordinals.start is honored: gate StatefulSetStartOrdinal, which can be turned off before 1.31
   * (stateful_set_utils.go:getStartOrdinal).
   */
  honorsStartOrdinal: minor >= 31 || isOn('StatefulSetStartOrdinal'),
  /**
   * Whether a pod gets the label apps.kubernetes.io/pod-index: gate PodIndexLabel, which can be turned off before 1.32
   * (stateful_set_utils.go:initIdentity).
   */
  labelsPodIndex: minor >= 32 || isOn('PodIndexLabel'),
  /**
   * From 1.35, events of the controller begin with a capital: `Create Pod web-0 ...`
   * (stateful_pod_control.go:recordPodEvent, recordClaimEvent).
   */
  eventsBeginWithCapital: minor >= 35,
  /**
   * From 1.29, `Created container: nginx`, before `Created container nginx`
   * (pkg/kubelet/kuberuntime/kuberuntime_container.go:startContainer).
   */
  createdEventHasColon: minor >= 29,
  /** From 1.35, `Container created` and `Container started`, without the container's name (the same function). */
  containerEventsAreNameless: minor >= 35,
});

/** The first patch release of a minor version that does not panic. */
const PANIC_FIXED: ReadonlyMap<number, number> = new Map([
  [29, 13],
  [30, 9],
  [31, 5],
  [32, 1],
]);

export type StepSwitches = Readonly<ReturnType<typeof stepSwitches>>;
type RecordedSwitches = Readonly<ReturnType<typeof recordedSwitches>>;
export type SyncSwitches = StepSwitches & RecordedSwitches;
export type Profile = SyncSwitches & Readonly<ReturnType<typeof otherSwitches>>;

function versionWithGates(text: string, gates: Gates): [Version, IsOn] {
  const version = versionIn(text);
  if (version === undefined) throw new RangeError(`no profile for Kubernetes ${text}`);
  return [version, (gate) => gates[gate] ?? isOnByDefault(gate, version)];
}

/** The switches that every `Problem` of this version has. The parameters are the parameters of `profileOf`. */
export const stepSwitchesOf = (text: string, gates: Gates = {}): StepSwitches =>
  stepSwitches(...versionWithGates(text, gates));

/**
 * All switches of a version.
 *
 * @param text such as `1.34.4`, `v1.34.4`, or `1.34` for its last patch release.
 * @param gates the gates that differ from the defaults of that version.
 */
export function profileOf(text: string, gates: Gates = {}): Profile {
  const version = versionWithGates(text, gates);
  return { ...stepSwitches(...version), ...recordedSwitches(...version), ...otherSwitches(...version) };
}

const namesOf = <Switches extends object>(switches: Switches) => Object.keys(switches) as (keyof Switches)[];
const OLDEST = versionWithGates('1.28', {});
export const STEP_SWITCHES = namesOf(stepSwitches(...OLDEST));
export const SYNC_SWITCHES = [...STEP_SWITCHES, ...namesOf(recordedSwitches(...OLDEST))];
