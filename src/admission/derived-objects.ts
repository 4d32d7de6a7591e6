/**
 * The pods and claims that the StatefulSet controller creates for a set:
 * pkg/controller/statefulset/stateful_set_utils.go. Pass the set with the defaults of the API server.
 */
import type { JsonObject } from '../manifest/json';
import { list, object, pairs, text } from './values';

/** The pod of an ordinal, without its owner reference (newStatefulSetPod, initIdentity, updateStorage). */
export function podOf(set: JsonObject, ordinal: number, revision: string, labelsPodIndex: boolean): JsonObject {
  const [metadata, spec] = [object(set, 'metadata'), object(set, 'spec')];
  const [template, name] = [object(spec, 'template'), podName(set, ordinal)];
  const { annotations, finalizers } = object(template, 'metadata');
  return {
    metadata: {
      name,
      generateName: `${text(metadata, 'name')}-`,
      namespace: text(metadata, 'namespace'),
      labels: podLabelsOf(set, ordinal, revision, labelsPodIndex),
      annotations,
      finalizers,
    },
    spec: {
      ...object(template, 'spec'),
      hostname: name,
      subdomain: text(spec, 'serviceName'),
      volumes: volumesOf(set, ordinal),
    },
  };
}

/** The labels of the template and those that the controller adds. */
export function podLabelsOf(set: JsonObject, ordinal: number, revision: string, labelsPodIndex: boolean): JsonObject {
  return {
    ...object(object(object(object(set, 'spec'), 'template'), 'metadata'), 'labels'),
    'controller-revision-hash': revision,
    'statefulset.kubernetes.io/pod-name': podName(set, ordinal),
    ...(labelsPodIndex && { 'apps.kubernetes.io/pod-index': String(ordinal) }),
  };
}

/** The volumes of the pod. A claim replaces a volume of the same name. */
function volumesOf(set: JsonObject, ordinal: number): JsonObject[] {
  const claims = claimTemplates(set).map((name) => ({
    name,
    persistentVolumeClaim: { claimName: `${name}-${podName(set, ordinal)}` },
  }));
  const others = list(object(object(object(set, 'spec'), 'template'), 'spec'), 'volumes').filter(
    (volume) => !claims.some(({ name }) => name === volume.name),
  );
  return [...claims, ...others];
}

/**
 * The claims of an ordinal (getPersistentVolumeClaims). If two templates have the same name, the second one is used.
 */
export function claimsOfPod(set: JsonObject, ordinal: number): JsonObject[] {
  const [metadata, spec] = [object(set, 'metadata'), object(set, 'spec')];
  const templates = new Map(
    list(spec, 'volumeClaimTemplates').map((template) => [text(object(template, 'metadata'), 'name'), template]),
  );
  return [...templates].map(([name, template]) => ({
    metadata: {
      ...object(template, 'metadata'),
      name: `${name}-${podName(set, ordinal)}`,
      namespace: text(metadata, 'namespace'),
      labels: Object.fromEntries([
        ...pairs(object(template, 'metadata'), 'labels'),
        ...pairs(object(spec, 'selector'), 'matchLabels'),
      ]),
    },
    spec: object(template, 'spec'),
  }));
}

const claimTemplates = (set: JsonObject): string[] => [
  ...new Set(list(object(set, 'spec'), 'volumeClaimTemplates').map((claim) => text(object(claim, 'metadata'), 'name'))),
];

const podName = (set: JsonObject, ordinal: number): string => `${text(object(set, 'metadata'), 'name')}-${ordinal}`;
