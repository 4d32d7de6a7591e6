/** The CronJobs that write and test dumps. */
import { Cron, Duration } from 'cdk8s';
import { bucketTransfer } from './bucket-transfer';
import { BACKUPS, mountDumps } from './dump-volume';
import { isOn } from '../../defaults/features';
import { transfer } from '../compat/object-store';
import * as kplus from '../kplus';
import { TaskPlan, Transfer } from '../model/contract/task-plan';
import { Backups, VerifyOptions } from '../model/options/backups';
import { BackupOptions } from '../model/options/deprecated-backups';
import { Servers } from '../model/servers';
import { script } from '../scripts/script';
import { ownerVariable } from '../toolkit/dumps/backup-task';
import { refuse } from '../validation/refuse';
import { requireSeconds, requireWhole } from '../validation/require';

const SCRATCH = '/scratch';

/** A daily backup that hangs ends before the next one. */
export const TIMEOUT = Duration.hours(23);

/** Only its upload deletes a dump on its way to a bucket: a scratch claim may have the only copy of an earlier one. */
const KEEP_ALL = '1000000';

/** The dumps in a claim, their verification, and the upload of the archive between two backups. */
export function planBackups(servers: Servers, backup: BackupOptions, suspend: boolean): TaskPlan[] {
  const { scope, workload, props, request } = servers;
  const { claim, keep = 7, objectStore, resources, scheduling, schedule, verify } = backup;
  const timeout = backup.timeout ?? (isOn(props, 'backupTimeout') ? TIMEOUT : undefined);
  const dump = planDump(servers, String(keep));
  requireWhole(scope, 'backup.keep', keep, 1);
  requireSeconds(scope, 'backup.timeout', timeout);
  if (timeout) requireWhole(scope, 'backup.timeout', timeout.toSeconds(), 1);
  const variables = { ...dump.variables };
  const mounts = [mountDumps(scope, 'backup', claim)];
  const upload = objectStore && transfer(scope, 'backup', objectStore, script('shared/upload.sh'));
  const archive = upload && props.engine._archiveSupport(workload, request)?.mount;
  if (archive) {
    variables.ARCHIVE = `${archive.path}/${workload.name}`;
    mounts.push(archive);
  }

  const plans: TaskPlan[] = [
    { ...dump, variables, mounts, upload, resources, scheduling, timeout, schedule: { cron: schedule, suspend } },
  ];
  if (verify) {
    const download = objectStore && transfer(scope, 'verify', objectStore, script('shared/download.sh'));
    const plan = planVerification(servers, verify, download ? { download } : { claim });
    plans.push({ ...plan, scheduling, timeout: timeout ?? TIMEOUT, schedule: { cron: verify.schedule, suspend } });
  }
  if (archive && isOn(props, 'archiveUploads')) {
    plans.push({
      role: 'archive',
      variables: { NAME: workload.name, ARCHIVE: variables.ARCHIVE },
      mounts: [archive],
      upload,
      scheduling,
      timeout: Duration.hours(1),
      // Also for a stopped database, whose last segments come with its shutdown.
      schedule: { cron: Cron.schedule({ minute: '*/5' }), suspend: false, isImplied: true },
    });
  }
  return plans;
}

/** The dumps in a bucket, and their verification. */
export function planBucketBackups(servers: Servers, { _bucket, _options }: Backups, suspend: boolean): TaskPlan[] {
  const { scope, engine } = servers;
  const { encryptionSecretName, resources, retention, scheduling, scratchClaim, verify } = _options;
  const { schedule = Cron.daily(), timeout = TIMEOUT } = _options;
  requireNoArchive(servers);
  const access = { bucket: _bucket, encryptionSecretName };
  const dump = planDump(servers, KEEP_ALL);
  const upload = bucketTransfer(scope, 'backup', access, script('bucket/upload.sh'));
  const envVariables = { ...upload.envVariables, ...ownerVariable() };
  if (retention) envVariables.RETENTION_DAYS = kplus.EnvValue.fromValue(String(retention.toDays()));
  if (!engine._isBuiltIn) envVariables.EXPECTS_FILE = kplus.EnvValue.fromValue('yes');
  const plans: TaskPlan[] = [
    {
      ...dump,
      mounts: [mountDumps(scope, 'backup', scratchClaim)],
      upload: { ...upload, envVariables },
      resources,
      scheduling,
      timeout,
      schedule: { cron: schedule, suspend },
    },
  ];
  if (verify) {
    const reading = { ...access, bucket: _bucket._withKey(verify.secretName) };
    const download = bucketTransfer(scope, 'verify', reading, script('bucket/download.sh'));
    const plan = planVerification(servers, verify, { download });
    plans.push({ ...plan, scheduling, timeout, schedule: { cron: verify.schedule, suspend } });
  }
  return plans;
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

function planDump({ engine, request, workload }: Servers, keep: string): TaskPlan {
  const variables: { [name: string]: string } = { KEEP: keep, FOLDER: BACKUPS, NAME: workload.name };
  if (request.restore) variables.HAS_RESTORE = 'yes';
  const ownership = engine._isBuiltIn ? ownerVariable() : undefined;
  return { role: 'backup', task: engine.backup(workload, request), variables, ownership };
}

function planVerification(
  { engine, request, scope, workload }: Servers,
  verify: VerifyOptions,
  { claim, download }: { readonly claim?: kplus.IPersistentVolumeClaim; readonly download?: Transfer },
): TaskPlan {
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
  if (claim) mounts.unshift({ ...mountDumps(scope, 'verify', claim), readOnly: true });
  return {
    role: 'verify',
    task,
    variables: { NAME: workload.name, FOLDER: claim ? BACKUPS : SCRATCH, SCRATCH, ANY_HISTORY: 'yes' },
    ownership: ownerVariable(),
    mounts,
    download,
    resources: verify.resources ?? request.resources,
    isOffline: true,
    retries: 1,
  };
}
