import { ApiObject, Size } from 'cdk8s';
import { bindClaim } from './bind-claim';
import { claimScratch } from './scratch-claim';
import { Task } from './task';
import { BackupModel } from '../backup/backup-model';
import { planBackups } from '../backup/backup-plans';
import * as kplus from '../kplus';
import { DatabaseTask } from '../model/contract/request-and-tasks';
import { TaskPlan, Transfer } from '../model/contract/task-plan';
import { Destination } from '../model/pods';
import { isFollowing, Servers } from '../model/servers';
import { nameJob } from '../render/names';
import { editRendered } from '../render/phases';
import { requirePod } from '../render/workloads';
import { unawaited } from '../toolkit/tls/issuance';
import { UNPRIVILEGED, values } from '../pod-parts/container-parts';

/** Small requests for scheduling. No limits: dumping a large row may need more. */
const TASK_RESOURCES: kplus.ContainerResources = {
  cpu: { request: kplus.Cpu.millis(100) },
  memory: { request: Size.mebibytes(128) },
};

/** Also for a store at another port: its keys and identities are exchanged for tokens elsewhere. */
const HTTPS = 443;

/** A Job or CronJob, and the ports of the servers that it needs beside those for clients. */
export interface TaskAccess {
  readonly role: string;
  readonly ports: readonly number[];
}

/** Creates the Jobs and CronJobs of a database, and returns those that connect to the servers. */
export function createTasks(servers: Servers, model: BackupModel): TaskAccess[] {
  const clients: TaskAccess[] = [];
  const claim = model.policy?.claim;
  for (const plan of planTasks(servers, model)) {
    const { role, task, isOffline } = plan;
    const created = createTask(servers, plan);
    if (role === 'backup') backUpDuringRollout(servers, created);
    if (role === 'backup' && claim) bindClaim(servers, claim, created);
    if (task && !isOffline) clients.push({ role, ports: task.ports ?? [] });
  }
  return clients;
}

/** A rollout that gives the servers their first certificate may stop halfway. The backups then go on without the CA. */
function backUpDuringRollout({ accounts: { issuance }, workload }: Servers, cronJob: ApiObject): void {
  if (!issuance?.isOptional || issuance.needsFullStop) return;
  editRendered(cronJob, 'complete', (json) => {
    const { spec } = requirePod(cronJob, json);
    spec.volumes = spec.volumes?.map((volume) => unawaited(volume, workload.name));
  });
}

function planTasks(servers: Servers, { policy, restoreJob }: BackupModel): TaskPlan[] {
  const { engine, request, workload } = servers;
  const suspend = request.replicas === 0;
  const backups = policy && !isFollowing(request) ? planBackups(servers, policy) : [];
  const restore = restoreJob ? [restoreJob.plan(servers)] : [];
  // Programs patch the rules of the NetworkPolicy by index, and those follow this order.
  const plans = policy?.method === 'continuous' ? [...restore, ...backups] : [...backups, ...restore];
  const initialize = engine.initialize(workload, request);
  if (initialize) plans.push({ role: 'initialize', task: initialize });
  for (const { name, task, schedule } of engine.maintenance(workload, request)) {
    plans.push({ role: name, task, schedule: { cron: schedule, suspend, isImplied: true } });
  }
  return plans;
}

function createTask(servers: Servers, plan: TaskPlan): ApiObject {
  const { workload, props, request, pods } = servers;
  const { engine, imagePullSecretNames, securityContext = engine.securityContext } = props;
  const { role, scheduling, schedule, timeout, retries } = plan;
  const transfer = plan.upload ?? plan.download;
  const pod = {
    role,
    containers: containersOf(plan, request.image),
    scheduling,
    securityContext,
    serviceAccount: (transfer ?? plan.store)?.serviceAccount ?? props.serviceAccount,
    imagePullSecretNames,
    timeout,
    retries,
    podLabels: transfer?.podLabels,
  };
  const task = new Task(workload, pod, schedule);
  if (plan.scratchStorage) claimScratch(servers, ApiObject.of(task), plan.scratchStorage);
  pods.add(ApiObject.of(task), { role, destination: destinationOf(plan, servers) });
  if (!schedule) nameJob(ApiObject.of(task), 'task');
  return ApiObject.of(task);
}

function destinationOf({ download, sourcePort, store, upload }: TaskPlan, { props }: Servers): Destination | undefined {
  if (sourcePort !== undefined) return { ports: [sourcePort] };
  const transfer = upload ?? download ?? store;
  if (transfer === undefined) return undefined;
  const { hasIdentity = (transfer.serviceAccount ?? props.serviceAccount) !== undefined, port = HTTPS } = transfer;
  return { ports: [...new Set([HTTPS, port])], hasIdentity };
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
  if (task && plan.checksFirst) {
    const environment = { ...task.environment, ...values({ ONLY_CHECKS: 'yes' }) };
    containers.push({ ...containerOf({ ...task, environment }), name: 'check' });
  }
  if (download) containers.push(withOwnership(transferContainer('download', download)));
  if (task) {
    containers.push(
      ...preparations(task).map((step, index) => ({ ...containerOf(step), name: `prepare-${index + 1}` })),
    );
    containers.push(withOwnership({ ...containerOf(task), resources }));
  }
  if (upload) containers.push(transferContainer('upload', upload));
  return containers.map(complete);
}

function transferContainer(name: string, transfer: Transfer): kplus.ContainerProps {
  const { image, command, envFrom, envVariables, volumeMounts } = transfer;
  return { name, image, command, envFrom, envVariables, volumeMounts };
}

function preparations({ prepare }: DatabaseTask): DatabaseTask[] {
  return prepare ? [...preparations(prepare), prepare] : [];
}

/** The kubelet never starts a pod with one claim in two volumes: github.com/kubernetes/kubernetes/issues/132921 */
function withOneVolumePerClaim(mount: kplus.VolumeMount, backups?: kplus.VolumeMount): kplus.VolumeMount {
  const claimOf = ({ volume }: kplus.VolumeMount): string | undefined =>
    volume._toKube().persistentVolumeClaim?.claimName;
  const claim = claimOf(mount);
  return backups && claim !== undefined && claim === claimOf(backups) ? { ...mount, volume: backups.volume } : mount;
}
