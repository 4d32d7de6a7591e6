import { Duration } from 'cdk8s';
import { profileOf } from '../engines/profile-of';
import * as kplus from '../kplus';
import { DatabaseEngine } from '../model/contract/database-engine';
import { TaskPlan } from '../model/contract/task-plan';
import { BackupsOptions, Backups } from '../bucket/backups';
import { InitialDataSpec } from '../bucket/initial-data';
import { Servers } from '../model/servers';

/** The backups and the initial data of a database. */
export interface BackupModel {
  readonly policy?: BackupPolicy;
  /** Undefined if the database starts empty, or if its first server restores continuous backups itself. */
  readonly restoreJob?: RestoreJob;
}

export interface BackupPolicy {
  readonly options: Omit<BackupsOptions, 'timeout'>;
  readonly timeout: Duration;
  readonly method: 'dumps' | 'continuous';
  /** The PVC that dumps are written to. Default: an `emptyDir`. */
  readonly claim?: kplus.IPersistentVolumeClaim;
  /** The number of dumps that stay there. Default: 7. */
  readonly keep?: number;
  /** The backups to a bucket, to which each dump is copied. */
  readonly bucket?: Backups;
}

export interface RestoreJob {
  /** The PVC with the backup, for servers that read it themselves. */
  readonly claim?: kplus.IPersistentVolumeClaim;
  plan(servers: Servers): TaskPlan;
}

export type ImportSpec = Extract<InitialDataSpec, { source: 'dump' | 'server' }>;
export type RestoreSpec = Exclude<InitialDataSpec, ImportSpec>;

export const isImport = (spec?: InitialDataSpec): spec is ImportSpec =>
  spec?.source === 'dump' || spec?.source === 'server';

export const isContinuousSource = ({ source }: InitialDataSpec, engine: DatabaseEngine): boolean =>
  source === 'backups' && profileOf(engine).backups.method === 'continuous';
