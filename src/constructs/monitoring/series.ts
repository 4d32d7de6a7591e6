/** The series of Prometheus that belong to a database, for its alerts and its dashboard. */
import { selector, serverSeries, Watched } from '../alerts/series';
import { Signals } from '../model/contract/engine-profile';
import { Servers } from '../model/servers';
import { objectsIn } from '../render/workloads';
import { Task } from '../tasks/task';
import { VolumeCronJob } from '../volume-backup/cron-job';

export interface Monitored extends Servers, Pick<Watched, 'namespaceVariable'> {}

export function signalsOf(servers: Monitored): Signals {
  const { profile, props } = servers;
  return props.metrics ? profile.exporter.signals(serverSeries(servers), props.replicas) : {};
}

/** The role of each CronJob, such as `backup`, with the selector of its series. */
export function cronJobsOf(servers: Monitored): { role: string; own: string }[] {
  return objectsIn(servers.scope).flatMap(({ kind, name, node }) => {
    if (kind !== 'CronJob' || !(node.scope instanceof Task || node.scope instanceof VolumeCronJob)) return [];
    return { role: node.scope.role, own: selector(servers, `cronjob="${name}"`) };
  });
}
