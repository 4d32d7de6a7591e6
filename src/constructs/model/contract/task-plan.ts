import { Cron, Duration, Size } from 'cdk8s';
import { DatabaseTask } from './request-and-tasks';
import * as kplus from '../../kplus';
import { TaskScheduling } from '../../bucket/backups';

/** A task of the engine, and what the user's options add to it. */
export interface TaskPlan extends Pick<TaskProps, 'role' | 'scheduling' | 'timeout' | 'retries'> {
  /** Undefined if the pod only copies files. */
  readonly task?: DatabaseTask;
  /** For all containers. */
  readonly variables?: { [name: string]: string };
  /** For all containers. The claim with the backups comes first. */
  readonly mounts?: kplus.VolumeMount[];
  /** For the task and the download: the variables that say whose backups they write or read. */
  readonly ownership?: { [name: string]: kplus.EnvValue };
  /** Whether the task runs before the download, too, with ONLY_CHECKS, to say whether the download is needed. */
  readonly checksFirst?: boolean;
  /** Whether the task has a server of its own, and so does not connect to the database. */
  readonly isOffline?: boolean;
  /** The port of a server elsewhere that the task reads. */
  readonly sourcePort?: number;
  /** For a task that uses a store itself. */
  readonly store?: Pick<Transfer, 'hasIdentity' | 'port' | 'serviceAccount'>;
  readonly download?: Transfer;
  readonly upload?: Transfer;
  readonly resources?: kplus.ContainerResources;
  /** For a CronJob, the size of a PVC in place of its `emptyDir` called `scratch`. */
  readonly scratchStorage?: Size;
  readonly schedule?: TaskSchedule;
}

/** The way of an engine's write-ahead log to an object store, and back. */
export interface ArchiveSupport {
  /** The script for rclone that copies what POINT_IN_TIME needs to the folder SCRATCH. */
  readonly download: string;
  /** The task that restores the database from that folder. */
  readonly restore: DatabaseTask;
}

/** The pod of a task. */
export interface TaskProps {
  /** `backup`, `verify`, `restore`, `initialize`, or the name of a maintenance task. */
  readonly role: string;
  /** The containers run one after the other. A container without a name is named after the role. */
  readonly containers: readonly kplus.ContainerProps[];
  readonly securityContext: kplus.PodSecurityContextProps;
  readonly serviceAccount?: kplus.IServiceAccount;
  readonly imagePullSecretNames?: readonly string[];
  readonly scheduling?: TaskScheduling;
  /** The time for a Job with all of its attempts. */
  readonly timeout?: Duration;
  /** For a Job whose failure is a result: it tries only this often again, and keeps its pods with their logs. */
  readonly retries?: number;
  readonly podLabels?: { [key: string]: string };
}

/** The schedule of a CronJob. */
export interface TaskSchedule {
  readonly cron: Cron;
  readonly suspend: boolean;
  /** Whether the user did not ask for it. A name that is too long is then shortened instead of refused. */
  readonly isImplied?: boolean;
}

type ContainerParts = Pick<kplus.ContainerProps, 'image' | 'command' | 'envFrom' | 'envVariables' | 'volumeMounts'>;

/** A container that runs rclone, and what it needs of its pod. */
export interface Transfer extends ContainerParts {
  /** If the store has its own. */
  readonly serviceAccount?: kplus.IServiceAccount;
  /** Whether it signs in with a workload identity. Undefined if only the user's Secret says so. */
  readonly hasIdentity?: boolean;
  /** The port of the store, if that is known and is not 443. */
  readonly port?: number;
  readonly podLabels?: { [key: string]: string };
}
