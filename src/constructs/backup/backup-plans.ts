/** The CronJobs that write and test backups. */
import { Cron } from 'cdk8s';
import { Construct } from 'constructs';
import { isBuiltIn, asBuiltIn } from '../toolkit/base/built-in-engine';
import { BackupPolicy } from './backup-model';
import { bucketTransfer } from './bucket-transfer';
import { checkBackups } from './check-backups';
import { BACKUPS, mountDumps } from './mounts';
import { profileOf } from '../engines/profile-of';
import * as kplus from '../kplus';
import { TaskPlan, Transfer } from '../model/contract/task-plan';
import { Backups } from '../bucket/backups';
import { BACKUP_TIMEOUT } from '../bucket/defaults';
import { Servers } from '../model/servers';
import { StatefulDatabaseProps } from '../model/stateful-database-props';
import { script } from '../scripts/script';
import { ownerVariable } from '../toolkit/dumps/backup-task';
import { refuse } from '../validation/refuse';

const SCRATCH = '/scratch';

/** Only its upload deletes a dump on its way to a bucket: a scratch claim may have the only copy of an earlier one. */
const KEEP_ALL = 1_000_000;

/** @throws if the property `backups` cannot work */
export function policyOf(where: Construct, { backups, engine }: StatefulDatabaseProps): BackupPolicy | undefined {
  if (backups === undefined) return undefined;
  checkBackups(where, backups, engine);
  const options = backups._options;
  const dumps = { method: 'dumps', options, timeout: options.timeout ?? BACKUP_TIMEOUT } as const;
  if (backups._inClaim) return { ...dumps, claim: backups._inClaim.claim, keep: options.keep };
  if (profileOf(engine).backups.method === 'continuous') return { ...dumps, method: 'continuous' };
  return { ...dumps, claim: options.scratchClaim, keep: KEEP_ALL, bucket: backups };
}

export function planBackups(servers: Servers, policy: BackupPolicy): TaskPlan[] {
  const { engine, request, workload } = servers;
  const { resources, schedule = Cron.daily(), scheduling, verify } = policy.options;
  const { timeout } = policy;
  // A stopped database has nothing to back up.
  const suspend = request.replicas === 0;
  const byRole: { readonly [role: string]: Partial<TaskPlan> | undefined } = {
    backup: { resources, timeout, schedule: { cron: schedule, suspend } },
    verify: verify && {
      resources: verify.resources ?? request.resources,
      timeout,
      schedule: { cron: verify.schedule, suspend },
      scratchStorage: verify.storage,
      isOffline: true,
      retries: 1,
    },
  };
  const plans =
    policy.method === 'dumps' ? planDumps(servers, policy) : asBuiltIn(engine)!.continuousTasks!(workload, request);
  return plans.map((plan) => ({ ...plan, scheduling, ...byRole[plan.role] }));
}

function planDumps(servers: Servers, policy: BackupPolicy): TaskPlan[] {
  const { engine, request, scope, workload } = servers;
  const { bucket, claim, keep = 7, options } = policy;
  const variables: { [name: string]: string } = { KEEP: String(keep), FOLDER: BACKUPS, NAME: workload.name };
  if (request.restore) variables.HAS_RESTORE = 'yes';
  const ownership = isBuiltIn(engine) ? ownerVariable() : undefined;
  const task = engine.backup(workload, request);
  const mounts = [mountDumps(scope, 'backup', claim)];
  const backup = { role: 'backup', task, variables, ownership, mounts, upload: bucket && planUpload(servers, bucket) };
  return options.verify ? [backup, planVerification(servers, policy)] : [backup];
}

function planUpload(servers: Servers, { _bucket: bucket, _options }: Backups): Transfer {
  const { encryptionSecretName, retention } = _options;
  const upload = bucketTransfer(servers, 'backup', { bucket, encryptionSecretName }, script('bucket/upload.sh'));
  const envVariables = { ...upload.envVariables, ...ownerVariable() };
  if (retention) envVariables.RETENTION_DAYS = kplus.EnvValue.fromValue(String(retention.toDays()));
  if (!isBuiltIn(servers.engine)) envVariables.EXPECTS_FILE = kplus.EnvValue.fromValue('yes');
  return { ...upload, envVariables };
}

function planDownload(servers: Servers, { _bucket, _options: { encryptionSecretName, verify } }: Backups): Transfer {
  const access = { bucket: _bucket._withKey(verify?.secretName), encryptionSecretName };
  return bucketTransfer(servers, 'verify', access, script('bucket/download.sh'));
}

function planVerification(servers: Servers, { bucket, claim }: BackupPolicy): TaskPlan {
  const { engine, scope, workload } = servers;
  const task =
    asBuiltIn(engine)?.verify?.() ??
    refuse(
      scope,
      `the engine ${engine.applicationName} cannot verify its backups`,
      'verify would test nothing',
      'Leave verify out, and restore a backup to a second database from time to time',
    );
  const mounts: kplus.VolumeMount[] = [
    { path: SCRATCH, volume: kplus.Volume.fromEmptyDir(scope, 'Scratch', 'scratch') },
  ];
  if (!bucket) mounts.unshift({ ...mountDumps(scope, 'verify', claim), readOnly: true });
  const variables = { NAME: workload.name, FOLDER: bucket ? SCRATCH : BACKUPS, SCRATCH, ANY_HISTORY: 'yes' };
  const download = bucket && planDownload(servers, bucket);
  return { role: 'verify', task, variables, ownership: ownerVariable(), mounts, download };
}
