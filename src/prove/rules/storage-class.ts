import { classNameOf } from '../../manifest/claims';
import { volumeClaims } from './data-mounts';
import { found, workloadTitle } from './pods';
import { workloadRule } from './rule';
import { ifRunning } from './running-set';

const id = 'hygiene/storage-class';

/**
 * Classes belong to the cluster. Files without any class raise no question, and each proof names the assumed class.
 * Files with other classes may have misspelt this one. Where a profile describes the storage of the cluster,
 * storage/binds decides.
 */
export const storageClass = workloadRule({
  id,
  title: 'the storage classes of the PVCs are among the files',
  check: (subject, manifests) => {
    const { storageClasses, volumes, assumesStorage } = subject.cluster;
    const given = storageClasses.map(({ name }) => name);
    if (given.length === 0 || !assumesStorage) return [];
    // Existing volumes need no object of their class.
    const known = ['', ...given, ...volumes.map(({ storageClassName }) => storageClassName)];
    return volumeClaims(subject, manifests).flatMap(({ volume: name, claim, path }) => {
      const asked = classNameOf(claim) ?? '';
      if (known.includes(asked)) return [];
      return [
        found(id, subject, [...path, 'storageClassName'], {
          severity: 'question',
          message:
            `StorageClass ${asked}, which the PVCs ${name} of ${workloadTitle(subject)} name,` +
            ` is not among the files given, and ${given.join(', ')} ${given.length === 1 ? 'is' : 'are'}`,
          reason: 'the PVCs of a class that does not exist stay Pending, and the pods with them',
          advice: `give the file that contains it too, or, ${ifRunning('move', `write storageClassName: ${given[0]}`)}`,
        }),
      ];
    });
  },
});
