import { wrongVolumeModes } from './volume-mode';
import { volumeClaims } from './data-mounts';
import { found, podOf, workloadTitle } from './pods';
import type { Finding } from './pods';
import { workloadRule } from './rule';
import { ifRunning } from './running-set';
import { removedPlugins, untiedHostPath } from './volume-sources';
import type { Diagnostic } from '../../manifest/diagnostic';
import type { Manifests } from '../../manifest/objects';
import type { StorageClass } from '../../environment';
import { classOf, waitForConsumerAdvice } from '../../environment/placement/refused-claim';
import { HOSTNAME, ZONE } from '../../environment/profile';
import { provisionerOf } from '../../environment/provisioners';
import { typed } from '../../manifest/api/typed';
import { claimSpec } from '../../manifest/claims';
import type { Pods } from '../../subject/pods';

const id = 'hygiene/volume-reach';

/** Mostly for known provisioners: a StorageClass does not say which nodes can mount its volumes. */
export const volumeReach = workloadRule({
  id,
  title: 'a volume can be mounted wherever its pod may run',
  check: (subject, manifests) => {
    const claims = volumeClaims(subject, manifests).filter(({ claim }) => !claimSpec(claim).volumeName);
    const classes = claims.map(({ claim }) => classOf(subject, claim));
    const ofClasses = classes.flatMap((storageClass, index) => {
      // Several templates with one class give one finding.
      const finding =
        storageClass === undefined || classes.indexOf(storageClass) < index
          ? undefined
          : problemOf(subject, storageClass);
      if (finding === undefined) return [];
      return [found(id, subject, claims[index].path, finding)];
    });
    return [...wrongVolumeModes(id, subject), ...ofSources(subject, manifests), ...ofClasses];
  },
});

function ofSources(subject: Pods, manifests: Manifests): Diagnostic[] {
  const findings = removedPlugins(subject, manifests).map(({ user, plugin, since, path }) =>
    found(id, subject, path, {
      severity: 'error',
      message: `no pod of ${workloadTitle(subject)} starts: ${user} needs the plugin ${plugin}, which Kubernetes lacks since ${since}`,
      reason: 'the API server accepts such a volume, and nothing provisions or mounts it',
      advice:
        plugin === 'gitRepo'
          ? 'clone the repository into an emptyDir, with an init container'
          : 'use the CSI driver of that storage',
    }),
  );
  const untied = untiedHostPath(subject, manifests);
  if (untied === undefined) return findings;
  return [
    ...findings,
    found(id, subject, untied.path, {
      severity: 'warning',
      message: `PersistentVolume ${untied.volume} of ${workloadTitle(subject)} is a hostPath directory of whichever node runs the pod`,
      reason: 'a pod that moves to another node finds an empty directory there, or the data of another member',
      advice: `give each such PersistentVolume a nodeAffinity with the ${HOSTNAME} of the node that has its data`,
    }),
  ];
}

function problemOf(subject: Pods, storageClass: StorageClass): Finding | undefined {
  const { name, provisioner, topologyKeys, volumeBindingMode } = storageClass;
  const { nodeName } = podOf(subject);
  // Existing claims, and volumes that are kept for a claim, need no scheduler.
  const { claims, volumes } = subject.cluster;
  const isBound =
    claims.length > 0 ||
    volumes.some(({ claim }) => claim !== undefined) ||
    typed(subject.manifest.raw, 'StatefulSet').status?.readyReplicas !== undefined;
  if (nodeName && volumeBindingMode === 'WaitForFirstConsumer' && !isBound) {
    return {
      severity: 'error',
      message:
        `new PVCs of ${workloadTitle(subject)} stay Pending: StorageClass ${name} waits for the scheduler,` +
        ' and nodeName passes over it',
      reason: 'with volumeBindingMode: WaitForFirstConsumer a volume is made only once the scheduler has chosen a node',
      advice: `write nodeSelector: {${HOSTNAME}: ${String(nodeName)}} instead of nodeName`,
    };
  }
  const known = provisionerOf(provisioner);
  if (known === undefined) return undefined;
  if (topologyKeys.includes(HOSTNAME)) {
    return {
      severity: 'warning',
      message:
        `the data of ${workloadTitle(subject)} stay on their nodes:` +
        ` ${provisioner} of class ${name} makes ${known.makesDisks ? 'disks' : 'directories'} there`,
      reason: 'a drained pod stays Pending until its node is back, and a node that is lost takes its data with it',
      advice: ifRunning(
        'move',
        'name a storageClassName whose volumes follow their pods,' +
          ' or keep copies elsewhere and accept it with that reason',
      ),
    };
  }
  // Where the nodes are known, placement/schedulable decides.
  if (
    volumeBindingMode === 'Immediate' &&
    topologyKeys.length > 0 &&
    subject.cluster.nodes === undefined &&
    choosesNodes(subject)
  ) {
    return {
      severity: 'warning',
      message:
        `StorageClass ${name} makes the volumes of ${workloadTitle(subject)} before its pods have nodes,` +
        ' perhaps where they cannot go',
      reason:
        'with volumeBindingMode: Immediate a volume may be in a zone that its pod may not use: the pod stays Pending',
      advice: waitForConsumerAdvice(name),
    };
  }
  return undefined;
}

/** Whether the pods are restricted to some nodes, or spread over zones. */
function choosesNodes(subject: Pods): boolean {
  const pod = podOf(subject);
  const required = 'requiredDuringSchedulingIgnoredDuringExecution';
  const apart = [
    ...(pod.affinity?.podAntiAffinity?.[required] ?? []),
    ...(pod.topologySpreadConstraints ?? []).filter((spread) => spread.whenUnsatisfiable !== 'ScheduleAnyway'),
  ];
  return (
    pod.nodeSelector !== undefined ||
    pod.affinity?.nodeAffinity?.[required] !== undefined ||
    apart.some((term) => term.topologyKey === ZONE)
  );
}
