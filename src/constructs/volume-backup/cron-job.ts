import { ApiObject, Cron, Duration } from 'cdk8s';
import { Construct } from 'constructs';
import { Restic, resticContainer } from './restic';
import { Server } from './server';
import { BACKUPS_OF_LABEL } from '../../manifest/volume-backups';
import { TaskScheduling } from '../bucket/backups';
import { identityLabels } from '../bucket/defaults';
import { NOBODY, RESTRICTED } from '../pod-parts/container-parts';
import { ignoreDisruptions } from '../pod-parts/disruptions';
import { followServers } from '../pod-parts/follow-servers';
import { askForNativeSidecars, joinMesh } from '../pod-parts/meshes';
import { placement } from '../pod-parts/placement';
import { labelFrom, MAX_CRON_JOB_NAME } from '../render/names';
import { editRendered } from '../render/phases';
import { plainObject } from '../render/plain-object';
import { Pod } from '../render/workloads';

export type VolumeRole = 'backup' | 'verify';

export const cronJobName = (workload: ApiObject, role: VolumeRole): string =>
  labelFrom(workload.name, role, MAX_CRON_JOB_NAME);

/** No selector of the workload matches these, so its Services and its budget ignore the pods of the CronJobs. */
export const cronJobLabels = (workload: ApiObject): { [key: string]: string } => ({
  [BACKUPS_OF_LABEL]: cronJobName(workload, 'backup').replace(/-backup$/, ''),
});

interface Rendered {
  readonly server: Server;
  readonly isStopped: boolean;
  readonly restic: Pick<Restic, 'command' | 'repository' | 'variables' | 'resources'>;
}

interface VolumeCronJobProps {
  readonly workload: ApiObject;
  readonly schedule: Cron;
  readonly timeout: Duration;
  readonly scheduling?: TaskScheduling;
  /** It is called at synthesis. */
  readonly render: () => Rendered;
}

/** A CronJob that asks for the backups of volumes, or verifies them. It mounts no PVC, so it runs on any node. */
export class VolumeCronJob extends Construct {
  public readonly name: string;

  constructor(
    scope: Construct,
    public readonly role: VolumeRole,
    private readonly props: VolumeCronJobProps,
  ) {
    super(scope, role);
    const { workload } = props;
    this.name = cronJobName(workload, role);
    const metadata = { name: this.name, namespace: workload.metadata.namespace, labels: cronJobLabels(workload) };
    const cronJob = plainObject(this, 'Resource', 'batch/v1', 'CronJob', metadata, () => this.spec());
    editRendered(cronJob, 'complete', (json) => ignoreDisruptions(json, json.spec.jobTemplate.spec.template));
  }

  private spec(): object {
    const { schedule, timeout, workload, render } = this.props;
    const rendered = render();
    return {
      schedule: schedule.expressionString,
      suspend: rendered.isStopped || undefined,
      concurrencyPolicy: 'Forbid',
      // Without a deadline, the controller gives up after 100 missed schedules.
      startingDeadlineSeconds: 3600,
      jobTemplate: {
        metadata: { labels: cronJobLabels(workload) },
        spec: { activeDeadlineSeconds: timeout.toSeconds(), backoffLimit: 2, template: this.pod(rendered) },
      },
    };
  }

  private pod({ server, restic }: Rendered): Pod {
    const bucket = restic.repository.bucket._spec;
    const { container, volumes } = resticContainer({
      ...restic,
      name: this.role,
      securityContext: { ...RESTRICTED, runAsUser: server.user ?? NOBODY },
      server: server.container,
    });
    const { imagePullSecrets, serviceAccountName } = server.pod.spec;
    const pod: Pod = {
      metadata: { labels: { ...identityLabels(bucket), ...cronJobLabels(this.props.workload) } },
      spec: {
        restartPolicy: 'Never',
        serviceAccountName: bucket.serviceAccountName ?? serviceAccountName,
        automountServiceAccountToken: false,
        enableServiceLinks: false,
        securityContext: { runAsNonRoot: true },
        imagePullSecrets,
        containers: [container],
        volumes,
        ...placement(this.props.scheduling),
      },
    };
    followServers(pod, server.pod);
    joinMesh(pod, server.pod);
    askForNativeSidecars(pod);
    return pod;
  }
}
