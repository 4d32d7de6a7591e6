/** The containers of this library that only measure, copy or restore the volumes of a pod. */
import { isGrowthSidecar } from './growth';
import { isVolumeHelper } from './volume-backups';
import type { Container, PodSpec } from '../manifest/api/types';
import { GROWTH_LIMITS_VOLUME, GROWTH_TOKEN_VOLUME } from '../manifest/growth';
import { VOLUME_CONTAINERS } from '../manifest/volume-backups';
import { allContainers } from '../manifest/workloads';

export const isHelperContainer = (container: Container): boolean =>
  isGrowthSidecar(container) || isVolumeHelper(container);

const isHelperVolume = ({ name }: { readonly name: string }): boolean =>
  [GROWTH_LIMITS_VOLUME, GROWTH_TOKEN_VOLUME].includes(name) ||
  VOLUME_CONTAINERS.some((container) => name.startsWith(`${container}-`));

/** The pod as its servers see it. The mounts, probes, requests and scripts of the helpers do nothing for them. */
export function withoutHelpers(pod: PodSpec): PodSpec {
  if (!allContainers(pod).some(isHelperContainer)) return pod;
  return {
    ...pod,
    containers: pod.containers.filter((container) => !isHelperContainer(container)),
    initContainers: pod.initContainers?.filter((container) => !isHelperContainer(container)),
    volumes: pod.volumes?.filter((volume) => !isHelperVolume(volume)),
  };
}
