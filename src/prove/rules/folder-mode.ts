import { foldersOf, fsGroupOf, isClaim, mountOf, namedClaims } from './data-mounts';
import { podText } from './pod-text';
import { found, POD, podOf, preparingContainers, workloadTitle } from './pods';
import { workloadRule } from './rule';
import { type Server, serversOf } from './servers';
import { isSamePath } from '../../images/data-folders';
import type { Manifests } from '../../manifest/objects';
import type { Pods } from '../../subject/pods';

const id = 'hygiene/folder-mode';

/**
 * With an fsGroup, the kubelet makes all files of a volume writable for the group before each start of a pod
 * (pkg/volume/volume_linux.go: SetVolumeOwnership). The first pod starts, because it creates the folder afterwards.
 */
export const folderMode = workloadRule({
  id,
  title: 'fsGroup leaves the data directory with a mode that the server accepts',
  aboutStart: true,
  check: (subject: Pods, manifests: Manifests) =>
    serversOf(subject, manifests).flatMap((server) => {
      const { container, engine, facts, start } = server;
      const refusal = facts?.privateFolder;
      if (refusal === undefined || fsGroupOf(subject) === undefined) return [];
      if (!skipsEntryPoint(server, refusal.startedBy)) return [];
      const [folder] = foldersOf(subject, manifests, container);
      const mount = folder && mountOf(container.volumeMounts ?? [], folder.path);
      if (mount === undefined || !isClaim(subject, mount.name) || isShared(subject, manifests)) return [];
      // The server's own mode for the root of the volume is a mismatch at each start.
      const isRoot = mount.subPath === undefined && isSamePath(mount.mountPath, folder.path);
      const policy = podOf(subject).securityContext?.fsGroupChangePolicy;
      if ((policy === 'OnRootMismatch' && !isRoot) || mayChangeMode(subject, manifests, mount.name)) return [];
      return [
        found(id, subject, [...POD, 'securityContext', 'fsGroup'], {
          severity: start === 'script' ? 'warning' : 'error',
          message:
            `${engine.name} in ${workloadTitle(subject)} does not start a second time:` +
            ` fsGroup makes ${folder.path} writable for the group, and the server refuses that mode`,
          reason:
            'the command skips the entry point of the image, which resets the mode, and the server exits with:' +
            ` ${refusal.error}`,
          advice:
            start === 'script'
              ? `run chmod 0700 ${folder.path} in the script before the server starts`
              : 'write args instead of command, so that the entry point runs',
        }),
      ];
    }),
});

const skipsEntryPoint = ({ start, settings: { text } }: Server, startedBy: RegExp): boolean =>
  start === 'server' || (start === 'script' && startedBy.test(text) && !/entrypoint/.test(text));

/** By default the kubelet leaves volumes for several nodes alone (storage/v1 ReadWriteOnceWithFSType). */
const isShared = (subject: Pods, manifests: Manifests): boolean =>
  subject.claims.some(({ accessModes }) => accessModes.includes('RWX')) ||
  namedClaims(subject, manifests).some(({ object }) => object.spec.accessModes?.includes('ReadWriteMany'));

/** Init containers run after the kubelet has changed the mode. The script of one may be in its image. */
const mayChangeMode = (subject: Pods, manifests: Manifests, volume: string): boolean =>
  /chmod\b/.test(podText(subject, manifests).text) ||
  preparingContainers(subject).some(
    ({ volumeMounts = [], command = [] }) =>
      volumeMounts.some(({ name }) => name === volume) && !command.some((word) => /^-\w*c$/.test(word)),
  );
