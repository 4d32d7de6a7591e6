import type { Pods } from '../../subject/pods';
import { type Mount, configIn, mountOf } from './data-mounts';
import { podText } from './pod-text';
import { type Finding, found, workloadTitle } from './pods';
import { workloadRule } from './rule';
import { type Server, serversOf, writtenFolders } from './servers';
import { isIn } from '../../images/data-folders';

const id = 'hygiene/rewritten-files';

/** The kubelet mounts ConfigMaps and Secrets read-only, whatever the mount says (kubernetes#58720). */
export const rewrittenFiles = workloadRule({
  id,
  title: 'no file that the server rewrites is mounted from a ConfigMap or Secret',
  aboutStart: true,
  check: (subject, manifests) =>
    serversOf(subject, manifests).flatMap((server) => {
      // A configuration that is not given may make the entry point leave its folder alone.
      const written = server.start === 'entry point' ? folders(subject, server) : [];
      const [finding] = [...namedFiles(subject, server), ...written.filter(() => podText(subject, manifests).isWhole)];
      return finding === undefined ? [] : [found(id, subject, [...server.path, 'volumeMounts'], finding)];
    }),
});

const adviceFor = (folder: string, { name }: Mount): string =>
  `mount an emptyDir at ${folder}, and copy the files of volume ${name} into it in an init container`;

/** Files that the command line names. */
const namedFiles = (subject: Pods, { container, engine, start, settings }: Server): Finding[] =>
  (engine.rewrites ?? []).flatMap(({ path: pattern, why }) => {
    const path = pattern.exec(settings.command)?.[0];
    const mount = path === undefined ? undefined : mountOf(container.volumeMounts ?? [], path);
    if (path === undefined || mount === undefined || configIn(subject, mount.name) === undefined) return [];
    return [
      {
        severity: start === 'script' ? 'warning' : 'error',
        message:
          `${engine.name} in ${workloadTitle(subject)} rewrites ${path}, and volume ${mount.name} is read-only,` +
          ' as all ConfigMaps and Secrets are',
        reason: why,
        advice: adviceFor(path.slice(0, path.lastIndexOf('/')), mount),
      },
    ];
  });

/** Folders in which the entry point changes files. */
const folders = (subject: Pods, server: Server): Finding[] =>
  writtenFolders(server).flatMap(({ path, what, hasFiles, changesAll }) => {
    const mounts = server.container.volumeMounts ?? [];
    const below = changesAll ? mounts.filter(({ mountPath }) => isIn(mountPath, path)) : [];
    const mount = [mountOf(mounts, path), ...below].find((each) => each && configIn(subject, each.name));
    if (mount === undefined) return [];
    return [
      {
        severity: 'warning',
        message:
          `${server.container.image} in ${workloadTitle(subject)} writes ${what} to ${path},` +
          ` and volume ${mount.name} is read-only, as all ConfigMaps and Secrets are`,
        reason: 'it exits with "Read-only file system"',
        advice: `${adviceFor(path, mount)}${hasFiles ? ', after the files of the image' : ''}`,
      },
    ];
  });
