/** Volumes that no kubelet mounts, and volumes that do not follow their pods although Kubernetes thinks so. */
import { volumeClaims } from './data-mounts';
import { type Path, POD, podOf, staysOnOneNode } from './pods';
import type { Volume } from '../../environment';
import { classOf } from '../../environment/placement/refused-claim';
import { fits, volumesMeantFor } from '../../environment/placement/storage';
import { namesOneNode, removedSince } from '../../environment/volume-sources';
import { claimSpec } from '../../manifest/claims';
import type { JsonObject } from '../../manifest/json';
import { objectName } from '../../manifest/metadata';
import type { Manifests } from '../../manifest/objects';
import type { Pods } from '../../subject/pods';

/** The PersistentVolumes that a PVC, or the PVCs of a template, can bind. */
export function volumesFor(claim: JsonObject, { name, namespace, cluster }: Pods): Volume[] {
  const spec = claimSpec(claim);
  if (spec.volumeName) return cluster.volumes.filter((volume) => volume.name === spec.volumeName);
  const own = `${namespace}/${objectName(claim)}`;
  const isOwn = (reserved: string): boolean => reserved === own || reserved.replace(/-\d+$/, '') === `${own}-${name}`;
  return volumesMeantFor(claim, cluster, isOwn).filter((volume) => fits(volume, spec, isOwn));
}

export interface RemovedPlugin {
  /** Such as `StorageClass fast`. */
  readonly user: string;
  readonly plugin: string;
  readonly since: string;
  readonly path: Path;
}

export function removedPlugins(workload: Pods, manifests: Manifests): RemovedPlugin[] {
  const ifRemoved = (user: string, plugin: string | undefined, path: Path): RemovedPlugin[] => {
    const since = plugin && removedSince(plugin, workload.kubernetes);
    return since ? [{ user, plugin, since, path }] : [];
  };
  const inPod = (podOf(workload).volumes ?? []).flatMap((volume, index) =>
    Object.keys(volume).flatMap((field) => ifRemoved(`the volume ${volume.name}`, field, [...POD, 'volumes', index])),
  );
  const behindClaims = volumeClaims(workload, manifests).flatMap(({ claim, path }) => {
    const volumes = volumesFor(claim, workload);
    const storageClass = volumes.length === 0 && !claimSpec(claim).volumeName ? classOf(workload, claim) : undefined;
    return [
      ...volumes.flatMap(({ name, source }) => ifRemoved(`PersistentVolume ${name}`, source?.plugin, path)),
      ...ifRemoved(`StorageClass ${storageClass?.name}`, storageClass?.provisioner, path),
    ].slice(0, 1);
  });
  return [...inPod, ...behindClaims];
}

/** A hostPath PersistentVolume that is tied to no single node: each node has a directory of its own at that path. */
export function untiedHostPath(
  workload: Pods,
  manifests: Manifests,
): { readonly volume: string; readonly path: Path } | undefined {
  if (!workload.cluster.volumes.some(({ source }) => source?.plugin === 'hostPath')) return undefined;
  const [untied] = volumeClaims(workload, manifests).flatMap(({ claim, path }) =>
    volumesFor(claim, workload)
      .filter(({ source, nodeSelectorTerms }) => source?.plugin === 'hostPath' && !namesOneNode(nodeSelectorTerms))
      .map(({ name }) => ({ volume: name, path })),
  );
  return untied && !staysOnOneNode(workload) ? untied : undefined;
}
