/** The Services for clients, and what a client outside of the cluster needs beside them. */
import { ApiObject } from 'cdk8s';
import { hasCertificate } from './certificate';
import { dnsSubdomain } from '../../admission/names';
import * as kplus from '../kplus';
import { Servers } from '../model/servers';
import { asBuiltIn, namedServices } from '../toolkit/base/built-in-engine';
import { refuse, warn } from '../validation/refuse';
import { requireName } from '../validation/require';
import { ClientService, ClientServiceOptions, NamedServiceOptions } from '../workload/options/client-service';
import { addressBlockOf } from '../pod-parts/peer';
import { clientService } from '../workload/services';

/** The annotations of external-dns that name a Service. */
const HOST_NAME = /^external-dns\..*\/(internal-)?hostname$/;

export function addClientServices(servers: Servers): ClientService[] {
  const { certificateNames, engine, props, request, scope, workload } = servers;
  servers.useService = (name) => useStandbyService(servers, name);
  for (const name of Object.keys(props.clientServicesByName ?? {})) serviceOfEngine(servers, name);
  const services = engine.clientServices(request);
  addNames(certificateNames, [`*.${workload.serviceName}`, ...services.map(({ name }) => `${workload.name}-${name}`)]);
  for (const service of services) addClientService(servers, service);
  warnOfSharedName(
    scope,
    services.map((service) => optionsOf(servers, service)),
  );
  return services;
}

function addClientService(servers: Servers, service: ClientService): ApiObject {
  const options = optionsOf(servers, service);
  const created = clientService(servers.scope, servers.workload, service, options);
  serveOutside(servers, { ...options, ports: [{ port: service.port }] });
  return created;
}

/** Creates the Service for the standbys, if this is its name. */
function useStandbyService(servers: Servers, name: string | undefined): void {
  const { certificateNames, engine, request, scope, workload } = servers;
  const service = asBuiltIn(engine)?.standbyService;
  if (service === undefined || name !== service.name || scope.node.tryFindChild(`Service-${name}`)) return;
  if (request.replicas === 1) {
    refuse(
      scope,
      `the Service '${name}' is used, and there is one server`,
      'it would lead nowhere',
      'Write 3 replicas, or the Service read-only',
    );
  }
  addNames(certificateNames, [`${workload.name}-${name}`]);
  const created = addClientService(servers, service);
  for (const label of Object.entries(servers.props.labels ?? {})) created.metadata.addLabel(...label);
}

/** @throws if the engine has no such Service */
export function serviceOfEngine(servers: Servers, name: string): ClientService {
  const { engine, request, scope } = servers;
  const services = namedServices(engine, request);
  useStandbyService(servers, name);
  return (
    services.find((each) => each.name === name) ??
    refuse(
      scope,
      `the engine ${engine.applicationName} has no Service '${name}'`,
      'clients could not resolve the name',
      `Write one of ${services.map((each) => each.name).join(', ')}`,
    )
  );
}

/** Puts the names of a Service into the certificate, and warns of what would keep its outside clients away. */
export function serveOutside(servers: Servers, options: NamedServiceOptions): void {
  const { certificateNames } = servers;
  const { dnsNames, type } = options;
  for (const name of dnsNames ?? []) requireHostName(servers, name);
  addNames(certificateNames, dnsNames ?? []);
  if (type !== kplus.ServiceType.LOAD_BALANCER && type !== kplus.ServiceType.NODE_PORT) return;
  warnOfPolicy(servers, options);
  if (dnsNames === undefined) warnOfCertificate(servers, type);
  warnOfDiscovery(servers, options);
}

function warnOfDiscovery({ engine, profile, request, scope }: Servers, { ports, type }: NamedServiceOptions): void {
  const discovery = engine.clientServices(request).find(({ name }) => name === profile.discoveryService);
  if (discovery === undefined || !ports.some(({ port, targetPort = port }) => targetPort === discovery.port)) return;
  warn(
    scope,
    `a Service for the port ${discovery.port} of ${engine.applicationName} has the type ${type}`,
    'its clients go on to the names that the members advertise, which resolve only within the cluster',
    'Run the clients in the cluster, or in a network that resolves these names and reaches the pods',
  );
}

function optionsOf({ props }: Servers, { name }: ClientService): ClientServiceOptions {
  const [shared, own] = [props.clientServices, props.clientServicesByName?.[name]];
  if (own === undefined) return shared ?? {};
  return { ...shared, ...own, annotations: { ...shared?.annotations, ...own.annotations } };
}

function addNames(certificateNames: string[], names: readonly string[]): void {
  for (const name of names) if (!certificateNames.includes(name)) certificateNames.push(name);
}

function requireHostName({ scope }: Servers, name: string): void {
  if (/^[\d.]+$/.test(name)) {
    refuse(scope, `dnsNames has '${name}'`, 'clients match no address against a DNS name', 'Write a host name');
  }
  requireName(scope, 'a name in dnsNames', name.replace(/^\*\./, ''), dnsSubdomain);
}

function warnOfPolicy({ props, scope }: Servers, { externalTrafficPolicy, type }: ClientServiceOptions): void {
  const blocks = (props.clients ?? []).flatMap((client) => addressBlockOf(client) ?? []);
  if (blocks.length === 0) {
    warn(
      scope,
      `a Service has the type ${type}, and clients has no address block`,
      'the NetworkPolicy admits no address outside of the cluster',
      "Name the addresses: clients: [NetworkPolicyIpBlock.ipv4(chart, 'office', '10.0.0.0/8')]",
    );
  }
  if (externalTrafficPolicy !== undefined || blocks.some(({ cidr }) => cidr.endsWith('/0'))) return;
  warn(
    scope,
    `a Service has the type ${type}, and no externalTrafficPolicy`,
    "the NetworkPolicy would see the address of a node in place of the client's",
    'Write externalTrafficPolicy: ExternalTrafficPolicy.LOCAL, or CLUSTER if clients has the addresses of the nodes',
  );
}

/** At synthesis, because `addCertificate` comes later. */
function warnOfCertificate({ scope, workload, accounts }: Servers, type: kplus.ServiceType): void {
  const validate = (): string[] => {
    if (!hasCertificate(scope) && (accounts.issuance === undefined || accounts.issuance.isOptional)) return [];
    warn(
      scope,
      `a Service has the type ${type}, and no dnsNames`,
      'a client that verifies the host name rejects a certificate without it',
      "Write dnsNames: ['db.example.com'] in the options of the Service, or [] if the certificate needs no further name",
    );
    return [];
  };
  workload.node.addValidation({ validate });
}

function warnOfSharedName(scope: Servers['scope'], services: readonly ClientServiceOptions[]): void {
  const annotations = services.flatMap((options) => Object.entries(options.annotations ?? {}));
  const names = annotations.filter(([key]) => HOST_NAME.test(key)).map((entry) => entry.join(': '));
  const shared = names.find((name, index) => names.indexOf(name) < index);
  if (shared === undefined) return;
  warn(
    scope,
    `several Services have the annotation ${shared}`,
    'the name could lead to any of them, and so a writer to a replica',
    'Give each Service its own in clientServicesByName',
  );
}
