/** The objects of the cluster before and after a change, with the API server's defaults, as input for the prover. */
import { type Applied, inEffect } from './applied';
import { admitted, type ApiServer } from '../../admission/admitted';
import type { JsonObject } from '../../manifest/json';
import { listOf } from '../../manifest/kinds';
import { NO_OBJECTS } from '../../manifest/nearby';
import type { ManifestObject, Manifests, WrittenObject } from '../../manifest/objects';

interface ClusterObject {
  readonly manifest: WrittenObject;
  /** With defaults. Absent for kinds that `admission` does not model. */
  readonly stored?: JsonObject;
}

export function manifestsBefore(results: readonly Applied[], server: ApiServer): Manifests {
  const objects = results.flatMap(({ before, storedBefore }) =>
    before ? { manifest: before, stored: storedBefore } : [],
  );
  return manifestsOf(objects, server);
}

/** Refused objects stay as they were, and so do objects that the new manifests lack. */
export function manifestsAfter(results: readonly Applied[], server: ApiServer): Manifests {
  const objects = results.flatMap((applied) => {
    const manifest = inEffect(applied);
    return manifest ? { manifest, stored: applied.storedAfter } : [];
  });
  return manifestsOf(objects, server);
}

/** @param stored the answer of admission, which has the type of the manifest's kind */
export const withDefaults = <T>(manifest: WrittenObject, stored: JsonObject): ManifestObject<T> => ({
  ...manifest,
  object: stored as T,
  warnings: [],
});

function manifestsOf(objects: readonly ClusterObject[], server: ApiServer): Manifests {
  const lists = Map.groupBy(objects, ({ manifest }) => listOf(manifest.apiVersion, manifest.kind) ?? 'others');
  const asWritten = (list: keyof Manifests) => (lists.get(list) ?? []).map(({ manifest }) => manifest);
  const asStored = <T>(list: keyof Manifests) =>
    (lists.get(list) ?? []).flatMap(({ manifest, stored }) => (stored ? withDefaults<T>(manifest, stored) : []));
  const toAdmit = { ...NO_OBJECTS, storageClasses: asWritten('storageClasses'), autoscalers: asWritten('autoscalers') };
  return {
    ...admitted(toAdmit, server).manifests,
    statefulSets: asStored('statefulSets'),
    services: asStored('services'),
    claims: asStored('claims'),
    disruptionBudgets: asStored('disruptionBudgets'),
    others: asWritten('others'),
  };
}
