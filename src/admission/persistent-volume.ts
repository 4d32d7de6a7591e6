/**
 * PersistentVolumes: core/validation/validation.go:ValidatePersistentVolume and ...Update. Of the sources, only those
 * that current drivers use are validated.
 */
import { accessModesErrors, volumeModeErrors } from './claim';
import { isEqual, isEqualField } from './equality';
import type { FieldError, Printed } from './field';
import { forbidden, forbiddenChange, invalid, invalids, nameErrors, notSupported, required } from './field';
import { IMMUTABLE, finalizersErrors, metadataErrors } from './meta';
import { dnsSubdomain } from './names';
import { json, nodeTermsPrinted } from './print';
import type { Profile } from './profile';
import { nodeSelectorErrors } from './scheduling';
import { hostPathErrors, nfsErrors } from './volume';
import { missing } from './volume-files';
import type { JsonObject } from '../manifest/json';
import { quantityOf, quantityText } from '../manifest/quantity';
import { fieldOf, list, object, objectIf, pairs, text, textIf, texts } from './values';

/** In the order of the checks. The first source found is validated; each further one is an error. */
const SOURCES = [
  'hostPath',
  'gcePersistentDisk',
  'awsElasticBlockStore',
  'glusterfs',
  'flocker',
  'nfs',
  'rbd',
  'quobyte',
  'cephfs',
  'iscsi',
  'cinder',
  'fc',
  'flexVolume',
  'azureFile',
  'vsphereVolume',
  'photonPersistentDisk',
  'portworxVolume',
  'azureDisk',
  'scaleIO',
  'local',
  'storageos',
  'csi',
];
const POLICIES = ['Delete', 'Recycle', 'Retain'];

export const volumeErrors = (volume: JsonObject, profile: Profile): FieldError[] => [
  ...metadataErrors({ ...object(volume, 'metadata'), namespace: undefined }, dnsSubdomain, profile),
  ...finalizersErrors(object(volume, 'metadata')),
  ...specErrors(object(volume, 'spec'), profile),
];

function specErrors(spec: JsonObject, profile: Profile): FieldError[] {
  const modes = texts(spec, 'accessModes');
  const [policy, storageClass] = [text(spec, 'persistentVolumeReclaimPolicy'), text(spec, 'storageClassName')];
  const affinity = objectIf(spec, 'nodeAffinity');
  return [
    ...(modes.length === 0 ? [required('spec.accessModes')] : []),
    ...accessModesErrors(modes, 'spec.accessModes'),
    ...capacityErrors(spec),
    ...(POLICIES.includes(policy) ? [] : [notSupported('spec.persistentVolumeReclaimPolicy', policy, POLICIES)]),
    ...(affinity === undefined ? [] : affinityErrors(affinity, profile)),
    ...sourcesErrors(spec, profile),
    ...(storageClass === '' ? [] : nameErrors('spec.storageClassName', storageClass, dnsSubdomain)),
    ...volumeModeErrors(spec, 'spec'),
  ];
}

function capacityErrors(spec: JsonObject): FieldError[] {
  const [path, capacity] = ['spec.capacity', pairs(spec, 'capacity')];
  const isStorage = capacity.length === 1 && capacity[0][0] === 'storage';
  const printed = { json: json(fieldOf(spec, 'capacity')), go: json(fieldOf(spec, 'capacity')) };
  return [
    ...(capacity.length === 0 ? [required(path)] : []),
    ...(isStorage ? [] : [{ ...notSupported(path, '', ['storage']), value: printed }]),
    ...capacity.flatMap(([name, size]) =>
      quantityOf(size).nanos > 0n
        ? []
        : [invalid(`${path}[${name}]`, quantityText(quantityOf(size)), 'must be greater than zero')],
    ),
  ];
}

function affinityErrors(affinity: JsonObject, profile: Profile): FieldError[] {
  const at = 'spec.nodeAffinity.required';
  const selector = objectIf(affinity, 'required');
  return selector === undefined
    ? [required(at, 'must specify required node constraints')]
    : nodeSelectorErrors(selector, at, profile);
}

function sourcesErrors(spec: JsonObject, profile: Profile): FieldError[] {
  const [first, ...others] = SOURCES.filter((name) => objectIf(spec, name) !== undefined);
  if (first === undefined) return [required('spec', 'must specify a volume type')];
  return [
    ...sourceErrors(first, object(spec, first), profile),
    ...(first === 'local' && objectIf(spec, 'nodeAffinity') === undefined
      ? [required('spec.nodeAffinity', 'Local volume requires node affinity')]
      : []),
    ...others.map((name) => forbidden(`spec.${name}`, 'may not specify more than 1 volume type')),
  ];
}

function sourceErrors(name: string, source: JsonObject, { minor }: Profile): FieldError[] {
  const at = `spec.${name}`;
  switch (name) {
    case 'hostPath':
      return hostPathErrors(source, at);
    case 'local':
      return hostPathErrors({ path: source.path }, at);
    case 'nfs':
      return nfsErrors(source, at);
    case 'csi': {
      const driver = text(source, 'driver');
      // From 1.35, ValidateCSIDriverName stops at an empty name.
      if (driver === '' && minor >= 35) return missing(source, ['driver', 'volumeHandle'], at);
      return [
        ...missing(source, ['driver'], at),
        ...invalids(`${at}.driver`, driver, dnsSubdomain(driver.toLowerCase())),
        ...missing(source, ['volumeHandle'], at),
      ];
    }
    default:
      return [];
  }
}

export function volumeUpdateErrors(volume: JsonObject, old: JsonObject, profile: Profile): FieldError[] {
  const [spec, before] = [object(volume, 'spec'), object(old, 'spec')];
  const all = volumeErrors(volume, profile);
  const sources = sourceOf(spec, before);
  const isMoved = !isEqual(sources, sourceOf(before, before), 'PersistentVolumeSpec');
  const affinity = fieldOf(spec, 'nodeAffinity');
  return [
    // Upstream validates the volume twice.
    ...all,
    ...all,
    ...(isMoved
      ? [
          forbiddenChange(
            'spec.persistentvolumesource is immutable after creation',
            sourceOf(before, before),
            sources,
            'spec.persistentvolumesource',
          ),
        ]
      : []),
    ...(isEqualField(spec, before, 'PersistentVolumeSpec', 'volumeMode')
      ? []
      : [invalid('volumeMode', textIf(spec, 'volumeMode') ?? 'null', IMMUTABLE, { kind: 'immutable' })]),
    ...(before.nodeAffinity === undefined || isEqual(affinity, before.nodeAffinity, '*VolumeNodeAffinity')
      ? []
      : [
          invalid(
            'nodeAffinity',
            affinityPrinted(object(spec, 'nodeAffinity')),
            `${IMMUTABLE}, except for updating from beta label to GA`,
            { kind: 'immutable' },
          ),
        ]),
  ];
}

function affinityPrinted(affinity: JsonObject): Printed {
  const selector = objectIf(affinity, 'required');
  if (selector === undefined) return { json: 'null', go: '"null"' };
  const terms = nodeTermsPrinted(list(selector, 'nodeSelectorTerms'));
  return {
    json: `{"Required":{"NodeSelectorTerms":${terms.json}}}`,
    go: 'core.VolumeNodeAffinity{Required:(*core.NodeSelector)(0x0)}',
  };
}

/** The source alone, without a secret that may still be added. */
function sourceOf(spec: JsonObject, before: JsonObject): JsonObject {
  const source = Object.fromEntries(SOURCES.flatMap((name) => (spec[name] === undefined ? [] : [[name, spec[name]]])));
  const csi = objectIf(spec, 'csi');
  const old = objectIf(before, 'csi');
  if (csi === undefined || old === undefined || old.controllerExpandSecretRef !== undefined) return source;
  const { controllerExpandSecretRef: _, ...kept } = csi;
  return { ...source, csi: kept };
}
