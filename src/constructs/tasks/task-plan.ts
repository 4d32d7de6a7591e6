import { TaskProps, TaskSchedule } from './task';
import { Transfer } from '../backup/object-store';
import { DatabaseTask } from '../engines/database-task';
import * as kplus from '../kplus';

/** A task of the engine, and what the user's options add to it. */
export interface TaskPlan extends Pick<TaskProps, 'role' | 'scheduling' | 'timeout' | 'isCheck'> {
  /** Undefined if the pod only copies files. */
  readonly task?: DatabaseTask;
  /** For all containers. */
  readonly variables?: { [name: string]: string };
  /** For all containers. The claim with the backups comes first. */
  readonly mounts?: kplus.VolumeMount[];
  /** For the task and the download: the variables that say whose backups they write or read. */
  readonly ownership?: { [name: string]: kplus.EnvValue };
  readonly download?: Transfer;
  readonly upload?: Transfer;
  readonly resources?: kplus.ContainerResources;
  readonly schedule?: TaskSchedule;
}
