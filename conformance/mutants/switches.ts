import { mutantsOf } from './program';

/** Each version switch of the controller, with the other value in the version before or after the change. */
export const SWITCHES = mutantsOf('src/cluster/profile.ts', [
  ['isUnavailable already in 1.33', 'healthIsAvailability: minor >= 34', 'healthIsAvailability: minor >= 33'],
  ['isUnavailable not yet in 1.34', 'healthIsAvailability: minor >= 34', 'healthIsAvailability: minor >= 35'],
  [
    'DeleteStatefulPod: a pod that is gone is deleted already in 1.35',
    'deleteOfMissingPodIsDone: minor >= 36',
    'deleteOfMissingPodIsDone: minor >= 35',
  ],
  [
    'DeleteStatefulPod: a pod that is gone is an error still in 1.36',
    'deleteOfMissingPodIsDone: minor >= 36',
    'deleteOfMissingPodIsDone: minor >= 37',
  ],
  [
    'EnsureReady already in 1.35',
    "waitsForOwnWrites: minor >= 36 && isOn('StaleControllerConsistencyStatefulSet')",
    'waitsForOwnWrites: minor >= 35',
  ],
  ['EnsureReady not yet in 1.36', 'waitsForOwnWrites: minor >= 36', 'waitsForOwnWrites: minor >= 37'],
  [
    'EnsureReady whatever the gate',
    "waitsForOwnWrites: minor >= 36 && isOn('StaleControllerConsistencyStatefulSet')",
    'waitsForOwnWrites: minor >= 36',
  ],
  [
    'getPodsForStatefulSet: own pods before orphans already in 1.33',
    'listsOwnPodsFirst: minor >= 34',
    'listsOwnPodsFirst: minor >= 33',
  ],
  [
    'getPodsForStatefulSet: own pods among orphans still in 1.34',
    'listsOwnPodsFirst: minor >= 34',
    'listsOwnPodsFirst: minor >= 35',
  ],
  [
    'maxUnavailable counts whatever the gate',
    "honorsMaxUnavailable: isOn('MaxUnavailableStatefulSet')",
    'honorsMaxUnavailable: true',
  ],
  [
    'maxUnavailable never counts',
    "honorsMaxUnavailable: isOn('MaxUnavailableStatefulSet')",
    'honorsMaxUnavailable: false',
  ],
  [
    'updateStatefulSetAfterInvariantEstablished: unavailable pods first already in 1.36',
    'replacesUnavailableFirst: minor >= 37',
    'replacesUnavailableFirst: minor >= 36',
  ],
  [
    'updateStatefulSetAfterInvariantEstablished: unavailable pods first not yet in 1.37',
    'replacesUnavailableFirst: minor >= 37',
    'replacesUnavailableFirst: minor >= 38',
  ],
  [
    'completeUpdate: under OnDelete already in 1.36',
    'completesEveryUpdate: minor >= 37',
    'completesEveryUpdate: minor >= 36',
  ],
  [
    'completeUpdate: under OnDelete not yet in 1.37',
    'completesEveryUpdate: minor >= 37',
    'completesEveryUpdate: minor >= 38',
  ],
  ['processCondemnedPods: first already in 1.37', 'scalesDownFirst: minor >= 38', 'scalesDownFirst: minor >= 37'],
  ['processCondemnedPods: first not yet in 1.38', 'scalesDownFirst: minor >= 38', 'scalesDownFirst: minor >= 39'],
  [
    'maxUnavailable: from the partition on already in 1.37',
    'budgetsFromPartition: minor >= 38',
    'budgetsFromPartition: minor >= 37',
  ],
  [
    'maxUnavailable: from the partition on not yet in 1.38',
    'budgetsFromPartition: minor >= 38',
    'budgetsFromPartition: minor >= 39',
  ],
  ['isMemberOf: no leading zeros already in 1.37', 'needsRegularNames: minor >= 38', 'needsRegularNames: minor >= 37'],
  ['isMemberOf: no leading zeros not yet in 1.38', 'needsRegularNames: minor >= 38', 'needsRegularNames: minor >= 39'],
  [
    'persistentVolumeClaimRetentionPolicy counts whatever the gate',
    "honorsRetentionPolicy: minor >= 32 || isOn('StatefulSetAutoDeletePVC')",
    'honorsRetentionPolicy: true',
  ],
  [
    'persistentVolumeClaimRetentionPolicy never counts',
    "honorsRetentionPolicy: minor >= 32 || isOn('StatefulSetAutoDeletePVC')",
    'honorsRetentionPolicy: false',
  ],
  [
    'ordinals.start counts whatever the gate',
    "honorsStartOrdinal: minor >= 31 || isOn('StatefulSetStartOrdinal')",
    'honorsStartOrdinal: true',
    'where the gate is off, the API server drops the field before the controller sees it (strategy.go:dropStatefulSetDisabledFields)',
  ],
  [
    'ordinals.start never counts',
    "honorsStartOrdinal: minor >= 31 || isOn('StatefulSetStartOrdinal')",
    'honorsStartOrdinal: false',
  ],
  [
    'the label pod-index whatever the gate',
    "labelsPodIndex: minor >= 32 || isOn('PodIndexLabel')",
    'labelsPodIndex: true',
  ],
  ['no label pod-index', "labelsPodIndex: minor >= 32 || isOn('PodIndexLabel')", 'labelsPodIndex: false'],
  [
    'truncateHistory: a negative limit does not panic 1.28',
    'negativeHistoryLimitPanics: minor === 28 || patch',
    'negativeHistoryLimitPanics: patch',
  ],
  [
    'truncateHistory: a negative limit panics 1.29',
    'negativeHistoryLimitPanics: minor === 28 || patch',
    'negativeHistoryLimitPanics: minor <= 29 || patch',
  ],
  [
    'setMatchesLatestExistingRevision in every version',
    "comparesRevisionsByMeaning: isOn('StatefulSetSemanticRevisionComparison')",
    'comparesRevisionsByMeaning: true',
  ],
  [
    'setMatchesLatestExistingRevision in no version',
    "comparesRevisionsByMeaning: isOn('StatefulSetSemanticRevisionComparison')",
    'comparesRevisionsByMeaning: false',
  ],
  [
    'syncStatefulSet: looks again exactly then already in 1.34',
    'looksAgainWhenAvailable: isSince(version, 35, 1)',
    'looksAgainWhenAvailable: isSince(version, 34, 1)',
  ],
  [
    'syncStatefulSet: looks again exactly then not yet in 1.35',
    'looksAgainWhenAvailable: isSince(version, 35, 1)',
    'looksAgainWhenAvailable: isSince(version, 36, 1)',
  ],
]);

/** No recording has a real kubelet. Its texts come from its source (listed in test/cluster/profile.test.ts). */
const KUBELET = 'the recorded control planes have fake kubelets';

/** The same for the version switches of events. */
export const EVENT_SWITCHES = mutantsOf('src/cluster/profile.ts', [
  [
    'recordPodEvent: a capital already in 1.28',
    'eventsBeginWithCapital: minor >= 35',
    'eventsBeginWithCapital: minor >= 28',
  ],
  [
    'recordPodEvent: a capital not yet in 1.35',
    'eventsBeginWithCapital: minor >= 35',
    'eventsBeginWithCapital: minor >= 36',
  ],
  [
    'startContainer: a colon already in 1.28',
    'createdEventHasColon: minor >= 29',
    'createdEventHasColon: minor >= 28',
    KUBELET,
  ],
  [
    'startContainer: no colon yet in 1.29',
    'createdEventHasColon: minor >= 29',
    'createdEventHasColon: minor >= 30',
    KUBELET,
  ],
  [
    'startContainer: no names already in 1.34',
    'containerEventsAreNameless: minor >= 35',
    'containerEventsAreNameless: minor >= 34',
    KUBELET,
  ],
  [
    'startContainer: names still in 1.35',
    'containerEventsAreNameless: minor >= 35',
    'containerEventsAreNameless: minor >= 36',
    KUBELET,
  ],
]);
