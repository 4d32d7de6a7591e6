/** The series of kube-state-metrics and the kubelet that belong to a workload. */

export interface Watched {
  readonly workload: { readonly name: string; readonly metadata: { readonly namespace?: string } };
  /** Stands in for the namespace of a chart that has none. Without it, the series of all namespaces count. */
  readonly namespaceVariable?: string;
}

export const FREE_BYTES = 'kubelet_volume_stats_available_bytes';
export const CAPACITY_BYTES = 'kubelet_volume_stats_capacity_bytes';
export const ON_CLAIM = 'on (namespace, persistentvolumeclaim)';

export function selector({ workload, namespaceVariable }: Watched, matchers: string): string {
  const namespace = workload.metadata.namespace ?? namespaceVariable;
  return namespace === undefined ? `{${matchers}}` : `{namespace="${namespace}", ${matchers}}`;
}

export function serverSeries(servers: Watched): (name: string, matchers?: string) => string {
  const pods = `pod=~"${servers.workload.name}-[0-9]+"`;
  return (name, matchers) => name + selector(servers, matchers ? `${pods}, ${matchers}` : pods);
}

/** Has a sample for each PVC of the servers. */
export const serverClaims = (servers: Watched): string =>
  serverSeries(servers)('kube_pod_spec_volumes_persistentvolumeclaims_info');
