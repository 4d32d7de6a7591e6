import { mutantsOf } from './program';

/** Mutants of the validation of StatefulSets: apps/validation/validation.go. */
export const SETS = [
  ...mutantsOf('src/admission/statefulset.ts', [
    [
      'ValidateStatefulSetSpec: the selector need not match',
      'const errors = isMatch ? [] : [unselectedTemplate(template)];',
      'const errors: FieldError[] = [];',
    ],
    [
      'ValidateStatefulSet: the name may be any',
      'metadataErrors(metadata, dnsLabel, profile)',
      'metadataErrors(metadata, () => [], profile)',
    ],
    ['ValidateStatefulSetSpec: any podManagementPolicy', '...policyErrors(spec, leniency),', ''],
    [
      'ValidateStatefulSetSpec: partition may be negative',
      "const errors = nonNegative(`${path}.partition`, number(block, 'partition'));",
      'const errors: FieldError[] = [];',
    ],
    [
      'ValidatePersistentVolumeClaimRetentionPolicyType: any word',
      ".filter((when) => !['Retain', 'Delete'].includes(text(policy, when)))",
      '.filter(() => false)',
    ],
    [
      'ValidateStatefulSetSpec: claim templates are not looked at',
      '? claimTemplatesErrors(spec, profile) : []',
      '? [] : []',
    ],
    [
      'ValidateStatefulSetSpec: replicas may be negative',
      "    ...nonNegative('spec.replicas', number(spec, 'replicas')),\n",
      '',
    ],
    [
      'ValidateStatefulSetSpec: serviceName may not be empty',
      " && !leniency.isUpdate && serviceName !== ''",
      ' && !leniency.isUpdate',
    ],
    [
      'ValidateStatefulSetSpec: the selector may be missing',
      '    errors.push(required(path));\n',
      '    return errors;\n',
    ],
    [
      'ValidateStatefulSetSpec: a missing selector matches the template',
      'const isMatch = selector !== undefined && selectsTemplate(',
      'const isMatch = selector === undefined || selectsTemplate(',
    ],
    [
      'ValidateStatefulSetSpec: a bad selector is reported once',
      "return [...errors, invalid(path, selectorPrinted(selector), '')];",
      'return errors;',
    ],
    [
      'ValidateStatefulSetSpec: the template is compared with a bad selector too',
      "profile)) { return [...errors, invalid(path, selectorPrinted(selector), '')];",
      "profile)) { errors.push(invalid(path, selectorPrinted(selector), ''));",
    ],
    [
      'ValidatePodTemplateSpecForStatefulSet: claims are no volumes',
      'volumes: [...claims.values(), ...others]',
      'volumes: [...others]',
    ],
    [
      'ValidatePodTemplateSpecForStatefulSet: a claim does not replace a volume of its name',
      ".filter((volume) => !claims.has(text(volume, 'name')))",
      '',
    ],
    [
      'ValidatePodTemplateSpecForStatefulSet: labels of the template are looked at once',
      "errors.push(...labelsErrors(metadata, 'labels', `${path}.labels`, profile), ",
      'errors.push(',
    ],
    [
      'ValidateStatefulSetUpdate: all may be changed',
      "if (isEqual(frozen(spec), frozen(before), 'StatefulSetSpec')) return [];",
      'return [];',
    ],
    ['ValidateStatefulSetUpdate: nothing may be changed', '.filter(([name]) => !mutable.includes(name))', ''],
    [
      'ValidateStatefulSetUpdate: minReadySeconds may not be changed',
      "'persistentVolumeClaimRetentionPolicy', 'minReadySeconds'];",
      "'persistentVolumeClaimRetentionPolicy'];",
    ],
  ]),
  ...mutantsOf('src/admission/profile.ts', [
    [
      'ValidateStatefulSetUpdate: fields one by one already in 1.35',
      'namesImmutableFields: minor >= 37',
      'namesImmutableFields: minor >= 35',
    ],
    [
      'ValidateStatefulSetUpdate: one error for all still in 1.37',
      'namesImmutableFields: minor >= 37',
      'namesImmutableFields: minor >= 38',
    ],
    [
      'ValidateUpdate: equal errors are one cause already in 1.36',
      'mergesEqualErrors: minor >= 37',
      'mergesEqualErrors: minor >= 36',
    ],
    [
      'ValidateUpdate: equal errors are several causes still in 1.37',
      'mergesEqualErrors: minor >= 37',
      'mergesEqualErrors: minor >= 38',
    ],
    [
      'validateOwnerReference: fields are required already in 1.36',
      'requiresOwnerFields: minor >= 37',
      'requiresOwnerFields: minor >= 36',
    ],
    [
      'validateOwnerReference: fields are not required yet in 1.37',
      'requiresOwnerFields: minor >= 37',
      'requiresOwnerFields: minor >= 38',
    ],
    ['PodSpec: as the public one already in 1.36', 'publicPodSpec: minor >= 37', 'publicPodSpec: minor >= 36'],
    [
      'declarative validation already in 1.37',
      'validatesDeclaratively: minor >= 38',
      'validatesDeclaratively: minor >= 37',
    ],
    [
      'declarative validation not yet in 1.38',
      'validatesDeclaratively: minor >= 38',
      'validatesDeclaratively: minor >= 39',
    ],
    [
      'ValidatePodUpdate: names the fields of gated pods already in 1.37',
      'namesGatedFields: minor >= 38',
      'namesGatedFields: minor >= 37',
    ],
    [
      'ValidatePodUpdate: names the fields of gated pods not yet in 1.38',
      'namesGatedFields: minor >= 38',
      'namesGatedFields: minor >= 39',
    ],
    ['PodSpec: not as the public one yet in 1.37', 'publicPodSpec: minor >= 37', 'publicPodSpec: minor >= 38'],
    [
      'ValidateStatefulSetSpec: Recreate whatever the gate',
      "recreateStrategy: isOn('StatefulSetRecreateStrategy')",
      'recreateStrategy: true',
    ],
    [
      'ValidateStatefulSetSpec: Recreate never',
      "recreateStrategy: isOn('StatefulSetRecreateStrategy')",
      'recreateStrategy: false',
      'the recorded API servers have the gate off',
    ],
    ['ErrorBody: prints JSON already in 1.33', 'valuesAsJson: minor >= 34', 'valuesAsJson: minor >= 33'],
    ['ErrorBody: prints Go still in 1.34', 'valuesAsJson: minor >= 34', 'valuesAsJson: minor >= 35'],
    [
      'ValidateStatefulSetSpec: looks at the template already in 1.33',
      'validatesTemplate: minor >= 34',
      'validatesTemplate: minor >= 33',
    ],
    [
      'ValidateStatefulSetSpec: looks at the template not yet in 1.34',
      'validatesTemplate: minor >= 34',
      'validatesTemplate: minor >= 35',
    ],
    [
      'ValidateStatefulSetSpec: looks at serviceName already in 1.32',
      'validatesServiceName: minor >= 33',
      'validatesServiceName: minor >= 32',
    ],
    [
      'ValidateStatefulSetSpec: looks at serviceName not yet in 1.33',
      'validatesServiceName: minor >= 33',
      'validatesServiceName: minor >= 34',
    ],
    [
      'WarningsOnCreate: of a negative revisionHistoryLimit already in 1.32',
      'revisionHistoryLimitMutable: minor >= 33',
      'revisionHistoryLimitMutable: minor >= 32',
    ],
    [
      'WarningsOnCreate: of a negative revisionHistoryLimit not yet in 1.33',
      'revisionHistoryLimitMutable: minor >= 33',
      'revisionHistoryLimitMutable: minor >= 34',
    ],
    [
      'a zero time is left out already in 1.33',
      'writesNullTimestamps: minor <= 33',
      'writesNullTimestamps: minor <= 32',
    ],
    ['a zero time is null still in 1.34', 'writesNullTimestamps: minor <= 33', 'writesNullTimestamps: minor <= 34'],
    [
      'RelaxedEnvironmentVariableValidation: not yet in 1.34',
      'relaxedEnvironmentNames: minor >= 32',
      'relaxedEnvironmentNames: minor >= 35',
    ],
    [
      'RecoverVolumeExpansionFailure: already in 1.28',
      'claimsShrinkToCapacity: minor >= 32',
      'claimsShrinkToCapacity: true',
    ],
    [
      'RecoverVolumeExpansionFailure: not yet in 1.35',
      'claimsShrinkToCapacity: minor >= 32',
      'claimsShrinkToCapacity: minor >= 36',
    ],
    [
      'warningsForPodSpecAndMeta: ports of one name already in 1.32',
      'warnsOfPortNames: minor >= 33',
      'warnsOfPortNames: minor >= 32',
    ],
    [
      'warningsForPodSpecAndMeta: ports of one name not yet in 1.33',
      'warnsOfPortNames: minor >= 33',
      'warnsOfPortNames: minor >= 34',
    ],
    [
      'ValidateOwnerReference: no names already in 1.33',
      'namesEmptyOwnerFields: minor <= 33',
      'namesEmptyOwnerFields: minor <= 32',
    ],
    [
      'ValidateOwnerReference: names still in 1.34',
      'namesEmptyOwnerFields: minor <= 33',
      'namesEmptyOwnerFields: minor <= 34',
    ],
    [
      'ExternallyAccessible: external addresses already in 1.28',
      'externalAddressesHavePolicy: minor >= 29',
      'externalAddressesHavePolicy: minor >= 28',
    ],
    [
      'ExternallyAccessible: external addresses not yet in 1.29',
      'externalAddressesHavePolicy: minor >= 29',
      'externalAddressesHavePolicy: minor >= 30',
    ],
    [
      'ServiceTrafficDistribution: already in 1.30',
      'trafficDistribution: minor >= 31',
      'trafficDistribution: minor >= 30',
    ],
    [
      'ServiceTrafficDistribution: not yet in 1.31',
      'trafficDistribution: minor >= 31',
      'trafficDistribution: minor >= 32',
    ],
    [
      'PreferSameTrafficDistribution: already in 1.33',
      'preferSameTraffic: minor >= 34',
      'preferSameTraffic: minor >= 33',
    ],
    [
      'PreferSameTrafficDistribution: not yet in 1.34',
      'preferSameTraffic: minor >= 34',
      'preferSameTraffic: minor >= 35',
    ],
    ['validateHostUsers: names the field already in 1.33', 'namesGoFields: minor <= 33', 'namesGoFields: minor <= 32'],
    ['validateHostUsers: names the Go field still in 1.34', 'namesGoFields: minor <= 33', 'namesGoFields: minor <= 34'],
    [
      'GetWarningsForService: PreferClose already in 1.34',
      'warnsOfPreferClose: minor >= 35',
      'warnsOfPreferClose: minor >= 34',
    ],
    [
      'GetWarningsForService: PreferClose not yet in 1.35',
      'warnsOfPreferClose: minor >= 35',
      'warnsOfPreferClose: minor >= 36',
    ],
    [
      'GetWarningsForService: external addresses already in 1.35',
      'warnsOfExternalAddresses: minor >= 36',
      'warnsOfExternalAddresses: minor >= 35',
    ],
    [
      'GetWarningsForService: external addresses not yet in 1.36',
      'warnsOfExternalAddresses: minor >= 36',
      'warnsOfExternalAddresses: minor >= 37',
    ],
    ['ProcMountType: already in 1.32', 'procMount: minor >= 33', 'procMount: minor >= 32'],
    ['ProcMountType: not yet in 1.33', 'procMount: minor >= 33', 'procMount: minor >= 34'],
    ['UserNamespacesSupport: already in 1.32', 'hostUsers: minor >= 33', 'hostUsers: minor >= 32'],
    ['UserNamespacesSupport: not yet in 1.33', 'hostUsers: minor >= 33', 'hostUsers: minor >= 34'],
    ['RecursiveReadOnlyMounts: already in 1.30', 'recursiveReadOnly: minor >= 31', 'recursiveReadOnly: minor >= 30'],
    ['RecursiveReadOnlyMounts: not yet in 1.31', 'recursiveReadOnly: minor >= 31', 'recursiveReadOnly: minor >= 32'],
    ['PodLevelResources: already in 1.33', 'podLevelResources: minor >= 34', 'podLevelResources: minor >= 33'],
    ['PodLevelResources: not yet in 1.34', 'podLevelResources: minor >= 34', 'podLevelResources: minor >= 35'],
    ['HostnameOverride: already in 1.34', 'hostnameOverride: minor >= 35', 'hostnameOverride: minor >= 34'],
    ['HostnameOverride: not yet in 1.35', 'hostnameOverride: minor >= 35', 'hostnameOverride: minor >= 36'],
    [
      'warningsForPodSpecAndMeta: dropped variables already in 1.29',
      'warnsOfDroppedVariables: minor >= 30',
      'warnsOfDroppedVariables: minor >= 29',
    ],
    [
      'warningsForPodSpecAndMeta: dropped variables not yet in 1.30',
      'warnsOfDroppedVariables: minor >= 30',
      'warnsOfDroppedVariables: minor >= 31',
    ],
    [
      'warningsForPodSpecAndMeta: gitRepo is off already in 1.32',
      'gitRepoDisabled: minor >= 33',
      'gitRepoDisabled: minor >= 32',
    ],
    [
      'warningsForPodSpecAndMeta: gitRepo is on still in 1.33',
      'gitRepoDisabled: minor >= 33',
      'gitRepoDisabled: minor >= 34',
    ],
    [
      'RelaxedServiceNameValidation: already in 1.35',
      'relaxedServiceNames: minor >= 36',
      'relaxedServiceNames: minor >= 35',
    ],
    [
      'RelaxedServiceNameValidation: not yet in 1.36',
      'relaxedServiceNames: minor >= 36',
      'relaxedServiceNames: minor >= 37',
    ],
    [
      'VolumeAttributesClass: already in 1.33',
      'volumeAttributesClass: minor >= 34',
      'volumeAttributesClass: minor >= 33',
    ],
    [
      'VolumeAttributesClass: not yet in 1.34',
      'volumeAttributesClass: minor >= 34',
      'volumeAttributesClass: minor >= 35',
    ],
    [
      'ContainerRestartRules: not yet in 1.35',
      'containerRestartRules: minor >= 35',
      'containerRestartRules: minor >= 36',
    ],
    [
      'dropStatefulSetDisabledFields: maxUnavailable is kept',
      "maxUnavailable: isOn('MaxUnavailableStatefulSet')",
      'maxUnavailable: true',
    ],
  ]),
  ...mutantsOf('src/admission/selection.ts', [
    ['ValidateStatefulSetSpec: any restartPolicy', "policy === 'Always' ? []", "policy !== '' ? []"],
    [
      'ValidateStatefulSetSpec: activeDeadlineSeconds is fine',
      "if (fieldOf(pod, 'activeDeadlineSeconds') === undefined) return errors;",
      'return errors;',
    ],
  ]),
];
