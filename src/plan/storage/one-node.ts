/** Pods that wait for a volume which another pod uses on another node. */
import { type StorageObjects, volumeOf } from './volumes';
import { claimNamed, mountsOf } from './mounts';
import type { Cluster } from '../../environment';
import { classOf } from '../../environment/placement/refused-claim';
import { HOSTNAME } from '../../environment/profile';
import { provisionerOf } from '../../environment/provisioners';
import { typed } from '../../manifest/api/typed';
import type { DeploymentStrategy, NumberOrString, PodSpec } from '../../manifest/api/types';
import { claimSpec, volumeSpec } from '../../manifest/claims';
import type { JsonObject } from '../../manifest/json';
import type { WrittenObject } from '../../manifest/objects';
import { podSpec } from '../../manifest/workloads';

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
  const known = provisionerOf(driver ?? classOf({ cluster }, claim.raw)?.provisioner);
  return known && known.attachRequired && !known.topologyKeys.includes(HOSTNAME);
}

/** Whether all pods of the template run on one node anyway. */
const isOnOneNode = ({ nodeName, nodeSelector }: PodSpec): boolean =>
  Boolean(nodeName) || nodeSelector?.[HOSTNAME] !== undefined;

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
  const isPinned = cluster.nodes?.length === 1 || isOnOneNode(podSpec(workload));
  for (const { claim: name } of mountsOf(manifest, storage, podSpec(workload))) {
    const claim = claimNamed(storage.claims, manifest.namespace, name);
    if (claim === undefined) continue;
    const modes = claimSpec(claim.raw).accessModes ?? [];
    const between = replicas > 1 ? 'replicas' : 'old and new';
    if (modes.includes('ReadWriteOncePod')) {
      return { claim: claim.name, mode: 'ReadWriteOncePod', between, isKnown: true };
    }
    if (isPinned || modes.length === 0 || modes.some((mode) => mode !== 'ReadWriteOnce')) continue;
    const attached = isAttached(claim, storage, cluster);
    if (attached !== false) return { claim: claim.name, mode: 'ReadWriteOnce', between, isKnown: attached === true };
  }
  return undefined;
}

/**
 * Whether a rolling update keeps an old pod until a new one is ready
 * (deployment/util/deployment_util.go:ResolveFenceposts).
 */
function startsFirst({ rollingUpdate = {} }: DeploymentStrategy, replicas: number): boolean {
  const inPods = (amount: NumberOrString = 0) =>
    typeof amount === 'number' ? amount : (Number.parseInt(amount, 10) * replicas) / 100;
  const unavailable = Math.floor(inPods(rollingUpdate.maxUnavailable));
  const surge = Math.ceil(inPods(rollingUpdate.maxSurge));
  return (unavailable === 0 && surge === 0 ? 1 : unavailable) < replicas;
}
