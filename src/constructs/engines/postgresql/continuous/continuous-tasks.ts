/** The CronJobs of continuous backups. */
import { REPOSITORY_VALUES, REQUEST_VALUES } from './continuous-backups';
import { keyMounts } from './keys';
import { copyPgbackrest } from './pgbackrest-copy';
import { ownRepository, Repository } from './repository';
import * as kplus from '../../../kplus';
import { DatabaseRequest } from '../../../model/contract/request-and-tasks';
import { TaskPlan } from '../../../model/contract/task-plan';
import { VerifyOptions } from '../../../bucket/backups';
import { portOf } from '../../../bucket/bucket';
import { script } from '../../../scripts/script';
import { ownerVariable } from '../../../toolkit/dumps/backup-task';
import { configurationVolume } from '../../../toolkit/server/configuration';
import { ensureServiceAccount } from '../../../workload/service-account';
import { values } from '../../../pod-parts/container-parts';
import { StatefulWorkload } from '../../../workload/stateful-workload';
import { PostgresqlOptions } from '../options';
import { scratchSettings } from '../parameters';
import { CONFIGURATION } from '../paths';
import { patroniImageOf } from '../server/patroni-copy';
import { task } from '../task';

const SCRATCH = '/scratch';

export function planContinuousBackups(
  workload: StatefulWorkload,
  request: DatabaseRequest,
  options: PostgresqlOptions,
): TaskPlan[] {
  const { verify } = request.backups!._options;
  const command = ['sh', '-c', script('postgresql/continuous/request-backup.sh', REQUEST_VALUES)];
  const backup = {
    role: 'backup',
    task: { command, ...task(workload, request, 'replicator', 'replication-password') },
  };
  return verify ? [backup, planVerification(workload, request, options, verify)] : [backup];
}

function planVerification(
  workload: StatefulWorkload,
  request: DatabaseRequest,
  options: PostgresqlOptions,
  { secretName }: VerifyOptions,
): TaskPlan {
  const own = ownRepository(workload.name, request)!;
  const { copy, mount } = copyPgbackrest(workload, patroniImageOf(options));
  const text = script('postgresql/continuous/verify.sh', REPOSITORY_VALUES);
  return {
    role: 'verify',
    task: {
      prepare: copy,
      command: ['sh', '-c', text, 'sh', ...scratchSettings(options.parameters)],
      environment: { ...values({ SCRATCH }), ...ownerVariable() },
      mounts: [
        mount,
        { path: CONFIGURATION, volume: configurationVolume(workload), readOnly: true },
        { path: SCRATCH, volume: kplus.Volume.fromEmptyDir(workload, 'Scratch', 'scratch') },
        ...keyMounts(workload, 'backups', { ...own, bucket: own.bucket._withKey(secretName) }, 'verify-keys'),
      ],
    },
    store: storeAccess(workload, own),
  };
}

/** Without a key, the task uses the identity of the servers. */
function storeAccess(workload: StatefulWorkload, { bucket }: Repository): TaskPlan['store'] {
  const port = portOf(bucket._spec);
  if (bucket._spec.secretName !== undefined) return { port, hasIdentity: false };
  const name = ensureServiceAccount(workload);
  const serviceAccount = kplus.ServiceAccount.fromServiceAccountName(workload, 'VerifyAccount', name);
  return { port, hasIdentity: true, serviceAccount };
}
