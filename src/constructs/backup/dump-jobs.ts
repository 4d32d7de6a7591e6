/** The choice of Jobs for dumps and restores. PostgreSQL with failover uses a bucket for continuous backups, and not for dumps. */
import { profileOf } from '../engines/profile-of';
import { InitialDataSpec } from '../model/options/initial-data';
import { StatefulDatabaseProps } from '../model/stateful-database-props';

export function hasDumps({ backup, backups, engine }: StatefulDatabaseProps): boolean {
  return backup !== undefined || (backups !== undefined && profileOf(engine).backups.method !== 'continuous');
}

/** Whether a Job with the role `restore` fills the new database. */
export function hasRestoreJob({ engine, initialData, restore }: StatefulDatabaseProps): boolean {
  if (initialData === undefined) return restore !== undefined;
  return initialData._spec.source !== 'backups' || profileOf(engine).backups.method !== 'continuous';
}

export type ImportSpec = Extract<InitialDataSpec, { source: 'dump' | 'server' }>;
export type RestoreSpec = Exclude<InitialDataSpec, ImportSpec>;

export const isImport = (spec?: InitialDataSpec): spec is ImportSpec =>
  spec?.source === 'dump' || spec?.source === 'server';
