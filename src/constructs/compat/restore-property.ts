/** The Job of the deprecated property `restore`. */
import { Construct } from 'constructs';
import { transfer } from './object-store';
import { dnsLabel } from '../../admission/names';
import { RestoreJob } from '../backup/backup-model';
import { refuseFile, requireNamedFile, restoreResources } from '../backup/initial-data-plan';
import { BACKUPS, mountDumps } from '../backup/mounts';
import { TaskPlan } from '../model/contract/task-plan';
import { RestoreOptions } from '../model/options/deprecated-backups';
import { Servers } from '../model/servers';
import { StatefulDatabaseProps } from '../model/stateful-database-props';
import { script } from '../scripts/script';
import { ownerVariable } from '../toolkit/dumps/backup-task';
import { hasPlaceholder } from '../validation/placeholders';
import { refuse } from '../validation/refuse';
import { values } from '../workload/container-parts';

export function adaptRestore(
  where: Construct,
  { initialData, restore }: StatefulDatabaseProps,
): RestoreJob | undefined {
  if (!restore) return undefined;
  if (initialData)
    refuse(where, 'there are restore and initialData', 'a database starts from one source', 'Leave restore out');
  return { claim: restore.claim, plan: (servers) => planRestore(servers, restore) };
}

function planRestore(servers: Servers, restore: RestoreOptions): TaskPlan {
  const { scope, workload, props, request } = servers;
  const { claim, file, objectStore, pointInTime, scheduling } = restore;
  const resources = restore.resources ?? restoreResources(servers);
  const mounts = [mountDumps(scope, 'restore', claim)];
  const common = { role: 'restore', mounts, ownership: sourceVariables(scope, restore), resources, scheduling };
  if (pointInTime !== undefined) return { ...common, ...planRecovery(servers, restore, pointInTime) };
  const task = props.engine.restore(workload, request);
  requireFile(servers, file);
  return {
    ...common,
    task,
    variables: { FILE: file ?? '', FOLDER: BACKUPS, NAME: workload.name },
    download: objectStore && transfer(servers, 'restore', objectStore, script('shared/download.sh')),
  };
}

function planRecovery(servers: Servers, { file, objectStore }: RestoreOptions, time: string): Partial<TaskPlan> {
  const { scope, workload, props, request } = servers;
  const support =
    props.engine._archiveSupport(workload, request) ??
    refuse(
      scope,
      `the engine ${props.engine.applicationName} keeps no archive`,
      'restore.pointInTime has no log to replay',
      'Leave pointInTime out',
    );
  if (file !== undefined || !objectStore) {
    return refuse(
      scope,
      `restore has pointInTime, and ${objectStore ? 'a file' : 'no objectStore'}`,
      'the time chooses a base backup from the archive in the store',
      'Write the objectStore of the backups, and no file',
    );
  }
  requireTime(scope, time);
  const { name } = workload;
  return {
    task: support.restore,
    variables: {
      NAME: name,
      FILE: `${name}-at-${time.replace(/[-:]/g, '')}.sql.gz`,
      SCRATCH: `${BACKUPS}/.recovery-of-${name}`,
      POINT_IN_TIME: time,
    },
    download: transfer(servers, 'restore', objectStore, support.download),
  };
}

function requireTime(where: Construct, time: string): void {
  if (time === 'latest') return;
  if (/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z$/.test(time) && !Number.isNaN(Date.parse(time))) return;
  refuse(
    where,
    `restore.pointInTime is '${time}'`,
    'the restore needs a time in UTC',
    "Write one such as '2026-01-02T03:04:05Z', or 'latest'",
  );
}

function requireFile(servers: Servers, file: string | undefined): void {
  if (file === undefined) return requireNamedFile(servers);
  if (!/^[A-Za-z0-9][A-Za-z0-9._-]*$/.test(file)) refuseFile(servers, file);
}

/** The variables with which a restore chooses among the owners of backups. A named file needs none. */
function sourceVariables(scope: Construct, { file, fromNamespace }: RestoreOptions): TaskPlan['ownership'] {
  if (fromNamespace === undefined) return file === undefined ? ownerVariable() : {};
  if (file !== undefined) {
    refuse(
      scope,
      'restore has a file and fromNamespace',
      'the file would be restored whichever namespace has written it',
      'Leave one of them out',
    );
  }
  if (!hasPlaceholder(fromNamespace) && dnsLabel(fromNamespace).length > 0) {
    refuse(
      scope,
      `restore.fromNamespace is '${fromNamespace}'`,
      'no namespace can have that name, so the restore would find no backup',
      "Write the namespace in which the backups were taken, such as 'production'",
    );
  }
  return values({ FROM_NAMESPACE: fromNamespace });
}
