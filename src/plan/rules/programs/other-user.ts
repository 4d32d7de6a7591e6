/** Any program gets another user than the one who wrote its files, or a new volume that belongs to root. */
import { commandLine } from '../../../images/container';
import { imageFactsOf, userOf } from '../../../images/data-folders';
import type { Container } from '../../../manifest/api/types';
import { claimSpec } from '../../../manifest/claims';
import { fsGroupOf } from '../../../prove/rules/data-mounts';
import { podOf, preparingContainers, securityOf } from '../../../prove/rules/pods';
import type { Pods } from '../../../subject/pods';
import { keepsData } from '../../changes/containers';
import { type Writer, writersOf } from '../../changes/writers';
import type { Consequence } from '../../report';
import { claimNamed, isOfClaim, type Mount } from '../../storage/mounts';
import { detail, warning } from '../details';
import type { Change } from '../rule';

export function otherUser(change: Change, others: readonly Consequence[]): Consequence[] {
  // OpenShift chooses the user and the group of a pod.
  if (change.surroundings.cluster.isOpenShift || others.some(({ rule }) => rule === 'file-owner')) return [];
  return writersOf(change)
    .flatMap((writer) => judgeUser(writer) ?? [])
    .slice(0, 1);
}

/** Undefined for the user of an unknown image. The entry point of a known one changes from root to its own user. */
function effectiveUser(pods: Pods, container: Container): number | undefined {
  const { runAsUser } = securityOf(pods, container);
  const leavesRoot = runAsUser === 0 && imageFactsOf(container)?.startsAsRoot;
  return runAsUser === undefined || leavesRoot ? userOf(container) : runAsUser;
}

const userText = (user: number | undefined): string => (user === undefined ? 'the user of the image' : `user ${user}`);

function judgeUser(writer: Writer): Consequence | undefined {
  const { pods, before, after, mounts } = writer;
  const owner = effectiveUser(pods.before, before);
  const user = effectiveUser(pods.after, after);
  const { runAsUser, fsGroup } = securityOf(pods.after, after);
  const startsAsRoot = runAsUser === 0 || (runAsUser === undefined && imageFactsOf(after)?.startsAsRoot);
  if (owner === user || startsAsRoot || changesOwner(pods.after)) return undefined;

  const [{ path }] = mounts;
  const cause = `${userText(user)} may be unable to change the files in ${path}, which ${userText(owner)} wrote`;
  const chown = `run chown -R ${user ?? 'USER'} ${path} as root in an init container`;
  const isManaged = mounts.some((mount) => getsFsGroup(mount, writer));
  if (!isManaged) {
    return warning('file-owner', [
      detail('files', `${cause}: fsGroup may not apply to this volume`),
      detail('first', chown),
    ]);
  }
  if (fsGroup !== undefined) {
    if (!skipsOwnership(writer)) return undefined;
    return warning('file-owner', [
      detail('files', `${cause}: with OnRootMismatch and the same fsGroup, the kubelet leaves them as they are`),
      detail('instead', `write fsGroupChangePolicy: Always for one rollout, or ${chown}`),
    ]);
  }
  const details = [
    detail('files', cause),
    detail('instead', `write fsGroup: ${user ?? 'GROUP'} for the pod, or ${chown}`),
  ];
  // An image's own user may be the same one, and images that read PUID leave root for that user.
  const isCertain = owner !== undefined && user !== undefined && !writer.settingsBefore().variables.has('PUID');
  return isCertain ? { rule: 'file-owner', headline: 'BREAKS', fails: true, details } : warning('file-owner', details);
}

/** The script of an init container that runs as root may be in its image. */
const changesOwner = (pods: Pods): boolean =>
  preparingContainers(pods).some((container) => {
    const isRootOnVolume = securityOf(pods, container).runAsUser === 0 && keepsData(pods, container);
    return isRootOnVolume || /\bch(?:own|mod)\b/.test(commandLine(container));
  });

/** The kubelet leaves folders of nodes and NFS alone, and by default volumes for several nodes too. */
function getsFsGroup(mount: Mount, { pods }: Writer): boolean {
  if (!isOfClaim(mount) || /^(?:nfs|folder) /.test(mount.data ?? '')) return false;
  const claim = claimNamed(pods.surroundings.storage.after.claims, pods.after.namespace, mount.claim);
  return !claimSpec(claim?.raw).accessModes?.includes('ReadWriteMany');
}

/** The root of the volume has the group already (pkg/volume/volume_linux.go:skipPermissionChange). */
const skipsOwnership = ({ pods }: Writer): boolean =>
  podOf(pods.after).securityContext?.fsGroupChangePolicy === 'OnRootMismatch' &&
  fsGroupOf(pods.before) === fsGroupOf(pods.after);
