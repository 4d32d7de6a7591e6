import { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import { Accounts } from './accounts/accounts';
import { LogicalDatabaseOptions } from './accounts/accounts-options';
import { LogicalDatabase } from './accounts/logical-database';
import { ClientService, NamedServiceOptions } from './client-service';
import { DatabaseConnections } from './connections/database-connections';
import { PoolerOptions } from './connections/options';
import { databaseNetworkPolicy, privatePortsPolicy } from './database-network-policy';
import { createTasks } from './database-tasks';
import { Defaults, hasDefaults, requireDefaults } from './defaults';
import { policyFor } from './engines/database-engine';
import { DatabaseRequest } from './engines/database-request';
import { RELOAD_ANNOTATION, renameCertificates } from './engines/shared/certificates';
import { expandUserVariables } from './engines/shared/user-variables';
import { FoundingRecord, isRecorded } from './founding-record';
import * as kplus from './kplus';
import { markStart } from './mark-start';
import { DatabasePods } from './pods/database-pods';
import { serverResources } from './pods/resources';
import { setProbeTimeouts } from './probe-timeouts';
import { requireQuorum } from './quorum';
import { refuse } from './refuse';
import { checkSecretName, requireName, requireWhole } from './require';
import { clientService, metricsService, namedService } from './services';
import { StatefulDatabaseProps } from './stateful-database-props';
import { StatefulWorkload } from './stateful-workload';
import { TopologySpreadConstraint, WhenUnsatisfiable } from './topology-spread';
import { Zones } from './zones';
import { dns1035Label } from '../admission/names';
import { DEFAULTS_ANNOTATION, ENGINE_ANNOTATION, QUORUM_ANNOTATION } from '../manifest/annotations';

/** Only a preference: the volumes of existing servers may be in one zone, and their pods could then never start. */
const OVER_ZONES: TopologySpreadConstraint[] = [
  { topology: kplus.Topology.ZONE, whenUnsatisfiable: WhenUnsatisfiable.SCHEDULE_ANYWAY },
];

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
  private readonly connections: DatabaseConnections;

  /** @throws if the engine does not support these properties */
  constructor(scope: Construct, id: string, props: StatefulDatabaseProps) {
    super(scope, id);
    const { engine } = props;
    this.props = props;
    requireDefaults(this, props.defaults);
    requireWhole(this, 'replicas', props.replicas);
    if (engine.needsMajority) requireQuorum(this, engine.applicationName, props);
    this.workload = this.createWorkload(props.name ?? id.toLowerCase());
    this.workload._dataClaimName = props.claimName;
    this.node.defaultChild = this.workload;
    this.workload.metadata.addAnnotation(ENGINE_ANNOTATION, engine.applicationName);
    if (hasDefaults(props, Defaults.V1_3)) this.workload.metadata.addAnnotation(DEFAULTS_ANNOTATION, props.defaults!);
    if (engine._isBuiltIn && props.image === undefined) markStart(this.workload);
    if (engine.needsMajority) this.workload.metadata.addAnnotation(QUORUM_ANNOTATION, 'majority');

    const pods = new DatabasePods(this, this.workload, props);
    this._accounts = new Accounts(this, this.workload, props, pods);
    this.credentialsSecretName = this._accounts.credentials?.secretName;
    this.request = {
      replicas: props.replicas,
      storage: props.initialStorage ?? props.storage,
      storageClassName: props.storageClassName,
      image: props.image ?? engine.image,
      defaults: props.defaults,
      resources: serverResources(props),
      credentials: this._accounts.secretForEngine(),
      generatedCredentials: this._accounts.credentials?.isGenerated,
      tls: this.certificate(),
      zones: this.zones(),
      metrics: props.metrics,
      restore: props.restore !== undefined,
      recorded: isRecorded(this, props),
      mayStartEmpty: props.mayStartEmpty,
      backupClaim: props.backup?.claim,
      restoreClaim: props.restore?.claim,
    };
    const voters = engine.voters(this.request) ?? props.replicas;
    if (voters < props.replicas) {
      this.workload.metadata.addAnnotation(QUORUM_ANNOTATION, `majority-of-first-${voters}`);
    }
    if (props.tlsSecretName && !engine.reloadsCertificates) {
      this.workload.metadata.addAnnotation(RELOAD_ANNOTATION, props.tlsSecretName);
    }
    if (props.tlsSecretKeys) renameCertificates(this.workload, this.request, props.tlsSecretKeys);
    engine.addTo(this.workload, this.request);
    props.claim?._applyTo(this, this.workload);
    if (props.initialStorage) this.growData();
    const services = engine.clientServices(this.request);
    for (const service of services) clientService(this, this.workload, service, props.clientServices);
    this.certificateNames = [
      `*.${this.workload.serviceName}`,
      ...services.map((service) => `${this.workload.name}-${service.name}`),
    ];
    const { workload, request, certificateNames, _accounts: accounts } = this;
    const servers = { scope: this, props, accounts, pods, workload, engine, request, certificateNames };
    this.connections = accounts.connections = new DatabaseConnections(servers);

    if (request.recorded) new FoundingRecord(servers);
    const metricsPort = props.metrics ? engine.addMetrics(this.workload, this.request) : undefined;
    if (metricsPort !== undefined) metricsService(this, this.workload, metricsPort);
    if (engine._isBuiltIn) expandUserVariables(this.workload);
    setProbeTimeouts(this.workload, props);
    pods.addServers();
    const tasks = createTasks(servers);
    const privatePorts = engine.privatePorts(this.request);
    if (props.clients ?? props.defaultDeny) {
      const clientPorts = [...new Set(services.map((service) => service.port))];
      databaseNetworkPolicy(this, this.workload, {
        clients: props.clients ?? [],
        connections: this.connections,
        clientPorts,
        tasks,
        metricsPort,
      });
    } else if (privatePorts.length > 0) {
      privatePortsPolicy(this, this.workload, privatePorts);
    }
    this.addLabels(props.labels ?? {});
    this._accounts.start(this.request);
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
    const like = options.like === undefined ? undefined : this.serviceOfEngine(options.like);
    const namesake = this.node.children
      .filter(ApiObject.isApiObject)
      .find((each) => each.kind === 'Service' && each.name === name);
    if (namesake) this.node.tryRemoveChild(namesake.node.id);
    const labels = { ...this.props.labels, ...options.labels };
    this.certificateNames.push(...(this.certificateNames.includes(name) || name.endsWith('-metrics') ? [] : [name]));
    return namedService(this, `NamedService-${name}`, name, this.workload, like, { ...options, labels });
  }

  /**
   * The environment variables for an application in the same namespace that uses a database which the engine declares:
   * address, name, user, and the password from its Secret. If the application reads the usual variables, write
   * `envVariables: database.clientEnvironment('shop')`. With `clients`, the NetworkPolicy lets such pods in.
   *
   * @param name the name of the database
   * @throws if the engine declares no such database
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

  private createWorkload(name: string): StatefulWorkload {
    const { engine, ...props } = this.props;
    return new StatefulWorkload(this, 'Workload', {
      name,
      replicas: props.replicas,
      service: props.service,
      matchLabels: props.matchLabels ?? {
        'app.kubernetes.io/name': engine.applicationName,
        'app.kubernetes.io/instance': name,
      },
      podMetadata: { labels: props.labels },
      podManagementPolicy: props.podManagementPolicy ?? policyFor(engine.readinessModel),
      persistentVolumeClaimRetentionPolicy: props.persistentVolumeClaimRetentionPolicy,
      updateStrategy: props.updateStrategy,
      disruptionBudget: props.disruptionBudget,
      antiAffinity: props.antiAffinity ?? engine.antiAffinity,
      topologySpreadConstraints: props.topologySpreadConstraints ?? (props.zones && OVER_ZONES),
      priorityClassName: props.priorityClassName,
      imagePullSecretNames: props.imagePullSecretNames,
      serviceAccount: props.serviceAccount,
      terminationGracePeriod: props.terminationGracePeriod ?? engine.terminationGracePeriod,
      securityContext: props.securityContext ?? engine.securityContext,
      readinessModel: engine.readinessModel,
      kubernetes: props.kubernetes,
    });
  }

  /** The engine has made its claim templates in the initial size. */
  private growData(): void {
    const { claimName = 'data', storage } = this.props;
    const template =
      this.workload._claimTemplates.find(({ name }) => name === claimName) ??
      refuse(
        this,
        `there is initialStorage, and no claim template '${claimName}'`,
        'no claim would grow',
        'Leave initialStorage out. To grow an existing claim, change that claim',
      );
    template._growTo(storage);
    this.workload._addGrownClaims(template);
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

  private secret(id: string, name: string | undefined): kplus.ISecret | undefined {
    return name === undefined ? undefined : kplus.Secret.fromSecretName(this, id, name);
  }

  private certificate(): kplus.ISecret | undefined {
    const { engine, tlsSecretName } = this.props;
    if (tlsSecretName !== undefined && !engine.supportsTls) {
      refuse(
        this,
        `the engine ${engine.applicationName} does not support certificates`,
        'connections would not be encrypted',
        'Leave tlsSecretName out and mount the Secret as the engine needs it, or, in an engine of your own, set supportsTls and use request.tls',
      );
    }
    checkSecretName(this, 'tlsSecretName', tlsSecretName);
    return this.secret('Certificate', tlsSecretName);
  }

  private zones(): Zones | undefined {
    const { engine, zones, kubernetes } = this.props;
    if (zones === undefined) return undefined;
    if (!engine.supportsZones) {
      refuse(
        this,
        `the engine ${engine.applicationName} does not place copies by zone`,
        'zones would have no effect',
        'Leave zones out, and spread the servers with topologySpreadConstraints: [{ topology: Topology.ZONE }]',
      );
    }
    if (zones.image === undefined && kubernetes?._isBefore(35)) {
      refuse(
        this,
        `Kubernetes ${kubernetes.version} does not copy the zone of a node to its pods`,
        'no server would start',
        'Write zones: Zones.fromNode()',
      );
    }
    return zones;
  }

  private addLabels(labels: { [key: string]: string }): void {
    for (const object of this.node.findAll().filter((construct) => ApiObject.isApiObject(construct)) as ApiObject[]) {
      for (const [key, value] of Object.entries(labels)) object.metadata.addLabel(key, value);
    }
  }
}
