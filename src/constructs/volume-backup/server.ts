/** The container whose volumes are backed up or restored, as it is rendered. */
import { ApiObject } from 'cdk8s';
import { checkPath } from './check-options';
import { isWithin, mountWith, plainPath } from '../../manifest/volume-backups';
import { VolumeBackupOptions } from '../bucket/backups';
import * as kplus from '../kplus';
import { RESTRICTED } from '../pod-parts/container-parts';
import { Container, Pod, requirePod } from '../render/workloads';
import { refuse } from '../validation/refuse';

type Mount = kplus.k8s.VolumeMount;

export interface Server {
  readonly pod: Pod;
  readonly container: Container;
  /** Its mounts of the PVCs that are backed up or restored. */
  readonly roots: readonly Mount[];
  readonly immutablePaths: readonly string[];
  /** Present with a command. */
  readonly dataPath?: string;
  /** For the containers that read and write its files. */
  readonly securityContext: object;
  /** Undefined for root, and if the image chooses. */
  readonly user?: number;
}

/** @param options undefined without backups: all PVCs of the first container that has any are then restored */
export function serverOf(object: ApiObject, json: any, options: VolumeBackupOptions | undefined): Server {
  const pod = requirePod(object, json);
  const claims = new Set<string>([
    ...(json.spec.volumeClaimTemplates ?? []).map(({ metadata }: any) => metadata.name),
    ...(pod.spec.volumes ?? []).flatMap(({ name, persistentVolumeClaim: claim }) =>
      claim && !claim.readOnly ? name : [],
    ),
  ]);
  const mountsOf = ({ volumeMounts = [] }: Container): Mount[] =>
    volumeMounts.map((mount) => ({ ...mount, mountPath: plainPath(mount.mountPath) }));
  const isClaim = (mount?: Mount): mount is Mount => mount !== undefined && claims.has(mount.name) && !mount.readOnly;
  const written = [...new Set(options?.immutablePaths?.map(plainPath))];
  const immutablePaths = written.filter((path) => !written.some((other) => other !== path && isWithin(path, other)));
  const named = [...(options?.dataPath === undefined ? [] : [plainPath(options.dataPath)]), ...immutablePaths];
  const fits = (mounts: Mount[]): boolean =>
    mounts.some(isClaim) && named.every((path) => isClaim(mountWith(mounts, path)));
  const container =
    pod.spec.containers.find((each) => fits(mountsOf(each))) ??
    refusePaths(object, named, pod.spec.containers.flatMap(mountsOf).filter(isClaim));

  const mounts = mountsOf(container).filter(isClaim);
  const isImmutable = ({ mountPath }: Mount): boolean => immutablePaths.some((path) => isWithin(mountPath, path));
  const dataPath =
    options?.command &&
    dataPathOf(
      object,
      options,
      mounts.filter((mount) => !isImmutable(mount)),
      immutablePaths,
    );
  const holders = [...(dataPath === undefined ? [] : [dataPath]), ...immutablePaths].map((path) =>
    mountWith(mounts, path),
  );
  const roots = mounts.filter((mount) => options === undefined || holders.includes(mount) || isImmutable(mount));
  for (const root of roots) checkMount(object, root);
  return { pod, container, roots, immutablePaths, dataPath, ...userOf(object, pod, container) };
}

function refusePaths(object: ApiObject, named: readonly string[], mounts: readonly Mount[]): never {
  if (mounts.length === 0)
    refuse(object, 'no container mounts a PVC for writing', 'there is nothing to back up or restore', 'Mount the PVC');
  return refuse(
    object,
    `backups names ${named.join(' and ')}, and no container has all of that in its PVCs`,
    'the backup would lack those files',
    `Write paths of one container. The PVCs are at ${mounts.map(({ mountPath }) => mountPath).join(' and ')}`,
  );
}

function dataPathOf(
  object: ApiObject,
  { dataPath }: VolumeBackupOptions,
  candidates: readonly Mount[],
  immutablePaths: readonly string[],
): string {
  if (dataPath === undefined && candidates.length > 1) {
    refuse(
      object,
      `backups has a command, and the server has PVCs at ${candidates.map(({ mountPath }) => mountPath).join(' and ')}`,
      'a restore has to know where the snapshot belongs',
      'Write one of them as the dataPath of backups',
    );
  }
  const path = dataPath === undefined ? candidates[0]?.mountPath : plainPath(dataPath);
  if (path !== undefined && !immutablePaths.some((each) => isWithin(path, each))) return path;
  return refuse(
    object,
    'backups has a command, and its data are within immutablePaths',
    'the backup would also copy the files that the server is changing',
    'In immutablePaths, name only the directories whose files never change',
  );
}

function checkMount(object: ApiObject, { mountPath, subPathExpr }: Mount): void {
  checkPath(object, 'a mountPath', mountPath);
  if (subPathExpr === undefined) return;
  const why = 'the container of restic lacks the variables of the server';
  refuse(object, `the PVC at ${mountPath} has a subPathExpr`, why, 'Write subPath');
}

interface UserFields {
  readonly runAsUser?: number;
  readonly runAsGroup?: number;
  readonly runAsNonRoot?: boolean;
}

function userOf(object: ApiObject, { spec }: Pod, container: Container): Pick<Server, 'securityContext' | 'user'> {
  const { runAsUser, runAsGroup, runAsNonRoot }: UserFields = {
    ...(spec.securityContext as object),
    ...container.securityContext,
  };
  if (runAsUser) return { user: runAsUser, securityContext: { ...RESTRICTED, runAsUser, runAsGroup } };
  if (runAsUser === undefined && runAsNonRoot) {
    refuse(
      object,
      `the container '${container.name}' names no user`,
      'restic has to read and restore the files as the user of the server',
      'Write the user of its image in the securityContext, such as { user: 1000, group: 1000, fsGroup: 1000 }',
    );
  }
  const capabilities = { drop: ['ALL'], add: ['CHOWN', 'DAC_OVERRIDE', 'FOWNER'] };
  return { securityContext: { ...RESTRICTED, runAsNonRoot: false, runAsUser: 0, capabilities } };
}
