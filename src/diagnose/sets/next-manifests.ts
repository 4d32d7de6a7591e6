/**
 * The option `--then`: applies new manifests to the live objects, as `kubectl apply` does. The result is diagnosed like
 * any other state.
 */
import type { Kubernetes } from '../../environment/kubernetes';
import { same } from '../../manifest/compare';
import { isObject, type Json, type JsonObject } from '../../manifest/json';
import { metadataOf } from '../../manifest/metadata';
import { mapLists, type WrittenManifests, type WrittenObject } from '../../manifest/objects';
import { setSpec } from '../../manifest/workloads';
import { applyManifests } from '../../plan/apply';
import { type Applied, isSet } from '../../plan/apply/applied';
import { changesInWords } from '../../plan/changes/difference-words';
import { differencesOf } from '../../plan/changes/differences';
import { errorText } from '../../plan/report';
import { resolveApiVersions } from '../../plan/units/api-versions';
import type { UnitVersion } from '../../plan/units/unit';
import type { Named } from '../live/events';
import { objectKey } from '../live/events';
import type { AppliedObject } from '../live/objects';
import type { SetChange } from '../report';

export interface AppliedManifests {
  readonly manifests: WrittenManifests;
  readonly applied: readonly AppliedObject[];
  /** The changes that the new manifests make to a workload, or the reason why the API server refuses them. */
  readonly changeOf: (workload: Named) => SetChange | undefined;
}

export function applyNextManifests(
  live: WrittenManifests,
  next: UnitVersion,
  kubernetes: Kubernetes,
): AppliedManifests {
  const { before: old, after: wanted, unserved } = resolveApiVersions({ manifests: live, diagnostics: [] }, next);
  const placed = inNamespaces(wanted, live);
  const results = applyManifests(old, placed, { ...kubernetes, unserved }).results.filter(
    (result) => result.after !== undefined,
  );
  const wasThere = new Set(results.map((result) => result.before));
  const after = new Map(
    results
      .filter(({ outcome }) => outcome === 'created' || outcome === 'configured')
      .map((result) => [result.before ?? result.after!, objectAfter(result)] as const)
      .filter(([before, now]) => !wasThere.has(before) || !same(before.raw, now.raw)),
  );
  const changes = new Map(results.map((result) => [objectKey(result.after!), changeOf(result)]));
  return {
    manifests: mapLists(old, (objects, name) => [
      ...objects.map((object) => after.get(object) ?? object),
      ...placed[name].flatMap((object) => after.get(object) ?? []),
    ]),
    applied: [...after].map(([before, { kind, name, namespace }]) => ({
      kind,
      name,
      namespace,
      ...(wasThere.has(before) && { before: before.raw }),
    })),
    changeOf: (workload) => changes.get(objectKey(workload)),
  };
}

/**
 * Puts manifests without a namespace into the namespace of the running workload, as `kubectl apply -n` does. That is
 * the namespace of the workload with their name, or else the only namespace with pods.
 */
function inNamespaces(next: WrittenManifests, live: WrittenManifests): WrittenManifests {
  const running = Object.values(live)
    .flat()
    .filter(({ raw, kind }) => metadataOf(raw).namespace !== undefined && kind !== 'Event');
  const names = new Set(
    Object.values(next)
      .flat()
      .map(({ kind, name }) => `${kind} ${name}`),
  );
  const namespace = [running.filter(({ kind, name }) => names.has(`${kind} ${name}`)), live.statefulSets, running]
    .map((objects) => [...Map.groupBy(objects, (object) => object.namespace).keys()])
    .find((namespaces) => namespaces.length === 1)?.[0];
  const isMoved = ({ raw, kind }: WrittenObject): boolean =>
    metadataOf(raw).namespace === undefined && !CLUSTER_KINDS.includes(kind);
  return namespace === undefined
    ? next
    : mapLists(next, (all) => all.map((object) => (isMoved(object) ? { ...object, namespace } : object)));
}

/** The kinds without a namespace that causes look at. */
const CLUSTER_KINDS = ['Node', 'Namespace', 'PersistentVolume', 'StorageClass', 'PriorityClass', 'RuntimeClass'];

function changeOf({
  outcome,
  before: old,
  after: next,
  storedBefore: before,
  storedAfter: after,
  requested: asked,
  errors,
}: Applied): SetChange {
  const refused = outcome === 'refused' ? errors.map(errorText) : [];
  if (old === undefined) {
    return { changes: [`the ${next!.kind} is created`], refused };
  }
  if (before !== undefined) return { changes: changesInWords(differencesOf(before, asked ?? after)), refused };
  return { changes: outcome === 'unchanged' ? [] : ['its spec changes'], refused };
}

/** Keeps the status and other fields that no manifest sets. A new template waits for the controller. */
function objectAfter(result: Applied): WrittenObject {
  const { before: old, after: next, storedBefore: before, storedAfter: after } = result;
  if (old === undefined) return { ...next!, raw: isSet(result) ? (after ?? next!.raw) : next!.raw };
  if (!isSet(result) || after === undefined) return { ...old, raw: merged(old.raw, next!.raw) as JsonObject };
  const metadata = metadataOf(old.raw);
  const isSameTemplate = same(setSpec(before).template, setSpec(after).template);
  const raw: JsonObject = {
    ...old.raw,
    metadata: { ...metadata, generation: (metadata.generation ?? 0) + Number(!isSameTemplate) },
    spec: { ...setSpec(after), ...(isSameTemplate && { template: setSpec(old.raw).template }) },
  };
  return same(setSpec(before), setSpec(after)) ? old : { ...old, raw };
}

/** The fields of a manifest over the fields of a live object, whose status stays. `null` removes a field. */
function merged(live: Json | undefined, next: Json | undefined): Json | undefined {
  if (!isObject(live) || !isObject(next)) return next === undefined ? live : (next ?? undefined);
  const fields = [...new Set([...Object.keys(live), ...Object.keys(next)])].map((name) => [
    name,
    name === 'status' ? live.status : merged(live[name], next[name]),
  ]);
  return Object.fromEntries(fields.filter(([, value]) => value !== undefined));
}
