import { ApiObject, Cron, Lazy } from 'cdk8s';
import { Construct } from 'constructs';
import { checkVolumeBackups, Source, sourceOf } from './check-options';
import { cronJobLabels, cronJobName, VolumeCronJob } from './cron-job';
import { addBackupContainers, addRestoreContainer, requireRoom } from './pod-edit';
import { WORK_FOLDER } from './restic';
import { Server, serverOf } from './server';
import { ALL_MEMBERS, BACKUP_PORT, VOLUME_SCRIPTS } from '../../manifest/volume-backups';
import { Backups, MemberData } from '../bucket/backups';
import { BACKUP_TIMEOUT } from '../bucket/defaults';
import { InitialData } from '../bucket/initial-data';
import { admitTo } from '../pod-parts/admitted';
import { podsRule } from '../pod-parts/peer';
import { labelFrom } from '../render/names';
import { editRendered, renderedWithoutEdits } from '../render/phases';
import { plainObject } from '../render/plain-object';
import { podSelectorOf, requirePod } from '../render/workloads';
import { script } from '../scripts/script';
import { refuse } from '../validation/refuse';

const ID = 'VolumeBackups';

interface Properties {
  readonly backups?: Backups;
  readonly initialData?: InitialData;
}

/** The CronJobs of the volumes that are backed up in this scope. */
export const volumeCronJobs = ({ node }: Construct): VolumeCronJob[] =>
  node.tryFindChild(ID)?.node.children.filter((child) => child instanceof VolumeCronJob) ?? [];

/** The backups and the restore of the volumes of one StatefulSet or Deployment. It edits the pods when they are rendered. */
export class BackedUpVolumes extends Construct {
  private readonly backups?: Backups;
  private readonly source?: Source;

  constructor(
    scope: Construct,
    private readonly workload: ApiObject,
    { backups, initialData }: Properties,
  ) {
    super(scope, ID);
    if (backups !== undefined) checkVolumeBackups(scope, backups);
    this.backups = backups;
    this.source = initialData && sourceOf(scope, initialData);
    const settings = this.source && workload.kind === 'StatefulSet' ? this.addSettings() : undefined;
    // After `connect`, so that the command gets the variables of the server, and restic gets no login.
    editRendered(workload, 'finish', (json) => this.editPods(json, settings));
    if (backups !== undefined) this.addCronJobs(backups);
  }

  private editPods(json: any, settings: string | undefined): void {
    const { backups, source, workload } = this;
    requireRoom(workload, requirePod(workload, json));
    const server = serverOf(workload, json, backups?._options);
    if (source) addRestoreContainer(workload, json, server, { source, settings, members: backups?._options.members });
    if (backups) addBackupContainers(workload, json, server, backups);
  }

  private addSettings(): string {
    const { workload } = this;
    const metadata = { name: labelFrom(workload.name, 'restore'), namespace: workload.metadata.namespace };
    const data = Lazy.any({
      produce: () => ({ replicas: String(renderedWithoutEdits(workload).spec.replicas ?? '') }),
    });
    new ApiObject(this, 'Settings', { apiVersion: 'v1', kind: 'ConfigMap', metadata, data });
    return metadata.name;
  }

  private addCronJobs({ _bucket: bucket, _options: options }: Backups): void {
    const { workload } = this;
    const {
      encryptionSecretName,
      retention,
      schedule = Cron.daily(),
      scheduling,
      timeout = BACKUP_TIMEOUT,
      verify,
    } = options;
    const repository = { bucket, name: workload.name, encryptionSecretName };
    const SERVICE = this.addService();
    const common = { workload, timeout, scheduling };
    new VolumeCronJob(this, 'backup', {
      ...common,
      schedule,
      render: () => {
        const { MEMBERS, ...pods } = this.readPods();
        const command = ['sh', '-c', script(VOLUME_SCRIPTS.request, { port: BACKUP_PORT, work_folder: WORK_FOLDER })];
        const variables = { SERVICE, MEMBERS, RETENTION_DAYS: retention && String(retention.toDays()) };
        return { ...pods, restic: { command, repository, variables, resources: options.resources } };
      },
    });
    if (verify === undefined) return;
    new VolumeCronJob(this, 'verify', {
      ...common,
      schedule: verify.schedule,
      render: () => {
        const { MEMBERS, ...pods } = this.readPods();
        const command = ['sh', '-c', script(VOLUME_SCRIPTS.verify, { work_folder: WORK_FOLDER })];
        const readable = { ...repository, bucket: bucket._withKey(verify.secretName) };
        const resources = verify.resources ?? options.resources;
        return { ...pods, restic: { command, repository: readable, variables: { MEMBERS }, resources } };
      },
    });
  }

  /** Its name has the addresses of the pods that are ready. */
  private addService(): string {
    const { workload } = this;
    const labels = cronJobLabels(workload);
    const metadata = { name: cronJobName(workload, 'backup'), namespace: workload.metadata.namespace, labels };
    plainObject(this, 'Service', 'v1', 'Service', metadata, () => {
      const json = renderedWithoutEdits(workload);
      const { matchLabels, matchExpressions } = podSelectorOf(json) ?? {};
      const selector = matchExpressions?.length ? requirePod(workload, json).metadata?.labels : matchLabels;
      return { clusterIP: 'None', selector, ports: [{ name: 'tcp-backup', port: BACKUP_PORT }] };
    });
    admitTo(workload, () => podsRule({ matchLabels: labels }, undefined, [BACKUP_PORT]));
    return metadata.name;
  }

  private readPods(): { server: Server; isStopped: boolean; MEMBERS: string } {
    const json = renderedWithoutEdits(this.workload);
    const server = serverOf(this.workload, json, this.backups!._options);
    return { server, isStopped: json.spec.replicas === 0, MEMBERS: this.membersOf(json, server) };
  }

  private membersOf({ spec: { replicas, volumeClaimTemplates = [] } }: any, { roots }: Server): string {
    const { members } = this.backups!._options;
    const where = this.node.scope!;
    const hasOwnClaims = volumeClaimTemplates.some(({ metadata }: any) =>
      roots.some(({ name }) => name === metadata.name),
    );
    if (!hasOwnClaims && members === MemberData.OWN)
      refuse(where, 'backups has MemberData.OWN', 'all pods share the PVCs that are backed up', 'Leave members out');
    if (!hasOwnClaims || members === MemberData.SAME) return ALL_MEMBERS;
    if (members === undefined && !(replicas <= 1)) {
      refuse(
        where,
        'backups does not say which data each member has',
        'a backup of one member can lack the data of the others',
        'Write members: MemberData.SAME if each member has all data, and otherwise members: MemberData.OWN',
      );
    }
    return replicas === undefined
      ? refuse(
          where,
          'backups has MemberData.OWN, and the StatefulSet has no replicas',
          'a backup has to know whether it has all members',
          'Write replicas',
        )
      : String(replicas);
  }
}
