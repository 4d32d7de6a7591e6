import { foldersOf, isClaim, mountOf, mountsFor, volumeOf, whyLost } from './data-mounts';
import { found, type Path, POD, podOf, runsToCompletion, workloadTitle } from './pods';
import { workloadRule } from './rule';
import { ifRunning } from './running-set';
import { engineOf } from '../../images';
import type { FoundFolder } from '../../images/data-folders';
import type { Container } from '../../manifest/api/types';
import type { Pods } from '../../subject/pods';

const id = 'hygiene/data-path';

export const dataPath = workloadRule({
  id,
  title: 'the PVC is mounted where the image keeps its data',
  aboutData: true,
  check: (subject, manifests) =>
    podOf(subject).containers.flatMap((container, index) => {
      const claims = (container.volumeMounts ?? []).filter(({ name }) => isClaim(subject, name));
      if (claims.length === 0 || runsToCompletion(subject)) return [];
      const folders = foldersOf(subject, manifests, container);
      const lost = folders.flatMap((folder) => {
        const reason = whyLost(subject, container, folder);
        return reason === undefined ? [] : [{ ...folder, reason }];
      });
      const at = [...POD, 'containers', index, 'volumeMounts'];
      if (lost.length === 0) return readOnly(subject, container, folders, at);
      const [{ path, holds, reason, isAssumed }] = lost;
      const mounted = claims.map(({ mountPath }) => mountPath).join(', ');
      if (isAssumed) {
        return [
          found(id, subject, at, {
            severity: 'question',
            message:
              `a script or configuration decides where container ${container.name} of ${workloadTitle(subject)}` +
              ` keeps ${holds === undefined ? 'its' : 'some of its'} data,` +
              ` and the files do not show that it is the PVC at ${mounted}`,
            reason: `without it, ${container.image} writes to ${path}: ${reason}`,
            advice: 'look in a running pod for the files of the server before you change a mount',
          }),
        ];
      }
      return [
        found(id, subject, at, {
          severity: 'error',
          message:
            `${holds === undefined ? 'the data' : 'some of the data'} of ${workloadTitle(subject)} are lost` +
            ` with each pod: ${container.image} writes ${holds === undefined ? '' : `${holds} `}to ${path},` +
            ` and its PVC is mounted at ${mounted}`,
          reason,
          // If only some folders are lost, keep the other mounts: the claim may already hold data there.
          advice: ifRunning(
            'dump',
            lost.length === folders.length
              ? `write ${mountsFor(subject, container, folders, claims[0])}`
              : `add {name: ${claims[0].name}, mountPath: ${path}, subPath: ${path.split('/').at(-1)}} to volumeMounts`,
          ),
        }),
      ];
    }),
});

/** The claim is in the right place, and the server cannot write to it. */
function readOnly(subject: Pods, container: Container, folders: readonly FoundFolder[], at: Path) {
  const [mount] = folders
    .filter(({ isAssumed }) => !isAssumed)
    .flatMap(({ path }) => mountOf(container.volumeMounts ?? [], path) ?? [])
    .filter(
      (each) =>
        isClaim(subject, each.name) &&
        (each.readOnly === true || volumeOf(subject, each.name)?.persistentVolumeClaim?.readOnly === true),
    );
  if (mount === undefined) return [];
  return [
    found(id, subject, at, {
      severity: engineOf(container)?.keepsData ? 'error' : 'warning',
      message:
        `${container.image} in ${workloadTitle(subject)} cannot write its data: ` +
        `the PVC at ${mount.mountPath} is read-only`,
      reason: 'most servers end with "Read-only file system"',
      advice: `remove readOnly from the volume ${mount.name} and its mount`,
    }),
  ];
}
