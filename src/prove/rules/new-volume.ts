import { foldersOf, fsGroupOf, type Mount, nonRootUserOf, settingsIn, volumeClaims } from './data-mounts';
import { type Finding, found, POD, podOf, preparingContainers, workloadTitle } from './pods';
import { workloadRule } from './rule';
import { ifRunning } from './running-set';
import { defaultClass } from '../../environment';
import { provisionerOf } from '../../environment/provisioners';
import { engineOf } from '../../images';
import { startOf } from '../../images/container';
import { type FoundFolder, imageFactsOf, isIn, isSamePath } from '../../images/data-folders';
import { holds } from '../../images/fact';
import { typed } from '../../manifest/api/typed';
import type { Container } from '../../manifest/api/types';
import { claimSpec, classNameOf, isBlank } from '../../manifest/claims';
import type { JsonObject } from '../../manifest/json';
import type { Manifests } from '../../manifest/objects';
import type { Pods } from '../../subject/pods';

const id = 'hygiene/new-volume';

/**
 * A provisioned disk has a new file system, which belongs to root. With ext4, the default of
 * kubernetes-csi/external-provisioner, it contains the folder `lost+found` (mkfs.ext4). With fsGroup, the kubelet gives
 * the files to that group (pkg/volume/volume_linux.go: SetVolumeOwnership).
 */
export const newVolume = workloadRule({
  id,
  title: 'the process can start with a newly formatted volume',
  aboutStart: true,
  check: (subject, manifests) => {
    // A running set has started on its volumes. Our advice would move its data folder, and so lose its data.
    if (typed(subject.manifest.raw, 'StatefulSet').status?.readyReplicas !== undefined) return [];
    return podOf(subject).containers.flatMap((container, index) =>
      disksOf(subject, container, manifests)
        .flatMap(({ mount, disk }) => {
          const [data] = foldersOf(subject, manifests, container);
          // hygiene/data-path reports a claim that is not mounted at the data.
          if (data !== undefined && !isIn(data.path, mount.mountPath)) return [];
          const finding =
            refusedVolume(subject, manifests, container, data, mount, disk) ??
            unwritable(subject, container, mount, disk);
          if (finding === undefined) return [];
          return [found(id, subject, [...POD, 'containers', index, 'volumeMounts'], finding)];
        })
        .slice(0, 1),
    );
  },
});

/** The disk that is provisioned for a claim. */
interface Disk {
  /** Such as `a new volume of class gp3`. */
  readonly name: string;
  readonly fileSystem: string;
  /** Whether the provisioner is known. Otherwise it is assumed to be a cloud's, which makes ext4 disks. */
  readonly isCertain: boolean;
}

/** Names of storage classes that usually provide folders or file shares, not disks. */
const FOLDER_CLASSES = /local-?path|hostpath|nfs|efs|file|cephfs|smb/i;

/** The new disks that a container mounts, without those that an init container mounts too: it may prepare them. */
function disksOf(
  subject: Pods,
  container: Container,
  manifests: Manifests,
): { readonly mount: Mount; readonly disk: Disk }[] {
  const prepared = preparingContainers(subject).flatMap(({ volumeMounts = [] }) => volumeMounts);
  return (container.volumeMounts ?? [])
    .filter(({ name, readOnly }) => !readOnly && !prepared.some((mount) => mount.name === name))
    .flatMap((mount) => {
      const claim = volumeClaims(subject, manifests).find(({ volume }) => volume === mount.name)?.claim;
      const disk = claim && diskOf(subject, claim);
      return disk === undefined ? [] : [{ mount, disk }];
    });
}

function diskOf({ cluster }: Pods, claim: JsonObject): Disk | undefined {
  if (!isBlank(claim) || classNameOf(claim) === '' || claimSpec(claim).accessModes?.includes('ReadWriteMany'))
    return undefined;
  const asked = classNameOf(claim) ?? '';
  const known = asked === '' ? defaultClass(cluster) : cluster.storageClasses.find(({ name }) => name === asked);
  const provisioner = provisionerOf(known?.provisioner);
  const className = known?.name ?? asked;
  if (provisioner === undefined ? FOLDER_CLASSES.test(className) : !provisioner.makesDisks) return undefined;
  return {
    name: className === '' ? 'a new volume' : `a new volume of class ${className}`,
    fileSystem: known?.fileSystem ?? 'ext4',
    isCertain: provisioner !== undefined,
  };
}

/** The server refuses a folder that is not empty, and `lost+found` is in it. */
function refusedVolume(
  subject: Pods,
  manifests: Manifests,
  container: Container,
  data: FoundFolder | undefined,
  mount: Mount,
  disk: Disk,
): Finding | undefined {
  const wantsEmpty = imageFactsOf(container)?.wantsEmpty;
  if (wantsEmpty === undefined || data === undefined || disk.fileSystem !== 'ext4' || mount.subPath !== undefined) {
    return undefined;
  }
  if (data.isAssumed || !isSamePath(data.path, mount.mountPath)) return undefined;
  if (!holds(wantsEmpty, settingsIn(subject, manifests, container).everything)) return undefined;
  // A script that names the folder may remove lost+found first.
  const isCertain = disk.isCertain && startOf(container, engineOf(container)) !== 'script';
  return {
    severity: isCertain ? 'error' : 'warning',
    message:
      `the pods of ${workloadTitle(subject)} ${isCertain ? 'never start' : 'may never start'}:` +
      ` ${container.image} keeps its data in ${data.path}, which is the root of ${disk.name}`,
    reason:
      `a new ext4 volume${disk.isCertain ? '' : ', the usual kind of cloud disk,'} has a directory lost+found,` +
      ` and ${wantsEmpty.why}`,
    advice: ifRunning(
      'onlyNew',
      wantsEmpty.variable === undefined
        ? `write {name: ${mount.name}, mountPath: ${mount.mountPath}, subPath: data} among volumeMounts`
        : `write env: [{name: ${wantsEmpty.variable}, value: ${data.path}/${wantsEmpty.variable.toLowerCase()}}],` +
            ' a directory below the mount',
    ),
  };
}

/** The volume belongs to root, and the process runs as another user. */
function unwritable(subject: Pods, container: Container, mount: Mount, disk: Disk): Finding | undefined {
  const user = nonRootUserOf(subject, container);
  // OpenShift gives each pod an fsGroup.
  if (user === undefined || fsGroupOf(subject) !== undefined || subject.cluster.isOpenShift) return undefined;
  return {
    severity: disk.isCertain ? 'error' : 'warning',
    message:
      `container ${container.name} of ${workloadTitle(subject)} ` +
      `${disk.isCertain ? 'cannot' : 'may be unable to'} write to its volume at ${mount.mountPath}:` +
      ` it runs as user ${user}`,
    reason:
      `${disk.name}${disk.isCertain ? '' : ', if it is a disk,'} belongs to root unless there is an fsGroup:` +
      ' permission denied',
    advice: `write securityContext: {fsGroup: ${user}} in the pod template`,
  };
}
