/** Warnings about workloads other than StatefulSets and about volumes: WarningsOnCreate and WarningsOnUpdate. */
import { dnsLabel } from './names';
import type { Profile } from './profile';
import { type Warning, templateWarnings, warningAt } from './warnings';
import type { JsonObject } from '../manifest/json';
import { number, object, objectIf, pairs, text } from './values';

const HOSTNAME =
  'this is used in Pod names and hostnames, which can result in surprising behavior; a DNS label is recommended';

function nameWarnings(of: JsonObject): Warning[] {
  const wrong = dnsLabel(text(object(of, 'metadata'), 'name'));
  return wrong.length === 0 ? [] : [warningAt('metadata.name', `${HOSTNAME}: [${wrong.join(' ')}]`)];
}

const isChanged = (of: JsonObject, old: JsonObject | undefined): boolean =>
  old === undefined || number(object(of, 'metadata'), 'generation') !== number(object(old, 'metadata'), 'generation');

/** Deployments, ReplicaSets and Jobs. */
export const workloadWarnings = (of: JsonObject, profile: Profile, old?: JsonObject): Warning[] => [
  ...(old === undefined ? nameWarnings(of) : []),
  ...daemonSetWarnings(of, profile, old),
];

export const daemonSetWarnings = (of: JsonObject, profile: Profile, old?: JsonObject): Warning[] =>
  isChanged(of, old) ? templateWarnings(object(object(of, 'spec'), 'template'), 'spec.template.', profile) : [];

export function cronJobWarnings(of: JsonObject, profile: Profile, old?: JsonObject): Warning[] {
  const spec = object(of, 'spec');
  const template = object(object(object(spec, 'jobTemplate'), 'spec'), 'template');
  const instead =
    'use timeZone instead, see https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/ for more details';
  return [
    ...(old === undefined ? nameWarnings(of) : []),
    ...(isChanged(of, old) ? templateWarnings(template, 'spec.jobTemplate.spec.template.', profile) : []),
    ...(old !== undefined && text(spec, 'schedule').includes('TZ')
      ? [{ field: 'spec.schedule', message: `cannot use TZ or CRON_TZ in spec.spec.schedule, ${instead}` }]
      : []),
  ];
}

const ANNOTATIONS: { readonly [annotation: string]: string } = {
  'volume.beta.kubernetes.io/storage-class': 'deprecated since v1.8; use "storageClassName" attribute instead',
  'volume.beta.kubernetes.io/mount-options': 'deprecated since v1.31; use "mountOptions" attribute instead',
};
const SOURCES: { readonly [source: string]: string } = {
  cephfs: 'deprecated in v1.28, non-functional in v1.31+',
  photonPersistentDisk: 'deprecated in v1.11, non-functional in v1.16+',
  scaleIO: 'deprecated in v1.16, non-functional in v1.22+',
  storageos: 'deprecated in v1.22, non-functional in v1.25+',
  glusterfs: 'deprecated in v1.25, non-functional in v1.26+',
  rbd: 'deprecated in v1.28, non-functional in v1.31+',
};
const RECYCLE =
  'The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.';

/** pkg/api/persistentvolume/util.go:GetWarningsForPersistentVolume, without those about node labels. */
export function volumeWarnings(volume: JsonObject): Warning[] {
  const spec = object(volume, 'spec');
  const annotated = pairs(object(volume, 'metadata'), 'annotations').map(([key]) => key);
  return [
    ...Object.entries(ANNOTATIONS)
      .filter(([key]) => annotated.includes(key))
      .map(([key, problem]) => warningAt(`metadata.annotations[${key}]`, problem)),
    ...(text(spec, 'persistentVolumeReclaimPolicy') === 'Recycle'
      ? [warningAt('spec.persistentVolumeReclaimPolicy', RECYCLE)]
      : []),
    ...Object.entries(SOURCES)
      .filter(([name]) => objectIf(spec, name) !== undefined)
      .map(([name, problem]) => warningAt(`spec.${name === 'storageos' ? 'storageOS' : name}`, problem)),
  ];
}
