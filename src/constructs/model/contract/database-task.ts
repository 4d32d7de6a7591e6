import { Cron } from 'cdk8s';
import * as kplus from '../../kplus';

/** A command that runs outside the pods of the servers, such as a backup, with the user and groups of the servers. */
export interface DatabaseTask {
  /** The command. */
  readonly command: string[];

  /**
   * The image.
   *
   * @default - the image of the servers
   */
  readonly image?: string;

  /**
   * Environment variables.
   *
   * @default - none
   */
  readonly environment?: { [name: string]: kplus.EnvValue };

  /**
   * More volumes, such as a ConfigMap with scripts. A backup or restore always has the PVC with the backups.
   *
   * @default - none
   */
  readonly mounts?: kplus.VolumeMount[];

  /**
   * A command that runs first, in the same pod, such as one that copies a tool from another image to a volume.
   *
   * @default - none
   */
  readonly prepare?: DatabaseTask;

  /**
   * More ports of the servers that the command connects to. With `clients`, the NetworkPolicy opens them to it.
   *
   * @default - only the ports for clients
   */
  readonly ports?: number[];
}

/** A task that the servers need regularly, such as a repair. */
export interface MaintenanceTask {
  /** The suffix of the name of its CronJob, such as `repair`. */
  readonly name: string;

  /** The schedule. */
  readonly schedule: Cron;

  /** The task. */
  readonly task: DatabaseTask;
}
