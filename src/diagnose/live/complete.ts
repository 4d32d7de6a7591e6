/** Gives sets that were described, or shortened before they were pasted, the fields that a live set has. */
import { REVISION_LABEL, isMemberName, labelsOf, metadataOf, specOf, statusOf, uidOf } from './metadata';
import { isReady, revisionOfPod } from './pod';
import { templateOf } from './workload';
import { admit, defaulted } from '../../admission/admit';
import type { Kubernetes } from '../../environment/kubernetes';
import { groupedBy } from '../../manifest/grouped';
import type { JsonObject, WrittenManifests, WrittenObject } from '../../manifest/objects';
import { quantityOf } from '../../manifest/quantity';
import { list, object, same, text } from '../../manifest/values';

/** Whether a set has enough of its spec for the model. A row of a table has not. */
export const hasTemplate = (set: JsonObject): boolean =>
  list(templateOf(set) ?? {}, 'containers').length > 0 && specOf(set).updateStrategy !== undefined;

export function withCompleteSets(manifests: WrittenManifests, kubernetes: Kubernetes): WrittenManifests {
  const members = groupedBy(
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
    const reported = text(statusOf(set.raw), 'updateRevision');
    const matching = own.find(({ raw }) => revisionOfPod(raw) !== '' && isMadeFrom(raw, template));
    const update = reported || (matching && revisionOfPod(matching.raw)) || `${set.name}-next`;
    const pods = own.map((pod) => {
      const revision = revisionOfPod(pod.raw) || (isMadeFrom(pod.raw, template) ? update : `${set.name}-before`);
      const labelsFrom = metadataOf(pod.raw).labels === undefined ? object(spec, 'template') : pod.raw;
      const labels = { ...labelsOf(labelsFrom), [REVISION_LABEL]: revision };
      labelled.set(pod, { ...pod, raw: { ...pod.raw, metadata: { ...metadataOf(pod.raw), labels } } });
      return labelled.get(pod)!.raw;
    });
    const generation = metadataOf(set.raw).generation ?? statusOf(set.raw).observedGeneration ?? 1;
    const status = { observedGeneration: generation, ...statusBy(pods, update), ...statusOf(set.raw) };
    return { ...set, raw: { ...set.raw, metadata: { ...metadataOf(set.raw), generation }, spec, status } };
  });
  return { ...manifests, statefulSets, others: manifests.others.map((each) => labelled.get(each) ?? each) };
}

/** With the defaults of the API server. Without a template if the spec has fields of the wrong type. */
function completeSpec(set: JsonObject, { version, gates }: Kubernetes): JsonObject {
  const spec = specOf(set);
  const written = { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: metadataOf(set).name }, spec };
  if (admit(version, 'StatefulSet', written, undefined, { gates }).undecodable !== undefined) {
    return { replicas: spec.replicas };
  }
  if (list(templateOf(set) ?? {}, 'containers').length === 0) return spec;
  const filled = specOf(defaulted(version, 'StatefulSet', written, { gates }));
  const selector = filled.selector ?? { matchLabels: labelsOf(object(spec, 'template')) };
  return { ...filled, selector };
}

/** Compares the fields that both descriptions and pods have. A row of a table has none, and counts as up to date. */
const isMadeFrom = (pod: JsonObject, template: JsonObject): boolean =>
  specOf(pod).containers === undefined ||
  [...list(template, 'initContainers'), ...list(template, 'containers')].every((wanted) => {
    const own = [...list(specOf(pod), 'initContainers'), ...list(specOf(pod), 'containers')].find(
      ({ name }) => name === wanted.name,
    );
    const has = (field: string): boolean =>
      Object.entries(object(object(wanted, 'resources'), field)).every(
        ([resource, amount]) =>
          quantityOf(object(object(own ?? {}, 'resources'), field)[resource]).nanos === quantityOf(amount).nanos,
      );
    return own?.image === wanted.image && has('limits') && has('requests') && same(own?.args, wanted.args);
  });

function statusBy(pods: readonly JsonObject[], updateRevision: string): JsonObject {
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
