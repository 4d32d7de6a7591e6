/** The PVCs to which the pods of a workload write, and how much of each the container of restic backs up. */
import { withoutHelpers } from './helper-containers';
import { readSidecar, type Sidecar } from './volume-backups';
import { BACKED_UP_ANNOTATION, DISPOSABLE_ANNOTATION } from '../manifest/annotations';
import type { VolumeMount } from '../manifest/api/types';
import { requestedSize } from '../manifest/claims';
import { annotationOf } from '../manifest/metadata';
import { nearby, ofKind } from '../manifest/nearby';
import type { Manifests, WrittenObject } from '../manifest/objects';
import { perObject } from '../manifest/per-object';
import { FILES_FOLDER, isWithin, mountWith, plainPath } from '../manifest/volume-backups';
import { allContainers, claimTemplates, podSpec, setSpec } from '../manifest/workloads';

export interface WrittenClaim {
  /** The name of the volume in the pod. */
  readonly volume: string;
  /** For a volumeClaimTemplate, the name of its PVCs without the ordinal. */
  readonly name: string;
  readonly isTemplate: boolean;
  /** Undefined if the PVC is not among the files. */
  readonly size?: string;
  readonly coverage: 'whole' | 'part' | 'none';
  readonly declared?: Declaration;
  /** The PVC and its template, as far as they are among the files. */
  readonly objects: readonly Pick<WrittenObject, 'raw'>[];
}

export type Declaration = 'disposable' | 'backed up elsewhere';

/** A directory within a volume. */
export interface Region {
  readonly volume: string;
  readonly path: string;
}

const regionOf = ({ name, subPath = '' }: VolumeMount, below = ''): Region => ({
  volume: name,
  path: plainPath(`${subPath}/${below}`),
});

export const isInRegions = ({ volume, path }: Region, regions: readonly Region[]): boolean =>
  regions.some((each) => each.volume === volume && isWithin(path, each.path));

/** A snapshot stands for all files in its `dataPath`, except the files of other mounts. */
export function backedUpRegions({ container, dataPath, immutablePaths, runner }: Sidecar): Region[] {
  const mounts = container.volumeMounts ?? [];
  const ofSnapshot = dataPath !== undefined && runner ? mountWith(mounts, FILES_FOLDER + dataPath) : undefined;
  const ofFiles = immutablePaths.flatMap((each) => {
    const path = FILES_FOLDER + each;
    const holder = mountWith(mounts, path);
    const inner = mounts.filter(({ mountPath }) => isWithin(mountPath, path)).map((mount) => regionOf(mount));
    return holder ? [regionOf(holder, path.slice(holder.mountPath.length)), ...inner] : inner;
  });
  const below = (FILES_FOLDER + dataPath).slice(ofSnapshot?.mountPath.length);
  return [...(ofSnapshot ? [regionOf(ofSnapshot, below)] : []), ...ofFiles];
}

const namespaces = ofKind('v1 Namespace');

const claimsByName = perObject(({ claims }: Manifests) => new Map(claims.map((claim) => [claim.name, claim])));

/** @param volumes the names by which the annotation of a workload can mean the PVC */
export function declarationOf(
  objects: readonly (Pick<WrittenObject, 'raw'> | undefined)[],
  namespace: string,
  manifests: Manifests,
  volumes: readonly string[] = [],
): Declaration | undefined {
  const all = [...objects, namespaces(manifests).find(({ name }) => name === namespace)];
  const isDeclared = (key: string): boolean => {
    const values = all.flatMap((object) => annotationOf(object?.raw, key)?.split(',') ?? []).map((each) => each.trim());
    return !values.includes('false') && values.some((value) => value === 'true' || volumes.includes(value));
  };
  if (isDeclared(BACKED_UP_ANNOTATION)) return 'backed up elsewhere';
  return isDeclared(DISPOSABLE_ANNOTATION) ? 'disposable' : undefined;
}

export function writtenClaims(workload: WrittenObject, manifests: Manifests): WrittenClaim[] {
  const { raw, namespace } = workload;
  const pod = withoutHelpers(podSpec(raw));
  const sidecar = readSidecar(raw);
  const regions = sidecar ? backedUpRegions(sidecar) : [];
  const known = claimsByName(nearby(manifests, namespace));
  const templates = claimTemplates(raw).map((template) => {
    const volume = template.metadata?.name ?? '';
    const name = `${volume}-${workload.name}`;
    // A program writes the PVCs that have grown.
    const claim = known.get(`${name}-${setSpec(raw).ordinals?.start ?? 0}`) ?? { raw: template };
    return { volume, name, isTemplate: true, objects: [claim, { raw: template }] };
  });
  const named = (pod.volumes ?? []).flatMap(({ name: volume, persistentVolumeClaim: source }) => {
    if (source === undefined || source.readOnly || templates.some((each) => each.volume === volume)) return [];
    return { volume, name: source.claimName, isTemplate: false, objects: [known.get(source.claimName)] };
  });
  return [...templates, ...named].flatMap(({ objects, ...claim }): WrittenClaim[] => {
    const containers = allContainers(pod);
    const mounts = containers
      .flatMap(({ volumeMounts = [] }) => volumeMounts)
      .filter(({ name }) => name === claim.volume);
    if (mounts.length > 0 && mounts.every(({ readOnly }) => readOnly) && !claim.isTemplate) return [];
    // An init container that prepares the directories of a volume often mounts all of it.
    const running = pod.containers.flatMap(({ volumeMounts = [] }) => volumeMounts);
    const written = mounts.filter((mount) => !mount.readOnly && running.includes(mount));
    const isTouched = regions.some(({ volume }) => volume === claim.volume);
    const isWhole = written.every((mount) => isInRegions(regionOf(mount), regions));
    return [
      {
        ...claim,
        objects: objects.filter((each) => each !== undefined),
        size: objects[0] && requestedSize(objects[0].raw),
        coverage: isTouched ? (isWhole ? 'whole' : 'part') : 'none',
        declared: declarationOf([workload, ...objects], namespace, manifests, [claim.volume, claim.name]),
      },
    ];
  });
}

export const claimTitle = ({ name, isTemplate }: WrittenClaim): string =>
  isTemplate ? `the PVCs ${name}-*` : `the PVC ${name}`;
