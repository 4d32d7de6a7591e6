import { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import type { DatabaseConnections } from '../connections/database-connections';
import * as kplus from '../kplus';
import { taskLabels } from '../model/names';
import { Servers } from '../model/servers';
import { metadataFor } from '../render/plain-object';
import type { TaskAccess } from '../tasks/database-tasks';
import { warn } from '../validation/refuse';
import { ClientService } from '../workload/options/client-service';
import { openForAdmitted } from '../pod-parts/admitted';
import { admit } from '../pod-parts/peer';

/** The clients of the servers, and the ports that are open to them. */
export interface DatabaseAccess {
  /** The workloads that are clients without being listed. */
  readonly connections: DatabaseConnections;
  readonly services: readonly ClientService[];
  /** The Jobs that connect as clients do, such as `backup`. */
  readonly tasks: readonly TaskAccess[];
  readonly metricsPort?: number;
}

/**
 * Servers may connect to each other on every port, clients and tasks to the ports for clients, and collectors to
 * the port for metrics. All other connections to the servers are refused.
 */
export function addNetworkPolicy({ scope, workload, props }: Servers, access: DatabaseAccess): void {
  const clients = props.clients ?? [];
  const portNumbers = [...new Set(access.services.flatMap(podPortsOf))];
  const pods = (id: string, labels: { [key: string]: string }) => kplus.Pods.select(scope, id, { labels });
  const servers = pods('Servers', workload.matchLabels);
  const policy = new kplus.NetworkPolicy(scope, 'NetworkPolicy', {
    metadata: metadataFor(workload, workload.name),
    selector: servers,
    ingress: { default: kplus.NetworkPolicyTrafficDefault.DENY },
  });
  const clientPorts = portNumbers.map((port) => kplus.NetworkPolicyPort.tcp(port));
  policy.addIngressRule(servers);
  for (const client of clients) admit(policy, client, portNumbers);
  for (const { role, ports } of access.tasks) {
    const more = ports.map((port) => kplus.NetworkPolicyPort.tcp(port));
    policy.addIngressRule(pods(`Task-${role}`, taskLabels(workload, role)), [...clientPorts, ...more]);
  }
  if (access.metricsPort !== undefined) {
    for (const collector of collectorsOf(scope, props)) admit(policy, collector, [access.metricsPort]);
  }
  access.connections.admitIn(ApiObject.of(policy), portNumbers, clients, props.clients === undefined);
  openForAdmitted(ApiObject.of(policy), ApiObject.of(workload));
}

const podPortsOf = ({ port, targetPort = port, tlsPort, tlsTargetPort = tlsPort }: ClientService): number[] =>
  tlsTargetPort === undefined ? [targetPort] : [targetPort, tlsTargetPort];

function collectorsOf(scope: Construct, { metricsClients }: Servers['props']): kplus.INetworkPolicyPeer[] {
  if (metricsClients) return metricsClients;
  warn(
    scope,
    'there are metrics, and metricsClients is not set',
    'the NetworkPolicy lets nobody read them',
    "Name the namespace of Prometheus: metricsClients: [Namespaces.select(chart, 'prometheus', { names: ['monitoring'] })]",
  );
  return [];
}
