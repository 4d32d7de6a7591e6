import { GUARANTEES_ANNOTATION } from '../manifest/annotations';
import type { CertifiedObject, CertifiedSet, Header, SetFields } from './certificate';
import { admitted } from '../admission/admitted';
import { defaultGates } from '../kubernetes/gates';
import { versionIn } from '../kubernetes/version';
import type { Json } from '../manifest/json';
import type { ManifestObject, Manifests, StatefulSet, WrittenManifests, WrittenObject } from '../manifest/objects';
import { scalingOf } from '../manifest/scaling';
import { selects } from '../manifest/selector';
import { podLabels } from '../manifest/workloads';
import { typed } from '../manifest/api/typed';
import { ORDER_GUARD_LABEL } from '../manifest/guards/names';
import { bindsOrderGuard, hasOutdatedOrderGuard } from '../manifest/guards/recognize';
import { labelsOf } from '../manifest/metadata';

/** A digest as hexadecimal digits. */
export type Digest = (bytes: Uint8Array) => string;

const nameOf = ({ kind, namespace, name }: Omit<CertifiedObject, 'sha256'>): string => `${kind} ${namespace}/${name}`;

export const describesCluster = ({ apiVersion, kind }: WrittenObject): boolean =>
  apiVersion === 'v1' && (kind === 'Node' || kind === 'PersistentVolume');

/** JSON with sorted keys, so that the digest does not depend on the spelling of a manifest. */
function canonical(value: Json | undefined): string {
  if (value === null || typeof value !== 'object') return JSON.stringify(value ?? null);
  if (Array.isArray(value)) return `[${value.map(canonical).join(',')}]`;
  const keys = Object.keys(value)
    .filter((key) => value[key] !== undefined)
    .sort((a, b) => (a < b ? -1 : 1));
  return `{${keys.map((key) => `${JSON.stringify(key)}:${canonical(value[key])}`).join(',')}}`;
}

/**
 * The differences between these manifests and the manifests of the certificate: every object must have the certified
 * digest, and there must be no others.
 */
export function otherObjects(
  { objects, clusterObjects, otherObjects: ofFacts }: Header,
  { others, ...modelled }: WrittenManifests,
  sha256: Digest,
): string[] {
  const isCertified = (object: WrittenObject): boolean =>
    ofFacts === undefined ? clusterObjects !== undefined && describesCluster(object) : object.kind !== 'Secret';
  const here = new Map(
    [...Object.values(modelled), others.filter(isCertified)]
      .flat()
      .map((object) => [nameOf(object), sha256(new TextEncoder().encode(canonical(object.raw)))]),
  );
  const there = new Map(
    [...objects, ...(ofFacts ?? clusterObjects ?? [])].map((object) => [nameOf(object), object.sha256]),
  );
  const otherwise = (name: string): string =>
    !here.has(name) ? 'is missing' : there.has(name) ? 'has changed' : 'is not in the certificate';
  return [...new Set([...there.keys(), ...here.keys()])]
    .filter((name) => here.get(name) !== there.get(name))
    .map((name) => `${name} ${otherwise(name)}`);
}

/** The fields of a set that its problems depend on, as the API server of the version stores them. */
function fieldsOf(
  { object: { spec, metadata }, raw, name, namespace }: ManifestObject<StatefulSet>,
  manifests: Manifests,
  readsKeda: boolean,
): Omit<SetFields, 'orderGuard' | 'orderGuardYields'> {
  const scaling = scalingOf({ namespace, name }, manifests);
  const autoscaler = readsKeda || scaling?.object.kind !== 'ScaledObject' ? scaling : undefined;
  const written = raw.spec as { readonly replicas?: Json } | undefined;
  const rolling = spec.updateStrategy.rollingUpdate;
  return {
    replicas: autoscaler !== undefined && written?.replicas === undefined ? autoscaler.minReplicas : spec.replicas,
    claimTemplates: (spec.volumeClaimTemplates ?? []).length,
    podManagementPolicy: spec.podManagementPolicy,
    updateStrategy: spec.updateStrategy.type,
    partition: rolling ? (rolling.partition ?? 0) : null,
    maxUnavailable: rolling?.maxUnavailable ?? null,
    minReadySeconds: spec.minReadySeconds ?? 0,
    whenScaled: spec.persistentVolumeClaimRetentionPolicy?.whenScaled ?? null,
    whenDeleted: spec.persistentVolumeClaimRetentionPolicy?.whenDeleted ?? null,
    terminationGracePeriodSeconds: spec.template.spec.terminationGracePeriodSeconds ?? null,
    stated: metadata.annotations?.[GUARANTEES_ANNOTATION] || null,
    minReplicas: autoscaler?.minReplicas ?? null,
    maxReplicas: autoscaler?.maxReplicas ?? null,
  };
}

/** No manifest shows whether the cluster has the policies, so the output names that source. */
function orderGuardOf(
  set: ManifestObject<StatefulSet>,
  { others }: Manifests,
  certified: SetFields,
): SetFields['orderGuard'] {
  if (certified.orderGuard === null || labelsOf(set.raw)[ORDER_GUARD_LABEL] !== 'true') return null;
  return certified.orderGuard === 'cluster profile' || bindsOrderGuard(others, set) ? certified.orderGuard : null;
}

/** The certified fields that these manifests do not confirm. */
export function otherFields({ kubernetes, featureGates, sets }: Header, written: WrittenManifests): string[] {
  const { manifests } = admitted(written, {
    version: kubernetes,
    gates: { ...defaultGates(versionIn(kubernetes)!), ...featureGates },
  });
  return sets.flatMap(({ namespace, name, fields, caveats }) => {
    const set = manifests.statefulSets.find((each) => each.namespace === namespace && each.name === name);
    if (set === undefined) return [`StatefulSet ${namespace}/${name} is not in these manifests`];
    // The releases that recorded no caveats read no ScaledObject either.
    const read = fieldsOf(set, manifests, caveats !== undefined);
    const orderGuard = orderGuardOf(set, manifests, fields);
    // The policy of 1.6.0 never yields. A certificate with a cluster profile says which policy it assumes.
    const orderGuardYields =
      (orderGuard === 'manifests' || (orderGuard !== null && fields.orderGuardYields)) &&
      read.podManagementPolicy === 'Parallel' &&
      versionIn(kubernetes)!.minor >= 38 &&
      !hasOutdatedOrderGuard(manifests.others, set);
    const found = { ...read, orderGuard, orderGuardYields: orderGuardYields || null };
    return (Object.keys(fields) as (keyof SetFields)[])
      .filter((field) => found[field] !== fields[field])
      .map(
        (field) =>
          `${field} of StatefulSet ${namespace}/${name} is ${found[field]}, and the certificate says ${fields[field]}`,
      );
  });
}

/** Names another workload whose pods a budget of the set counts. A certificate has no digest of such objects. */
export function strangerOf(
  { namespace, name }: CertifiedSet,
  { statefulSets, disruptionBudgets, others }: WrittenManifests,
): string | undefined {
  const [workloads, budgets] = [[...statefulSets, ...others], disruptionBudgets].map((objects) =>
    objects.filter((object) => object.namespace === namespace),
  );
  const own = workloads.find((object) => object.kind === 'StatefulSet' && object.name === name);
  const isCounted = (budget: WrittenObject, { kind, raw }: WrittenObject): boolean => {
    const labels = kind === 'Pod' ? labelsOf(raw) : podLabels(raw);
    return Object.keys(labels).length > 0 && selects(typed(budget.raw, 'PodDisruptionBudget').spec?.selector, labels);
  };
  const isOther = (object: WrittenObject): boolean =>
    object !== own &&
    object.kind !== 'CronJob' &&
    !(object.kind === 'Pod' && object.name.replace(/-\d+$/, '') === name);
  for (const budget of budgets.filter((each) => own !== undefined && isCounted(each, own))) {
    const other = workloads.find((each) => isOther(each) && isCounted(budget, each));
    if (other !== undefined) return `PodDisruptionBudget ${budget.name} also counts ${other.kind} ${other.name}`;
  }
  return undefined;
}
