import { ApiObject, Size } from 'cdk8s';
import { Task } from './task';
import { TaskPlan } from './task-plan';
import { keepTransferVariables } from './transfer-variables';
import { planBackups, planRestore } from '../backup/backup-plans';
import { Transfer } from '../backup/object-store';
import { Servers } from '../connections/servers';
import { Defaults, hasDefaults } from '../database/defaults';
import { DatabaseTask } from '../engines/database-task';
import { UNPRIVILEGED } from '../engines/shared/unprivileged';
import { values } from '../engines/shared/values';
import * as kplus from '../kplus';
import { Destination } from '../pods/egress-policies';

/** Small requests for scheduling. No limits: dumping a large row may need more. */
const TASK_RESOURCES: kplus.ContainerResources = {
  cpu: { request: kplus.Cpu.millis(100) },
  memory: { request: Size.mebibytes(128) },
};

/** A Job or CronJob, and the ports of the servers that it needs beside those for clients. */
export interface TaskAccess {
  readonly role: string;
  readonly ports: readonly number[];
}

/** Creates the Jobs and CronJobs of a database, and returns those that connect to the servers. */
export function createTasks(servers: Servers): TaskAccess[] {
  const { workload, props, request, pods } = servers;
  const { engine, backup, restore, securityContext = engine.securityContext } = props;
  // Suspend CronJobs while the database is stopped: there is nothing to dump.
  const suspend = props.replicas === 0;
  const plans: TaskPlan[] = [];
  if (backup) plans.push(...planBackups(servers, backup, suspend));
  if (restore) plans.push(planRestore(servers, restore));
  const initialize = engine.initialize(workload, request);
  if (initialize) plans.push({ role: 'initialize', task: initialize });
  for (const { name, task, schedule } of engine.maintenance(workload, request)) {
    plans.push({ role: name, task, schedule: { cron: schedule, suspend, isImplied: true } });
  }
  const { imagePullSecretNames } = props;
  const clients: TaskAccess[] = [];
  for (const plan of plans) {
    const { role, task, scheduling, schedule, timeout, isCheck } = plan;
    const containers = containersOf(plan, request.image);
    const transfer = plan.upload ?? plan.download;
    const serviceAccount = transfer?.serviceAccount ?? props.serviceAccount;
    const pod = {
      role,
      containers,
      scheduling,
      securityContext,
      serviceAccount,
      imagePullSecretNames,
      timeout,
      isCheck,
    };
    const created = new Task(workload, pod, schedule);
    if (transfer) keepTransferVariables(created);
    pods.add(ApiObject.of(created), { role, destination: transfer && destinationOf(transfer, servers) });
    if (!schedule && hasDefaults(props, Defaults.V1_3)) created.nameAfterRenderedPod();
    if (task && !isCheck) clients.push({ role, ports: task.ports ?? [] });
  }
  return clients;
}

function destinationOf({ serviceAccount }: Transfer, { props }: Servers): Destination {
  const hasSharedIdentity = props.serviceAccount !== undefined && hasDefaults(props, Defaults.V1_4);
  return serviceAccount !== undefined || hasSharedIdentity ? 'object-store-with-identity' : 'object-store';
}

/** The containers of a task, in the order in which they run. */
function containersOf(plan: TaskPlan, image: string): kplus.ContainerProps[] {
  const { task, download, upload, mounts = [], resources = TASK_RESOURCES } = plan;
  const complete = (container: kplus.ContainerProps): kplus.ContainerProps => {
    const own = (container.volumeMounts ?? []).filter(({ path }) => !mounts.some((mount) => mount.path === path));
    return {
      resources: TASK_RESOURCES,
      securityContext: UNPRIVILEGED,
      ...container,
      envVariables: { ...values(plan.variables ?? {}), ...container.envVariables },
      volumeMounts: [...mounts, ...own].map((mount) => withOneVolumePerClaim(mount, mounts[0])),
    };
  };
  const containerOf = (step: DatabaseTask): kplus.ContainerProps => ({
    image: step.image ?? image,
    command: step.command,
    envVariables: step.environment,
    volumeMounts: step.mounts,
  });
  const withOwnership = (container: kplus.ContainerProps): kplus.ContainerProps => ({
    ...container,
    envVariables: { ...container.envVariables, ...plan.ownership },
  });
  const containers: kplus.ContainerProps[] = [];
  if (download) containers.push(withOwnership({ ...download, name: 'download' }));
  if (task) {
    containers.push(
      ...preparations(task).map((step, index) => ({ ...containerOf(step), name: `prepare-${index + 1}` })),
    );
    containers.push(withOwnership({ ...containerOf(task), resources }));
  }
  if (upload) containers.push({ ...upload, name: 'upload' });
  return containers.map(complete);
}

function preparations({ prepare }: DatabaseTask): DatabaseTask[] {
  return prepare ? [...preparations(prepare), prepare] : [];
}

/** The kubelet never starts a pod with one claim in two volumes: github.com/kubernetes/kubernetes/issues/132921 */
function withOneVolumePerClaim(mount: kplus.VolumeMount, backups?: kplus.VolumeMount): kplus.VolumeMount {
  const claimOf = ({ volume }: kplus.VolumeMount): string | undefined =>
    volume._toKube().persistentVolumeClaim?.claimName;
  return backups && claimOf(mount) === claimOf(backups) ? { ...mount, volume: backups.volume } : mount;
}
