/** The volumes that the containers of a workload mount, and the data behind them. */
import { SYSTEM_FOLDERS } from '../../subject/data-volumes';
import { type DataKey, dataOfClaim, dataOfSource, type StorageObjects } from './volumes';
import type { Container, Volume, VolumeMount } from '../../manifest/api/types';
import { objectName } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { allContainers, claimTemplates, podSpec } from '../../manifest/workloads';
import { typed } from '../../manifest/api/typed';
import { MAX_REPLICAS } from '../../manifest/limits';
import { withoutHelpers } from '../../subject/helper-containers';
import { linear } from '../../manifest/linear';

export interface Mount {
  readonly container: string;
  readonly path: string;
  readonly isReadOnly: boolean;
  /** The folder of the volume that is mounted. Empty for the whole volume. */
  readonly folder: string;
  /** The name of the claim in the pod, if the volume has one. */
  readonly claim?: string;
  /** Absent if the volume is filled from other objects, or empty in each new pod. */
  readonly data?: DataKey;
  /** Filled from a ConfigMap, a Secret or the like. */
  readonly isGenerated: boolean;
  /** For a claim template of a StatefulSet: the names of its claims without the ordinal, such as `data-db-`. */
  readonly prefix?: string;
}

const withoutSlashes = (path: string): string => path.replace(linear(/^\/+|\/+$/g), '');

const byName = perObject(
  (claims: readonly WrittenObject[]) => new Map(claims.map((claim) => [`${claim.namespace}/${claim.name}`, claim])),
);

export const claimNamed = (claims: readonly WrittenObject[], namespace: string, name = ''): WrittenObject | undefined =>
  byName(claims).get(`${namespace}/${name}`);

type MountSource = Pick<Mount, 'claim' | 'data' | 'isGenerated' | 'prefix'>;

const GENERATED = ['configMap', 'secret', 'projected', 'downwardAPI', 'image', 'gitRepo'] as const;

function mountSource(volume: Volume, namespace: string, storage: StorageObjects): MountSource {
  const isGenerated = GENERATED.some((source) => volume[source] !== undefined);
  const claim = volume.persistentVolumeClaim?.claimName;
  if (!claim) return { data: dataOfSource(volume), isGenerated };
  const manifest = claimNamed(storage.claims, namespace, claim);
  const data = manifest === undefined ? `PVC ${namespace}/${claim}` : dataOfClaim(manifest, storage);
  return { claim, data, isGenerated };
}

const mountsAndDevices = ({ volumeMounts = [], volumeDevices = [] }: Container): VolumeMount[] => [
  ...volumeMounts,
  ...volumeDevices.map(({ name, devicePath }) => ({ name, mountPath: devicePath })),
];

/** @param pod with the defaults, if these are known */
export function mountsOf(workload: WrittenObject, storage: StorageObjects, pod = podSpec(workload.raw)): Mount[] {
  const { kind, namespace, name, raw } = workload;
  const sources = new Map(pod.volumes?.map((volume) => [volume.name, mountSource(volume, namespace, storage)]));
  const templates = kind === 'StatefulSet' ? claimTemplates(raw).map(objectName) : [];
  for (const template of templates) {
    const data = `template ${namespace}/${name}/${template}`;
    sources.set(template, { data, isGenerated: false, prefix: `${template}-${name}-` });
  }
  return allContainers(withoutHelpers(pod)).flatMap((container) =>
    mountsAndDevices(container).map((mount) => ({
      container: container.name,
      path: `/${withoutSlashes(mount.mountPath)}`,
      folder: withoutSlashes(mount.subPath || mount.subPathExpr || ''),
      isReadOnly: mount.readOnly === true,
      isGenerated: false,
      ...sources.get(mount.name),
    })),
  );
}

/** The PVCs behind a mount of this workload: one for each pod if the mount has a claim template. */
export function claimNamesOf({ claim, prefix }: Mount, workload: WrittenObject): string[] {
  if (prefix === undefined) return claim === undefined ? [] : [claim];
  const { replicas = 1, ordinals } = typed(workload.raw, 'StatefulSet').spec ?? {};
  const first = ordinals?.start ?? 0;
  return Array.from({ length: Math.min(replicas, MAX_REPLICAS) }, (_, index) => `${prefix}${first + index}`);
}

export const isOfClaim = ({ claim, prefix }: Mount): boolean => claim !== undefined || prefix !== undefined;

/** Whether the container can write data there that outlive the pod. A node's sockets and devices are no data. */
export const holdsData = ({ data, isReadOnly }: Mount): boolean =>
  data !== undefined && !isReadOnly && !SYSTEM_FOLDERS.test(data.replace(/^directory /, ''));
