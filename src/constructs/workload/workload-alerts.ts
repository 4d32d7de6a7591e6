/** The alerts of a StatefulWorkload, and the alerts for the backups of any workload. */
import { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import { growthOf } from './volume-growth';
import { absenceAlert, absentSet, Alert, cronJobAlerts, growingAlerts, setAlerts } from '../alerts/alerts';
import { selector } from '../alerts/series';
import * as kplus from '../kplus';
import { renderedWithoutEdits } from '../render/phases';
import { volumeCronJobs } from '../volume-backup/backed-up-volumes';

const isStopped = (workload: ApiObject): boolean => renderedWithoutEdits(workload).spec.replicas === 0;

export function workloadAlerts(workload: kplus.Workload): Alert[] {
  const set = ApiObject.of(workload);
  const growing = growthOf(workload)?.volumes ?? [];
  return [
    ...setAlerts({ workload }),
    ...backupAlerts(workload, set),
    ...(isStopped(set) ? [] : [absenceAlert([absentSet({ workload })])]),
    ...growing.flatMap(({ name, maxStorage }) =>
      growingAlerts({ workload }, `${name}-${workload.name}-[0-9]+`, maxStorage),
    ),
  ];
}

/** The CronJobs of a stopped workload are suspended on purpose. A CronJob that is gone has no series that could be late. */
export function backupAlerts(scope: Construct, workload: ApiObject): Alert[] {
  const cronJobs = isStopped(workload) ? [] : volumeCronJobs(scope);
  return cronJobs.flatMap(({ role, name }) => {
    const own = selector({ workload }, `cronjob="${name}"`);
    return cronJobAlerts([{ role, own }]).map((alert) => ({
      ...alert,
      expr: `${alert.expr} or absent(kube_cronjob_created${own})`,
    }));
  });
}
