import { databaseOf } from '.';
import { startDigest } from '../../admission/start-digest';
import { objectOrEmpty } from '../../manifest/json';
import type { Manifests, WrittenObject } from '../../manifest/objects';
import { rawPodTemplate } from '../../manifest/workloads';
import { configNamed, valuesOf } from '../names/configs';

/**
 * Whether a patch has changed the programs of a database's servers, or their input. Undefined if the set does not tell.
 *
 * @param manifest as it is written, without the defaults of the API server
 */
export function isPatched(manifest: WrittenObject, manifests: Manifests): boolean | undefined {
  const written = databaseOf({ manifest })?.startDigest;
  if (written === undefined) return undefined;
  const present = startDigest(objectOrEmpty(rawPodTemplate(manifest.raw)?.spec), (name, key) => {
    const map = configNamed(manifests, manifest.namespace, 'ConfigMap', name);
    return map && valuesOf(map).get(key);
  });
  return present !== written;
}
