import { rememberCreation } from '../render/creations';
import { Guarantee } from '../workload/options/guarantee';
import { ApiObject } from 'cdk8s';
import { Construct, IConstruct } from 'constructs';
import { createCertificate } from './certificate';
import { serveOutside, serviceOfEngine } from './client-services';
import { DatabaseState } from './database-state';
import { dns1035Label } from '../../admission/names';
import { LogicalDatabase } from '../accounts/logical-database';
import { LogicalDatabaseOptions } from '../model/options/accounts-options';
import { PrometheusOptions } from '../alerts/prometheus-rule';
import { CertificateOptions, DashboardOptions } from '../model/options/add-on-options';
import { ConnectOptions } from '../model/options/connect-options';
import { PoolerOptions } from '../model/options/pooler-options';
import { StatefulDatabaseProps } from '../model/stateful-database-props';
import { createDashboard, createPrometheusRule, createServiceMonitor, metricsLabels } from '../monitoring/monitoring';
import { requireName } from '../validation/require';
import { NamedServiceOptions } from '../workload/options/client-service';
import { namedService } from '../workload/services';
import { StatefulWorkload } from '../workload/stateful-workload';
import { limitSizes } from '../render/phases';

/**
 * A database: replicated servers, a PVC for each server, Services for clients, and a PodDisruptionBudget. The engine
 * chooses safe settings; to override one, set the property of that name.
 *
 * `ApiObject.of(database)` is the StatefulSet, for JSON patches. `database.workload` accepts sidecars, tolerations and
 * everything else that a StatefulWorkload has.
 */
export class StatefulDatabase extends Construct {
  /**
   * The host names that a certificate of the servers must be valid for: the names of the Services, and a wildcard for
   * the servers. `connect`, `addConnectionSecret`, `addPooler` and `addService` add their names, so read this list
   * after those calls.
   */
  public readonly certificateNames: string[] = [];

  /** The name of the Secret with the passwords of the servers themselves. Undefined if they have none. */
  public readonly credentialsSecretName?: string;

  /** All private state is in one member, whose name no subclass is likely to have. */
  private readonly statefulDatabaseState: DatabaseState;

  /** @throws if the engine does not support these properties */
  constructor(scope: Construct, id: string, props: StatefulDatabaseProps) {
    super(scope, id);
    rememberCreation(this, new.target);
    limitSizes(this);
    this.statefulDatabaseState = new DatabaseState(this, id, props, this.certificateNames);
    this.credentialsSecretName = this.statefulDatabaseState.parts.accounts.credentials?.secretName;
    // A copy such as `{ ...database }` has only own properties.
    Object.defineProperty(this, 'workload', {
      enumerable: true,
      configurable: true,
      get: () => Reflect.get(Object.getPrototypeOf(this), 'workload', this),
      set: (value) => {
        Object.defineProperty(this, 'workload', { value, writable: true });
      },
    });
  }

  /**
   * The StatefulSet with its governing Service. Releases of cdk8s-plus other than 28 take it as
   * `AnyRelease.of(database.workload)`.
   */
  public get workload(): StatefulWorkload {
    return this.statefulDatabaseState.use().servers.workload;
  }

  /**
   * Declares a database with a role that owns it. The running servers create both, without a restart, and never drop
   * them.
   *
   * For PostgreSQL, MySQL, MariaDB, MongoDB, Valkey, Redis, RabbitMQ, NATS and Kafka.
   *
   * @param name the name of the database
   * @param options its owner and the owner's password. For PostgreSQL, also its extensions, locale and publications
   * @throws if the engine cannot do that, or does not allow the names
   */
  public addDatabase(name: string, options: LogicalDatabaseOptions = {}): LogicalDatabase {
    const { accounts } = this.statefulDatabaseState.use();
    return LogicalDatabase._of(accounts, accounts.addDatabase(name, options));
  }

  /**
   * A database that `addDatabase` or the engine's option `databases` has declared.
   *
   * @param name the name of the database
   * @throws if there is none
   */
  public database(name: string): LogicalDatabase {
    const { accounts } = this.statefulDatabaseState.use();
    return LogicalDatabase._of(accounts, accounts.database(name));
  }

  /**
   * Connects a workload to etcd or ZooKeeper, which have no databases and no roles. It gets the address and a client
   * certificate, and its pods a rule in the NetworkPolicy.
   *
   * @param workload a workload of cdk8s-plus, an ApiObject with a pod template, or a scope with one of them
   * @param options the application's own variables, and its containers
   * @throws for another engine, and if the certificate of the servers comes from your own issuer
   */
  public connect(workload: IConstruct, options: ConnectOptions = {}): void {
    this.statefulDatabaseState.use().connections.connectByCertificate(workload, options);
  }

  /**
   * Adds PgBouncer in front of the primary of PostgreSQL. By default, workloads that you `connect` then go through it,
   * with the same roles and passwords. Migrations do not, nor do workloads with `pooled: false` or a `service`.
   *
   * @param options the mode and the settings of the pool
   * @returns the Deployment, for JSON patches
   * @throws if the engine is not PostgreSQL
   */
  public addPooler(options: PoolerOptions = {}): ApiObject {
    this.statefulDatabaseState.calls.set('addPooler', options);
    return this.statefulDatabaseState.use().connections.addPooler(options);
  }

  /**
   * Makes the servers demand TLS, with a Certificate of cert-manager in place of the one that they issue. It has all `certificateNames`, including the names that later
   * calls add. Without options, the database gets a CA of its own that lasts ten years, and keeps its key.
   *
   * Without `tlsSecretName`, the Secret is `<name>-certificate`, and this call has to come before any other use of the
   * database, except `addMonitor`, `addAlerts`, `require` and `accept`.
   *
   * @param options another issuer
   * @returns the Certificate, for JSON patches
   * @throws if the call comes too late
   */
  public addCertificate(options?: CertificateOptions): ApiObject {
    this.statefulDatabaseState.calls.set('addCertificate', options ?? {});
    const { props, workload, accounts } = this.statefulDatabaseState.parts.servers;
    if (props.tlsSecretName === undefined || accounts.issuance) {
      const tlsSecretName = `${workload.name}-certificate`;
      this.statefulDatabaseState.turnOn('addCertificate', { tlsSecretName }, `tlsSecretName: '${tlsSecretName}'`);
    }
    return createCertificate(() => this.statefulDatabaseState.parts.servers, options);
  }

  /**
   * Turns `metrics` on, and adds a ServiceMonitor of the Prometheus operator, which collects them from each server.
   *
   * Without `metrics`, this call has to come before any other use of the database, except `addCertificate`,
   * `addAlerts`, `require` and `accept`.
   *
   * @param options the labels that your Prometheus selects
   * @returns the ServiceMonitor, for JSON patches
   * @throws if the call comes too late, or if `metrics` is false
   */
  public addMonitor(options: PrometheusOptions = {}): ApiObject {
    this.statefulDatabaseState.calls.set('addMonitor', options);
    if (this.statefulDatabaseState.parts.servers.props.metrics === undefined)
      this.statefulDatabaseState.turnOn('addMonitor', { metrics: true }, 'metrics: true');
    return createServiceMonitor(this.statefulDatabaseState.parts.servers, options);
  }

  /**
   * Adds a PrometheusRule with alerts for the servers, volumes, logins, backups and certificate of this database. They
   * need the metrics of kube-state-metrics and the kubelet.
   *
   * @param options the labels that your Prometheus selects
   * @returns the PrometheusRule, for JSON patches
   */
  public addAlerts(options: PrometheusOptions = {}): ApiObject {
    this.statefulDatabaseState.calls.set('addAlerts', options);
    return createPrometheusRule(() => this.statefulDatabaseState.parts.servers, options);
  }

  /**
   * Adds a ConfigMap with a Grafana dashboard of this database: writes, lag, connections, disk, and the age of the last
   * backup. It needs the metrics of `addMonitor`, kube-state-metrics and the kubelet.
   *
   * @param options the labels that your Grafana selects
   * @returns the ConfigMap, for JSON patches
   */
  public addDashboard(options: DashboardOptions = {}): ApiObject {
    this.statefulDatabaseState.calls.set('addDashboard', options);
    return createDashboard(() => this.statefulDatabaseState.parts.servers, options);
  }

  /**
   * The host name of the database for clients in the same namespace.
   *
   * @param service a Service of the engine, such as `read-write`
   * @throws if the engine has no such Service
   */
  public clientHost(service: string): string {
    const { servers } = service === 'standbys' ? this.statefulDatabaseState.use() : this.statefulDatabaseState.parts;
    return `${servers.workload.name}-${serviceOfEngine(servers, service).name}`;
  }

  /**
   * Adds a Service under a name that clients know already, such as the name from a chart which the database replaces.
   * If the database has a Service of this name, such as `<name>-metrics`, the new Service takes its place.
   *
   * @param name the whole name of the Service
   * @param options its ports, and the servers that it leads to
   * @returns the Service, for JSON patches
   * @throws if the name is not valid, or if the engine lacks the Service that `like` names
   */
  public addService(name: string, options: NamedServiceOptions): ApiObject {
    this.statefulDatabaseState.calls.set(`addService.${name}`, options);
    requireName(this, 'the name of a Service', name, dns1035Label);
    const { servers } = this.statefulDatabaseState.use();
    const like = options.like === undefined ? undefined : serviceOfEngine(servers, options.like);
    const namesake = this.node.children
      .filter(ApiObject.isApiObject)
      .find((each) => each.kind === 'Service' && each.name === name);
    if (namesake) this.node.tryRemoveChild(namesake.node.id);
    const labels = { ...servers.props.labels, ...options.labels };
    if (name === `${servers.workload.name}-metrics`) Object.assign(labels, metricsLabels(servers));
    if (!this.certificateNames.includes(name) && !name.endsWith('-metrics')) this.certificateNames.push(name);
    serveOutside(servers, options);
    return namedService(this, `NamedService-${name}`, name, this.workload, like, { ...options, labels });
  }

  /**
   * Accepts a finding of `prove`. It stays in every report, with the reason, but does not fail the run.
   *
   * @param rule the id of the rule, such as `order/update`
   * @param reason why the finding is acceptable here, at least 10 characters on one line
   */
  public accept(rule: string, reason: string): void {
    this.statefulDatabaseState.annotate(() => this.workload.accept(rule, reason));
  }

  /**
   * States guarantees in an annotation of the StatefulSet, which restarts no pod. `prove` and `toBeProved` fail unless
   * they are proved, and `plan` fails a change that breaks them.
   *
   * @param guarantees such as `Guarantee.atLeastReady(2)`
   */
  public require(...guarantees: Guarantee[]): void {
    this.statefulDatabaseState.annotate(() => this.workload.require(...guarantees));
  }
}
