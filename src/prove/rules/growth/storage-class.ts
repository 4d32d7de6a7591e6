/** A storage class whose volumes do not grow. */
import { FILLS, id, templateOf } from './shared';
import { readStorageClass } from '../../../environment';
import { classOf } from '../../../environment/placement/refused-claim';
import { provisionerOf } from '../../../environment/provisioners';
import type { Diagnostic, Sentence } from '../../../manifest/diagnostic';
import type { Manifests } from '../../../manifest/objects';
import type { Subject } from '../../../subject';
import type { GrowthLimits } from '../../../subject/growth';
import { found } from '../pods';

export function fixedClass(volume: GrowthLimits, subject: Subject, manifests: Manifests): Diagnostic | undefined {
  const template = templateOf(volume, subject);
  const ofCluster = template && classOf(subject, template);
  // In a plan, both versions have the cluster of the new version.
  const written = manifests.storageClasses.find(({ name }) => name === ofCluster?.name);
  const storageClass = written ? readStorageClass(written) : ofCluster;
  if (storageClass === undefined) return undefined;
  const error = (problem: Sentence, reason: Sentence, advice: Sentence): Diagnostic =>
    found(id, subject, ['spec', 'volumeClaimTemplates'], {
      severity: 'error',
      message:
        `the PVCs ${volume.name} of StatefulSet ${subject.name} are to grow to ${volume.maxStorage},` +
        ` and the storage class ${storageClass.name} ${problem}`,
      reason,
      advice,
    });
  if (provisionerOf(storageClass.provisioner)?.ignoresSize)
    return error(
      'gives each PVC a folder of a larger file system',
      'a larger PVC gets no more room there, and a full file system stops its servers',
      'leave maxStorage out, or use a storage class that gives each PVC a disk',
    );
  if (storageClass.expands !== false) return undefined;
  return error(
    'cannot expand a volume',
    FILLS,
    'if its driver can expand volumes, write allowVolumeExpansion: true in the StorageClass. Otherwise leave maxStorage out',
  );
}
