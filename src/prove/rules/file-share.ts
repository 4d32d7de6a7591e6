import { foldersOf, isLasting, type Mount, mountOf, nonRootUserOf, volumeClaims, volumeOf } from './data-mounts';
import { found, workloadTitle } from './pods';
import { workloadRule } from './rule';
import { ifRunning } from './running-set';
import { type Server, serversOf } from './servers';
import { defaultClass } from '../../environment';
import { volumesMeantFor } from '../../environment/placement/storage';
import { provisionerOf } from '../../environment/provisioners';
import { userOf } from '../../images/data-folders';
import { typed } from '../../manifest/api/typed';
import type { PersistentVolumeSpec, StorageClass, Volume } from '../../manifest/api/types';
import { claimSpec, classNameOf, volumeSpec } from '../../manifest/claims';
import { objectName } from '../../manifest/metadata';
import { ofKind } from '../../manifest/nearby';
import type { Manifests } from '../../manifest/objects';
import { claimsFrom } from '../../manifest/template-claims';
import type { Pods } from '../../subject/pods';

const id = 'hygiene/file-share';

/** Usual names of classes and provisioners for network file systems. */
const SHARE_NAME = /(?:^|[-./])(?:nfs|efs|smb|cifs|azure-?files?|filestore)(?![a-z])/i;

const persistentVolumes = ofKind('v1 PersistentVolume');

/** A warning, because a share can be set up so that it works. */
export const fileShare = workloadRule({
  id,
  title: 'the data of a database are not on a network file system',
  aboutStart: true,
  check: (subject, manifests) =>
    serversOf(subject, manifests).flatMap((server) => {
      const { container } = server;
      const { name, onFileShares } = server.engine;
      if (onFileShares === undefined) return [];
      const user = nonRootUserOf(subject, container) ?? userOf(container);
      const [share] = dataMounts(subject, manifests, server).flatMap(
        (mount) => shareOf(subject, manifests, mount.name, user) ?? [],
      );
      if (share === undefined) return [];
      return [
        found(id, subject, [...server.path, 'volumeMounts'], {
          severity: 'warning',
          message:
            `${name} in ${workloadTitle(subject)} keeps its data on a network file system (${share}),` +
            ' and may not start there',
          reason: onFileShares.why,
          advice: ifRunning('move', 'name a storageClassName for block storage'),
        }),
      ];
    }),
});

/** If the data folder is not known, the only lasting volume is taken for it. */
function dataMounts(subject: Pods, manifests: Manifests, { container }: Server): Mount[] {
  const mounts = container.volumeMounts ?? [];
  const folders = foldersOf(subject, manifests, container);
  const lasting = mounts.filter(({ name }) => isLasting(subject, name));
  if (folders.length > 0) return folders.flatMap(({ path }) => mountOf(mounts, path) ?? []);
  return lasting.length === 1 && !/backup|dump|archive|snapshot/i.test(JSON.stringify(lasting)) ? lasting : [];
}

/** Names the share behind a volume of the pod, if it is one. */
function shareOf(subject: Pods, manifests: Manifests, volume: string, user: number | undefined): string | undefined {
  const podVolume = volumeOf(subject, volume) ?? { name: volume };
  const claim = volumeClaims(subject, manifests).find((each) => each.volume === volume)?.claim;
  if (claim === undefined) return isShare(podVolume) ? `volume ${volume}` : undefined;
  const className = classNameOf(claim) ?? defaultClass(subject.cluster)?.name ?? '';
  const bound = claimSpec(claim).volumeName ?? '';
  const isOwnClaim = subject.claims.some(({ name }) => name === volume)
    ? claimsFrom(subject.manifest, claim)
    : (name: string) => name === `${subject.namespace}/${objectName(claim)}`;
  const names = bound === '' ? volumesMeantFor(claim, subject.cluster, isOwnClaim).map(({ name }) => name) : [bound];
  const candidates = persistentVolumes(manifests).filter(({ name }) => names.includes(name));
  if (candidates.length > 0) {
    if (!candidates.every(({ raw }) => isShare(volumeSpec(raw)))) return undefined;
    return `PersistentVolume ${candidates[0].name}`;
  }
  const provisioner = subject.cluster.storageClasses.find(({ name }) => name === className)?.provisioner;
  const isOwned = manifests.storageClasses.some(
    ({ name, raw }) => name === className && givesFilesTo(typed(raw, 'StorageClass'), user),
  );
  if (isShareDriver(provisioner ?? className) && !isOwned) {
    return `class ${className}${provisioner === undefined ? '' : `, ${provisioner}`}`;
  }
  return undefined;
}

const isShareDriver = (name: string): boolean => provisionerOf(name)?.isShare ?? SHARE_NAME.test(name);

const isShare = (source: Volume | PersistentVolumeSpec): boolean =>
  source.nfs !== undefined || source.azureFile !== undefined || isShareDriver(source.csi?.driver ?? '');

/** Whether the author has made the server's user the owner of the files of a class. */
const givesFilesTo = (storageClass: StorageClass, user: number | undefined): boolean =>
  (storageClass.parameters?.uid ?? '') === String(user) || (storageClass.mountOptions ?? []).includes(`uid=${user}`);
