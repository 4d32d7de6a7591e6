import { DatabaseTask } from './database-task';
import * as kplus from '../kplus';

/** The way of an engine's write-ahead log to an object store, and back. */
export interface ArchiveSupport {
  /** The claim with the archive, in a folder with the name of the database. Undefined if the servers keep none. */
  readonly mount?: kplus.VolumeMount;
  /** The script for rclone that copies what POINT_IN_TIME needs to the folder SCRATCH. */
  readonly download: string;
  /** The task that restores the database from that folder. */
  readonly restore: DatabaseTask;
}
