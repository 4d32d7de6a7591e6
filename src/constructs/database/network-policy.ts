import { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import type { DatabaseConnections } from '../connections/database-connections';
import * as kplus from '../kplus';
import { taskLabels } from '../model/names';
import { Servers } from '../model/servers';
import { metadataFor, plainObject } from '../render/plain-object';
import type { TaskAccess } from '../tasks/database-tasks';
import { refuse, warn } from '../validation/refuse';
import { ClientService } from '../workload/options/client-service';
import { admit } from '../workload/peer';
import type { StatefulWorkload } from '../workload/stateful-workload';

/** The clients of the servers, and the ports that are open to them. */
export interface DatabaseAccess {
  /** The workloads that are clients without being listed. */
  readonly connections: DatabaseConnections;
  readonly services: readonly ClientService[];
  /** The Jobs that connect as clients do, such as `backup`. */
  readonly tasks: readonly TaskAccess[];
  readonly metricsPort?: number;
  /** Whether the defaults have given the database `clients: []`. */
  readonly isClosedByDefault: boolean;
}

/** Adds the NetworkPolicy of the servers, if the user restricts the clients or the engine has private ports. */
export function addNetworkPolicy(servers: Servers, access: DatabaseAccess): void {
  const { scope, workload, props, engine, request } = servers;
  const privatePorts = engine.privatePorts(request);
  if (props.clients ?? props.defaultDeny) return clientsOnlyPolicy(servers, access);
  if (props.metricsClients) {
    refuse(
      scope,
      'there is metricsClients, and clients is not set',
      'with these defaults, no NetworkPolicy closes the metrics port',
      'Write clients: [], which admits the connected workloads',
    );
  }
  if (privatePorts.length > 0) privatePortsPolicy(scope, workload, privatePorts);
}

/**
 * Servers may connect to each other on every port, clients and tasks to the ports for clients, and collectors to
 * the port for metrics. All other connections to the servers are refused.
 */
function clientsOnlyPolicy({ scope, workload, props }: Servers, access: DatabaseAccess): void {
  const clients = props.clients ?? [];
  const portNumbers = [...new Set(access.services.map(({ port, targetPort }) => targetPort ?? port))];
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
  access.connections.admitIn(ApiObject.of(policy), portNumbers, clients, access.isClosedByDefault);
}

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

const LAST_PORT = 65535;

/** Closes some TCP ports to everybody but the servers. All other ports stay open, also the ports of side-cars. */
function privatePortsPolicy(scope: Construct, workload: StatefulWorkload, ports: readonly number[]): void {
  const closed = [...ports].sort((a, b) => a - b);
  const open = [0, ...closed]
    .map((below, index) => ({ protocol: 'TCP', port: below + 1, endPort: (closed[index] ?? LAST_PORT + 1) - 1 }))
    .filter(({ port, endPort }) => port <= endPort);
  const { name, matchLabels } = workload;
  const metadata = metadataFor(workload, name);
  // The peers of cdk8s-plus cannot say "everybody", which is a rule without `from`.
  plainObject(scope, 'NetworkPolicy', 'networking.k8s.io/v1', 'NetworkPolicy', metadata, () => ({
    podSelector: { matchLabels },
    policyTypes: ['Ingress'],
    ingress: [{ from: [{ podSelector: { matchLabels } }] }, { ports: [...open, { protocol: 'UDP' }] }],
  }));
}
