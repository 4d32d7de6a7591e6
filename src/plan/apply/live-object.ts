import { admit, type AdmittedKind, defaulted } from '../../admission/admit';
import type { ApiServer } from '../../admission/admitted';
import { decode } from '../../admission/codec';
import { minorOf } from '../../admission/profile';
import { typed } from '../../manifest/api/typed';
import { deepMerge, isObject, type JsonObject } from '../../manifest/json';
import { annotationOf, metadataOf } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import { yamlValue } from '../../manifest/yaml';

/** The object that the cluster has, as far as its old manifest shows it. */

/** The old manifests may have been applied to a server of this version. Later ones refuse more, but keep objects. */
const EARLIEST = '1.28';

/**
 * The old object in the cluster, if any server accepts it. Fields that the API server does not know were dropped when
 * it was applied.
 */
export function liveObject(
  { raw }: WrittenObject,
  kind: AdmittedKind,
  { version, gates }: ApiServer,
): JsonObject | undefined {
  const { object: known, misfit } = decode(raw, kind, minorOf(version));
  if (misfit !== undefined) return undefined;
  const isTaken =
    admit(version, kind, known, undefined, { gates }).defaulted !== undefined ||
    admit(EARLIEST, kind, known).defaulted !== undefined;
  return isTaken ? withAddress(defaulted(version, kind, known, { gates }), kind) : undefined;
}

/** Any address is fine, because only its presence matters. */
const ADDRESS = '10.96.0.10';

function withAddress(stored: JsonObject, kind: AdmittedKind): JsonObject {
  if (kind !== 'Service') return stored;
  const { clusterIP, type } = typed(stored.spec, 'ServiceSpec');
  if (clusterIP || type === 'ExternalName') return stored;
  return deepMerge(stored, { spec: { clusterIP: ADDRESS, clusterIPs: [ADDRESS] } });
}

const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

/**
 * The manifest that was applied last. Output of `kubectl get` has it in an annotation, unless another tool created the
 * object: then it is empty, so apply removes no fields. A manifest from a file is itself the one that was applied.
 */
export function lastAppliedManifest(raw: JsonObject): JsonObject {
  const copy = annotationOf(raw, LAST_APPLIED);
  if (copy === undefined) return metadataOf(raw).uid === undefined ? raw : {};
  const manifest = yamlValue(copy);
  return isObject(manifest) ? manifest : raw;
}
