import { field, list, podOf } from './pods';
import { asJson, type Json, type JsonObject, type Manifests } from '../../manifest/objects';
import { configNamed } from '../../subject/names/configs';
import type { Pods } from '../../subject/pods';

/** Everything that the manifests say about the pods of a set: the template, and the ConfigMaps that it reads. */
export interface PodText {
  readonly text: string;
  /** False if one of these ConfigMaps is not among the files. */
  readonly isWhole: boolean;
}

export function podText(subject: Pods, manifests: Manifests): PodText {
  const pod = asJson(podOf(subject));
  const names = [...new Set(configMapsIn(pod))];
  const given = names.flatMap((name) => configNamed(manifests, subject.namespace, 'ConfigMap', name) ?? []);
  return {
    text: [JSON.stringify(pod), ...given.map(({ raw }) => JSON.stringify(raw.data ?? {}))].join('\n'),
    isWhole: given.length === names.length,
  };
}

/** The ConfigMaps of volumes, projected volumes and envFrom. */
function configMapsIn(pod: JsonObject): string[] {
  const volumes = list(pod.volumes).flatMap((volume) => [volume, ...list(field(volume, 'projected', 'sources'))]);
  const sources = [...list(pod.containers), ...list(pod.initContainers)].flatMap((container) => [
    ...list(field(container, 'envFrom')),
  ]);
  const found: (Json | undefined)[] = [
    ...volumes.map((volume) => field(volume, 'configMap', 'name')),
    ...sources.map((source) => field(source, 'configMapRef', 'name')),
  ];
  return found.filter((name): name is string => typeof name === 'string');
}
