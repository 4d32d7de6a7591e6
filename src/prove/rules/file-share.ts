import { type Mount, foldersOf, isLasting, mountOf, nonRootUserOf, volumeOf } from './data-mounts';
import { field, found } from './pods';
import type { StaticRule } from './rule';
import { ifRunning } from './running-set';
import { type Server, serversOf } from './servers';
import { defaultClass } from '../../environment';
import { provisionerOf } from '../../environment/provisioners';
import { userOf } from '../../images/data-folders';
import { classNameOf } from '../../manifest/claims';
import { nearby, ofKind } from '../../manifest/nearby';
import type { JsonObject, Manifests } from '../../manifest/objects';
import { asJson } from '../../manifest/objects';
import { object, text, texts } from '../../manifest/values';
import type { Subject } from '../../subject';

const id = 'hygiene/file-share';

/** Usual names of classes and provisioners for network file systems. */
const SHARE_NAME = /(?:^|[-./])(?:nfs|efs|smb|cifs|azure-?files?|filestore)(?![a-z])/i;

const persistentVolumes = ofKind('v1 PersistentVolume');

/** A warning, because a share can be set up so that it works. */
export const fileShare: StaticRule = {
  id,
  title: 'the data of a database are not on a network file system',
  aboutStart: true,
  check: (subject, manifests) =>
    serversOf(subject, manifests).flatMap((server) => {
      const {
        engine: { name, onFileShares },
        container,
      } = server;
      if (onFileShares === undefined) return [];
      const user = nonRootUserOf(subject, container) ?? userOf(container);
      const [share] = dataMounts(subject, manifests, server).flatMap(
        (mount) => shareOf(subject, manifests, mount.name, user) ?? [],
      );
      return share === undefined
        ? []
        : [
            found(id, subject, [...server.path, 'volumeMounts'], {
              severity: 'warning',
              message: `${name} in StatefulSet ${subject.name} keeps its data on a network file system (${share}), and may not start there`,
              reason: onFileShares.why,
              advice: ifRunning('move', 'name a storageClassName for block storage'),
            }),
          ];
    }),
};

/** If the data folder is not known, the only lasting volume is taken for it. */
function dataMounts(subject: Subject, manifests: Manifests, { container }: Server): Mount[] {
  const mounts = container.volumeMounts ?? [];
  const folders = foldersOf(subject, manifests, container);
  const lasting = mounts.filter(({ name }) => isLasting(subject, name));
  if (folders.length > 0) return folders.flatMap(({ path }) => mountOf(mounts, path) ?? []);
  return lasting.length === 1 && !/backup|dump|archive|snapshot/i.test(JSON.stringify(lasting)) ? lasting : [];
}

/** Names the share behind a volume of the pod, if it is one. */
function shareOf(subject: Subject, manifests: Manifests, volume: string, user: number | undefined): string | undefined {
  const template = subject.manifest.object.spec.volumeClaimTemplates?.find(({ metadata }) => metadata.name === volume);
  const written = volumeOf(subject, volume) ?? {};
  const claimName = field(written, 'persistentVolumeClaim', 'claimName');
  const claim = template ?? nearby(manifests, subject.namespace).claims.find(({ name }) => name === claimName)?.object;
  if (claim === undefined) return isShare(written) ? `volume ${volume}` : undefined;
  const className = classNameOf(asJson(claim)) ?? defaultClass(subject.cluster)?.name ?? '';
  const bound = text(asJson(claim.spec), 'volumeName');
  const candidates = persistentVolumes(manifests).filter(({ name, raw }) =>
    bound === '' ? text(object(raw, 'spec'), 'storageClassName') === className : name === bound,
  );
  if (candidates.length > 0) {
    return candidates.every(({ raw }) => isShare(object(raw, 'spec')))
      ? `PersistentVolume ${candidates[0].name}`
      : undefined;
  }
  const provisioner = subject.cluster.storageClasses.find(({ name }) => name === className)?.provisioner;
  const isOwned = manifests.storageClasses.some(({ name, raw }) => name === className && givesFilesTo(raw, user));
  return isShareDriver(provisioner ?? className) && !isOwned
    ? `class ${className}${provisioner === undefined ? '' : `, ${provisioner}`}`
    : undefined;
}

const isShareDriver = (name: string): boolean => provisionerOf(name)?.isShare ?? SHARE_NAME.test(name);

const isShare = (source: JsonObject): boolean =>
  source.nfs !== undefined || source.azureFile !== undefined || isShareDriver(text(object(source, 'csi'), 'driver'));

/** Whether the author has made the files of a class those of the server's user. */
const givesFilesTo = (storageClass: JsonObject, user: number | undefined): boolean =>
  text(object(storageClass, 'parameters'), 'uid') === String(user) ||
  texts(storageClass, 'mountOptions').includes(`uid=${user}`);
