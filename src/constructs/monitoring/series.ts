/** The series of Prometheus that belong to a database, for its alerts and its dashboard. */
import { type Series, Signals } from '../model/contract/engine-profile';
import { Servers } from '../model/servers';
import { objectsIn } from '../render/workloads';
import { Task } from '../tasks/task';

export interface Monitored extends Servers {
  /** Stands in for the namespace of a chart that has none. Without it, the series of all namespaces count. */
  readonly namespaceVariable?: string;
}

export const FREE_BYTES = 'kubelet_volume_stats_available_bytes';
export const CAPACITY_BYTES = 'kubelet_volume_stats_capacity_bytes';
export const ON_CLAIM = 'on (namespace, persistentvolumeclaim)';

export function selector({ workload, namespaceVariable }: Monitored, matchers: string): string {
  const namespace = workload.metadata.namespace ?? namespaceVariable;
  return namespace === undefined ? `{${matchers}}` : `{namespace="${namespace}", ${matchers}}`;
}

function serverSeries(servers: Monitored): Series {
  const pods = `pod=~"${servers.workload.name}-[0-9]+"`;
  return (name, matchers) => name + selector(servers, matchers ? `${pods}, ${matchers}` : pods);
}

/** Has a sample for each PVC of the servers. */
export const serverClaims = (servers: Monitored): string =>
  serverSeries(servers)('kube_pod_spec_volumes_persistentvolumeclaims_info');

export function signalsOf(servers: Monitored): Signals {
  const { profile, props } = servers;
  return props.metrics ? profile.exporter.signals(serverSeries(servers), props.replicas) : {};
}

/** The role of each CronJob, such as `backup`, with the selector of its series. */
export function cronJobsOf(servers: Monitored): { role: string; own: string }[] {
  return objectsIn(servers.scope).flatMap(({ kind, name, node }) => {
    if (kind !== 'CronJob' || !(node.scope instanceof Task)) return [];
    return { role: node.scope.role, own: selector(servers, `cronjob="${name}"`) };
  });
}
