import { found } from './pods';
import type { StaticRule } from './rule';
import { ifRunning } from './running-set';

const id = 'hygiene/storage-class';

/**
 * Classes belong to the cluster. Files without any class raise no question, and each proof names the assumed class.
 * Files with other classes may have misspelt this one. Where a profile describes the storage of the cluster,
 * storage/binds decides.
 */
export const storageClass: StaticRule = {
  id,
  title: 'the storage classes of the claims are among the files',
  check: (subject) => {
    const { storageClasses, volumes, assumesStorage } = subject.cluster;
    const given = storageClasses.map(({ name }) => name);
    if (given.length === 0 || !assumesStorage) return [];
    // Existing volumes need no object of their class.
    const known = ['', ...given, ...volumes.map(({ storageClassName }) => storageClassName)];
    return subject.claims.flatMap(({ name, storageClass: asked }, index) => {
      if (known.includes(asked)) return [];
      return [
        found(id, subject, ['spec', 'volumeClaimTemplates', index, 'spec', 'storageClassName'], {
          severity: 'question',
          message:
            `StorageClass ${asked}, which the claims ${name} of StatefulSet ${subject.name} name,` +
            ` is not among the files given, and ${given.join(', ')} ${given.length === 1 ? 'is' : 'are'}`,
          reason: 'the claims of a class that does not exist stay Pending, and the pods with them',
          advice: `give the file that contains it too, or, ${ifRunning('move', `write storageClassName: ${given[0]}`)}`,
        }),
      ];
    });
  },
};
