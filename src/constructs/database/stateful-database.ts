import { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import { CertificateOptions, PrometheusOptions } from './add-on-options';
import { createCertificate, createPrometheusRule, createServiceMonitor } from './add-ons';
import { completeProps } from './default-props';
import { Defaults, hasDefaults, remindOfDefaults, requireDefaults } from './defaults';
import { checkEmptyStart, FoundingRecord } from './founding-record';
import { addNetworkPolicy, checkServiceType } from './network-policy';
import { requireQuorum } from './quorum';
import { createRequest } from './request';
import { addEngine, createServerWorkload, finishServerPods } from './server-workload';
import { StatefulDatabaseProps } from './stateful-database-props';
import { dns1035Label } from '../../admission/names';
import { Accounts } from '../accounts/accounts';
import { LogicalDatabaseOptions } from '../accounts/accounts-options';
import { LogicalDatabase } from '../accounts/logical-database';
import { DatabaseConnections } from '../connections/database-connections';
import { PoolerOptions } from '../connections/options';
import { Servers } from '../connections/servers';
import { DatabaseRequest } from '../engines/database-request';
import * as kplus from '../kplus';
import { DatabasePods } from '../pods/database-pods';
import { createTasks } from '../tasks/database-tasks';
import { refuse } from '../validation/refuse';
import { requireName, requireWhole } from '../validation/require';
import { ClientService, NamedServiceOptions } from '../workload/client-service';
import { clientService, metricsService, namedService } from '../workload/services';
import { StatefulWorkload } from '../workload/stateful-workload';

/**
 * A database: servers that replicate each other, a claim for each server, Services for clients, and a disruption
 * budget. The engine chooses safe settings; to override one, set the property of that name.
 *
 * `ApiObject.of(database)` is the StatefulSet, for JSON patches. `database.workload` accepts sidecars, tolerations and
 * everything else that a StatefulWorkload has.
 */
export class StatefulDatabase extends Construct {
  /**
   * The StatefulSet with its governing Service. Other releases of cdk8s-plus than 28 take it as
   * `AnyRelease.of(database.workload)`.
   */
  public readonly workload: StatefulWorkload;

  /**
   * The host names that a certificate of the servers must be valid for: those of the Services, and a wildcard for the
   * servers. Clients in other namespaces use longer names, such as `orders-read-write.shop.svc`, which you have to add.
   */
  public readonly certificateNames: string[];

  /** The name of the Secret with the passwords of the servers themselves. Undefined if they have none. */
  public readonly credentialsSecretName?: string;

  /** @internal */
  public readonly _accounts: Accounts;

  private readonly props: StatefulDatabaseProps;
  private readonly request: DatabaseRequest;
  private readonly servers: Servers;
  private readonly connections: DatabaseConnections;
  private readonly isClosedByDefault: boolean;

  /** @throws if the engine does not support these properties */
  constructor(scope: Construct, id: string, props: StatefulDatabaseProps) {
    super(scope, id);
    requireDefaults(this, props.defaults);
    remindOfDefaults(this, props.defaults);
    this.isClosedByDefault = props.clients === undefined && hasDefaults(props, Defaults.V1_4);
    props = completeProps(props);
    const { engine } = props;
    this.props = props;
    requireWhole(this, 'replicas', props.replicas);
    if (engine.needsMajority) requireQuorum(this, engine.applicationName, props);

    const workload = createServerWorkload(this, props.name ?? id.toLowerCase(), props);
    this.workload = workload;
    this.node.defaultChild = workload;

    const pods = new DatabasePods(this, workload, props);
    const accounts = new Accounts(this, workload, props, pods);
    this._accounts = accounts;
    this.credentialsSecretName = accounts.credentials?.secretName;

    const request = createRequest(this, props, accounts);
    this.request = request;
    addEngine(this, workload, props, request);

    const services = engine.clientServices(request);
    const certificateNames = [`*.${workload.serviceName}`, ...this.addClientServices(services)];
    this.certificateNames = certificateNames;

    const servers = { scope: this, props, accounts, pods, workload, engine, request, certificateNames };
    this.servers = servers;
    this.connections = new DatabaseConnections(servers);
    accounts.connections = this.connections;

    if (request.recorded) new FoundingRecord(servers);
    else checkEmptyStart(servers);
    const metricsPort = this.addMetrics();
    finishServerPods(servers);
    const tasks = createTasks(servers);
    const { connections, isClosedByDefault } = this;
    addNetworkPolicy(servers, { connections, services, tasks, metricsPort, isClosedByDefault });
    this.addLabels(props.labels ?? {});
    accounts.start(request);
  }

  /**
   * Declares a database with a role that owns it. The running servers create both, without a restart, and never drop
   * them.
   *
   * @param name the name of the database
   * @param options its extensions, its owner, and the password of the owner
   * @throws if the engine cannot do that, or does not allow the names
   */
  public addDatabase(name: string, options: LogicalDatabaseOptions = {}): LogicalDatabase {
    return LogicalDatabase._of(this._accounts, this._accounts.addDatabase(name, options));
  }

  /**
   * A database that `addDatabase` or the engine's option `databases` has declared.
   *
   * @param name the name of the database
   * @throws if there is none
   */
  public database(name: string): LogicalDatabase {
    return LogicalDatabase._of(this._accounts, this._accounts.database(name));
  }

  /**
   * Adds PgBouncer in front of the primary of PostgreSQL. All workloads that you `connect` then go through it, with the
   * same roles and passwords. Migrations do not.
   *
   * @param options the mode and the settings of the pool
   * @returns the Deployment, for JSON patches
   * @throws if the engine is not PostgreSQL
   */
  public addPooler(options: PoolerOptions = {}): ApiObject {
    return this.connections.addPooler(options);
  }

  /**
   * Adds a Certificate of cert-manager, which fills the Secret `tlsSecretName`. It has all `certificateNames`, also
   * those of later calls.
   *
   * @param options its issuer
   * @returns the Certificate, for JSON patches
   * @throws if there is no `tlsSecretName`
   */
  public addCertificate(options: CertificateOptions): ApiObject {
    return createCertificate(this.servers, options);
  }

  /**
   * Adds a ServiceMonitor of the Prometheus operator, which collects the `metrics` of each server.
   *
   * @param options the labels that your Prometheus selects
   * @returns the ServiceMonitor, for JSON patches
   * @throws if the database has no `metrics`
   */
  public addMonitor(options: PrometheusOptions = {}): ApiObject {
    return createServiceMonitor(this.servers, options);
  }

  /**
   * Adds a PrometheusRule with alerts for the servers, volumes, logins, backups and certificate of this database. They
   * need the metrics of kube-state-metrics and the kubelet.
   *
   * @param options the labels that your Prometheus selects
   * @returns the PrometheusRule, for JSON patches
   */
  public addAlerts(options: PrometheusOptions = {}): ApiObject {
    return createPrometheusRule(this.servers, options);
  }

  /**
   * The host name of the database for clients in the same namespace.
   *
   * @param service a Service of the engine, such as `read-write`
   * @throws if the engine has no such Service
   */
  public clientHost(service: string): string {
    return `${this.workload.name}-${this.serviceOfEngine(service).name}`;
  }

  /**
   * Adds a Service under a name that clients know already, such as that of a chart which the database replaces. If the
   * database has a Service of this name, such as `<name>-metrics`, the new one takes its place.
   *
   * @param name the whole name of the Service
   * @param options its ports, and the servers that it leads to
   * @returns the Service, for JSON patches
   * @throws if the name is not valid, or if the engine has no Service as in `like`
   */
  public addService(name: string, options: NamedServiceOptions): ApiObject {
    requireName(this, 'the name of a Service', name, dns1035Label);
    if (this.isClosedByDefault) checkServiceType(this, options.type);
    const like = options.like === undefined ? undefined : this.serviceOfEngine(options.like);
    const namesake = this.node.children
      .filter(ApiObject.isApiObject)
      .find((each) => each.kind === 'Service' && each.name === name);
    if (namesake) this.node.tryRemoveChild(namesake.node.id);
    const labels = { ...this.props.labels, ...options.labels };
    if (!this.certificateNames.includes(name) && !name.endsWith('-metrics')) this.certificateNames.push(name);
    return namedService(this, `NamedService-${name}`, name, this.workload, like, { ...options, labels });
  }

  /**
   * The environment variables for an application in the same namespace that uses a database which the engine declares:
   * address, name, user, and the password from its Secret. If the application reads the usual variables, write
   * `envVariables: database.clientEnvironment('shop')`. With `clients`, the NetworkPolicy lets such pods in.
   *
   * @param name the name of the database
   * @throws if the engine declares no such database
   * @deprecated Write `database(name).connect(workload)`, which adds the Deployment `<name>-accounts`.
   */
  public clientEnvironment(name: string): { [name: string]: kplus.EnvValue } {
    return this.connections.environment(name);
  }

  /**
   * Accepts a finding of `prove`. It stays in every report, with the reason, but does not fail the run.
   *
   * @param rule the id of the rule, such as `order/update`
   * @param reason why the finding is acceptable here, at least 10 characters on one line
   */
  public accept(rule: string, reason: string): void {
    this.workload.accept(rule, reason);
  }

  /** Returns the names of the Services. */
  private addClientServices(services: readonly ClientService[]): string[] {
    for (const service of services) clientService(this, this.workload, service, this.props.clientServices);
    return services.map((service) => `${this.workload.name}-${service.name}`);
  }

  /** Returns the port of the metrics, if there are any. */
  private addMetrics(): number | undefined {
    if (!this.props.metrics) return undefined;
    const port = this.props.engine.addMetrics(this.workload, this.request);
    if (port !== undefined) metricsService(this, this.workload, port);
    return port;
  }

  private serviceOfEngine(name: string): ClientService {
    const services = this.props.engine.clientServices(this.request);
    return (
      services.find((each) => each.name === name) ??
      refuse(
        this,
        `the engine ${this.props.engine.applicationName} has no Service '${name}'`,
        'clients could not resolve the name',
        `Write one of ${services.map((each) => each.name).join(', ')}`,
      )
    );
  }

  private addLabels(labels: { [key: string]: string }): void {
    for (const object of this.node.findAll().filter((construct) => ApiObject.isApiObject(construct)) as ApiObject[]) {
      for (const [key, value] of Object.entries(labels)) object.metadata.addLabel(key, value);
    }
  }
}
