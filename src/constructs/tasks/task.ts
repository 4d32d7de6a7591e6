import { ApiObject, ApiObjectMetadataDefinition } from 'cdk8s';
import * as kplus from '../kplus';
import { TaskProps, TaskSchedule } from '../model/contract/task-plan';
import { taskLabels } from '../model/names';
import { placedPod } from '../pods/supporting-pod';
import { hashOfText, MAX_CRON_JOB_NAME, MAX_JOB_NAME, shortHash } from '../render/names';
import { plainObject } from '../render/plain-object';
import { refuse } from '../validation/refuse';
import { withoutStatelessDefaults } from '../workload/container-defaults';
import type { StatefulWorkload } from '../workload/stateful-workload';

/**
 * A Job or CronJob for a database. Its pods have other labels than the servers, or the Services would send clients to
 * them.
 */
export class Task extends kplus.AbstractPod {
  public readonly resourceType = 'jobs';
  public readonly podMetadata: ApiObjectMetadataDefinition;
  protected readonly apiObject: ApiObject;

  constructor(
    workload: StatefulWorkload,
    private readonly props: TaskProps,
    schedule?: TaskSchedule,
  ) {
    super(workload, props.role, {
      // With `Never`, a failed pod and its log are kept. But a new pod would repeat the steps that succeeded: each
      // failed upload would write another backup, and push an older one out of the claim.
      restartPolicy:
        props.containers.length > 1 && props.retries === undefined
          ? kplus.RestartPolicy.ON_FAILURE
          : kplus.RestartPolicy.NEVER,
      serviceAccount: props.serviceAccount,
      securityContext: { fsGroupChangePolicy: kplus.FsGroupChangePolicy.ON_ROOT_MISMATCH, ...props.securityContext },
    });
    const containers = props.containers.map((container) =>
      withoutStatelessDefaults({ name: props.role, ...container }, props.securityContext.ensureNonRoot ?? true),
    );
    for (const container of containers.slice(0, -1)) this.addInitContainer(container);
    this.addContainer(containers[containers.length - 1]);
    const labels = taskLabels(workload, props.role);
    const name = schedule
      ? this.cronJobName(workload.name, schedule)
      : this.requireName(`${workload.name}-${props.role}-${shortHash(this.podSpec())}`, MAX_JOB_NAME);
    const metadata = { namespace: workload.metadata.namespace, labels, name };
    this.apiObject = plainObject(this, 'Resource', 'batch/v1', schedule ? 'CronJob' : 'Job', metadata, () =>
      schedule ? this.cronJobSpec(schedule, labels) : kplus.k8s.KubeJob.manifest({ spec: this.jobSpec() }).spec,
    );
    this.podMetadata = new ApiObjectMetadataDefinition({
      labels: { ...props.podLabels, ...labels },
      apiObject: this.apiObject,
    });
  }

  public get role(): string {
    return this.props.role;
  }

  private cronJobSpec({ cron, suspend }: TaskSchedule, labels: { [key: string]: string }): object {
    const spec = {
      schedule: cron.expressionString,
      suspend: suspend || undefined,
      concurrencyPolicy: 'Forbid',
      // Without a deadline, the controller gives up after 100 missed schedules.
      startingDeadlineSeconds: 3600,
      jobTemplate: { metadata: { labels }, spec: this.jobSpec() },
    };
    return kplus.k8s.KubeCronJob.manifest({ spec }).spec;
  }

  private jobSpec(): kplus.k8s.JobSpec {
    return {
      activeDeadlineSeconds: this.props.timeout?.toSeconds(),
      backoffLimit: this.props.retries,
      template: { metadata: this.podMetadata.toJson(), spec: { ...this.podSpec(), enableServiceLinks: false } },
    };
  }

  private podSpec(): kplus.k8s.PodSpec {
    return placedPod(this, this.props.scheduling, this.props.imagePullSecretNames);
  }

  private cronJobName(database: string, { isImplied }: TaskSchedule): string {
    const name = `${database}-${this.props.role}`;
    if (!isImplied || name.length <= MAX_CRON_JOB_NAME) return this.requireName(name, MAX_CRON_JOB_NAME);
    const ending = `-${hashOfText(database)}-${this.props.role}`;
    return database.slice(0, MAX_CRON_JOB_NAME - ending.length) + ending;
  }

  private requireName(name: string, limit: number): string {
    if (name.length <= limit) return name;
    return refuse(
      this,
      `the ${this.props.role} would be called '${name}', which has ${name.length} characters`,
      `the API server accepts at most ${limit}, because the name of the Job is also a label of its pods`,
      `Give the database a name that is ${name.length - limit} characters shorter`,
    );
  }
}
