import { mutantsOf } from './program';

/** Mutants of the validation of claims, budgets, Services and requests. */
export const OTHER_KINDS = [
  ...mutantsOf('src/admission/claim.ts', [
    [
      'ValidatePersistentVolumeClaimSpec: any access mode',
      'modes.filter((mode) => !MODES.includes(mode))',
      'modes.filter(() => false)',
    ],
    [
      'ValidatePersistentVolumeClaimSpec: the size is not looked at',
      "  errors.push(...storageErrors(object(object(spec, 'resources'), 'requests'), `${path}.resources[storage]`));\n",
      '',
    ],
    [
      'ValidatePersistentVolumeClaimSpec: any storageClassName',
      "  errors.push(...classErrors(spec, 'storageClassName', path));\n",
      '',
    ],
    [
      'ValidatePersistentVolumeClaimSpec: any volumeMode',
      "return mode === undefined || ['Block', 'Filesystem'].includes(mode)",
      'return true',
    ],
    [
      'ValidatePersistentVolumeClaimUpdate: all may be changed',
      "if (!isEqual(comparable, kept, 'PersistentVolumeClaimSpec'))",
      'if (false)',
    ],
    [
      'ValidatePersistentVolumeClaimUpdate: a bound claim may not change its size',
      "if (text(object(claim, 'status'), 'phase') !== 'Bound') return spec;",
      'return spec;',
    ],
    [
      'ValidatePersistentVolumeClaimUpdate: a claim may shrink',
      'if (size(spec) >= size(before)) return [];',
      'return [];',
    ],
    [
      'ValidatePersistentVolumeClaimUpdate: a claim must grow',
      'if (size(spec) >= size(before)) return [];',
      'if (size(spec) > size(before)) return [];',
    ],
    [
      'ValidatePersistentVolumeClaimUpdate: only bound claims change their size, and the message names no attributes class',
      'const exceptions = profile.minor >= 29',
      'const exceptions = profile.minor >= 36',
    ],
  ]),
  ...mutantsOf('src/admission/budget.ts', [
    [
      'ValidatePodDisruptionBudgetSpec: both bounds',
      'least !== undefined && most !== undefined ?',
      'least === undefined && most === undefined && spec === undefined ?',
    ],
    ['IsNotMoreThan100Percent: 120%', 'Number.parseInt(value, 10) > 100', 'Number.parseInt(value, 10) > 200'],
    [
      'ValidatePositiveIntOrPercent: no percentage',
      '  return percent(String(value)).map(',
      '  return [String(value)].map(',
    ],
  ]),
  ...mutantsOf('src/admission/service.ts', [
    [
      'validateService: ports may be missing',
      "ports.length === 0 && !isHeadless(spec) && type !== 'ExternalName' ? [required('spec.ports')] : []",
      '[]',
    ],
    [
      'validateService: headless ones need ports',
      'ports.length === 0 && !isHeadless(spec) && type',
      'ports.length === 0 && type',
    ],
    ['ValidateServiceName: a label', 'profile.relaxedServiceNames ? dnsLabel : dns1035Label', 'dnsLabel'],
    ['validateServiceClusterIPs: any text', 'wrong.push(...invalids(`${path}[${index}]`, ip, ipAddress(ip)));', ''],
    ['validateServiceClusterIPs: None is no address', "if (index === 0 && ip === 'None') {", 'if (index < 0) {'],
    [
      'ValidateServiceClusterIPsRelatedFields: clusterIPs must be written',
      "if (old === undefined) { return all.length === 0 && one !== '' ?",
      'if (old === undefined) { return all.length === 9 ?',
    ],
    [
      'NormalizeClusterIPs: clusterIPs does not follow',
      "if (one === text(before, 'clusterIP') || all.join()",
      "if (one !== '' || all.join()",
    ],
    ['validateUpgradeDowngradeClusterIPs: the address may change', '    ...addressChangeErrors(spec, before),\n', ''],
    [
      'validateUpgradeDowngradeClusterIPs: headless before is enough',
      '(isHeadless(spec) && isHeadless(before))',
      'isHeadless(before)',
    ],
    [
      'initIPFamilyFields: no families',
      "  if (text(spec, 'type') === 'ExternalName') return service;\n  const policy",
      '  return service;\n  const policy',
    ],
    [
      'initIPFamilyFields: two families for headless Services with a selector',
      "isHeadless(spec) && objectIf(spec, 'selector') === undefined ?",
      'isHeadless(spec) ?',
    ],
    ['validateServicePorts: a lone port needs a name', '(ports.length > 1 ? [', '(ports.length > 0 ? ['],
    [
      'validateServicePorts: targetPort',
      "errors.push(...portOrNameErrors(fieldOf(port, 'targetPort'), `${at}.targetPort`));",
      "errors.push(...portOrNameErrors('0', `${at}.targetPort`));",
    ],
    [
      'validateServiceExternalTrafficFieldsValue',
      "if (!isExternal && external !== '')",
      "if (!isExternal && external === '')",
    ],
  ]),
  ...mutantsOf('src/admission/admit.ts', [
    [
      'BeforeUpdate does not look at metadata',
      '...metadataUpdateErrors(metadata, old, profile), ...rules.updateErrors',
      '...rules.updateErrors',
    ],
    ['ValidateScale: any count', 'if (replicas >= 0) return', 'if (replicas >= -1) return'],
    ['PrepareForUpdate: a generation counts every update', 'isChanged ? before + 1 : before', 'before + 1'],
    ['PrepareForUpdate: a generation stays', 'isChanged ? before + 1 : before', 'old === undefined ? 1 : before'],
    ['scheme.go:111 in every version', 'minor >= 34 ? 111 : 100', 'minor >= 28 ? 111 : 100'],
    ['Recognizes any kind', "if (given !== '' && given !== kind) {", "if (given === 'x') {"],
    ['StrictDecoder: unknown fields', 'if (unknown.length > 0) { return', 'if (unknown.length > 9) { return'],
    ['StrictDecoder: types', 'if (misfit !== undefined) return', "if (misfit === '') return"],
    ['PrepareForCreate: a claim has no phase', "? { phase: 'Pending' } : {}", '? {} : {}'],
    ['an update answers 201', 'code: before === undefined ? 201 : 200', 'code: 201'],
  ]),
  ...mutantsOf('src/admission/kinds.ts', [
    [
      'Services count generations',
      'finish: withFamilies,\n    countsGenerations: () => false',
      'finish: withFamilies,\n    countsGenerations: () => true',
    ],
    [
      'storageobjectinuseprotection: no finalizer',
      "finalizers: [...new Set([...texts(metadata, 'finalizers'), finalizer])]",
      "finalizers: [...texts(metadata, 'finalizers')]",
    ],
    [
      'defaultstorageclass: no class',
      "fieldOf(spec, 'storageClassName') ?? defaultStorageClass",
      "fieldOf(spec, 'storageClassName')",
    ],
  ]),
];
