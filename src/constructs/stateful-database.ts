import { ApiObject, Size } from 'cdk8s';
import { Construct } from 'constructs';
import { BackupOptions, RestoreOptions, TaskScheduling } from './backup';
import { databaseNetworkPolicy, privatePortsPolicy } from './database-network-policy';
import { policyFor } from './engines/database-engine';
import { DatabaseRequest } from './engines/database-request';
import { DatabaseTask } from './engines/database-task';
import { UNPRIVILEGED } from './engines/unprivileged';
import { values } from './engines/values';
import * as kplus from './kplus';
import { download, Transfer, upload } from './object-store';
import { setProbeTimeouts } from './probe-timeouts';
import { requireQuorum } from './quorum';
import { refuse } from './refuse';
import { requireWhole } from './require';
import { clientService, metricsService } from './services';
import { StatefulDatabaseProps } from './stateful-database-props';
import { StatefulWorkload } from './stateful-workload';
import { Task } from './task';
import { TopologySpreadConstraint, WhenUnsatisfiable } from './topology-spread';
import { Zones } from './zones';
import { QUORUM_ANNOTATION } from '../manifest/annotations';

/** Small requests for scheduling. No limits: dumping a large row may need more. */
const TASK_RESOURCES: kplus.ContainerResources = {
  cpu: { request: kplus.Cpu.millis(100) },
  memory: { request: Size.mebibytes(128) },
};

/** Reloader restarts the pods when this Secret changes: https://github.com/stakater/Reloader */
const RELOAD_ANNOTATION = 'secret.reloader.stakater.com/reload';

/** Only a preference: the volumes of existing servers may be in one zone, and their pods could then never start. */
const OVER_ZONES: TopologySpreadConstraint[] = [
  { topology: kplus.Topology.ZONE, whenUnsatisfiable: WhenUnsatisfiable.SCHEDULE_ANYWAY },
];

/** The folder where a task mounts the claim with the backups. */
const BACKUPS = '/backups';

/**
 * A database: servers that replicate each other, a claim for each server, Services for clients, and a disruption
 * budget. The engine chooses safe settings; to override one, set the property of that name.
 *
 * `ApiObject.of(database)` is the StatefulSet, for JSON patches. `database.workload` accepts sidecars, tolerations and
 * everything else that a StatefulWorkload has.
 */
export class StatefulDatabase extends Construct {
  /** The StatefulSet with its governing Service. */
  public readonly workload: StatefulWorkload;

  /**
   * The host names that a certificate of the servers must be valid for: those of the Services, and a wildcard for the
   * servers. Clients in other namespaces use longer names, such as `orders-read-write.shop.svc`, which you have to add.
   */
  public readonly certificateNames: string[];

  private readonly props: StatefulDatabaseProps;
  private readonly request: DatabaseRequest;
  private readonly tasks: string[] = [];
  private readonly clientVariables = new Set<kplus.EnvValue>();

  /** @throws if the engine does not support these properties */
  constructor(scope: Construct, id: string, props: StatefulDatabaseProps) {
    super(scope, id);
    const { engine } = props;
    this.props = props;
    requireWhole(this, 'replicas', props.replicas);
    if (engine.needsMajority) requireQuorum(this, engine.applicationName, props);
    this.workload = this.createWorkload(props.name ?? id.toLowerCase());
    this.node.defaultChild = this.workload;
    if (engine.needsMajority) this.workload.metadata.addAnnotation(QUORUM_ANNOTATION, 'majority');

    this.request = {
      replicas: props.replicas,
      storage: props.storage,
      storageClassName: props.storageClassName,
      image: props.image ?? engine.image,
      resources: props.resources,
      credentials: this.secret('Credentials', props.credentialsSecretName),
      tls: this.certificate(),
      zones: this.zones(),
      metrics: props.metrics,
      restore: props.restore !== undefined,
    };
    const voters = engine.voters(this.request) ?? props.replicas;
    if (voters < props.replicas) {
      this.workload.metadata.addAnnotation(QUORUM_ANNOTATION, `majority-of-first-${voters}`);
    }
    if (props.tlsSecretName && !engine.reloadsCertificates) {
      this.workload.metadata.addAnnotation(RELOAD_ANNOTATION, props.tlsSecretName);
    }
    engine.addTo(this.workload, this.request);
    const services = engine.clientServices(this.request);
    for (const service of services) clientService(this, this.workload, service, props.clientServices);
    this.certificateNames = [
      `*.${this.workload.serviceName}`,
      ...services.map((service) => `${this.workload.name}-${service.name}`),
    ];

    const metricsPort = props.metrics ? engine.addMetrics(this.workload, this.request) : undefined;
    if (metricsPort !== undefined) metricsService(this, this.workload, metricsPort);
    setProbeTimeouts(this.workload, props);
    this.createTasks(props.backup, props.restore);
    const privatePorts = engine.privatePorts(this.request);
    if (props.clients) {
      const clientPorts = [...new Set(services.map((service) => service.port))];
      databaseNetworkPolicy(this, this.workload, {
        clients: props.clients,
        variables: this.clientVariables,
        clientPorts,
        roles: this.tasks,
        metricsPort,
      });
    } else if (privatePorts.length > 0) {
      privatePortsPolicy(this, this.workload, privatePorts);
    }
    this.addLabels(props.labels ?? {});
  }

  /**
   * The host name of the database for clients in the same namespace.
   *
   * @param service a Service of the engine, such as `read-write`
   * @throws if the engine has no such Service
   */
  public clientHost(service: string): string {
    const names = this.props.engine.clientServices(this.request).map((each) => each.name);
    if (names.includes(service)) return `${this.workload.name}-${service}`;
    return refuse(
      this,
      `the engine ${this.props.engine.applicationName} has no Service '${service}'`,
      'clients could not resolve the name',
      `Write one of ${names.join(', ')}`,
    );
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
    const variables = this.props.engine.clientEnvironment(this.workload, this.request, name);
    for (const value of Object.values(variables)) this.clientVariables.add(value);
    return variables;
  }

  /**
   * Accepts a finding of the prover. It stays in every report, with the reason, but does not fail the run.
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
      matchLabels: { 'app.kubernetes.io/name': engine.applicationName, 'app.kubernetes.io/instance': name },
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

  private createTasks(backup: BackupOptions | undefined, restore: RestoreOptions | undefined): void {
    const { engine, replicas } = this.props;
    if (backup) {
      requireWhole(this, 'backup.keep', backup.keep, 1);
      const { objectStore, resources = TASK_RESOURCES } = backup;
      const mount = this.mountBackups('backup', backup.claim);
      const variables = { KEEP: String(backup.keep ?? 7), FOLDER: BACKUPS };
      const write = { ...this.containerOf(engine.backup(this.workload, this.request), variables, mount), resources };
      const copy = objectStore ? [transfer(upload(this, objectStore, BACKUPS, this.workload.name), mount)] : [];
      // Suspend backups while the database is stopped: there is nothing to dump, and rotation would delete the last
      // good ones.
      this.run('backup', [write, ...copy], backup.scheduling, { cron: backup.schedule, suspend: replicas === 0 });
    }
    if (restore) {
      const { objectStore, file } = restore;
      requireFile(this, file);
      const mount = this.mountBackups('restore', restore.claim);
      const copy = objectStore ? [transfer(download(this, objectStore, BACKUPS, file), mount)] : [];
      const variables = { FILE: file, FOLDER: BACKUPS };
      const read = this.containerOf(engine.restore(this.workload, this.request), variables, mount);
      this.run('restore', [...copy, read], restore.scheduling);
    }
    const initialize = engine.initialize(this.workload, this.request);
    if (initialize) this.run('initialize', [this.containerOf(initialize, {})]);
  }

  private mountBackups(role: string, claim: kplus.IPersistentVolumeClaim): kplus.VolumeMount {
    const volume = kplus.Volume.fromPersistentVolumeClaim(this, `Volume-${role}`, claim, { name: 'backups' });
    return { path: BACKUPS, volume };
  }

  private containerOf(
    task: DatabaseTask,
    variables: { [name: string]: string },
    ...mounts: kplus.VolumeMount[]
  ): kplus.ContainerProps {
    return {
      image: task.image ?? this.request.image,
      command: task.command,
      resources: TASK_RESOURCES,
      envVariables: { ...values(variables), ...task.environment },
      volumeMounts: [...mounts, ...(task.mounts ?? [])],
      securityContext: UNPRIVILEGED,
    };
  }

  private run(
    role: string,
    containers: kplus.ContainerProps[],
    scheduling?: TaskScheduling,
    schedule?: ConstructorParameters<typeof Task>[2],
  ): void {
    const { engine, securityContext = engine.securityContext, serviceAccount, imagePullSecretNames } = this.props;
    this.tasks.push(role);
    const pod = { role, containers, scheduling, securityContext, serviceAccount, imagePullSecretNames };
    new Task(this.workload, pod, schedule);
  }

  private addLabels(labels: { [key: string]: string }): void {
    for (const object of this.node.findAll().filter((construct) => ApiObject.isApiObject(construct)) as ApiObject[]) {
      for (const [key, value] of Object.entries(labels)) object.metadata.addLabel(key, value);
    }
  }
}

function transfer(container: Transfer, backups: kplus.VolumeMount): kplus.ContainerProps {
  return { ...container, resources: TASK_RESOURCES, volumeMounts: [backups], securityContext: UNPRIVILEGED };
}

function requireFile(where: Construct, file: string): void {
  if (/^[A-Za-z0-9][A-Za-z0-9._-]*$/.test(file)) return;
  refuse(
    where,
    `the backup to restore is '${file}'`,
    'the restore looks for a file with this name in the claim',
    "Write the name of a file, such as 'orders-20260102T030000Z.sql.gz'",
  );
}
