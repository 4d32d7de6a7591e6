/** The volumes of a StatefulSet that grow by themselves, as its sidecar and the ConfigMap of its limits show them. */
import { typed } from '../manifest/api/typed';
import type { Container, PodSpec } from '../manifest/api/types';
import { GROWING_FOLDER, GROWTH_CONTAINER, GROWTH_LIMITS_VOLUME, leastKeyOf, mostKeyOf } from '../manifest/growth';
import type { JsonObject } from '../manifest/json';
import { nearby, ofKind } from '../manifest/nearby';
import type { Manifests, WrittenObject } from '../manifest/objects';
import { podSpec } from '../manifest/workloads';

export interface GrowingVolume {
  /** The name of the volume in the pod, and of its volumeClaimTemplate if it has one. */
  readonly name: string;
  /** The name of its PVC, if no template creates it. */
  readonly existingClaim?: string;
}

export interface GrowthLimits extends GrowingVolume {
  readonly storage?: string;
  /** Absent if the manifests lack the ConfigMap. */
  readonly maxStorage?: string;
}

export const isGrowthSidecar = ({ name, volumeMounts = [] }: Container): boolean =>
  name === GROWTH_CONTAINER && volumeMounts.some((mount) => mount.name === GROWTH_LIMITS_VOLUME);

export function growingVolumes(set: JsonObject): GrowingVolume[] {
  const { initContainers = [], volumes = [] } = podSpec(set);
  const { volumeMounts = [] } = initContainers.find(isGrowthSidecar) ?? {};
  return volumeMounts
    .filter(({ name, mountPath }) => mountPath === `${GROWING_FOLDER}/${name}`)
    .map(({ name }) => ({
      name,
      existingClaim: volumes.find((volume) => volume.name === name)?.persistentVolumeClaim?.claimName,
    }));
}

export const claimOfPod = ({ name, existingClaim }: GrowingVolume, pod: string): string =>
  existingClaim ?? `${name}-${pod}`;

/** The name of the ConfigMap with the limits. */
export const limitsNameIn = ({ volumes = [] }: PodSpec): string | undefined =>
  volumes.find(({ name }) => name === GROWTH_LIMITS_VOLUME)?.configMap?.name;

const configMaps = ofKind('v1 ConfigMap');

export function growthLimits({ raw, namespace }: WrittenObject, manifests: Manifests): GrowthLimits[] {
  const volumes = growingVolumes(raw);
  if (volumes.length === 0) return [];
  const wanted = limitsNameIn(podSpec(raw));
  const limits = configMaps(nearby(manifests, namespace)).find(({ name }) => name === wanted);
  const { data = {} } = typed(limits?.raw ?? {}, 'ConfigMap');
  return volumes.map((volume) => ({
    ...volume,
    storage: data[leastKeyOf(volume.name)],
    maxStorage: data[mostKeyOf(volume.name)],
  }));
}
