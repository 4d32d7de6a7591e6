import { foldersOf, mountOf } from './data-mounts';
import { type Finding, found, maxReplicas, POD, podOf, staysOnOneNode } from './pods';
import type { StaticRule } from './rule';
import { ifRunning } from './running-set';
import { BINDS_NEVER } from '../../cluster/placement';
import { refusalOf } from '../../environment/placement/refused-claim';
import { storageOf } from '../../environment/placement/storage';
import { engineOf } from '../../images';
import type { Volume } from '../../manifest/api/types';
import { claimSpec } from '../../manifest/claims';
import type { ManifestObject, Manifests, PersistentVolumeClaim } from '../../manifest/objects';
import type { Subject } from '../../subject';

const id = 'hygiene/shared-claim';

/** Access modes that several nodes can mount. */
const MANY_NODES = ['ReadWriteMany', 'ReadOnlyMany'];

/** Volumes that are the same for every pod that mounts them. A hostPath is shared only by the pods of one node. */
const SHARED = ['persistentVolumeClaim', 'nfs', 'cephfs', 'glusterfs', 'azureFile'] as const;

/**
 * All replicas share a claim that the pod template names, unlike one from a claim template. That is fine if all nodes
 * can mount the volume, and no server keeps its data on it.
 */
export const sharedClaim: StaticRule = {
  id,
  title: 'a PVC that all replicas share can be mounted by all of them',
  check: (subject, manifests) =>
    (podOf(subject).volumes ?? []).flatMap((volume, index) => {
      // A claim template replaces a volume of the same name (stateful_set_utils.go:updateStorage).
      if (subject.claims.some((claim) => claim.name === volume.name)) return [];
      const finding = problemOf(subject, manifests, volume);
      const kind = SHARED.find((each) => volume[each] !== undefined) ?? 'hostPath';
      const path = kind === 'persistentVolumeClaim' ? [kind, 'claimName'] : [kind];
      return finding === undefined ? [] : [found(id, subject, [...POD, 'volumes', index, ...path], finding)];
    }),
};

function problemOf(subject: Subject, manifests: Manifests, volume: Volume): Finding | undefined {
  const name = volume.persistentVolumeClaim?.claimName;
  const claim = manifests.claims.find((object) => object.namespace === subject.namespace && object.name === name);
  const unbound = claim && withoutVolume(subject, claim);
  if (unbound !== undefined || maxReplicas(subject, manifests) < 2) return unbound;
  const isOneNode = staysOnOneNode(subject);
  const isShared = SHARED.some((each) => volume[each] !== undefined) || (isOneNode && volume.hostPath !== undefined);
  const server = isShared ? serverOn(subject, manifests, volume.name) : undefined;
  if (server !== undefined) return sameDirectory(subject, server);
  if (typeof name !== 'string' || isOneNode) return undefined;
  return claim === undefined ? unknown(subject, name) : shared(subject, claim);
}

const OWN = ifRunning('move', 'move it to volumeClaimTemplates, which give each replica a volume of its own');
const ADVICE = `${OWN}; a volume that all are to share needs accessModes: [ReadWriteMany]`;

/** The server whose data folder is on this volume, at the same path in each pod. */
function serverOn(subject: Subject, manifests: Manifests, volume: string): string | undefined {
  const container = podOf(subject).containers.find((each) => {
    const mounts = (each.volumeMounts ?? []).filter((mount) => mount.subPathExpr === undefined);
    return foldersOf(subject, manifests, each).some(({ path }) => mountOf(mounts, path)?.name === volume);
  });
  return container && engineOf(container)?.name;
}

const sameDirectory = ({ name }: Subject, server: string): Finding => ({
  severity: 'error',
  message: `all replicas of StatefulSet ${name} are ${server} servers on one data directory`,
  reason: 'the second one does not start, or both write to the same files and destroy the data',
  advice: OWN,
});

/** A claim of the files that never gets a volume: the files have none that fits, and no provisioner makes one. */
function withoutVolume(subject: Subject, claim: ManifestObject<PersistentVolumeClaim>): Finding | undefined {
  const { cluster, nodes } = subject;
  const own = `${claim.namespace}/${claim.name}`;
  if (claimSpec(claim.raw).volumeName !== undefined) return undefined;
  if (storageOf(claim.object, nodes, cluster, (name) => name === own, []).binding !== BINDS_NEVER) return undefined;
  const refusal = refusalOf(subject, claim.raw);
  return {
    severity: 'error',
    message:
      `PersistentVolumeClaim ${claim.name}, which the pods of StatefulSet ${subject.name} mount,` +
      ' never gets a volume',
    reason:
      refusal?.why ??
      'no PersistentVolume in the files has its class, size and access modes, and no provisioner makes one',
    advice:
      refusal?.instead ??
      'write a PersistentVolume with the same storageClassName, at least its size, and its accessModes',
  };
}

function unknown({ name }: Subject, claim: string): Finding {
  return {
    severity: 'question',
    message:
      `PersistentVolumeClaim ${claim}, which all replicas of StatefulSet ${name} share,` +
      ' is not among the files given',
    reason: 'a volume that is not ReadWriteMany can only be mounted where the first of them runs',
    advice: `give the file that contains it too, or, ${ADVICE}`,
  };
}

function shared(subject: Subject, claim: ManifestObject<PersistentVolumeClaim>): Finding | undefined {
  const { accessModes = [] } = claim.object.spec;
  if (accessModes.some((mode) => MANY_NODES.includes(mode))) return undefined;
  const isForOnePod = accessModes.includes('ReadWriteOncePod');
  return {
    severity: 'error',
    message:
      `all replicas of StatefulSet ${subject.name} share PersistentVolumeClaim ${claim.name},` +
      ` which is ${isForOnePod ? 'ReadWriteOncePod' : 'ReadWriteOnce'}`,
    // scheduler, plugins/volumerestrictions; attachdetach/reconciler.go:reportMultiAttachError.
    reason: isForOnePod
      ? 'one pod can use it, and the others stay Pending'
      : 'one node can mount it, and the pods on other nodes wait in ContainerCreating (Multi-Attach error)',
    advice: ADVICE,
  };
}
