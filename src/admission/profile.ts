import type { Gates } from '../kubernetes/gates';
import { isOnByDefault } from '../kubernetes/gates';
import { versionIn } from '../kubernetes/version';

/** The behaviour of the API server that differs between minor versions. */
export interface Profile {
  readonly minor: number;
  /** Error messages print values as JSON, not in Go syntax (apimachinery, field/errors.go:ErrorBody). */
  readonly valuesAsJson: boolean;
  /** The pod template and the claim templates are validated (apps/validation/validation.go:ValidateStatefulSetSpec). */
  readonly validatesTemplate: boolean;
  /** serviceName of a new set must be a DNS label (the same function). */
  readonly validatesServiceName: boolean;
  /**
   * revisionHistoryLimit may be changed, and a negative one causes a warning (ValidateStatefulSetUpdate,
   * strategy.go:WarningsOnCreate).
   */
  readonly revisionHistoryLimitMutable: boolean;
  /**
   * Equal errors are merged into one cause (apiserver, registry/rest/update.go:ValidateUpdate filters duplicates).
   */
  readonly mergesEqualErrors: boolean;
  /** The update strategy Recreate is accepted (gate StatefulSetRecreateStrategy). */
  readonly recreateStrategy: boolean;
  /** Each immutable field of a StatefulSet has its own error; before, they share one (ValidateStatefulSetUpdate). */
  readonly namesImmutableFields: boolean;
  /**
   * An unset creationTimestamp of a nested object is written as null (apimachinery, meta/v1/types.go: omitempty became
   * omitzero).
   */
  readonly writesNullTimestamps: boolean;
  /**
   * Names of environment variables may contain any printable ASCII character except `=` (gate
   * RelaxedEnvironmentVariableValidation).
   */
  readonly relaxedEnvironmentNames: boolean;
  /**
   * The requested size of a claim may be reduced, but not to its capacity or below (gate
   * RecoverVolumeExpansionFailure).
   */
  readonly claimsShrinkToCapacity: boolean;
  /** Two ports with one name cause a warning (pkg/api/pod/warnings.go). */
  readonly warnsOfPortNames: boolean;
  /** The warning about a variable that is defined twice also says that apply may drop it (the same file). */
  readonly warnsOfDroppedVariables: boolean;
  /** Files of a volume with overlapping paths cause a warning (the same file). */
  readonly warnsOfOverlappingFiles: boolean;
  /** Volumes of type gitRepo are disabled (gate GitRepoVolumeDriver). */
  readonly gitRepoDisabled: boolean;
  /** Names of Services may start with a digit (gate RelaxedServiceNameValidation). */
  readonly relaxedServiceNames: boolean;
  /** Claims have a volumeAttributesClassName (gate VolumeAttributesClass). */
  readonly volumeAttributesClass: boolean;
  /** Ordinary containers may have a restart policy (gate ContainerRestartRules). */
  readonly containerRestartRules: boolean;
  /**
   * Pods have a generation, which counts the changes of their specs
   * (registry/core/pod/strategy.go:updatePodGeneration).
   */
  readonly countsPodGenerations: boolean;
  /**
   * A change of the quality-of-service class of a pod is refused (core/validation/validation.go:ValidatePodUpdate). In
   * later versions no update can change it.
   */
  readonly keepsQualityOfService: boolean;
  /** Pods may have resources of their own, besides the resources of their containers (gate PodLevelResources). */
  readonly podLevelResources: boolean;
  /**
   * An update of a claim is validated twice, which repeats its causes
   * (registry/core/persistentvolumeclaim/strategy.go:ValidateUpdate).
   */
  readonly validatesClaimsTwice: boolean;
  /**
   * An update of a Service validates the metadata like the metadata of a new one
   * (core/validation/validation.go:ValidateServiceUpdate).
   */
  readonly validatesServiceMetadataOnUpdate: boolean;
  /**
   * Fields of StatefulSets that are kept; while their gates are off, they are dropped
   * (registry/apps/statefulset/strategy.go:dropStatefulSetDisabledFields): maxUnavailable of the update strategy
   * (MaxUnavailableStatefulSet), persistentVolumeClaimRetentionPolicy (StatefulSetAutoDeletePVC), ordinals
   * (StatefulSetStartOrdinal).
   */
  readonly maxUnavailable: boolean;
  readonly retentionPolicy: boolean;
  readonly ordinals: boolean;
  /**
   * The error of an empty field in an owner reference repeats its name (apimachinery,
   * api/validation/objectmeta.go:validateOwnerReference).
   */
  readonly namesEmptyOwnerFields: boolean;
  /**
   * The error of an empty field in an owner reference is "Required value", and has the index of the reference (the same
   * function).
   */
  readonly requiresOwnerFields: boolean;
  /**
   * Internally a pod spec has the same fields as in the API. Before, the fields that share namespaces of the host are
   * part of the security context (apis/core/types.go:PodSpec).
   */
  readonly publicPodSpec: boolean;
  /**
   * A Service of type ClusterIP with external addresses has an externalTrafficPolicy
   * (pkg/api/service/util.go:ExternallyAccessible).
   */
  readonly externalAddressesHavePolicy: boolean;
  /** Services have a trafficDistribution (gate ServiceTrafficDistribution). */
  readonly trafficDistribution: boolean;
  /** trafficDistribution also accepts PreferSameZone and PreferSameNode (gate PreferSameTrafficDistribution). */
  readonly preferSameTraffic: boolean;
  /**
   * Each invalid source range of a load balancer has its own error (core/validation/validation.go:validateService).
   */
  readonly namesWrongRanges: boolean;
  /**
   * Errors about fields of the host say `pod.Spec.HostUsers` instead of `hostUsers`
   * (core/validation/validation.go:validateHostUsers).
   */
  readonly namesGoFields: boolean;
  /** With `hostUsers: false`, raw block volumes are refused (the same function). */
  readonly refusesDevicesWithoutHostUsers: boolean;
  /** Kernel parameters of a namespace that the pod shares with the host are refused (ValidateHostSysctl). */
  readonly refusesHostSysctls: boolean;
  /** DNS search domains may contain underscores (gate RelaxedDNSSearchValidation). */
  readonly relaxedSearchDomains: boolean;
  /** The path of a service account token must stay within its volume (validateProjectionSources). */
  readonly validatesTokenPaths: boolean;
  /**
   * Values of Services that cause a deprecation warning (pkg/api/service/warnings.go:GetWarningsForService): the
   * trafficDistribution PreferClose, and external addresses.
   */
  readonly warnsOfPreferClose: boolean;
  readonly warnsOfExternalAddresses: boolean;
  /**
   * Fields of pods that are kept; while their gates are off, they are dropped (ProcMountType, UserNamespacesSupport,
   * RecursiveReadOnlyMounts, HostnameOverride).
   */
  readonly procMount: boolean;
  readonly hostUsers: boolean;
  readonly recursiveReadOnly: boolean;
  readonly hostnameOverride: boolean;
  /** Generated validation replaces some checks (declarative.ts). */
  readonly validatesDeclaratively: boolean;
  /** The refusal of a pod's update names the fields that a gated pod may change (ValidatePodUpdate). */
  readonly namesGatedFields: boolean;
  /** Jobs have a podReplacementPolicy (gate JobPodReplacementPolicy). */
  readonly podReplacementPolicy: boolean;
}

/** @param gates feature gates that differ from the defaults of the last patch release */
export function profileOf(minor: number, gates: Gates = {}): Profile {
  const version = versionIn(`1.${minor}`);
  const isOn = (gate: string): boolean => gates[gate] ?? (version !== undefined && isOnByDefault(gate, version));
  return {
    minor,
    valuesAsJson: minor >= 34,
    validatesTemplate: minor >= 34,
    validatesServiceName: minor >= 33,
    revisionHistoryLimitMutable: minor >= 33,
    mergesEqualErrors: minor >= 37,
    recreateStrategy: isOn('StatefulSetRecreateStrategy'),
    namesImmutableFields: minor >= 37,
    writesNullTimestamps: minor <= 33,
    relaxedEnvironmentNames: minor >= 32,
    claimsShrinkToCapacity: minor >= 32,
    warnsOfPortNames: minor >= 33,
    warnsOfDroppedVariables: minor >= 30,
    warnsOfOverlappingFiles: minor >= 32,
    gitRepoDisabled: minor >= 33,
    relaxedServiceNames: minor >= 36,
    volumeAttributesClass: minor >= 34,
    containerRestartRules: minor >= 35,
    countsPodGenerations: minor >= 33,
    keepsQualityOfService: minor >= 29 && minor <= 31,
    podLevelResources: minor >= 34,
    validatesClaimsTwice: minor <= 34,
    validatesServiceMetadataOnUpdate: minor <= 33,
    maxUnavailable: isOn('MaxUnavailableStatefulSet'),
    retentionPolicy: minor >= 32 || isOn('StatefulSetAutoDeletePVC'),
    ordinals: minor >= 31 || isOn('StatefulSetStartOrdinal'),
    namesEmptyOwnerFields: minor <= 33,
    requiresOwnerFields: minor >= 37,
    publicPodSpec: minor >= 37,
    externalAddressesHavePolicy: minor >= 29,
    trafficDistribution: minor >= 31,
    preferSameTraffic: minor >= 34,
    namesWrongRanges: minor >= 33,
    namesGoFields: minor <= 33,
    refusesDevicesWithoutHostUsers: minor >= 34,
    refusesHostSysctls: minor >= 29,
    relaxedSearchDomains: minor >= 33,
    validatesTokenPaths: minor >= 30,
    warnsOfPreferClose: minor >= 35,
    warnsOfExternalAddresses: minor >= 36,
    procMount: minor >= 33,
    hostUsers: minor >= 33,
    recursiveReadOnly: minor >= 31,
    hostnameOverride: minor >= 35,
    validatesDeclaratively: minor >= 38,
    namesGatedFields: minor >= 38,
    podReplacementPolicy: minor >= 29,
  };
}

/** The minor version in `1.34`, `v1.28.15` or `1.35.4`. */
export function minorOf(version: string): number {
  return Number(/^v?1\.([0-9]+)/.exec(version)?.[1]);
}
