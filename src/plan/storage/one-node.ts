/** Pods that wait for a volume which another pod uses on another node. */
import { namesAsked } from '../../environment/placement/topology';
import { type StorageObjects, volumeOf } from './volumes';
import { claimNamed, mountsOf } from './mounts';
import { type Cluster, isDefaultClass } from '../../environment';
import { classOf } from '../../environment/placement/refused-claim';
import { HOSTNAME } from '../../environment/profile';
import { provisionerOf } from '../../environment/provisioners';
import { typed } from '../../manifest/api/typed';
import type { PodSpec } from '../../manifest/api/types';
import { claimSpec, classNameOf, volumeSpec } from '../../manifest/claims';
import type { JsonObject } from '../../manifest/json';
import type { WrittenObject } from '../../manifest/objects';
import { podSpec, startsFirst } from '../../manifest/workloads';

/** A claim that at most one node or one pod can use, and the situation in which more of them need it. */
export interface Contention {
  readonly claim: string;
  readonly mode: 'ReadWriteOnce' | 'ReadWriteOncePod';
  /** The old pod stops only once the new one is ready, or there are several replicas. */
  readonly between: 'old and new' | 'replicas';
  /** Whether volumes of this kind are known to be attached to one node at a time. */
  readonly isKnown: boolean;
}

/** Sources that any number of nodes can mount, whatever the access mode says. A folder keeps its pod on its node. */
const NOT_ATTACHED = ['nfs', 'hostPath', 'local', 'cephfs', 'glusterfs', 'azureFile'] as const;

/** Whether the volume of the claim is attached to one node at a time. Undefined if that is not known. */
function isAttached(claim: WrittenObject, storage: StorageObjects, cluster: Cluster): boolean | undefined {
  const volume = volumeOf(claim, storage);
  const source = volume && volumeSpec(volume.raw);
  if (source !== undefined && NOT_ATTACHED.some((name) => source[name])) return false;
  const driver = source && (source.csi?.driver ?? '');
  const className = classNameOf(claim.raw);
  const storageClass = storage.storageClasses.find(({ name, raw }) =>
    className === undefined ? isDefaultClass(raw) : name === className,
  );
  const provisioner =
    classOf({ cluster }, claim.raw)?.provisioner ?? typed(storageClass?.raw, 'StorageClass').provisioner;
  const known = provisionerOf(driver ?? provisioner);
  if (known !== undefined) return known.attachRequired && !known.topologyKeys.includes(HOSTNAME);
  return NOT_ATTACHED_CLASS.test(className ?? '') ? false : undefined;
}

/** The usual names of classes for folders and shares. Distributions and charts bring them, so no manifest has them. */
const NOT_ATTACHED_CLASS = /local-path|hostpath|(?:^|-)nfs(?:-|$)/;

/** Whether the pods run on one node anyway, or on the node of other pods. */
export function isOnOneNode(pod: PodSpec): boolean {
  const together = pod.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  if (together.some(({ topologyKey }) => topologyKey === HOSTNAME)) return true;
  return Boolean(pod.nodeName) || namesAsked(pod, [HOSTNAME]).length === 1;
}

export type Exclusive = Omit<Contention, 'between'>;

/** Undefined if pods on several nodes can use the claim, or if its volume draws them all to one node. */
export function exclusiveAccess(
  claim: WrittenObject,
  storage: StorageObjects,
  cluster: Cluster,
): Exclusive | undefined {
  const modes = claimSpec(claim.raw).accessModes ?? [];
  if (modes.includes('ReadWriteOncePod')) return { claim: claim.name, mode: 'ReadWriteOncePod', isKnown: true };
  if (cluster.nodes?.length === 1 || modes.length === 0 || modes.some((mode) => mode !== 'ReadWriteOnce'))
    return undefined;
  const attached = isAttached(claim, storage, cluster);
  return attached === false ? undefined : { claim: claim.name, mode: 'ReadWriteOnce', isKnown: attached === true };
}

/** @param workload a Deployment with the API server's defaults */
export function contentionOf(
  manifest: WrittenObject,
  workload: JsonObject,
  storage: StorageObjects,
  cluster: Cluster,
): Contention | undefined {
  if (manifest.kind !== 'Deployment') return undefined;
  const { replicas = 0, strategy } = typed(workload.spec, 'DeploymentSpec');
  if (replicas === 0) return undefined;
  const overlaps = strategy?.type === 'RollingUpdate' && startsFirst(strategy, replicas);
  if (replicas === 1 && !overlaps) return undefined;
  const isPinned = isOnOneNode(podSpec(workload));
  for (const { claim: name } of mountsOf(manifest, storage, podSpec(workload))) {
    const claim = claimNamed(storage.claims, manifest.namespace, name);
    const access = claim && exclusiveAccess(claim, storage, cluster);
    if (access === undefined || (isPinned && access.mode === 'ReadWriteOnce')) continue;
    return { ...access, between: replicas > 1 ? 'replicas' : 'old and new' };
  }
  return undefined;
}
