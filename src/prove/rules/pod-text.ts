import { podOf } from './pods';
import type { PodSpec } from '../../manifest/api/types';
import type { Manifests } from '../../manifest/objects';
import { allContainers } from '../../manifest/workloads';
import { withoutHelpers } from '../../subject/helper-containers';
import { configNamed } from '../../subject/names/configs';
import type { Pods } from '../../subject/pods';

/** Everything that the manifests say about the pods of a set: the template, and the ConfigMaps that it reads. */
export interface PodText {
  readonly text: string;
  /** False if one of these ConfigMaps is not among the files. */
  readonly isWhole: boolean;
}

export function podText(subject: Pods, manifests: Manifests): PodText {
  const pod = withoutHelpers(podOf(subject));
  const names = [...new Set(configMapsIn(pod))];
  const given = names.flatMap((name) => configNamed(manifests, subject.namespace, 'ConfigMap', name) ?? []);
  return {
    text: [JSON.stringify(pod), ...given.map(({ raw }) => JSON.stringify(raw.data ?? {}))].join('\n'),
    isWhole: given.length === names.length,
  };
}

/** The ConfigMaps of volumes, projected volumes and envFrom. */
function configMapsIn(pod: PodSpec): string[] {
  const mounted = (pod.volumes ?? []).flatMap((volume) => [volume, ...(volume.projected?.sources ?? [])]);
  const imported = allContainers(pod).flatMap(({ envFrom = [] }) => envFrom);
  return [
    ...mounted.flatMap(({ configMap }) => configMap?.name ?? []),
    ...imported.flatMap(({ configMapRef }) => configMapRef?.name ?? []),
  ];
}
