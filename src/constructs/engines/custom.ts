import { Duration } from 'cdk8s';
import * as kplus from '../kplus';
import { DatabaseEngine } from '../model/contract/database-engine';
import { DatabaseRequest, DatabaseTask } from '../model/contract/request-and-tasks';
import { addServer, members } from '../toolkit/server/server';
import { refuse } from '../validation/refuse';
import { values } from '../pod-parts/container-parts';
import { ClientService } from '../workload/options/client-service';
import { ReadinessModel } from '../workload/options/readiness-model';
import { StatefulWorkload } from '../workload/stateful-workload';

/**
 * Options of `Engine.custom`, for a server that runs in one container with one PVC.
 *
 * The container has the variables POD_NAME, with the name of its pod, and POD_HOST, with the DNS name by which the
 * other servers reach it. If `member` is set, MEMBERS has the list of all servers. Kubernetes expands variables in
 * arguments: `--name=$(POD_NAME)`.
 */
export interface CustomEngineOptions {
  /** The name of the engine, for the label `app.kubernetes.io/name`: lower-case letters, digits and hyphens. */
  readonly name: string;

  /** The image, with its tag or digest. */
  readonly image: string;

  /**
   * The command of the container.
   *
   * @default - the entry point of the image
   */
  readonly command?: string[];

  /**
   * The arguments of the command.
   *
   * @default - the arguments in the image
   */
  readonly args?: string[];

  /**
   * More environment variables.
   *
   * @default - only POD_NAME, POD_HOST and MEMBERS
   */
  readonly environment?: { [name: string]: kplus.EnvValue };

  /**
   * The format of one server in MEMBERS, such as `{pod}=http://{host}:2380`. It may contain `{pod}`, `{host}`,
   * `{ordinal}` and `{number}`, the ordinal plus one. The list is part of the pod template, so a new number of replicas
   * restarts all servers.
   *
   * @default - no list: MEMBERS is not set
   */
  readonly member?: string;

  /**
   * The separator between servers in MEMBERS.
   *
   * @default ','
   */
  readonly memberSeparator?: string;

  /** The ports, by name. Each has at most 15 lower-case letters, digits and hyphens. */
  readonly ports: { [name: string]: number };

  /**
   * The name of the port for clients. It is also the suffix of their Service: with `client`, the Service of database
   * `orders` is `orders-client`.
   */
  readonly clientPort: string;

  /**
   * The name of the port at which the server exports metrics.
   *
   * @default - none: `metrics` cannot be enabled
   */
  readonly metricsPort?: string;

  /**
   * The mount path of the PVC. Keep the data in a directory below it, because a new volume may contain `lost+found`.
   */
  readonly dataPath: string;

  /**
   * Configuration files, by name.
   *
   * @default - none
   */
  readonly files?: { [name: string]: string };

  /**
   * The directory of the configuration files.
   *
   * @default - `/etc/` and the name of the engine
   */
  readonly filesPath?: string;

  /** A probe that succeeds when the server can accept clients. */
  readonly readiness: kplus.Probe;

  /** The other servers that have to run before the readiness probe succeeds. */
  readonly readinessModel: ReadinessModel;

  /**
   * A probe that restarts the server when it fails. It must not check the state of the cluster: without a majority, all
   * servers would be restarted.
   *
   * @default - none, so that no server is restarted in the middle of its recovery
   */
  readonly liveness?: kplus.Probe;

  /**
   * Whether the servers answer only while a majority of them runs.
   *
   * @default false
   */
  readonly needsMajority?: boolean;

  /**
   * The time that a server gets to stop cleanly.
   *
   * @default Duration.minutes(2)
   */
  readonly terminationGracePeriod?: Duration;

  /** The user and groups that the image expects. */
  readonly securityContext: kplus.PodSecurityContextProps;

  /**
   * A command that has to run once after the first start, such as forming a cluster. It runs in the image of the
   * servers, with the name of the Service for clients in the variable HOST. It has to wait for the servers, and must do
   * no harm if it runs again.
   *
   * @default - none
   */
  readonly initialize?: string[];
}

/** An engine described by its image, ports and paths. See `Engine.custom`. */
export class CustomEngine extends DatabaseEngine {
  public readonly applicationName: string;
  public readonly image: string;
  public readonly readinessModel: ReadinessModel;
  public readonly terminationGracePeriod: Duration;
  public readonly securityContext: kplus.PodSecurityContextProps;
  public readonly needsMajority: boolean;

  constructor(private readonly options: CustomEngineOptions) {
    super();
    this.applicationName = options.name;
    this.image = options.image;
    this.readinessModel = options.readinessModel;
    this.terminationGracePeriod = options.terminationGracePeriod ?? Duration.minutes(2);
    this.securityContext = options.securityContext;
    this.needsMajority = options.needsMajority ?? false;
  }

  public clientServices(_request: DatabaseRequest): ClientService[] {
    return [{ name: this.options.clientPort, port: this.options.ports[this.options.clientPort] }];
  }

  public addTo(workload: StatefulWorkload, request: DatabaseRequest): void {
    const { options } = this;
    requirePort(workload, 'clientPort', options.clientPort, options.ports);
    addServer(workload, request, {
      ...options,
      environment: { ...this.members(workload, request), ...options.environment },
    });
  }

  public addMetrics(workload: StatefulWorkload, request: DatabaseRequest): number {
    const { metricsPort, ports } = this.options;
    if (metricsPort === undefined) return super.addMetrics(workload, request);
    requirePort(workload, 'metricsPort', metricsPort, ports);
    return ports[metricsPort];
  }

  public initialize(workload: StatefulWorkload, _request: DatabaseRequest): DatabaseTask | undefined {
    const { initialize, clientPort } = this.options;
    return (
      initialize && {
        command: initialize,
        environment: { HOST: kplus.EnvValue.fromValue(`${workload.name}-${clientPort}`) },
      }
    );
  }

  private members(workload: StatefulWorkload, request: DatabaseRequest): { [name: string]: kplus.EnvValue } {
    const { member, memberSeparator = ',' } = this.options;
    if (member === undefined) return {};
    const format = (host: string, ordinal: number) =>
      member
        .replaceAll('{pod}', `${workload.name}-${ordinal}`)
        .replaceAll('{host}', host)
        .replaceAll('{ordinal}', String(ordinal))
        .replaceAll('{number}', String(ordinal + 1));
    return values({ MEMBERS: members(workload, request, format).join(memberSeparator) });
  }
}

function requirePort(
  workload: StatefulWorkload,
  option: string,
  name: string,
  ports: { [name: string]: number },
): void {
  if (name in ports) return;
  refuse(
    workload,
    `${option} is '${name}', and there is no such port`,
    'the servers would listen at no port of that name',
    `Write one of ${Object.keys(ports).join(', ')}, or add it to ports`,
  );
}
