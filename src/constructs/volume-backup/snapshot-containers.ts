/** Runs the `command` of the backups beside the server, so that no pod needs the right to exec. */
import { ApiObject } from 'cdk8s';
import { Server } from './server';
import { HELPERS } from '../../images/helpers';
import { isWithin, SHELL_CONTAINER, SNAPSHOT_CONTAINER, VOLUME_SCRIPTS } from '../../manifest/volume-backups';
import { VolumeBackupOptions } from '../bucket/backups';
import * as kplus from '../kplus';
import { Container } from '../render/workloads';
import { script } from '../scripts/script';
import { refuse } from '../validation/refuse';

const BACKUP_FOLDER = '/backup';

/** It has BusyBox, and the files by which the two containers talk. */
export const CONTROL_MOUNT = { name: SHELL_CONTAINER, mountPath: '/volume-snapshot' };

/** The root of a PVC has `lost+found`. */
export const SNAPSHOT_MOUNT = { name: SNAPSHOT_CONTAINER, subPath: 'snapshot' };

/** By default, the kubelet evicts pods when less than 15 % of the disk with the images is free. */
const LEAST_FREE_OF_NODE = 16;

export function addSnapshotContainers(
  object: ApiObject,
  json: any,
  server: Server,
  options: VolumeBackupOptions,
): void {
  const { container, pod } = server;
  const { command, shellImage = HELPERS.shell.image, snapshotStorage } = options;
  checkRoom(object, server, options);
  container.volumeMounts = [...container.volumeMounts!, { ...SNAPSHOT_MOUNT, mountPath: BACKUP_FOLDER }];
  const { image, imagePullPolicy, workingDir, env, envFrom, securityContext } = container;
  const limits = container.resources?.limits;
  // A request that is left out is as large as the limit. The devices of the server stay its own.
  const resources = {
    requests: { cpu: '5m', memory: '8Mi' },
    limits: limits && Object.fromEntries(Object.entries(limits).filter(([name]) => ['cpu', 'memory'].includes(name))),
  };
  const text = script(VOLUME_SCRIPTS.command, {
    control_folder: CONTROL_MOUNT.mountPath,
    backup_folder: BACKUP_FOLDER,
    least_free: snapshotStorage === undefined ? LEAST_FREE_OF_NODE : 0,
  });
  const runner: Container = {
    ...structuredClone({ image, imagePullPolicy, workingDir, env, envFrom, securityContext }),
    name: SNAPSHOT_CONTAINER,
    command: [`${CONTROL_MOUNT.mountPath}/sh`, '-c', text, 'snapshot'],
    args: [...command!],
    volumeMounts: [...container.volumeMounts, CONTROL_MOUNT],
    resources,
  };
  const copy: Container = {
    name: SHELL_CONTAINER,
    image: shellImage,
    command: ['sh', '-c', script('shared/copy-shell.sh', { shell_folder: CONTROL_MOUNT.mountPath })],
    volumeMounts: [CONTROL_MOUNT],
    resources: { ...resources, limits: { ...resources.limits, memory: '64Mi' } },
    securityContext: server.securityContext,
  };
  pod.spec.containers.push(runner);
  pod.spec.initContainers = [...(pod.spec.initContainers ?? []), copy];
  const spec = snapshotStorage && {
    accessModes: ['ReadWriteOnce'],
    resources: { requests: { storage: snapshotStorage.asString() } },
    storageClassName: json.spec.volumeClaimTemplates?.[0]?.spec?.storageClassName,
  };
  const source: object = spec ? { ephemeral: { volumeClaimTemplate: { spec } } } : { emptyDir: {} };
  const volumes: kplus.k8s.Volume[] = [
    { name: SNAPSHOT_MOUNT.name, ...source },
    { name: CONTROL_MOUNT.name, emptyDir: {} },
  ];
  pod.spec.volumes = [...(pod.spec.volumes ?? []), ...volumes];
}

function checkRoom(object: ApiObject, { container, pod }: Server, { snapshotStorage }: VolumeBackupOptions): void {
  const taken = container.volumeMounts!.find(({ mountPath }) => isWithin(mountPath, BACKUP_FOLDER));
  if (taken) {
    const why = `the snapshot is written to ${BACKUP_FOLDER}, which is emptied before each backup`;
    refuse(
      object,
      `the container '${container.name}' has a mount at ${taken.mountPath}`,
      why,
      'Mount it at another path',
    );
  }
  const limited = pod.spec.containers.find(({ resources }) => resources?.limits?.['ephemeral-storage']);
  if (limited === undefined || snapshotStorage !== undefined) return;
  refuse(
    object,
    `the container '${limited.name}' has a limit of ephemeral storage, and backups has no snapshotStorage`,
    'the kubelet would evict the server when a snapshot exceeds that limit',
    'Write snapshotStorage, such as Size.gibibytes(10)',
  );
}
