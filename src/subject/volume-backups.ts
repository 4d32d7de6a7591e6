/** Reads the backups of volumes from the containers and CronJobs that take them, so that a patch of these counts. */
import { valueOf } from './dumps';
import { type PodTemplate, readTemplate } from './pod-groups';
import type { Container, PodSpec } from '../manifest/api/types';
import type { JsonObject } from '../manifest/json';
import { nearby } from '../manifest/nearby';
import type { Manifests, WrittenObject } from '../manifest/objects';
import { perObject } from '../manifest/per-object';
import { isKind } from '../manifest/registered';
import { originOf } from '../manifest/scripts';
import { SNAPSHOT_FOLDER, VOLUME_CONTAINERS, VOLUME_SCRIPTS } from '../manifest/volume-backups';
import { podSpec } from '../manifest/workloads';

/** A container that runs restic. */
export interface Restic {
  readonly container: Container;
  readonly repository: string;
  /** The Secret with the passphrase. */
  readonly encryption?: string;
}

export interface Sidecar extends Restic {
  readonly immutablePaths: readonly string[];
  /** Present with a command. */
  readonly dataPath?: string;
  /** The container that runs the command. */
  readonly runner?: Container;
}

export interface ResticJob extends Restic {
  readonly pods: PodTemplate;
  readonly role: 'backup' | 'verify';
  /** A number of members with data of their own, or `ALL_MEMBERS`. */
  readonly members?: string;
  /** In days. */
  readonly retention?: string;
}

const scriptOf = ({ command = [] }: Container): string | undefined => originOf(command[2] ?? '');

export const isVolumeHelper = (container: Container): boolean =>
  VOLUME_CONTAINERS.includes(container.name) && scriptOf(container) !== undefined;

function resticIn({ volumes = [] }: PodSpec, containers: readonly Container[], script: string): Restic | undefined {
  const container = containers.find((each) => scriptOf(each) === script);
  if (container === undefined) return undefined;
  const mount = container.volumeMounts?.find(({ mountPath }) => mountPath === valueOf(container, 'ENCRYPTION_FOLDER'));
  const encryption = volumes.find(({ name }) => name === mount?.name)?.secret?.secretName;
  return { container, repository: valueOf(container, 'RESTIC_REPOSITORY') ?? '', encryption };
}

/** Undefined if the pods of this workload back up no volume. */
export const readSidecar = perObject((workload: JsonObject): Sidecar | undefined => {
  const pod = podSpec(workload);
  const restic = resticIn(pod, pod.containers, VOLUME_SCRIPTS.listen);
  return (
    restic && {
      ...restic,
      immutablePaths: valueOf(restic.container, 'PATHS')?.split('\n').filter(Boolean) ?? [],
      dataPath: valueOf(restic.container, 'SNAPSHOT')?.slice(SNAPSHOT_FOLDER.length),
      runner: pod.containers.find((container) => scriptOf(container) === VOLUME_SCRIPTS.command),
    }
  );
});

/** Such as `the newest backup in s3:…`. Undefined without `initialData`. */
export function readRestore(workload: JsonObject): string | undefined {
  const pod = podSpec(workload);
  const restic = resticIn(pod, pod.initContainers ?? [], VOLUME_SCRIPTS.restore);
  if (restic === undefined) return undefined;
  const [namespace, time] = ['FROM_NAMESPACE', 'UNTIL'].map((name) => valueOf(restic.container, name));
  const which = time === undefined ? 'the newest backup' : `the last backup up to ${time}`;
  return `${which}${namespace === undefined ? '' : ` of the namespace ${namespace}`} in ${restic.repository}`;
}

export function readResticJob(cronJob: WrittenObject): ResticJob | undefined {
  if (!isKind(cronJob, 'CronJob')) return undefined;
  const pod = podSpec(cronJob.raw);
  const request = resticIn(pod, pod.containers, VOLUME_SCRIPTS.request);
  const restic = request ?? resticIn(pod, pod.containers, VOLUME_SCRIPTS.verify);
  if (restic === undefined) return undefined;
  const [members, retention] = ['MEMBERS', 'RETENTION_DAYS'].map((name) => valueOf(restic.container, name));
  return { ...restic, pods: readTemplate(cronJob), role: request ? 'backup' : 'verify', members, retention };
}

const jobsByRepository = perObject(({ others }: Manifests) =>
  Map.groupBy(
    others.flatMap((object) => readResticJob(object) ?? []),
    ({ repository }) => repository,
  ),
);

/** The CronJob that works on the repository to which the pods of a workload write. */
export function resticJobOf(
  { raw, namespace }: WrittenObject,
  manifests: Manifests,
  role: ResticJob['role'] = 'backup',
): ResticJob | undefined {
  const sidecar = readSidecar(raw);
  return (
    sidecar &&
    jobsByRepository(nearby(manifests, namespace))
      .get(sidecar.repository)
      ?.find((job) => job.role === role)
  );
}
