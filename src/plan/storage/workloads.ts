/** Workloads of every kind, with what their containers mount. */
import { dataOfClaim, dataOfSource } from './volumes';
import type { DataKey, Volumes } from './volumes';
import type { JsonObject, WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { isOwn } from '../../manifest/registered';
import { list, object, objectIf, pairs, text } from '../../manifest/values';

export const WORKLOADS = [
  'Deployment',
  'StatefulSet',
  'DaemonSet',
  'ReplicaSet',
  'ReplicationController',
  'Job',
  'CronJob',
  'Pod',
];

export const isWorkload = (written: WrittenObject): boolean => isOwn(written) && WORKLOADS.includes(written.kind);

/** The object that has the spec and the metadata of the pods. */
export function templateOf(kind: string, workload: JsonObject): JsonObject {
  if (kind === 'Pod') return workload;
  const spec = object(workload, 'spec');
  return object(kind === 'CronJob' ? object(object(spec, 'jobTemplate'), 'spec') : spec, 'template');
}

export const podSpecOf = (kind: string, workload: JsonObject): JsonObject => object(templateOf(kind, workload), 'spec');

/** The labels of the pods. */
export const labelsOf = perObject(({ kind, raw }: WrittenObject): { readonly [key: string]: string } =>
  Object.fromEntries(pairs(object(templateOf(kind, raw), 'metadata'), 'labels')),
);

export const containersOf = (pod: JsonObject): readonly JsonObject[] =>
  ['containers', 'initContainers'].flatMap((name) => list(pod, name));

export interface Mount {
  readonly container: string;
  readonly path: string;
  /** The folder of the volume that is mounted. Empty for the whole volume. */
  readonly folder: string;
  /** The name of the claim in the pod, if the volume has one. */
  readonly claim?: string;
  /** Absent if the volume is filled from other objects, or empty in each new pod. */
  readonly data?: DataKey;
  /** Filled from a ConfigMap, a Secret or the like. */
  readonly isGenerated: boolean;
  /** For a claim template of a StatefulSet: the names of its claims without the ordinal, such as `data-db-`. */
  readonly prefix?: string;
}

const GENERATED = ['configMap', 'secret', 'projected', 'downwardAPI', 'image', 'gitRepo'];

const withoutSlashes = (path: string): string => path.replace(/^\/+|\/+$/g, '');

const byName = perObject(
  (claims: readonly WrittenObject[]) => new Map(claims.map((claim) => [`${claim.namespace}/${claim.name}`, claim])),
);

export const claimNamed = (claims: readonly WrittenObject[], namespace: string, name = ''): WrittenObject | undefined =>
  byName(claims).get(`${namespace}/${name}`);

/** @param claims of the same side of the change */
export function mountsOf(
  { kind, namespace, name }: WrittenObject,
  workload: JsonObject,
  claims: readonly WrittenObject[],
  volumes: Volumes,
): Mount[] {
  const pod = podSpecOf(kind, workload);
  const sources = new Map(list(pod, 'volumes').map((volume) => [text(volume, 'name'), volume]));
  const templates = kind === 'StatefulSet' ? list(object(workload, 'spec'), 'volumeClaimTemplates') : [];
  for (const template of templates) {
    const volume = text(object(template, 'metadata'), 'name');
    sources.set(volume, { claimTemplate: volume });
  }
  return containersOf(pod).flatMap((container) =>
    list(container, 'volumeMounts').map((mount): Mount => {
      const source = sources.get(text(mount, 'name')) ?? {};
      const claim = text(object(source, 'persistentVolumeClaim'), 'claimName');
      const written = claimNamed(claims, namespace, claim);
      const template = text(source, 'claimTemplate');
      const data =
        claim === ''
          ? template === ''
            ? dataOfSource(source)
            : `template ${namespace}/${name}/${template}`
          : written === undefined
            ? `claim ${namespace}/${claim}`
            : dataOfClaim(written, volumes);
      return {
        container: text(container, 'name'),
        path: `/${withoutSlashes(text(mount, 'mountPath'))}`,
        folder: withoutSlashes(text(mount, 'subPath') || text(mount, 'subPathExpr')),
        ...(claim !== '' && { claim }),
        ...(data !== undefined && { data }),
        isGenerated: GENERATED.some((each) => objectIf(source, each) !== undefined),
        ...(template !== '' && { prefix: `${template}-${name}-` }),
      };
    }),
  );
}
