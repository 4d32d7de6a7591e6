/** The CronJobs that write and test backups. */
import { Cron, Duration } from 'cdk8s';
import { Construct } from 'constructs';
import { BackupPolicy, DumpStore } from './backup-model';
import { bucketTransfer } from './bucket-transfer';
import { checkBackups } from './check-backups';
import { BACKUPS, mountDumps } from './mounts';
import { profileOf } from '../engines/profile-of';
import * as kplus from '../kplus';
import { TaskPlan } from '../model/contract/task-plan';
import { Backups } from '../model/options/backups';
import { Servers } from '../model/servers';
import { StatefulDatabaseProps } from '../model/stateful-database-props';
import { script } from '../scripts/script';
import { ownerVariable } from '../toolkit/dumps/backup-task';
import { refuse } from '../validation/refuse';

const SCRATCH = '/scratch';

/** A daily backup that hangs ends before the next one. */
export const TIMEOUT = Duration.hours(23);

/** Only its upload deletes a dump on its way to a bucket: a scratch claim may have the only copy of an earlier one. */
const KEEP_ALL = 1_000_000;

/** @throws if the property `backups` cannot work */
export function policyOf(where: Construct, { backups, engine }: StatefulDatabaseProps): BackupPolicy | undefined {
  if (backups === undefined) return undefined;
  checkBackups(where, backups, engine);
  const options = backups._options;
  const dumps = { method: 'dumps', options, timeout: options.timeout ?? TIMEOUT } as const;
  if (backups._inClaim) return { ...dumps, claim: backups._inClaim.claim, keep: options.keep };
  if (profileOf(engine).backups.method === 'continuous') return { ...dumps, method: 'continuous' };
  return { ...dumps, claim: options.scratchClaim, keep: KEEP_ALL, store: bucketStore(backups) };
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
      timeout: timeout ?? TIMEOUT,
      schedule: { cron: verify.schedule, suspend },
      scratchStorage: verify.storage,
      isOffline: true,
      retries: 1,
    },
  };
  const plans = policy.method === 'dumps' ? planDumps(servers, policy) : engine._continuousTasks(workload, request);
  return plans.map((plan) => ({ ...plan, scheduling, ...byRole[plan.role] }));
}

function planDumps(servers: Servers, policy: BackupPolicy): TaskPlan[] {
  const { engine, request, scope, workload } = servers;
  const { claim, keep = 7, options, store } = policy;
  const variables: { [name: string]: string } = { KEEP: String(keep), FOLDER: BACKUPS, NAME: workload.name };
  if (request.restore) variables.HAS_RESTORE = 'yes';
  const ownership = engine._isBuiltIn ? ownerVariable() : undefined;
  const task = engine.backup(workload, request);
  const dump = { role: 'backup', task, variables, ownership, mounts: [mountDumps(scope, 'backup', claim)] };
  const [backup, ...others] = store?.upload(servers, dump) ?? [dump];
  return [backup, ...(options.verify ? [planVerification(servers, policy)] : []), ...others];
}

function bucketStore({ _bucket: bucket, _options: { encryptionSecretName, retention, verify } }: Backups): DumpStore {
  const writing = { bucket, encryptionSecretName };
  const reading = { ...writing, bucket: bucket._withKey(verify?.secretName) };
  return {
    upload: (servers, dump) => {
      requireNoArchive(servers);
      const upload = bucketTransfer(servers, 'backup', writing, script('bucket/upload.sh'));
      const envVariables = { ...upload.envVariables, ...ownerVariable() };
      if (retention) envVariables.RETENTION_DAYS = kplus.EnvValue.fromValue(String(retention.toDays()));
      if (!servers.engine._isBuiltIn) envVariables.EXPECTS_FILE = kplus.EnvValue.fromValue('yes');
      return [{ ...dump, upload: { ...upload, envVariables } }];
    },
    download: (servers) => bucketTransfer(servers, 'verify', reading, script('bucket/download.sh')),
  };
}

function requireNoArchive({ engine, request, scope, workload }: Servers): void {
  if (engine._archiveSupport(workload, request)?.mount === undefined) return;
  refuse(
    scope,
    'the engine has an archive, and the backups go to a bucket',
    'nothing would upload that archive, or delete its old WAL',
    'Leave archive out. With failover, the backups to a bucket have the WAL themselves',
  );
}

function planVerification(servers: Servers, { claim, store }: BackupPolicy): TaskPlan {
  const { engine, scope, workload } = servers;
  const task =
    engine._verify() ??
    refuse(
      scope,
      `the engine ${engine.applicationName} cannot verify its backups`,
      'verify would test nothing',
      'Leave verify out, and restore a backup to a second database from time to time',
    );
  const mounts: kplus.VolumeMount[] = [
    { path: SCRATCH, volume: kplus.Volume.fromEmptyDir(scope, 'Scratch', 'scratch') },
  ];
  if (!store) mounts.unshift({ ...mountDumps(scope, 'verify', claim), readOnly: true });
  const variables = { NAME: workload.name, FOLDER: store ? SCRATCH : BACKUPS, SCRATCH, ANY_HISTORY: 'yes' };
  return { role: 'verify', task, variables, ownership: ownerVariable(), mounts, download: store?.download(servers) };
}
