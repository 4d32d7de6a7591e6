/** A hash of the parts of a pod that decide whether its programs start. Constructs write it, and `prove` compares. */
import { revisionHash } from './revision-name';
import { isObject, type Json, type JsonObject } from '../manifest/json';
import { list, object, text } from './values';

/** Without resources, probes and placement: they are checked by rules, and users often patch them. */
const FIELDS = ['name', 'image', 'command', 'args', 'env', 'envFrom', 'workingDir', 'securityContext'];

/** @param fileOf the text of a key of a ConfigMap, for the scripts that containers mount one by one */
export function startDigest(pod: JsonObject, fileOf: (configMap: string, key: string) => string | undefined): string {
  const configMaps = new Map(list(pod, 'volumes').map((each) => [each.name, text(object(each, 'configMap'), 'name')]));
  const containers = [...list(pod, 'initContainers'), ...list(pod, 'containers')].map((container) => [
    ...FIELDS.map((field) => sorted(container[field])),
    list(container, 'volumeMounts')
      .filter(({ subPath }) => subPath !== undefined)
      .map((mount) => fileOf(configMaps.get(mount.name) ?? '', text(mount, 'subPath'))),
  ]);
  return revisionHash(JSON.stringify([sorted(pod.securityContext), containers]));
}

/** Tools write the fields of an object in any order. */
function sorted(value: Json | undefined): unknown {
  if (Array.isArray(value)) return value.map(sorted);
  if (!isObject(value)) return value;
  const names = Object.keys(value).filter((name) => value[name] !== undefined);
  return names.sort().map((name) => [name, sorted(value[name])]);
}
