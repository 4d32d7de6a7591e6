import type { StaticRule } from './rule';
import { defaultClass } from '../../environment';
import { claimSpec, classNameOf } from '../../manifest/claims';
import { nearby } from '../../manifest/nearby';
import type { Manifests, WrittenObject } from '../../manifest/objects';
import type { Subject } from '../../subject';
import { claimOfDumps } from '../../subject/dumps';
import { helperPods, podTemplates } from '../../subject/pod-groups';

const id = 'hygiene/pending-claim';

/** A warning, because only the first installation waits: the claim may be bound by now. */
export const pendingClaim: StaticRule = {
  id,
  title: 'the PVC for the backups of a StatefulDatabase is bound before the first backup',
  check: (subject, manifests) => {
    const backup = helperPods(subject, manifests).find(({ role }) => role === 'backup');
    const claimName = backup && claimOfDumps(backup.spec);
    const claim = nearby(manifests, subject.namespace).claims.find(({ name }) => name === claimName);
    if (claim === undefined || !waitsForPod(claim, subject) || isMountedAtOnce(claim, manifests)) return [];
    return [
      {
        rule: id,
        severity: 'warning',
        message: `only CronJobs mount the PVC ${claim.name}, so it can stay Pending until the first backup`,
        reason: 'with WaitForFirstConsumer, only a pod binds a PVC, and Argo CD, Flux and helm --wait wait for that',
        advice: 'keep the Job that the StatefulDatabase writes to bind it, or use Backups.toBucket, which needs no PVC',
        where: claim.at(),
      },
    ];
  },
};

/** The usual classes for disks wait, and those for file shares do not. */
function waitsForPod({ raw }: WrittenObject, { cluster }: Subject): boolean {
  const { accessModes = [], volumeName } = claimSpec(raw);
  const className = classNameOf(raw);
  if (volumeName !== undefined || className === '') return false;
  const known =
    className === undefined ? defaultClass(cluster) : cluster.storageClasses.find(({ name }) => name === className);
  return known ? known.volumeBindingMode === 'WaitForFirstConsumer' : !accessModes.includes('ReadWriteMany');
}

function isMountedAtOnce({ name, namespace }: WrittenObject, manifests: Manifests): boolean {
  return podTemplates(nearby(manifests, namespace))
    .filter(({ written }) => written.kind !== 'CronJob')
    .some(({ rawSpec }) => rawSpec.volumes?.some((volume) => volume.persistentVolumeClaim?.claimName === name));
}
