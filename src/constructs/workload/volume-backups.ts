import { ApiObject } from 'cdk8s';
import { Construct, IConstruct } from 'constructs';
import { requireGuarantees } from './checks/argument-checks';
import { Guarantee } from './options/guarantee';
import { addGuarantees } from './stated-guarantees';
import { backupAlerts } from './workload-alerts';
import { statedBy } from '../../manifest/stated';
import { GUARANTEES_ANNOTATION } from '../../manifest/annotations';
import { PrometheusOptions, prometheusRule } from '../alerts/prometheus-rule';
import { Backups } from '../bucket/backups';
import { InitialData } from '../bucket/initial-data';
import { workloadObject } from '../render/workloads';
import { refuse } from '../validation/refuse';
import { BackedUpVolumes } from '../volume-backup/backed-up-volumes';
import { cronJobName } from '../volume-backup/cron-job';

/** Properties of `VolumeBackups`. Write `backups`, `initialData` or both. */
export interface VolumeBackupsProps {
  /** A Deployment or a StatefulSet: of any release of cdk8s-plus, an ApiObject, or a scope with one of them. */
  readonly workload: IConstruct;

  /**
   * The backups of its PVCs, such as `Backups.toBucket(bucket, { immutablePaths: ['/uploads'] })`.
   *
   * @default - none
   */
  readonly backups?: Backups;

  /**
   * The backups that are restored into its empty PVCs before a pod starts: `InitialData.fromBackups(bucket)`.
   *
   * @default - the PVCs start empty
   */
  readonly initialData?: InitialData;
}

/**
 * Backs up and restores the PVCs of any Deployment or StatefulSet. It adds containers to the pods, so they restart.
 *
 * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/reference/volume-backups.md
 */
export class VolumeBackups extends Construct {
  private readonly workload: ApiObject;

  /** @throws if the options cannot work, or if the workload is of another kind */
  constructor(scope: Construct, id: string, props: VolumeBackupsProps) {
    super(scope, id);
    if (props?.workload?.node === undefined || (props.backups ?? props.initialData) === undefined) {
      const instead = 'Write { workload: deployment, backups: Backups.toBucket(bucket, options) }';
      refuse(this, 'there is no workload, or neither backups nor initialData', 'nothing would be backed up', instead);
    }
    this.workload = workloadObject(props.workload);
    const { kind, apiGroup, name } = this.workload;
    if (apiGroup !== 'apps' || !['Deployment', 'StatefulSet'].includes(kind)) {
      const instead = 'Pass the Deployment or StatefulSet that mounts the PVC';
      refuse(this, `the workload is the ${kind} '${name}'`, 'a backup runs in a pod that keeps running', instead);
    }
    new BackedUpVolumes(this, this.workload, props);
  }

  /**
   * States recovery points in an annotation of the workload. `prove` fails unless the backups keep them.
   *
   * @param guarantees such as `Guarantee.losesAtMost(Duration.hours(25), Outage.CLUSTER)`
   * @throws for any other kind of guarantee
   */
  public require(...guarantees: Guarantee[]): void {
    requireGuarantees(this, guarantees);
    const annotations = { [GUARANTEES_ANNOTATION]: guarantees.map(({ text }) => text).join('\n') };
    if (statedBy({ metadata: { annotations } }).stated.some(({ id }) => id !== 'stated/loses-at-most')) {
      const instead =
        'Write only Guarantee.losesAtMost here. For a StatefulSet, write the others in AnyStatefulSet.require';
      refuse(this, 'require has a guarantee about pods', 'backups decide only recovery points', instead);
    }
    addGuarantees(this.workload.metadata, guarantees);
  }

  /**
   * Adds a PrometheusRule with alerts for a backup or a verification that is late. They need kube-state-metrics.
   *
   * @param options the labels that your Prometheus selects
   * @returns the PrometheusRule, for JSON patches
   */
  public addAlerts(options: PrometheusOptions = {}): ApiObject {
    const { labels, runbookUrl } = options;
    const { workload } = this;
    const metadata = { name: cronJobName(workload, 'backup'), namespace: workload.metadata.namespace, labels };
    return prometheusRule(this, { metadata, kind: 'CronJob', runbookUrl }, () => backupAlerts(this, workload));
  }
}
