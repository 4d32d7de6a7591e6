/** Adapts the deprecated property `backup`, with its object store and its archive, to the model of backups. */
import { Cron, Duration } from 'cdk8s';
import { Construct } from 'constructs';
import { transfer } from './object-store';
import { isOn } from '../../defaults/features';
import { BackupPolicy, DumpStore } from '../backup/backup-model';
import { TIMEOUT } from '../backup/backup-plans';
import { checkVerifyKey } from '../backup/check-backups';
import { TaskPlan } from '../model/contract/task-plan';
import { BackupOptions, ObjectStore } from '../model/options/deprecated-backups';
import { Servers } from '../model/servers';
import { StatefulDatabaseProps } from '../model/stateful-database-props';
import { script } from '../scripts/script';
import { refuse } from '../validation/refuse';
import { requireSeconds, requireWhole } from '../validation/require';

/** @param policy the policy from the property `backups` */
export function adaptBackup(
  where: Construct,
  props: StatefulDatabaseProps,
  policy?: BackupPolicy,
): BackupPolicy | undefined {
  const { backup, backups } = props;
  // `Backups.toClaim` has always taken the options of `backup`, too.
  const { objectStore }: Partial<BackupOptions> = backup ?? (backups?._inClaim && backups._options) ?? {};
  const store = objectStore && dumpStoreOf(objectStore);
  if (!backup) return policy && { ...policy, store: store ?? policy.store };
  if (policy) refuse(where, 'there are backup and backups', 'both would create the same CronJob', 'Leave backup out');
  const timeout = backup.timeout ?? (isOn(props, 'backupTimeout') ? TIMEOUT : undefined);
  checkVerifyKey(where, backup.verify);
  requireWhole(where, 'backup.keep', backup.keep, 1);
  requireSeconds(where, 'backup.timeout', timeout);
  requireWhole(where, 'backup.timeout', timeout?.toSeconds(), 1);
  return { method: 'dumps', options: backup, claim: backup.claim, keep: backup.keep, timeout, store };
}

const dumpStoreOf = (store: ObjectStore): DumpStore => ({
  upload: (servers, dump) =>
    withArchive(servers, { ...dump, upload: transfer(servers, 'backup', store, script('shared/upload.sh')) }),
  download: (servers) => transfer(servers, 'verify', store, script('shared/download.sh')),
});

/** Uploads the archive with each dump, and between two of them. */
function withArchive({ engine, request, workload }: Servers, dump: TaskPlan): TaskPlan[] {
  const archive = engine._archiveSupport(workload, request)?.mount;
  if (!archive) return [dump];
  const variables = { NAME: workload.name, ARCHIVE: `${archive.path}/${workload.name}` };
  const backup = { ...dump, variables: { ...dump.variables, ...variables }, mounts: [...dump.mounts!, archive] };
  if (!isOn(request, 'archiveUploads')) return [backup];
  // Also for a stopped database, whose last segments come with its shutdown.
  const schedule = { cron: Cron.schedule({ minute: '*/5' }), suspend: false, isImplied: true };
  const timeout = Duration.hours(1);
  return [backup, { role: 'archive', variables, mounts: [archive], upload: dump.upload, timeout, schedule }];
}
