/** Gives sets that were described, or shortened before they were pasted, the fields that a live set has. */
import { REVISION_LABEL, isMemberName, uidOf } from './metadata';
import { findContainer, isReady, revisionOfPod } from './pod';
import { setStatus } from './status';
import { templateOf } from './workload';
import { admit, defaulted } from '../../admission/admit';
import type { Kubernetes } from '../../environment/kubernetes';
import type { PodSpec, ResourceList } from '../../manifest/api/types';
import { same } from '../../manifest/compare';
import { type JsonObject, objectOrEmpty } from '../../manifest/json';
import { labelsOf, metadataOf, withMetadata } from '../../manifest/metadata';
import type { WrittenManifests, WrittenObject } from '../../manifest/objects';
import { quantityOf } from '../../manifest/quantity';
import { allContainers, podSpec, rawPodTemplate, setSpec } from '../../manifest/workloads';

/** Whether a set has enough of its spec for the model. A row of a table has not. */
export const hasTemplate = (set: JsonObject): boolean =>
  podSpec(set).containers.length > 0 && setSpec(set).updateStrategy !== undefined;

export function withCompleteSets(manifests: WrittenManifests, kubernetes: Kubernetes): WrittenManifests {
  const members = Map.groupBy(
    manifests.others.filter(({ kind }) => kind === 'Pod'),
    ({ namespace, name }) => `${namespace} ${name.replace(/-\d+$/, '')}`,
  );
  const labelled = new Map<WrittenObject, WrittenObject>();
  const statefulSets = manifests.statefulSets.map((set) => {
    const spec = completeSpec(set.raw, kubernetes);
    const isLive =
      uidOf(set.raw) !== '' && metadataOf(set.raw).generation !== undefined && set.raw.status !== undefined;
    if (isLive || !hasTemplate({ spec })) return { ...set, raw: { ...set.raw, spec } };
    const template = templateOf({ spec })!;
    const own = (members.get(`${set.namespace} ${set.name}`) ?? []).filter(({ name }) => isMemberName(set.name, name));
    const reported = setStatus(set.raw).updateRevision ?? '';
    const matching = own.find(({ raw }) => revisionOfPod(raw) !== '' && isMadeFrom(raw, template));
    const update = reported || (matching && revisionOfPod(matching.raw)) || `${set.name}-next`;
    const pods = own.map((pod) => {
      const revision = revisionOfPod(pod.raw) || (isMadeFrom(pod.raw, template) ? update : `${set.name}-before`);
      const labelsFrom = metadataOf(pod.raw).labels === undefined ? rawPodTemplate({ spec }) : pod.raw;
      const labels = { ...labelsOf(labelsFrom), [REVISION_LABEL]: revision };
      labelled.set(pod, { ...pod, raw: withMetadata(pod.raw, { labels }) });
      return labelled.get(pod)!.raw;
    });
    const generation = metadataOf(set.raw).generation ?? setStatus(set.raw).observedGeneration ?? 1;
    const status = { observedGeneration: generation, ...statusFromPods(pods, update), ...setStatus(set.raw) };
    return { ...set, raw: { ...set.raw, metadata: { ...metadataOf(set.raw), generation }, spec, status } };
  });
  return { ...manifests, statefulSets, others: manifests.others.map((other) => labelled.get(other) ?? other) };
}

/** With the defaults of the API server. Without a template if the spec has fields of the wrong type. */
function completeSpec(set: JsonObject, { version, gates }: Kubernetes): JsonObject {
  const spec = objectOrEmpty(set.spec);
  const manifest = { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: metadataOf(set).name }, spec };
  if (admit(version, 'StatefulSet', manifest, undefined, { gates }).undecodable !== undefined) {
    return { replicas: spec.replicas };
  }
  if (podSpec(set).containers.length === 0) return spec;
  const filled = objectOrEmpty(defaulted(version, 'StatefulSet', manifest, { gates }).spec);
  const selector = filled.selector ?? { matchLabels: labelsOf(rawPodTemplate({ spec })) };
  return { ...filled, selector };
}

/** Compares the fields that both descriptions and pods have. A row of a table has none, and counts as up to date. */
function isMadeFrom(pod: JsonObject, template: PodSpec): boolean {
  const spec = podSpec(pod);
  if (spec.containers.length === 0) return true;
  return allContainers(template).every((wanted) => {
    const actual = findContainer(spec, wanted.name);
    return (
      actual?.image === wanted.image &&
      hasAmounts(actual?.resources?.limits, wanted.resources?.limits) &&
      hasAmounts(actual?.resources?.requests, wanted.resources?.requests) &&
      same(actual?.args, wanted.args)
    );
  });
}

const hasAmounts = (actual: ResourceList = {}, wanted: ResourceList = {}): boolean =>
  Object.entries(wanted).every(([resource, amount]) => quantityOf(actual[resource]).nanos === quantityOf(amount).nanos);

function statusFromPods(pods: readonly JsonObject[], updateRevision: string): JsonObject {
  const currentRevision = pods.map(revisionOfPod).find((revision) => revision !== updateRevision) ?? updateRevision;
  const count = (revision: string): number => pods.filter((pod) => revisionOfPod(pod) === revision).length;
  return {
    replicas: pods.length,
    readyReplicas: pods.filter(isReady).length,
    updatedReplicas: count(updateRevision),
    currentReplicas: count(currentRevision),
    updateRevision,
    currentRevision,
  };
}
