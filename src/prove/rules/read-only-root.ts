import type { Pods } from '../../subject/pods';
import { foldersOf, isClaim, mountOf } from './data-mounts';
import { podText } from './pod-text';
import { found, workloadTitle } from './pods';
import { workloadRule } from './rule';
import { type Server, serversOf, writtenFolders } from './servers';
import { inProse } from '../../base/format';
import type { WrittenFolder } from '../../images/image';
import type { Manifests } from '../../manifest/objects';

const id = 'hygiene/read-only-root';

type Folder = Omit<WrittenFolder, 'source'>;

export const readOnlyRoot = workloadRule({
  id,
  title: 'with a read-only root, the directories that the server writes to are volumes',
  aboutStart: true,
  failsIfNew: true,
  check: (subject, manifests) =>
    serversOf(subject, manifests).flatMap((server) => {
      const { container, path, start } = server;
      if (container.securityContext?.readOnlyRootFilesystem !== true) return [];
      // A script or a configuration that is not given may choose other folders.
      if (start === 'script' || !podText(subject, manifests).isWhole) return [];
      const missing = [...writtenFolders(server), ...dataWithoutClaim(subject, manifests, server)].filter(
        (folder) => mountOf(container.volumeMounts ?? [], folder.path) === undefined,
      );
      if (missing.length === 0) return [];
      const toFill = missing.filter(({ hasFiles }) => hasFiles).map((folder) => folder.path);
      return [
        found(id, subject, [...path, 'securityContext', 'readOnlyRootFilesystem'], {
          severity: 'warning',
          message:
            `${container.image} in ${workloadTitle(subject)} has a read-only root,` +
            ` and cannot write ${inProse(missing.map((folder) => `${folder.what} to ${folder.path}`))}`,
          reason: 'it exits with "Read-only file system"',
          advice:
            `mount an emptyDir at ${inProse(missing.map((folder) => folder.path))}` +
            `${toFill.length === 0 ? '' : `, and copy the image's ${inProse(toFill)} into it in an init container`}`,
        }),
      ];
    }),
});

/** With a claim in the wrong place, hygiene/data-path reports the data. */
const dataWithoutClaim = (subject: Pods, manifests: Manifests, { container, engine }: Server): Folder[] => {
  if (engine.keepsData !== true || (container.volumeMounts ?? []).some(({ name }) => isClaim(subject, name))) {
    return [];
  }
  return foldersOf(subject, manifests, container)
    .filter(({ isAssumed }) => !isAssumed)
    .map(({ path }) => ({ path, what: 'its data' }));
};
