import { ApiObject, Size } from 'cdk8s';
import { Construct } from 'constructs';
import { BackupOptions, RestoreOptions, TaskScheduling } from './backup';
import { Servers } from './connections/servers';
import { Defaults, hasDefaults } from './defaults';
import { DatabaseTask } from './engines/database-task';
import { UNPRIVILEGED } from './engines/shared/unprivileged';
import { values } from './engines/shared/values';
import * as kplus from './kplus';
import { download, Transfer, upload } from './object-store';
import { refuse } from './refuse';
import { requireWhole } from './require';
import { StatefulWorkload } from './stateful-workload';
import { Task, TaskSchedule } from './task';

/** Small requests for scheduling. No limits: dumping a large row may need more. */
const TASK_RESOURCES: kplus.ContainerResources = {
  cpu: { request: kplus.Cpu.millis(100) },
  memory: { request: Size.mebibytes(128) },
};

/** The folder where a task mounts the claim with the backups. */
const BACKUPS = '/backups';

/** A Job or CronJob, and the ports of the servers that it needs beside those for clients. */
export interface TaskAccess {
  readonly role: string;
  readonly ports: readonly number[];
}

/** A task of the engine, and what the user's options add to it. */
interface Plan {
  readonly role: string;
  readonly task: DatabaseTask;
  readonly variables?: { [name: string]: string };
  readonly backups?: kplus.VolumeMount;
  readonly download?: Transfer;
  readonly upload?: Transfer;
  readonly resources?: kplus.ContainerResources;
  readonly scheduling?: TaskScheduling;
  readonly schedule?: TaskSchedule;
}

/** Creates the Jobs and CronJobs of a database. */
export function createTasks({ scope, workload, props, request, pods }: Servers): TaskAccess[] {
  const { engine, backup, restore, securityContext = engine.securityContext } = props;
  // Suspend CronJobs while the database is stopped: there is nothing to dump, and rotation would delete the last good
  // backups.
  const suspend = props.replicas === 0;
  const plans: Plan[] = [];
  if (backup) plans.push(planBackup(scope, workload, backup, engine.backup(workload, request), suspend));
  if (restore) plans.push(planRestore(scope, restore, engine.restore(workload, request)));
  const initialize = engine.initialize(workload, request);
  if (initialize) plans.push({ role: 'initialize', task: initialize });
  for (const { name, task, schedule } of engine.maintenance(workload, request)) {
    plans.push({ role: name, task, schedule: { cron: schedule, suspend, isImplied: true } });
  }
  const { serviceAccount, imagePullSecretNames } = props;
  return plans.map((plan) => {
    const { role, task, scheduling, schedule } = plan;
    const containers = containersOf(plan, request.image);
    const pod = { role, containers, scheduling, securityContext, serviceAccount, imagePullSecretNames };
    const created = new Task(workload, pod, schedule);
    pods.add(ApiObject.of(created), { role, destination: (plan.upload ?? plan.download) && 'object-store' });
    if (!schedule && hasDefaults(props, Defaults.V1_3)) created.nameAfterRenderedPod();
    return { role, ports: task.ports ?? [] };
  });
}

function planBackup(
  scope: Construct,
  { name }: StatefulWorkload,
  { claim, keep = 7, objectStore, resources, scheduling, schedule }: BackupOptions,
  task: DatabaseTask,
  suspend: boolean,
): Plan {
  requireWhole(scope, 'backup.keep', keep, 1);
  return {
    role: 'backup',
    task,
    variables: { KEEP: String(keep), FOLDER: BACKUPS },
    backups: mountBackups(scope, 'backup', claim),
    upload: objectStore && upload(scope, objectStore, BACKUPS, name),
    resources,
    scheduling,
    schedule: { cron: schedule, suspend },
  };
}

function planRestore(
  scope: Construct,
  { claim, file, objectStore, scheduling }: RestoreOptions,
  task: DatabaseTask,
): Plan {
  requireFile(scope, file);
  return {
    role: 'restore',
    task,
    variables: { FILE: file, FOLDER: BACKUPS },
    backups: mountBackups(scope, 'restore', claim),
    download: objectStore && download(scope, objectStore, BACKUPS, file),
    scheduling,
  };
}

function mountBackups(scope: Construct, role: string, claim: kplus.IPersistentVolumeClaim): kplus.VolumeMount {
  const volume = kplus.Volume.fromPersistentVolumeClaim(scope, `Volume-${role}`, claim, { name: 'backups' });
  return { path: BACKUPS, volume };
}

/** The containers of a task, in the order in which they run. */
function containersOf(plan: Plan, image: string): kplus.ContainerProps[] {
  const backups = plan.backups ? [plan.backups] : [];
  const common = { resources: TASK_RESOURCES, securityContext: UNPRIVILEGED };
  const transfer = (container?: Transfer): kplus.ContainerProps[] =>
    container ? [{ ...container, ...common, volumeMounts: backups }] : [];
  const containerOf = (task: DatabaseTask): kplus.ContainerProps => ({
    ...common,
    image: task.image ?? image,
    command: task.command,
    envVariables: { ...values(plan.variables ?? {}), ...task.environment },
    volumeMounts: [...backups, ...(task.mounts ?? []).map((mount) => withOneVolumePerClaim(mount, plan.backups))],
  });
  const preparations = ({ prepare }: DatabaseTask): DatabaseTask[] =>
    prepare ? [...preparations(prepare), prepare] : [];
  return [
    ...transfer(plan.download),
    ...preparations(plan.task).map((task, index) => ({ ...containerOf(task), name: `prepare-${index + 1}` })),
    { ...containerOf(plan.task), resources: plan.resources ?? TASK_RESOURCES },
    ...transfer(plan.upload),
  ];
}

/** The kubelet never starts a pod with one claim in two volumes: github.com/kubernetes/kubernetes/issues/132921 */
function withOneVolumePerClaim(mount: kplus.VolumeMount, backups?: kplus.VolumeMount): kplus.VolumeMount {
  const claimOf = ({ volume }: kplus.VolumeMount): string | undefined =>
    volume._toKube().persistentVolumeClaim?.claimName;
  return backups && claimOf(mount) === claimOf(backups) ? { ...mount, volume: backups.volume } : mount;
}

function requireFile(where: Construct, file: string): void {
  if (/^[A-Za-z0-9][A-Za-z0-9._-]*$/.test(file)) return;
  refuse(
    where,
    `the backup to restore is '${file}'`,
    'the restore looks for a file with this name in the claim',
    "Write the name of a file, such as 'orders-20260102T030000Z.sql.gz'",
  );
}
